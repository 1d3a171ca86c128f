package dev.shardwright.e2e.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Repeatedly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Applications that write during a switch, and remember each document that Elasticsearch has confirmed, as index/id. */
final class SwitchWriters implements AutoCloseable {
    /** Each word of a text begins forty terms, so a small bulk request keeps its shard busy for many seconds. */
    static final String SLOW_INDEX = """
            {"settings": {"index.max_shingle_diff": 40, "number_of_replicas": 0, "analysis": {
               "filter": {"long": {"type": "shingle", "max_shingle_size": 40}},
               "analyzer": {"default": {"tokenizer": "standard", "filter": ["long"]}}}},
             "mappings": {"dynamic": false, "properties": {"text": {"type": "text", "index_options": "docs", "norms": false}}}}""";

    /** Without a pause, the requests that the block refuses would take the processors from a restarted operator. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final int SLOW_DOCUMENTS = 100;
    private static final int WORDS = 2000;
    private static final int MOST_NEW_INDICES = 3;

    private final Cluster cluster;
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final List<Repeatedly> writers = new ArrayList<>();

    SwitchWriters(Cluster cluster, int round) {
        this.cluster = cluster;
        AtomicInteger indices = new AtomicInteger();
        start("{\"create\":{\"_index\":\"app-orders\"}}\n{}\n", "");
        // Without the operator's refresh, this request would keep its task, and the handover would never end.
        start("{\"create\":{\"_index\":\"app-unrefreshed\"}}\n{}\n", "?refresh=wait_for");
        writers.add(Repeatedly.every(
                "new indices",
                Duration.ofSeconds(1),
                () -> send(
                        "{\"create\":{\"_index\":\"app-new-%d-%d\"}}\n{}\n"
                                .formatted(round, Math.min(indices.incrementAndGet(), MOST_NEW_INDICES)),
                        "")));
    }

    /** Sends slow bulk requests, one after the other. Their few distinct terms cost time, and little room. */
    void startSlowBulk() {
        String text = IntStream.range(0, WORDS).mapToObj(word -> "w" + word % 7).collect(Collectors.joining(" "));
        start(("{\"create\":{\"_index\":\"app-slow\"}}\n{\"text\":\"" + text + "\"}\n").repeat(SLOW_DOCUMENTS), "");
    }

    private void start(String bulk, String parameters) {
        writers.add(Repeatedly.every("writer", PAUSE, () -> send(bulk, parameters)));
    }

    private void send(String bulk, String parameters) {
        try (Elastic elastic = cluster.elastic()) {
            for (JsonNode item :
                    elastic.send("POST", "/_bulk" + parameters, bulk).path("items")) {
                JsonNode result = item.required("create");
                if (result.required("status").asInt() == 201) {
                    confirmed.add(result.required("_index").asText() + "/"
                            + result.required("_id").asText());
                }
            }
        } catch (IllegalStateException e) {
            if (!String.valueOf(e.getMessage()).contains("cluster read-only")) {
                throw e;
            }
        }
    }

    Set<String> confirmed() {
        return Set.copyOf(confirmed);
    }

    long confirmedOfSlowBulk() {
        return confirmed.stream().filter(id -> id.startsWith("app-slow/")).count();
    }

    /** Waits for the answers to all requests that have begun. */
    @Override
    public void close() {
        writers.forEach(Repeatedly::close);
    }
}
