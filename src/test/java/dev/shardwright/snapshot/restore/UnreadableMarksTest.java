package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.snapshot.StoredSamples;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreFromBucketTest;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Marks that a Restore cannot read, or cannot keep in its status. */
class UnreadableMarksTest {
    private final RestoreWorld world = new RestoreWorld(new CheckedCluster(), "includeGlobalState: true");
    private final RestoreRecord record = RestoreFixtures.preparing(Map.of());

    @ParameterizedTest
    @MethodSource("dev.shardwright.snapshot.FakeMarks#junk")
    void recoveryWaitsOnlyForTheMarksOfRecoveries(String junk) {
        RestoreWorld recovery = new RestoreWorld(new CheckedCluster(), "clusterRef: {name: es}");
        recovery.storeTwoIndices();
        RestoreFromBucketTest.asRecovery(recovery, 2);
        recovery.cluster.marks.put("restore-other", junk);
        recovery.cluster.marks.put(StoredSamples.text("restore.name.recovery"), junk);
        recovery.stopAfter(30);
        assertThat(recovery.restore()).isFalse();
        assertThat(recovery.succeeded().getMessage())
                .contains("DELETE /_component_template/shardwright-restore-es-recovery-0123456789-1-");

        recovery.cluster.marks.remove(StoredSamples.text("restore.name.recovery"));
        recovery.stopAfter(3600);
        recovery.endsWith("Verified");
    }

    @ParameterizedTest
    @MethodSource("dev.shardwright.snapshot.FakeMarks#junk")
    void unreadableMarkDoesNotShowThatTheGlobalStateWasRestored(String junk) {
        world.at(RestoreStatus.Step.Preparing, record);
        world.cluster.marks.put(RestoreMark.name(world.resource), junk);

        assertThatThrownBy(new RestoredState(world.oneRun(), record)::hasMark)
                .isInstanceOf(FailedException.class)
                .hasMessageContaining("cannot be read");
    }

    @Test
    void markThatFitsIntoNoStatusIsNamed() {
        world.cluster.marks.put("a", "small");
        world.cluster.marks.put("large", "x".repeat(5_000_000));

        world.storeTwoIndices();
        world.stored().globalState = true;
        world.stopAfter(30);

        assertThat(world.restore()).isFalse();
        assertThat(world.succeeded().getMessage()).contains("shardwright-large");
        assertThat(world.status().startedAt()).isNull();
    }
}
