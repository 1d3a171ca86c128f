package dev.shardwright.base.elasticsearch.layout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.migration.documents.plan.IndexTranslation;
import dev.shardwright.migration.documents.plan.NewIndexBody;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which entries of an old index a new one lacks. The old definitions have the form in which a server shows them. */
class IndexEntriesTest {
    private static final String DYNAMIC_TEXT = "{type: text, fields: {keyword: {type: keyword, ignore_above: 256}}}";

    private static ObjectNode json(String yaml) {
        return FakeContent.json(yaml.replace("TEXT", DYNAMIC_TEXT));
    }

    private static IndexEntries entries(String settings, String mappings, String... dropped) {
        return IndexEntries.of(
                new IndexDefinition("old", "", 1, json(mappings), json(settings), json("{}")), List.of(dropped));
    }

    /** For a server that shows the new mappings as they are declared. */
    private static String lacking(IndexEntries old, JsonNode declared) {
        ObjectNode stored = json("{}");
        stored.set(
                "mappings",
                DynamicFields.addedTo(declared.<ObjectNode>deepCopy().withObject("/mappings"), old.mappings()));
        return String.join(" ", old.lackingIn(declared, stored)).replace("mappings.", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {properties: {a: {type: text, fields: {raw: {type: keyword}}}}} | {dynamic: strict, properties: {a: {type: text}}} | properties.a.fields.raw
            {properties: {a: TEXT}}                                  | {properties: {a: {type: long}}}       | properties.a.fields.keyword
            {properties: {a: {type: alias, path: b}}}                | {dynamic: true}                       | properties.a
            {properties: {a: {type: keyword}}}                       | {dynamic: true}                       | properties.a
            {properties: {a: {type: long}}}                          | {dynamic: false}                      | properties.a
            {properties: {a: {type: long}}}                          | {dynamic: strict}                     | properties.a
            {properties: {a: {type: long}}}                          | {dynamic: runtime}                    | properties.a
            {properties: {a: {type: long, index: false}}}            | {}                                    | properties.a
            {properties: {a: {type: date}}}                          | {date_detection: false}               | properties.a
            {properties: {o: {properties: {a: {type: long}}}}}       | {properties: {o: {type: object, dynamic: false}}} | properties.o.properties.a
            {properties: {o: {properties: {a: {type: long}}}}}       | {properties: {o: {type: object, enabled: false}}} | properties.o.properties.a
            {properties: {o: {type: nested, properties: {a: {type: long}}}}} | {properties: {o: {properties: {a: {type: long}}}}} | properties.o.type
            {properties: {a: TEXT}}   | {dynamic_templates: [{t: {match_mapping_type: string, mapping: {type: keyword}}}]} | properties.a
            {properties: {a: {type: long}}} | {dynamic_templates: [{t: {match: 'b.*', match_pattern: regex, mapping: {}}}]} | properties.a
            {properties: {a: {type: keyword, copy_to: [b]}}}         | {properties: {a: {type: text}}}       | properties.a.copy_to
            {properties: {a: {type: text, analyzer: german}}}        | {properties: {a: {type: text}}}       | properties.a.analyzer
            {runtime: {a: {type: long, script: {source: x}}}}        | {dynamic: runtime}                    | runtime.a
            {properties: {v: {type: dense_vector, similarity: l2_norm}}} | {properties: {v: {type: dense_vector, element_type: byte}}} | properties.v.similarity
            {runtime: {a: {type: long}}}                             | {dynamic: true}                       | runtime.a
            {runtime: {a: {type: long}}, properties: {a: {type: ip}}} | {properties: {a: {type: ip}}}        | runtime.a
            {dynamic_templates: [{s: {match: s}}, {t: {match: t}}]}  | {dynamic_templates: [{t: {match: u}}]} | dynamic_templates.s
            {dynamic: strict, _routing: {required: true}}            | {}                                    | dynamic _routing.required
            {_meta: {version: 3, shardwright_owner: a/b}, _size: {enabled: true}} | {_meta: {shardwright_owner: a/c}} | _meta.version _size.enabled
            """)
    void lackingEntryIsNamedAndCanBeAddedOrDropped(String old, String next, String paths) {
        ObjectNode declared = json("mappings: " + next);
        assertThat(lacking(entries("{}", old), declared)).isEqualTo(paths);

        assertThat(lacking(entries("{}", old), entries("{}", old).addedTo(declared)))
                .isEmpty();
        assertThat(lacking(
                        entries("{}", old, ("mappings." + paths.replace(" ", " mappings.")).split(" ", -1)), declared))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {properties: {a: {type: keyword, ignore_above: 9}}}      | {properties: {a: {type: long}}}
            {properties: {a: {type: text, analyzer: german}}}        | {properties: {a: {type: text, analyzer: french}}}
            {properties: {a: {type: keyword, index: false}}}         | {properties: {a: {type: keyword, index: true}}}
            {dynamic: strict, properties: {o: {properties: {a: {type: ip}}}}} | {dynamic: false, properties: {o.a: {type: ip}}}
            {properties: {o: {properties: {a: {type: ip}}}}}         | {properties: {o: {type: flattened}}}
            {properties: {o: {type: object}}}                        | {dynamic: strict, properties: {o: {properties: {a: {type: ip}}}}}
            {runtime: {a: {type: ip, script: {source: x}}}}          | {properties: {a: {type: ip}}}
            {properties: {a: {type: ip}}}                            | {runtime: {a: {type: ip}}}
            {dynamic: 'true', properties: {a: TEXT, o: {properties: {b: {type: float}, c: {type: boolean}}}}} | {}
            {properties: {a: {type: date, format: MM/dd/yyyy, locale: ""}}} | {dynamic_date_formats: [MM/dd/yyyy]}
            {properties: {o: {dynamic: 'true', properties: {a: {type: long}}}}} | {dynamic: strict, properties: {o: {type: object, dynamic: true}}}
            {runtime: {a: {type: keyword}, o.b: {type: double}}}     | {dynamic: runtime}
            {properties: {o: {properties: {id: {type: keyword, copy_to: [id_all]}}}}} | {dynamic_templates: [{t: {path_match: [o.*], unmatch: x, mapping: {type: keyword, index: true, copy_to: '{name}_all'}}}]}
            {properties: {a: {type: long, index: false}}}            | {dynamic_templates: [{t: {match_mapping_type: '*', mapping: {type: '{dynamic_type}', index: 'false'}}}]}
            {properties: {a: {type: constant_keyword, value: x}}}    | {properties: {a: {type: constant_keyword}}}
            {properties: {a: {type: dense_vector, dims: 3, index_options: {type: int8_hnsw}}}} | {properties: {a: {type: dense_vector}}}
            {properties: {a: {type: semantic_text, inference_id: e, model_settings: {task_type: x}}}} | {properties: {a: {type: semantic_text, inference_id: f}}}
            {_field_names: {enabled: false}, properties: {a: {type: ip, boost: 2}}} | {properties: {a: {type: ip}}}
            {_data_stream_timestamp: {enabled: true}, properties: {"@timestamp": {type: date, ignore_malformed: false}}} | {properties: {"@timestamp": {type: date}}}
            {properties: {v: {type: dense_vector, index: true, similarity: cosine, index_options: {type: int8_hnsw}}}} | {properties: {v: {type: dense_vector, index: false}}}
            {properties: {v: {type: dense_vector, dims: 8, index_options: {type: int8_hnsw}}}} | {properties: {v: {type: dense_vector, dims: 8, element_type: byte}}}
            {properties: {v: {type: dense_vector, index: false}}}    | {properties: {v: {type: dense_vector, similarity: cosine}}}
            {subobjects: false, properties: {host.name: {type: keyword}}} | {subobjects: false, dynamic_templates: [{t: {match: host.*, mapping: {type: keyword}}}]}
            {_meta: {shardwright_copied_from: [first]}}              | {}
            """)
    void entryThatIsDeclaredOrComesBackIsNotLacking(String old, String next) {
        assertThat(lacking(entries("{}", old), json("mappings: " + next))).isEmpty();
    }

    @Test
    void nameWithDotsMovesIntoItsNestedObject() {
        IndexEntries old = entries("{}", "properties: {o: {type: nested, properties: {a: {type: ip}}}}");

        assertThat(old.addedTo(json("mappings: {properties: {o.a: {type: long}}}"))
                        .get("mappings"))
                .isEqualTo(json("properties: {o: {type: nested, properties: {a: {type: long}}}}"));
    }

    @Test
    void defaultOfTheServerCountsOnlyWithTheOldValue() {
        IndexEntries old = entries(
                "index.version.created: '9039001'",
                "properties: {v: {type: dense_vector, dims: 3, index: true, similarity: l2_norm}}");
        String shown = "mappings: {properties: {v: {type: dense_vector, dims: 3, index: true, similarity: cosine}}}";

        assertThat(old.lackingIn(json("mappings: {properties: {v: {type: dense_vector, dims: 3}}}"), json(shown)))
                .containsExactly("mappings.properties.v.similarity");
    }

    @Test
    void vectorThatAnEarlyVersionHasNotIndexedNeedsThatParameter() {
        String vector = "{properties: {v: {type: dense_vector, dims: 3}}}";
        IndexEntries old = entries("index.version.created: '8090299'", vector);
        ObjectNode declared = json("mappings: " + vector);

        assertThat(lacking(old, declared)).isEqualTo("properties.v.index");
        assertThat(old.addedTo(declared).at("/mappings/properties/v/index").toString())
                .isEqualTo("false");
    }

    @Test
    void onlyChosenSettingsCount() {
        IndexEntries old = entries("""
                index.uuid: u
                index.number_of_shards: '3'
                index.auto_expand_replicas: 0-1
                index.routing.allocation.require.disk: fast
                index.priority: '50'
                index.blocks.write: 'true'
                index.hidden: 'true'
                index.routing.allocation.exclude.shardwright_copy_to: new
                index.lifecycle.indexing_complete: 'true'
                index.max_adjacency_matrix_filters: '9'
                index.logsdb.sort_on_host_name: 'true'
                index.analysis.analyzer.changed.filter: [lowercase]
                index.sort.field: [a, b]
                index.sort.order: [asc, desc]
                index.lifecycle.name: month
                index.analysis.filter.short.type: length
                index.analysis.filter.short.max: '3'
                """, "{}");
        ObjectNode declared = json("settings: {sort.field: a, analysis: {analyzer: {changed: {type: simple}}}}");

        assertThat(lacking(old, declared))
                .isEqualTo("settings.index.analysis.filter.short settings.index.lifecycle.name");
        assertThat(old.addedTo(declared).get("settings").fieldNames())
                .toIterable()
                .contains(
                        "index.number_of_shards",
                        "index.routing.allocation.require.disk",
                        "index.analysis.filter.short.max")
                .doesNotContain("index.sort.order", "index.hidden", "index.max_adjacency_matrix_filters");
    }

    @ParameterizedTest
    @CsvSource({
        "routing_partition_size, 1, false",
        "routing_partition_size, 2, true",
        "max_result_window, 1000, true",
        "max_result_window, 50000, true"
    })
    void valueDecidesWhetherAUserHasChosenTheSetting(String setting, String value, boolean isChosen) {
        assertThat(lacking(entries("index.%s: '%s'".formatted(setting, value), "{}"), json("{}")))
                .isEqualTo(isChosen ? "settings.index." + setting : "");
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void logsdbThatChoosesItsIdsIsRefused(boolean routes, int refusals) {
        ObjectNode settings = json("{index.mode: logsdb, index.logsdb.route_on_sort_fields: '" + routes + "'}");
        IndexDefinition old = new IndexDefinition("old", "", 1, json("{}"), settings, json("{}"));

        assertThat(IndexTranslation.of(old, setting -> false).refusals()).hasSize(refusals);
        assertThat(NewIndexBody.of(new NewIndex("shop", "new", "{}"), json("{}"))
                        .duringCopy(old)
                        .refusals())
                .hasSize(refusals);
    }

    @Test
    void droppedPathCoversWhatIsBelowItAndNoLongerName() {
        String old = "properties: {a: {type: ip}, ab: {type: ip}, o: {properties: {x: {type: ip}, y: TEXT}}}";

        assertThat(lacking(entries("{}", old, "mappings.properties.a", "mappings.properties.o"), json("{}")))
                .isEqualTo("properties.ab");
        assertThat(lacking(entries("{}", old, "mappings.properties.*"), json("{}")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'{type: flattened}'", "'{properties: {b: {type: long}}}'"})
    void fieldThatCannotHaveMultiFieldsGetsNone(String field) {
        IndexEntries old = entries("{}", "properties: {a: {type: text, copy_to: [b], fields: {raw: {type: keyword}}}}");
        ObjectNode completed = old.addedTo(json("mappings: {properties: {a: " + field + "}}"));

        assertThat(completed.at("/mappings/properties/a")).isEqualTo(json(field));
        assertThat(lacking(old, completed)).isEqualTo("properties.a.copy_to properties.a.fields.raw");
    }
}
