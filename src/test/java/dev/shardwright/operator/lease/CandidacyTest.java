package dev.shardwright.operator.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CandidacyTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Lease HELD = LeaseRules.taken(LeaseRules.absent(), "other", START, Duration.ofSeconds(15));

    private Instant now = START;
    private final Candidacy candidacy = new Candidacy("me", () -> now);

    @Test
    void takesALeaseThatNeverExisted() {
        assertThat(candidacy.free(Optional.empty())).contains(LeaseRules.absent());
    }

    @Test
    void waitsUntilTheLeaseOfAnotherReplicaHasExpired() {
        assertThat(freeAt(15, HELD)).isFalse();
        assertThat(freeAt(16, HELD)).isTrue();
    }

    @Test
    void respectsTheDurationThatTheHolderWrote() {
        Lease longer = LeaseRules.taken(HELD, "other", START, Duration.ofSeconds(60));

        assertThat(freeAt(59, longer)).isFalse();
    }

    @Test
    void takesAReleasedLeaseAtOnce() {
        assertThat(freeAt(0, LeaseRules.released(HELD, START))).isTrue();
    }

    @Test
    void takesTheLeaseOfAnEarlierContainerOfItsPodAtOnce() {
        assertThat(freeAt(0, LeaseRules.taken(HELD, "me", START, Duration.ofSeconds(15))))
                .isTrue();
    }

    @Test
    void takesALeaseThatSomebodyCreatedWithoutTimes() {
        assertThat(freeAt(0, LeaseRules.absent())).isTrue();
        assertThat(freeAt(
                        0, HELD.edit().editSpec().withRenewTime(null).endSpec().build()))
                .isTrue();
    }

    /** The watch hides renewals from the candidate, so its last read can be much older than the deletion. */
    @Test
    void waitsAWholeTermAfterAHeldLeaseWasDeleted() {
        assertThat(freeAt(0, HELD)).isFalse();

        assertThat(freeAt(100, null)).isFalse();
        assertThat(freeAt(115, null)).isFalse();
        assertThat(freeAt(116, null)).isTrue();
    }

    private boolean freeAt(int second, Lease read) {
        now = START.plusSeconds(second);
        return candidacy.free(Optional.ofNullable(read)).isPresent();
    }
}
