package dev.shardwright.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives a cluster the indices that it has after a year with the official image. Every index has a replica if there is
 * a node for one, so that clusters of all sizes stay green.
 */
public class IndicesInUse {
    /** A data stream with a backing index that ILM has shrunk. */
    public static final String STREAM = "events";

    public static final String SHRUNK = "shrink-ab12-events";
    public static final String CLOSED = "archive-2025";
    public static final String HIDDEN = "history";

    /** Its block makes requests for the settings, aliases or statistics of all indices fail. */
    public static final String LOCKED = "locked";

    /** The data streams that the official image creates by itself. */
    public static final List<String> OWN_STREAMS = List.of(".logs-deprecation.elasticsearch-default", "ilm-history-7");

    /** The number of documents in each index. */
    public static final int DOCUMENTS = 5;

    private static final String COPIES = "\"index.auto_expand_replicas\": \"0-1\"";
    private static final String TIMESTAMP = "\"mappings\": {\"properties\": {\"@timestamp\": {\"type\": \"date\"}}}";

    /** In milliseconds, the only format that the template of ilm-history accepts. */
    private static final long TIME = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    private final ElasticRequests api;
    private final BiConsumer<String, BooleanSupplier> wait;

    /** @param wait waits for a condition with this name, which can throw an exception meanwhile */
    protected IndicesInUse(ElasticRequests api, BiConsumer<String, BooleanSupplier> wait) {
        this.api = api;
        this.wait = wait;
    }

    /** Shrunk, hidden, closed, blocked and system indices, and data streams. */
    protected final void createAll(boolean hasTestPlugin) {
        api.send("PUT", "/_security/role/shop", "{\"cluster\": [\"monitor\"]}");
        if (hasTestPlugin) {
            api.send("PUT", "/_test/geoip", null);
        }
        streams();
        shrinkIntoStream();
        index(HIDDEN, "{\"settings\": {\"index.hidden\": true, %s}, \"aliases\": {\"past\": {}}}");
        index(CLOSED, "{\"settings\": {%s}, \"aliases\": {\"archive\": {}}}");
        index(LOCKED, "{\"settings\": {%s}}");
        awaitCopies();
        api.send("PUT", "/" + LOCKED + "/_block/metadata", null);
        api.send("POST", "/" + CLOSED + "/_close", null);
        awaitCopies();
    }

    protected final void streams() {
        // The names, priorities and formats are those of the official image. No template can override the first.
        builtInTemplate("ilm-history-7", "ilm-history-7*", Integer.MAX_VALUE, "epoch_millis");
        builtInTemplate(
                ".deprecation-indexing-template",
                ".logs-deprecation.*",
                1000,
                "strict_date_optional_time||epoch_millis");
        OWN_STREAMS.forEach(this::write);
        api.send("PUT", "/_index_template/in-use-" + STREAM, """
                {"index_patterns": ["%s"], "priority": 4711, "data_stream": {}, "template": {"settings": {%s}}}
                """.formatted(STREAM, COPIES));
        write(STREAM);
    }

    /** The test image has none of these templates, and the official 7.17 has ilm-history-5 in place of the first. */
    private void builtInTemplate(String name, String pattern, int priority, String timeFormat) {
        if (api.get("/_index_template?filter_path=index_templates.name")
                .findValuesAsText("name")
                .contains(name)) {
            return;
        }
        api.send("PUT", "/_index_template/" + name, """
                {"index_patterns": ["%s"], "priority": %d, "data_stream": {"hidden": true}, "allow_auto_create": true,
                 "template": {"settings": {%s},
                   "mappings": {"dynamic": false, "properties": {"@timestamp": {"type": "date", "format": "%s"}}}}}
                """.formatted(pattern, priority, COPIES, timeFormat));
    }

    private void index(String name, String definition) {
        api.send("PUT", "/" + name, definition.formatted(COPIES));
        write(name);
    }

    private void write(String target) {
        String documents = IntStream.range(0, DOCUMENTS)
                .mapToObj(i -> "{\"create\":{}}\n{\"@timestamp\":" + TIME + ",\"n\":" + i + "}\n")
                .collect(Collectors.joining());
        JsonNode answer = api.send("POST", "/" + target + "/_bulk?refresh=true", documents);
        assertThat(answer.path("errors").asBoolean(true)).as(answer.toString()).isFalse();
    }

    /** The steps of ILM, which leave a setting with the value null in the new index. */
    private void shrinkIntoStream() {
        String node = api.get("/" + STREAM + "/_search_shards").at("/shards/0").findValues("node").stream()
                .filter(JsonNode::isTextual)
                .findFirst()
                .orElseThrow()
                .asText();
        api.send("PUT", "/unshrunk", """
                {"settings": {"number_of_shards": 2, "number_of_replicas": 0, "index.routing.allocation.require._id": "%s"}, %s}
                """.formatted(node, TIMESTAMP));
        write("unshrunk");
        api.send("PUT", "/unshrunk/_settings", "{\"index.blocks.write\": true}");
        api.send("POST", "/unshrunk/_shrink/" + SHRUNK, """
                {"settings": {"number_of_shards": 1, "index.routing.allocation.require._id": null, %s}}
                """.formatted(COPIES));
        awaitCopies();
        api.send("POST", "/_data_stream/_modify", """
                {"actions": [{"add_backing_index": {"data_stream": "%s", "index": "%s"}}]}
                """.formatted(STREAM, SHRUNK));
        api.send("DELETE", "/unshrunk", null);
    }

    protected final void awaitCopies() {
        String health = "/_cluster/health?wait_for_status=green&wait_for_no_initializing_shards=true&timeout=3s";
        wait.accept(
                "every copy of the indices in use",
                () -> !api.get(health).path("timed_out").asBoolean(true));
    }
}
