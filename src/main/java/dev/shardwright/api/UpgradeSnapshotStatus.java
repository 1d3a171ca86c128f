package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;

/** The snapshot before one upgrade of Elasticsearch. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record UpgradeSnapshotStatus(
        @JsonPropertyDescription("Pending: no node gets the new version yet. Taken: the snapshot has succeeded."
                + " Skipped: the upgrade has no snapshot.")
        State state,

        @Size(max = 20) @JsonPropertyDescription("The version before the upgrade. It can restore the snapshot.")
        String from,

        @JsonPropertyDescription("The version after the upgrade.")
        String to,

        @JsonPropertyDescription("When the snapshot became the next step of the upgrade (RFC 3339).")
        String since,

        @JsonPropertyDescription("The name of the Snapshot.")
        String name,

        @Size(max = 253) @JsonPropertyDescription("The name of its SnapshotRepository.")
        String repository,

        @JsonPropertyDescription(
                "The SnapshotSchedule that saves the same part of the cluster, or several that do so together. Absent if the snapshot has the whole cluster.")
        String schedule,

        @Size(max = 300) @JsonPropertyDescription("The name of the snapshot in the repository.")
        String snapshot,

        @Size(max = 40) @JsonPropertyDescription("When it started (RFC 3339). Later writes may be missing in it.")
        String startedAt,

        @JsonPropertyDescription("When it ended (RFC 3339).")
        String finishedAt,

        @JsonPropertyDescription("What it waits for, why there is none, or why it may no longer be usable.")
        String message) {

    public enum State {
        Pending,
        Taken,
        Skipped
    }

    public UpgradeSnapshotStatusBuilder toBuilder() {
        return UpgradeSnapshotStatusBuilder.builder(this);
    }
}
