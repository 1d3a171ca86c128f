package dev.shardwright.base.elasticsearch.definition;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatchingTemplatesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | a: {index_patterns: [other, 'logs-*'], data_stream: {}}
            false | a: {index_patterns: [other], data_stream: {}}
            false | a: {index_patterns: ['logs-*']}
            false | a: {index_patterns: ['logs-*'], data_stream: {}}, b: {index_patterns: ['*'], priority: 1}
            true  | a: {index_patterns: ['logs-*'], data_stream: {}, priority: 2}, b: {index_patterns: ['*'], priority: 1}
            """)
    void templateWithTheHighestPriorityDecidesAboutADataStream(boolean allowed, String yaml) {
        Map<String, JsonNode> templates = new HashMap<>();
        Serialization.unmarshal("--- {" + yaml + "}", JsonNode.class).forEachEntry(templates::put);

        assertThat(MatchingTemplates.allowDataStream(templates, "logs-app")).isEqualTo(allowed);
    }
}
