package dev.shardwright.server.content;

import static dev.shardwright.content.generated.Server.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.content.ContentPasses;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.function.Executable;

/** Inputs that have gone wrong, or that random steps seldom reach. Each begins with a node without indices. */
final class KnownInputs {
    private final RealServer server;
    private final Map<String, String> records = new TreeMap<>();
    private ContentPasses content;

    KnownInputs(RealServer server) {
        this.server = server;
    }

    List<Executable> all() {
        Map<String, Runnable> inputs = new LinkedHashMap<>();
        inputs.put("null settings", this::nullSettingsStopNothing);
        inputs.put("null replicas", this::nullReplicasAreTheDefault);
        inputs.put("static settings", this::staticSettingsInAnotherNotationAreAdopted);
        inputs.put("new index needed", this::whatElasticsearchRefusesNeedsANewIndex);
        inputs.put("dynamic templates", this::aNewFieldKeepsTheDynamicTemplatesOfOthers);
        inputs.put("other parameters", this::aChangeKeepsWhatTheSpecDoesNotName);
        inputs.put("completed field", this::whatADocumentOrATemplateHasAddedToAFieldIsNoConflict);
        inputs.put("dotted names", this::dottedNamesReachNestedAndFlatObjects);
        inputs.put("ignored change", this::anIgnoredChangeIsAProblem);
        inputs.put("hidden alias", this::aHiddenAliasIsAddedAndChanged);
        inputs.put("next index", this::anAliasMovesToTheNextIndex);
        inputs.put("alias without write index", this::aChangedSpecMendsAnAliasWithoutAWriteIndex);
        inputs.put("alias of others", this::anAliasOfOthersKeepsItsWrites);
        inputs.put("higher number", this::aHigherNumberIsNoRollover);
        inputs.put("rollover", this::aRolloverIsNotUndone);
        inputs.put("missing privilege", this::anIndexWithoutAPrivilegeIsNotGone);
        inputs.put("drift check", this::theCheckForDriftReadsNoMappingsThatAreNotDeclared);
        inputs.put("earlier record", this::theRecordOfAnEarlierReleaseCausesNoChange);
        return inputs.entrySet().stream()
                .<Executable>map(input -> () -> run(input.getKey(), input.getValue()))
                .toList();
    }

    private void run(String name, Runnable input) {
        records.clear();
        content = server.resource("first", records);
        send("PUT", "/_index_template/k", "{index_patterns: [k-*], template: {settings: {number_of_replicas: 0}}}");
        try {
            input.run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(name + ": " + e.getMessage(), e);
        } finally {
            server.get("/k-*/_alias?expand_wildcards=all")
                    .fieldNames()
                    .forEachRemaining(index -> server.require("DELETE", "/" + index, null));
            server.require("DELETE", "/_index_template/k", null);
        }
    }

    private void nullSettingsStopNothing() {
        send("PUT", "/_index_template/k", "{index_patterns: [k-*], template: {settings: {codec: null}}}");
        ready("indices: {k-1: {settings: {refresh_interval: null}}, k-2: {mappings: {dynamic: false}}}");
    }

    private void nullReplicasAreTheDefault() {
        ready("indices: {k-1: {settings: {number_of_replicas: 0}}}");
        assertThat(ready("indices: {k-1: {settings: {number_of_replicas: null, number_of_shards: null}}}"))
                .hasSize(1);
        assertThat(index("k-1").at("/settings/index/number_of_replicas").asText())
                .isEqualTo("1");
    }

    private void staticSettingsInAnotherNotationAreAdopted() {
        send("PUT", "/k-1", """
                settings:
                  number_of_routing_shards: 4
                  similarity: {s: {type: BM25, k1: 1.0}}
                  analysis: {analyzer: {own: {type: standard, stopwords: "a,b"}}}""");
        ready("""
                indices:
                  k-1:
                    settings:
                      number_of_routing_shards: 4
                      codec: default
                      similarity: {s: {type: BM25, k1: 1}}
                      analysis: {analyzer: {own: {type: standard, stopwords: [a, b]}}}""");
    }

