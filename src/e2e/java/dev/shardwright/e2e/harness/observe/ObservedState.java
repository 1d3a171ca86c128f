package dev.shardwright.e2e.harness.observe;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a cluster that a {@link StatePoller} read at one time.
 *
 * @param pods    by name
 * @param uuid    the cluster UUID in the status of the resource
 * @param elastic the state that Elasticsearch reported; empty if one of the requests failed on all nodes
 */
public record ObservedState(
        Instant at, Map<String, PodState> pods, Optional<String> uuid, Optional<ClusterState> elastic) {
    public ObservedState {
        pods = Map.copyOf(pods);
    }

    /** A pod. Its incarnation changes when the pod is replaced or one of its containers restarts. */
    public record PodState(String pool, String incarnation, String version, boolean ready, boolean leaving) {}

    /** A member of the cluster. The version is empty if the node did not answer. */
    record NodeState(String version, Set<String> roles) {
        NodeState {
            roles = Set.copyOf(roles);
        }
    }

    /**
     * The state in Elasticsearch, with the persistent settings and the voting configuration exclusions.
     *
     * @param red see {@link StateReader#redParts}
     */
    public record ClusterState(
            List<String> red,
            String uuid,
            String master,
            Map<String, NodeState> nodes,
            Map<String, String> settings,
            List<String> exclusions) {
        public ClusterState {
            red = List.copyOf(red);
            nodes = Map.copyOf(nodes);
            settings = Map.copyOf(settings);
            exclusions = List.copyOf(exclusions);
        }
    }
}
