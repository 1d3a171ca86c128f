package dev.shardwright.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Elastic;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * An application with two indices of orders behind an alias, and a data stream if the server has those. It uses what
 * was usual on its version, and shares no code with the operator.
 */
final class Shop {
    static final int ORDERS = 3_000;

    private static final int MOST_HITS = 10_000;
    private static final List<String> QUERIES = List.of(
            "{\"match\":{\"note\":\"GRÜSSE\"}}",
            "{\"range\":{\"day\":{\"gte\":\"2019-12-30\",\"lte\":\"2020-01-01\",\"format\":\"strict_date\"}}}",
            """
            {"nested": {"path": "items", "query": {"bool": {"must": [
              {"term": {"items.sku": "s1"}}, {"term": {"items.amount": 2}}]}}}}""");

    /** What the server of the application has. */
    enum Era {
        TYPES_AND_STRINGS,
        ONE_TYPE,
        DATA_STREAMS
    }

    private final String name;
    private final Era era;
    private final Elastic source;
    private final Random random = new Random(1);
    private int steps;
    private int current = 1;
    private volatile boolean blocked;

    /** @param name the beginning of all its names */
    Shop(String name, Era era, Elastic source) {
        this.name = name;
        this.era = era;
        this.source = source;
    }

    String orders(int generation) {
        return name + "-orders-" + generation;
    }

    Shop install() {
        source.send("PUT", "/_template/" + name, template());
        for (int generation = 1; generation <= 2; generation++) {
            source.send("PUT", "/" + orders(generation), "{}");
            StringBuilder bulk = new StringBuilder();
            for (int id = 0; id < ORDERS; id++) {
                bulk.append(action("index", id)).append(order(id));
            }
            assertThat(write(orders(generation), bulk))
                    .as("the first orders are accepted")
                    .isTrue();
        }
        source.send("POST", "/_aliases", """
                {"actions": [
                  {"add": {"index": "%2$s", "alias": "%1$s-orders"}},
                  {"add": {"index": "%2$s", "alias": "%1$s-of-c1", "routing": "c1", "filter": {"term": {"customer": "c1"}}}}]}
                """.formatted(name, orders(1)));
        if (era == Era.DATA_STREAMS) {
            source.send("PUT", "/_index_template/" + name + "-events", """
                    {"index_patterns": ["%s-events*"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}
                    """.formatted(name));
            event();
            source.send("POST", "/" + name + "-events/_rollover", null);
            event();
        }
        return this;
    }

    private String template() {
        String mapping = """
                {%s "_routing": {"required": true}, "properties": {
                  "customer": %s,
                  "note": {"type": "text", "analyzer": "notes"},
                  "day": {"type": "date", "format": "%s-MM-dd"},
                  "items": {"type": "nested", "properties": {"sku": {"type": "keyword"}, "amount": {"type": "long"}}}}}
                """.formatted(
                        era == Era.TYPES_AND_STRINGS ? "\"_all\": {\"enabled\": true}, \"include_in_all\": true," : "",
                        era == Era.TYPES_AND_STRINGS
                                ? "{\"type\": \"string\", \"index\": \"not_analyzed\"}"
                                : "{\"type\": \"keyword\"}",
                        era == Era.DATA_STREAMS ? "yyyy" : "YYYY");
        return """
                {"%s": "%s-orders-*", "mappings": %s, "settings": {"number_of_shards": 3, "number_of_replicas": 0,
                  "analysis": {"analyzer": {"notes": {"tokenizer": "standard", "filter": [%s"lowercase"]}}}}}
                """.formatted(
                        era == Era.TYPES_AND_STRINGS ? "template" : "index_patterns",
                        name,
                        era == Era.DATA_STREAMS ? mapping : "{\"order\": " + mapping + "}",
                        era == Era.DATA_STREAMS ? "" : "\"standard\", ");
    }

