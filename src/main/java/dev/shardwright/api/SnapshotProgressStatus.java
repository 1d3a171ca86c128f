package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** How far a running snapshot or restore was when it was last seen to advance. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SnapshotProgressStatus(
        @JsonPropertyDescription("The name of the repository in Elasticsearch.")
        String repository,

        @JsonPropertyDescription("The name of the snapshot in the repository.")
        String snapshot,

        @JsonPropertyDescription("true for a restore of this snapshot.")
        Boolean restore,

        @JsonPropertyDescription("The number of shards that have ended.")
        Integer shards,

        @JsonPropertyDescription(
                "The copied bytes. A snapshot counts only complete files, and a restore only the shards"
                        + " that it still copies.")
        Long bytes,

        @JsonPropertyDescription("How long writes to the repository have waited for its rate limit.")
        Long throttledMillis,

        @JsonPropertyDescription("When these numbers were last seen to rise (RFC 3339). It is updated at most every 15"
                + " minutes. 12 hours after this time, it no longer holds restarts, evictions or an upgrade.")
        String advancedAt) {}
