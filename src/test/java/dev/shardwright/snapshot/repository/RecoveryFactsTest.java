package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.LostCluster.ALL;
import static dev.shardwright.snapshot.repository.LostCluster.NO_CACHE;
import static dev.shardwright.snapshot.repository.LostCluster.counted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fact on which a recovery stops, and the buckets that only look like it. */
class RecoveryFactsTest {

    private final LostCluster lost = LostCluster.ofToday();

    @BeforeEach
    void hasNightlySchedule() {
        lost.schedule("nightly", ALL, "backups");
    }

    @ParameterizedTest
    @CsvSource({
        "old=1000 new=999, new=999",
        "logs-12=30 logs-01=10, logs-01=11",
        "logs-fri=900 logs-sat=50 logs-sun=50, logs-sat=50 logs-sun=50 logs-mon=60",
        "orders=100000, orders=1"
    })
    void smallerBackupIsTaken(String before, String after) {
        counted(lost.run("nightly", 0, ALL, before));
        lost.assertTakes(counted(lost.run("nightly", 24, ALL, after)));
    }

    @ParameterizedTest
    @CsvSource({"200, true", "700, false"})
    void resultNamesARecentBackupWithMuchMore(int left, boolean isNamed) {
        FakeSnapshot full = counted(lost.run("nightly", 0, ALL, "orders=1300"));
        counted(lost.run("nightly", 24, ALL, "orders=" + left));
        lost.assertTakes(counted(lost.run("nightly", 48, ALL, "orders=" + left)));
        assertThat(String.valueOf(lost.choice("").message()).contains(full.name))
                .isEqualTo(isNamed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "schedule: nightly"})
    void runsHaveMovedToAnotherRepository(String fields) {
        FakeSnapshot old = lost.run("nightly", 0, ALL, "orders=10");
        FakeSnapshot moved = lost.inSecond(lost.run("nightly", 1, ALL, "orders=500 invoices=70"));
        lost.assertAsks(fields, old);
        assertThat(lost.choice(fields).message())
                .contains(moved.name, "repositoryRef.name: second", "spec.restoreFrom.snapshot: " + old.name);
        lost.becomeCopy();
        lost.assertAsks(fields, old);
    }

    @Test
    void runsHaveMovedAndGotAnotherName() {
        FakeSnapshot old = lost.run("nightly", 0, ALL, "orders=10");
        lost.deleteSchedule("nightly");
        lost.schedule("daily", ALL, "second");
        lost.inSecond(lost.run("daily", 1, ALL, "orders=500"));
        lost.assertAsks("schedule: nightly", old);
    }

    @Test
    void emptyRepositoryDoesNotHideTheBackupsOfAnother() {
        lost.second("True", "Verified");
        assertThat(lost.choice("").snapshots()).as("the first day").isZero();
        FakeSnapshot run = lost.inSecond(lost.run("nightly", 0, ALL, "orders=10"));
        RecoveryChoice choice = lost.choice("");
        assertThat(choice.snapshots()).isNull();
        assertThat(choice.message()).contains(run.name, "repositoryRef.name: second");
    }

    @Test
    void namedScheduleIgnoresOtherSchedulesInAnyRepository() {
        lost.schedule("hourly", ALL, "second");
        FakeSnapshot nightly = lost.run("nightly", 0, ALL, "orders=10");
        FakeSnapshot hourly = lost.inSecond(lost.run("hourly", 5000, ALL, "orders=5000"));
        lost.assertAsks("", nightly);
        assertThat(lost.choice("schedule: nightly").snapshot()).isEqualTo(nightly.name);
        assertThat(lost.choice("schedule: nightly").message()).contains(hourly.name, "second");
    }

    @Test
    void olderOrReadOnlyRepositoryStopsNothing() {
        lost.inSecond(lost.run("nightly", 0, ALL, "orders=5000"));
        FakeSnapshot run = lost.run("nightly", 24, ALL, "orders=10");
        lost.assertTakes(run);
        lost.inSecond(lost.run("theirs", 48, ALL, "orders=5000"));
        lost.world
                .others
                .getFirst()
                .setSpec(Repositories.repo("second").readOnly(true).build().getSpec());
        lost.assertTakes(run);
    }