    private void whatElasticsearchRefusesNeedsANewIndex() {
        String first =
                "indices: {k-1: {mappings: {_source: {enabled: false}, properties: {name: {type: text}, o: {type: object}}}}}";
        ready(first);
        Map.of(
                        "settings: {number_of_shards: 2}", "index.number_of_shards is 1, and cannot become 2",
                        "settings: {codec: best_compression, refresh_interval: 9s}", "[[index.codec]]",
                        "mappings: {properties: {name: {type: long}}}",
                                "has the type text, and cannot get the type long",
                        "mappings: {properties: {name: {analyzer: simple}}}", "Cannot update parameter [analyzer]",
                        "mappings: {properties: {name.first: {type: text}}}", "name",
                        "mappings: {properties: {o: {type: nested}}}", "nested",
                        "mappings: {_source: {enabled: true}}", "_source.enabled cannot become true")
                .forEach((body, message) -> {
                    apply("indices: {k-1: {" + body + "}}", "NeedsNewIndex");
                    assertThat(content.ready().getMessage())
                            .contains(message, "copyFrom")
                            .doesNotContain("reopen");
                });
        assertThat(index("k-1").at("/settings/index/refresh_interval").asText()).isEqualTo("9s");
        ready(first);
    }

    private void aNewFieldKeepsTheDynamicTemplatesOfOthers() {
        send("PUT", "/_index_template/k", """
                index_patterns: [k-*]
                template: {mappings: {dynamic_templates: [{strings: {match_mapping_type: string, mapping: {type: keyword}}}]}}""");
        String spec =
                "indices: {k-1: {mappings: {dynamic_templates: [{own: {match: n_*, mapping: {type: %s}}}], properties: {%s}}}}";
        ready(spec.formatted("long", ""));
        assertThat(ready(spec.formatted("long", "added: {type: long}")))
                .singleElement()
                .asString()
                .doesNotContain("dynamic_templates");
        ready(spec.formatted("double", "added: {type: long}"));
        assertThat(index("k-1").at("/mappings/dynamic_templates").findValuesAsText("type"))
                .containsExactly("keyword", "double");
    }

    private void aChangeKeepsWhatTheSpecDoesNotName() {
        send("PUT", "/k-1", """
                mappings:
                  _meta: {team: {name: shop}}
                  _source: {excludes: [secret]}
                  runtime: {day: {type: date, format: yyyy-MM-dd}}
                  properties:
                    tag: {type: keyword, copy_to: all, ignore_above: 256, fields: {raw: {type: keyword, ignore_above: 9}}}
                aliases: {k: {filter: {term: {tag: a}}, search_routing: "1"}}""");
        ObjectNode expected = index("k-1").deepCopy();
        assertThat(ready("indices: {k-1: {mappings: {properties: {tag: {type: keyword}}}, aliases: {k: {}}}}"))
                .isEmpty();
        ready("""
                indices:
                  k-1:
                    mappings:
                      _meta: {team: {chat: room}}
                      _source: {includes: []}
                      runtime: {day: {type: date}}
                      properties: {tag: {type: keyword, ignore_above: 99, fields: {raw: {type: keyword}}}, added: {type: long}}
                    aliases: {k: {is_write_index: true}}""");
        expected.withObject("/mappings/_meta/team").put("chat", "room");
        expected.withObject("/mappings/properties/tag").put("ignore_above", 99);
        expected.withObject("/mappings/properties/added").put("type", "long");
        expected.withObject("/aliases/k").put("is_write_index", true);
        assertThat(index("k-1")).isEqualTo(expected);

        ready("indices: {k-1: {mappings: {properties: {tag: {copy_to: null}}}, aliases: {k: {filter: null}}}}");
        expected.withObject("/mappings/properties/tag").remove("copy_to");
        expected.withObject("/aliases/k").remove("filter");
        assertThat(index("k-1")).isEqualTo(expected);
    }

