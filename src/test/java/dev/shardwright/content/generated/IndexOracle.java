package dev.shardwright.content.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ClusterContentStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Judges the indices of a story after a step. */
final class IndexOracle {
    private final Server server;
    private final Set<String> deleted;
    private final MappingOracle mappings;
    private final Map<String, JsonNode> defaults = new HashMap<>();

    /** The last answers that have shown that a change is refused. The same request would be refused again. */
    private final Set<List<Object>> refused = new HashSet<>();

    /** @param deleted the indices that others have deleted while they were declared */
    IndexOracle(Server server, Set<String> deleted) {
        this.server = server;
        this.deleted = deleted;
        this.mappings = new MappingOracle(server);
    }

    JsonNode indices() {
        return server.get("/g-*?flat_settings=true&expand_wildcards=all");
    }

    /** Returns whether everything declared is in effect, or is left alone for a reason that the status names. */
    boolean judge(JsonNode specBefore, JsonNode spec, JsonNode before, ClusterContentStatus status) {
        JsonNode after = indices();
        before.forEachEntry(
                (name, old) -> assertThat(after.has(name)).as("%s exists", name).isTrue());
        AliasOracle aliases = new AliasOracle(specBefore, spec, before, after, status);
        aliases.assertRestIsUnchanged();
        boolean isAllInEffect = true;
        for (Map.Entry<String, JsonNode> index : after.properties()) {
            String name = index.getKey();
            assertThat(before.has(name) || spec.has(name))
                    .as("%s is declared", name)
                    .isTrue();
            assertThat(deleted).as("deleted indices").doesNotContain(name);
            JsonNode old = before.has(name) ? before.get(name) : index.getValue();
            boolean hasMappings = hasMappings(name, spec.path(name).path("mappings"), old, index.getValue());
            boolean hasSettings = hasSettings(name, spec.path(name).path("settings"), old, index.getValue());
            boolean hasOtherProblem = !hasMappings || !hasSettings || sparesDocuments(spec.path(name), after, status);
            boolean isInEffect = aliases.areInEffect(name, hasOtherProblem) && hasMappings && hasSettings;
            List<String> problems = Story.reasons(status.problems(), "indices/" + name);
            assertThat(problems.isEmpty())
                    .as("no problem of %s in %s", name, after)
                    .isEqualTo(isInEffect);
            if (hasMappings && hasSettings) {
                assertThat(problems).as(name).doesNotContain("NeedsNewIndex");
            }
            isAllInEffect &= isInEffect;
        }
        for (Map.Entry<String, JsonNode> index : spec.properties()) {
            if (!after.has(index.getKey())) {
                isAllInEffect &= mayBeAbsent(index.getKey(), index.getValue(), after, status);
            }
        }
        return isAllInEffect;
    }

    private boolean mayBeAbsent(String name, JsonNode body, JsonNode after, ClusterContentStatus status) {
        if (Story.reasons(status.warnings(), "indices/" + name).contains("IndexGone")) {
            boolean hasRolledOver = name.equals("g-000001")
                    && after.propertyStream().anyMatch(other -> other.getKey().startsWith("g-0"));
            assertThat(deleted.contains(name) || hasRolledOver)
                    .as("%s is gone", name)
                    .isTrue();
            return true;
        }
        ObjectNode request = Server.object();
        request.set("settings", body.has("settings") ? body.get("settings") : Server.object());
        if (server.isReal()) {
            request.set("mappings", MappingOracle.forCreation(body.path("mappings")));
        }
        if (!AliasOracle.isContradictory(status, name) && !sparesDocuments(body, after, status)) {
            assertRefused("/" + name + "?wait_for_active_shards=0", request, after);
        }
        return false;
    }

