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
import java.util.Map;
import java.util.stream.Stream;

/** The progress of a migration. */
@JsonClassDescription("The progress and the result. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record MigrationStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("The cluster from which the documents are copied.")
        String source,

        @JsonPropertyDescription("The cluster to which the documents are copied.")
        String target,

        @JsonPropertyDescription("The current phase.") Phase phase,

        @JsonPropertyDescription("What the checks before the start have found. A dry run makes only these checks.")
        Checks checks,

        @JsonPropertyDescription(
                "Number of the current round, which copies changes since the first copy. Absent before the first"
                        + " round.")
        Integer round,

        @JsonPropertyDescription("The rounds before writes to the source are blocked. Absent before the first one.")
        CatchUpStatus catchUp,

        @JsonPropertyDescription(
                "The attempts to switch that would have blocked writes for too long, or have. Absent if there are none.")
        FailedAttempts failedAttempts,

        @JsonPropertyDescription(
                "When the first change was made to a cluster (RFC 3339). Afterwards only cutover, definitions,"
                        + " ignoreIndexSettings, maxBytesPerSec and podTemplate can change.")
        String startedAt,

        @JsonPropertyDescription(
                "When it ended, successfully or not (RFC 3339). Afterwards the operator does nothing more, except a"
                        + " roll-back if you request one.")
        String finishedAt,

        @JsonPropertyDescription(
                "When the operator began to block writes to the source (RFC 3339). Absent while it blocks none.")
        String blockedAt,

        @JsonPropertyDescription(
                "The indices of the source to which the Migration has blocked writes, or is about to. A roll-back allows writes"
                        + " again.")
        List<String> blockedIndices,

        @JsonPropertyDescription(
                "When the application was switched to the target (RFC 3339). Absent before, and after a"
                        + " roll-back.")
        String switchedAt,

        @JsonPropertyDescription("With method Documents: the hidden index of the target with the progress of the Job."
                + " Absent when the Migration has ended, and has removed it, the Job and its logins.")
        String controlIndex,

        @JsonPropertyDescription("How many documents were compared and match.")
        Long documents,

        @JsonPropertyDescription("The pipelines, templates and policies that the indices need on the target.")
        Definitions definitions,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("What the source has and the target lacks, and the Migration does not copy. It is read"
                + " before the start, after a change of the spec, and before a cutover.")
        List<LeftBehind> leftBehind,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("Copies on the target whose index the source no longer has or selects. They stay,"
                + " without their aliases.")
        List<String> removedOnSource,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("For each copy, the number of operations on it at the switch. A roll-back uses this to"
                + " name the indices that were written to since.")
        Map<String, Long> operationsAtSwitch,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("The lifecycle policies that indices of the target get after the switch. Absent when"
                + " they have them.")
        List<PendingPolicy> pendingPolicies,

        @JsonPropertyDescription("What it waits for, in one line. Absent if it waits for nothing.")
        String waitingFor,

        @JsonPropertyDescription(
                "Copied: the first copy is complete. Succeeded: the Migration is complete. SourceWritable: False"
                        + " while the cutover blocks writes to the source, and Unknown until the source has confirmed that; absent before the"
                        + " first block.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {

    public MigrationStatus {
        blockedIndices = Copies.of(blockedIndices);
        leftBehind = Copies.of(leftBehind);
        removedOnSource = Copies.of(removedOnSource);
        operationsAtSwitch = Copies.of(operationsAtSwitch);
        pendingPolicies = Copies.of(pendingPolicies);
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(conditions, remedies, Stream.of(waitingFor));
    }

    /** The result of the checks before the start. */
    public record Checks(
            @JsonPropertyDescription("What prevents the start, each with what to do. The checks are repeated.")
            List<String> obstacles,

            @JsonPropertyDescription("What you should know, although it does not prevent the start.")
            List<String> remarks) {
        public Checks {
            obstacles = Copies.of(obstacles);
            remarks = Copies.of(remarks);
        }
    }

    /** The attempts to switch that did not fit into the limit of the write block. */
    public record FailedAttempts(
            @JsonPropertyDescription("How many there were with this limit.")
            int count,

            @JsonPropertyDescription("The limit that they had.")
            int maxBlockSeconds,

            @JsonPropertyDescription("When the last one ended (RFC 3339).")
            String lastAt) {}

    /** The result of the last comparison of the definitions of both clusters. */
    public record Definitions(
            @JsonPropertyDescription("Whether the target had all of them at the last check.")
            boolean ready,

            @JsonPropertyDescription("What the Migration creates on the target, as kind/name. A roll-back keeps it.")
            List<String> copied,

            @JsonPropertyDescription("What differs on the target or cannot be copied, as kind/name.")
            List<String> unresolved) {

        public Definitions {
            copied = Copies.of(copied);
            unresolved = Copies.of(unresolved);
        }
    }

    /** The objects of one kind that only the source has. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record LeftBehind(
            @JsonPropertyDescription(
                    "DataStream, User, Role, Setting, Transform, SlmPolicy, or a kind of spec.definitions.")
            String kind,

            @JsonPropertyDescription("How many there are. Absent if they could not be read.")
            Integer count,

            @JsonPropertyDescription("The first 50 names.") List<String> names,

            @JsonPropertyDescription("Why the list is missing, or may have names that the target has too.")
            String note) {
        public LeftBehind {
            names = Copies.of(names);
        }
    }

    /** A lifecycle policy that does not work on the target yet. */
    public record PendingPolicy(
            @JsonPropertyDescription("The name of the policy.")
            String name,

            @JsonPropertyDescription("The indices, with their names on the target.")
            List<String> indices) {

        public PendingPolicy {
            indices = Copies.of(indices);
        }
    }

    /** The status of a Migration that has none yet. */
    public static MigrationStatus none() {
        return MigrationStatusBuilder.builder().build();
    }

    public MigrationStatusBuilder toBuilder() {
        return MigrationStatusBuilder.builder(this);
    }

    public enum Phase {
        /** The repository is being registered on both clusters. */
        Registering,
        /** The first snapshot of the source is in progress. */
        Snapshotting,
        /** The snapshot is being restored on the target, and the documents are compared. */
        Restoring,
        /** The Job copies all documents, and compares them. */
        Copying,
        /** The first copy is complete; cutover.move decides when the migration continues. */
        Waiting,
        /** A snapshot of the changes is in progress; the source still accepts writes. */
        CatchUpSnapshotting,
        /** The changes are being restored on the target; the source still accepts writes. */
        CatchUpRestoring,
        /** The Job copies the changes; the source still accepts writes. */
        CatchUpCopying,
        /** Writes to the source are being blocked. */
        Blocking,
        /** The snapshot of the last changes is in progress. */
        DeltaSnapshotting,
        /** The last changes are being restored on the target, and the documents are compared. */
        DeltaRestoring,
        /** The Job copies and compares the last changes. */
        DeltaCopying,
        /** The cutover was interrupted: the source accepts writes again, and the Migration goes back to Waiting. */
        Reopening,
        /** The application is being switched to the target. */
        Switching,
        /** The application uses the target, whose indices are getting their lifecycle policies. */
        StartingPolicies,
        /** The application uses the target. */
        Switched,
        /** The application is being switched back, and the source accepts writes again. */
        RollingBack,
        /** The operator does nothing more. */
        Ended
    }
}
