package dev.shardwright.simulation.backups;

import static dev.shardwright.simulation.backups.TwoSites.BACKUPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.StandbyStatus.Stage;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.simulation.Stories;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real controllers of a standby. {@link TwoSites} checks at each write that it serves no client, and cannot harm the first site. */
@Tag("simulation")
@ExtendWith(NoOperatorLog.class)
@Execution(ExecutionMode.CONCURRENT)
class StandbySimulationTest {
    private static final String FOLLOW = "follow: true";
    private static final Map<String, Object> SECOND = TwoSites.afterRecovery(1);
    private static final Map<String, Object> THIRD = TwoSites.afterRecovery(2);

    private static TwoSites following(int backup) {
        return new TwoSites(FOLLOW, 0).start(backup).awaitData(backup);
    }

    /** The last backup comes just before the promotion, so the choice of the last refresh is outdated. */
    private static TwoSites followAndPromote(TwoSites sites) {
        sites.start(0).awaitData(0).publish(1);
        sites.awaitData(1).publish(2);
        sites.promote();
        sites.awaitServing();
        sites.assertEquals(THIRD);
        return sites;
    }

    @Test
    void promotedClusterEqualsARecoveryWhereverTheOperatorIsKilled() {
        int moments = followAndPromote(new TwoSites(FOLLOW, 0)).moments.size();

        for (int killAt = 1; killAt <= moments; killAt += Stories.ALL ? 1 : 13) {
            followAndPromote(new TwoSites(FOLLOW, killAt));
        }
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        Iterator<TwoSites> sites =
                List.of(new TwoSites(FOLLOW, 0), new TwoSites(FOLLOW, 0)).iterator();

        StoredMessages.assertNotRead("a standby", () -> followAndPromote(sites.next()));
    }

    @Test
    void promotionKeepsTheFilesOfTheLastRefresh() {
        TwoSites sites = following(2);
        sites.data.changes.clear();

        sites.promote();
        sites.awaitServing();

        sites.assertEquals(THIRD);
        assertThat(sites.data.changes).noneMatch(change -> change.matches("deletes (index|data stream).*"));
        assertThat(sites.standby().orElseThrow().stage()).isEqualTo(Stage.Promoted);
        assertThat(sites.namespace.attempts).hasSize(1);
    }

    @Test
    void earlierSnapshotCanBeChosen() {
        TwoSites sites = following(2);

        sites.mayServe = true;
        sites.edit("snapshot: " + BACKUPS.get(1).name);
        sites.awaitServing();

        sites.assertEquals(SECOND);
    }

    @Test
    void standbyAtRestIsHealthyAndChangesNothing() {
        TwoSites sites = following(0);
        sites.publish(1);
        sites.awaitData(1).publish(2);
        sites.awaitData(2).pass(Duration.ofMinutes(1));
        sites.data.changes.clear();
        int writes = sites.namespace.repositories.getFirst().written.size();

        sites.pass(Duration.ofMinutes(40));

        sites.awaitData(2);
        assertThat(sites.data.changes).isEmpty();
        assertThat(sites.namespace.repositories.getFirst().written).hasSize(writes);
        assertThat(sites.namespace.attempts).hasSize(1);
        assertThat(sites.world.resource().live().getStatus().verdict().state()).isEqualTo(Verdict.State.Healthy);
        assertThat(sites.standby().orElseThrow().startedAt()).isEqualTo(Timestamps.text(BACKUPS.get(2).start));
        assertThat(sites.namespace.repositories)
                .allMatch(repository -> repository.ready().getReason().equals("ClusterIsStandby"));
    }