    /** Whether the status reports a held alias, and an index with documents has one of the aliases of this body. */
    private boolean sparesDocuments(JsonNode body, JsonNode after, ClusterContentStatus status) {
        return status.problems().stream().anyMatch(problem -> problem.reason().equals("ReindexNeeded"))
                && after.propertyStream()
                        .filter(index -> body.path("aliases").propertyStream().anyMatch(alias -> index.getValue()
                                .path("aliases")
                                .has(alias.getKey())))
                        .anyMatch(index -> server.get("/" + index.getKey() + "/_stats/indexing")
                                        .at("/_all/primaries/indexing/index_total")
                                        .asLong()
                                > 0);
    }

    private boolean hasMappings(String index, JsonNode declared, JsonNode before, JsonNode after) {
        JsonNode has = after.path("mappings");
        ObjectNode wanted = MappingOracle.overlay(before.path("mappings"), declared);
        if (mappings.isNormalForm(has, wanted) && MappingOracle.hasOrder(has, before.path("mappings"), declared)) {
            return true;
        }
        assertThat(has)
                .as("the mappings of %s are not %s, and so must be unchanged", index, wanted)
                .isEqualTo(before.path("mappings"));
        declared.path("runtime").forEachEntry((name, field) -> {
            if (field.isNull()) {
                wanted.withObjectProperty("runtime").putNull(name);
            }
        });
        assertRefused("/" + index + "/_mapping", wanted, has);
        return false;
    }

    private boolean hasSettings(String index, JsonNode declared, JsonNode before, JsonNode after) {
        Map<String, JsonNode> wanted = new TreeMap<>();
        flatten("", declared, wanted);
        ObjectNode restBefore = before.get("settings").deepCopy();
        ObjectNode rest = after.get("settings").deepCopy();
        assertThat(rest.remove(wanted.keySet()))
                .as("other settings of %s", index)
                .isEqualTo(restBefore.remove(wanted.keySet()));
        ObjectNode open = Server.object();
        wanted.forEach((key, value) -> {
            if (!hasSetting(index, key, value, after.get("settings").path(key))) {
                open.set(key, value);
            }
        });
        open.forEachEntry((key, value) ->
                assertRefused("/" + index + "/_settings", Server.object().set(key, value), after.get("settings")));
        return open.isEmpty();
    }

    private boolean hasSetting(String index, String key, JsonNode value, JsonNode stored) {
        boolean isAbsent = stored.isMissingNode() || stored.isNull();
        if (value.isNull()) {
            return isAbsent
                    || (key.matches("index.number_of_(shards|replicas)")
                            && stored.asText().equals("1"))
                    || (key.endsWith("_tier_preference") && stored.asText().equals("data_content"));
        }
        if (!isAbsent) {
            return plain(value).equals(plain(stored));
        }
        if (!server.isReal()) {
            return false;
        }
        JsonNode used = key.equals("index.number_of_routing_shards")
                ? server.get("/_cluster/state/metadata/" + index).findPath("routing_num_shards")
                : defaults.computeIfAbsent(
                        key, unused -> server.get("/" + index + "/_settings?include_defaults=true&flat_settings=true")
                                .findPath(key));
        return !used.isMissingNode() && plain(value).equals(plain(used));
    }

    /** The value of a setting without its notation. */
    static String plain(JsonNode value) {
        String text = value.isArray()
                ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
                : value.asText();
        return text.replaceFirst("^([0-9]+)\\.0$", "$1");
    }

    private static void flatten(String prefix, JsonNode settings, Map<String, JsonNode> flat) {
        settings.forEachEntry((key, value) -> {
            if (value.isObject()) {
                flatten(prefix + key + ".", value, flat);
            } else {
                flat.put("index." + (prefix + key).replaceFirst("^index\\.", ""), value);
            }
        });
    }

    private void assertRefused(String path, JsonNode change, JsonNode state) {
        if (refused.add(List.of(path, change, state))) {
            assertThat(server.send("PUT", path, change).isAccepted())
                    .as("the cluster accepts what the operator has not applied: PUT %s %s to %s", path, change, state)
                    .isFalse();
        }
    }
}
