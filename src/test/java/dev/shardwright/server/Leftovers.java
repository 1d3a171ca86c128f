package dev.shardwright.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.UrlText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes what tests have left on a server. What the distribution has created by itself stays. */
record Leftovers(ServerClient elastic) {
    /** The indices and data streams that have this text in their names. */
    void removeIndices(String part) {
        // Only a request with one of these settings alone gets past its block.
        indices(part).forEach((index, settings) -> Stream.of("metadata", "read_only")
                .filter(block -> settings.path("blocks").has(block))
                .forEach(block ->
                        elastic.send("PUT", "/" + index + "/_settings", "{\"index.blocks." + block + "\": null}")));
        elastic.get("/_data_stream/*?expand_wildcards=all").path("data_streams").forEach(stream -> {
            String name = stream.path("name").asText();
            if (name.contains(part) && !stream.path("system").asBoolean()) {
                remove("/_data_stream/" + name);
            }
        });
        indices(part).keySet().forEach(index -> remove("/" + UrlText.of(index)));
    }

    /** The settings of those that are no system indices. Unlike the API for indices, this works in spite of blocks. */
    private Map<String, JsonNode> indices(String part) {
        return elastic.get(
                        "/_cluster/state/metadata?filter_path=metadata.indices.*.system,metadata.indices.*.settings.index.blocks")
                .at("/metadata/indices")
                .propertyStream()
                .filter(index -> index.getKey().contains(part)
                        && !index.getValue().path("system").asBoolean())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, index -> index.getValue().at("/settings/index")));
    }

    /** Also settings, repositories, templates, pipelines, policies and logins. */
    void removeAll() {
        elastic.send("PUT", "/_cluster/settings", """
                {"persistent": {"cluster.blocks.*": null}, "transient": {"cluster.blocks.*": null}}""");
        // One request resets all of them, because some are valid only together.
        elastic.send("PUT", "/_cluster/settings", """
                {"persistent": {"*": null}, "transient": {"*": null}}""");
        elastic.get("/_snapshot/_status")
                .path("snapshots")
                .forEach(running ->
                        remove("/_snapshot/" + running.path("repository").asText() + "/"
                                + running.path("snapshot").asText()));
        removeIndices("");
        removeEach("/_snapshot");
        removeListed("/_index_template", "index_templates");
        removeListed("/_component_template", "component_templates");
        for (String path : List.of(
                "/_template",
                "/_ingest/pipeline",
                "/_ilm/policy",
                "/_security/user",
                "/_security/role_mapping",
                "/_security/role")) {
            removeEach(path);
        }
    }

    private void removeEach(String path) {
        ServerClient.Response all = elastic.exchange("GET", path, null);
        if (all.status() == 200) {
            all.json().forEachEntry((name, object) -> removeUnlessBuiltIn(path + "/" + name, object));
        }
    }

    private void removeListed(String path, String list) {
        elastic.get(path)
                .path(list)
                .forEach(object ->
                        removeUnlessBuiltIn(path + "/" + object.path("name").asText(), object));
    }

    private void removeUnlessBuiltIn(String path, JsonNode object) {
        boolean isBuiltIn = object.findValue("_reserved") != null
                || object.findValues("_meta").stream()
                        .anyMatch(meta -> meta.path("managed").asBoolean());
        if (!isBuiltIn) {
            remove(path);
        }
    }

    /** A snapshot or a restore that was just cancelled can still hold the object. */
    private void remove(String path) {
        await().dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> {
                    ServerClient.Response response = elastic.exchange("DELETE", path, null);
                    assertThat(response.status())
                            .as("DELETE %s gets %s", path, response)
                            .isIn(200, 404);
                });
    }
}
