package dev.shardwright.snapshot.schedule.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.RunRange;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.fakes.FakeCatalog;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.schedule.Scene;
import dev.shardwright.snapshot.steps.KeptRuns;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InheritanceRuleTest {
    private final Scene scene = new Scene(Scene.NIGHTLY);

    private static EarlierSnapshots earlier(boolean restored, boolean succeeded) {
        return new EarlierSnapshots("new", 3, "2026-11-10T02:00:01Z", "lost", restored, succeeded, List.of());
    }

    private static EarlierSnapshots keeping(String first, String last) {
        return new EarlierSnapshots(
                "new", 3, "2026-11-10T02:00:01Z", "lost", true, true, List.of(new RunRange("nightly", first, last)));
    }

    private void found(EarlierSnapshots earlier) {
        SnapshotRepository repository = scene.repositories.getFirst();
        repository.setStatus(repository.getStatus().toBuilder().earlier(earlier).build());
    }

    @Test
    void successionOfAnEarlierReleaseDoesNotSayWhatCameBack() {
        scene.good("2026-11-11T02:00:00Z");
        found(Serialization.unmarshal(
                "--- {foundBy: new, count: 3, newest: '2026-11-10T02:00:01Z', writer: lost, restored: true, succeeded: true}",
                EarlierSnapshots.class));
        assertThat(InheritanceRule.change(scene.view())).isEmpty();
    }

    @Test
    void survivingRunThatDidNotComeBackLeavesTheRetention() {
        scene.spec(Scene.NIGHTLY + "retention: {maxCount: 1}");
        Snapshot restored = scene.good("2026-11-09T02:00:00Z");
        Snapshot newer = scene.good("2026-11-10T02:00:00Z");
        scene.good("2026-11-11T02:00:00Z");
        found(keeping("nightly-20261110-020000", "nightly-20261110-020000"));
        String now = "2026-11-11T12:00:00Z";

        assertThat(scene.settled(now).change()).contains(new ScheduleChange.Exclude(newer));
        assertThat(RetentionRule.of(scene.view(), ParsedSchedule.of(scene.schedule.getSpec()), Scene.at(now))
                        .orElseThrow()
                        .all())
                .extracting(ScheduleChange::object)
                .containsExactly(restored);
    }

    @ParameterizedTest
    @CsvSource({"true, true, 11, true", "true, true, 10, false", "false, true, 11, false", "true, false, 11, false"})
    void needsTheDataASuccessionAndAnOwnSnapshot(boolean restored, boolean succeeded, int day, boolean inherits) {
        scene.good("2026-11-" + day + "T02:00:00Z");
        assertThat(InheritanceRule.change(scene.view()))
                .as("after an upgrade of the operator")
                .isEmpty();
        found(earlier(restored, succeeded));
        assertThat(InheritanceRule.change(scene.view()).isPresent()).isEqualTo(inherits);
    }

    @Test
    void backupOfAUserIsNoRunAlthoughItHasTheNameOfOne() {
        SnapshotInfo manual = new FakeSnapshot(
                        "nightly-20261103-141516-0123abcd",
                        Map.of(
                                SnapshotMetadata.UID,
                                "0123abcd-1",
                                SnapshotMetadata.CLUSTER,
                                "lost",
                                "shardwright.dev/manual",
                                "true"),
                        Instant.EPOCH,
                        Instant.EPOCH)
                .info(Instant.MAX);

        assertThat(InheritanceRule.runs(
                        scene.schedule,
                        earlier(true, true),
                        FakeCatalog.of(List.of(manual)).newestFirst(),
                        KeptRuns.NONE))
                .isEmpty();
    }

    @Test
    void takesOnlyItsOwnRunsOfThePredecessors() {
        List<SnapshotInfo> all = Stream.of(
                        "nightly-20261101-020000 first here",
                        "nightly-20261102-020000 stranger there",
                        "nightly-20261103-020000 lost here",
                        "nightly-logs-20261104-020000 lost here",
                        "nightly-drill-20261105-020000 lost here",
                        "by-hand lost here",
                        "nightly-20261111-020000 new here")
                .map(line -> line.split(" ", -1))
                .map(words -> new FakeSnapshot(
                                words[0] + "-0123abcd",
                                Map.of(
                                        SnapshotMetadata.UID,
                                        "0123abcd-1",
                                        SnapshotMetadata.CLUSTER,
                                        words[1],
                                        SnapshotMetadata.HOME,
                                        words[2]),
                                Instant.EPOCH,
                                Instant.EPOCH)
                        .info(Instant.MAX))
                .toList();
        assertThat(InheritanceRule.runs(
                        scene.schedule, earlier(true, true), FakeCatalog.of(all).newestFirst(), KeptRuns.NONE))
                .allMatch(Origin::isCopy)
                .extracting(run -> run.getMetadata().getName())
                .containsExactlyInAnyOrder("nightly-20261101-020000", "nightly-20261103-020000");
        assertThat(InheritanceRule.runs(
                        scene.schedule,
                        keeping("nightly-20261102-020000", "nightly-20261103-020000"),
                        FakeCatalog.of(all).newestFirst(),
                        KeptRuns.NONE))
                .extracting(run -> run.getMetadata().getName())
                .containsExactly("nightly-20261101-020000");
    }
}
