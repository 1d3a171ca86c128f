package dev.shardwright.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.ScheduledRun;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A schedule that takes a snapshot each minute, with retention and restore drills. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Schedule")
class ScheduleTest {
    private static final int RUNS = 6;
    private static final int KEPT = 3;
    private static final int FAILING_RUNS = 2;
    private static final int DOCUMENTS = 2_500;

    private Site site;
    private ServerClient api;

    @Test
    @DisplayName("schedule each minute: three of six snapshots are kept, and drills restore them; while later ones"
            + " fail, the last successful one is kept")
    void appliesRetentionAndKeepsLastSuccessfulSnapshot(Site given) {
        site = given;
        site.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: es}\nfs: {location: " + site.folder("backups") + "}");
        api = site.elastic();
        index("logs", DOCUMENTS - 500);
        index("orders", 500);
        site.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified");
        Instant began = site.now();

        applySchedule(KEPT);
        threeOfSixAreKept();
        drillIsReportedAndCleanedUp(began);
        lastSuccessfulSnapshotIsKept();
        site.delete(SnapshotSchedule.class, "often");
    }

    private void threeOfSixAreKept() {
        NavigableSet<String> seen = new TreeSet<>();
        until(RUNS + " successful runs", () -> {
            List<Snapshot> successful = all("True");
            successful.forEach(snapshot -> seen.add(snapshot.getMetadata().getName()));
            // An expired Snapshot is deleted later if the next run is near.
            assertThat(successful)
                    .as("successful Snapshots kept")
                    .filteredOn(snapshot -> !Conditions.isTrue(snapshot, "Expired"))
                    .hasSizeBetween(Math.min(KEPT, seen.size()), KEPT + 1);
            return seen.size() >= RUNS;
        });
        until("the newest " + KEPT + " kept, as resources and in the repository", () -> {
            NavigableSet<String> successful = successful();
            seen.addAll(successful);
            return successful.equals(newest(seen)) && inRepository().equals(taken()) && status().kept() == KEPT;
        });
        assertThat(reason("Ready")).isEqualTo("True Scheduled");
        site.checkClaims(SnapshotSchedule.class, "often");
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
        until("the end of a drill", () -> status().lastProof() != null);
        ScheduledRun proof = status().lastProof();
        assertThat(proof.message())
                .matches("often-[0-9]{8}-[0-9]{6}: " + DOCUMENTS
                        + " documents in 2 indices, as expected. From snapshot .*");
        Restore drill = site.get(Restore.class, proof.name());
        assertThat(proof.at()).isEqualTo(drill.getStatus().finishedAt());
        assertThat(proof.message()).startsWith(drill.getSpec().snapshotRef().name() + ":");
        assertThat(Instant.parse(proof.at())).isBetween(began, site.now());
        assertThat(
                        status().lastFailedDrill() == null
                                ? ""
                                : status().lastFailedDrill().message())
                .as("the last failed drill")
                .matches("|skipped: there is no successful snapshot");
        until("no scratch index left", () -> api.get(
                        "/_cat/indices/.shardwright.drill.*?expand_wildcards=all&format=json")
                .isEmpty());
    }

    /** An index with an unassigned shard makes every snapshot of all indices fail. */
    private void lastSuccessfulSnapshotIsKept() {
        applySchedule(1);
        until("one kept", () -> successful().size() == 1);
        api.send(
                "PUT",
                "/stuck?wait_for_active_shards=0",
                "{\"settings\":{\"index.routing.allocation.require._name\":\"nobody\",\"number_of_replicas\":0}}");
        until("a run that fails", () -> !failed().isEmpty());
        String last = successful().getFirst();
        until("runs that fail", () -> {
            assertThat(successful()).containsExactly(last);
            assertThat(inRepository()).containsAll(taken());
            return failed().size() >= FAILING_RUNS;
        });
        Snapshot bad = failed().getLast();
        Condition why = site.condition(Snapshot.class, bad.getMetadata().getName(), "Succeeded")
                .orElseThrow();
        assertThat(why.getReason()).isEqualTo("ShardsMissing");
        assertThat(why.getMessage()).contains("[stuck]", "Create a new Snapshot without these indices");
        until("not protected", () -> reason("Protected").equals("False LastRunFailed"));
        assertThat(status().lastSuccess().name()).isEqualTo(last);

        site.apply("Restore", "rescue", """
                snapshotRef: {name: %s}
                rename: {pattern: (.+), replacement: rescued-$1}
                """.formatted(last));
        site.await(Restore.class, "rescue", "Succeeded", "True", "Verified");
        assertThat(api.count("rescued-*")).isEqualTo(DOCUMENTS);
        api.send("DELETE", "/rescued-logs,rescued-orders,stuck", null);

        until(
                "a newer successful Snapshot to replace it",
                () -> successful().size() == 1
                        && !successful().contains(last)
                        && inRepository().equals(taken()));
        until("protected again", () -> reason("Protected").equals("True LastRunSucceeded"));
        site.checkClaims(SnapshotSchedule.class, "often");
    }

    private void applySchedule(int count) {
        site.apply("SnapshotSchedule", "often", """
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
        return site.get(SnapshotSchedule.class, "often").getStatus();
    }

    private String reason(String type) {
        return site.condition(SnapshotSchedule.class, "often", type)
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
        return site.all(Snapshot.class).stream()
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

    /** Waits, and skips the rest of the minute whenever nothing is left to do in it. */
    private void until(String what, BooleanSupplier condition) {
        site.until(what, () -> {
            boolean isDone = condition.getAsBoolean();
            if (!isDone
                    && site.isIdle()
                    && site.all(Snapshot.class).stream()
                            .allMatch(one -> one.hasFinished() && !one.isMarkedForDeletion())
                    && site.all(Restore.class).stream().allMatch(Restore::hasFinished)) {
                Instant now = site.now();
                site.skip(Duration.between(
                        now, now.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60)));
            }
            return isDone;
        });
    }
}
