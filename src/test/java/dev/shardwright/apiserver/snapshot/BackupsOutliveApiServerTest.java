package dev.shardwright.apiserver.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when a scheduled snapshot is deleted from its repository, and when it is kept. */
@DisplayName("backups outlive their Kubernetes objects")
@Controllers({SnapshotRepository.class, Snapshot.class, SnapshotSchedule.class})
class BackupsOutliveApiServerTest extends BackupTest {
    private static final String UNINSTALL = "kubectl delete escontent,";

    /** The first scheduled time. It is always at least two hours after the start of the test. */
    private final LocalDateTime first =
            LocalDateTime.now(ZoneOffset.UTC).plusHours(3).truncatedTo(ChronoUnit.HOURS);

    private int touches;

    @BeforeEach
    void ready() {
        repository("backups", "/snap", "");
        becomes(SnapshotRepository.class, "backups", "Ready", "True Verified");
    }

    @Test
    @DisplayName("the documented uninstall command leaves every scheduled snapshot in the repository")
    void uninstallCommandLeavesEveryScheduledSnapshot() throws IOException {
        schedule("template: {spec: {repositoryRef: {name: backups}, deletionPolicy: Delete}}");
        String ofThisVersion = night(0);
        String ofEarlierVersion = night(1);
        patch(Snapshot.class, run(1), """
                {"metadata": {"annotations": {"shardwright.dev/default-deletion-policy": null}},
                 "spec": {"deletionPolicy": "Delete"}}""");

        String command = Files.readAllLines(Path.of("docs/installation.md")).stream()
                .filter(line -> line.startsWith(UNINSTALL))
                .findFirst()
                .orElseThrow()
                .replaceFirst(" *#.*", "")
                .replace("--all-namespaces", "--namespace " + namespace);
        Kubectl deletion = server.kubectl(command.replaceFirst("kubectl ", "").split(" +"));

        assertThat(deletion.exitCode()).as(deletion.output()).isZero();
        assertThat(client.resources(Snapshot.class)
                        .inNamespace(namespace)
                        .list()
                        .getItems())
                .isEmpty();
        assertThat(search.snapshots()).containsExactlyInAnyOrder(ofThisVersion, ofEarlierVersion);
        assertThat(search.changes()).noneMatch(c -> c.startsWith("DELETE"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a scheduled snapshot is deleted with its Snapshot if a user set deletionPolicy: Delete on it")
    void userDeletesOneFromTheRepository() {
        schedule("");
        night(0);
        String kept = night(1);
        patch(Snapshot.class, run(0), "{\"spec\": {\"deletionPolicy\": \"Delete\"}}");
        delete(Snapshot.class, run(0));
        delete(Snapshot.class, run(1));
        assertThat(search.snapshots()).containsExactly(kept);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("retention deletes from the repository first, and keeps the Snapshot if that fails")
    void retentionKeepsTheSnapshotResourceWhileDeletionFails() {
        schedule("retention: {maxCount: 1}");
        String old = night(0);
        search.deletionFails.set(true);
        String newest = night(1);
        becomes(Snapshot.class, run(0), "Expired", "True Retention", "spec.retention.maxCount");
        becomes(
                SnapshotSchedule.class,
                "nightly",
                "Ready",
                "True Scheduled",
                "retention waits for " + run(0) + ": repository_exception: the bucket is locked");
        settle();
        stop();
        startOperator();
        settle();
        assertThat(search.snapshots()).containsExactlyInAnyOrder(old, newest);
        assertThat(get(Snapshot.class, run(0)).isMarkedForDeletion()).isFalse();

        search.deletionFails.set(false);
        advanceClock(Duration.ofMinutes(1));
        patiently().until(() -> get(Snapshot.class, run(0)) == null);
        assertThat(search.snapshots()).containsExactly(newest);
        assertThat(get(Snapshot.class, run(1)).isMarkedForDeletion()).isFalse();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("retention deletes nothing while the cluster rejects requests, and continues afterwards")
    void retentionWaitsForTheRepository() {
        schedule("");
        String old = night(0);
        String newest = night(1);
        search.locked.set(true);
        advanceClock(Duration.ofHours(1)); // the operator verifies the repository again
        becomes(SnapshotRepository.class, "backups", "Ready", "Unknown Unauthorized");
        patch(SnapshotSchedule.class, "nightly", "{\"spec\": {\"retention\": {\"maxCount\": 1}}}");
        becomes(
                SnapshotSchedule.class,
                "nightly",
                "Ready",
                "False RepositoryNotReady",
                "Unauthorized",
                "retention waits for the repository and deletes nothing until then");
        settle();
        assertThat(Conditions.find(get(Snapshot.class, run(0)).getStatus().conditions(), "Expired"))
                .isEmpty();
        assertThat(search.snapshots()).containsExactlyInAnyOrder(old, newest);

        search.locked.set(false);
        advanceClock(Duration.ofMinutes(1));
        patiently().until(() -> get(Snapshot.class, run(0)) == null);
        assertThat(search.snapshots()).containsExactly(newest);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("retention keeps the last good snapshot, also if something else has deleted newer ones")
    void newerOnesAreDeletedByOthers() {
        schedule("");
        String old = night(0);
        String newer = night(1);
        // Otherwise the Snapshot may still look for its snapshot, and report the loss before retention finds it.
        settle();
        search.change(cluster -> cluster.snapshots.remove(newer));
        patch(SnapshotSchedule.class, "nightly", "{\"spec\": {\"retention\": {\"maxCount\": 1}}}");
        becomes(
                SnapshotSchedule.class,
                "nightly",
                "Ready",
                "True Scheduled",
                "the newest successful snapshot, " + run(1),
                "no longer exists in repository backups");
        delete(Snapshot.class, run(1));
        settle();
        assertThat(search.snapshots()).containsExactly(old);

        String newest = night(2);
        patiently().until(() -> get(Snapshot.class, run(0)) == null);
        assertThat(search.snapshots()).containsExactly(newest);
    }

    /** Velero restores a namespace, with statuses, into a second Kubernetes cluster; the bucket is the same. */
    @Test
    @DisplayName("retention over restored copies of Snapshots deletes no snapshot of the original ones")
    void copiesOfSnapshotsDeleteNothing() {
        schedule("");
        String old = night(0);
        String newest = night(1);
        Snapshot original = get(Snapshot.class, run(0));
        delete(Snapshot.class, run(0));
        stop();
        Snapshot copy = new Snapshot();
        copy.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(run(0))
                .withLabels(original.getMetadata().getLabels())
                .withAnnotations(original.getMetadata().getAnnotations())
                .build());
        copy.setSpec(original.getSpec());
        client.resource(copy).create();
        client.resources(Snapshot.class).inNamespace(namespace).withName(run(0)).editStatus(s -> {
            s.setStatus(original.getStatus());
            return s;
        });
        startOperator();
        patch(SnapshotSchedule.class, "nightly", "{\"spec\": {\"retention\": {\"maxCount\": 1}}}");

        becomes(Snapshot.class, run(0), "Expired", "True TakenForAnother", "DELETE /_snapshot/backups/" + old);
        settle();
        assertThat(search.snapshots()).containsExactlyInAnyOrder(old, newest);
    }

    private void schedule(String fields) {
        String template = fields.startsWith("template") ? "" : "template: {spec: {repositoryRef: {name: backups}}}\n";
        make("SnapshotSchedule", "nightly", "schedule: 0 " + first.getHour() + " * * *\n" + template + fields);
        becomes(SnapshotSchedule.class, "nightly", "Ready", "True Scheduled");
    }

    /** Sets the clock to the given night, waits for its snapshot, and returns the name in the repository. */
    private String night(int number) {
        clock.set(first.plusDays(number).toInstant(ZoneOffset.UTC).plusSeconds(5));
        triggerReconcile();
        becomes(Snapshot.class, run(number), "Succeeded", "True Completed");
        return get(Snapshot.class, run(number)).getStatus().snapshot();
    }

    private String run(int number) {
        return "nightly-" + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").format(first.plusDays(number));
    }

    private void advanceClock(Duration time) {
        Instant now = clock.instant();
        clock.set(now.plus(time));
        triggerReconcile();
    }

    /** Triggers reconciles with an irrelevant change of the spec, because the operator's timers use the real clock. */
    private void triggerReconcile() {
        patch(
                SnapshotRepository.class,
                "backups",
                "{\"spec\": {\"settings\": {\"max_restore_bytes_per_sec\": \"" + ++touches + "mb\"}}}");
    }
}
