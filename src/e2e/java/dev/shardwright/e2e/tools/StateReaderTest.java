package dev.shardwright.e2e.tools;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.observe.StateReader;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What counts as red in the answers of Elasticsearch. */
class StateReaderTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "the master steps down      | {status: red, indices: {a: {status: green}}}                   | ''",
                "the same during a restart  | {status: red, indices: {a: {status: yellow}}}                  | ''",
                "a primary shard is missing | {status: red, indices: {a: {status: green}, b: {status: red}}} | b",
                "the state is not recovered | {status: red}                                                  | the cluster",
                "an empty cluster           | {status: green}                                                | ''",
            })
    void redParts(String story, String answer, String red) {
        JsonNode health = Serialization.unmarshal("---\n" + answer, JsonNode.class);

        assertThat(String.join(",", StateReader.redParts(health))).as(story).isEqualTo(red);
    }
}
