package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.backup.SnapshotsInNamespace;
import dev.shardwright.snapshot.schedule.ScheduleInNamespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user takes runs out of retention, and then loses the cluster with all its resources. */
class KeptRunTest {
    private BackupNamespace namespace;
    private SnapshotSchedule schedule;
    private int clusters;

    KeptRunTest() {
        create();
        namespace.repository.reconcile();
    }

    private void create() {
        BackupNamespace lost = namespace;
        namespace = new BackupNamespace(1);
        namespace.kubernetes.clusterUuid = Optional.of("cluster-" + ++clusters);
        namespace.kubernetes.home = Optional.of("here");
        namespace.cluster.snapshotDuration = Duration.ofSeconds(1);
        namespace.cluster.write(namespace.cluster.add(new FakeIndex("orders", "orders", 1, Map.of())));
        if (lost != null) {
            namespace.cluster.clock.advance(
                    Duration.between(namespace.cluster.clock.instant(), lost.cluster.clock.instant()));
            namespace.cluster.snapshots.putAll(lost.cluster.snapshots);
        }
        schedule = namespace.add(
                SnapshotSchedule.class,
                "hourly",
                "schedule: '0 * * * *', retention: {maxCount: 2}, template: {spec: {repositoryRef: {name: backups}}}");
    }

    private void loseAndRecover(boolean withGlobalState) {
        FakeSnapshot last = newest();
        create();
        if (withGlobalState) {
            namespace.cluster.marks.putAll(last.marks);
        }
        namespace.cluster.marks.put(
                "restore-" + clusters,
                "{\"snapshot\": \"%s\", \"startedAt\": \"%s\", \"succeeded\": true, \"allIndices\": true}"
                        .formatted(last.name, namespace.cluster.clock.instant()));
        namespace.kubernetes.recovery = new RecoveryState(Optional.empty(), false, true);
        namespace.repository.reconcile();
    }

    private FakeSnapshot newest() {
        return namespace.cluster.snapshots.values().stream()
                .max(Comparator.comparing(snapshot -> snapshot.start))
                .orElseThrow();
    }

    /** Returns the name of the last run. */
    private String runFor(int hours) {
        SnapshotsInNamespace snapshots = new SnapshotsInNamespace(namespace);
        for (int minute = 0; minute <= hours * 60; minute += 10) {
            namespace.repository.reconcile();
            new ScheduleInNamespace(namespace).run(schedule);
            namespace.all(Snapshot.class).stream().filter(snapshots::hasWork).forEach(snapshots::run);
            namespace.cluster.clock.advance(Duration.ofMinutes(10));
        }
        return SnapshotMetadata.resourceName(newest().name);
    }

    private Map<String, String> labels(String run) {
        return namespace
                .kubernetes
                .stored(Snapshot.class)
                .get(run)
                .getMetadata()
                .getLabels();
    }

    private String keepNextRun() {
        String run = runFor(1);
        labels(run).remove(Labels.SCHEDULE);
        return run;
    }

    private List<String> ofLostClusters() {
        return namespace.cluster.snapshots.values().stream()
                .filter(snapshot ->
                        !snapshot.metadata.get(SnapshotMetadata.CLUSTER).equals("cluster-" + clusters))
                .map(snapshot -> SnapshotMetadata.resourceName(snapshot.name))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keptRunOutlastsTwoLossesWhileTheOthersExpire(boolean withGlobalState) {
        String kept = keepNextRun();
        runFor(3);
        for (int loss = 0; loss < 2; loss++) {
            loseAndRecover(withGlobalState);
            runFor(4);
            assertThat(ofLostClusters()).containsExactly(kept);
        }
    }

    @Test
    void moreKeptRunsThanTheMetadataHoldsStay() {
        List<String> kept = new ArrayList<>();
        while (kept.size() < 15) {
            kept.add(keepNextRun());
        }
        runFor(2);
        loseAndRecover(true);
        runFor(4);
        assertThat(ofLostClusters()).containsExactlyInAnyOrderElementsOf(kept);
    }

    @Test
    void runThatHasItsLabelAgainExpires() {
        String run = keepNextRun();
        runFor(1);
        labels(run).put(Labels.SCHEDULE, "hourly");
        runFor(1);
        assertThat(newest().metadata).doesNotContainKey(SnapshotMetadata.KEPT);
        loseAndRecover(true);
        runFor(4);
        assertThat(ofLostClusters()).isEmpty();
    }

    @Test
    void clusterWithoutKeptRunsGetsNoMark() {
        runFor(3);
        assertThat(namespace.cluster.marks).isEmpty();
    }

    @Test
    void nothingIsInheritedWhileTheMarkCannotBeRead() {
        runFor(3);
        loseAndRecover(true);
        List<String> earlier = ofLostClusters();
        namespace.cluster.marks.put("kept-runs", "{}");
        runFor(4);
        assertThat(ofLostClusters()).isNotEmpty().isEqualTo(earlier);
    }

    @Test
    void storedChoiceOpens() {
        String kept = keepNextRun();
        runFor(1);
        assertThat(kept).isEqualTo("hourly-20260501-130000");
        assertThat(newest().metadata).containsEntry("shardwright.dev/kept", "e78da32a");
        assertThat(newest().marks).containsEntry("kept-runs", "{\"digests\":[\"e78da32a\"]}");
    }
}
