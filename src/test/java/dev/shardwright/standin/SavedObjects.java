package dev.shardwright.standin;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Connectors in the index of saved objects. The index is named after the version that created it. It has the alias
 * {@code .kibana}, and one more alias for each version that has migrated it.
 */
final class SavedObjects {
    private static final String ALIAS = ".kibana";
    private static final String TYPE = "action";

    private final Elasticsearch elasticsearch;
    private final Version version;
    private final Encryption encryption;

    /** A connector as it is stored. */
    record Connector(String id, String type, String name, String secrets) {}

    SavedObjects(Elasticsearch elasticsearch, Version version, Encryption encryption) {
        this.elasticsearch = elasticsearch;
        this.version = version;
        this.encryption = encryption;
    }

    /**
     * Creates the index, or migrates the index of an older version. Kibana exits if a newer version has used it, or one that is
     * too old.
     */
    void migrate() throws IOException {
        String own = ALIAS + "_" + version;
        Optional<Map.Entry<String, JsonNode>> current = good(elasticsearch.send("GET", "/" + ALIAS + "*/_alias", null))
                .propertyStream()
                .filter(index -> index.getValue().path("aliases").has(ALIAS))
                .findFirst();
        if (current.isEmpty()) {
            create(own);
            return;
        }
        TreeSet<Version> versions = new TreeSet<>();
        current.get().getValue().path("aliases").fieldNames().forEachRemaining(alias -> {
            if (alias.startsWith(ALIAS + "_")) {
                versions.add(Version.parse(alias.substring(ALIAS.length() + 1)));
            }
        });
        if (versions.last().compareTo(version) > 0) {
            throw new Fatal(
                    1,
                    "Unable to complete saved object migrations for the [" + ALIAS + "] index: The " + ALIAS
                            + " alias is pointing to a newer version of Kibana: v" + versions.last());
        }
        if (version.isAtLeast(9, 0) && !versions.last().isAtLeast(8, 18)) {
            throw new Fatal(
                    1,
                    "Kibana " + versions.last()
                            + " deployment detected. Please upgrade to Kibana 8.18.0 or newer before"
                            + " upgrading to 9.x series.");
        }
        if (!versions.contains(version)) {
            Map<String, String> alias = Map.of("index", current.get().getKey(), "alias", own);
            good(elasticsearch.send("POST", "/_aliases", Map.of("actions", List.of(Map.of("add", alias)))));
        }
    }

    private void create(String own) throws IOException {
        Elasticsearch.Answer made = elasticsearch.send(
                "PUT",
                "/" + own + "_001",
                Map.of(
                        "settings", Map.of("number_of_shards", 1, "auto_expand_replicas", "0-1"),
                        "mappings", Map.of("dynamic", false, "properties", Map.of("type", Map.of("type", "keyword"))),
                        "aliases", Map.of(ALIAS, Map.of(), own, Map.of())));
        // Another replica may have been faster.
        if (!made.error().startsWith("resource_already_exists_exception")) {
            good(made);
        }
    }

    Connector create(String type, String name, JsonNode secrets) throws IOException {
        String id = UUID.randomUUID().toString();
        Connector connector = new Connector(id, type, name, encryption.encrypt(id, secrets.toString()));
        good(elasticsearch.send(
                "PUT",
                "/" + ALIAS + "/_create/" + TYPE + ":" + id + "?refresh=wait_for",
                Map.of(
                        "type",
                        TYPE,
                        TYPE,
                        Map.of("actionTypeId", type, "name", name, "secrets", connector.secrets()))));
        return connector;
    }

    List<Connector> connectors() throws IOException {
        JsonNode found = good(elasticsearch.send(
                "POST", "/" + ALIAS + "/_search", Map.of("size", 1000, "query", Map.of("term", Map.of("type", TYPE)))));
        return found.path("hits")
                .path("hits")
                .valueStream()
                .map(SavedObjects::connector)
                .toList();
    }

    Optional<Connector> find(String id) throws IOException {
        Elasticsearch.Answer answer = elasticsearch.send("GET", "/" + ALIAS + "/_doc/" + TYPE + ":" + id, null);
        return answer.status() == 404 ? Optional.empty() : Optional.of(connector(good(answer)));
    }

    /** The connector's secrets, if one of the keys of this Kibana decrypts them. */
    Optional<String> secrets(Connector connector) {
        return encryption.decrypt(connector.id(), connector.secrets());
    }

    private static Connector connector(JsonNode document) {
        JsonNode source = document.path("_source").path(TYPE);
        return new Connector(
                document.path("_id").asText().substring(TYPE.length() + 1),
                source.path("actionTypeId").asText(),
                source.path("name").asText(),
                source.path("secrets").asText());
    }

    private static JsonNode good(Elasticsearch.Answer answer) throws IOException {
        if (!answer.isGood()) {
            throw new IOException(answer.error());
        }
        return answer.body();
    }
}
