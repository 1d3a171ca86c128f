package dev.shardwright.snapshot.restore.plan.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.Copies;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The ILM policy of a restored index, where the index itself does not show it any more.
 *
 * @param settings what the policy needs in addition, such as the rollover alias
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ManagedBy(String policy, Map<String, String> settings) {
    public ManagedBy {
        settings = Collections.unmodifiableMap(new TreeMap<>(Copies.of(settings)));
    }

    /** The policies that these indices have, by the name of the index. */
    public static Map<String, ManagedBy> of(Collection<IndexDetails> existing) {
        Map<String, ManagedBy> all = new TreeMap<>();
        for (IndexDetails index : existing) {
            Map<String, String> settings = new TreeMap<>(index.settings());
            settings.keySet().retainAll(Set.of(PolicyState.ROLLOVER_ALIAS));
            policyOf(index).ifPresent(policy -> all.put(index.name(), new ManagedBy(policy, settings)));
        }
        return all;
    }

    /** Adds the rollover settings and the age of the index, because removing the state of ILM removes them too. */
    public ManagedBy withLostSettings(IndexDetails index, PolicyState state) {
        Map<String, String> lost = new TreeMap<>(index.settings());
        lost.keySet().retainAll(Set.of(PolicyState.ROLLOVER_ALIAS, PolicyState.ROLLED_OVER, PolicyState.AGE_FROM));
        // An index that is about to roll over gets its age from that.
        if (!state.isAtRollover()) {
            state.ageFrom()
                    .ifPresent(time -> lost.putIfAbsent(PolicyState.AGE_FROM, Long.toString(time.toEpochMilli())));
        }
        lost.putAll(settings);
        return new ManagedBy(policy, lost);
    }

    /** The change that gives an index these settings. */
    public Map<String, Optional<String>> asChanges() {
        Map<String, Optional<String>> changes = new TreeMap<>();
        settings.forEach((key, value) -> changes.put(key, Optional.of(value)));
        return changes;
    }

    public static Optional<String> policyOf(IndexDetails index) {
        return Optional.ofNullable(index.settings().get(PolicyState.POLICY)).filter(policy -> !policy.isBlank());
    }
}
