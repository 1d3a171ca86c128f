package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** A running cluster of another owner, whose nodes move into this one. */
public record Takeover(
        @Required
        @Size(min = 1, max = 64)
        @JsonPropertyDescription("The UUID of that cluster. No other cluster is formed or used.")
        String clusterUUID,

        @Size(max = 20)
        @JsonPropertyDescription("Host names at which its master nodes are found. Empty after a full stop.")
        List<String> seedHosts,

        @JsonPropertyDescription("Labels of its pods. The NetworkPolicy lets them connect to the transport port.")
        Map<String, String> podLabels) {
    public Takeover {
        seedHosts = Copies.of(seedHosts);
        podLabels = Copies.of(podLabels);
    }
}