    @Test
    void copyWithBackupsOfItsOwnFollowsTheNamedSchedule() {
        FakeSnapshot original = lost.run("nightly", 0, ALL, "orders=10");
        lost.becomeCopy();
        lost.writer = "staging";
        lost.home = "staging";
        lost.deleteSchedule("nightly");
        lost.schedule("own", ALL, "second");
        lost.inSecond(lost.run("own", 1, ALL, "orders=11"));
        lost.assertAsks("", original);
        assertThat(lost.choice("schedule: nightly").snapshot()).isEqualTo(original.name);
    }

    @ParameterizedTest
    @CsvSource({"Unknown, ClusterNotFormed", "Unknown, CheckingLocation", "Unknown, ClusterRestoring"})
    void otherRepositoryThatWasNotTriedYetIsAwaited(String status, String reason) {
        lost.run("nightly", 0, ALL, "orders=10");
        lost.second(status, reason);
        lost.world.isSecondReadable = false;
        assertThat(lost.choice("schedule: nightly")).isNull();
        assertThat(lost.world.ready().getMessage()).contains("SnapshotRepository second");
    }

    @Test
    void otherRepositoryThatIsLostStopsOnlyIfItCanHaveTheBackups() {
        FakeSnapshot run = lost.run("nightly", 0, ALL, "orders=10");
        lost.second("False", "NotVerified");
        lost.world.isSecondReadable = false;
        assertThat(lost.choice("").snapshot()).isNull();
        assertThat(lost.choice("").message()).contains("SnapshotRepository second", "readOnly: true");
        assertThat(lost.choice("snapshot: " + run.name).snapshot()).isEqualTo(run.name);
        assertThat(lost.choice("schedule: nightly").snapshot()).isEqualTo(run.name);
        assertThat(lost.choice("schedule: nightly").message()).contains("SnapshotRepository second");
        lost.schedule("nightly", ALL, "second");
        assertThat(lost.choice("schedule: nightly").snapshot()).isNull();
    }

    @Test
    void newerSnapshotOfAnotherRepositoryIsUnreadable() {
        FakeSnapshot run = lost.run("nightly", 0, ALL, "orders=10");
        FakeSnapshot damaged = lost.inSecond(lost.run("nightly", 24, ALL, "orders=20"));
        damaged.unreadable = true;
        lost.assertAsks("schedule: nightly", run);
        assertThat(lost.choice("").message()).contains(damaged.name);
    }

    @ParameterizedTest
    @CsvSource({"logs, logs-1=5 logs-2=5 logs-3=5", "'', logs-1=5 logs-2=5 logs-3=5", "all, logs-1=5 orders=900"})
    void snapshotOfAnotherToolNeverWins(String policy, String indices) {
        FakeSnapshot run = lost.run("nightly", 0, ALL, "logs-1=5 logs-2=5 logs-3=5 orders=5");
        FakeSnapshot foreign = lost.foreign("x", policy, 1, indices);
        lost.assertAsks("", run, foreign);
        assertThat(lost.choice("schedule: nightly").snapshot()).isEqualTo(run.name);
        lost.assertTakes(lost.run("nightly", 24, ALL, "logs-3=5 orders=5"));
    }

    @Test
    void aStopSaysWhyTheNamedPolicyNoLongerCounts() {
        lost.foreign("slm-2025.01.02-xyz", "slm", 0, "orders=5");
        FakeSnapshot run = lost.run("nightly", 24, ALL, "orders=6");

        assertThat(lost.choice("schedule: slm").toString())
                .contains("spec.restoreFrom.schedule names an SLM policy", "set spec.restoreFrom.schedule: nightly")
                .doesNotContain("To always take one schedule");
        assertThat(lost.choice("schedule: nightly").snapshot()).isEqualTo(run.name);
    }

