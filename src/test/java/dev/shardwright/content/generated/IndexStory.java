package dev.shardwright.content.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Indices of the spec, with a template that adds to them, documents, and changes by others. */
final class IndexStory extends Story {
    private static final List<String> NAMES = List.of("g-000001", "g-next");
    private static final String TEMPLATE = "/_index_template/generated";

    private final Set<String> deleted = new HashSet<>();
    private final IndexOracle oracle;
    private JsonNode before;
    private JsonNode specBefore;
    private ObjectNode lastApplied = spec.deepCopy();

    IndexStory(Server server, Vocabulary words) {
        super(server, words);
        oracle = new IndexOracle(server, deleted);
    }

    @Override
    void begin() {
        if (server.isReal()) {
            ObjectNode template = Server.json("{index_patterns: [g-*], template: {mappings: {properties:"
                    + " {all: {type: text}, other: {type: keyword}}}, settings: {number_of_replicas: 0}}}");
            ObjectNode more = template.deepCopy();
            for (int changes = words.below(6); changes > 0; changes--) {
                words.changeMappings(more.withObject("/template/mappings"));
            }
            words.change(more.withObject("/template/settings").putObject("index"), words.words("/dynamicSettings"));
            assertThat(other("PUT", TEMPLATE, more) || other("PUT", TEMPLATE, template))
                    .isTrue();
        }
        if (words.chance(50)) {
            other("PUT", "/" + NAMES.getFirst(), body(words.below(8)));
        }
    }

    private ObjectNode body(int changes) {
        ObjectNode body = Server.object();
        for (int i = 0; i < changes; i++) {
            words.changeIndex(body);
        }
        return body;
    }

    @Override
    void change() {
        specBefore = spec.deepCopy();
        ObjectNode indices = spec.withObjectProperty("indices");
        int kind = words.below(100);
        if (isStalled() && words.chance(75)) {
            retreat();
        } else if (indices.isEmpty() || kind < 6) {
            declare(indices, indices.isEmpty() ? NAMES.getFirst() : words.oneOf(NAMES));
        } else if (kind < 13) {
            moveAliases(indices);
        } else if (kind < 62) {
            words.changeIndex(indices.withObjectProperty(words.keyOf(indices)));
        } else if (kind < 64) {
            loseStatus();
        } else {
            changeByOthers(words.chance(85) ? words.keyOf(indices) : words.oneOf(NAMES));
        }
        deleted.removeIf(name -> !specBefore.path("indices").has(name));
        before = oracle.indices();
    }

    /** The user reverts the spec, or gives up a part of it. */
    private void retreat() {
        if (!spec.equals(lastApplied)) {
            spec = lastApplied.deepCopy();
            return;
        }
        String index = resource.status().problems().getFirst().object().substring("indices/".length());
        spec.withObjectProperty("indices").set(index, body(1));
    }

    private void declare(ObjectNode indices, String name) {
        if (indices.remove(name) == null) {
            indices.set(name, body(words.below(5)));
        }
    }

    /** Moves the aliases from one index to the next. */
    private void moveAliases(ObjectNode indices) {
        String from = words.keyOf(indices);
        String to = NAMES.get(1 - NAMES.indexOf(from));
        JsonNode aliases = indices.withObjectProperty(from).remove("aliases");
        ObjectNode moved = indices.withObjectProperty(to).putObject("aliases");
        if (aliases == null || words.chance(30)) {
            moved.putObject(words.oneOf(Vocabulary.ALIASES));
        } else {
            moved.setAll((ObjectNode) aliases);
        }
        if (words.chance(40)) {
            indices.remove(from);
        }
    }

    private void changeByOthers(String index) {
        int kind = words.below(100);
        String alias = words.oneOf(Vocabulary.ALIASES);
        if (kind < 4) {
            if (other("DELETE", "/" + index, null)) {
                deleted.add(index);
            }
        } else if (kind < 12) {
            other("POST", "/" + alias + "/_rollover", null);
        } else if (kind < 20) {
            other("DELETE", "/" + index + "/_alias/" + alias, null);
        } else if (kind < 45 && server.isReal() && before.has(index)) {
            other("POST", "/" + index + "/_doc?routing=1&timeout=5s", words.valueOf(words.words("/documents")));
        } else {
            changeParts(index, body(1));
        }
    }

    private void changeParts(String index, ObjectNode parts) {
        if (!parts.path("mappings").isEmpty()) {
            other("PUT", "/" + index + "/_mapping", parts.get("mappings"));
        }
        if (!parts.path("settings").isEmpty()) {
            other("PUT", "/" + index + "/_settings", parts.get("settings"));
        }
        parts.path("aliases").forEachEntry((alias, options) -> {
            ObjectNode request = Server.object();
            request.putArray("actions")
                    .addObject()
                    .set("add", ((ObjectNode) options).put("index", index).put("alias", alias));
            other("POST", "/_aliases", request);
        });
    }

    @Override
    boolean judge() {
        boolean isInEffect = oracle.judge(specBefore.path("indices"), spec.path("indices"), before, resource.status());
        if (isInEffect) {
            lastApplied = spec.deepCopy();
        }
        return isInEffect;
    }

    @Override
    void end() {
        String names = oracle.indices().propertyStream().map(Map.Entry::getKey).collect(Collectors.joining(","));
        if (!names.isEmpty()) {
            server.require("DELETE", "/" + names, null);
        }
        if (server.isReal()) {
            server.send("DELETE", TEMPLATE, null);
        }
    }
}