    /** Writes, updates and deletes orders, and sometimes swaps the alias. It ends when the source refuses a write. */
    void work() {
        if (blocked) {
            return;
        }
        StringBuilder bulk = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            int id = random.nextInt(2 * ORDERS);
            bulk.append(action("index", id)).append(order(id));
            bulk.append(action("update", random.nextInt(ORDERS)));
            bulk.append("{\"doc\":{\"paid\":" + steps + "},\"doc_as_upsert\":true}\n");
            bulk.append(action("delete", random.nextInt(ORDERS)));
        }
        blocked = !write(name + "-orders", bulk) || (era == Era.DATA_STREAMS && !event());
        if (!blocked && ++steps % 5 == 0) {
            source.send("POST", "/_aliases", """
                    {"actions": [{"remove": {"index": "%2$s", "alias": "%1$s"}}, {"add": {"index": "%3$s", "alias": "%1$s"}}]}
                    """.formatted(name + "-orders", orders(current), orders(3 - current)));
            current = 3 - current;
        }
    }

    boolean wasBlocked() {
        return blocked;
    }

    private boolean event() {
        return write(
                name + "-events",
                "{\"create\":{}}\n{\"@timestamp\":\"2026-01-01T00:00:00Z\",\"step\":" + steps + "}\n");
    }

    /** False if a block refuses a part of it. */
    private boolean write(String index, CharSequence bulk) {
        String type = era == Era.DATA_STREAMS ? "" : "/order";
        List<JsonNode> errors = source.send("POST", "/" + index + type + "/_bulk", bulk.toString())
                .findValues("error");
        assertThat(errors).allMatch(error -> error.path("type").asText().equals("cluster_block_exception"));
        return errors.isEmpty();
    }

    private static String action(String action, int id) {
        return "{\"%s\":{\"_id\":\"o/%d é\",\"routing\":\"c%d\"}}\n".formatted(action, id, id % 7);
    }

    private String order(int id) {
        return """
                {"customer":"c%d","note":"%s \\"%d\\"","day":"%s","total":%d.10,"big":9007199254740993,\
                "items":[{"sku":"s%d","amount":1},{"sku":"s%d","amount":2}]}
                """.formatted(
                        id % 7,
                        id % 2 == 0 ? "Grüsse" : "none",
                        steps,
                        id % 3 == 0 ? "2019-12-31" : "2020-06-15",
                        id,
                        id % 5,
                        id % 4);
    }

    /** Compares all that the application reads, and writes to the target. */
    void assertMovedTo(Elastic target) {
        for (String index : List.of(orders(1), orders(2), name + "-of-c1")) {
            assertThat(differences(index, target))
                    .as("documents of " + index + " that differ")
                    .isEmpty();
            for (String query : QUERIES) {
                assertThat(count(target, index, query))
                        .as(index + ": " + query)
                        .isPositive()
                        .isEqualTo(count(source, index, query));
            }
        }
        String aliases = "/" + name + "-orders-*/_alias";
        assertThat(target.get(aliases)).isEqualTo(source.get(aliases));
        if (era == Era.DATA_STREAMS) {
            assertThat(differences(name + "-events", target))
                    .as("events that differ")
                    .isEmpty();
            assertThat(target.get("/_data_stream/" + name + "-events").findValuesAsText("index_name"))
                    .as("both backing indices in their order, and a new write index")
                    .satisfiesExactly(
                            first -> assertThat(first).endsWith("000001"),
                            second -> assertThat(second).endsWith("000002"),
                            last -> assertThat(last).startsWith(".ds-"));
            target.send("POST", "/" + name + "-events/_doc", "{\"@timestamp\":\"2026-01-02T00:00:00Z\"}");
        }
        target.send("PUT", "/" + name + "-orders/_doc/next?routing=c1", order(1));
        target.send("PUT", "/" + orders(3) + "/_doc/next?routing=c1", order(1));
        assertThat(target.get("/" + orders(3) + "/_mapping")
                        .findPath("items")
                        .path("type")
                        .asText())
                .as("the template applies to the next index")
                .isEqualTo("nested");
    }

    private List<String> differences(String index, Elastic target) {
        Map<String, JsonNode> expected = documents(source, index);
        Map<String, JsonNode> found = documents(target, index);
        Map<String, JsonNode> all = new TreeMap<>(found);
        all.putAll(expected);
        return all.keySet().stream()
                .filter(key -> !all.get(key).equals(found.get(key)) || !expected.containsKey(key))
                .limit(10)
                .map(key -> key + ": " + expected.get(key) + " on the source, " + found.get(key) + " on the target")
                .toList();
    }

    private static Map<String, JsonNode> documents(Elastic cluster, String index) {
        long count = cluster.count(index);
        Map<String, JsonNode> all = new TreeMap<>();
        for (JsonNode hit : cluster.get("/" + index + "/_search?version=true&size=" + MOST_HITS)
                .at("/hits/hits")) {
            all.put(
                    hit.path("_id").asText() + " with routing "
                            + hit.path("_routing").asText() + " in version " + hit.path("_version"),
                    hit.get("_source"));
        }
        assertThat((long) all.size())
                .as("distinct documents of " + index)
                .isPositive()
                .isEqualTo(count);
        return all;
    }

    private static long count(Elastic cluster, String index, String query) {
        return cluster.send("POST", "/" + index + "/_count", "{\"query\":" + query + "}")
                .path("count")
                .asLong(-1);
    }
}
