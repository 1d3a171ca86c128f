package dev.shardwright.api.content;

import static dev.shardwright.api.Urgency.AtOnce;
import static dev.shardwright.api.Urgency.Later;
import static dev.shardwright.api.Urgency.Never;
import static dev.shardwright.api.Urgency.Requested;

import dev.shardwright.api.CommonHelp;
import dev.shardwright.api.ExplainedReason;
import dev.shardwright.api.Explanation;
import dev.shardwright.api.Urgency;

/**
 * The reasons of a ClusterContent's conditions, of its problems and warnings, and of its events, with their help texts.
 * {@code make crds} creates the table in docs/kinds from them.
 */
public enum ContentReason implements ExplainedReason {
    Applied(Never, "True", "the cluster has everything in the spec", "no action needed. See also `status.warnings`"),
    DryRun(
            Requested,
            "True",
            "`spec.dryRun` is true: nothing is changed",
            "check `status.changes`. To apply them, run `kubectl patch escontent <name> --type merge -p"
                    + " '{\"spec\":{\"dryRun\":false}}' -n <namespace>`"),
    Applying(Later, "False", "the operator makes the changes in `status.changes`", "wait"),

    WaitingForRestore(
            Never,
            "False",
            "a Restore or Migration into the cluster has not finished, and may need the names in the spec",
            "wait. To follow it, run " + CommonHelp.WATCH),
    InvalidSpec(
            AtOnce,
            "False",
            "the spec is too large, and nothing is changed; or a name or body is not valid, and the others are applied",
            "correct the spec in your manifest, or with `kubectl edit escontent <name> -n <namespace>`"),
    ObjectRefused(
            AtOnce,
            "False",
            "Elasticsearch refuses an object or setting. The others are applied",
            "correct each object in `status.problems`, which has the answer of Elasticsearch and advice for it. The operator tries again"),
    NameTaken(
            AtOnce,
            "False",
            "an object or setting exists and was not created by this resource, or another ClusterContent manages it",
            "choose another name, remove it from the other ClusterContent, or set `existing: Adopt`"),
    Reserved(
            AtOnce,
            "False",
            "the operator needs this cluster setting for drains, restarts or awareness, or the role is built in",
            "remove it from the spec"),
    Shadowed(
            AtOnce,
            "False",
            "a role in the files of the nodes, or a transient setting, has the same name and takes precedence",
            "choose another name for the role, or reset the transient setting"),
    DependencyNotApplied(
            AtOnce,
            "False",
            "the object needs another one of the spec that is not applied. Or it has left the spec, and stays until its"
                    + " successor is applied",
            "correct the object that it needs, or its successor"),
    NeedsNewIndex(
            AtOnce,
            "False",
            "a static setting or the mapping of a field differs from the index. The operator never replaces or closes an index",
            "revert the change, or [declare the new index](change-a-mapping.md) that `status.problems` has in `edit`"),
    Copying(
            Never,
            "False",
            "an index with `copyFrom` gets the documents of the old one, which the application still uses",
            "wait"),
    CannotCopy(
            AtOnce,
            "False",
            "an index with `copyFrom` cannot be filled. The application stays on the old index",
            "correct the document, the definition or [another cause](change-a-mapping.md#if-the-copy-waits). The operator tries again"),
    ReindexNeeded(
            AtOnce,
            "False",
            "the spec would move an alias to an index that lacks documents of the present one, as without"
                    + " `copyFrom`, or after a revert or a recovery. The alias stays, and the rest is applied",
            "[copy the documents to a new index, or move the alias yourself](change-a-mapping.md#go-back)"),
    OldIndexWritten(
            AtOnce,
            "False",
            "a client has written to the name of an index that a copy has replaced, and so has created it again. Searches"
                    + " through the aliases miss these documents",
            "let that client use the alias, and [copy its documents](change-a-mapping.md#delete-the-old-index)"),
    PrivilegeMissing(
            AtOnce,
            "False",
            "ILM would run a policy as the user of `spec.external`, who cannot manage its indices. The policy is not saved",
            "give that user the index privilege `manage` for these indices"),
    PolicyLimited(
            Never,
            "warning",
            "the user of `spec.external` cannot manage all indices, and the spec does not say which ones use the policy",
            "make sure that the user has the index privilege `manage` for these indices"),
    NotInEffect(
            AtOnce,
            "False",
            "Elasticsearch has accepted a change, and still shows another value. The change is not sent again",
            "declare the value that Elasticsearch shows, or remove it from the spec"),
    NotUsable(
            Later,
            "False",
            "an object is applied, and requests that use it fail: an index is red, or a pipeline that it names is missing",
            "remove the cause that `status.problems` names"),
    IndexStarting(Never, "False", "the primary shards of a new or restored index are starting", "wait"),
    ElasticsearchWarning(
            Never,
            "warning",
            "Elasticsearch has accepted an object, and has warned of something. The entry stays until the object is"
                    + " written again",
            "correct the body, or the other object that the warning names"),
    NoWriteIndex(
            Never,
            "warning",
            "an alias has several indices and no write index, so writes to it fail",
            "set `is_write_index` to true on one index, or to false if the alias is only for searches"),
    DeletesIndices(
            Never,
            "warning",
            "an ILM policy has a delete phase, which does not check that a snapshot has the documents",
            "delete with an [IndexLifecycle](index-lifecycle.md). The action `wait_for_snapshot` needs an SLM policy, which you"
                    + " must create yourself: a SnapshotSchedule is none"),
    IndexGone(
            Never,
            "warning",
            "the index was deleted, or its alias has rolled over to a later index. It is not created again",
            "remove it from the spec. To get a deleted index again, empty, add it again afterwards"),
    OldIndexKept(
            Never,
            "warning",
            "the index that a copy has replaced stays, hidden and blocked for writes",
            "[delete it](change-a-mapping.md#delete-the-old-index) when you no longer need it, and no client writes to its name"),
    NotCopied(
            Never,
            "warning",
            "the cluster has no index with the name in `copyFrom`, or the copy computes the embeddings of `semantic_text` again",
            "correct `copyFrom` if the name is wrong"),
    LeftAlone(
            Never,
            "warning",
            "the index is closed, or a rollover, a write block or ILM has changed it. The operator does not undo this",
            "no action needed"),
    ContentChanged(
            Never,
            "event",
            "objects were created, updated or removed, because the spec has changed",
            "no action needed"),
    DriftRepaired(
            Never,
            "event",
            "another client has changed or deleted objects, and the operator has applied them again",
            "find that client, or change the spec"),
    ContentLeft(
            Never,
            "event",
            "the resource was deleted with `deletionPolicy: Delete`, and some objects could not be removed",
            "remove these objects yourself");

    private final Explanation explanation;

    ContentReason(Urgency urgency, String status, String meaning, String help) {
        this.explanation = new Explanation(urgency, status, meaning, help);
    }

    @Override
    public Explanation explanation() {
        return explanation;
    }
}
