package dev.shardwright.e2e.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives a cluster the indices that it has after a year with the official image. Every index has a replica if there is
 * a node for one, so that clusters of all sizes stay green.
 */
public final class ClusterInUse {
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

    /** Only its downloader can create the index of the geoip databases, unless the test plugin does. */
    public static final boolean HAS_GEOIP = ElasticsearchImage.IN_USE != ElasticsearchImage.MODULES;

    private static final String COPIES = "\"index.auto_expand_replicas\": \"0-1\"";
    private static final String TIMESTAMP = "\"mappings\": {\"properties\": {\"@timestamp\": {\"type\": \"date\"}}}";

    /** In milliseconds, the only format that the template of ilm-history accepts. */
    private static final long TIME = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    private static final Duration SOON = Duration.ofMinutes(3);

    private final Elastic api;

    private ClusterInUse(Elastic api) {
        this.api = api;
    }

    /** Shrunk, hidden, closed, blocked and system indices, and data streams. A second call changes nothing. */
    public static ClusterInUse fill(Cluster cluster) {
        ClusterInUse used = new ClusterInUse(cluster.elastic());
        if (!used.indices().has(CLOSED)) {
            used.systemIndices();
            used.streams();
            used.shrinkIntoStream();
            used.index(HIDDEN, "{\"settings\": {\"index.hidden\": true, %s}, \"aliases\": {\"past\": {}}}");
            used.index(CLOSED, "{\"settings\": {%s}, \"aliases\": {\"archive\": {}}}");
            used.index(LOCKED, "{\"settings\": {%s}}");
            used.awaitCopies();
            used.api.send("PUT", "/" + LOCKED + "/_block/metadata", null);
            used.api.send("POST", "/" + CLOSED + "/_close", null);
            used.awaitCopies();
        }
        return used;
    }

    /** Creates only data streams, as a cluster for logs has them. */
    public static void fillWithStreams(Cluster cluster) {
        ClusterInUse used = new ClusterInUse(cluster.elastic());
        used.streams();
        used.awaitCopies();
    }

    /** Asserts that all indices are there with their documents, aliases and states. */
    public void verify() {
        api.close(); // the change may have replaced the authority or the password
        JsonNode indices = indices();
        assertThat(indices.fieldNames()).toIterable().contains(".security-7", SHRUNK, LOCKED);
        assertThat(indices.has(".geoip_databases")).as("the geoip databases").isEqualTo(HAS_GEOIP);
        assertThat(api.count(STREAM)).as("documents of the data stream").isEqualTo(2 * DOCUMENTS);
        assertThat(api.count("past")).as("documents of the hidden index").isEqualTo(DOCUMENTS);
        // The official image adds documents of its own to these.
        OWN_STREAMS.forEach(name -> assertThat(api.count(name)).as(name).isGreaterThanOrEqualTo(DOCUMENTS));
        assertThat(api.get("/_security/role/shop").has("shop")).as("the role").isTrue();
        assertThat(indices.path(CLOSED).path("state").asText()).isEqualTo("close");
        api.send("POST", "/" + CLOSED + "/_open", null);
        awaitCopies();
        assertThat(api.count("archive")).as("documents of the closed index").isEqualTo(DOCUMENTS);
        api.send("POST", "/" + CLOSED + "/_close", null);
        awaitCopies();
    }

    private JsonNode indices() {
        return api.get("/_cluster/state/metadata?filter_path=metadata.indices.*.state")
                .at("/metadata/indices");
    }

    private void systemIndices() {
        api.send("PUT", "/_security/role/shop", "{\"cluster\": [\"monitor\"]}");
        if (!ElasticsearchImage.hasRealModules()) {
            api.send("PUT", "/_test/geoip", null);
        } else if (ElasticsearchImage.isOfficial()) {
            // The official image downloads its databases into this index.
            api.send("PUT", "/_ingest/pipeline/places", "{\"processors\": [{\"geoip\": {\"field\": \"ip\"}}]}");
            Waiting.until("the geoip databases", SOON, () -> "the nodes must reach geoip.elastic.co", () -> indices()
                    .has(".geoip_databases"));
        }
    }

    private void streams() {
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

    private void awaitCopies() {
        String health = "/_cluster/health?wait_for_status=green&wait_for_no_initializing_shards=true&timeout=3s";
        Waiting.until("every copy of the indices in use", SOON, () -> "", () -> !api.get(health)
                .path("timed_out")
                .asBoolean(true));
    }
}
