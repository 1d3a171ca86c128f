package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Remedy;
import io.fabric8.kubernetes.api.model.Condition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** The past and the next runs. */
@JsonClassDescription("Past runs, and the next ones. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record SnapshotScheduleStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("The times at which runs are due.")
        FollowedTimes followed,

        @JsonPropertyDescription("The times at which drills are due. Absent without spec.drill.")
        FollowedTimes followedDrill,

        @JsonPropertyDescription("Scheduled time of the last run that has started or was skipped (RFC 3339).")
        String lastScheduled,

        @JsonPropertyDescription("The newest successful snapshot that exists.")
        ScheduledRun lastSuccess,

        @JsonPropertyDescription("The newest run that failed, or whose snapshot lacks shards.")
        ScheduledRun lastFailure,

        @JsonPropertyDescription("The newest run that was skipped, and why.")
        ScheduledRun lastMissed,

        @JsonPropertyDescription("The newest drill that found all documents.")
        ScheduledRun lastProof,

        @JsonPropertyDescription("The newest drill that recovered a temporary cluster from the snapshot that"
                + " spec.restoreFrom would take, and found all documents.")
        ProvenRecovery lastProvenRecovery,

        @JsonPropertyDescription(
                "The newest drill that failed or was skipped. A skipped one replaces a failed one only after"
                        + " another drill has passed.")
        ScheduledRun lastFailedDrill,

        @JsonPropertyDescription("The newest drill that was skipped, and why.")
        ScheduledRun lastSkippedDrill,

        @JsonPropertyDescription("Scheduled time of the last drill that has started or was skipped (RFC 3339).")
        String lastDrillScheduled,

        @JsonPropertyDescription("UUID of the lost cluster whose snapshots of this schedule have become its runs.")
        String inheritedFrom,

        @JsonPropertyDescription("When the next run is due (RFC 3339). Absent while suspended.")
        String nextRun,

        @JsonPropertyDescription("When the next drill is due (RFC 3339).")
        String nextDrill,

        @JsonPropertyDescription("How many successful snapshots of this schedule exist.")
        Integer kept,

        @JsonPropertyDescription("How many of them are in doubt. Absent if none is.")
        Integer inDoubt,

        @JsonPropertyDescription(
                "Ready: the schedule is valid and its repository is ready. Protected: the last run that has ended"
                        + " was successful, and its snapshot exists and is not in doubt. It is False once a suspended"
                        + " schedule has left out two runs.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {

    public SnapshotScheduleStatus {
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(conditions);
    }

    /** The cron expression and the time zone that the schedule follows. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FollowedTimes(
            @JsonPropertyDescription("The cron expression.") String schedule,

            @JsonPropertyDescription("Its time zone.") String timeZone,

            @JsonPropertyDescription(
                    "Only later times count (RFC 3339): the creation of the resource, or when the operator saw a change"
                            + " of the schedule.")
            String since,

            @JsonPropertyDescription(
                    "When the cluster came back from a hibernation during which a run was due (RFC 3339). One run is due"
                            + " at this time in place of those.")
            String resumedAt) {}
}
