package dev.shardwright.connection;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.snapshot.SnapshotReason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;

/**
 * The time after the start of the operator, from its first reconcile. During this time, a cluster that the operator
 * does not know can still exist, because not every ElasticCluster was reconciled yet. For a replica without the lease,
 * this time has not begun.
 */
public final class StartupGracePeriod {
    /** For this time, a cluster that the operator does not know is not reported as missing. */
    private static final Duration UNTIL_REPORTED = Duration.ofSeconds(15);
    /** After this time, even an operator with a thousand ElasticClusters has reconciled all of them. */
    private static final Duration ALL_SEEN = Duration.ofMinutes(2);

    private final AtomicReference<Instant> began = new AtomicReference<>();
    private final InstantSource clock;
    private final BiPredicate<String, ClusterRef> isGone;

    /** @param isGone whether an ElasticCluster does not exist, by the answer of the API server */
    public StartupGracePeriod(InstantSource clock, BiPredicate<String, ClusterRef> isGone) {
        this.clock = clock;
        this.isGone = isGone;
    }

    /**
     * Whether the operator cannot know yet whether a cluster exists. Must be called in every reconcile, from the first
     * one.
     */
    public boolean mayNotKnow(ClusterResolver.Lookup lookup) {
        return isMissing(lookup, UNTIL_REPORTED);
    }

    /** Whether a deletion must wait, because the ElasticCluster exists and was not reconciled yet. */
    public boolean isOnlyUnseen(ClusterResolver.Lookup lookup, String namespace, ClusterRef cluster) {
        return isMissing(lookup, ALL_SEEN) && !isGone.test(namespace, cluster);
    }

    private boolean isMissing(ClusterResolver.Lookup lookup, Duration since) {
        Instant now = clock.instant();
        began.compareAndSet(null, now);
        return lookup instanceof ClusterResolver.Lookup.Missing missing
                && missing.reason() == SnapshotReason.ClusterMissing
                && now.isBefore(began.get().plus(since));
    }
}
