package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.LostCluster.ALL;
import static dev.shardwright.snapshot.repository.LostCluster.NO_CACHE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryPointTest {
    private final LostCluster bucket = new LostCluster();
    private final RepositoryWorld world = bucket.world;

    @BeforeEach
    void clusterLives() {
        bucket.writer = FakeElasticsearch.UUID;
    }

    private FakeIndex index(String name, int hour) {
        return world.cluster.add(new FakeIndex(
                name,
                name,
                1,
                Map.of("index.creation_date", "" + LostCluster.at(hour).toEpochMilli())));
    }

    private FakeSnapshot run(int hour, String patterns, String indices) {
        world.snapshots.add(Serialization.unmarshal("""
                metadata: {name: run, namespace: ns, uid: u%d}
                spec: {repositoryRef: {name: backups}, indices: ['%s']}
                status: {finishedAt: x, conditions: [{type: Succeeded, status: 'True'}]}
                """.formatted(hour, patterns.replace(" ", "','")), Snapshot.class));
        return bucket.run("nightly", hour, patterns, indices);
    }

    /** Without it, the old runs of these tests are overdue. */
    private void scheduleIsActive() {
        world.schedules.add(Serialization.unmarshal("""
                metadata: {name: nightly, namespace: ns}
                spec: {schedule: '@daily', template: {spec: {repositoryRef: {name: backups}}}}
                """, SnapshotSchedule.class));
    }

    private RecoveryPoint current() {
        return world.resource.getStatus().recoveryPoint();
    }

    @Test
    void excludedAndNewIndicesAreNamedWithoutAnAlarm() {
        scheduleIsActive();
        FakeSnapshot run = run(10, NO_CACHE, "orders=5");
        List.of("orders", "cache-1", "restored", "shardwright-drill-orders").forEach(name -> index(name, 0));
        index(".items-default-000001", 11);

        RecoveryPoint point = bucket.point("");
        assertThat(point.snapshot()).isEqualTo(run.name);
        assertThat(point.startedAt()).isEqualTo("2025-01-01T10:00:00Z");
        assertThat(point.excluded().names()).containsExactly("cache-1");
        assertThat(point.newer().names()).containsExactly(".items-default-000001", "restored");
        assertThat(point.missing()).isNull();
        assertThat(point.action()).isNull();
    }

    @Test
    void listOfIndicesExcludesNothing() {
        run(10, "orders", "orders=5");
        List.of("orders", "invoices", ".ds-logs-000001").forEach(name -> index(name, 0));
        index(".ds-logs-000002", 11);
        world.cluster.streams.add(new DataStreamInfo("logs", List.of(".ds-logs-000001", ".ds-logs-000002")));
        assertThat(bucket.point("").outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
        assertThat(bucket.point("schedule: nightly").missing().names()).containsExactly("invoices", "data stream logs");
        assertThat(current().action()).contains("invoices");

        scheduleIsActive();
        run(20, "-* orders", "orders=5");
        assertThat(bucket.point("schedule: nightly").action()).isNull();
    }

    @Test
    void theCopyOfAReplacedIndexIsNamedWithoutAnAlarm() {
        scheduleIsActive();
        run(10, "orders*", "orders=5");
        index("orders", 0);
        index(".shardwright-kept-0123456789-orders", 0).hidden = true;

        RecoveryPoint point = bucket.point("schedule: nightly");
        assertThat(point.excluded().names()).contains(".shardwright-kept-0123456789-orders");
        assertThat(point.action()).isNull();
    }

    @Test
    void stateAndHiddenIndicesThatTheSnapshotLacks() {
        run(10, ALL, "orders=5").globalState = false;
        index(".security-7", 0).system = true;
        index(".tasks", 0).system = true;
        index(".lists-default-000001", 0);
        assertThat(bucket.point("").missing().names())
                .containsExactly("global state", "feature security", ".lists-default-000001");
        assertThat(bucket.point("includeSecurity: false").excluded().names()).containsExactly("feature security");
    }

    @Test
    void emptyRepositoryNeedsAnActionOnceThereIsData() {
        assertThat(bucket.point("").action()).isNull();
        index("orders", 0);
        bucket.manual("running", 0, ALL, "orders=1").end = Instant.MAX;
        assertThat(bucket.point("").outcome()).isEqualTo(RecoveryPoint.Outcome.StartsEmpty);
        assertThat(current().action()).contains("has no snapshot", "Take a Snapshot: kubectl shardwright backup ");
        assertThat(bucket.point("ifNone: Wait").outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
    }

    @Test
    void choiceThatWasLeftInTheManifestNeedsAnAction() {
        FakeSnapshot old = run(0, ALL, "orders=5");
        run(24, ALL, "orders=5");
        assertThat(bucket.point("snapshot: " + old.name).action()).startsWith("remove spec.restoreFrom.snapshot");
        assertThat(bucket.point("before: '" + old.end + "'").action()).startsWith("remove spec.restoreFrom.before");
    }

    @Test
    void candidatesOfAStopAreKeptIfTheClusterHasTheField() {
        FakeSnapshot full = run(0, ALL, "orders=500");
        FakeSnapshot empty = run(24, ALL, "");
        assertThat(bucket.point("").kept()).containsExactly(empty.name, full.name);
        assertThat(current().action()).contains("would stop");

        world.kubernetes.recovery = RecoveryState.NONE;
        world.kubernetes.clusterUuid = Optional.empty();
        world.reconcile();
        assertThat(current().kept()).as("while the cluster is not known").contains(full.name);

        world.kubernetes.clusterUuid = Optional.of(FakeElasticsearch.UUID);
        world.reconcileAfter(Duration.ofMinutes(1));
        assertThat(current().outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
        assertThat(current().kept()).isEmpty();
        assertThat(current().action()).isNull();
    }

    @Test
    void bucketIsReadAfterASnapshotAndNotInEachPoll() {
        run(0, ALL, "orders=5");
        RecoveryPoint before = bucket.point("");
        assertThat(bucket.point("")).isEqualTo(before);
        SnapshotRepositoryStatus status = world.resource.getStatus();
        world.reconcileAfter(Duration.ofMinutes(1));
        assertThat(world.requests).isEmpty();
        assertThat(world.resource.getStatus()).isEqualTo(status);

        FakeSnapshot next = run(24, ALL, "orders=5");
        world.reconcile();
        assertThat(current().snapshot()).isEqualTo(next.name);
    }

    @Test
    void listThatTimesOutMakesItUnknown() {
        FakeSnapshot run = run(0, ALL, "orders=5");
        bucket.point("");
        world.silent = "listSnapshots";
        assertThat(bucket.point("").outcome()).isEqualTo(RecoveryPoint.Outcome.Restores);
        world.reconcileAfter(Duration.ofMinutes(2));
        assertThat(current().outcome()).isEqualTo(RecoveryPoint.Outcome.Unknown);
        assertThat(current().action()).isNotNull();
        assertThat(current().kept()).containsExactly(run.name);
        assertThat(world.ready().getStatus()).isEqualTo("True");

        world.silent = "";
        world.reconcileAfter(world.pause);
        assertThat(current().outcome()).isEqualTo(RecoveryPoint.Outcome.Restores);
    }

    @Test
    void clusterThatIsDownKeepsItsLastPoint() {
        FakeSnapshot run = run(0, ALL, "orders=5");
        bucket.point("");
        run(1, ALL, "orders=5");
        world.silent = "repository";
        world.refused = "listSnapshots";
        IntStream.range(0, 20).forEach(minute -> world.reconcileAfter(Duration.ofMinutes(1)));
        assertThat(current().snapshot()).isEqualTo(run.name);
    }

    @Test
    void largeRepositoryIsReadInTurns() {
        List<FakeSnapshot> runs = IntStream.range(0, 200)
                .mapToObj(hour -> run(hour, ALL, "orders=5"))
                .toList();
        bucket.point("");
        assertThat(world.requests).filteredOn("snapshot"::equals).hasSizeLessThan(12);
        runs.get(3).unreadable = true;
        IntStream.range(0, 10).forEach(check -> bucket.point(""));
        assertThat(current().unreadable().names()).containsExactly(runs.get(3).name);
        assertThat(current().snapshot()).isEqualTo(runs.getLast().name);
    }

    @Test
    void repositoryWithoutAStatusKeepsAllUntilItHasChosen() {
        FakeSnapshot full = run(0, ALL, "orders=500");
        run(24, ALL, "");
        bucket.point("");
        assertThat(world.written)
                .filteredOn(status -> status.verifiedAt() != null)
                .isNotEmpty()
                .allSatisfy(status -> assertThat(status.recoveryPoint().kept()).containsAnyOf("*", full.name));
        assertThat(bucket.point("schedule: typo").kept()).contains(full.name).doesNotContain("*");
    }

    @Test
    void runOfAnEarlierReleaseHasAlsoExcludedThePrefixOfItsDrill() {
        String ofTemplate = SnapshotMetadata.selection(List.of("*", "-cache-*"));
        run(10, NO_CACHE + " -drill-*", "orders=5").metadata.put(SnapshotMetadata.SELECTION, ofTemplate);
        world.snapshots.getFirst().getMetadata().setAnnotations(Map.of(SnapshotMetadata.SELECTION, ofTemplate));
        index("cache-1", 0);
        assertThat(bucket.point("").missing()).isNull();
    }

    @Test
    void snapshotWithTooManyIndicesForOneRestore() {
        run(
                10,
                ALL,
                IntStream.rangeClosed(0, 10_000).mapToObj(i -> "i" + i + "=1").collect(Collectors.joining(" ")));
        assertThat(bucket.point("").outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
    }

    @Test
    void choosingBeforeALossReleasesNoSnapshot() {
        FakeSnapshot full = run(0, ALL, "orders=500");
        FakeSnapshot empty = run(24, ALL, "");
        assertThat(bucket.point("snapshot: " + empty.name).kept()).contains(full.name);
        assertThat(bucket.point("before: '" + empty.end + "'").kept()).contains(full.name);
        assertThat(bucket.point("").action())
                .contains(
                        "to a copy: kubectl shardwright restore es orders --replace --snapshot " + full.name,
                        "since to " + empty.start);
        assertThat(bucket.point("since: '" + empty.start + "'").kept()).containsExactly(empty.name);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void adviceSaysHowToDeleteAnUnreadableSnapshot(int hour) {
        run(10, ALL, "orders=5");
        bucket.point("");
        FakeSnapshot damaged = run(hour, ALL, "orders=5");
        damaged.unreadable = true;
        assertThat(bucket.point("").action()).contains(damaged.name, "DELETE /_snapshot/backups/");
    }

    @Test
    void shardsThatAPartialSnapshotLacksAreMissing() {
        FakeSnapshot partial = run(0, ALL, "orders=5");
        partial.indices.get("orders").lacking = true;
        assertThat(bucket.point("snapshot: " + partial.name).missing().names()).containsExactly("shards of orders");
    }
}
