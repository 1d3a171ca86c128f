package dev.shardwright.cluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.util.Digest;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.resources.DisruptionBudgets.Evictions;
import dev.shardwright.cluster.resources.revision.Revision;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The StatefulSets, Services, PodDisruptionBudgets and other objects that the operator builds. */
class DesiredObjectsTest {
    private static final String TEAM =
            "metadata: {labels: {team: search}, annotations: {example.com/cost-center: '4711'}}";

    private final ElasticCluster cluster = Fixtures.cluster();

    @Test
    void statefulSetStartsPodsInParallelAndRestartsNone() {
        StatefulSet set = statefulSet(cluster, "data", 2, Optional.empty());
        assertThat(set.getMetadata().getName()).isEqualTo("es-data");
        assertThat(set.getMetadata().getOwnerReferences()).singleElement().satisfies(o -> assertThat(o.getUid())
                .isEqualTo(Fixtures.UID));
        assertThat(set.getSpec().getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(set.getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
        assertThat(set.getSpec().getTemplate().getMetadata().getLabels())
                .containsAllEntriesOf(set.getSpec().getSelector().getMatchLabels());
    }

    /** ECK #2328: deleting the resource deleted the volumes. */
    @Test
    void volumesStayUnlessAskedOtherwise() {
        StatefulSet set = statefulSet(cluster, "data", 2, Optional.empty());
        assertThat(set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted())
                .isEqualTo("Retain");
        StatefulSet delete = statefulSet(Fixtures.clusterWith("volumeRetention: Delete"), "data", 2, Optional.empty());
        assertThat(delete.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted())
                .isEqualTo("Delete");
        assertThat(delete.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenScaled())
                .isEqualTo("Retain");
    }

    /** Kubernetes #141876: a claim template is immutable, and a different one blocks the StatefulSet. */
    @Test
    void claimTemplateOfAStatefulSetStaysAsItIs() {
        StatefulSet existing = statefulSet(cluster, "data", 2, Optional.empty());
        ElasticCluster bigger =
                Fixtures.cluster(Fixtures.SPEC.replace("1Gi", "9Gi").replace("[data, ingest]", "[data, master]"));
        bigger.getMetadata().setUid("another");
        StatefulSet set = statefulSet(bigger, "data", 2, Optional.of(existing));
        assertThat(set.getSpec().getVolumeClaimTemplates())
                .isEqualTo(existing.getSpec().getVolumeClaimTemplates());
    }

    @Test
    void claimsHaveTheLabelsOfTheirCluster() {
        PersistentVolumeClaim claim = statefulSet(cluster, "master", 3, Optional.empty())
                .getSpec()
                .getVolumeClaimTemplates()
                .getFirst();
        assertThat(claim.getMetadata().getLabels())
                .containsEntry(Labels.CLUSTER, "es")
                .containsEntry(Labels.MANAGED_BY, Names.OPERATOR)
                .containsEntry(Labels.MASTER_ELIGIBLE, "true")
                .containsEntry(Labels.RESOURCE_UID, Fixtures.UID)
                .doesNotContainKey(Labels.HOLDS_SHARDS);
    }

    @Test
    void eachPoolIsInExactlyOneBudget() {
        ElasticCluster tiers = Fixtures.cluster("""
                version: 8.19.21
                nodePools:
                - {name: master, replicas: 3, roles: [master], storage: {size: 1Gi}}
                - {name: hot, replicas: 2, roles: [data_hot, data_content, ingest], storage: {size: 1Gi}}
                - {name: warm, replicas: 2, roles: [data_warm], storage: {size: 1Gi}}
                - {name: bridge, replicas: 2, roles: [data_warm, ml], storage: {size: 1Gi}}
                - {name: ml, replicas: 1, roles: [ml], storage: {size: 1Gi}}
                - {name: coord-a, replicas: 1, roles: [], storage: {size: 1Gi}}
                - {name: coord-b, replicas: 1, roles: [], storage: {size: 1Gi}}
                """);
        List<PodDisruptionBudget> budgets = budgets(tiers, List.of(), true);
        assertThat(budgets.stream().map(DesiredObjectsTest::pools))
                .containsExactlyInAnyOrder(
                        List.of("bridge", "hot", "ml", "warm"), List.of("coord-a", "coord-b"), List.of("master"));
        assertThat(budgets).extracting(b -> b.getMetadata().getName()).doesNotHaveDuplicates();
    }

    @Test
    void poolThatTheSpecDroppedKeepsABudgetWhileItsNodesRun() {
        assertThat(budgets(cluster, List.of("older"), true).stream().map(DesiredObjectsTest::pools))
                .containsExactlyInAnyOrder(List.of("data"), List.of("master"), List.of("older"));
    }

    private static List<PodDisruptionBudget> budgets(ElasticCluster of, List<String> leftovers, boolean allowed) {
        List<Map<String, String>> running =
                leftovers.stream().map(pool -> Map.of(Labels.POOL, pool)).toList();
        return DisruptionBudgets.pools(of, running).entrySet().stream()
                .map(budget -> DisruptionBudgets.of(
                        of, budget.getKey(), budget.getValue(), allowed ? Evictions.ONE : Evictions.NONE))
                .toList();
    }

    @Test
    void maxUnavailableIsOneOrZero() {
        assertThat(budgets(cluster, List.of(), true)).isNotEmpty().allSatisfy(b -> assertThat(
                        b.getSpec().getMaxUnavailable().getIntVal())
                .isEqualTo(1));
        assertThat(budgets(cluster, List.of(), false)).isNotEmpty().allSatisfy(b -> assertThat(
                        b.getSpec().getMaxUnavailable().getIntVal())
                .isZero());
    }

    @Test
    void nodesFindEachOtherBeforeTheyAreReady() {
        Service nodes = Services.nodes(cluster);
        assertThat(nodes.getMetadata().getName()).isEqualTo("es-nodes");
        assertThat(nodes.getSpec().getClusterIP()).isEqualTo("None");
        assertThat(nodes.getSpec().getPublishNotReadyAddresses()).isTrue();
        assertThat(nodes.getSpec().getPorts())
                .as("a service mesh uses mutual TLS only for declared ports")
                .extracting(port -> port.getName() + " " + port.getPort())
                .containsExactly("transport 9300", "https 9200");
    }

    /** ECK #8812, #5718: the operator overwrote the fields of a load balancer controller in an endless loop. */
    @Test
    void httpServiceSetsOnlyItsOwnFields() {
        Service http = Services.http(Fixtures.clusterWith(
                "http: {service: {type: LoadBalancer, annotations: {lb: internal}}, tls: {disabled: true}}"));
        assertThat(http.getSpec().getType()).isEqualTo("LoadBalancer");
        assertThat(http.getMetadata().getAnnotations()).isEqualTo(Map.of("lb", "internal"));
        assertThat(http.getSpec().getPorts()).singleElement().satisfies(p -> {
            assertThat(p.getName()).isEqualTo("http");
            assertThat(p.getNodePort()).isNull();
        });
        assertThat(http.getSpec().getClusterIP()).isNull();
        assertThat(http.getSpec().getPublishNotReadyAddresses()).isNull();
        assertThat(Services.http(cluster).getSpec().getPorts().getFirst().getName())
                .isEqualTo("https");
    }

    @Test
    void offerReadsBackAndNamesItsResource() {
        ConfigMap offer = ConfigMaps.bootstrap(cluster, Fixtures.MASTERS);
        assertThat(ConfigMaps.initialMasterNodes(offer)).isEqualTo(Fixtures.MASTERS);
        assertThat(offer.getData())
                .containsEntry("id", Fixtures.UID)
                .containsEntry("initialMasterNodes", "\"es-master-0\", \"es-master-1\", \"es-master-2\"");
        assertThat(ConfigMaps.initialMasterNodes(new ConfigMap())).isEmpty();
    }

    @Test
    void networkPolicyAllowsTransportOnlyWithinTheCluster() {
        assertThat(NodeNetworkPolicy.of(cluster, "operators")
                        .getSpec()
                        .getIngress()
                        .getFirst()
                        .getFrom())
                .singleElement()
                .satisfies(f -> assertThat(f.getPodSelector().getMatchLabels()).isEqualTo(Labels.selector("es")));
    }

    /** elastic/cloud-on-k8s #3990. */
    @Test
    @DisplayName("every object of a cluster has the labels and annotations of spec.metadata")
    void everyObjectHasTheLabelsOfTheSpec() {
        ElasticCluster labelled = Fixtures.clusterWith(TEAM + "\ntakeover: {clusterUUID: old}");
        StatefulSet set = statefulSet(labelled, "data", 2, Optional.empty());
        List<HasMetadata> all = new ArrayList<>(budgets(labelled, List.of(), true));
        ChildObjects.all().stream()
                .filter(child -> child.make() != null)
                .forEach(child -> all.add(child.make().apply(labelled)));
        all.add(Services.http(labelled));
        all.add(set);
        all.add(set.getSpec().getVolumeClaimTemplates().getFirst());
        all.add(new PodBuilder()
                .withMetadata(set.getSpec().getTemplate().getMetadata())
                .build());
        all.add(ConfigMaps.bootstrap(labelled, List.of()));
        all.add(ConfigMaps.zones(labelled, Map.of()));
        NodePool pool = labelled.getSpec().pool("data").orElseThrow();
        all.add(Fixtures.revision(labelled, pool, Optional.empty()).asRecord(labelled, "data"));
        assertThat(all).hasSizeGreaterThan(11).allSatisfy(object -> {
            assertThat(object.getMetadata().getLabels())
                    .containsEntry("team", "search")
                    .containsEntry(Labels.MANAGED_BY, Names.OPERATOR);
            assertThat(object.getMetadata().getAnnotations()).containsEntry("example.com/cost-center", "4711");
        });
    }

    /** Otherwise an upgrade of the operator would write all objects of all clusters again. */
    @Test
    void clusterWithoutLabelsOfItsOwnHasTheSameObjectsAsBefore() {
        Service nodes = Services.nodes(cluster);
        assertThat(nodes.getMetadata().getLabels()).isEqualTo(Labels.of("es"));
        String digest = Digest.of(nodes);
        nodes.getMetadata().setAnnotations(null);
        assertThat(digest).isEqualTo(Digest.of(nodes));
        StatefulSet set = statefulSet(cluster, "data", 2, Optional.empty());
        assertThat(set.getMetadata().getAnnotations()).containsOnlyKeys(Labels.REVISION, Labels.IGNORED_RESTART);
        Revision revision =
                Fixtures.revision(cluster, cluster.getSpec().pool("data").orElseThrow(), Optional.empty());
        assertThat(set.getSpec().getTemplate()).isEqualTo(revision.template());
    }

    /** The installed CRD may be an earlier version that does not validate these labels. */
    @Test
    void labelsOfTheOperatorCannotBeReplaced() {
        ElasticCluster cluster = Fixtures.clusterWith("metadata: {labels: {app.kubernetes.io/managed-by: me,"
                + " app.kubernetes.io/instance: x, shardwright.dev/cluster: other}}");
        StatefulSet set = statefulSet(cluster, "data", 2, Optional.empty());
        assertThat(set.getMetadata().getLabels()).containsAllEntriesOf(Labels.of("es"));
        assertThat(set.getSpec().getTemplate().getMetadata().getLabels()).containsAllEntriesOf(Labels.of("es"));
        assertThat(set.getSpec()
                        .getVolumeClaimTemplates()
                        .getFirst()
                        .getMetadata()
                        .getLabels())
                .containsEntry(Labels.CLUSTER, "es")
                .doesNotContainKey(Labels.INSTANCE);
    }

    /** An upgrade of the operator must restart no pod, and a claim template can never change. */
    @Test
    void labelsChangeNoRevisionAndNoClaimTemplate() {
        StatefulSet existing = statefulSet(cluster, "data", 2, Optional.empty());
        StatefulSet set = statefulSet(Fixtures.clusterWith(TEAM), "data", 2, Optional.of(existing));
        assertThat(set.getMetadata().getAnnotations().get(Labels.REVISION))
                .isEqualTo(existing.getMetadata().getAnnotations().get(Labels.REVISION));
        assertThat(set.getSpec().getVolumeClaimTemplates())
                .isEqualTo(existing.getSpec().getVolumeClaimTemplates());
        assertThat(set.getSpec().getTemplate().getMetadata().getLabels()).containsEntry("team", "search");
        assertThat(statefulSet(cluster, "data", 2, Optional.of(set))).isEqualTo(existing);
    }

    @Test
    void podTemplateIsMoreSpecificThanTheLabelsOfAllObjects() {
        ElasticCluster cluster = Fixtures.cluster(Fixtures.SPEC.replaceFirst(
                        "name: data,", "name: data, podTemplate: {metadata: {labels: {team: logs}}},")
                + TEAM);
        assertThat(statefulSet(cluster, "data", 2, Optional.empty())
                        .getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getLabels())
                .containsEntry("team", "logs");
    }

    private static List<String> pools(PodDisruptionBudget budget) {
        return budget.getSpec().getSelector().getMatchExpressions().getFirst().getValues();
    }

    private static StatefulSet statefulSet(
            ElasticCluster of, String pool, int replicas, Optional<StatefulSet> existing) {
        NodePool wanted = of.getSpec().pool(pool).orElseThrow();
        return PoolStatefulSet.of(
                of, wanted, Fixtures.revision(of, wanted, Optional.empty()), replicas, Optional.empty(), existing);
    }
}
