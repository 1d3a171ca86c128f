package dev.shardwright.api.lifecycle;

import dev.shardwright.api.Reason;

/**
 * The reasons of an IndexLifecycle's condition Ready, and of the indices in {@code status.kept}, with their help texts.
 * {@code make crds} creates the table in docs/reasons.md from them.
 */
public enum LifecycleReason implements Reason {
    Managing("True", "the rules are applied", "no action needed. The message has the next change"),
    DryRun("True", "`spec.dryRun` is true: nothing is changed", "see `status.next`. To start, set it to false"),
    Paused("True", "`spec.paused` is true: the operator does nothing", "to continue, set it to false"),
    InvalidSpec("False", "a field is not valid. Nothing is changed", "correct the field that the message names"),
    PolicyConflict(
            "False",
            "Elasticsearch or OpenSearch manages some of the indices by a lifecycle policy. They are not changed",
            "remove the policy from the indices in the message, or exclude them in `indices`"),
    DeletionBlocked(
            "False",
            "indices are old enough to be deleted, and are in no snapshot. They are not deleted",
            "see `status.kept`: correct the SnapshotSchedule, or `requireSnapshot`"),
    SearchesFail(
            "False",
            "indices of a data stream or an alias are closed, so searches by its name fail",
            "open the indices in the message. To keep one closed, remove its aliases, or exclude it in `indices`"),
    LifecyclePolicy(
            "kept",
            "the index has a lifecycle policy of Elasticsearch (ILM, data stream lifecycle) or OpenSearch (ISM), or it is"
                    + " not known whether it has one",
            "remove the policy, or exclude the index in `indices`"),
    WriteIndex(
            "kept",
            "an alias or a data stream writes to the index",
            "wait for the next rollover, or exclude the index in `indices`"),
    KeptOpen(
            "kept",
            "the index is old enough to be closed, and belongs to a data stream or an alias, whose searches would fail",
            "no action needed. To close an index with aliases, remove them"),
    LastOfAlias(
            "kept",
            "the index is old enough to be deleted, and is the last one of an alias, whose searches would fail",
            "remove the alias, or add another index to it"),
    Closed(
            "kept",
            "the index is closed, and belongs to a data stream or an alias, whose searches fail",
            "open it. The operator does not close it again"),
    DateUnknown(
            "kept",
            "the age of the index is not known, for example because its name has no date",
            "correct `age`, or exclude the index in `indices`"),
    NotInSnapshot(
            "kept",
            "the index is old enough to be deleted, and the newest successful snapshot does not have it",
            "see the message. Typical causes: the schedule has other `indices`, or its snapshots fail"),
    AwaitsSnapshot(
            "kept",
            "the index is old enough to be deleted. The newest successful snapshot does not have exactly its documents",
            "wait for the next snapshot"),
    ChangeFailed("kept", "the last change of the index failed", "see the message. The operator tries again"),
    IndexDeleted("event", "an index was deleted by the rules", "no action needed. The message has its documents");

    private final String status;
    private final String meaning;
    private final String help;

    LifecycleReason(String status, String meaning, String help) {
        this.status = status;
        this.meaning = meaning;
        this.help = help;
    }

    /** The status of the condition Ready; {@code kept} for an index in the status, and {@code event} for an event. */
    public String status() {
        return status;
    }

    /** What it means. */
    public String meaning() {
        return meaning;
    }

    /** What to do. */
    public String help() {
        return help;
    }
}