    @Test
    void pauseOutlastsARestartOfAllNodes() {
        TwoSites sites = following(1);

        sites.data.transientSettings.clear();

        assertThat(sites.data.persistentSettings.get(TwoSites.POLL).asText()).isEqualTo("3650d");
        assertThat(sites.data
                        .persistentSettings
                        .get("cluster.persistent_tasks.allocation.enable")
                        .asText())
                .isEqualTo("none");
        sites.publish(2);
        sites.awaitData(2).promote();
        sites.awaitServing();
        sites.assertEquals(THIRD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void standbyNeverStartsEmpty(boolean isPromoted) {
        TwoSites sites = new TwoSites("ifNone: StartEmpty, " + FOLLOW, 0).start(-1);
        sites.await("the stop", () -> sites.reason("Stalled", "True").equals("RefreshBlocked"));

        if (isPromoted) {
            sites.edit("ifNone: StartEmpty");
        }
        sites.pass(Duration.ofMinutes(2));

        assertThat(sites.message()).contains("has no snapshot");
        sites.mayServe = isPromoted;
        sites.publish(1);
        if (isPromoted) {
            sites.awaitServing();
            sites.assertEquals(SECOND);
        } else {
            sites.awaitData(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void promotionIsFinal(boolean losesStatus) {
        TwoSites sites = following(1);
        sites.publish(2);
        sites.promote();
        sites.await("the stage", () -> sites.recovery().orElseThrow().isIn(Stage.Promoting));

        sites.edit(FOLLOW);
        if (losesStatus) {
            sites.deleteRestores();
            sites.loseStatus();
        }
        sites.awaitServing();

        sites.assertEquals(THIRD);
        assertThat(sites.world.resource().says(".*follow has no effect.*")).isTrue();
    }

    @Test
    void lostStatusDoesNotPromote() {
        TwoSites sites = following(1);

        sites.deleteRestores();
        sites.loseStatus();

        sites.awaitData(1).publish(2);
        sites.awaitData(2);
    }

    @Test
    void revertThatRemovesRestoreFromDoesNotPromote() {
        TwoSites sites = following(1);

        sites.removeRestoreFrom();
        sites.pass(Duration.ofMinutes(2));
        sites.edit(FOLLOW);

        sites.publish(2);
        sites.awaitData(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void followChangesNothingOnAClusterThatHasServed(boolean losesStatus) {
        TwoSites sites = following(1);
        sites.promote();
        sites.awaitServing();

        sites.publish(2);
        sites.edit(FOLLOW);
        if (losesStatus) {
            sites.loseStatus();
        }
        sites.pass(Duration.ofMinutes(3));

        sites.assertEquals(SECOND);
        assertThat(sites.world.resource().says(".*follow has no effect.*")).isTrue();
    }

    /** New claims can be bound to the volumes of a cluster that has served. */
    @Test
    void indicesOfClientsAreNeverReplaced() {
        TwoSites sites = new TwoSites(FOLLOW, 0);
        FakeIndex own = sites.data.add(new FakeIndex("orders", "own", 1, Map.of()));
        FakeIndex other = sites.data.add(new FakeIndex("only-here", "other", 1, Map.of()));

        sites.start(2).await("the stop", () -> sites.reason("Stalled", "True").equals("RefreshBlocked"));

        assertThat(sites.message()).contains("may have writes of clients");
        assertThat(sites.data.indices.values()).containsExactly(other, own);
        assertThat(sites.data.runsPolicies).isTrue();
    }

    @Test
    void snapshotThatRetentionDeletesDuringARefreshIsNoDamage() {
        TwoSites sites = following(0);
        sites.publish(1);

        sites.duringCopy = Optional.of(() -> {
            sites.data.snapshots.remove(BACKUPS.get(1).name);
            sites.publish(2);
            sites.data.indices.get("split").shards.set(0, FakeIndex.Shard.ALLOCATION_FAILED);
        });
        sites.awaitData(2);

        assertThat(Doubt.in(sites.namespace.repositories.getFirst().resource)).isEmpty();
        assertThat(sites.data.changes).doesNotContain("deletes index orders");
        sites.promote();
        sites.awaitServing();
        sites.assertEquals(THIRD);
    }

    @Test
    void singleFailureIsRepeatedWithoutAnAlarm() {
        TwoSites sites = following(1);
        sites.publish(2);

        sites.duringCopy =
                Optional.of(() -> sites.data.indices.get("split").shards.set(0, FakeIndex.Shard.LOST));
        sites.await("the next success", () -> {
            assertThat(sites.reason("Stalled", "True")).isEmpty();
            return BACKUPS.get(2).name.equals(sites.standby().orElseThrow().snapshot());
        });

        assertThat(sites.standby().orElseThrow().refresh()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"the snapshot needs", "later version"})
    void backupThatDoesNotFitStallsAndLeavesTheData(String cause) {
        TwoSites sites = following(1);
        Map<String, Object> before = sites.inventory();
        NodeDisk disk = sites.data.disk;
        if (cause.contains("version")) {
            sites.data.version = "8.18.0";
        } else {
            sites.data.disk = new NodeDisk("n1", 5_000, 1_000);
        }

        sites.publish(2);
        sites.await("the stop", () -> sites.reason("Stalled", "True").equals("RefreshBlocked"));

        assertThat(sites.message()).contains(cause);
        sites.assertEquals(before);
        sites.data.version = "8.19.21";
        sites.data.disk = disk;
        sites.awaitData(2);
    }

    @Test
    void diskNeedsRoomForOnlyOneCopy() {
        TwoSites sites = following(1);

        sites.data.disk = new NodeDisk("n1", 15_000, 3_000);
        sites.publish(2);

        sites.awaitData(2);
    }

    @Test
    void personCanServeWhatIsThere() {
        TwoSites sites = following(1);
        sites.data.snapshots.clear();
        sites.edit("");
        sites.await("the stop", () -> sites.reason("Stalled", "True").equals("RecoveryBlocked"));
        assertThat(sites.message()).contains("promote es --as-is");

        promoteAsIs(sites, "of-an-earlier-cluster");
        sites.pass(Duration.ofMinutes(1));
        sites.mayServe = true;
        promoteAsIs(sites, sites.world.resource().live().getStatus().clusterUUID());
        sites.namespace.repositories.forEach(repository -> repository.edit(spec -> spec.put("readOnly", true)));
        sites.awaitServing();

        sites.assertEquals(SECOND);
        assertThat(sites.recovery().orElseThrow().state()).isEqualTo(State.Cancelled);
        assertThat(sites.message()).contains(BACKUPS.get(1).name).doesNotContain("has not ended");
    }

    @Test
    void interruptedRefreshNeverPassesForComplete() {
        TwoSites sites = following(1);
        sites.publish(2);
        sites.duringCopy = Optional.of(() -> sites.copies = false);
        sites.pass(Duration.ofMinutes(1));

        sites.mayServe = true;
        promoteAsIs(sites, sites.world.resource().live().getStatus().clusterUUID());
        sites.awaitServing();

        StandbyStatus standby = sites.standby().orElseThrow();
        assertThat(standby.snapshot()).isEqualTo(BACKUPS.get(1).name);
        assertThat(standby.unfinished()).isEqualTo(BACKUPS.get(2).name);
        assertThat(sites.message()).contains("has not ended");
        assertThat(sites.data.transientSettings).isEmpty();
    }

    private static void promoteAsIs(TwoSites sites, String uuid) {
        sites.world.resource().annotate(Map.of(StandbyStatus.PROMOTE_AS_IS, uuid));
        sites.world.operator().specChanged();
    }
}
