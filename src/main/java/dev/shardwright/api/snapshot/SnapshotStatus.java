package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.Copies;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Remedy;
import io.fabric8.kubernetes.api.model.Condition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** The progress of a snapshot. */
@JsonClassDescription("The progress and the result. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record SnapshotStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("Name of the snapshot in the repository.")
        String snapshot,

        @JsonPropertyDescription("UUID of the snapshot, which Elasticsearch creates.")
        String uuid,

        @JsonPropertyDescription("When the operator started the snapshot (RFC 3339). Later changes of the spec have"
                + " no effect on it.")
        String startedAt,

        @JsonPropertyDescription(
                "When it ended, successfully or not (RFC 3339). Afterwards the operator does nothing more.")
        String finishedAt,

        @JsonPropertyDescription("Progress in percent: by bytes if they are known, else by shards.")
        Integer percent,

        @JsonPropertyDescription("Progress by shards.") ShardProgress shards,

        @JsonPropertyDescription("Bytes that this snapshot adds to the repository.")
        ByteProgress bytes,

        @JsonPropertyDescription("Estimated remaining time, for example 4m.")
        String eta,

        @JsonPropertyDescription("Number of indices in the snapshot.")
        Integer indices,

        @JsonPropertyDescription("Number of documents in these indices, without those of mounted indices.")
        Long documents,

        @JsonPropertyDescription("The indices and data streams whose names do not begin with a dot. Retention compares"
                + " complete runs by these numbers.")
        ApplicationData applicationData,

        @JsonPropertyDescription("How long Elasticsearch took, for example 272s.")
        String duration,

        @JsonPropertyDescription("Version of the server that took the snapshot.")
        String version,

        @JsonPropertyDescription("ConfigMap with the number of documents of each index.")
        String countsConfigMap,

        @JsonPropertyDescription("The first 20 shards that failed.")
        List<ShardFailure> failures,

        @JsonPropertyDescription("What it waits for, in one line. Absent if it waits for nothing.")
        String waitingFor,

        @JsonPropertyDescription("Succeeded: True if the snapshot contains all shards, False if it failed or lacks"
                + " shards, Unknown until it has ended. Expired: the retention of the SnapshotSchedule deletes the"
                + " snapshot from the repository, and then this resource; the status of the schedule says what"
                + " that waits for. Trusted: False while it is in doubt, otherwise absent.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {

    public SnapshotStatus {
        failures = Copies.of(failures);
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(conditions);
    }

    public static SnapshotStatus none() {
        return SnapshotStatusBuilder.builder().build();
    }

    public SnapshotStatusBuilder toBuilder() {
        return SnapshotStatusBuilder.builder(this);
    }

    /** A shard that failed. */
    public record ShardFailure(
            @JsonPropertyDescription("Name of the index.") String index,
            @JsonPropertyDescription("Number of the shard.") int shard,

            @JsonPropertyDescription("The cause that Elasticsearch gives.")
            String reason) {}
}
