package dev.shardwright.snapshot.schedule.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.snapshot.ApplicationData;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.snapshot.datadrop.Drop;
import dev.shardwright.snapshot.schedule.Scene;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a schedule that keeps one run keeps in addition, and reports, when data is deleted. */
class FullerRunsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    private final Scene scene = new Scene(Scene.NIGHTLY + "retention: {maxCount: 1}");
    private final List<Drop> reported = new ArrayList<>();
    private Instant now = Scene.CREATED;
    private String selection = "*all";

    private Snapshot add(Duration later, int uncounted, long documents, Long bytes) {
        now = now.plus(later);
        Snapshot run = scene.good(now.toString());
        run.setStatus(run.getStatus().toBuilder()
                .snapshot(run.getMetadata().getName() + "-0123abcd")
                .uuid("uuid")
                .applicationData(new ApplicationData(now.toString(), selection, 2, uncounted, documents, bytes))
                .build());
        return run;
    }

    private Snapshot add(Duration later, long documents) {
        return add(later, 0, documents, documents);
    }

    private void runs(Duration period, long... documents) {
        for (long count : documents) {
            add(period, count);
            retain();
        }
    }

    /** Makes the deletions and then the report, as the workflow does. */
    private void retain() {
        for (Optional<ScheduleChange> next = deletion(); next.isPresent(); next = deletion()) {
            scene.snapshots.remove((Snapshot) next.get().object());
        }
        if (new FullerRuns(scene.view(), now).report().orElse(null) instanceof ScheduleChange.ReportDrop report) {
            report.object().getMetadata().getAnnotations().putAll(report.annotation());
            reported.add(report.drop());
            retain();
        }
    }

    private Optional<ScheduleChange> deletion() {
        return RetentionRule.of(scene.view(), ParsedSchedule.of(scene.schedule.getSpec()), now)
                .flatMap(RetentionRule::next);
    }

    private List<Long> left() {
        return scene.snapshots.stream()
                .map(run -> run.getStatus().applicationData().documents())
                .toList();
    }

    private static long[] numbers(String text) {
        return Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    }

    private static long[] times(int count, long documents) {
        return LongStream.generate(() -> documents).limit(count).toArray();
    }

    private static void moveToAnotherSchedule(Snapshot run) {
        run.getMetadata().getLabels().put(Labels.SCHEDULE, "other");
    }

    @ParameterizedTest
    @CsvSource({
        "1000 300 100, 1000 300 100, 2",
        "1000 1000 1 1 1, 1000 1, 1",
        "1000 700 550 400, 1000 400, 1",
        "1000 900 990 300 100 100, 1000 990 300 100, 2",
        "1000 1 600 1200, 1000 1200, 1",
        "1000 1 1200 1200 2, 1000 1200 2, 2",
        "1000 600 600, 1000 600, 0",
        "100 200 200 900, 900, 0",
        "0 0 0, 0, 0"
    })
    void hourlyRuns(String documents, String kept, int reports) {
        runs(HOUR, numbers(documents));
        assertThat(left()).isEqualTo(LongStream.of(numbers(kept)).boxed().toList());
        assertThat(reported).hasSize(reports);
    }

    @Test
    void reportNamesTheFullestRunAndTheLastLargeOne() {
        Snapshot fullest = add(HOUR, 1000);
        Snapshot before = add(HOUR, 300);
        add(HOUR, 100);
        retain();
        assertThat(reported.getFirst().describe().text())
                .contains(
                        fullest.getStatus().snapshot() + " has 1000 documents",
                        "has 100 documents",
                        before.getStatus().snapshot() + ", with 300 documents")
                .contains(
                        "kubectl shardwright restore ",
                        " '*' --to 'copy-*' --snapshot " + fullest.getStatus().snapshot());

        scene.schedule.setStatus(null);
        retain();
        assertThat(reported).hasSize(1);
    }

    @Test
    void runBeforeTheDropStaysForEightDays() {
        runs(DAY, 1000);
        runs(DAY, times(7, 10));
        assertThat(left()).containsExactly(1000L, 10L);
        runs(DAY, 10);
        assertThat(left()).containsExactly(10L);
    }

    @Test
    void monthlyScheduleKeepsItUntilTheNextRun() {
        runs(Duration.ofDays(31), 1000, 10);
        now = now.plus(Duration.ofDays(30));
        retain();
        assertThat(left()).containsExactly(1000L, 10L);
        runs(DAY, 10);
        assertThat(left()).containsExactly(10L);
        assertThat(reported).hasSize(1);
    }

    @Test
    void lastRunWithDocumentsStaysAtAnyAge() {
        runs(DAY, 1000, 900);
        runs(DAY, times(60, 0));
        assertThat(left()).containsExactly(900L, 0L);
        assertThat(reported).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"backups, 1", "another, 2"})
    void sinceReleasesTheEarlierRuns(String repository, int left) {
        runs(DAY, 1000, 0);
        scene.clusters
                .getFirst()
                .setSpec(Serialization.unmarshal(
                        "restoreFrom: {repositoryRef: {name: %s}, since: '%s'}".formatted(repository, now),
                        ElasticClusterSpec.class));
        retain();
        assertThat(left()).hasSize(left);
    }

    @ParameterizedTest
    @CsvSource({
        // A closed index is deleted, or emptied and closed. Large documents are deleted.
        "1, 10, 9000, 0, 10, 100, 1",
        "0, 900, 9000, 1, 10, 100, 1",
        "0, 900, 900000000, 0, 800, 1000, 1",
        // Documents are deleted beside a large closed index.
        "1, 900, 9000, 1, 10, 8000, 1",
        // An index is only closed, or merged.
        "0, 900, 9000, 1, 10, 9000, 0",
        "0, 900, 900000000, 0, 900, 1000, 0"
    })
    void bytesCountWhereDocumentsDoNotShowTheDrop(
            int closed, long documents, long bytes, int closedLater, long documentsLater, long bytesLater, int drops) {
        add(DAY, closed, documents, bytes);
        add(DAY, closedLater, documentsLater, bytesLater);
        retain();
        assertThat(scene.snapshots).hasSize(1 + drops);
        assertThat(reported).hasSize(drops);
    }

    @ParameterizedTest
    @CsvSource({"9001", "1"})
    void lastRunBeforeAnEditOfThePatternsStaysForEightDays(long documents) {
        runs(DAY, 320, 320);
        selection = "edited";
        runs(DAY, times(7, documents));
        assertThat(left()).containsExactly(320L, documents);
        runs(DAY, documents);
        assertThat(left()).containsExactly(documents);
        assertThat(reported).isEmpty();
    }

    @Test
    void dropInTheRunOfAnotherScheduleCounts() {
        LongStream.of(1000, 950, 920, 900, 600).forEach(documents -> add(HOUR, documents));
        moveToAnotherSchedule(add(HOUR, 400));
        retain();
        assertThat(left()).containsExactly(1000L, 950L, 900L, 600L, 400L);
    }

    @Test
    void scheduleOfSomeIndicesIsNoDrop() {
        moveToAnotherSchedule(add(HOUR, 1000));
        selection = "orders";
        runs(HOUR, 10, 10);
        assertThat(reported).isEmpty();
    }

    @Test
    void dropAfterARenameIsReported() {
        moveToAnotherSchedule(add(DAY, 1000));
        runs(Duration.ofDays(31), 10);
        assertThat(reported).hasSize(1);
    }

    @Test
    void runsOfAnEarlierReleaseStayUntilTheyAreMeasured() {
        List<Snapshot> runs = List.of(add(DAY, 1000), add(DAY, 1000), add(DAY, 10), add(DAY, 10));
        List<Runnable> measurements = new ArrayList<>();
        for (Snapshot run : runs) {
            var measured = run.getStatus();
            measurements.add(() -> run.setStatus(measured));
            run.setStatus(measured.toBuilder().applicationData(null).build());
        }
        for (int next : List.of(0, 2, 3, 1)) {
            retain();
            assertThat(scene.snapshots).contains(runs.get(0), runs.get(1));
            measurements.get(next).run();
        }
        retain();
        assertThat(scene.snapshots).containsExactly(runs.get(1), runs.get(3));
    }

    @Test
    void nothingIsDeletedWhileTheNewestRunLacksItsStatus() {
        LongStream.of(1000, 900, 600).forEach(documents -> add(HOUR, documents));
        Snapshot newest = add(HOUR, 400);
        newest.getMetadata().getAnnotations().putAll(Origin.annotation(newest, "0123abcd-0000-0000-0000-000000000000"));
        newest.setStatus(null);
        assertThat(deletion()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "24, 1", "24, -1", "168, -1", "2, -1"})
    void changingClusterKeepsAFewMoreAndOneForEachDay(int hoursPerCycle, int direction) {
        for (int hour = 0; hour < 24 * 20; hour++) {
            runs(HOUR, 1000 + direction * (990L * (hour % hoursPerCycle) / Math.max(1, hoursPerCycle - 1)));
            assertThat(scene.snapshots).hasSizeLessThanOrEqualTo(5 + 9);
        }
        runs(DAY, times(9, 1500));
        assertThat(left()).containsExactly(1500L);
    }
}
