package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.LostCluster.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the repository of a standby says about the age of its backups. Times are hours since a Monday at 0:00 UTC. */
class OverdueStandbyTest {
    private static final Instant MONDAY = Instant.parse("2030-01-07T00:00:00Z");
    private static final int BUCKET_HOURS =
            (int) Duration.between(LostCluster.at(0), MONDAY).toHours();
    private static final String HOURLY = "schedule: 30 * * * *";

    private final LostCluster bucket = new LostCluster();
    private String fields = "follow: true";

    private void schedule(String spec) {
        bucket.world.schedules.clear();
        bucket.world.schedules.add(Serialization.unmarshal("""
                metadata: {name: often, namespace: ns, generation: 1}
                spec: {%s, template: {spec: {repositoryRef: {name: backups}}}}
                """.formatted(spec), SnapshotSchedule.class));
    }

    private FakeSnapshot run(int hour) {
        return bucket.run("often", BUCKET_HOURS + hour, ALL, "orders=5");
    }

    private String overdueAt(int hour) {
        bucket.world.reconcileAfter(
                Duration.between(bucket.world.cluster.clock.instant(), MONDAY.plus(Duration.ofHours(hour))));
        RecoveryChoice choice = bucket.choice(fields);
        assertThat(choice.snapshot()).isNotNull();
        return choice.overdueSince();
    }

    @Test
    void backupIsOverdueAfterTwoMissedRunsUntilTheNextArrives() {
        schedule(HOURLY);
        run(0);
        assertThat(overdueAt(1)).isNull();
        assertThat(overdueAt(2)).isNull();
        assertThat(overdueAt(3)).isEqualTo("2030-01-07T02:33:00Z");

        bucket.world.restartOperator();
        assertThat(overdueAt(4)).isEqualTo("2030-01-07T02:33:00Z");

        run(4);
        assertThat(overdueAt(5)).isNull();
    }

    @Test
    void newStandbyWaitsForTwoRunsHoweverOldTheBackupIs() {
        schedule(HOURLY);
        run(0);
        assertThat(overdueAt(100)).isNull();
        assertThat(overdueAt(101)).isNull();
        assertThat(overdueAt(102)).isNotNull();
    }

    @Test
    void slowBackupsGetTheirTime() {
        schedule(HOURLY);
        FakeSnapshot quick = run(0);
        FakeSnapshot slow = new FakeSnapshot(quick.name, quick.metadata, MONDAY, MONDAY.plus(Duration.ofHours(5)));
        slow.globalState = true;
        slow.indices.putAll(quick.indices);
        bucket.world.cluster.snapshots.put(slow.name, slow);

        assertThat(overdueAt(5)).isNull();
        assertThat(overdueAt(14)).isNull();
        assertThat(overdueAt(17)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {HOURLY + ", suspend: true", "schedule: '@monthly'", "schedule: 0 9 * * 1"})
    void suspendedOrRareScheduleHasMissedNothing(String spec) {
        schedule(spec);
        run(-1);
        run(0);
        assertThat(overdueAt(1)).isNull();
        assertThat(overdueAt(7 * 24)).isNull();
    }

    @Test
    void resumedScheduleGetsTwoRuns() {
        schedule(HOURLY + ", suspend: true");
        run(0);
        assertThat(overdueAt(1)).isNull();
        schedule(HOURLY);
        assertThat(overdueAt(50)).isNull();
        assertThat(overdueAt(52)).isNotNull();
    }

    @Test
    void scheduleThatOnlyTheFirstSiteHasIsJudgedByItsEarlierRuns() {
        for (int day = -8; day <= 0; day++) {
            run(24 * day);
        }
        assertThat(overdueAt(1)).isNull();
        assertThat(overdueAt(48)).isNull();
        assertThat(overdueAt(50)).isNotNull();

        schedule(HOURLY + ", suspend: true");
        assertThat(overdueAt(51)).isNull();
    }

    @Test
    void scheduleOfTheFirstSiteMayPauseOnWeekends() {
        for (int day : new int[] {-14, -13, -12, -11, -10, -7, -6, -5, -4, -3}) {
            run(24 * day);
        }
        assertThat(overdueAt(-71)).isNull();
        assertThat(overdueAt(1)).isNull();
        assertThat(overdueAt(26)).isNotNull();
    }

    @Test
    void backupsByHandShowNoPeriod() {
        run(-1).metadata.put(SnapshotMetadata.MANUAL, "true");
        run(0).metadata.put(SnapshotMetadata.MANUAL, "true");
        assertThat(overdueAt(1)).isNull();
        assertThat(overdueAt(30 * 24)).isNull();
    }

    @Test
    void policyOfSlmIsJudgedByItsEarlierRuns() {
        for (int day = -8; day <= 0; day++) {
            bucket.foreign("daily" + day, "daily", BUCKET_HOURS + 24 * day, "orders=5");
        }
        assertThat(overdueAt(1)).isNull();
        assertThat(overdueAt(48)).isNull();
        assertThat(overdueAt(50)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "follow: true\nbefore: '2030-01-07T01:00:00Z'"})
    void recoveryAndAFixedChoiceExpectNoBackup(String restoreFrom) {
        fields = restoreFrom;
        schedule(HOURLY);
        run(0);
        assertThat(overdueAt(1)).isNull();
        assertThat(overdueAt(100)).isNull();
    }
}
