package dev.shardwright.content.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.content.ContentPasses;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;

/** A cluster as the test sees it: by the REST API, and not by the client of the operator. */
public interface Server {
    record Answer(int status, JsonNode body) {
        public boolean isAccepted() {
            return status < 300;
        }
    }

    /** @param body null for none */
    Answer send(String method, String path, JsonNode body);

    /** A ClusterContent for this cluster. Resources with the same records know of each other. */
    ContentPasses resource(String name, Map<String, String> records);

    /** Whether it has rules for mappings, static settings, documents and templates. */
    boolean isReal();

    default JsonNode require(String method, String path, JsonNode body) {
        Answer answer = send(method, path, body);
        assertThat(answer.isAccepted())
                .as("%s %s %s: %s", method, path, body, answer)
                .isTrue();
        return answer.body();
    }

    default JsonNode get(String path) {
        return require("GET", path, null);
    }

    static ObjectNode json(String yaml) {
        return Serialization.unmarshal("---\n" + yaml, ObjectNode.class);
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
