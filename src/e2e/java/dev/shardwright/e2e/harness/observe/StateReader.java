package dev.shardwright.e2e.harness.observe;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.observe.ObservedState.ClusterState;
import dev.shardwright.e2e.harness.observe.ObservedState.NodeState;
import dev.shardwright.e2e.harness.observe.ObservedState.PodState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads the current state of a cluster from Kubernetes and from Elasticsearch. */
public final class StateReader {
    private static final String STATE = "/_cluster/state/metadata,master_node,nodes?master_timeout=2s"
            + "&filter_path=cluster_uuid,master_node,nodes.*.name,nodes.*.roles,"
            + "metadata.cluster_coordination.voting_config_exclusions";

    /** The answer lacks the nodes that are slow, so it does not say which nodes are members. */
    private static final String VERSIONS = "/_nodes/http?timeout=2s&filter_path=nodes.*.version";

    private static final String HEALTH =
            "/_cluster/health?master_timeout=2s&level=indices&filter_path=status,indices.*.status";
    private static final String SETTINGS = "/_cluster/settings?master_timeout=2s&flat_settings=true";

    private final Cluster cluster;
    private final Elastic elastic;

    StateReader(Cluster cluster, Elastic elastic) {
        this.cluster = cluster;
        this.elastic = elastic;
    }

    ObservedState read() {
        Map<String, PodState> pods = new TreeMap<>();
        for (Pod pod : cluster.pods()) {
            pods.put(
                    Pods.name(pod),
                    new PodState(
                            pod.getMetadata().getLabels().get(Labels.POOL),
                            Pods.uid(pod) + " restarts=" + Pods.restarts(pod),
                            version(pod),
                            Readiness.isPodReady(pod),
                            pod.isMarkedForDeletion()));
        }
        return new ObservedState(
                Instant.now(), pods, cluster.status().map(ElasticClusterStatus::clusterUUID), elasticsearch());
    }

    private Optional<ClusterState> elasticsearch() {
        try {
            JsonNode state = elastic.get(STATE);
            JsonNode nodes = state.path("nodes");
            String master =
                    nodes.path(state.path("master_node").asText()).path("name").asText();
            return Optional.of(new ClusterState(
                    redParts(elastic.get(HEALTH)),
                    state.path("cluster_uuid").asText(),
                    master,
                    members(nodes, elastic.get(VERSIONS).path("nodes")),
                    settings(elastic),
                    exclusions(state)));
        } catch (IllegalStateException noneAnswers) {
            return Optional.empty();
        }
    }

    /**
     * The red indices in an answer about the health, or the whole cluster if it is red and knows no index yet. The status
     * of the cluster alone does not count: a master that steps down while it answers reports red beside green indices.
     */
    public static List<String> redParts(JsonNode health) {
        JsonNode indices = health.path("indices");
        Set<Map.Entry<String, JsonNode>> parts =
                indices.isEmpty() ? Map.of("the cluster", health).entrySet() : indices.properties();
        return parts.stream()
                .filter(part -> part.getValue().path("status").asText().equals("red"))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<String, NodeState> members(JsonNode nodes, JsonNode versions) {
        Map<String, NodeState> members = new TreeMap<>();
        for (Map.Entry<String, JsonNode> byId : nodes.properties()) {
            JsonNode node = byId.getValue();
            Set<String> roles = new HashSet<>();
            node.path("roles").forEach(role -> roles.add(role.asText()));
            members.put(
                    node.path("name").asText(),
                    new NodeState(versions.path(byId.getKey()).path("version").asText(), roles));
        }
        return members;
    }

    /** The persistent settings. */
    public static Map<String, String> settings(Elastic elastic) {
        Map<String, String> settings = new TreeMap<>();
        elastic.get(SETTINGS)
                .path("persistent")
                .properties()
                .forEach(e -> settings.put(e.getKey(), e.getValue().asText()));
        return settings;
    }

    /** The names of the nodes in the voting configuration exclusions. */
    public static List<String> exclusions(Elastic elastic) {
        return exclusions(elastic.get(STATE));
    }

    private static List<String> exclusions(JsonNode state) {
        List<String> names = new ArrayList<>();
        state.path("metadata")
                .path("cluster_coordination")
                .path("voting_config_exclusions")
                .forEach(e -> names.add(e.path("node_name").asText()));
        return names.stream().sorted().toList();
    }

    private static String version(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(c -> c.getName().equals(Names.CONTAINER))
                .map(c -> c.getImage().replaceFirst(".*:", ""))
                .findFirst()
                .orElse("");
    }
}
