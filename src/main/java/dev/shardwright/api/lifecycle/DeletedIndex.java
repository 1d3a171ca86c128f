package dev.shardwright.api.lifecycle;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** An index that was deleted. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeletedIndex(
        @JsonPropertyDescription("Name of the index.") String index,

        @JsonPropertyDescription("When it was deleted (RFC 3339).")
        String at,

        @JsonPropertyDescription("The number of its documents. Absent if they were not counted.")
        Long documents,

        @JsonPropertyDescription("The Snapshot that has these documents. Absent if none was required.")
        String snapshot,

        @JsonPropertyDescription(
                "true: a test restore has read it from that Snapshot. false: it was not read, because at least one node"
                        + " lacked room for the copy, or the shard limit was reached. Absent if no test restore was tried.")
        Boolean readBack) {}