    private void whatADocumentOrATemplateHasAddedToAFieldIsNoConflict() {
        send("PUT", "/k-1", "mappings: {properties: {name: {type: text, analyzer: simple}}}");
        ready("indices: {k-1: {mappings: {properties: {name: {type: text, norms: false}, added: {type: long}}}}}");
        assertThat(index("k-1").at("/mappings/properties/name"))
                .isEqualTo(json("{type: text, analyzer: simple, norms: false}"));
        // Since 8.11, the first document can give a vector its dimensions.
        if (server.send("PUT", "/k-1/_mapping", json("properties: {vector: {type: dense_vector}}"))
                .isAccepted()) {
            send("POST", "/k-1/_doc", "vector: [1, 2, 3]");
            ready("indices: {k-1: {mappings: {properties: {vector: {type: dense_vector, meta: {model: small}}}}}}");
            assertThat(index("k-1").at("/mappings/properties/vector/dims").asInt())
                    .isEqualTo(3);
        }
    }

    private void dottedNamesReachNestedAndFlatObjects() {
        send("PUT", "/k-1", "mappings: {properties: {items: {type: nested, include_in_parent: true}}}");
        ready("indices: {k-1: {mappings: {properties: {items.name: {type: keyword}}}}}");
        assertThat(index("k-1").at("/mappings/properties/items"))
                .isEqualTo(json("{type: nested, include_in_parent: true, properties: {name: {type: keyword}}}"));
        // Objects without subobjects exist since 8.3.
        JsonNode flat = json("mappings: {subobjects: false, properties: {time: {type: long}}}");
        if (server.send("PUT", "/k-2", flat).isAccepted()) {
            ready(
                    "indices: {k-2: {mappings: {properties: {time.max: {type: long}, host: {properties: {ip: {type: ip}}}}}}}");
            assertThat(index("k-2").at("/mappings/properties").fieldNames())
                    .toIterable()
                    .containsOnly("time", "time.max", "host.ip");
        }
    }

    private void anIgnoredChangeIsAProblem() {
        ready("indices: {k-1: {mappings: {properties: {o: {type: object, dynamic: strict}}}}}");
        apply("indices: {k-1: {mappings: {properties: {o: {type: object, dynamic: null}}}}}", "NotInEffect");
        assertThat(content.ready().getMessage())
                .contains("accepted null for dynamic of the field o, and shows \"strict\"");
    }

    private void aHiddenAliasIsAddedAndChanged() {
        ready("indices: {k-1: {}, k-2: {}}");
        String spec = "indices: {k-1: {aliases: {k: %1$s}}, k-2: {aliases: {k: %1$s}}}";
        ready(spec.formatted("{is_hidden: true}"));
        ready(spec.formatted("{filter: {match_all: {}}}"));
        assertThat(aliases("k-2")).isEqualTo(json("k: {filter: {match_all: {}}, is_hidden: true}"));
        assertThat(ready(spec.formatted("{is_hidden: false}"))).hasSize(1);
    }

    private void anAliasMovesToTheNextIndex() {
        ready("indices: {k-1: {aliases: {k: {filter: {match_all: {}}}}}}");
        assertThat(ready("indices: {k-2: {aliases: {k: {}}}}")).hasSize(2);
        assertThat(aliases("k-1")).isEmpty();
        assertThat(aliases("k-2")).isEqualTo(json("k: {filter: {match_all: {}}}"));

        assertThat(ready("indices: {k-1: {aliases: {k: {is_write_index: true}}}}"))
                .as("and back")
                .hasSize(1);
        assertThat(aliases("k-2")).isEmpty();
    }

    private void aChangedSpecMendsAnAliasWithoutAWriteIndex() {
        ready("indices: {k-1: {aliases: {k: {}}}, k-2: {aliases: {k: {}}}}");
        ready("indices: {k-2: {aliases: {k: {}}}}");
        assertThat(content.status().warnings())
                .extracting(ContentFinding::reason)
                .containsExactly("NoWriteIndex");
        ready("indices: {k-2: {aliases: {k: {is_write_index: true}}}}");
        assertThat(send("POST", "/k/_doc", "{a: 1}").path("_index").asText()).isEqualTo("k-2");
    }

    private void anAliasOfOthersKeepsItsWrites() {
        send("PUT", "/k-theirs", "aliases: {k: {}}");
        content.edit(json("indices: {k-1: {aliases: {k: {}}}}")).settle();
        assertThat(content.ready().getReason()).isEqualTo("NameTaken");
        assertThat(send("POST", "/k/_doc", "{a: 1}").path("_index").asText()).isEqualTo("k-theirs");
    }

