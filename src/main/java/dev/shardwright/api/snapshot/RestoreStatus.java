package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.Copies;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.Remedy;
import io.fabric8.kubernetes.api.model.Condition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/** How far a restore is. */
@JsonClassDescription("The progress and the result. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record RestoreStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("The cluster into which the snapshot is restored.")
        String cluster,

        @JsonPropertyDescription("Name of the repository in Elasticsearch.")
        String repository,

        @JsonPropertyDescription("Name of the snapshot in the repository.")
        String snapshot,

        @JsonPropertyDescription("When the snapshot began (RFC 3339).")
        String snapshotTime,

        @JsonPropertyDescription("Identifies spec.indices of the Snapshot that took it, if that is known.")
        String snapshotSelection,

        @JsonPropertyDescription(
                "For _latest: what another snapshot has in addition, or why a newer one was not chosen.")
        String choice,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("For _latest: the chosen snapshot and at most eight others, the newest first.")
        List<Candidate> candidates,

        @JsonPropertyDescription("For _latest: an earlier snapshot in which the selected indices, or one that"
                + " spec.indices names, have more than twice as much data. Absent if none was found.")
        Fuller fuller,

        @JsonPropertyDescription("The result of the checks before the restore.")
        Preflight preflight,

        @JsonPropertyDescription("Why the Restore has ended without a start, and the commands that lead out.")
        RestoreRefusal refusal,

        @JsonPropertyDescription(
                "The current step: Waiting, Checking, Preparing, Restoring, Verifying, PuttingBack or Ended.")
        Step step,

        @JsonPropertyDescription(
                "When the first change was made to the cluster (RFC 3339). Afterwards the spec cannot change.")
        String startedAt,

        @JsonPropertyDescription(
                "When it ended, successfully or not (RFC 3339). Afterwards the operator does nothing more.")
        String finishedAt,

        @JsonPropertyDescription("Progress in percent: by bytes if they are known, else by shards.")
        Integer percent,

        @JsonPropertyDescription("Progress by shards.") ShardProgress shards,
        @JsonPropertyDescription("Progress by bytes.") ByteProgress bytes,

        @JsonPropertyDescription("Estimated remaining time, for example 4m.")
        String eta,

        @JsonPropertyDescription("How long it took, for example 91s.")
        String duration,

        @JsonPropertyDescription("The result of the comparison.")
        VerificationResult verification,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("For spec.conflict Replace: the copies that have the documents of the replaced"
                + " indices. They stay until you delete them.")
        List<ReplacedIndex> replaced,

        @JsonPropertyDescription("The restored indices and data streams that ILM or a data stream lifecycle no longer"
                + " manages, as it was at the end of the Restore. Absent if there are none.")
        Lifecycles lifecycles,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription(
                "For spec.restoreFrom: the settings of the lost cluster that would have kept its data from coming back."
                        + " At most 1,000 are listed.")
        List<String> overridden,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription(
                "For spec.restoreFrom: the features and hidden data that were refused, have failed or have changed."
                        + " The cluster recommends an action until this Restore is deleted. At most 200 are listed.")
        List<LeftOut> leftOut,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("For spec.restoreFrom: what this Restore could not start again at its end."
                + " status.recovery.paused of the cluster says whether that is still so.")
        List<RecoveryStatus.Paused> paused,

        @JsonPropertyDescription("Internal record: what is restored, and the settings to set again at the end."
                + " JSON, compressed (gzip, Base64) if it is long. After the end, only a refresh of a standby keeps it."
                + " Do not edit.")
        String record,

        @JsonPropertyDescription("What it waits for, in one line. Absent if it waits for nothing.")
        String waitingFor,

        @JsonPropertyDescription(
                "Succeeded: True if the indices were restored and compared, False if it ended in another way,"
                        + " Unknown until it has ended.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {

    public RestoreStatus {
        replaced = Copies.of(replaced);
        candidates = Copies.of(candidates);
        overridden = Copies.of(overridden);
        leftOut = Copies.of(leftOut);
        paused = Copies.of(paused);
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(
                conditions, remedies, Stream.of(waitingFor, lifecycles == null ? null : lifecycles.resume()));
    }

    public static RestoreStatus none() {
        return RestoreStatusBuilder.builder().build();
    }

    public RestoreStatusBuilder toBuilder() {
        return RestoreStatusBuilder.builder(this);
    }

    /** A snapshot that a user can choose in place of _latest. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Candidate(
            @JsonPropertyDescription("Its name in the repository.")
            String snapshot,

            @JsonPropertyDescription("The name of its Snapshot resource. Absent if it has none.")
            String resource,

            @JsonPropertyDescription("When it began (RFC 3339).")
            String startedAt,

            @JsonPropertyDescription(
                    "Number of documents in the selected indices. Those with a leading dot count only if no other is selected. Absent if it is not known.")
            Long documents,

            @JsonPropertyDescription("true for the one that _latest has chosen.")
            Boolean chosen,

            @JsonPropertyDescription("Why _latest cannot choose it. Absent if it is usable.")
            String problem) {}

    /** What a Restore has left unmanaged. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Lifecycles(
            @JsonPropertyDescription("What is not managed, and what goes on.")
            String message,

            @JsonPropertyDescription(
                    "The command that resumes all of it. A lifecycle can then delete old indices at once."
                            + " For an external cluster, the requests.")
            String resume,

            @JsonInclude(JsonInclude.Include.NON_EMPTY)
            @JsonPropertyDescription(
                    "The steps of resume. Absent for an external cluster, and if they are too long for a message.")
            List<Remedy> remedies) {
        public Lifecycles {
            remedies = Copies.of(remedies);
        }
    }

    /**
     * An earlier snapshot with much more data than the chosen one. It is a sign that the chosen snapshot was taken
     * after a deletion.
     */
    public record Fuller(
            @JsonPropertyDescription("The name of the fullest one in the repository.")
            String snapshot,

            @JsonPropertyDescription("How much data both have.")
            String message) {}

    public enum Step {
        /** The Restore waits for the cluster, the repository or the snapshot. */
        Waiting,
        /** The operator checks whether the restore is possible. */
        Checking,
        /** Indices that will be overwritten are being closed. */
        Preparing,
        /** Elasticsearch is restoring the shards. */
        Restoring,
        /** The documents are being counted. */
        Verifying,
        /** Settings are being set back, and restored indices take the place of existing ones. */
        PuttingBack,
        /** The operator does nothing more. */
        Ended
    }
}
