package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSpecBuilder;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real reconcile of a cluster that hands its work over to a standby. */
@Tag("simulation")
@ExtendWith(NoOperatorLog.class)
class HandoverSimulationTest {
    private final OldSite site = new OldSite(0);

    private static OldSite handOverAndGiveUp(int killAt) {
        OldSite site = new OldSite(killAt);
        site.data.runsSnapshotPolicies = false;
        site.startSlowWrite(Duration.ofSeconds(3));
        site.annotate(1, 0);
        site.assertHandedOver();
        site.annotate(1, 1);
        site.await(Stage.GivenUp);

        assertThat(List.of(site.isBlocked(), site.data.runsPolicies, site.data.runsSnapshotPolicies))
                .as("killed at moment %d", killAt)
                .containsExactly(false, true, false);
        assertThat(site.reason("Ready", "True")).isEqualTo("AllNodesReady");
        assertThat(site.reason("Stalled", "True")).isEmpty();
        assertThat(site.snapshots).hasSize(1);
        return site;
    }

    @Test
    void lastBackupHasEachWriteAndGivingUpRestoresTheClusterWhereverTheOperatorIsKilled() {
        int moments = handOverAndGiveUp(0).moments;

        for (int killAt = 1; killAt <= moments; killAt += SuiteShare.step(17)) {
            handOverAndGiveUp(killAt);
        }
    }

    @Test
    void writeThatRunsForMinutesIsWaitedForWithoutAnAlarm() {
        site.startSlowWrite(Duration.ofMinutes(7));
        site.annotate(1, 0);
        site.pass(Duration.ofMinutes(6));

        assertThat(site.snapshots).isEmpty();
        assertThat(site.reason("Stalled", "True")).isEmpty();
        assertThat(site.world.resource().live().getStatus().remedies())
                .extracting(Remedy::text)
                .contains("kubectl shardwright hand-over es --give-up -n ns");
        site.assertHandedOver();
        assertThat(site.world.resource().live().getStatus().verdict().state()).isEqualTo(Verdict.State.Stopped);
    }

    static Stream<Named<Consumer<OldSite>>> changesDuringTheBackup() {
        return Stream.of(
                Named.of("a write on a node that had no block yet", OldSite::confirm),
                Named.of("a write that ends after the backup", site -> site.startSlowWrite(Duration.ofSeconds(20))),
                Named.of("a removed block", site -> site.data.persistentSettings.clear()),
                Named.of(
                        "a new index",
                        site -> site.data.indices.put("new", new FakeIndex("new", "other", 1, Map.of()))));
    }

    @ParameterizedTest
    @MethodSource("changesDuringTheBackup")
    void anotherBackupFollowsAChange(Consumer<OldSite> change) {
        site.annotate(1, 0);
        site.await("a backup", () -> !site.snapshots.isEmpty());
        change.accept(site);

        site.assertHandedOver();
        assertThat(site.snapshots).hasSize(2);
    }

    @Test
    void writesGoOnUntilARunningSnapshotHasEnded() {
        Instant now = site.world.clock().instant();
        site.data.snapshots.put(
                "archive", new FakeSnapshot("archive", new TreeMap<>(), now, now.plus(Duration.ofMinutes(5))));
        site.annotate(1, 0);
        site.pass(Duration.ofMinutes(4));

        assertThat(site.isBlocked()).isFalse();
        site.assertHandedOver();
    }

