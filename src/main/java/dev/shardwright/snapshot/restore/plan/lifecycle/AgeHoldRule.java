package dev.shardwright.snapshot.restore.plan.lifecycle;

import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the lifecycle of a data stream from deleting or downsampling restored indices, while it manages the others. It
 * cannot be turned off for one index, so the age of these indices begins at a time that never comes.
 */
public final class AgeHoldRule {
    /** 9999-12-31, in milliseconds. */
    public static final String NEVER = "253402214400000";

    private AgeHoldRule() {}

    /**
     * The members that a lifecycle could delete. A failure store has a retention also if its data stream has none.
     *
     * @param disabled the data streams whose lifecycle the Restore has disabled
     */
    public static Set<String> atRisk(List<DataStreamInfo> streams, Collection<String> disabled) {
        return streams.stream()
                .flatMap(stream -> stream.managed() || disabled.contains(stream.name())
                        ? stream.all().stream()
                        : stream.failures().stream())
                .collect(Collectors.toSet());
    }

    public static boolean isHeld(IndexDetails index) {
        return NEVER.equals(index.settings().get(PolicyState.AGE_FROM));
    }
}
