package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.simulation.operator.SimResource;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster forms on empty volumes beside what a lost one has left, with the real controllers. */
@Tag("simulation")
@ExtendWith(NoOperatorLog.class)
class NewClusterTest {
    private static final OriginalCluster LOST = OriginalCluster.withSnapshot();
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final String NODES = """
            version: 8.19.21
            nodePools: [{name: all, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]
            """;
    private static final String FROM = "restoreFrom: {repositoryRef: {name: backups}}";

    private int killAt;
    private int moments;
    private RecoveryNamespace namespace = namespace();
    private RecoveryNamespace.Repository repository;

    private RecoveryNamespace namespace() {
        RecoveryNamespace created =
                new RecoveryNamespace(Fixtures.cluster(NODES).getSpec(), moment -> ++moments == killAt);
        created.world.clock().advance(Duration.ofSeconds(10));
        created.data.snapshots.putAll(LOST.data().snapshots);
        return created;
    }

    private void applyRepository() {
        repository = namespace.apply(LOST.repositories().getFirst(), LOST.home());
        repository.wake();
        namespace.wakeCluster();
    }

    private void editRepository(String fields) {
        repository.edit(spec -> spec.setAll(Serialization.unmarshal("--- {" + fields + "}", ObjectNode.class)));
    }

    private boolean isOpen() {
        return namespace
                .world
                .store()
                .get(Service.class, Names.httpService(SimResource.NAME))
                .filter(service -> !service.getSpec().getSelector().containsKey(Names.GROUP + "/restored"))
                .isPresent();
    }

    private boolean isReady() {
        return isOpen() && namespace.world.resource().condition("Ready", "True").isPresent();
    }

    private Optional<State> state() {
        return AwaitedData.recorded(namespace.world.resource().live()).map(RecoveryStatus::state);
    }

    private String question() {
        namespace.run(LONG, this::isOpen);
        assertThat(isOpen()).as("the Service is open").isFalse();
        Condition stalled =
                namespace.world.resource().condition("Stalled", "True").orElseThrow();
        assertThat(stalled.getReason()).isEqualTo("RecoveryBlocked");
        return stalled.getMessage();
    }

    private String startAndAsk() {
        applyRepository();
        namespace.start();
        return question();
    }

    private void assertServes(State state) {
        copyShards();
        namespace.run(LONG, this::isReady);
        assertThat(isReady())
                .as("%s", namespace.world.resource().live().getStatus().recovery())
                .isTrue();
        assertThat(state()).contains(state);
    }

    private void copyShards() {
        namespace.data.copyShards();
        namespace.world.clock().after(250, this::copyShards);
    }

    private void succeedAsPrinted(String question) {
        Matcher command = Pattern.compile("\"succeeds\":\"([^\"]+)\"").matcher(question);
        assertThat(command.find()).isTrue();
        editRepository("succeeds: '" + command.group(1) + "'");
    }

    @Test
    void asksBesideTheBackupsOfAnotherClusterAndRestoresNothing() {
        assertThat(startAndAsk())
                .containsSubsequence(
                        "1 snapshot of another cluster",
                        "{\"restoreFrom\":{\"repositoryRef\":{\"name\":\"backups\"}}}",
                        "another path",
                        "readOnly: true",
                        "gone for good",
                        "\"succeeds\"");
        assertThat(namespace.attempts).isEmpty();
        assertThat(namespace.data.repositories.get("backups").settings()).containsKey("readonly");
    }

    @Test
    void recoversWhenRestoreFromIsAdded() {
        startAndAsk();
        namespace.world.edit(Fixtures.cluster(NODES + FROM).getSpec());
        assertServes(State.Restored);
        assertThat(namespace.data.indices.get("orders").documents)
                .isEqualTo(LOST.data().indices.get("orders").documents);
    }

    @Test
    void asksAgainWhenGitRemovesRestoreFrom() {
        startAndAsk();
        namespace.world.edit(Fixtures.cluster(NODES + FROM).getSpec());
        namespace.run(Duration.ofSeconds(20), () -> !namespace.data.indices.isEmpty());
        assertThat(state()).contains(State.Restoring);
        namespace.world.edit(Fixtures.cluster(NODES).getSpec());
        assertThat(question()).contains("another cluster");

        namespace.world.edit(Fixtures.cluster(NODES + FROM).getSpec());
        assertServes(State.Restored);
    }

    @Test
    void startsEmptyWithAnotherPath() {
        startAndAsk();
        namespace.data.snapshots.clear();
        editRepository("s3: {bucket: backups, basePath: other}");
        assertServes(State.StartedEmpty);
    }

