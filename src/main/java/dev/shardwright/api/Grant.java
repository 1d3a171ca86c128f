package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** What ElasticUsers of another namespace may have. */
public record Grant(
        @Required @Size(min = 1, max = 63) @JsonPropertyDescription("The namespace.")
        String namespace,

        @Required @Size(min = 1, max = 100) @JsonPropertyDescription("The roles that its ElasticUsers may have.")
        List<String> roles) {
    public Grant {
        roles = Copies.of(roles);
    }
}
