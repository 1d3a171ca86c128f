package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.LostCluster.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnreadableSnapshotsTest {
    private final LostCluster lost = new LostCluster();
    private final FakeSnapshot first = lost.manual("first", 0, ALL, "orders=1");
    private final FakeSnapshot second = lost.run("nightly", 1, ALL, "orders=1");
    private final FakeSnapshot third = lost.run("nightly", 2, ALL, "orders=1");

    private SnapshotRepositoryStatus afterTheRecovery() {
        lost.world.kubernetes.recovery = new RecoveryState(Optional.of(LostCluster.from("")), false, true);
        lost.world.reconcile();
        return lost.world.resource.getStatus();
    }

    @Test
    void olderOnesAreSkippedAndNamedAndBackupsGoOn() {
        first.unreadable = true;
        second.unreadable = true;
        lost.assertTakes(third);
        assertThat(lost.choice("").message()).contains(first.name, second.name);

        SnapshotRepositoryStatus status = afterTheRecovery();
        assertThat(lost.world.ready().getReason()).isEqualTo("Verified");
        assertThat(status.earlier().keeps("nightly", SnapshotMetadata.resourceName(second.name)))
                .isTrue();
    }

    @Test
    void newerOneStopsTheRecoveryAndTheSuccession() {
        third.unreadable = true;
        assertThat(lost.choice("").message()).contains("may be newer: " + third.name);
        lost.assertAsks("", second);

        afterTheRecovery();
        assertThat(lost.world.ready().getReason()).isEqualTo("SecondWriter");
    }

    @Test
    void repositoryWithOnlyUnreadableOnesIsNeitherEmptyNorFree() {
        List.of(first, second, third).forEach(snapshot -> snapshot.unreadable = true);
        assertThat(lost.choice("").snapshots()).isEqualTo(3);
        assertThat(lost.choice("").snapshot()).isNull();

        afterTheRecovery();
        assertThat(lost.world.ready().getMessage()).contains("which cluster has written here last", "another path");
        assertThat(lost.world.registered.get("backups").settings()).containsKey("readonly");
    }

    @Test
    void oneThatIsDeletedDuringTheReadIsNotReported() {
        lost.world.operator.before("snapshotSummaries", () -> lost.world.cluster.snapshots.remove(first.name));
        assertThat(lost.choice(""))
                .returns(third.name, RecoveryChoice::snapshot)
                .returns(null, RecoveryChoice::message);
    }

    @Test
    void fileThatDisappearsFromARepositoryInUseRaisesADoubt() {
        afterTheRecovery();
        third.unreadable = true;
        lost.run("nightly", 3, ALL, "orders=1");
        lost.world.reconcileAfter(Duration.ofMinutes(11));
        assertThat(lost.world.resource.getStatus().doubt().snapshot()).isEqualTo(third.name);
    }

    @Test
    void namesOfRunsShowTheirOrderIfTheServerDoesNot() {
        second.unreadable = true;
        FakeSnapshot fourth = lost.run("nightly", 3, ALL, "orders=1");
        fourth.unreadable = true;
        assertThat(lost.choice("").message()).contains("may be newer: " + fourth.name + ". ");
    }
}
