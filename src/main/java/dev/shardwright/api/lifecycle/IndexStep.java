package dev.shardwright.api.lifecycle;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A change of one index that has started. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record IndexStep(
        @JsonPropertyDescription("Optimize, Close, Open, Compare (with the snapshot) or Delete.")
        String action,

        @JsonPropertyDescription("Name of the index.") String index,
        @JsonPropertyDescription("UUID of the index.") String uuid,

        @JsonPropertyDescription("When it started (RFC 3339).")
        String startedAt,

        @JsonPropertyDescription("For Delete: the number of documents. Absent if they were not counted.")
        Long documents,

        @JsonPropertyDescription("For Delete: the Snapshot that has these documents.")
        String snapshot,

        @JsonPropertyDescription("For Delete: whether a test restore has read it. Absent if none was tried.")
        Boolean readBack,

        @JsonPropertyDescription(
                "For Optimize: when the request for the merge was sent, or ended without an answer (RFC 3339). Absent after an answer.")
        String unansweredAt) {

    public IndexStep withUnansweredAt(String time) {
        return new IndexStep(action, index, uuid, startedAt, documents, snapshot, readBack, time);
    }
}
