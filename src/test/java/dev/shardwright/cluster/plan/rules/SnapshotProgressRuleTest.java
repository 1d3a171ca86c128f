package dev.shardwright.cluster.plan.rules;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.RunningSnapshots.laterSnapshot;
import static dev.shardwright.cluster.RunningSnapshots.restore;
import static dev.shardwright.cluster.RunningSnapshots.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.SnapshotProgressStatus;
import dev.shardwright.base.elasticsearch.cluster.CopyCounters;
import dev.shardwright.base.elasticsearch.cluster.SnapshotActivity;
import dev.shardwright.cluster.RunningSnapshots;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots and restores that have run for two days hold changes while they advance. */
class SnapshotProgressRuleTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final SnapshotActivity UNCHANGED = snapshot("backups", "long", 3, 100, 7);
    private static final int TWELVE_HOURS = 720;

    private SnapshotProgressStatus stored = recorded(TWELVE_HOURS);

    @ParameterizedTest
    @CsvSource({"3, 101, 7", "3, 100, 8"})
    void bytesAndWaitsForTheRateLimitAreProgress(int shards, long bytes, long throttled) {
        SnapshotActivity advanced = snapshot("backups", "long", shards, bytes, throttled);
        assertHolds(true, advanced);
        assertThat(plan(scene(), advanced).snapshots().progress())
                .containsExactly(
                        new SnapshotProgressStatus("backups", "long", null, shards, bytes, throttled, NOW.toString()));
    }

    @ParameterizedTest
    @CsvSource({"719, true", "720, false"})
    void twelveHoursWithoutProgressEndTheHold(int minutes, boolean holds) {
        stored = recorded(minutes);
        assertHolds(holds, UNCHANGED);
        assertHolds(holds, UNCHANGED.with(CopyCounters.NONE));
        assertThat(plan(scene(), UNCHANGED).snapshots().progress()).containsExactly(stored);
    }

    @ParameterizedTest
    @CsvSource({"0, 7", "99, 7", "100, 0", "0, 0"})
    void countersThatFallAndReturnAreNoProgress(long bytes, long throttled) {
        stored = recorded(60);
        assertThat(progress(scene(), snapshot("backups", "long", 3, bytes, throttled)))
                .isEqualTo(stored);
        stored = recorded(TWELVE_HOURS);
        assertHolds(false, snapshot("backups", "long", 3, bytes, throttled));
    }

    @Test
    void riseOfOneCounterKeepsTheHighestValueOfTheOther() {
        assertThat(progress(scene(), snapshot("backups", "long", 3, 0, 8)))
                .isEqualTo(new SnapshotProgressStatus("backups", "long", null, 3, 100L, 8L, NOW.toString()));
    }

    @Test
    void finishedShardBeginsANewCount() {
        assertThat(progress(scene(), snapshot("backups", "long", 4, 100, 7)))
                .isEqualTo(new SnapshotProgressStatus("backups", "long", null, 4, null, null, NOW.toString()));
        stored = new SnapshotProgressStatus("backups", "long", true, 0, null, null, stored.advancedAt());
        assertHolds(true, restore("backups", "long", 1));
    }

    @Test
    void newPodBeginsANewCountButIsNoProgress() {
        SnapshotActivity again = snapshot("backups", "long", 3, 10, 0);
        Scene restarted = scene().pod("es-data-0", pod -> pod.ready()
                .createdAt(NOW.minusSeconds(1800).toString()));
        assertThat(progress(restarted, again)).as("after a standstill").isEqualTo(stored);

        stored = recorded(60);
        stored = progress(restarted, again);
        assertThat(stored.advancedAt()).isEqualTo(recorded(60).advancedAt());
        assertThat(progress(restarted, snapshot("backups", "long", 3, 11, 0)).advancedAt())
                .isEqualTo(NOW.toString());
    }

    @Test
    void restoreHoldsWhileItsBytesRise() {
        stored = new SnapshotProgressStatus("backups", "long", true, 0, 100L, 0L, stored.advancedAt());
        assertHolds(true, restore("backups", "long", 101));
        assertHolds(false, restore("backups", "long", 100));
    }

    @Test
    void laterSnapshotsOfItsRepositoryDoNotHideAStandstill() {
        assertHolds(false, laterSnapshot("backups"), snapshot("backups", "long", 3, 100, 8));
        assertHolds(true, laterSnapshot("backups"), snapshot("backups", "long", 3, 101, 8));
    }

    @Test
    void standstillDoesNotEndTheHoldOfOtherWork() {
        assertHolds(true, UNCHANGED, laterSnapshot("spare"));
        assertHolds(true, UNCHANGED, restore("backups", "long", 100));
    }

    @Test
    void progressIsWrittenAtMostEveryQuarterOfAnHour() {
        stored = recorded(14);
        assertThat(plan(scene(), snapshot("backups", "long", 9, 900, 9))
                        .snapshots()
                        .progress())
                .containsExactly(stored);
    }

    @Test
    void recordOutlastsAnOperatorThatHasNoAnswerYetAndEndsWithTheSnapshot() {
        assertThat(plan(scene().facts(ElasticsearchFacts.NONE)).snapshots().progress())
                .containsExactly(stored);
        assertThat(plan(scene()).snapshots().progress()).isEmpty();
    }

    private void assertHolds(boolean holds, SnapshotActivity... running) {
        assertThat(plan(scene().changed(), running).nodes().stream().noneMatch(NodePlan::isAboutToStop))
                .isEqualTo(holds);
        assertThat(plan(scene(), running).evictionsAllowed()).contains(!holds);
        assertThat(plan(scene().wantsWith("hibernate: true"), running)
                        .snapshots()
                        .hibernation()
                        .isPresent())
                .isEqualTo(holds);
    }

    private SnapshotProgressStatus progress(Scene scene, SnapshotActivity running) {
        return plan(scene, running).snapshots().progress().getFirst();
    }

    private static SnapshotProgressStatus recorded(int minutesAgo) {
        return new SnapshotProgressStatus(
                "backups",
                "long",
                null,
                3,
                100L,
                7L,
                NOW.minus(Duration.ofMinutes(minutesAgo)).toString());
    }

    private static Scene scene() {
        Scene scene = Scene.running("master 3 master", "data 2 data");
        List.of("es-master-0", "es-master-1", "es-master-2", "es-data-0", "es-data-1")
                .forEach(node -> scene.pod(node, pod -> pod.ready().createdAt("2026-01-01T00:00:00Z")));
        return scene.answers(a -> a.shutdowns().shards("logs/0: es-data-1 es-data-0", "logs/1: es-data-0 es-data-1"));
    }

    private Plan plan(Scene scene, SnapshotActivity... running) {
        return plan(RunningSnapshots.in(scene, running));
    }

    private Plan plan(Scene scene) {
        ElasticCluster cluster = scene.wanted();
        ObjectNode status = JSON.valueToTree(cluster.getStatus());
        status.put("snapshotsRunningSince", NOW.minus(Duration.ofDays(2)).toString())
                .putPOJO("snapshotProgress", List.of(stored));
        cluster.setStatus(JSON.convertValue(status, ElasticClusterStatus.class));
        return Planner.plan(cluster, scene.observe(), NOW);
    }
}
