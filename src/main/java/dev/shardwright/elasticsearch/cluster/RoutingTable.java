package dev.shardwright.elasticsearch.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.elasticsearch.answer.MalformedAnswerException;
import dev.shardwright.elasticsearch.answer.PlainText;
import dev.shardwright.elasticsearch.cluster.IndexShards.Unassigned;
import dev.shardwright.elasticsearch.cluster.ShardCopy.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The copies of shards in the cluster state. One copy that is not valid fails the whole table, because its node would look
 * emptier than it is.
 */
public record RoutingTable(Map<String, Index> indices) {
    /** The order of the server has no meaning and can change. */
    private static final Comparator<ShardCopy> ORDER = Comparator.comparing(ShardCopy::index)
            .thenComparing(ShardCopy::shard)
            .thenComparing(copy -> !copy.primary())
            .thenComparing(copy -> copy.node().orElse(""));

    private static final Comparator<IndexShards.Copy> ORDER_IN_INDEX = Comparator.comparing(IndexShards.Copy::shard)
            .thenComparing(copy -> !copy.primary())
            .thenComparing(IndexShards.Copy::state);

    record Index(Map<String, List<Copy>> shards) {}

    record Copy(
            int shard,
            String index,
            boolean primary,
            State state,
            Optional<JsonNode> node,
            Optional<JsonNode> relocatingNode,
            Optional<UnassignedInfo> unassignedInfo,
            Optional<JsonNode> recoverySource) {}

    record UnassignedInfo(
            String reason, Optional<JsonNode> details, Optional<Integer> failedAttempts, String allocationStatus) {}

    /**
     * Every copy of every shard.
     *
     * @param names names of the nodes by id, from the same cluster state
     */
    List<ShardCopy> copies(Map<String, Optional<String>> names) {
        List<ShardCopy> copies = new ArrayList<>();
        for (String index : indices.keySet()) {
            for (Copy copy : copiesOf(index)) {
                require(
                        index,
                        isIdOrNull(copy.node) && isIdOrNull(copy.relocatingNode),
                        "the node of a shard is missing");
                Optional<String> node = name(index, copy.node.map(JsonNode::textValue), names);
                Optional<String> relocatingTo = name(index, copy.relocatingNode.map(JsonNode::textValue), names);
                require(
                        index,
                        node.isPresent() == (copy.state != State.UNASSIGNED),
                        "a shard and its node contradict each other");
                require(
                        index,
                        copy.state != State.RELOCATING || relocatingTo.isPresent(),
                        "a relocating shard has no target node");
                copies.add(new ShardCopy(
                        index, copy.shard, copy.primary, copy.state, node, relocatingTo, Optional.empty()));
            }
        }
        copies.sort(ORDER);
        return copies;
    }

    private static Optional<String> name(String index, Optional<String> id, Map<String, Optional<String>> names) {
        if (id.isEmpty()) {
            return id;
        }
        Optional<String> name = names.getOrDefault(id.get(), Optional.empty());
        require(index, name.isPresent(), "the node of a shard is not in the list of nodes");
        return name;
    }

    private static void require(String index, boolean holds, String otherwise) {
        if (!holds) {
            throw new MalformedAnswerException(MalformedAnswerException.inIndex(index) + otherwise);
        }
    }

    /** The field is null if a shard has no such node. */
    private static boolean isIdOrNull(Optional<JsonNode> node) {
        return node.filter(id -> id.isTextual() || id.isNull()).isPresent();
    }

    public IndexShards shardsOf(String index) {
        List<IndexShards.Copy> copies = new ArrayList<>();
        for (Copy copy : copiesOf(index)) {
            require(
                    index,
                    copy.state != State.UNASSIGNED || copy.unassignedInfo.isPresent(),
                    "the reason of an unassigned shard is missing");
            copies.add(new IndexShards.Copy(
                    copy.shard,
                    copy.primary,
                    copy.state,
                    copy.unassignedInfo.map(info -> new Unassigned(
                            info.reason,
                            PlainText.of(info.details),
                            info.failedAttempts.orElse(0),
                            info.allocationStatus)),
                    copy.recoverySource.flatMap(
                            json -> ShardRecovery.source(json.path("type").textValue(), json))));
        }
        require(
                index,
                indices.get(index).shards.values().stream()
                        .allMatch(shard -> shard.stream().filter(Copy::primary).count() == 1),
                "a shard does not have exactly one primary");
        copies.sort(ORDER_IN_INDEX);
        return new IndexShards(index, copies);
    }

    private List<Copy> copiesOf(String index) {
        require(index, indices.containsKey(index) && !indices.get(index).shards.isEmpty(), "it has no shards");
        List<Copy> copies = new ArrayList<>();
        indices.get(index).shards.forEach((number, shard) -> {
            require(index, !shard.isEmpty(), "a shard has no copies");
            for (Copy copy : shard) {
                require(
                        index,
                        copy.index.equals(index) && Integer.toString(copy.shard).equals(number),
                        "a shard is listed under another one");
                copies.add(copy);
            }
        });
        return copies;
    }
}