    @Test
    void startsEmptyWithAReadOnlyRepository() {
        startAndAsk();
        editRepository("readOnly: true");
        assertServes(State.StartedEmpty);
        assertThat(namespace.data.indices).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void startsEmptyAndWritesAsTheSuccessor(boolean isOfSlm) {
        if (isOfSlm) {
            namespace.data.snapshots.clear();
            namespace.data.snapshots.put(
                    "daily", new FakeSnapshot("daily", Map.of("policy", "daily"), Fixtures.NOW, Fixtures.NOW));
        }
        succeedAsPrinted(startAndAsk());
        assertServes(State.StartedEmpty);
        namespace.run(LONG, () -> repository.ready().getReason().equals("Verified"));
        assertThat(repository.ready().getReason()).isEqualTo("Verified");
    }

    @Test
    void successionOfAnotherClusterIsNoAnswer() {
        startAndAsk();
        editRepository("succeeds: an-earlier-one");
        assertThat(question()).contains("another cluster");
    }

    @Test
    void asksAlsoAfterItsStatusIsLost() {
        startAndAsk();
        namespace.world.resource().replace(namespace.world.resource().live().getSpec());
        namespace.world.operator().specChanged();
        assertThat(question()).contains("another cluster");
    }

    @Test
    void asksWheneverTheOperatorIsKilled() {
        startAndAsk();
        int all = moments;
        for (int moment = 1; moment <= all; moment += SuiteShare.step(7)) {
            killAt = moment;
            moments = 0;
            namespace = namespace();
            assertThat(startAndAsk()).as("killed at %d", moment).contains("another cluster");
        }
    }

    @Test
    void asksIfTheRepositoryArrivesWhileTheNodesStart() {
        namespace.start();
        namespace.run(LONG, this::isOpen);
        applyRepository();
        namespace.run(Duration.ofSeconds(1), () -> !isOpen());
        assertThat(question()).contains("another cluster");
    }

    @Test
    void waitsWhileTheRepositoryCannotBeRead() {
        namespace.data.snapshots.clear();
        applyRepository();
        editRepository("s3: {bucket: backups, credentials: {type: Static, secretName: absent}}");
        namespace.start();
        namespace.run(LONG, this::isOpen);
        assertThat(isOpen()).isFalse();
        assertThat(AwaitedData.recorded(namespace.world.resource().live())
                        .orElseThrow()
                        .message())
                .contains("SecretMissing");

        editRepository("s3: {bucket: backups}");
        assertServes(State.StartedEmpty);
    }

    private void recoverBesideAVolumeReleased(Duration afterTheBackup) {
        PersistentVolume volume = Serialization.unmarshal(
                """
                metadata: {name: pvc-old}
                spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: %s, name: data-es-all-0}}
                status: {phase: Released, lastPhaseTransitionTime: '%s'}
                """.formatted(SimResource.NAMESPACE, backup().start.plus(afterTheBackup)), PersistentVolume.class);
        namespace.volumes = () -> List.of(volume);
        namespace.world.edit(Fixtures.cluster(NODES + FROM).getSpec());
    }

    private static FakeSnapshot backup() {
        return LOST.data().snapshots.values().iterator().next();
    }

    @Test
    void recoveryStopsBesideANewerVolumeUntilTheSnapshotIsNamed() {
        startAndAsk();
        recoverBesideAVolumeReleased(Duration.ofSeconds(5));
        assertThat(question())
                .containsSubsequence(
                        "pvc-old (data-es-all-0", "docs/volumes.md", "{\"snapshot\":\"" + backup().name + "\"}");
        assertThat(namespace.attempts).isEmpty();

        namespace.world.edit(Fixtures.cluster(NODES + FROM.replace("}}", "}, snapshot: " + backup().name + "}"))
                .getSpec());
        assertServes(State.Restored);
    }

    @Test
    void recoveryIgnoresAVolumeFromBeforeTheBackup() {
        startAndAsk();
        recoverBesideAVolumeReleased(Duration.ofDays(-365));
        assertServes(State.Restored);
    }

    @Test
    void copyIgnoresItsOldVolumes() {
        startAndAsk();
        recoverBesideAVolumeReleased(Duration.ofSeconds(5));
        editRepository("readOnly: true");
        assertServes(State.Restored);
    }

    @Test
    void recoveryWaitsWhileTheVolumesCannotBeListed() {
        startAndAsk();
        namespace.volumes = () -> {
            throw new KubernetesClientException("no answer", 503, null);
        };
        namespace.world.edit(Fixtures.cluster(NODES + FROM).getSpec());
        namespace.run(LONG, () -> !namespace.attempts.isEmpty());
        assertThat(namespace.attempts).isEmpty();

        namespace.volumes = List::of;
        assertServes(State.Restored);
    }

    @Test
    void servesOnItsFirstDay() {
        namespace.data.snapshots.clear();
        applyRepository();
        namespace.start();
        assertServes(State.StartedEmpty);
    }

    @Test
    void servesBesideSnapshotsWithoutData() {
        namespace.data.snapshots.clear();
        FakeSnapshot failed =
                new FakeSnapshot("s", Map.of(SnapshotMetadata.CLUSTER, "other"), Fixtures.NOW, Fixtures.NOW);
        failed.outcome = SnapshotInfo.State.FAILED;
        namespace.data.snapshots.put("s", failed);
        applyRepository();
        namespace.start();
        assertServes(State.StartedEmpty);
    }

    @Test
    void copyWithAReadOnlyRepositoryIsNeverClosed() {
        applyRepository();
        editRepository("readOnly: true");
        namespace.start();
        namespace.run(LONG, this::isReady);
        assertThat(isReady()).isTrue();
        assertThat(state()).isEmpty();
    }

    @Test
    void clusterThatHasServedIsNeverClosed() {
        namespace.start();
        namespace.run(LONG, this::isReady);
        applyRepository();
        namespace.run(LONG, () -> !isOpen());
        assertThat(repository.ready().getReason()).isEqualTo("SecondWriter");

        // As after an upgrade of the operator, which finds no status.
        namespace.world.operator().stop();
        namespace.world.resource().replace(namespace.world.resource().live().getSpec());
        namespace.start();
        namespace.run(LONG, () -> !isOpen());
        assertThat(isReady()).isTrue();
        assertThat(state()).isEmpty();
    }

    @Test
    void clusterThatHasServedWhileTheOperatorWasAwayIsNeverClosed() {
        namespace.start();
        namespace.run(Duration.ofSeconds(2), () -> false);
        namespace.world.operator().stop();
        namespace.run(LONG, () -> false);
        applyRepository();
        namespace.start();
        namespace.run(LONG, () -> !isOpen());
        assertThat(isReady()).isTrue();
    }
}
