package dev.shardwright.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Removes what tests have left on a server. What the distribution has created by itself stays. */
record Leftovers(ServerClient elastic) {
    /** The indices and data streams that have this text in their names. */
    void removeIndices(String part) {
        elastic.get("/_cluster/state/metadata?filter_path=metadata.indices.*.system,metadata.indices.*.state")
                .at("/metadata/indices")
                .forEachEntry((index, state) -> {
                    if (index.contains(part) && !state.path("system").asBoolean()) {
                        elastic.exchange("PUT", "/" + index + "/_settings", """
                                {"blocks.metadata": null, "blocks.read_only": null}""");
                    }
                });
        elastic.get("/_data_stream/*?expand_wildcards=all").path("data_streams").forEach(stream -> {
            String name = stream.path("name").asText();
            if (name.contains(part) && !stream.path("system").asBoolean()) {
                remove("/_data_stream/" + name);
            }
        });
        elastic.get("/_cluster/state/metadata?filter_path=metadata.indices.*.system,metadata.indices.*.state")
                .at("/metadata/indices")
                .forEachEntry((index, state) -> {
                    if (index.contains(part) && !state.path("system").asBoolean()) {
                        remove("/" + index);
                    }
                });
    }

    /** Also settings, repositories, templates, pipelines, policies and logins. */
    void removeAll() {
        elastic.send("PUT", "/_cluster/settings", """
                {"persistent": {"cluster.blocks.*": null}, "transient": {"cluster.blocks.*": null}}""");
        elastic.get("/_cluster/settings?flat_settings=true").forEachEntry((scope, settings) -> settings.fieldNames()
                .forEachRemaining(name ->
                        elastic.send("PUT", "/_cluster/settings", "{\"%s\": {\"%s\": null}}".formatted(scope, name))));
        removeIndices("");
        elastic.get("/_snapshot/_status")
                .path("snapshots")
                .forEach(running ->
                        remove("/_snapshot/" + running.path("repository").asText() + "/"
                                + running.path("snapshot").asText()));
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

    private void remove(String path) {
        ServerClient.Response response = elastic.exchange("DELETE", path, null);
        assertThat(response.status()).as("DELETE %s gets %s", path, response).isIn(200, 404);
    }
}
