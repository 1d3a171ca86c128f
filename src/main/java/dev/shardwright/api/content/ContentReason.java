package dev.shardwright.api.content;

import dev.shardwright.api.Reason;

/**
 * The reasons of a ClusterContent's conditions, of its problems and warnings, and of its events, with their help texts.
 * {@code make crds} creates the table in docs/reasons.md from them.
 */
public enum ContentReason implements Reason {
    Applied("True", "the cluster has everything in the spec", "no action needed. See also `status.warnings`"),
    DryRun("True", "`spec.dryRun` is true: nothing is changed", "see `status.changes`. To apply them, set it to false"),
    Applying("False", "the operator makes the changes in `status.changes`", "wait"),
    ClusterHibernated("False", "the ElasticCluster has `hibernate: true`, so nothing is checked or applied", "nothing"),
    WaitingForRestore(
            "False",
            "a Restore or Migration into the cluster has not finished, and may need the names in the spec",
            "wait, or see the resource in the message"),
    InvalidSpec(
            "False",
            "the spec is too large, and nothing is changed; or a name or body is not valid, and the others are applied",
            "correct what the message names"),
    ObjectRefused(
            "False",
            "Elasticsearch refuses an object or setting. The others are applied",
            "see the reason of Elasticsearch in `status.problems`, and correct the body. The operator tries again"),
    NameTaken(
            "False",
            "an object or setting exists and was not created by this resource, or another ClusterContent manages it",
            "choose another name, remove it from the other ClusterContent, or set `existing: Adopt`"),
    Reserved(
            "False",
            "the operator needs this cluster setting for drains, restarts or awareness, or the role is built in",
            "remove it from the spec. The message says what to use instead"),
    Shadowed(
            "False",
            "a role in the files of the nodes, or a transient setting, has the same name and takes precedence",
            "choose another name for the role, or reset the transient setting"),
    DependencyNotApplied(
            "False",
            "the object needs another one of the spec that is not applied",
            "correct the problem of the object in the message"),
    NeedsNewIndex(
            "False",
            "a static setting or the mapping of a field differs from the index. The operator never replaces or closes an index",
            "revert the change, or declare an index with another name and reindex into it"),
    DeletesIndices(
            "warning",
            "an ILM policy has a delete phase, which does not check that a snapshot has the documents",
            "add the action `wait_for_snapshot`, or delete with an [IndexLifecycle](index-lifecycle.md)"),
    IndexGone(
            "warning",
            "the index was deleted, or its alias has rolled over to a later index. It is not created again",
            "remove it from the spec. To get a deleted index again, empty, add it again afterwards"),
    LeftAlone(
            "warning",
            "the index is closed, or a rollover, a write block or ILM has changed it. The operator does not undo this",
            "no action needed"),
    ContentChanged(
            "event", "objects were created, updated or removed, because the spec has changed", "no action needed"),
    DriftRepaired(
            "event",
            "another client has changed or deleted objects, and the operator has applied them again",
            "find that client, or change the spec"),
    ContentLeft(
            "event",
            "the resource was deleted with `deletionPolicy: Delete`, and some objects could not be removed",
            "remove the objects in the message yourself");

    private final String status;
    private final String meaning;
    private final String help;

    ContentReason(String status, String meaning, String help) {
        this.status = status;
        this.meaning = meaning;
        this.help = help;
    }

    /** The status of the condition Ready; {@code warning} for a warning in the status, and {@code event} for an event. */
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
