package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Reported;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The index that takes the place of another one in the same cluster. */
public record NewIndex(
        @Reported
        @Required
        @Size(min = 1, max = 253)
        @JsonPropertyDescription("The ClusterContent that declares the index.")
        String content,

        @Reported @Required @Size(min = 1, max = 255) @JsonPropertyDescription("The name of the index.")
        String name,

        @Required
        @Size(min = 2, max = 2_000_000)
        @JsonPropertyDescription("Its settings, mappings and aliases, and the list drop, as JSON.")
        String definition) {}
