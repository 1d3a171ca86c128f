package dev.shardwright.e2e.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Source;
import dev.shardwright.e2e.harness.SourceCluster;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps of a takeover for one node, by hand. */
@EndToEnd
@Tag("full")
@DisplayName("a node of ECK moves with its volume")
class MovedVolumeTest {
    private static final Duration STEP = Duration.ofMinutes(4);
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final String OLD_NODE = "shop-es-default-2";
    private static final String OLD_CLAIM = "elasticsearch-data-" + OLD_NODE;
    private static final String NEW_NODE = "shop-node-0";
    private static final int SHARDS = 2;

    private TestNamespace namespace;
    private KubernetesClient client;

    @Test
    @DisplayName("it keeps its ID, its vote and its shards, there and back")
    void movesAndGoesBack(TestNamespaces namespaces) {
        namespace = namespaces.open("moved");
        client = namespace.client();
        try (SourceCluster old = SourceCluster.start(namespace, Source.ECK);
                Elastic api = old.nodes()) {
            api.send("PUT", "/orders", """
                    {"settings": {"number_of_shards": %d, "number_of_replicas": 2,
                                  "unassigned.node_left.delayed_timeout": "30m"}}""".formatted(SHARDS));
            api.index("orders", 1000);
            old.awaitGreen(3);
            String id = idOf(OLD_NODE, api);
            List<String> voters = voters(api);
            assertThat(voters).hasSize(3).contains(id);

            ClusterManifest manifest = manifest(old.uuid());
            Cluster cluster = namespace.apply(manifest);
            awaitTakeover(cluster, "0 nodes have moved");
            assertThat(cluster.pods()).isEmpty();
            old.trust(namespace.secret(Names.transportAuthority("shop"), "ca.crt"));

            api.send("POST", "/_flush", null);
            scaleOldNodes(2);
            awaitGone(OLD_NODE);
            Map<String, String> labels = new HashMap<>(Labels.ofClaim("shop"));
            labels.putAll(Map.of(Labels.POOL, "node", Labels.MASTER_ELIGIBLE, "true", Labels.HOLDS_SHARDS, "true"));
            moveVolume(OLD_CLAIM, Names.claim(NEW_NODE), labels);
            api.index("orders", 1010);
            namespace.apply(manifest.putInPool("node", "replicas", "1"));

            // The master is a node of the old owner, which does not have the operator's role.
            awaitTakeover(cluster, "1 node has moved, and the cluster has 2 of the old owner");
            old.awaitGreen(3);
            assertSameNode(NEW_NODE, id, voters, api);
            assertThat(cluster.is("Stalled")).isFalse();
            assertThat(cluster.uuid()).isEqualTo(old.uuid());

            api.send("POST", "/_flush", null);
            namespace.apply(manifest);
            awaitGone(NEW_NODE);
            moveVolume(Names.claim(NEW_NODE), OLD_CLAIM, Source.ECK.podLabels());
            api.index("orders", 1020);
            scaleOldNodes(3);

            old.awaitGreen(3);
            assertSameNode(OLD_NODE, id, voters, api);
            assertThat(api.count("orders")).isEqualTo(1020);
            assertThat(api.get("/_cluster/settings").toString()).doesNotContain("shardwright", "awareness");
        }
    }

    private static ClusterManifest manifest(String uuid) {
        return ClusterManifest.load("mixed")
                .named("shop")
                .putInPool("node", "replicas", "0")
                .put("/transport", "{trustedCAs: [{secretName: shop-es-transport-certs-public}]}")
                .put("/takeover", """
                        clusterUUID: "%s"
                        seedHosts: [shop-es-transport]
                        podLabels: {elasticsearch.k8s.elastic.co/cluster-name: shop}
                        """.formatted(uuid));
    }

    private static void assertSameNode(String node, String id, List<String> voters, Elastic api) {
        assertThat(idOf(node, api)).isEqualTo(id);
        assertThat(voters(api)).containsExactlyInAnyOrderElementsOf(voters);
        assertThat(api.get("/orders/_recovery").at("/orders/shards"))
                .filteredOn(recovery -> recovery.at("/target/name").asText().equals(node))
                .as("files that were copied to " + node)
                .hasSize(SHARDS)
                .allSatisfy(recovery -> assertThat(
                                recovery.at("/index/files/recovered").asInt(-1))
                        .isZero());
    }

    private static String idOf(String node, Elastic api) {
        return api.get("/_nodes/" + node + "/http").path("nodes").fieldNames().next();
    }

    private static List<String> voters(Elastic api) {
        JsonNode ids = api.get("/_cluster/state/metadata?filter_path=metadata.cluster_coordination")
                .at("/metadata/cluster_coordination/last_committed_config");
        return StreamSupport.stream(ids.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }

    private static void awaitTakeover(Cluster cluster, String text) {
        Waiting.until("the status to say " + text, STEP, cluster::progress, () -> cluster.condition("Ready")
                .filter(c ->
                        c.getReason().equals("TakingOver") && c.getMessage().contains(text))
                .isPresent());
    }

    private void scaleOldNodes(int replicas) {
        client.apps()
                .statefulSets()
                .inNamespace(namespace.name())
                .withName("shop-es-default")
                .patch(MERGE, "{\"spec\": {\"replicas\": " + replicas + "}}");
    }

    private void awaitGone(String pod) {
        Waiting.until(pod + " gone", STEP, () -> "", () -> namespace.pod(pod).isEmpty());
    }

    private void moveVolume(String from, String to, Map<String, String> labels) {
        var claims = client.persistentVolumeClaims().inNamespace(namespace.name());
        PersistentVolumeClaim old = claims.withName(from).require();
        var volume = client.persistentVolumes().withName(old.getSpec().getVolumeName());
        volume.patch(MERGE, """
                {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}""");
        claims.withName(from).delete();
        Waiting.until(
                from + " gone", STEP, () -> "", () -> claims.withName(from).get() == null);
        volume.patch(MERGE, """
                {"spec": {"claimRef": {"name": "%s", "uid": null, "resourceVersion": null}}}""".formatted(to));
        claims.resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(to)
                        .withLabels(labels)
                        .endMetadata()
                        .withSpec(old.getSpec())
                        .build())
                .create();
    }
}
