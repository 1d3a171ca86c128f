package dev.shardwright.snapshot.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are hours since a Monday at 0:00 UTC. */
class OverduePointTest {
    private static final Instant MONDAY = Instant.parse("2030-01-07T00:00:00Z");
    private static final int BUCKET_HOURS =
            (int) Duration.between(LostCluster.at(0), MONDAY).toHours();
    private static final int DAY = 24;
    private static final String NIGHTLY = "schedule: 0 0 * * *";
    private static final String SUSPENDED = NIGHTLY + ", suspend: true";
    private static final String HERE = "repositoryRef: {name: backups}";
    private static final String ELSEWHERE = "repositoryRef: {name: new}";
    private static final LinkState HIBERNATED =
            new LinkState.Unusable(ConnectionReason.ClusterHibernated, "is hibernated");

    private final LostCluster bucket = new LostCluster();
    private final RepositoryWorld world = bucket.world;

    @BeforeEach
    void clusterLives() {
        bucket.writer = FakeElasticsearch.UUID;
        world.cluster.add(new FakeIndex("orders", "orders", 1, Map.of("index.creation_date", "0")));
        restoreFrom("");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            schedule: 0 0 * * *, suspend: true | repositoryRef: {name: backups}                    | set spec.suspend to false
            schedule: at night                 | repositoryRef: {name: backups}                    | correct spec.schedule
            schedule: 0 0 * * *, timeZone: Oz  | repositoryRef: {name: backups}                    | spec.timeZone
            schedule: 0 0 * * *                | repositoryRef: {name: new}                        | spec.restoreFrom.repositoryRef.name to new
            schedule: 0 0 * * *                | repositoryRef: {name: backups}, indices: [logs-*] | remove spec.template.spec.indices
            schedule: 0 0 * * *                | repositoryRef: {name: backups}, includeGlobalState: false | includeGlobalState to true
            """)
    void scheduleThatNoLongerRenewsThePoint(String spec, String template, String edit) {
        nightlyHasRunUntilWednesday();
        schedule("nightly", spec, template);
        assertOverdueFrom(4 * DAY, "SnapshotSchedule nightly", edit);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            featureStates: [kibana]                            | add security to spec.template.spec.featureStates
            featureStates: [none]                              | remove spec.template.spec.featureStates
            featureStates: [kibana], includeGlobalState: false | set spec.template.spec.includeGlobalState to true, and add security
            """)
    void scheduleThatNoLongerSavesTheUsers(String template, String edit) {
        schedule("nightly", NIGHTLY, HERE);
        bucket.run("nightly", BUCKET_HOURS + 2 * DAY, LostCluster.ALL, "orders=5 .security-7=1");
        assertThat(pointAt(2 * DAY + 1).action()).isNull();
        schedule("nightly", NIGHTLY, HERE + ", " + template);
        assertOverdueFrom(4 * DAY, "does not renew it: " + edit);
    }

    @Test
    void deletedScheduleCountsWithThePeriodOfItsRuns() {
        nightlyHasRunUntilWednesday();
        world.schedules.clear();
        assertOverdueFrom(4 * DAY, "SnapshotSchedule nightly", "SnapshotRepository backups");
    }

    @Test
    void laterManualSnapshotDoesNotHideADeletedSchedule() {
        nightlyHasRunUntilWednesday();
        world.schedules.clear();
        manual(3 * DAY);
        assertOverdueFrom(5 * DAY, "SnapshotSchedule nightly");
    }

