package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the documents of an index, and reads them from it or from a snapshot, by the API of Elasticsearch alone. */
record Documents(Observer observer) {

    /** No snapshot takes it, because it has the setting that marks a test copy. */
    private static final String COPY = "checker";

    void fill(String index, int documents) {
        String body = IntStream.rangeClosed(1, documents)
                .mapToObj(value -> "{\"index\": {}}\n{\"value\": " + value + "}\n")
                .collect(Collectors.joining());
        JsonNode answer = observer.ask("POST /" + index + "/_bulk?filter_path=errors,items.*.error", body);
        if (answer.path("errors").asBoolean()) {
            throw new IllegalStateException("cannot fill " + index + ": " + answer.at("/items/0"));
        }
    }

    /** The value of each document, by its ID. */
    Map<String, Long> in(String index) {
        requireAllShards(observer.ask("POST /" + index + "/_refresh"));
        Map<String, Long> found = new HashMap<>();
        JsonNode page = observer.ask(
                "GET /" + index + "/_search?scroll=30s&size=5000&sort=_doc&allow_partial_search_results=false");
        while (!page.at("/hits/hits").isEmpty()) {
            page.at("/hits/hits")
                    .forEach(hit -> found.put(
                            hit.path("_id").asText(), hit.at("/_source/value").asLong()));
            page = requireAllShards(observer.ask("POST /_search/scroll?scroll=30s", scroll(page)));
        }
        observer.ask("DELETE /_search/scroll", scroll(page));
        return found;
    }

    /** Empty if a shard cannot be restored. */
    Optional<Map<String, Long>> inSnapshot(String repository, String snapshot, String index) {
        try {
            JsonNode shards = observer.ask(
                            "POST /_snapshot/%s/%s/_restore?wait_for_completion=true".formatted(repository, snapshot),
                            """
                    {"indices": "%s", "rename_pattern": ".+", "rename_replacement": "%s", "include_aliases": false,
                     "index_settings": {"index.hidden": true, "index.number_of_replicas": 0,
                                        "index.routing.allocation.exclude.shardwright_test": "checker"}}
                    """.formatted(index, COPY))
                    .at("/snapshot/shards");
            return shards.path("failed").asInt() > 0 ? Optional.empty() : Optional.of(in(COPY));
        } finally {
            observer.ask("DELETE /" + COPY + "?ignore_unavailable=true");
        }
    }

    private static String scroll(JsonNode page) {
        return "{\"scroll_id\": " + page.path("_scroll_id") + "}";
    }

    private static JsonNode requireAllShards(JsonNode answer) {
        if (answer.at("/_shards/failed").asInt() > 0) {
            throw new IllegalStateException("not all shards answer: " + answer.path("_shards"));
        }
        return answer;
    }
}