    @Test
    void indexWithoutAPrimaryShardHoldsTheBackup() {
        site.orders.shards.set(1, FakeIndex.Shard.ALLOCATION_FAILED);
        site.annotate(1, 0);
        site.pass(Duration.ofMinutes(1));

        assertThat(site.snapshots).isEmpty();
        assertThat(site.handover().orElseThrow().stage()).isEqualTo(Stage.Saving);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void backupThatFailsOrWasEditedNeedsAUserWhoseRemedyWorks(boolean isEdited) {
        site.resultOfSnapshots = isEdited ? "True" : "False";
        site.annotate(1, 0);
        site.await("a backup", () -> !site.snapshots.isEmpty());
        Snapshot backup = site.snapshots.values().iterator().next();
        if (isEdited) {
            backup.setSpec(SnapshotSpecBuilder.builder(backup.getSpec())
                    .indices(List.of("-*"))
                    .build());
        }
        site.await("the alarm", () -> site.reason("Stalled", "True").equals("HandoverBlocked"));

        assertThat(site.handover().orElseThrow().snapshot()).isNull();
        assertThat(site.world.resource().live().getStatus().remedies())
                .extracting(Remedy::text)
                .contains("kubectl delete essnap " + backup.getMetadata().getName() + " -n ns");
        site.resultOfSnapshots = "True";
        site.snapshots.clear();
        site.assertHandedOver();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void syncThatRemovesTheRequestAndTheStatusGivesNothingUp(boolean isDone) {
        site.annotate(1, 0);
        site.await("the block", site::isBlocked);
        if (isDone) {
            site.assertHandedOver();
        }
        site.pass(Duration.ofSeconds(1));

        site.world.resource().annotate(Map.of());
        site.world.resource().replace(site.world.resource().live().getSpec());
        site.removeRestoreFrom();

        site.assertHandedOver();
        assertThat(site.snapshots).hasSize(1);
        site.annotate(0, 1);
        site.await(Stage.GivenUp);
        assertThat(site.data.runsSnapshotPolicies).isTrue();
    }

    @Test
    void changeOfTheNodesWaitsAndAdvisesNoRemovalOfTheBlock() {
        site.annotate(1, 0);
        site.assertHandedOver();

        site.edit("config: {indices.memory.index_buffer_size: 20%}");
        site.pass(Duration.ofMinutes(30));

        assertThat(site.reason("Stalled", "True")).isNotEmpty();
        assertThat(site.world.resource().live().getStatus().toString()).doesNotContain("/_cluster/settings");
        assertThat(site.isBlocked()).isTrue();
    }

    @Test
    void oldOrForeignRequestBeginsNothingAndANewOneDoes() {
        site.annotate(1, 0);
        site.assertHandedOver();
        site.annotate(1, 1);
        site.await(Stage.GivenUp);

        site.annotate(1, 0);
        site.pass(Duration.ofMinutes(1));
        site.world.resource().annotate(Map.of(HandoverStatus.REQUEST, HandoverStatus.request("another", 7)));
        site.world.operator().specChanged();
        site.pass(Duration.ofMinutes(1));
        assertThat(site.isBlocked()).isFalse();

        site.annotate(2, 1);
        site.assertHandedOver();
    }

    @Test
    void removedBlockWithdrawsTheLastBackupAndStartsNoOther() {
        site.annotate(1, 0);
        site.assertHandedOver();
        site.data.indices.remove("orders"); // As the lifecycle of a data stream does after downsampling.
        site.pass(Duration.ofMinutes(30));
        assertThat(site.reason("Stalled", "True")).isEmpty();

        site.data.persistentSettings.clear();
        site.await("the alarm", () -> site.reason("Stalled", "True").equals("HandoverBlocked"));
        site.pass(Duration.ofMinutes(5));

        assertThat(site.reason("Stalled", "True")).isEqualTo("HandoverBlocked");
        assertThat(site.handover().orElseThrow().snapshot()).isNull();
        assertThat(site.snapshots).hasSize(1);
    }

    static Stream<Arguments> obstacles() {
        return Stream.of(
                obstacle("spec.restoreFrom.repositoryRef", OldSite::removeRestoreFrom),
                obstacle("a Restore runs", site -> site.hasRestore = true),
                obstacle("is not ready", site -> site.repository.setStatus(null)),
                obstacle(
                        "already has the setting",
                        site -> site.data.transientSettings.put(OldSite.BLOCK, new TextNode("false"))),
                obstacle(
                        "already has the setting",
                        site -> site.data.persistentSettings.put(
                                OldSite.BLOCK + "_allow_delete", new TextNode("true"))));
    }

    private static Arguments obstacle(String cause, Consumer<OldSite> change) {
        return Arguments.of(cause, change);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("obstacles")
    void refusalChangesNothingAndIsFinal(String cause, Consumer<OldSite> obstacle) {
        obstacle.accept(site);
        site.annotate(1, 0);

        assertThat(site.await(Stage.Refused).message()).contains(cause);
        site.hasRestore = false;
        site.data.transientSettings.clear();
        site.pass(Duration.ofMinutes(2));
        assertThat(List.of(site.isBlocked(), site.data.runsPolicies)).containsExactly(false, true);
        assertThat(site.reason("Ready", "True")).isEqualTo("AllNodesReady");
    }
}
