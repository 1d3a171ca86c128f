package dev.shardwright.base.elasticsearch.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes of a cluster according to its master.
 *
 * @param clusterUuid the UUID of the cluster; empty until it has formed
 * @param uuidCommitted whether the UUID is final
 * @param masterNodeName the name of the elected master
 * @param nodes all nodes, by name
 * @param votingConfigNodeIds the IDs of the nodes in the last committed voting configuration
 * @param votingExclusions the nodes that are excluded from voting
 * @param writeBlocks why writes are refused
 */
public record ClusterView(
        String clusterName,
        Optional<String> clusterUuid,
        boolean uuidCommitted,
        Optional<String> masterNodeName,
        List<Member> nodes,
        List<String> votingConfigNodeIds,
        List<VotingExclusion> votingExclusions,
        WriteBlocks writeBlocks,
        List<SnapshotActivity> snapshots) {

    /** Whether the view names this node as the master. If it comes from that node, it is then current. */
    public boolean hasMaster(Optional<String> node) {
        return node.isPresent() && node.equals(masterNodeName);
    }

    /**
     * A node in the cluster.
     *
     * @param id the ID, which is stored with the data of the node
     * @param ephemeralId a new ID at each start of the process, which shows that a node has restarted
     * @param name the value of node.name, which is the name of the pod
     * @param roles the roles in the words of Elasticsearch, sorted; empty for a coordinating-only node
     * @param attributes its attributes (node.attr.*); empty if they are not known, because every node has some
     */
    public record Member(
            String id, String ephemeralId, String name, List<String> roles, Map<String, String> attributes) {
        /** The node attribute with the UID of the pod. It distinguishes a restarted node from the earlier one. */
        public static final String POD_ATTRIBUTE = "shardwright_pod";

        public Member {
            roles = roles.stream().sorted().toList();
            attributes = Map.copyOf(attributes);
        }
    }

    /**
     * A node that is excluded from voting.
     *
     * @param nodeId its ID, or "_absent_" if it was excluded by name before it joined
     * @param nodeName its name, or "_absent_" if it was excluded by ID
     */
    public record VotingExclusion(String nodeId, String nodeName) {}
}
