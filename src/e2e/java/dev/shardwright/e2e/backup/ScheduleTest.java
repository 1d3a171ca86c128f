package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.ScheduledRun;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.observe.Metrics;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A schedule that takes a snapshot each minute, with retention and restore drills. */
@EndToEnd
@Order(EndToEnd.LONGEST + 3)
@DisplayName("Schedule")
class ScheduleTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(30);
    private static final int RUNS = 6;
    private static final int KEPT = 3;
    private static final int FAILING_RUNS = 2;
    private static final int DOCUMENTS = 2_500;
    private static final String METRIC = "shardwright_snapshot_schedule_last_proof_timestamp_seconds";

    private Resources resources;
    private Metrics metrics;
    private Elastic api;

    @Test
    @DisplayName("schedule each minute: three of six snapshots are kept, and drills restore them; while later ones"
            + " fail, the last successful one is kept")
    void appliesRetentionAndKeepsLastSuccessfulSnapshot(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("schedule");
        resources = new Resources(namespace);
        metrics = new Metrics(namespace, operator);
        ClusterManifest manifest = SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single"));
        resources.apply("SnapshotRepository", "backups", """
                clusterRef: {name: single}
                fs: {location: %s/schedule}
                """.formatted(SharedFolder.PATH));
        api = namespace.apply(manifest).awaitGreen().elastic();
        index("logs", DOCUMENTS - 500);
        index("orders", 500);
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        Instant began = Instant.now();

        applySchedule(KEPT);
        threeOfSixAreKept();
        drillIsReportedAndCleanedUp(began);
        lastSuccessfulSnapshotIsKept();
        resources.delete(SnapshotSchedule.class, "often", DELETION_TIMEOUT);
    }

    private void threeOfSixAreKept() {
        NavigableSet<String> seen = new TreeSet<>();
        Waiting.until(RUNS + " successful runs", Duration.ofMinutes(RUNS + 3), this::state, () -> {
            List<Snapshot> successful = all("True");
            successful.forEach(snapshot -> seen.add(snapshot.getMetadata().getName()));
            // An expired Snapshot is deleted later if the next run is near.
            assertThat(successful)
                    .as("successful Snapshots kept")
                    .filteredOn(snapshot -> !Conditions.isTrue(snapshot, "Expired"))
                    .hasSizeBetween(Math.min(KEPT, seen.size()), KEPT + 1);
            return seen.size() >= RUNS;
        });
        Waiting.until("the newest " + KEPT + " kept, as resources and in the repository", SOON, this::state, () -> {
            NavigableSet<String> successful = successful();
            seen.addAll(successful);
            return successful.equals(newest(seen)) && inRepository().equals(taken()) && status().kept() == KEPT;
        });
        assertThat(reason("Ready")).isEqualTo("True Scheduled");
        resources.checkClaims(SnapshotSchedule.class, "often");
        for (JsonNode snapshot : snapshots()) {
            assertThat(StreamSupport.stream(snapshot.path("indices").spliterator(), false)
                            .map(JsonNode::asText))
                    .as("indices in " + snapshot.path("snapshot").asText())
                    .filteredOn(index -> !index.startsWith("."))
                    .containsExactlyInAnyOrder("logs", "orders");
        }
    }

    /** Checks the result of the last drill, and that its scratch indices are deleted. */
    private void drillIsReportedAndCleanedUp(Instant began) {
        Waiting.until(
                "the cleanup of a drill",
                SOON,
                this::state,
                () -> status().lastProof() != null
                        && status().lastProof().name().equals(status().clearedDrill()));
        ScheduledRun proof = status().lastProof();
        Console.print("  proof: " + proof);
        assertThat(proof.message())
                .matches("often-[0-9]{8}-[0-9]{6}: " + DOCUMENTS
                        + " documents in 2 indices, as expected. From snapshot .*");
        Restore drill = resources.get(Restore.class, proof.name());
        assertThat(proof.at()).isEqualTo(drill.getStatus().finishedAt());
        assertThat(proof.message()).startsWith(drill.getSpec().snapshotRef().name() + ":");
        assertThat(Instant.parse(proof.at())).isBetween(began, Instant.now());
        Waiting.until(
                "the time of the last drill in the metrics",
                SOON,
                this::state,
                () -> metrics.value(METRIC, "often").orElseThrow()
                        == (double) Instant.parse(status().lastProof().at()).getEpochSecond());
        assertThat(
                        status().lastFailedDrill() == null
                                ? ""
                                : status().lastFailedDrill().message())
                .as("the last failed drill")
                .matches("|skipped: there is no successful snapshot");
        Waiting.until("no scratch index left", SOON, this::state, () -> api.get(
                        "/_cat/indices/.shardwright.drill.*?expand_wildcards=all&format=json")
                .isEmpty());
    }

    /** An index with an unassigned shard makes every snapshot of all indices fail. */
    private void lastSuccessfulSnapshotIsKept() {
        applySchedule(1);
        Waiting.until("one kept", SOON, this::state, () -> successful().size() == 1);
        api.send(
                "PUT",
                "/stuck?wait_for_active_shards=0",
                "{\"settings\":{\"index.routing.allocation.require._name\":\"nobody\",\"number_of_replicas\":0}}");
        Waiting.until("a run that fails", SOON, this::state, () -> !failed().isEmpty());
        String last = successful().getFirst();
        Waiting.until("runs that fail", Duration.ofMinutes(FAILING_RUNS + 2), this::state, () -> {
            assertThat(successful()).containsExactly(last);
            assertThat(inRepository()).containsAll(taken());
            return failed().size() >= FAILING_RUNS;
        });
        Snapshot bad = failed().getLast();
        Condition why = resources
                .condition(Snapshot.class, bad.getMetadata().getName(), "Succeeded")
                .orElseThrow();
        Console.print("  failed: " + why.getReason() + ": " + why.getMessage());
        assertThat(why.getReason()).isEqualTo("ShardsMissing");
        assertThat(why.getMessage()).contains("[stuck]", "Create a new Snapshot without these indices");
        Waiting.until(
                "not protected", SOON, this::state, () -> reason("Protected").equals("False LastRunFailed"));
        assertThat(status().lastSuccess().name()).isEqualTo(last);

        resources.apply("Restore", "rescue", """
                snapshotRef: {name: %s}
                rename: {pattern: (.+), replacement: rescued-$1}
                """.formatted(last));
        resources.await(Restore.class, "rescue", "Succeeded", "True", "Verified", SOON);
        assertThat(api.count("rescued-*")).isEqualTo(DOCUMENTS);
        api.send("DELETE", "/rescued-logs,rescued-orders,stuck", null);

        Waiting.until(
                "a newer successful Snapshot to replace it",
                SOON,
                this::state,
                () -> successful().size() == 1
                        && !successful().contains(last)
                        && inRepository().equals(taken()));
        resources.await(SnapshotSchedule.class, "often", "Protected", "True", "LastRunSucceeded", SOON);
    }

    private void applySchedule(int count) {
        resources.apply("SnapshotSchedule", "often", """
                schedule: "* * * * *"
                retention: {maxCount: %d}
                template: {spec: {repositoryRef: {name: backups}}}
                drill: {schedule: "*/2 * * * *", scratchIndices: {prefix: rehearsal-}}
                """.formatted(count));
    }

    private void index(String name, int documents) {
        api.send("PUT", "/" + name, "{\"settings\":{\"number_of_replicas\":0}}");
        api.index(name, documents);
    }

    private SnapshotScheduleStatus status() {
        return resources.get(SnapshotSchedule.class, "often").getStatus();
    }

    private String reason(String type) {
        return resources
                .condition(SnapshotSchedule.class, "often", type)
                .map(c -> c.getStatus() + " " + c.getReason())
                .orElse("");
    }

    /** The names of successful Snapshots, oldest first, because each name ends with a timestamp. */
    private NavigableSet<String> successful() {
        return all("True").stream().map(s -> s.getMetadata().getName()).collect(Collectors.toCollection(TreeSet::new));
    }

    private List<Snapshot> failed() {
        return all("False");
    }

    private List<Snapshot> all(String succeeded) {
        return resources.all(Snapshot.class).stream()
                .filter(s -> s.getMetadata().getDeletionTimestamp() == null && s.getStatus() != null)
                .filter(s -> s.getStatus().conditions().stream()
                        .anyMatch(c ->
                                c.getType().equals("Succeeded") && c.getStatus().equals(succeeded)))
                .toList();
    }

    /** The names of the successful Snapshots in the repository. */
    private NavigableSet<String> taken() {
        return all("True").stream().map(s -> s.getStatus().snapshot()).collect(Collectors.toCollection(TreeSet::new));
    }

    private NavigableSet<String> inRepository() {
        return new TreeSet<>(snapshots().findValuesAsText("snapshot"));
    }

    private JsonNode snapshots() {
        return api.get("/_snapshot/backups/_all").path("snapshots");
    }

    private static NavigableSet<String> newest(NavigableSet<String> names) {
        return names.descendingSet().stream().limit(KEPT).collect(Collectors.toCollection(TreeSet::new));
    }

    private String state() {
        return "good " + successful() + ", " + failed().size() + " failed; "
                + resources.state(SnapshotSchedule.class, "often", "");
    }
}
