package dev.shardwright.simulation.backups;

import static dev.shardwright.simulation.backups.TwoSites.BACKUPS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.StandbyStatus.Stage;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.cluster.recovery.plan.AttemptKind;
import dev.shardwright.cluster.recovery.plan.RecoveryRule;
import dev.shardwright.cluster.recovery.plan.StandbyRule;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.simulation.operator.SimResource;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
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

        for (int killAt = 1; killAt <= moments; killAt += SuiteShare.step(37)) {
            followAndPromote(new TwoSites(FOLLOW, killAt));
        }
    }

    private static void askForSnapshot(TwoSites sites, String uuid, String snapshot) {
        sites.world.resource().annotate(Map.of(StandbyStatus.PROMOTE_SNAPSHOT, uuid + "/" + snapshot));
        sites.world.operator().specChanged();
    }

    @Test
    void namedSnapshotPromotesWhenTheRepositoryListsItAndCountsOnlyUntilThen() {
        TwoSites sites = following(0);
        askForSnapshot(sites, sites.world.resource().live().getStatus().clusterUUID(), BACKUPS.get(1).name);
        sites.await("the stop", () -> sites.reason("Stalled", "True").equals("RefreshBlocked"));
        assertThat(sites.standby().orElseThrow().stage()).isEqualTo(Stage.Following);

        sites.mayServe = true;
        sites.publish(1);
        sites.publish(2);
        sites.awaitServing();

        sites.assertEquals(SECOND);
        sites.pass(Duration.ofMinutes(1));
        assertThat(sites.namespace.kubernetes.recovery.declared().orElseThrow().snapshot())
                .isNull();
    }

    @Test
    void namedSnapshotPromotesAlsoAfterAFailedRefresh() {
        TwoSites sites = following(1);
        sites.publish(2, backup -> backup.indices.get("split").refusal = Optional.of("a file is missing"));
        sites.await("a failure", () -> sites.message().contains("was not restored"));

        sites.mayServe = true;
        askForSnapshot(sites, sites.world.resource().live().getStatus().clusterUUID(), BACKUPS.get(1).name);
        sites.pass(Duration.ofSeconds(5));

        assertThat(sites.standby().orElseThrow().stage()).isNotEqualTo(Stage.Following);
        sites.awaitServing();
        sites.assertEquals(SECOND);
    }

    @Test
    void snapshotThatWasNamedForAnotherClusterPromotesNothing() {
        TwoSites sites = following(0);
        askForSnapshot(sites, "another", BACKUPS.get(0).name);
        sites.publish(1);

        assertThat(sites.awaitData(1).standby().orElseThrow().stage()).isEqualTo(Stage.Following);
    }

    private static TwoSites overdue() {
        TwoSites sites = following(1);
        sites.namespace
                .repositories
                .getFirst()
                .schedules
                .add(Serialization.unmarshal("""
                metadata: {name: often, namespace: %s, generation: 1}
                spec: {schedule: '* * * * *', template: {spec: {repositoryRef: {name: backups}}}}
                """.formatted(SimResource.NAMESPACE), SnapshotSchedule.class));
        sites.await("the alarm", () -> sites.reason("Stalled", "True").equals("BackupOverdue"));
        return sites;
    }

    @Test
    void overdueBackupIsReportedUntilTheScheduleIsGone() {
        TwoSites sites = overdue();
        assertThat(sites.world
                        .resource()
                        .condition("Stalled", "True")
                        .orElseThrow()
                        .getMessage())
                .contains("a new backup is overdue since", BACKUPS.get(1).name);

        sites.namespace.repositories.getFirst().schedules.clear();
        sites.awaitData(1);
    }

    @Test
    void overdueBackupDoesNotHoldAPromotion() {
        TwoSites sites = overdue();
        sites.promote();
        sites.awaitServing();
        sites.assertEquals(SECOND);
        assertThat(sites.reason("Stalled", "True")).isEmpty();
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        Iterator<TwoSites> sites =
                List.of(new TwoSites(FOLLOW, 0), new TwoSites(FOLLOW, 0)).iterator();

        StoredMessages.assertNotRead("a standby", () -> followAndPromote(sites.next()));
    }

    private static TwoSites promotedAfterTheLastRefresh(int killAt) {
        TwoSites sites = new TwoSites(FOLLOW, killAt).start(2).awaitData(2);
        sites.data.changes.clear();
        sites.promote();
        sites.awaitServing();
        sites.assertEquals(THIRD);
        return sites;
    }

    @Test
    void promotionRestoresNothingThatTheLastRefreshHasRestored() {
        TwoSites sites = promotedAfterTheLastRefresh(0);

        assertThat(sites.data.changes).noneMatch(change -> change.matches("(closes|deletes|restores) .*"));
        assertThat(sites.standby().orElseThrow().stage()).isEqualTo(Stage.Promoted);
        assertThat(sites.namespace.attempts).hasSize(1);
        assertThat(sites.message()).contains("as expected", BACKUPS.get(2).name, "Closed again: closed");
    }

    @Test
    void promotionDoesNotCallTheRepositoryThatItHasFollowedUnread() {
        TwoSites sites = following(2);
        Set<String> messages = new TreeSet<>();
        sites.atEachWrite = () -> messages.add(sites.message());

        sites.promote();
        sites.awaitServing();

        assertThat(messages)
                .noneMatch(message -> message.contains("has not been read yet"))
                .anyMatch(message -> message.contains("backups is read again"));
    }

    @Test
    void promotionWithoutARestoreEndsWhereverTheOperatorIsKilled() {
        int first = following(2).moments.size();
        int last = promotedAfterTheLastRefresh(0).moments.size();

        for (int killAt = first; killAt <= last; killAt += SuiteShare.step(3)) {
            promotedAfterTheLastRefresh(killAt);
        }
    }

    static Stream<Named<Consumer<FakeElasticsearch>>> changesByHand() {
        return Stream.of(
                Named.of("a deleted index", data -> data.indices.remove("orders")),
                Named.of("a deleted system index", data -> data.indices.remove(".security-7")),
                Named.of("a deleted closed index", data -> data.indices.remove("closed")),
                Named.of("another index", data -> data.add(new FakeIndex("other", "own", 1, Map.of()))),
                Named.of("an index of the same name", data -> data.add(new FakeIndex("orders", "own", 1, Map.of()))),
                Named.of("a new document", data -> data.indices.get("orders").write("by-hand", "x")),
                Named.of("a deleted document", data -> {
                    FakeIndex orders = data.indices.get("orders");
                    orders.delete(orders.documents.keySet().iterator().next());
                }),
                Named.of("a closed index", data -> data.close("orders")),
                Named.of("an alias", data -> data.indices.get("orders").aliases.put("by-hand", false)),
                Named.of(
                        "a setting", data -> data.indices.get("orders").settings.put("index.blocks.write", "true")),
                Named.of(
                        "a lost shard", data -> data.indices.get("split").shards.set(0, FakeIndex.Shard.LOST)));
    }

    @ParameterizedTest
    @MethodSource("changesByHand")
    void promotionRestoresAgainIfTheStandbyHasChanged(Consumer<FakeElasticsearch> change) {
        TwoSites sites = following(2);

        change.accept(sites.data);
        sites.promote();
        sites.awaitServing();

        sites.assertEquals(THIRD);
    }

    @Test
    void promotionRestoresAgainIfTheRepositoryHasBecomeReadOnly() {
        TwoSites sites =
                new TwoSites("includeSecurity: true, " + FOLLOW, 0).start(2).awaitData(2);
        sites.data.changes.clear();

        sites.namespace.repositories.forEach(repository -> repository.edit(spec -> spec.put("readOnly", true)));
        sites.mayServe = true;
        sites.edit("includeSecurity: true");
        sites.awaitServing();

        assertThat(sites.data.changes).contains("closes orders");
    }

    @Test
    void changeOfTheNodesStartsARefresh() {
        TwoSites sites = following(2);

        sites.world.edit(
                ElasticClusterSpecBuilder.builder(sites.world.resource().live().getSpec())
                        .config(Map.of("node.attr.data", "warm"))
                        .build());

        sites.await("a refresh", () -> sites.standby().orElseThrow().refresh() == 2);
        sites.awaitData(2).data.changes.clear();
        sites.pass(Duration.ofMinutes(5));
        assertThat(sites.data.changes).isEmpty();
    }

    @Test
    void restartOfAllNodesJustAfterTheGlobalStateStopsNoRefresh() {
        TwoSites sites = following(1);
        List<String> restarts = new ArrayList<>();
        sites.atEachWrite = () -> {
            boolean hasGlobalState = !sites.data.persistentSettings.containsKey("cluster.metadata.shardwright.standby");
            if (hasGlobalState && restarts.isEmpty()) {
                restarts.add(sites.message());
                sites.data.transientSettings.clear();
                throw new WaitingException(ConnectionReason.Refused, "all nodes have restarted");
            }
        };

        sites.publish(2);
        sites.awaitData(2).promote();
        sites.awaitServing();

        assertThat(restarts).hasSize(1);
        sites.assertEquals(THIRD);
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void revertThatRemovesRestoreFromDoesNotPromote(boolean isReadOnly) {
        TwoSites sites = following(1);

        sites.removeRestoreFrom();
        sites.namespace.repositories.forEach(repository -> repository.edit(spec -> spec.put("readOnly", isReadOnly)));
        sites.pass(Duration.ofMinutes(2));

        assertThat(sites.reason("Stalled", "True")).isEqualTo("RefreshBlocked");
        assertThat(sites.message()).contains("follow: true", "promote es --as-is");
        sites.namespace.repositories.forEach(repository -> repository.edit(spec -> spec.put("readOnly", false)));
        sites.edit(FOLLOW);
        sites.publish(2);
        sites.awaitData(2);
    }

    @Test
    void standbyWithoutRestoreFromCanServeWhatItHas() {
        TwoSites sites = following(1);
        sites.removeRestoreFrom();
        sites.pass(Duration.ofMinutes(1));

        sites.mayServe = true;
        promoteAsIs(sites, sites.world.resource().live().getStatus().clusterUUID());
        sites.awaitServing();

        sites.assertEquals(SECOND);
    }

    @Test
    void followThatIsAddedDuringARecoveryIsSaidToHaveNoEffect() {
        TwoSites sites = new TwoSites("", 0);
        sites.duringCopy = Optional.of(() -> sites.copies = false);
        sites.start(1).await("the copy", () -> !sites.copies);

        sites.edit(FOLLOW);
        sites.pass(Duration.ofMinutes(1));

        assertThat(sites.reason("Ready", "False")).isEqualTo("Recovering");
        assertThat(sites.world.resource().says(".*follow has no effect.*")).isTrue();
        sites.mayServe = true;
        sites.copies = true;
        sites.awaitServing();
        sites.assertEquals(SECOND);
    }

    /** Kubernetes is set back to the time of a refresh, and the nodes are those of the promoted cluster. */
    @Test
    void resumedRefreshDeletesNoIndexOfClients() {
        TwoSites sites = following(1);
        sites.publish(2);
        sites.duringCopy = Optional.of(() -> sites.copies = false);
        sites.await("the copy", () -> sites.namespace.attempts.stream()
                .anyMatch(attempt -> attempt.resource.runs()
                        && attempt.resource.getStatus().step() == RestoreStatus.Step.Restoring
                        && attempt.resource.getSpec().snapshot().equals(BACKUPS.get(2).name)));

        sites.data.transientSettings.clear();
        sites.data.persistentSettings.clear();
        sites.data.standbyMark = Optional.empty();
        FakeIndex own = sites.data.add(new FakeIndex("of-clients", "own", 1, Map.of()));
        sites.copies = true;
        sites.await("the stop", () -> sites.reason("Stalled", "True").equals("RefreshBlocked"));

        assertThat(sites.data.indices).containsValue(own);
        assertThat(sites.message()).contains("may have writes of clients");
        assertThat(sites.data.transientSettings).isEmpty();
    }

    @Test
    void lostShardIsNamedAndRestoredAgain() {
        TwoSites sites = following(1);
        Instant now = sites.world.clock().instant();

        assertThat(next(sites, List.of("orders"), now).status().standby().unusable())
                .containsExactly("orders");
        assertThat(next(sites, List.of("orders"), now).create()).isEmpty();
        assertThat(next(sites, List.of("orders"), now.plusSeconds(120)).create())
                .isPresent();
        assertThat(next(sites, List.of(), now.plusSeconds(120)).create()).isEmpty();
    }

    private static RecoveryRule.Step next(TwoSites sites, List<String> withoutPrimary, Instant now) {
        ElasticCluster cluster = sites.world.resource().live();
        RecoveryRule rule = new RecoveryRule(
                cluster,
                Optional.of(cluster.getStatus().clusterUUID()),
                sites.namespace.repositories.stream().map(one -> one.resource).toList(),
                sites.namespace.attempts.stream().map(one -> one.resource).toList(),
                AttemptKind.NEW_CLUSTER);
        return StandbyRule.orElse(rule, List.of(), withoutPrimary, now).next();
    }

    @Test
    void recordOfDamageIsThatOfTheLastBackup() {
        TwoSites sites = new TwoSites(FOLLOW, 0);
        sites.publish(1, backup -> backup.marks.put("doubt-other", "earlier"));
        sites.start(-1).awaitData(1);
        sites.data.marks.put("doubt-own", "found here");

        sites.publish(2, backup -> backup.marks.put("doubt-other", "later"));
        sites.awaitData(2);

        assertThat(sites.data.marks).containsEntry("doubt-other", "later").containsEntry("doubt-own", "found here");
    }

    @Test
    void featureThatIsNoLongerRestoredGoesAlsoAfterARestart() {
        TwoSites sites = following(1);
        sites.data.transientSettings.clear();
        sites.data.indices.values().forEach(index -> index.remembered = false);

        sites.mayServe = true;
        sites.edit("includeSecurity: false");
        sites.awaitServing();

        assertThat(sites.data.indices).containsKey(".kibana-7").doesNotContainKey(".security-7");
    }

    @Test
    void newRunOfAnEnrichPolicyResetsNothingAndLeavesNothingOut() {
        TwoSites sites = new TwoSites(FOLLOW, 0);
        sites.publish(1, backup -> addEnrichment(backup, ".enrich-users-1"));
        sites.start(-1).awaitData(1);

        sites.publish(2, backup -> addEnrichment(backup, ".enrich-users-2"));
        sites.awaitData(2);

        assertThat(sites.data.changes).doesNotContain("resets the features");
        assertThat(sites.data.indices).containsKey(".enrich-users-2").doesNotContainKey(".enrich-users-1");
        assertThat(sites.data.pipelines).isEqualTo(sites.data.snapshots.get(BACKUPS.get(2).name).pipelines);
        assertThat(sites.data.unloadedPipelines).isEmpty();
        assertThat(sites.namespace.attempts.getLast().resource.getStatus().leftOut())
                .isEmpty();
    }

    private static void addEnrichment(FakeSnapshot backup, String index) {
        addSystemIndex(backup, index, "enrich").aliases.put(".enrich-users", false);
        backup.pipelines.put(
                "add-user", Serialization.unmarshal("processors: [{enrich: {policy_name: users}}]", JsonNode.class));
        backup.indices.get("orders").settings.put("index.default_pipeline", "add-user");
    }

    private static FakeIndex addSystemIndex(FakeSnapshot backup, String name, String feature) {
        FakeIndex index = new FakeIndex(name, "id-of-" + name, 1, Map.of());
        index.system = true;
        index.feature = feature;
        backup.indices.put(name, index);
        return index;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void systemDataStreamIsRemovedUnlessTheServerReplacesIt(boolean replacesIt) {
        String member = ".ds-.fleet-actions-results-2026.01.01-000001";
        TwoSites sites = new TwoSites(FOLLOW, 0);
        Consumer<FakeSnapshot> withFleet = backup -> {
            addSystemIndex(backup, member, "fleet");
            backup.streams.add(new DataStreamInfo(".fleet-actions-results", List.of(member), List.of(), true, true));
            backup.listsSystemStreams = replacesIt;
        };
        sites.publish(1, withFleet);
        sites.start(-1).awaitData(1);

        sites.publish(2, withFleet);
        sites.awaitData(2);

        assertThat(sites.data.changes.contains("resets the features")).isEqualTo(!replacesIt);
    }

    @Test
    void blocksStayUntilTheFeaturesAreBack() {
        TwoSites sites = following(1);
        sites.copies = false;

        sites.publish(
                2,
                backup -> backup.indices.put("customers", BACKUPS.get(1).indices.get("customers")));
        sites.pass(Duration.ofMinutes(1));

        assertThat(sites.message()).contains("restoring the features");
        assertThat(sites.data.indices.get("customers").settings).containsKey("index.blocks.read_only");
        assertThat(sites.data.indices.get("orders").aliases).containsKey("articles");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAVolumeOfAnEarlierClusterStopsThePromotion(boolean isOwn) {
        TwoSites sites = following(1);
        Instant created = BACKUPS.get(1).start.plusSeconds(10);
        ElasticCluster cluster = sites.world.resource().live();
        PersistentVolume volume = Serialization.unmarshal(
                """
                metadata: {name: pvc-old}
                spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: %s, name: data-es-all-1}}
                status: {phase: Released, lastPhaseTransitionTime: '%s'}
                """.formatted(cluster.getMetadata().getNamespace(), created.plusSeconds(isOwn ? 5 : -5)),
                PersistentVolume.class);
        sites.namespace.volumes = () -> List.of(volume);
        sites.world.resource().createdAt = Timestamps.text(created);

        sites.promote();
        sites.pass(Duration.ofMinutes(2));

        assertThat(sites.recovery().orElseThrow().state()).isEqualTo(isOwn ? State.Restored : State.Waiting);
        assertThat(sites.message().contains("pvc-old")).isEqualTo(!isOwn);
    }

    @Test
    void singleSnapshotOfSomeIndicesStopsOnlyThePromotion() {
        TwoSites sites = following(0);

        sites.publish(1);
        sites.publish(2, part -> {
            part.globalState = false;
            part.metadata.put(SnapshotMetadata.SELECTION, SnapshotMetadata.selection(List.of("orders")));
        });
        sites.awaitData(1).edit("");

        sites.await("the stop", () -> sites.reason("Stalled", "True").equals("RecoveryBlocked"));
        assertThat(sites.message()).contains(BACKUPS.get(2).name);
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
        assertThat(sites.message()).contains("has not ended", "aliases of data streams", "POST /_ilm/start");
        assertThat(sites.data.runsPolicies).isFalse();
        assertThat(sites.data.runsWatches).isTrue();
        assertThat(sites.data.transientSettings).isEmpty();
    }

    private static void promoteAsIs(TwoSites sites, String uuid) {
        sites.world.resource().annotate(Map.of(StandbyStatus.PROMOTE_AS_IS, uuid));
        sites.world.operator().specChanged();
    }
}