    @Test
    void namedScheduleThatWasRenamed() {
        restoreFrom("schedule: nightly");
        nightlyHasRunUntilWednesday();
        world.schedules.clear();
        schedule("daily", NIGHTLY, HERE);
        assertOverdueFrom(4 * DAY, "spec.restoreFrom.schedule to daily");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            schedule: 0 0 * * 1-5                      | 96 | 2030-01-15T00:00:00Z
            schedule: '@monthly'                       | 0  | 2030-03-01T00:00:00Z
            schedule: 0 9 * * *, timeZone: Asia/Tokyo  | 0  | 2030-01-09T00:00:00Z
            schedule: 0 9-17 * * *                     | 17 | 2030-01-08T10:00:00Z
            """)
    void runsAreThoseOfTheCronExpression(String spec, int lastRun, String overdueAt) {
        schedule("nightly", spec + ", suspend: true", HERE);
        run("nightly", lastRun);
        assertThat(pointAt(lastRun + 1).overdueAt()).isEqualTo(overdueAt);
    }

    @Test
    void runsThatFailAreReportedAlsoWhileTheNextOneIsTried() {
        nightlyHasRunUntilWednesday();
        resource(3 * DAY, "finishedAt: x");
        resource(4 * DAY, "finishedAt: x");
        assertOverdueFrom(4 * DAY, "describe essched nightly");
        resource(5 * DAY, "percent: 1");
        assertThat(pointAt(5 * DAY + 1).action()).isNotNull();
        run("nightly", 6 * DAY);
        assertThat(pointAt(6 * DAY + 1).action()).isNull();
    }

    @Test
    void firstRunThatNeverSucceeds() {
        schedule("nightly", NIGHTLY, HERE);
        assertThat(pointAt(1).overdueAt()).isEqualTo("2030-01-09T00:01:00Z");
        RecoveryPoint point = pointAt(2 * DAY + 1);
        assertThat(point.action()).contains("describe essched nightly");
        assertThat(point.untilNextRun()).isNull();
    }

    @Test
    void stopNoLongerWaitsForARunThatDoesNotCome() {
        nightlyHasRunUntilWednesday();
        bucket.manual("export", BUCKET_HOURS + 2 * DAY + 2, "orders", "orders=5");
        assertThat(pointAt(3 * DAY).untilNextRun()).isTrue();
        assertOverdueFrom(4 * DAY, "describe essched nightly");
        assertThat(current().outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
        assertThat(current().untilNextRun()).isNull();
    }

    @Test
    void slowSnapshotIsNotOverdueUnlessItIsStalled() {
        nightlyHasRunUntilWednesday();
        resource(3 * DAY, "percent: 40");
        assertThat(pointAt(7 * DAY).action()).isNull();
        assertThat(current().overdueAt()).isNull();

        world.snapshots.clear();
        resource(3 * DAY, "conditions: [{type: Stalled, status: 'True'}]");
        assertThat(pointAt(7 * DAY + 1).action()).isNotNull();

        world.snapshots.clear();
        run("nightly", 3 * DAY).end = at(7 * DAY + 2);
        assertThat(pointAt(8 * DAY + 1).action()).isNull();
    }

    @Test
    void overduePointIsNotWrittenAgainAndResumingEndsIt() {
        nightlyHasRunUntilWednesday();
        schedule("nightly", SUSPENDED, HERE);
        assertThat(pointAt(9 * DAY + 1).action()).isNotNull();
        SnapshotRepositoryStatus status = world.resource.getStatus();
        world.reconcileAfter(Duration.ofMinutes(1));
        assertThat(world.resource.getStatus()).isEqualTo(status);

        schedule("nightly", NIGHTLY, HERE);
        world.reconcile();
        assertThat(current().action()).isNull();
        world.restartOperator();
        assertOverdueFrom(11 * DAY, "describe essched nightly");
    }

    @Test
    void timePassesWithoutAReadOfTheBucket() {
        schedule("nightly", "schedule: '* * * * *', suspend: true", HERE);
        run("nightly", 0).end = at(0).plusSeconds(5);
        world.reconcileAfter(Duration.between(world.clock.instant(), at(0).plusSeconds(30)));
        assertThat(world.pause).isEqualTo(Duration.ofSeconds(90));
        world.reconcileAfter(world.pause);
        assertThat(current().action()).isNotNull();
        assertThat(world.requests).isEmpty();
    }

    @Test
    void anotherScheduleRenewsThePoint() {
        schedule("hourly", "schedule: '@hourly', suspend: true", HERE);
        schedule("nightly", NIGHTLY, HERE);
        run("hourly", 1);
        assertThat(pointAt(2).action()).isNull();
        assertThat(pointAt(23).action()).isNull();
    }

    @Test
    void runsDuringAHibernationDoNotCount() {
        nightlyHasRunUntilWednesday();
        hibernateUntil(30 * DAY);
        assertThat(pointAt(30 * DAY + 1).action()).isNull();
        assertOverdueFrom(32 * DAY, "describe essched nightly");
    }

    @Test
    void hibernationDoesNotEndAnAlarm() {
        nightlyHasRunUntilWednesday();
        assertOverdueFrom(4 * DAY, "describe essched nightly");
        world.kubernetes.link = HIBERNATED;
        pointAt(5 * DAY);
        world.kubernetes.link = FakeWorkflowKubernetes.FOUND;
        assertThat(pointAt(7 * DAY).action()).contains("overdue");
    }

    @Test
    void recoveryFromAnOldSnapshotBeforeTheSchedulesExist() {
        nightlyHasRunUntilWednesday();
        world.schedules.clear();
        world.kubernetes.clusterUuid = Optional.of("recovered");
        assertThat(pointAt(95 * DAY).outcome()).isEqualTo(RecoveryPoint.Outcome.Restores);
        assertOverdueFrom(97 * DAY, "SnapshotSchedule nightly");
    }

    @Test
    void manualSnapshotsAreNeverOverdue() {
        IntStream.of(0, 1, 2).forEach(day -> manual(day * DAY));
        pointAt(3 * DAY);
        assertThat(pointAt(365 * DAY).action()).isNull();
        assertThat(current().overdueAt()).isNull();
    }

    @Test
    void clusterWithoutRestoreFromIsNotWatched() {
        nightlyHasRunUntilWednesday();
        world.kubernetes.recovery = RecoveryState.NONE;
        assertThat(pointAt(365 * DAY).action()).isNull();
        assertThat(current().overdueAt()).isNull();
    }

    @Test
    void copyIsNotWatchedAlthoughItHasBackupsOfItsOwn() {
        bucket.writer = "original";
        run("nightly", 0).metadata.put("shardwright.dev/home", "there");
        bucket.becomeCopy();
        schedule("nightly", NIGHTLY, ELSEWHERE);
        pointAt(1);
        assertThat(pointAt(365 * DAY).action()).isNull();
    }

    @Test
    void ownRepositoryThatWasMadeReadOnlyIsNoCopy() {
        nightlyHasRunUntilWednesday();
        bucket.becomeCopy();
        schedule("nightly", NIGHTLY, ELSEWHERE);
        assertOverdueFrom(4 * DAY, "spec.restoreFrom.repositoryRef.name to new");
    }

    @Test
    void policyOnWeekdaysIsQuietFromItsFirstWeekOn() {
        for (int day = 0; day < 19; day++) {
            if (day % 7 < 5) {
                policyRun(day * DAY);
            }
            assertThat(pointAt(day * DAY + 23).action()).as("day %d", day).isNull();
        }
        assertOverdueFrom(22 * DAY, "SLM policy daily");
    }

    @Test
    void policyThatIsSlowOrWasHibernated() {
        IntStream.range(0, 9).forEach(day -> policyRun(day * DAY));
        assertThat(pointAt(8 * DAY).overdueAt()).isNotNull();
        hibernateUntil(20 * DAY);
        assertOverdueFrom(22 * DAY, "SLM policy daily");
        policyRun(23 * DAY).end = Instant.MAX;
        assertThat(pointAt(30 * DAY).action()).isNull();
    }

    private void nightlyHasRunUntilWednesday() {
        schedule("nightly", NIGHTLY, HERE);
        IntStream.of(0, DAY, 2 * DAY).forEach(hour -> run("nightly", hour));
        assertThat(pointAt(2 * DAY + 1).action()).isNull();
    }

    private void assertOverdueFrom(int hour, String... words) {
        assertThat(pointAt(hour - 1).action()).isNull();
        assertThat(pointAt(hour + 1).action()).contains(words);
        assertThat(current().message()).contains("overdue");
    }

    private void hibernateUntil(int hour) {
        world.kubernetes.link = HIBERNATED;
        world.reconcile();
        assertThat(pointAt(hour).action()).isNull();
        assertThat(current().overdueAt()).isNull();
        world.kubernetes.link = FakeWorkflowKubernetes.FOUND;
        world.reconcile();
        assertThat(current().action()).isNull();
    }

    private void restoreFrom(String fields) {
        world.kubernetes.recovery = new RecoveryState(Optional.of(LostCluster.from(fields)), false, false);
    }

    private void schedule(String name, String spec, String template) {
        if (template.equals(ELSEWHERE)) {
            world.registered.put("new", new RepositoryInfo("fs", Optional.empty(), Map.of()));
            world.kubernetes.add(Serialization.unmarshal("""
                    metadata: {name: new, namespace: ns, uid: new, generation: 1, creationTimestamp: '2026-05-02T00:00:00Z'}
                    spec: {clusterRef: {name: es}, fs: {location: /new}}
                    status: {verifiedAt: x, conditions: [{type: Ready, status: 'True', reason: Verified}]}
                    """, SnapshotRepository.class));
        }
        world.schedules.removeIf(other -> other.getMetadata().getName().equals(name));
        world.schedules.add(Serialization.unmarshal("""
                metadata: {name: %s, namespace: ns}
                spec: {%s, template: {spec: {%s}}}
                """.formatted(name, spec, template), SnapshotSchedule.class));
    }

    private void resource(int hour, String status) {
        world.snapshots.add(Serialization.unmarshal("""
                metadata:
                  namespace: ns
                  uid: u%d
                  labels: {shardwright.dev/schedule: nightly}
                  annotations: {shardwright.dev/scheduled-at: '%s'}
                spec: {repositoryRef: {name: backups}}
                status: {%s}
                """.formatted(hour, at(hour), status), Snapshot.class));
    }

    private FakeSnapshot run(String schedule, int hour) {
        return bucket.run(schedule, BUCKET_HOURS + hour, LostCluster.ALL, "orders=5");
    }

    private FakeSnapshot policyRun(int hour) {
        FakeSnapshot run = new FakeSnapshot("daily-" + hour, new TreeMap<>(), at(hour), at(hour));
        run.globalState = true;
        run.metadata.put("policy", "daily");
        run.indices.put("orders", new FakeIndex("orders", "orders", 1, Map.of()));
        run.sizes.put("orders", 5L);
        world.cluster.snapshots.put(run.name, run);
        return run;
    }

    private void manual(int hour) {
        bucket.manual("by-hand-" + hour, BUCKET_HOURS + hour, LostCluster.ALL, "orders=5");
    }

    private RecoveryPoint pointAt(int hour) {
        world.reconcileAfter(Duration.between(world.clock.instant(), at(hour)));
        return current();
    }

    private RecoveryPoint current() {
        return world.resource.getStatus().recoveryPoint();
    }

    private static Instant at(int hour) {
        return MONDAY.plus(Duration.ofHours(hour));
    }
}
