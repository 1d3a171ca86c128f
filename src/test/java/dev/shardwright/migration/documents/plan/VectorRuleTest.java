package dev.shardwright.migration.documents.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.fakes.FakeContent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VectorRuleTest {
    private static final String SETTING = "index.mapping.exclude_source_vectors";
    private static final String VECTOR = "{properties: {v: {type: dense_vector}}}";
    private static final VectorRule RULE = new VectorRule(() -> "9.3.0");

    private static ObjectNode json(String yaml) {
        return FakeContent.json(yaml);
    }

    private static IndexDefinition index(long created, String mappings) {
        ObjectNode settings = json("{}").put("index.version.created", Long.toString(created));
        return new IndexDefinition("old", "uuid", 1, json(mappings), settings, json("{}"), Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9060000   | {properties: {v: {type: dense_vector}}} | false
            9060000   | {properties: {n: {type: long}}}         | false
            9060000   | {dynamic: strict}                       | false
            9060000   | {properties: {v: {type: float}}}        | true
            9060000   | {dynamic: false}                        | true
            9060000   | {enabled: false}                        | true
            8536000   | {properties: {v: {type: dense_vector}}} | true
            136407827 | {properties: {v: {type: knn_vector}}}   | true
            """)
    void vectorsAreStoredTwiceOnlyIfTheApplicationGotThemWithItsDocuments(long created, String old, boolean stored) {
        IndexTranslation copy = new IndexTranslation(json(VECTOR), json("{}"), json("{}"), true, List.of(), List.of());

        RULE.keepVectors(copy, index(created, old));

        assertThat(copy.settings().path(SETTING).textValue()).isEqualTo(stored ? "false" : null);
        assertThat(RULE.obstacle(index(created, old), index(9060000, VECTOR)).isPresent())
                .isEqualTo(stored);
    }

    @Test
    void theUserChoosesIfOneSettingCannotKeepAllAnswers() {
        String hidden = "{properties: {v: {type: dense_vector}, a: {properties: {%s}}}}";
        NewIndexBody next = new NewIndexBody(
                "new", json("{}"), json(hidden.formatted("w: {type: sparse_vector}")), json("{}"), List.of());
        IndexDefinition old = index(9060000, hidden.formatted("w: {type: flattened}"));

        assertThat(VectorRule.obstacle(index(9060000, hidden.formatted("")), next))
                .isEmpty();
        assertThat(VectorRule.obstacle(old, next).orElseThrow()).contains("returns a.w", SETTING);

        next.settings().put(SETTING, "true");
        assertThat(VectorRule.obstacle(old, next)).isEmpty();
    }
}
