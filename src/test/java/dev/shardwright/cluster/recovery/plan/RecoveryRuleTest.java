package dev.shardwright.cluster.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.bootstrap.BootstrapDecision;
import dev.shardwright.cluster.plan.bootstrap.BootstrapRule;
import dev.shardwright.cluster.plan.bootstrap.BootstrapView;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryRuleTest {
    private static final String FOUND =
            "snapshots: 2, snapshot: new, counted: true, globalState: true, featureStates: [security, kibana, fleet], alternatives: [old]";

    private final List<Restore> restores = new ArrayList<>();
    private ElasticCluster cluster = cluster("");

    private static ElasticCluster cluster(String more) {
        return Fixtures.clusterWith("restoreFrom: {repositoryRef: {name: backups}, " + more + "}\n");
    }

    private SnapshotRepository repository(boolean readOnly, String reason, String choice) {
        return Serialization.unmarshal(
                """
        metadata: {name: backups, generation: 1}
        spec: {clusterRef: {name: es}, readOnly: %s}
        status:
          conditions: [{type: Ready, status: Unknown, reason: %s, message: why, observedGeneration: 1}]
          recovery: {request: "%s", %s}
        """.formatted(
                        readOnly,
                        reason,
                        RecoveryState.request(Fixtures.UUID, cluster.getSpec().restoreFrom()),
                        reason.equals("ClusterRestoring") ? "observedGeneration: 1, " + choice : choice),
                SnapshotRepository.class);
    }

    private RecoveryRule.Step next(SnapshotRepository repository) {
        return new RecoveryRule(
                        cluster, Optional.of(Fixtures.UUID), List.of(repository), restores, AttemptKind.NEW_CLUSTER)
                .next();
    }

    private void end(RecoveryRule.Step step, String status, String reason) {
        Restore restore = step.create().orElseThrow();
        restore.setStatus(Serialization.unmarshal(
                "finishedAt: x\nconditions: [{type: Succeeded, status: '%s', reason: %s, message: result}]"
                        .formatted(status, reason),
                RestoreStatus.class));
        restores.add(restore);
    }

    @ParameterizedTest
    @CsvSource({
        "'', false, StartedEmpty",
        "'', true, Waiting",
        "'snapshot: old', false, Waiting",
        "'ifNone: Wait', false, Waiting",
        "'ifNone: StartEmpty', true, StartedEmpty"
    })
    void emptyRepository(String field, boolean readOnly, State state) {
        cluster = cluster(field);
        assertThat(next(repository(readOnly, "ClusterRestoring", "snapshots: 0"))
                        .status()
                        .state())
                .isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({
        "'', false, es, true",
        "'ifNone: Wait', false, es, true",
        "'snapshot: old', false, es, true",
        "'ifNone: StartEmpty', false, es, false",
        "'', true, es, false",
        "'', false, logs, false"
    })
    void emptyRepositoryBesideARetainedVolume(String field, boolean readOnly, String owner, boolean stops) {
        cluster = cluster(field);
        PersistentVolume volume = released("data-" + owner + "-master-0");
        RecoveryRule rule = new RecoveryRule(
                cluster,
                Optional.of(Fixtures.UUID),
                List.of(repository(readOnly, "ClusterRestoring", "snapshots: 0")),
                restores,
                AttemptKind.NEW_CLUSTER);

        RecoveryRule.Step step = rule.unlessVolumesAreNewer(rule.next(), () -> List.of(volume));

        if (stops) {
            assertThat(step.status().state()).isEqualTo(State.Waiting);
            assertThat(step.isBlocked()).isTrue();
            assertThat(step.status().message())
                    .containsSubsequence("pvc-old", "docs/volumes.md", "bucket and path", "\"ifNone\":\"StartEmpty\"");
        } else {
            assertThat(step).isEqualTo(rule.next());
        }
    }

    private static PersistentVolume released(String claim) {
        return Serialization.unmarshal("""
                metadata: {name: pvc-old, creationTimestamp: '2026-01-01T00:00:00Z'}
                spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: ns, name: %s}}
                status: {phase: Released, lastPhaseTransitionTime: '2026-01-01T03:00:00Z'}
                """.formatted(claim), PersistentVolume.class);
    }

    @ParameterizedTest
    @CsvSource({
        "false, data-es-master-0, '', true",
        "false, data-logs-master-0, '', false",
        "true, data-es-master-0, '', false",
        "false, data-es-master-0, 'writer: lost', false"
    })
    void withoutRestoreFromARetainedVolumeStopsAnEmptyStartToo(
            boolean readOnly, String claim, String answer, boolean stops) {
        cluster = Fixtures.cluster();
        SnapshotRepository repository = Serialization.unmarshal(
                """
                metadata: {name: backups, generation: 1}
                spec: {clusterRef: {name: es}, readOnly: %s, succeeds: lost}
                status: {recovery: {request: "%s", observedGeneration: 1, %s}}
                """.formatted(readOnly, RecoveryState.request(Fixtures.UUID), answer), SnapshotRepository.class);
        RecoveryRule rule = new RecoveryRule(
                cluster, Optional.of(Fixtures.UUID), List.of(repository), restores, AttemptKind.NEW_CLUSTER);

        RecoveryRule.Step step = rule.unlessVolumesAreNewer(rule.next(), () -> List.of(released(claim)));

        assertThat(step.status().state().isOpen()).isEqualTo(stops);
        assertThat(step.status().message().contains("{\"name\":\"backups\"},\"ifNone\":\"StartEmpty\""))
                .isEqualTo(stops);
    }

    @ParameterizedTest
    @CsvSource({"backups, 'snapshots: 0', true", "other, 'snapshots: 0', false", "backups, '" + FOUND + "', false"})
    void anEmptyDirectoryBesideTheRetainedVolumeOfTheBackupsStops(String claim, String choice, boolean stops) {
        cluster = Fixtures.cluster("""
                version: 8.19.21
                restoreFrom: {repositoryRef: {name: backups}}
                nodePools:
                  - name: all
                    replicas: 1
                    roles: [master, data]
                    storage: {size: 1Gi}
                    podTemplate: {spec: {volumes: [{name: b, persistentVolumeClaim: {claimName: backups}}]}}
                """);
        SnapshotRepository repository = repository(false, "ClusterRestoring", choice);
        repository.setSpec(Serialization.unmarshal(
                "{\"clusterRef\": {\"name\": \"es\"}, \"fs\": {\"location\": \"/backups\"}}",
                SnapshotRepositorySpec.class));
        RecoveryRule rule = new RecoveryRule(
                cluster, Optional.of(Fixtures.UUID), List.of(repository), restores, AttemptKind.NEW_CLUSTER);

        RecoveryRule.Step step = rule.unlessVolumesAreNewer(rule.next(), () -> List.of(released(claim)));

        assertThat(step.isBlocked()).isEqualTo(stops);
        assertThat(step.status().message().contains("pvc-old (backups")).isEqualTo(stops);
    }

    @Test
    void restoreAsksForAllData() {
        assertThat(next(repository(false, "ClusterRestoring", FOUND))
                        .create()
                        .orElseThrow()
                        .getSpec()
                        .indices())
                .containsExactly("*", ".*");
    }

    @ParameterizedTest
    @CsvSource({"04:00, true", "05:00, false"})
    void attemptIsRepeatedUnlessItHasFoundDamage(String doubtSince, boolean isRepeated) {
        SnapshotRepository repository = repository(false, "ClusterRestoring", FOUND);
        end(next(repository), "False", "RestoreFailed");
        Restore failed = restores.getFirst();
        failed.setStatus(
                failed.getStatus().toBuilder().startedAt("2026-01-01T05:00:00Z").build());
        Doubt error = Serialization.unmarshal("foundAt: '2026-01-01T" + doubtSince + ":00Z'", Doubt.class);

        repository.setStatus(
                repository.getStatus().toBuilder().failedRead(error).build());
        assertThat(next(repository).create()).isPresent();
        repository.setStatus(repository.getStatus().toBuilder().doubt(error).build());
        assertThat(next(repository).create().isPresent()).isEqualTo(isRepeated);
    }

    @Test
    void resultHasOnlyTheNoteAboutTheRestoredSnapshot() {
        SnapshotRepository first =
                repository(false, "ClusterRestoring", "snapshots: 2, snapshot: old, message: of old");
        end(next(first), "True", "Verified");
        assertThat(next(first).status().message()).isEqualTo("result. of old");
        assertThat(next(repository(false, "ClusterRestoring", "snapshots: 2, snapshot: new, message: of new"))
                        .status()
                        .message())
                .endsWith("snapshot new")
                .doesNotContain("of new");
    }

    @ParameterizedTest
    @CsvSource({"RestoreFailed", "SnapshotMissing"})
    void eachAttemptChoosesAnew(String reason) {
        SnapshotRepository before =
                repository(true, "ClusterRestoring", "snapshots: 2, snapshot: deleted, failedAttempts: 0");
        end(next(before), "False", reason);
        assertThat(next(before).create()).isEmpty();
        assertThat(next(before).status().failedAttempts()).isEqualTo(1);

        SnapshotRepository after =
                repository(true, "ClusterRestoring", "snapshots: 2, snapshot: next, failedAttempts: 1");
        assertThat(next(after).create().orElseThrow().getSpec().snapshot()).isEqualTo("next");
        restores.clear();
        assertThat(next(after).create())
                .as("after the user has deleted the Restore")
                .isEmpty();
    }

    @Test
    void onlyACurrentAndSuccessfulReadMeansEmpty() {
        SnapshotRepository edited = repository(false, "ClusterRestoring", "snapshots: 0");
        edited.getMetadata().setGeneration(2L);
        assertThat(List.of(
                        edited,
                        repository(false, "BucketMissing", "snapshots: 0"),
                        repository(false, "ClusterRestoring", "snapshots: 3"),
                        repository(false, "ClusterRestoring", "")))
                .allSatisfy(repository ->
                        assertThat(next(repository).status().state()).isEqualTo(State.Waiting));
        SnapshotRepository forLostCluster = repository(false, "ClusterRestoring", "snapshots: 0");
        assertThat(new RecoveryRule(
                                cluster,
                                Optional.of(Fixtures.OTHER_UUID),
                                List.of(forLostCluster),
                                restores,
                                AttemptKind.NEW_CLUSTER)
                        .next()
                        .status()
                        .state())
                .isEqualTo(State.Waiting);
    }

    @ParameterizedTest
    @CsvSource({"'', false, 3", "'', true, 1", "'includeSecurity: true', true, 3", "'includeSecurity: false', false, 1"
    })
    void copyHasNoCredentials(String field, boolean readOnly, int features) {
        cluster = cluster(field);
        assertThat(next(repository(readOnly, "ClusterRestoring", FOUND))
                        .create()
                        .orElseThrow()
                        .getSpec()
                        .featureStates())
                .contains("kibana")
                .hasSize(features);
    }

    @ParameterizedTest
    @ValueSource(strings = {"inference_plugin", "logstash_management", "watcher", "of_a_plugin"})
    void copyGetsOnlyKnownFeaturesAndNamesTheOthers(String feature) {
        SnapshotRepository repository = repository(true, "ClusterRestoring", FOUND.replace("fleet", feature));
        end(next(repository), "True", "Verified");
        assertThat(restores.getFirst().getSpec().featureStates()).containsExactly("kibana");
        assertThat(next(repository).status().message()).contains("security, " + feature);
        assertThat(cluster("includeSecurity: false").getSpec().restoreFrom().restoresFeature(feature, false))
                .as("a cluster that replaces the lost one")
                .isTrue();
    }

    @Test
    void recoveryOfADrillIsIsolatedAlsoIfItsClusterHasLostItsOwner() {
        cluster.getMetadata().setAnnotations(Map.of(Labels.ISOLATED, "true"));
        Restore restore =
                next(repository(true, "ClusterRestoring", FOUND)).create().orElseThrow();
        assertThat(Labels.isTrue(restore, Labels.ISOLATED)).isTrue();
        assertThat(restore.getSpec().mountedIndices()).isEqualTo(RestoreSpec.MountedIndices.Skip);
    }

    @ParameterizedTest
    @CsvSource({"RestoreFailed, 3", "CountMismatch, 1"})
    void failureStopsAndNamesEarlierSnapshots(String reason, int attempts) {
        SnapshotRepository repository = repository(false, "ClusterRestoring", FOUND);
        for (int i = 0; i < attempts; i++) {
            end(next(repository), "False", reason);
        }
        assertThat(next(repository).isBlocked()).isTrue();
        assertThat(next(repository).create()).isEmpty();
        assertThat(next(repository).status().message()).contains("to its time: old");
        assertThat(next(repository(false, "ClusterRestoring", "snapshots: 0")).isBlocked())
                .as("with a bucket that is empty now")
                .isTrue();
        restores.removeLast();
        end(next(repository), "True", "Verified");
        assertThat(next(repository).status().state()).isEqualTo(State.Restored);
    }

    @ParameterizedTest
    @CsvSource({"ClusterNotFormed, false", "CheckingLocation, false", "ClusterRestoring, true", "BucketMissing, true"})
    void attemptWaitsUntilOtherRepositoriesWereTried(String reason, boolean starts) {
        SnapshotRepository other = repository(false, reason, "");
        other.getMetadata().setName("archive");
        List<SnapshotRepository> both = List.of(other, repository(false, "ClusterRestoring", FOUND));
        RecoveryRule rule =
                new RecoveryRule(cluster, Optional.of(Fixtures.UUID), both, restores, AttemptKind.NEW_CLUSTER);
        assertThat(rule.next().create().isPresent()).isEqualTo(starts);
    }

    @Test
    void resultLeadsToAllOverriddenSettings() {
        SnapshotRepository repository = repository(false, "ClusterRestoring", FOUND);
        end(next(repository), "True", "Verified");
        Restore restore = restores.getFirst();
        restore.setStatus(
                restore.getStatus().toBuilder().overridden(List.of("a", "b")).build());
        assertThat(next(repository).status().message()).contains("settings (2): kubectl describe esrestore es-");
    }

    @Test
    void onlyEmptyVolumesAndMarkedOnesAwaitData() {
        World kept = new World(cluster).claims(Optional.of(Fixtures.UUID));
        assertThat(awaits(cluster, new World(cluster))).isTrue();
        assertThat(awaits(Fixtures.cluster(), new World(cluster))).isFalse();
        assertThat(awaits(Fixtures.formed(cluster), World.settled(cluster))).isFalse();
        assertThat(awaits(cluster, kept)).isFalse();
        assertThat(awaits(cluster, kept.annotateClaim("es-master-0", AwaitedData.ANNOTATION, "true")))
                .as("without its status")
                .isTrue();
    }

    private static boolean awaits(ElasticCluster resource, World world) {
        return AwaitedData.isMissing(
                resource,
                world.observe(),
                BootstrapRule.decide(BootstrapView.of(resource, world.observe(), Fixtures.NOW)));
    }

    @Test
    void anotherUuidIsAcceptedOnlyIfTheOldOneIsNamed() {
        ElasticCluster formed = Fixtures.formed(cluster);
        Observation seen = World.settled(formed)
                .facts(Fixtures.facts(Fixtures.known(Fixtures.OTHER_UUID, Fixtures.NODES, ClusterHealth.Status.GREEN)))
                .observe();
        for (String named : List.of("true", Fixtures.OTHER_UUID, Fixtures.UUID)) {
            formed.getMetadata().setAnnotations(Map.of(BootstrapView.REPLACED_UUID, named));
            BootstrapDecision decision = BootstrapRule.decide(BootstrapView.of(formed, seen, Fixtures.NOW));
            assertThat(decision.problem().isEmpty()).isEqualTo(named.equals(Fixtures.UUID));
            assertThat(decision.offer()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"'snapshot: old', old, 1", "'includeSecurity: false', new, 1", "'ifNone: Wait', new, 0", "'', newer, 0"
    })
    void editEndsARunningAttemptOnlyIfItAsksForOtherData(String field, String snapshot, int deleted) {
        restores.add(Serialization.clone(
                next(repository(false, "ClusterRestoring", FOUND)).create().orElseThrow()));
        cluster = cluster(field);
        SnapshotRepository read = repository(false, "ClusterRestoring", FOUND.replace("new", snapshot));

        assertThat(new RecoveryRule(
                                cluster, Optional.of(Fixtures.UUID), List.of(read), restores, AttemptKind.NEW_CLUSTER)
                        .obsolete())
                .hasSize(deleted);
    }

    @ParameterizedTest
    @CsvSource({
        "IndexConflict, x, true",
        "IndexOriginUnknown, x, true",
        "IndexConflict, , false",
        "NoMatchingNode, x, false"
    })
    void conflictIsTriedAgainOnlyIfItCameAfterTheCheck(String reason, String startedAt, boolean isRepeated) {
        SnapshotRepository read = repository(false, "ClusterRestoring", FOUND);
        end(next(read), "False", reason);
        restores.getFirst()
                .setStatus(restores.getFirst().getStatus().toBuilder()
                        .startedAt(startedAt)
                        .build());

        assertThat(next(read).create().isPresent()).isEqualTo(isRepeated);
    }
}
