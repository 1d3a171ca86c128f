package dev.shardwright.snapshot.schedule.plan;

import static dev.shardwright.snapshot.schedule.Scene.NIGHTLY;
import static dev.shardwright.snapshot.schedule.Scene.condition;
import static dev.shardwright.snapshot.schedule.Scene.deleting;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSpec;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cli.preview.Verdicts;
import dev.shardwright.cli.preview.outlook.RetentionPreview;
import dev.shardwright.snapshot.schedule.Scene;
import dev.shardwright.snapshot.schedule.plan.ScheduleChange.DeleteSnapshot;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RetentionRuleTest {
    private static final String NOW = "2026-11-22T12:00:00Z";

    private static Scene scene(String retention) {
        return new Scene(NIGHTLY + "suspend: true\nretention: " + retention);
    }

    /** The days of November whose snapshots are deleted, in the order of deletion. */
    private static List<Integer> deleted(Scene scene) {
        List<Integer> days = new ArrayList<>();
        for (SchedulePlan plan = scene.settled(NOW); plan.change().isPresent(); plan = scene.settled(NOW)) {
            DeleteSnapshot deletion = (DeleteSnapshot) plan.change().get();
            assertThat(scene.snapshots.remove(deletion.run().snapshot())).isTrue();
            days.add(Integer.valueOf(deletion.run().name().substring(14, 16)));
        }
        return days;
    }

    /** A lost snapshot can come back, for example with its volume. */
    @Test
    void lostSnapshotsAreNotCountedAndGoOnlyWhenSuccessfulOnesWould() {
        Scene scene = scene("{maxCount: 2}");
        List.of(14, 16, 18, 19, 20, 21).forEach(day -> scene.ended(day(day), "False", "SnapshotLost"));
        List.of(13, 15, 17).forEach(day -> scene.good(day(day)));

        assertThat(deleted(scene)).containsExactly(13, 14);
    }

    @Test
    void continuesOnStorageThatDoesNotLast() {
        Scene scene = scene("{maxCount: 1}").repository("clusterRef: {name: es}\nfs: {location: /b}", "False");
        scene.repositories.getFirst().getStatus().conditions().getFirst().setReason("StorageNotDurable");
        List.of(20, 21).forEach(day -> scene.good(day(day)));

        assertThat(deleted(scene)).containsExactly(20);
    }

    private static String day(int day) {
        return "2026-11-%02dT02:00:00Z".formatted(day);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            {}                                     | ''
            {minCount: 0}                          | ''
            {maxCount: 3}                          | 18,19
            {maxCount: 1}                          | 18,19,20,21
            {maxCount: 9}                          | ''
            {maxAge: 48h}                          | 18,19,20
            {maxAge: 2d, minCount: 4}              | 18
            {maxAge: 1h}                           | 18,19,20,21
            {maxAge: 1h, minCount: 0}              | 18,19,20,21
            {maxAge: 1w}                           | ''
            {maxAge: 2d, maxCount: 4, minCount: 4} | 18
            {maxAge: 82h}                          | 18,19
            {maxAge: 83h}                          | 18
            {maxCount: 1, minCount: 3}             | 18,19
            """)
    void successfulSnapshotsAreDeletedOldestFirst(String retention, String days) {
        Scene scene = scene(retention);
        for (int day : List.of(20, 18, 22, 19, 21)) {
            scene.good(day(day));
        }
        assertThat(String.join(",", deleted(scene).stream().map(String::valueOf).toList()))
                .isEqualTo(days);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{maxCount: 1}", "{maxAge: 1h}", "{maxAge: 1h, minCount: 0, maxCount: 1}"})
    void newestSuccessfulSnapshotIsKeptAfterAnyNumberOfFailures(String retention) {
        Scene scene = scene(retention);
        scene.good(day(2));
        for (int day = 3; day < 20; day++) {
            scene.failed(day(day));
        }
        assertThat(deleted(scene)).doesNotContain(2, 19, 18, 17).hasSize(14);
        assertThat(scene.written().kept()).isEqualTo(1);
    }

    @Test
    void nothingIsDeletedWithoutRetention() {
        Scene scene = new Scene(NIGHTLY + "suspend: true");
        for (int day = 2; day < 20; day++) {
            scene.failed(day(day));
        }
        scene.good(day(20));
        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void newestPartialSnapshotIsKeptUntilANewerOneSucceeds() {
        Scene scene = scene("{maxCount: 1}");
        scene.good(day(2));
        scene.partial(day(3));
        scene.partial(day(4));
        for (int day = 5; day < 9; day++) {
            scene.failed(day(day));
        }
        assertThat(deleted(scene)).containsExactly(3, 5);
        scene.good(day(9));
        assertThat(deleted(scene)).containsExactly(2, 4);
    }

    @Test
    void snapshotWithUnknownOutcomeIsNeitherCountedNorDeleted() {
        Scene scene = scene("{maxCount: 1, maxAge: 1h}");
        scene.good(day(2));
        scene.ended(day(3), "Unknown", "Odd");
        scene.begun(day(4)).setStatus(Scene.status(null, condition("Succeeded", "True", "NotFinished")));
        scene.begun(day(5)).setStatus(Scene.status("soon", condition("Succeeded", "True", "NoTime")));
        scene.begun(day(6)).setStatus(Scene.status(day(7), condition("Ready", "True", "OtherCondition")));
        scene.begun(day(7)).setStatus(Scene.status(null, condition("Succeeded", "False", "NotFinished")));
        scene.begun(day(8)).setStatus(null);
        assertThat(deleted(scene)).isEmpty();
        assertThat(scene.written().kept()).isEqualTo(1);
    }

    @Test
    void terminatingSnapshotDoesNotCountAsKept() {
        Scene scene = scene("{maxCount: 1}");
        scene.good(day(2));
        scene.good(day(3));
        deleting(scene.good(day(4)));
        assertThat(deleted(scene)).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshotRef: {name: nightly-20261102-020000}",
                "repositoryRef: {name: backups}\nsnapshot: taken-02"
            })
    void snapshotThatARestoreReadsIsKeptUntilTheRestoreEnds(String spec) {
        Scene scene = scene("{maxCount: 1}");
        Snapshot read = scene.good(day(2));
        read.setStatus(read.getStatus().toBuilder().snapshot("taken-02").build());
        scene.good(day(3));
        scene.good(day(4));
        Restore restore = scene.restore("mine", spec);
        assertThat(deleted(scene)).containsExactly(3);
        deleting(restore);
        assertThat(deleted(scene)).as("the Restore may still read it").isEmpty();
        Scene.end(restore, "False", "CountMismatch");
        assertThat(deleted(scene)).containsExactly(2);
    }

    /** The operator would not find them in the current repository, and would delete only their Snapshot resources. */
    @Test
    void snapshotsInARepositoryThatTheScheduleNamedEarlierStay() {
        Scene scene = scene("{maxCount: 1}");
        for (int day : List.of(2, 3)) {
            scene.good(day(day)).setSpec(Serialization.unmarshal("repositoryRef: {name: earlier}", SnapshotSpec.class));
        }
        Scene.expired(scene.snapshots.getFirst(), "Retention");
        scene.good(day(4));
        scene.good(day(5));
        assertThat(deleted(scene)).containsExactly(4);
    }

    @Test
    void snapshotWithUnreadableFieldsIsKept() {
        Scene scene = scene("{maxCount: 1}");
        for (int day : List.of(2, 3)) {
            scene.good(day(day)).getMetadata().setAdditionalProperty("unreadable", List.of("spec.deletionPolicy"));
        }
        Scene.expired(scene.snapshots.getFirst(), "Retention");
        scene.good(day(4));
        scene.good(day(5));
        assertThat(deleted(scene)).containsExactly(4);
    }

    @Test
    void snapshotsNotOfThisScheduleAreNeitherDeletedNorCounted() {
        Scene scene = scene("{maxCount: 1}");
        scene.good(day(2)).getMetadata().getLabels().clear();
        scene.good(day(3)).getMetadata().getAnnotations().clear();
        scene.good(day(4)).getMetadata().setName("by-hand");
        scene.good(day(5)).getMetadata().getLabels().put("shardwright.dev/schedule", "other");
        scene.good(day(6)).getMetadata().setNamespace("other");
        scene.good(day(7)).getMetadata().getAnnotations().put("shardwright.dev/scheduled-at", day(8));
        scene.good(day(9));
        assertThat(deleted(scene)).isEmpty();
        assertThat(scene.written().kept()).isEqualTo(1);
    }

    @Test
    void snapshotScheduledInTheFutureIsNeitherDeletedNorCounted() {
        Scene scene = scene("{maxCount: 1}");
        scene.good(day(2));
        scene.good(day(3));
        scene.good("2027-11-22T02:00:00Z");
        assertThat(deleted(scene)).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"forever", "0d", "30m", "99999999999999999d", "-1d", "30"})
    void invalidMaxAgeDeletesNothing(String age) {
        Scene scene = scene("{maxCount: 1, maxAge: \"" + age + "\"}");
        scene.good(day(2));
        scene.good(day(3));
        assertThat(deleted(scene)).isEmpty();
        assertThat(scene.condition("Ready").getMessage()).startsWith("spec.retention.maxAge: " + age);
    }

    @ParameterizedTest
    @ValueSource(strings = {"False", "Unknown"})
    void nothingIsDeletedUnlessTheRepositoryIsReady(String ready) {
        Scene scene = scene("{maxCount: 1}");
        scene.good(day(2));
        scene.good(day(3));
        scene.repository("clusterRef: {name: es}\nfs: {location: /backups}\n", ready);
        assertThat(deleted(scene)).isEmpty();
        assertThat(scene.condition("Ready").getMessage())
                .startsWith("SnapshotRepository backups is not ready: AccessDenied")
                .endsWith("retention waits for the repository and deletes nothing until then");
        scene.repositories.clear();
        assertThat(deleted(scene)).isEmpty();
        scene.repository("clusterRef: {name: es}\nfs: {location: /backups}\n", "True");
        assertThat(deleted(scene)).containsExactly(2);
        assertThat(scene.condition("Ready").getMessage()).doesNotContain("retention waits");
    }

    @Test
    void startedDeletionCompletesEvenWithoutRetention() {
        Scene scene = new Scene(NIGHTLY + "suspend: true");
        scene.good(day(2));
        Scene.expired(scene.good(day(3)), "Retention");
        Restore restore = scene.restore("mine", "snapshotRef: {name: nightly-20261103-020000}");
        assertThat(deleted(scene)).as("a Restore reads it").isEmpty();
        assertThat(scene.written().kept())
                .as("the expired snapshot may already be deleted")
                .isEqualTo(1);
        assertThat(scene.written().lastSuccess().name()).isEqualTo("nightly-20261102-020000");
        Scene.end(restore, "True", "Verified");
        assertThat(deleted(scene)).containsExactly(3);
    }

    /** A user has deleted the newer snapshots in the meantime. */
    @Test
    void startedDeletionWaitsWhileNoOtherSuccessfulSnapshotExists() {
        Scene scene = scene("{maxCount: 1}");
        Scene.expired(scene.good(day(2)), "Retention");
        scene.failed(day(3));
        assertThat(deleted(scene)).isEmpty();
        scene.good(day(4));
        assertThat(deleted(scene)).containsExactly(2);
    }

    @Test
    void snapshotTakenForAnotherResourceIsKeptAndBlocksNoDeletion() {
        Scene scene = scene("{maxCount: 1}");
        Scene.expired(scene.good(day(2)), "TakenForAnother");
        scene.good(day(3));
        scene.good(day(4));
        assertThat(deleted(scene)).containsExactly(3);
    }

    @Test
    void requeuesWhenTheNextSnapshotExpires() {
        Scene scene = scene("{maxAge: 20d}");
        scene.good(day(3));
        scene.good(day(4));
        scene.good(day(5));
        assertThat(scene.settled(NOW).again()).contains(Scene.at("2026-11-23T02:00:00Z"));
        assertThat(scene.settled("2026-11-23T02:00:00Z").change()).isPresent();
    }

    @Test
    void invalidScheduleDoesNotStopRetention() {
        Scene scene = scene("{maxCount: 1}");
        scene.good(day(2));
        scene.good(day(3));
        scene.spec(NIGHTLY.replace("0 2 * * *", "nonsense") + "retention: {maxCount: 1}");
        assertThat(deleted(scene)).containsExactly(2);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void anEditThatIsHarmlessInItsPreviewDeletesNothingMore() {
        Map<JsonNode, List<Integer>> results = new LinkedHashMap<>();
        for (String count : List.of("", "maxCount: 4,", "maxCount: 9,", "maxCount: 30,")) {
            for (String age : List.of("", "maxAge: 1h,", "maxAge: 72h,", "maxAge: 1w,", "maxAge: 8d,")) {
                for (String least : List.of("", "minCount: 0", "minCount: 2", "minCount: 4")) {
                    String retention = "{" + count + " " + age + " " + least + "}";
                    Scene scene = scene(retention);
                    IntStream.rangeClosed(10, 22).forEach(day -> scene.good(day(day)));
                    List<String> named = RetentionPreview.expired(scene.schedule, scene.snapshots, Instant.parse(NOW));
                    List<Integer> deleted = deleted(scene);
                    assertThat(named)
                            .map(name -> Integer.valueOf(name.substring(14, 16)))
                            .isEqualTo(deleted);
                    results.put(
                            Documents.parse("retention: " + retention).list().getFirst(), deleted);
                }
            }
        }
        results.forEach((before, earlier) -> results.forEach((after, later) -> assertThat(
                        earlier.containsAll(later) || !Verdicts.isHarmless("SnapshotSchedule", before, after))
                .as("%s -> %s", before, after)
                .isTrue()));
    }
}
