package dev.shardwright.migration.documents.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.util.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexTranslationTest {
    private static final String ES_2 = "2040699";
    private static final String ES_5 = "5050299";
    private static final String ES_6 = "6082399";
    private static final String ES_7 = "7172999";
    private static final String OPENSEARCH = "135249827";

    @Test
    void anOrdinaryIndexStaysAsItIs() {
        String mappings = """
                {'_routing': {'required': true}, '_meta': {'boost': 2, '_all': 1}, 'dynamic': 'false', 'properties': {
                  'boost': {'type': 'long'}, 'format': {'type': 'keyword'},
                  'type': {'properties': {'include_in_all': {'type': 'text', 'fielddata': true}}},
                  'week': {'type': 'date', 'format': 'YYYY-ww'}}}""";
        String settings = """
                {'index.number_of_shards': '3', 'index.sort.field': ['a', 'b'], 'index.codec': 'best_compression',
                 'index.max_result_window': '50000', 'index.routing.allocation.include._tier_preference': 'data_hot',
                 'index.of_a_plugin': 'x'}""";

        IndexTranslation copy = of(ES_7, mappings, settings);

        assertThat(copy.mappings()).isEqualTo(json(mappings));
        assertThat(copy.settings()).isEqualTo(json(settings));
        assertThat(copy.tracksChanges()).isTrue();
        assertThat(copy.refusals()).isEmpty();
        assertThat(copy.remarks()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"7172999, false", "8100499, false", "8500003, ''", OPENSEARCH + ", ''"})
    void vectorsThatAnEarlyVersionHasNotIndexedStaySo(String created, String index) {
        IndexTranslation copy = of(created, """
                {'dynamic_templates': [{'all': {'match': 'v*', 'mapping': {'type': 'dense_vector', 'dims': 2}}}],
                 'properties': {'o': {'properties': {'plain': {'type': 'dense_vector', 'dims': 2}}},
                   'searched': {'type': 'dense_vector', 'dims': 2, 'index': true, 'similarity': 'cosine'}}}""", "{}");

        assertThat(copy.mappings().at("/properties/o/properties/plain/index").asText())
                .isEqualTo(index);
        assertThat(copy.mappings().at("/dynamic_templates/0/all/mapping/index").asText())
                .isEqualTo(index);
        assertThat(copy.mappings().at("/properties/searched/index").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"8512000, 1", "8521000, 1", "8524000, 0", "9039001, 0"})
    void semanticTextWithItsEmbeddingsInTheDocumentsIsRefused(String created, int refusals) {
        assertThat(of(created, "{'properties': {'o': {'properties': {'body': {'type': 'semantic_text'}}}}}", "{}")
                        .refusals())
                .hasSize(refusals)
                .allMatch(text -> text.contains("embeddings of o.body") && text.contains("Snapshots"));
        assertThat(of(created, "{'properties': {'body': {'type': 'text'}}}", "{}")
                        .refusals())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"mapping.pattern_text.disable_templating", "downsample.origin.name", "rollup.source.uuid", "source_only"
    })
    void privateSettingIsNotCopied(String setting) {
        assertThat(of("9039001", "{}", "{'index." + setting + "': 'true'}").settings())
                .isEmpty();
    }

    @Test
    void theOnlyTypeWithDocumentsBecomesTheMapping() {
        IndexTranslation copy = of(ES_5, """
                {'_default_': {'properties': {'later': {'type': 'long'}}}, 'unused': {'_source': {'enabled': false}},
                 'order': {'include_in_all': false, '_field_names': {'enabled': false}, 'properties': {
                   'a': {'type': 'text', 'include_in_all': true, 'copy_to': ['_all', 'b']}}}}""", "{}", "order");

        assertThat(copy.mappings()).isEqualTo(json("{'properties': {'a': {'type': 'text', 'copy_to': ['b']}}}"));
        assertThat(copy.refusals()).isEmpty();
        assertThat(copy.tracksChanges()).isFalse();
        assertThat(copy.remarks())
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("Index a: ").contains("_doc in place of order"),
                        text -> assertThat(text).contains("type unused has no documents"),
                        text -> assertThat(text).contains("no field _all"));
    }

    @Test
    void anIndexWithoutDocumentsKeepsItsDefaults() {
        IndexDefinition empty = layout(ES_6, "{'_default_': {'dynamic': 'strict'}}", "{}", Optional.of(List.of()));

        assertThat(IndexTranslation.of(empty, setting -> false).mappings()).isEqualTo(json("{'dynamic': 'strict'}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            {'type': 'string', 'index': 'not_analyzed', 'analyzer': 'x'}; {'type': 'keyword'};
            {'type': 'string', 'index': 'no', 'store': 'yes'}; {'type': 'keyword', 'index': false, 'store': true};
            {'type': 'string', 'norms': {'enabled': false}}; {'type': 'text', 'norms': false}; cannot be sorted
            {'type': 'long', 'precision_step': 8, 'fielddata': {'format': 'doc_values'}}; {'type': 'long'};
            {'type': 'text', 'boost': 1.0}; {'type': 'text'};
            {'fields': {'b': {'boost': 2.0}}}; {'fields': {'b': {}}}; field f.b loses its boost of 2.0
            {'type': 'geo_shape', 'tree': 'quadtree'}; {'type': 'geo_shape'}; field f loses tree
            {'format': 'dateOptionalTime||basicTTime'}; {'format': 'date_optional_time||basic_t_time'};
            {'format': 'epoch_millis||yyyy-MM-dd'}; {'format': 'epoch_millis||yyyy-MM-dd'};
            {'format': '8YYYY-ww'}; {'format': '8YYYY-ww'};
            {'format': 'dd/MM/YYYY||epoch_millis'}; {'format': 'dd/MM/yyyy||epoch_millis'}; field f gets the date format
            {'format': 'xxxx-ww'}; {'format': 'YYYY-ww'}; for xxxx-ww
            {'format': 'HH:mmZZ'}; {'format': 'HH:mmXXX||HH:mmXX'}; for HH:mmZZ
            """)
    void oldOptionsOfAFieldAreRewritten(String old, String modern, String remark) {
        String mapping = "{'_all': {'enabled': false}, 'properties': {'f': %s}}".formatted(old);

        IndexTranslation copy = of(ES_2, "{'_doc': " + mapping + "}", "{}", "_doc");

        assertThat(copy.mappings().at("/properties/f")).isEqualTo(json(modern));
        assertThat(copy.remarks()).hasSize(remark == null ? 0 : 1).allMatch(text -> text.contains(remark));
    }

    @Test
    void dynamicTemplatesAreRewrittenLikeFields() {
        String template = "{'dynamic_templates': [{'s': {'match_mapping_type': 'string', 'mapping': %s}}]}";

        assertThat(of(ES_7, template.formatted("{'type': 'string', 'index': 'not_analyzed'}"), "{}")
                        .mappings())
                .isEqualTo(json(template.formatted("{'type': 'keyword'}")));
    }

    @Test
    void settingsOfTheSourceAreLeftOutAndThoseOfTheUserAreNamed() {
        IndexTranslation copy = of(OPENSEARCH, "{'_data_stream_timestamp': {'enabled': true}}", """
                {'index.uuid': 'u', 'index.blocks.write': 'true', 'index.replication.type': 'SEGMENT',
                 'archived.index.x': '1', 'index.number_of_replicas': '2', 'index.knn': 'true', 'index.codec': 'zstd',
                 'index.routing.allocation.require.box': 'hot', 'index.max_result_window': '100', 'index.ignored': '1'}""");

        assertThat(copy.mappings()).isEmpty();
        assertThat(copy.settings()).isEqualTo(json("{'index.number_of_replicas': '2'}"));
        assertThat(copy.tracksChanges()).isTrue();
        assertThat(copy.remarks())
                .containsExactly("Index a: the copy does not get index.knn, index.codec,"
                        + " index.routing.allocation.require.box, index.max_result_window, index.ignored.");
    }

    @Test
    void analysisMakesTheSameTokens() {
        IndexTranslation copy = of(ES_6, "{}", """
                {'index.analysis.analyzer.a.tokenizer': 'standard',
                 'index.analysis.analyzer.a.filter': ['standard', 'nGram', 'edgeNGram'],
                 'index.analysis.filter.nGram.type': 'nGram', 'index.analysis.filter.nGram.max_gram': '9'}""");

        assertThat(copy.settings()).isEqualTo(json("""
                {'index.analysis.analyzer.a.tokenizer': 'standard',
                 'index.analysis.analyzer.a.filter': ['nGram', 'edge_ngram'], 'index.max_ngram_diff': '8',
                 'index.analysis.filter.nGram.type': 'ngram', 'index.analysis.filter.nGram.max_gram': '9'}"""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            {'_source': {'enabled': false}}; {}; _source is disabled
            {'_source': {'mode': 'disabled'}}; {}; _source is disabled
            {}; {'index.mapping.source.mode': 'DISABLED'}; _source is disabled
            {'_source': {'excludes': ['body', 'x.*']}}; {}; _source excludes body, x.*
            {'_source': {'includes': ['title']}}; {}; _source includes only title
            {'_parent': {'type': 'question'}}; {}; _parent links its documents to type question
            {'_data_stream_timestamp': {'timestamp_field': {'name': 'at'}}}; {}; time in field at
            {'properties': {'o': {'dynamic': 'false'}}}; {'index.derived_source.enabled': 'true'}; field o has dynamic: false
            {}; {'index.mode': 'time_series'}; method Snapshots
            {}; {'index.mode': 'logsdb_columnar'}; method Snapshots
            {}; {'index.frozen': 'true'}; POST /a/_unfreeze
            {}; {'index.mode': 'logsdb', 'index.frozen': 'false'};
            {'_source': {'includes': ['*'], 'excludes': []}}; {};
            {'_source': {'enabled': true}, 'properties': {'_parent': {}}}; {'index.derived_source.enabled': 'true'};
            """)
    void anIncompleteCopyIsRefused(String mappings, String settings, String refusal) {
        assertThat(of(OPENSEARCH, mappings, settings).refusals())
                .hasSize(refusal == null ? 0 : 1)
                .allMatch(text -> text.startsWith("Index a: ") && text.contains(refusal));
    }

    @Test
    void settingsOfMountedSnapshotsAndOfLogsdbAreLeftToTheTarget() {
        String settings = """
                {'index.store.type': 'snapshot', 'index.recovery.type': 'snapshot_prewarm', 'index.shard_limit.group': 'frozen',
                 'index.routing.allocation.include._tier_preference': 'data_frozen', 'index.logsdb.sort_on_host_name': 'true',
                 'index.mode': 'logsdb'}""";

        assertThat(of(ES_7, "{}", settings).settings()).isEqualTo(json("{'index.mode': 'logsdb'}"));
        assertThat(of(ES_7, "{}", "{'index.store.type': 'niofs'}").settings()).hasSize(1);
    }

    @Test
    void documentsOfSeveralTypesAreRefused() {
        assertThat(of(ES_5, "{'cat': {}, 'dog': {}}", "{}", "cat", "dog").refusals())
                .singleElement()
                .asString()
                .contains("several types (cat, dog)", "Reindex each type");
    }

    @Test
    void anAliasThatFiltersByTypeIsNamed() {
        IndexDefinition index = layout(ES_7, "{}", "{}", Optional.empty());
        index.aliases()
                .setAll(json("{'all': {}, 'cats': {'filter': {'bool': {'must': [{'term': {'_type': 'cat'}}]}}}}"));

        assertThat(IndexTranslation.of(index, setting -> false).remarks())
                .singleElement()
                .asString()
                .contains("alias cats filters by _type");
    }

    @Test
    void anIndexWithoutSequenceNumbersTracksNoChanges() {
        IndexTranslation copy = of("9060000", "{}", "{'index.disable_sequence_numbers': 'true'}");

        assertThat(copy.tracksChanges()).isFalse();
        assertThat(copy.settings()).isEmpty();
    }

    private static IndexTranslation of(String version, String mappings, String settings, String... types) {
        Optional<List<String>> inUse = types.length == 0 ? Optional.empty() : Optional.of(List.of(types));
        return IndexTranslation.of(layout(version, mappings, settings, inUse), "index.ignored"::equals);
    }

    private static IndexDefinition layout(
            String version, String mappings, String settings, Optional<List<String>> types) {
        return new IndexDefinition(
                "a", "u", 1, json(mappings), json(settings).put("index.version.created", version), json("{}"), types);
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.parse(text.replace('\'', '"')).orElseThrow();
    }
}
