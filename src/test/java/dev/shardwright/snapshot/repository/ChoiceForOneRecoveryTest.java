package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.LostCluster.ALL;
import static dev.shardwright.snapshot.repository.LostCluster.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeSnapshot;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first cluster has taken a good and a bad backup. A user has chosen the good one for a recovery at hour 10. */
class ChoiceForOneRecoveryTest {
    private static final String BY_NAME = "snapshot: nightly-20250101-010000-0123abcd";
    private static final String BY_TIME = "before: '2025-01-01T02:00:00Z'";
    private static final String AGAIN = BY_NAME + "\nbefore: '2025-01-01T10:00:00Z'";

    private final LostCluster bucket = LostCluster.ofToday();
    private final FakeSnapshot good = bucket.run("nightly", 1, ALL, "orders=3");
    private final FakeSnapshot bad = bucket.run("nightly", 5, ALL, "orders=1");

    private void recoversAt(int hour) {
        bucket.writer = "recovered-at-" + hour;
        bucket.restored = at(hour).toString();
    }

    private FakeSnapshot backupAfterRecovery() {
        recoversAt(10);
        return bucket.run("nightly", 20, ALL, "orders=6");
    }

    /** What a cluster announces that may write to this bucket. */
    private RecoveryPoint announced(String choice) {
        LostCluster living = LostCluster.ofToday();
        living.schedule("nightly", ALL, "backups");
        living.point(choice);
        living.world.cluster.snapshots.putAll(bucket.world.cluster.snapshots);
        bucket.world.second.snapshots.values().forEach(snapshot -> {
            living.world.cluster.snapshots.put(snapshot.name, snapshot);
            living.inSecond(snapshot);
        });
        return living.point(choice);
    }

