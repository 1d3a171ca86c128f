package dev.shardwright.workflow.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultConditionsTest {
    private static final Instant NOON = Instant.parse("2026-05-01T12:00:00Z");

    private final Restore restore = new Restore();

    /** Writes a status after this number of minutes, and returns the types of the derived conditions. */
    private String write(int minutes, String status, SnapshotReason reason) {
        Instant now = NOON.plusSeconds(60L * minutes);
        List<Condition> all = ResultConditions.with(
                restore, now, List.of(Conditions.of(restore, now, "Succeeded", status, reason, "why")));
        restore.setStatus(RestoreStatus.none().toBuilder().conditions(all).build());
        return all.stream().skip(1).map(Condition::getType).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "Unknown, Restoring, Reconciling",
        "Unknown, Waiting, Reconciling",
        "Unknown, NameTaken, Stalled",
        "False, CountMismatch, Stalled",
        "False, RolledBack, ''",
        "True, Verified, ''"
    })
    void followsTheResult(String status, SnapshotReason reason, String derived) {
        assertThat(write(0, status, reason)).isEqualTo(derived);
    }

    @Test
    void waitThatLastsIsStalledUntilItEnds() {
        assertThat(write(0, "Unknown", SnapshotReason.Restoring)).isEqualTo("Reconciling");
        assertThat(write(60, "Unknown", SnapshotReason.Unauthorized)).isEqualTo("Reconciling");
        assertThat(write(74, "Unknown", SnapshotReason.Unauthorized)).isEqualTo("Reconciling");
        assertThat(write(75, "Unknown", SnapshotReason.Unauthorized)).isEqualTo("Stalled");
        assertThat(write(76, "Unknown", SnapshotReason.Unauthorized)).isEqualTo("Stalled");
        assertThat(write(77, "Unknown", SnapshotReason.Restoring)).isEqualTo("Reconciling");
    }
}
