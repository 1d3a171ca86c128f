package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodeRole;
import java.util.List;

/** The number of nodes with a role that a spec requests. The role data includes every data tier. */
final class DesiredNodes {
    private DesiredNodes() {}

    static int of(ElasticClusterSpec spec, String role) {
        return spec.nodePools().stream()
                .filter(p -> serves(p, role))
                .mapToInt(NodePool::replicas)
                .sum();
    }

    private static boolean serves(NodePool pool, String role) {
        List<String> words =
                pool.roles().stream().map(NodeRole::elasticsearchName).toList();
        return words.contains(role) || (role.startsWith("data_") && words.contains("data"));
    }
}
