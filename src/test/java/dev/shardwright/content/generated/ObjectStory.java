package dev.shardwright.content.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Objects of one kind, and cluster settings. An object is in effect if it looks like a twin that the test has created from
 * the same body.
 */
final class ObjectStory extends Story {
    static final Map<String, String> PATHS = new TreeMap<>(Map.of(
            "ingestPipelines", "/_ingest/pipeline/",
            "componentTemplates", "/_component_template/",
            "indexTemplates", "/_index_template/",
            "lifecyclePolicies", "/_ilm/policy/",
            "roles", "/_security/role/",
            "roleMappings", "/_security/role_mapping/"));

    private static final List<String> NAMES = List.of("g-one", "g-two");
    private static final String TWIN = "g-twin";
    private static final String SETTINGS = "clusterSettings";

    private final String kind;
    private final Map<String, JsonNode> twins;
    private final Map<String, JsonNode> before = new HashMap<>();
    private JsonNode settingsBefore;
    private JsonNode specBefore;

    /** @param twins the stored forms of bodies, which all stories share */
    ObjectStory(Server server, Vocabulary words, long number, Map<String, JsonNode> twins) {
        super(server, words);
        this.kind = List.copyOf(PATHS.keySet()).get(Math.floorMod(number, PATHS.size()));
        this.twins = twins;
    }

    @Override
    void begin() {
        other("PUT", PATHS.get(kind) + NAMES.getLast(), request(first(NAMES.getLast())));
    }

    private ObjectNode first(String name) {
        ObjectNode body = Server.object();
        words.words("/objects/" + kind).forEachEntry((key, values) -> body.set(key, values.get(0)));
        return Server.json(body.toString().replace("NAME", name));
    }

    private ObjectNode changed(String name, JsonNode body) {
        ObjectNode next = body.isObject() ? body.deepCopy() : first(name);
        String key = words.keyOf(words.words("/objects/" + kind));
        next.set(key, words.valueOf(words.words("/objects/" + kind + "/" + key)));
        return Server.json(next.toString().replace("NAME", name));
    }

    @Override
    void change() {
        specBefore = spec.deepCopy();
        String name = words.oneOf(NAMES);
        ObjectNode objects = spec.withObjectProperty(kind);
        ObjectNode setting = Server.object();
        switch (words.below(10)) {
            case 0, 1 -> words.change(spec.withObjectProperty(SETTINGS), words.words("/" + SETTINGS));
            case 2 -> {
                words.change(setting.putObject("persistent"), words.words("/" + SETTINGS));
                other("PUT", "/_cluster/settings", setting);
            }
            case 3, 4 -> other("PUT", PATHS.get(kind) + name, request(changed(name, objects.path(name))));
            case 5 -> other("DELETE", PATHS.get(kind) + name, null);
            case 6 -> objects.remove(name);
            default -> objects.set(name, changed(name, objects.path(name)));
        }
        NAMES.forEach(any -> before.put(any, stored(any)));
        settingsBefore = settings();
    }

    @Override
    boolean judge() {
        boolean isInEffect = true;
        for (String name : NAMES) {
            JsonNode body = spec.path(kind).path(name);
            JsonNode wanted = body.isObject() ? twin(name, body) : MissingNode.getInstance();
            assertThat(stored(name)).as(name).isEqualTo(wanted.isObject() ? wanted : before.get(name));
            isInEffect &= wanted.isObject() || !body.isObject();
        }
        JsonNode has = settings();
        words.words("/" + SETTINGS).fieldNames().forEachRemaining(key -> {
            JsonNode wanted = spec.path(SETTINGS).path(key);
            if (wanted.isMissingNode() && !specBefore.path(SETTINGS).has(key)) {
                assertThat(has.path(key)).as(key).isEqualTo(settingsBefore.path(key));
            } else if (wanted.isMissingNode() || wanted.isNull()) {
                assertThat(has.has(key)).as("%s is set", key).isFalse();
            } else {
                assertThat(has.has(key)).as("%s is set", key).isTrue();
                assertThat(IndexOracle.plain(has.get(key))).as(key).isEqualTo(IndexOracle.plain(wanted));
            }
        });
        return isInEffect;
    }

    /** How the cluster stores a body; missing if it refuses it. A null in place of the metadata is none. */
    private JsonNode twin(String name, JsonNode body) {
        ObjectNode plain = Server.json(body.toString().replace(name, TWIN));
        plain.properties().removeIf(field -> field.getValue().isNull());
        JsonNode twin = twins.computeIfAbsent(kind + plain, unused -> {
            server.send("PUT", PATHS.get(kind) + TWIN, request(plain));
            JsonNode stored = stored(TWIN);
            server.send("DELETE", PATHS.get(kind) + TWIN, null);
            return stored;
        });
        return twin.isObject() ? Server.json(twin.toString().replace(TWIN, name)) : twin;
    }

    private JsonNode request(ObjectNode body) {
        return kind.equals("lifecyclePolicies") ? Server.object().set("policy", body) : body;
    }

    /** The stored object without the dates and the marks of the operator; a missing node if it does not exist. */
    private JsonNode stored(String name) {
        Server.Answer answer = server.send("GET", PATHS.get(kind) + name, null);
        assertThat(answer.status()).as(answer.toString()).isIn(200, 404);
        if (!answer.isAccepted()) {
            return MissingNode.getInstance();
        }
        ObjectNode object = (ObjectNode)
                switch (kind) {
                    case "componentTemplates" -> answer.body().findValue("component_template");
                    case "indexTemplates" -> answer.body().findValue("index_template");
                    case "lifecyclePolicies" -> answer.body().get(name).get("policy");
                    default -> answer.body().get(name);
                };
        object.properties().removeIf(field -> field.getKey().matches("(created|modified)_date.*"));
        object.withObjectProperty(kind.startsWith("role") ? "metadata" : "_meta")
                .properties()
                .removeIf(field -> field.getKey().startsWith("shardwright_"));
        return Server.json(object.toString());
    }

    private JsonNode settings() {
        return server.get("/_cluster/settings?flat_settings=true").get("persistent");
    }

    @Override
    void end() {
        NAMES.forEach(name -> server.send("DELETE", PATHS.get(kind) + name, null));
        ObjectNode reset = Server.object();
        words.words("/" + SETTINGS).fieldNames().forEachRemaining(reset.putObject("persistent")::putNull);
        server.require("PUT", "/_cluster/settings", reset);
    }
}
