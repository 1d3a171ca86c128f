package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** An index whose content is not as expected. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Mismatch(
        @JsonPropertyDescription("Name of the index after the restore.")
        String index,

        @JsonPropertyDescription("Expected document count: one value, or the lowest and the highest.")
        String expected,

        @JsonPropertyDescription("Actual document count. Absent if the index is missing.")
        Long found,

        @JsonPropertyDescription("What else is wrong, for example a document that differs.")
        String message) {}
