package dev.shardwright.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HandoverStatusBuilder;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.UpgradeSnapshotStatusBuilder;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.handover.plan.LastBackupRule;
import dev.shardwright.cluster.plan.spec.UpgradeSnapshots;
import dev.shardwright.cluster.recovery.plan.AttemptKind;
import dev.shardwright.cluster.recovery.plan.RecoveryRule;
import dev.shardwright.cluster.resources.ChildObjects;
import dev.shardwright.cluster.resources.ConfigMaps;
import dev.shardwright.cluster.resources.DisruptionBudgets;
import dev.shardwright.cluster.resources.NodeNetworkPolicy;
import dev.shardwright.cluster.resources.NodePod;
import dev.shardwright.cluster.resources.PoolStatefulSet;
import dev.shardwright.cluster.resources.Services;
import dev.shardwright.cluster.resources.revision.Revision;
import dev.shardwright.cluster.trial.resources.TrialPod;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Goes over each object that the operator creates for a cluster. */
class LabelsOfAllObjectsTest {
    private final ElasticCluster cluster = Fixtures.cluster("""
            version: 8.19.21
            metadata: {labels: {team: search, tier: all}, annotations: {example.com/owner: jo}}
            restoreFrom: {repositoryRef: {name: backups}}
            http: {service: {labels: {tier: clients}}}
            nodePools:
            - name: all
              replicas: 1
              roles: [master, data]
              service: {labels: {tier: pool}}
              storage: {size: 1Gi, metadata: {labels: {tier: disk}, annotations: {example.com/backup: never}}}
            """);

    @Test
    void eachHasTheLabelsAndAnnotationsOfTheCluster() {
        assertThat(objects()).<Class<?>>extracting(Object::getClass).containsAll(ChildObjects.kinds());
        assertThat(objects()).allSatisfy(object -> {
            assertThat(object.getMetadata().getLabels()).containsEntry("team", "search");
            assertThat(object.getMetadata().getAnnotations()).containsEntry("example.com/owner", "jo");
        });
    }

    @Test
    void thoseOfAClaimOrAServiceWinAndReachNoOtherObject() {
        assertThat(objects())
                .filteredOn(object -> !Labels.label(object, "tier").equals(Optional.of("all")))
                .extracting(object -> object.getMetadata().getName() + " "
                        + Labels.label(object, "tier").orElse(""))
                .containsExactlyInAnyOrder("data disk", "es-http clients", "es-all-pool pool");
        assertThat(objects())
                .filteredOn(object ->
                        Labels.annotation(object, "example.com/backup").isPresent())
                .extracting(HasMetadata::getKind)
                .containsExactly("PersistentVolumeClaim");
    }

    /** Kubernetes deletes an object with its owner, and Argo CD one that has this label and no owner. */
    @Test
    void snapshotsStillOutliveTheCluster() {
        assertThat(objects()).filteredOn(Snapshot.class::isInstance).hasSize(2).allSatisfy(snapshot -> {
            assertThat(snapshot.getMetadata().getOwnerReferences()).isEmpty();
            assertThat(snapshot.getMetadata().getLabels()).doesNotContainKeys(Labels.INSTANCE, Labels.CLUSTER);
        });
    }

    private List<HasMetadata> objects() {
        NodePool pool = cluster.getSpec().nodePools().getFirst();
        Revision revision = Fixtures.revision(cluster, pool, Optional.empty());
        StatefulSet set = PoolStatefulSet.of(cluster, pool, revision, 1, Optional.empty(), Optional.empty());
        Pod node = NodePod.of(cluster, pool, revision, set);
        List<HasMetadata> all = new ArrayList<>(List.of(
                set,
                node,
                set.getSpec().getVolumeClaimTemplates().getFirst(),
                revision.asRecord(cluster, pool.name()),
                TrialPod.of(cluster, pool, node, new TrialPod.Circumstances(List.of(), false, "")),
                DisruptionBudgets.of(cluster, "es-all", List.of("all"), DisruptionBudgets.Evictions.NONE),
                NodeNetworkPolicy.of(cluster, "operators"),
                Services.http(cluster),
                Services.pool(cluster, pool),
                ConfigMaps.bootstrap(cluster, List.of("es-all-0")),
                ConfigMaps.zones(cluster, Map.of()),
                SecretData.of(cluster, "es-elastic-user", Map.of()),
                snapshotBeforeUpgrade(),
                new LastBackupRule(
                                cluster,
                                HandoverStatusBuilder.builder()
                                        .backup("last")
                                        .repository("backups")
                                        .build())
                        .snapshot(),
                restoreOfRecovery()));
        ChildObjects.all().stream()
                .filter(child -> child.make() != null && child.wanted().test(cluster.getSpec()))
                .forEach(child -> all.add(child.make().apply(cluster)));
        return all;
    }

    private Snapshot snapshotBeforeUpgrade() {
        return new UpgradeSnapshots(List.of(), List.of())
                .next(
                        cluster,
                        Fixtures.UUID,
                        UpgradeSnapshotStatusBuilder.builder()
                                .from("8.19.21")
                                .to("9.5.3")
                                .since(Fixtures.NOW.toString())
                                .build(),
                        "backups");
    }

    private HasMetadata restoreOfRecovery() {
        SnapshotRepository repository = Serialization.unmarshal(
                """
                metadata: {name: backups, generation: 1}
                spec: {clusterRef: {name: es}}
                status:
                  conditions: [{type: Ready, status: Unknown, reason: ClusterRestoring, observedGeneration: 1}]
                  recovery: {request: "%s", observedGeneration: 1, snapshots: 1, snapshot: nightly}
                """.formatted(RecoveryState.request(
                        Fixtures.UUID, cluster.getSpec().restoreFrom())),
                SnapshotRepository.class);
        return new RecoveryRule(
                        cluster, Optional.of(Fixtures.UUID), List.of(repository), List.of(), AttemptKind.NEW_CLUSTER)
                .next()
                .create()
                .orElseThrow();
    }
}