    @Test
    void policyCanBeNamedLikeASchedule() {
        FakeSnapshot own = lost.manual("es-before-9.5.3-1a2b3c4d5e", 0, ALL, "orders=5");
        FakeSnapshot run = lost.foreign("slm-2025.01.02-xyz", "slm", 24, "orders=6");
        lost.assertAsks("", own, run);
        assertThat(lost.choice("schedule: slm").snapshot()).isEqualTo(run.name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"slm", ""})
    void repositoryOfAnotherToolRecoversByItself(String policy) {
        lost.foreign("by-hand", "", 0, "orders=5 long-gone=900");
        for (int day = 10; day < 30; day++) {
            lost.assertTakes(lost.foreign("daily-2025.01." + day, policy, 24 * day, "orders=5 logs-" + day + "=50"));
            if (day == 20) {
                lost.assertTakes(lost.foreign("release", "", 24 * day + 5, "orders=5 logs-20=50"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"all, logs", "all, ''", "'', ''", "'', logs"})
    void partByAnotherToolDoesNotPassForItsBackup(String ofWhole, String ofPart) {
        FakeSnapshot whole = lost.foreign("whole-2025.01.01", ofWhole, 0, "logs-1=5 logs-2=5 logs-3=5 orders=5");
        lost.foreign("logs-2025.01.01-1", ofPart, 1, "logs-1=5 logs-2=5 logs-3=5");
        lost.assertAsks("", whole, lost.foreign("logs-2025.01.01-2", ofPart, 2, "logs-1=5 logs-2=5 logs-3=5"));
    }

    @ParameterizedTest
    @CsvSource({"1, orders=10", "1, orders=40", "23, orders=11", "700, orders=9"})
    void newerRunOfSomeIndicesStopsWhateverItsAgeAndSize(int hour, String indices) {
        lost.schedule("hourly", "orders", "backups");
        FakeSnapshot nightly = lost.run("nightly", 0, ALL, "orders=10 logs=9000");
        lost.assertAsks("", nightly, lost.run("hourly", hour, "orders", indices));
        assertThat(lost.choice("schedule: nightly").snapshot()).isEqualTo(nightly.name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".kibana-event-log=900", "ilm-history-7=900", "orders=0"})
    void newerSnapshotWithoutDataOfApplicationsStopsNothing(String indices) {
        FakeSnapshot run = lost.run("nightly", 0, ALL, "orders=10");
        counted(lost.manual("part", 1, "part", indices));
        lost.assertTakes(run);
    }

    @Test
    void snapshotThatADataStreamMountsStopsNothing() {
        FakeSnapshot run = lost.run("nightly", 0, ALL, "logs-1=10");
        FakeSnapshot frozen = lost.foreign("dlm-frozen-logs-1", "", 1, "logs-1=10");
        frozen.metadata.put("dlm-created", "true");
        frozen.globalState = false;
        lost.assertTakes(run);
    }

    @Test
    void onlyTheRunsThatTheLossHasSpoiledAreIgnored() {
        FakeSnapshot complete = lost.run("nightly", 0, ALL, "orders=10");
        lost.run("nightly", 24, ALL, "orders=900").outcome = SnapshotInfo.State.PARTIAL;
        lost.inSecond(lost.run("offsite", 24, ALL, "orders=900")).outcome = SnapshotInfo.State.PARTIAL;
        lost.assertTakes(complete);
        lost.run("nightly", 25, ALL, "orders=900").outcome = SnapshotInfo.State.FAILED;
        lost.assertAsks("", complete);
        lost.assertAsks("schedule: nightly", complete);
    }

    @Test
    void partialSnapshotThatAUserTookIsNotIgnored() {
        FakeSnapshot complete = lost.run("nightly", 0, ALL, "orders=10");
        FakeSnapshot rescue = lost.manual("rescue", 5, ALL, "orders=900");
        rescue.outcome = SnapshotInfo.State.PARTIAL;
        lost.assertAsks("", complete, rescue);
    }

    @ParameterizedTest
    @ValueSource(strings = {"before-the-release", "es-before-9.5.3-1a2b3c4d5e"})
    void singleSnapshotOfExcludedIndicesStopsNothing(String name) {
        FakeSnapshot manual = lost.manual(name, 0, ALL, "orders=10 logs-1=9000");
        lost.assertTakes(lost.run("nightly", 24, "* -logs-*", "orders=11"));
        assertThat(lost.choice("").message()).contains("logs-1 (in " + manual.name);
    }

    @Test
    void otherScheduleSavesWhatIsExcludedAsLongAsItExists() {
        lost.schedule("yearly", "archive", "second");
        lost.inSecond(lost.run("yearly", 0, "archive", "archive=1"));
        FakeSnapshot run = lost.run("nightly", 8000, "* -archive", "orders=900");
        lost.assertAsks("", run);
        assertThat(lost.choice("schedule: nightly").snapshot()).isEqualTo(run.name);
        lost.deleteSchedule("yearly");
        lost.assertTakes(lost.run("nightly", 8024, "* -archive", "orders=900"));
    }

    @Test
    void policySavesWhatIsExcluded() {
        FakeSnapshot slm = lost.foreign("slm-2025.01.01", "slm", 0, "orders=10 cache-1=5");
        lost.assertAsks("", slm, lost.run("nightly", 2, NO_CACHE, "orders=10"));
    }

    @Test
    void indexThatWasDeletedSinceTheOtherRunIsNotExcluded() {
        lost.schedule("logs", "logs-*", "backups");
        lost.run("nightly", 0, NO_CACHE, "orders=10 logs-1=5");
        lost.run("logs", 5, "logs-*", "logs-1=5 logs-2=5");
        lost.assertTakes(lost.run("nightly", 24, NO_CACHE, "orders=10 logs-2=5"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "orders=0", "orders=0 .kibana-event-log=9000", "ilm-history-7=40"})
    void backupWithoutDocumentsStopsAtAnyAge(String left) {
        FakeSnapshot full = counted(lost.run("nightly", 0, ALL, "orders=1"));
        IntStream.range(1, 100).forEach(day -> counted(lost.run("nightly", 24 * day, ALL, left)));
        FakeSnapshot empty = counted(lost.run("nightly", 2400, ALL, left));
        lost.assertAsks("", empty, full);
        lost.assertAsks("schedule: nightly", empty, full);
        assertThat(lost.choice("since: '" + empty.start + "'").snapshot()).isEqualTo(empty.name);
    }

    @Test
    void clusterThatNeverHadDocumentsIsReadOnce() {
        IntStream.range(0, 100).forEach(day -> counted(lost.run("nightly", 24 * day, ALL, "orders=0")));
        FakeSnapshot last = counted(lost.run("nightly", 2400, ALL, "orders=0"));
        lost.assertTakes(last);
        lost.assertTakes(last);
        assertThat(lost.world.requests).filteredOn("snapshot"::equals).hasSizeLessThan(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders=1", "orders=500", "orders=90000"})
    void clusterThatStartedEmptyStopsWhateverItsSize(String indices) {
        FakeSnapshot full = lost.run("nightly", 0, ALL, "orders=500");
        lost.writer = "empty";
        FakeSnapshot run = lost.run("nightly", 4000, ALL, indices);
        lost.assertAsks("", run, full);
        lost.assertAsks("schedule: nightly", run, full);
        assertThat(lost.choice("").message()).contains("started empty", "since to " + run.start);
        assertThat(lost.choice("since: '" + run.start + "'").snapshot()).isEqualTo(run.name);
        lost.restored = LostCluster.at(4001).toString();
        lost.assertTakes(lost.run("nightly", 4024, ALL, indices));
    }

    @Test
    void recoveredClusterMayShrinkAndLoseItsRecord() {
        lost.run("nightly", 0, ALL, "orders=90000 .security-7=1");
        lost.writer = "recovered";
        lost.restored = LostCluster.at(5).toString();
        lost.assertTakes(lost.run("nightly", 24, ALL, "orders=1"));
        lost.restored = SnapshotMetadata.NEVER;
        lost.assertTakes(lost.run("nightly", 48, ALL, "orders=1"));
    }

    @Test
    void recordThatCameWithTheGlobalStateAloneDoesNotCount() {
        lost.run("nightly", 0, ALL, "orders=400");
        lost.writer = "recovered";
        lost.restored = LostCluster.at(5).toString();
        FakeSnapshot full = lost.run("nightly", 24, ALL, "orders=500");
        lost.writer = "empty";
        lost.assertAsks("", full, lost.run("nightly", 48, ALL, "orders=500"));
    }

    @Test
    void predecessorWithoutDocumentsIsNoLoss() {
        counted(lost.run("nightly", 0, ALL, "orders=0"));
        lost.writer = "next";
        lost.assertTakes(lost.run("nightly", 24, ALL, "orders=5"));
    }

    @Test
    void exportWithoutTheGlobalStateIsNoBackupAfterARecoveryEither() {
        FakeSnapshot run = lost.run("nightly", 0, ALL, "orders=500");
        lost.writer = "recovered";
        lost.restored = LostCluster.at(5).toString();
        FakeSnapshot export = lost.manual("export", 6, ALL, "orders=501");
        export.globalState = false;
        lost.assertAsks("", run, export);
    }
}
