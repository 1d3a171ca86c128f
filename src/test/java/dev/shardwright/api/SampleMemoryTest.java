package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The official image loads all modules, and needs more memory than the image of the tests. */
class SampleMemoryTest {
    @Test
    void everyNodeOfASampleHasTheMemoryThatTheOfficialImageNeeds() throws IOException {
        assertThat(pools()).hasSizeGreaterThan(10).allSatisfy((name, pool) -> {
            long limit = bytes(pool.at("/resources/limits/memory").asText("2Gi"));
            long heap = pool.has("heap") ? bytes(pool.path("heap").asText()) : limit / 2;
            assertThat(limit).as("limit of " + name).isGreaterThanOrEqualTo(bytes("1536Mi"));
            assertThat(limit - heap).as("memory beside the heap of " + name).isGreaterThanOrEqualTo(bytes("768Mi"));
        });
    }

    private static Map<String, JsonNode> pools() throws IOException {
        Map<String, JsonNode> pools = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of("samples"))) {
            for (Path file : files.filter(f -> f.toString().endsWith(".yaml")).toList()) {
                for (String document : Files.readString(file).split("(?m)^---$", -1)) {
                    if (document.contains("\nkind: ElasticCluster\n")) {
                        Serialization.unmarshal(document, JsonNode.class)
                                .at("/spec/nodePools")
                                .forEach(pool -> pools.put(file + " " + pool.path("name"), pool));
                    }
                }
            }
        }
        return pools;
    }

    private static long bytes(String quantity) {
        return Quantity.getAmountInBytes(new Quantity(quantity)).longValueExact();
    }
}
