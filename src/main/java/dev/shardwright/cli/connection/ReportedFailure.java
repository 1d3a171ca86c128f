package dev.shardwright.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the failed items, shards and nodes in an answer whose status says that it has succeeded. */
final class ReportedFailure {
    private static final List<String> SHARD_COUNTS =
            List.of("/_shards/failed", "/snapshot/shards/failed", "/response/_shards/failed");
    private static final List<String> SHARD_LISTS = List.of("/_shards/failures", "/snapshot/failures");
    private static final List<String> ITEM_LISTS = List.of("/failures", "/response/failures", "/task_failures");

    private ReportedFailure() {}

    /**
     * Names what has failed. It reads the errors and the counts, because filter_path can remove either.
     *
     * @param segments those of the path of the request
     */
    static Optional<String> in(JsonNode answer, List<String> segments) {
        // This answer is a document of the user, and can have any field.
        if (segments.contains("_source")) {
            return Optional.empty();
        }
        if (segments.contains("_bulk")
                && (answer.path("errors").asBoolean()
                        || answer.path("items")
                                .valueStream()
                                .flatMap(JsonNode::valueStream)
                                .anyMatch(ReportedFailure::isRefused))) {
            return Optional.of("Elasticsearch has refused items of the bulk request");
        }
        List<JsonNode> parts = Stream.of("responses", "docs")
                .flatMap(list -> items(answer.path(list)))
                .toList();
        if (parts.stream().anyMatch(ReportedFailure::isRefused) || hasItem(answer, ITEM_LISTS)) {
            return Optional.of("items of the request have failed");
        }
        if (hasFailedShard(answer) || parts.stream().anyMatch(ReportedFailure::hasFailedShard)) {
            return Optional.of("the request has failed on shards");
        }
        boolean hasFailedNode = answer.at("/_nodes/failed").asInt() > 0
                || hasItem(answer, List.of("/_nodes/failures", "/node_failures"))
                || answer.path("nodes").valueStream().anyMatch(node -> node.has("reload_exception"));
        return hasFailedNode ? Optional.of("the request has failed on nodes") : Optional.empty();
    }

    /** The deletion of a document that does not exist has the status 404, and is no error. */
    private static boolean isRefused(JsonNode item) {
        int status = item.path("status").asInt();
        return item.hasNonNull("error") || (status >= 400 && status != 404);
    }

    private static boolean hasFailedShard(JsonNode answer) {
        return SHARD_COUNTS.stream().anyMatch(count -> answer.at(count).asInt() > 0) || hasItem(answer, SHARD_LISTS);
    }

    private static boolean hasItem(JsonNode answer, List<String> lists) {
        return lists.stream().anyMatch(list -> items(answer.at(list)).findAny().isPresent());
    }

    /** An answer can also have an index with the name of such a list. */
    private static Stream<JsonNode> items(JsonNode list) {
        return list.isArray() ? list.valueStream() : Stream.empty();
    }
}