    private void aHigherNumberIsNoRollover() {
        server.resource("second", records)
                .edit(json("indices: {k-12: {aliases: {k: {}}}}"))
                .settle();
        send("PUT", "/k-year-2024", "aliases: {k-years: {is_write_index: true}}");
        ready("indices: {k-7: {aliases: {k: {}}}, k-year-2023: {aliases: {k-years: {}}}}");
        assertThat(server.get("/k,k-years/_alias").fieldNames())
                .toIterable()
                .containsOnly("k-7", "k-12", "k-year-2023", "k-year-2024");
    }

    private void aRolloverIsNotUndone() {
        String spec = "indices: {k-000001: {aliases: {k: {is_write_index: true%s}}}}";
        ready(spec.formatted(""));
        server.require("POST", "/k/_rollover", null);
        ready(spec.formatted(", search_routing: a"));
        assertThat(aliases("k-000001")).isEqualTo(json("k: {search_routing: a, is_write_index: false}"));

        server.require("DELETE", "/k-000001", null);
        records.clear();
        content = server.resource("first", records);
        assertThat(ready(spec.formatted(""))).isEmpty();
        assertThat(content.requests).doesNotContain("deletedIndices", "indicesWith");

        ready("indices: {k-new-000001: {aliases: {k: {is_write_index: true}}}}");
        assertThat(send("POST", "/k/_doc", "{a: 1}").path("_index").asText()).isEqualTo("k-new-000001");
    }

    private void anIndexWithoutAPrivilegeIsNotGone() {
        String spec = "indices: {k-1: {settings: {refresh_interval: 5s}}}";
        ready(spec);
        send("PUT", "/_security/role/k", "{cluster: [manage], indices: [{names: [other], privileges: [manage]}]}");
        send("PUT", "/_security/user/k", "{password: not-a-secret, roles: [k]}");
        try (HttpData limited = server.clientOf(new Authentication.Basic("k", "not-a-secret"))) {
            content = new ContentPasses("first", limited, limited.contentApi(), records, new HashMap<>());
            ready(spec);
            assertThat(content.status().warnings()).isEmpty();
        }
    }

    private void theCheckForDriftReadsNoMappingsThatAreNotDeclared() {
        ready("indices: {k-1: {settings: {refresh_interval: 5s}, aliases: {k: {}}}}");
        assertThat(content.requests)
                .containsExactly("openIndexSettings", "visibleAliasesOf", "indicesWithoutPrimaries");
        apply("indices: {k-2: {settings: {unknown: 1}}}", "ObjectRefused");
        assertThat(content.requests).containsExactly("indices", "createIndex", "indices");
    }

    private void theRecordOfAnEarlierReleaseCausesNoChange() {
        String spec =
                "indices: {k-000001: {mappings: {properties: {a: {type: text, index: true}}}, aliases: {k: {is_write_index: true}}}}";
        ready(spec);
        server.require("POST", "/k/_rollover", null);
        records.replaceAll((name, text) -> {
            ObjectNode record = json(text);
            record.set(
                    "entries",
                    json("indices/k-000001: {spec: '545aa230acb9', answer: '1414cb2a9219', seen: [alias k]}"));
            return record.toString();
        });
        assertThat(ready(spec)).isEmpty();
    }

    /** Applies a spec, and returns the changes in the cluster. */
    private List<String> ready(String spec) {
        return apply(spec, "Applied");
    }

    private List<String> apply(String spec, String reason) {
        List<String> writes = content.edit(json(spec).put("existing", "Adopt")).settle();
        assertThat(content.ready().getReason())
                .as("%s: %s", spec, content.ready().getMessage())
                .isEqualTo(reason);
        assertThat(content.pass()).as("a second pass").isEmpty();
        return writes.stream()
                .filter(write -> !write.matches("(record|status|event) .*"))
                .toList();
    }

    private JsonNode index(String name) {
        return server.get("/" + name).get(name);
    }

    private JsonNode aliases(String index) {
        return index(index).get("aliases");
    }

    private JsonNode send(String method, String path, String yaml) {
        return server.require(method, path, json(yaml));
    }
}
