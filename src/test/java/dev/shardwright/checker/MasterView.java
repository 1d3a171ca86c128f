package dev.shardwright.checker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** An answer of the elected master to {@link #REQUEST}. */
public record MasterView(Instant at, JsonNode state) {

    public static final String REQUEST = "/_cluster/state?master_timeout=1s&filter_path=master_node,nodes.*.name,"
            + "metadata.cluster_coordination,routing_table.indices.*.shards.*.state,routing_table.indices.*.shards.*.node,"
            + "routing_table.indices.*.shards.*.unassigned_info.reason,"
            + "snapshots.snapshots.shards.state,snapshots.snapshots.shards.node,restore.snapshots.state";

    public List<String> members() {
        return state.path("nodes").findValuesAsText("name");
    }

    public String master() {
        return name(state.path("master_node"));
    }

    public List<String> indices() {
        return state.at("/routing_table/indices")
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A shard that is being created or restored for the first time makes it only yellow. */
    public String health() {
        if (!indicesWith(shard -> holders(shard).isEmpty() && !isNew(shard)).isEmpty()) {
            return "red";
        }
        return indicesWith(shard -> holders(shard).size() < shard.size()).isEmpty() ? "green" : "yellow";
    }

    /** The indices with a shard that has no active copy. */
    public List<String> unavailable() {
        return indicesWith(shard -> holders(shard).isEmpty());
    }

    /** The indices with a shard that should have several copies, and is active only on this node. */
    public List<String> lastCopiesOn(String node) {
        return indicesWith(shard -> shard.size() > 1 && holders(shard).equals(List.of(node)));
    }

    public boolean hasMajorityWithout(String node) {
        JsonNode voters = state.at("/metadata/cluster_coordination/last_committed_config");
        return 2
                        * voters.valueStream()
                                .map(this::name)
                                .filter(name -> !name.isEmpty() && !name.equals(node))
                                .count()
                > voters.size();
    }

    /** The nodes that copy a shard to a snapshot. */
    public List<String> snapshotting() {
        return state.at("/snapshots/snapshots")
                .valueStream()
                .flatMap(snapshot -> snapshot.path("shards").valueStream())
                .filter(shard -> shard.path("state").asText().equals("INIT"))
                .map(shard -> name(shard.path("node")))
                .toList();
    }

    public boolean recoversShards() {
        return state.path("routing_table").findValuesAsText("state").contains("INITIALIZING");
    }

    public boolean restores() {
        return !state.at("/restore/snapshots").isEmpty();
    }

    public List<String> excludedFromVoting() {
        return state.at("/metadata/cluster_coordination/voting_config_exclusions")
                .findValuesAsText("node_name");
    }

    private List<String> indicesWith(Predicate<JsonNode> shard) {
        return state.at("/routing_table/indices")
                .propertyStream()
                .filter(index -> index.getValue().path("shards").valueStream().anyMatch(shard))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isNew(JsonNode shard) {
        return shard.valueStream()
                .allMatch(copy ->
                        copy.at("/unassigned_info/reason").asText().matches("INDEX_CREATED|NEW_INDEX_RESTORED"));
    }

    private List<String> holders(JsonNode shard) {
        return shard.valueStream()
                .filter(copy -> copy.path("state").asText().matches("STARTED|RELOCATING"))
                .map(copy -> name(copy.path("node")))
                .toList();
    }

    /** Empty for a node that is no member. */
    private String name(JsonNode id) {
        return state.path("nodes").path(id.asText()).path("name").asText();
    }
}