    /** That is also the state after a failed attempt, and after a second loss before the first backup. */
    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_TIME})
    void choiceCountsUntilTheBackupsShowARecovery(String choice) {
        assertThat(bucket.choice(choice).snapshot()).isEqualTo(good.name);
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_TIME, BY_NAME + "\n" + BY_TIME, BY_NAME + "\nfollow: true"})
    void nextRecoveryStopsAndEachEditEndsTheStop(String choice) {
        FakeSnapshot newest = backupAfterRecovery();

        RecoveryChoice stop = bucket.choice(choice);

        assertThat(stop.snapshot()).isNull();
        assertThat(stop.message())
                .contains(
                        newest.name,
                        "To take the newest backup, remove spec.restoreFrom.",
                        "set spec.restoreFrom.snapshot: " + good.name + " and before: \"2025-01-01T10:00:00Z\"");
        assertThat(bucket.choice("").snapshot()).isEqualTo(newest.name);
        assertThat(bucket.choice(AGAIN).snapshot()).isEqualTo(good.name);
    }

    @Test
    void repeatedChoiceCountsForOneRecoveryToo() {
        backupAfterRecovery();
        recoversAt(30);
        bucket.run("nightly", 40, ALL, "orders=9");

        assertThat(bucket.choice(AGAIN).snapshot()).isNull();
    }

    @Test
    void snapshotOfSomeIndicesAndAPartialOneShowTheRecoveryToo() {
        recoversAt(10);
        FakeSnapshot later = bucket.run("hourly", 20, "orders", "orders=6");
        assertThat(bucket.choice(BY_NAME).snapshot()).isNull();

        later.outcome = SnapshotInfo.State.PARTIAL;
        bucket.world.restartOperator();
        assertThat(bucket.choice(BY_NAME).snapshot()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_TIME})
    void backupInAnotherRepositoryShowsTheRecoveryToo(String choice) {
        FakeSnapshot moved = bucket.inSecond(backupAfterRecovery());

        assertThat(bucket.choice(choice).message()).contains("counts for one recovery", moved.name);
        assertThat(announced(choice).outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
    }

    @Test
    void repositoryThatCannotBeReadDoesNotStopAChoiceByName() {
        bucket.second("False", "NotVerified");
        bucket.world.second.repositories.clear();

        assertThat(bucket.choice(BY_NAME).snapshot()).isEqualTo(good.name);
    }

    @Test
    void firstChoiceAfterAnEarlierRecoveryCounts() {
        FakeSnapshot wanted = backupAfterRecovery();
        bucket.run("nightly", 25, ALL, "orders=1");

        assertThat(bucket.choice("snapshot: " + wanted.name).snapshot()).isEqualTo(wanted.name);
        assertThat(bucket.choice("before: '" + at(21) + "'").snapshot()).isEqualTo(wanted.name);
        assertThat(bucket.choice("before: '" + at(15) + "'").snapshot()).isEqualTo(bad.name);
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_TIME})
    void restoreIntoTheSameClusterIsNoRecovery(String choice) {
        bucket.restored = at(10).toString();
        bucket.run("nightly", 20, ALL, "orders=6");

        assertThat(bucket.choice(choice).snapshot()).isEqualTo(good.name);
    }

    /** A drill and the way back from an upgrade have read-only repositories too. */
    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_TIME})
    void copyKeepsItsChoice(String choice) {
        backupAfterRecovery();
        bucket.becomeCopy();

        assertThat(bucket.choice(choice).snapshot()).isEqualTo(good.name);
        assertThat(bucket.point(choice).outcome()).isEqualTo(RecoveryPoint.Outcome.Restores);
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_TIME})
    void clusterWithItsOwnBackupsOfALaterRecoveryIsNoCopy(String choice) {
        FakeSnapshot own = bucket.inSecond(backupAfterRecovery());
        bucket.becomeCopy();

        RecoveryChoice stop = bucket.choice(choice);

        assertThat(stop.snapshot()).isNull();
        assertThat(stop.message()).contains(own.name, "set spec.restoreFrom.repositoryRef.name: second");
        assertThat(bucket.choice(AGAIN).snapshot()).isEqualTo(good.name);
        assertThat(bucket.point(choice).outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
        assertThat(bucket.point(choice).action()).contains("set spec.restoreFrom.repositoryRef.name: second");
    }

    @Test
    void wayBackFromAnUpgradeTakesItsSnapshotWhileTheNewPathIsEmptyOrCannotBeRead() {
        backupAfterRecovery();
        bucket.becomeCopy();
        bucket.second("False", "ClusterRestoring");
        assertThat(bucket.choice(BY_NAME).snapshot()).isEqualTo(good.name);

        bucket.second("False", "NotVerified");
        bucket.world.second.repositories.clear();
        assertThat(bucket.choice(BY_NAME).snapshot()).isEqualTo(good.name);
    }

    /** A recovery before this time would not end the choice. */
    @ParameterizedTest
    @ValueSource(strings = {"", BY_NAME + "\n"})
    void timeInTheFutureStopsTheRecoveryUntilItIsCorrected(String name) {
        Instant now = bucket.world.cluster.clock.instant();
        FakeSnapshot wanted = name.isEmpty() ? bad : good;
        String end = name.isEmpty() ? "2025-01-01T05:01:00Z" : "2025-01-01T01:01:00Z";

        RecoveryChoice stop = bucket.choice(name + "before: '" + now.plus(Duration.ofHours(2)) + "'");

        assertThat(stop.snapshot()).isNull();
        assertThat(stop.message()).contains("in the future", wanted.name, "before: \"" + end + "\"");
        assertThat(bucket.choice(name + "before: '" + end + "'").snapshot()).isEqualTo(wanted.name);
        assertThat(bucket.choice(name + "before: '" + now + "'").snapshot()).isEqualTo(wanted.name);
    }

    @Test
    void standbyAndCopyMayHaveATimeInTheFuture() {
        String future = "before: '2999-01-01T00:00:00Z'";
        assertThat(bucket.choice(future + "\nfollow: true").snapshot()).isEqualTo(bad.name);
        bucket.becomeCopy();
        assertThat(bucket.choice(future).snapshot()).isEqualTo(bad.name);
    }

    /** The stop for retained volumes advises this name. */
    @Test
    void nameOfTheBackupThatARecoveryTakesAnywayCounts() {
        recoversAt(10);
        bucket.run("nightly", 20, ALL, "orders=6").outcome = SnapshotInfo.State.PARTIAL;

        bucket.assertTakes(bad);
        assertThat(bucket.choice("snapshot: " + bad.name).snapshot()).isEqualTo(bad.name);
    }

    @Test
    void otherAdviceForAnEarlierSnapshotHasTheTimeThatItNeeds() {
        backupAfterRecovery();
        assertThat(bucket.choice("").alternatives())
                .hasSize(2)
                .allMatch(earlier -> earlier.endsWith(" and before: \"2025-01-01T10:00:00Z\""));

        bucket.run("nightly", 25, ALL, "");
        assertThat(bucket.choice("").message())
                .contains("the backup has no documents", "also set spec.restoreFrom.before: \"2025-01-01T10:00:00Z\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_TIME})
    void recoveredClusterAnnouncesTheStopFromItsFirstBackupOn(String choice) {
        assertThat(announced(choice).snapshot()).isEqualTo(good.name);
        assertThat(announced(choice).outcome()).isEqualTo(RecoveryPoint.Outcome.Restores);

        recoversAt(10);
        bucket.writer = FakeElasticsearch.UUID;
        FakeSnapshot newest = bucket.run("nightly", 20, ALL, "orders=6");

        RecoveryPoint point = announced(choice);
        assertThat(point.outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
        assertThat(point.action()).contains("remove spec.restoreFrom." + choice.substring(0, choice.indexOf(':')));
        assertThat(point.kept()).contains(good.name, newest.name);
    }
}
