package dev.shardwright.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.snapshot.SnapshotReason;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StartupGracePeriodTest {
    private static final Instant FIRST_RECONCILE = Instant.parse("2026-05-01T12:00:00Z");
    private static final ClusterResolver.Lookup UNKNOWN =
            new ClusterResolver.Lookup.Missing(SnapshotReason.ClusterMissing, "no such cluster");

    private Instant now = FIRST_RECONCILE;
    private boolean isGone;
    private final StartupGracePeriod gracePeriod = new StartupGracePeriod(() -> now, (namespace, cluster) -> isGone);

    /** The time that the operator waited for the lease does not count. */
    @Test
    void countsFromTheFirstReconcile() {
        assertThat(gracePeriod.mayNotKnow(UNKNOWN)).isTrue();
        now = FIRST_RECONCILE.plusSeconds(14);
        assertThat(gracePeriod.mayNotKnow(UNKNOWN)).isTrue();
        now = FIRST_RECONCILE.plusSeconds(15);
        assertThat(gracePeriod.mayNotKnow(UNKNOWN)).isFalse();
    }

    @Test
    void deletionWaitsForAClusterThatExistsAndWasNotSeenYet() {
        assertThat(isOnlyUnseen(UNKNOWN)).isTrue();
        now = FIRST_RECONCILE.plusSeconds(119);
        assertThat(isOnlyUnseen(UNKNOWN)).isTrue();
        assertThat(isOnlyUnseen(new ClusterResolver.Lookup.Missing(SnapshotReason.SecretMissing, "none")))
                .isFalse();
        isGone = true;
        assertThat(isOnlyUnseen(UNKNOWN)).isFalse();
        isGone = false;
        now = FIRST_RECONCILE.plusSeconds(120);
        assertThat(isOnlyUnseen(UNKNOWN)).isFalse();
    }

    private boolean isOnlyUnseen(ClusterResolver.Lookup cluster) {
        return gracePeriod.isOnlyUnseen(cluster, "ns", new ClusterRef("es"));
    }

    @Test
    void aKnownClusterNeedsNoGracePeriod() {
        assertThat(gracePeriod.mayNotKnow(
                        new ClusterResolver.Lookup.Missing(SnapshotReason.ClusterNotFormed, "starts")))
                .isFalse();
    }
}
