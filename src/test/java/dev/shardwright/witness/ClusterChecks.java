package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The claims of an ElasticCluster. */
final class ClusterChecks {
    private static final String NODES = "/_nodes/settings,jvm,plugins?flat_settings=true&filter_path=cluster_name,"
            + "nodes.*.name,nodes.*.version,nodes.*.roles,nodes.*.settings,nodes.*.jvm.mem,nodes.*.jvm.input_arguments,"
            + "nodes.*.plugins.name,nodes.*.modules.name";

    private ClusterChecks() {}

    /** Each node behind the Service accepts the published login, and belongs to the cluster of the status. */
    static void serves(Kubernetes kubernetes, PlainObject cluster) {
        String claimed = cluster.text("/status/clusterUUID");
        Service.of(kubernetes, cluster).useEach(node -> {
            String uuid = node.get("/_cluster/state/version?local=true&filter_path=cluster_uuid")
                    .path("cluster_uuid")
                    .asText();
            if (!uuid.equals(claimed)) {
                throw Objection.forNow("a node behind the Service has the cluster UUID " + uuid + ", not " + claimed);
            }
            if (node.get("/_cluster/health?local=true").path("status").asText().equals("red")) {
                throw Objection.forNow("its health is red");
            }
        });
    }

    static void matchesSpec(Kubernetes kubernetes, PlainObject cluster) {
        JsonNode answer = Service.of(kubernetes, cluster).ask(node -> node.get(NODES));
        NodeComparison comparison = new NodeComparison(cluster, answer);
        List<String> differences = comparison.differences();
        if (!differences.isEmpty()) {
            throw Objection.lasting(String.join("; ", differences));
        }
        // A node can have stopped a moment ago.
        List<String> numbers = comparison.wrongNumbersOfNodes();
        if (!numbers.isEmpty()) {
            throw Objection.forNow(String.join("; ", numbers));
        }
    }
}
