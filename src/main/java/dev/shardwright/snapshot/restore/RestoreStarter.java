package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.elasticsearch.DataApi;
import dev.shardwright.elasticsearch.ElasticsearchApi.Done;
import dev.shardwright.elasticsearch.IndexDetails;
import dev.shardwright.elasticsearch.IndexList;
import dev.shardwright.elasticsearch.NewRestore;
import dev.shardwright.elasticsearch.Outcome;
import dev.shardwright.elasticsearch.Reply;
import dev.shardwright.snapshot.clusters.ErrorText;
import dev.shardwright.snapshot.clusters.TargetCluster;
import dev.shardwright.snapshot.restore.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.RestoreRecord.RestoredIndex;
import dev.shardwright.workflow.FailedException;
import dev.shardwright.workflow.WaitingException;
import java.util.Map;
import java.util.Set;

/** Starts a restore in Elasticsearch once. Only the indices in the cluster show whether it has started. */
record RestoreStarter(TargetCluster cluster, RestoreSpec spec, RestoreRecord record) {

    /** With these errors, Elasticsearch has changed nothing, and a later request may succeed. */
    private static final Set<String> TEMPORARY = Set.of(
            "concurrent_snapshot_execution_exception",
            "snapshot_in_progress_exception",
            "repository_missing_exception",
            "repository_exception",
            "repository_verification_exception",
            "process_cluster_event_timeout_exception");

    /** Returns the restored indices, by name. */
    Map<String, RestoredIndex> start() {
        RestoreStart start = detect();
        if (start instanceof RestoreStart.NotStarted(var open) && !open.isEmpty()) {
            close(open);
            start = detect();
        }
        if (start instanceof RestoreStart.NotStarted(var open)) {
            if (!open.isEmpty()) {
                throw new WaitingException(
                        SnapshotReason.IndexReopened,
                        "an index that was closed for the restore is open again: closing it again");
            }
            request();
            start = detect();
        }
        return switch (start) {
            case RestoreStart.Started(var indices) -> indices;
            case RestoreStart.NotStarted deleted ->
                throw new FailedException(
                        SnapshotReason.RestoreFailed,
                        "the indices were deleted immediately after the start of the restore");
            case RestoreStart.NameTaken(var index) ->
                throw new FailedException(
                        SnapshotReason.IndexConflict,
                        "another client has created index " + index + " since the check: nothing was restored. Delete"
                                + " the index, or use another name (spec.rename), and create a new Restore");
            case RestoreStart.UnknownOrigin(var index) ->
                throw new FailedException(
                        SnapshotReason.IndexOriginUnknown,
                        "index " + index + " was restored from a snapshot, but Elasticsearch no longer says from which"
                                + " one, so the operator does not know whether this Restore created it, and does not"
                                + " change it. If you do not need the index, delete it. Then create a new Restore");
        };
    }

    private RestoreStart detect() {
        return new DetectRestoreStart(
                        record.place().repository(),
                        record.place().snapshot(),
                        Set.copyOf(record.targets().values()),
                        record.inTheWay(),
                        TemporarySettings.of(spec.indexSettings()).keySet())
                .detect(cluster);
    }

    /** Closes the indices that will be overwritten, and no other indices with the same names. */
    private void close(Map<String, Identity> indices) {
        for (IndexDetails index : cluster.require(api -> IndexList.of(api, indices::containsKey))) {
            Identity known = indices.get(index.name());
            if (known != null && known.isOf(index) && index.open()) {
                requireAccepted(cluster.ask(api -> api.close(index.name())), "an index could not be closed: ", "");
            }
        }
    }

    private void request() {
        requireAccepted(
                cluster.ask(this::request),
                "Elasticsearch refused the restore, and nothing was restored: ",
                ". Set spec.includeAliases to false");
    }

    /**
     * Sends the request to start the restore. Elasticsearch refuses to restore into an open index, so a second request
     * cannot start a second restore. It would restore into any closed index, so the indices are checked again before.
     */
    private Reply<Outcome<Done>> request(DataApi api) {
        return Outcome.then(IndexList.of(api, record.targets()::containsValue), all -> {
            all.stream().filter(this::isForeign).findFirst().ifPresent(index -> {
                throw new WaitingException(
                        SnapshotReason.Refused,
                        "another client has created index " + index.name() + " since the check");
            });
            return api.startRestore(
                    record.place().repository(), record.place().snapshot(), NewRestore.of(spec, record.names()));
        });
    }

    private boolean isForeign(IndexDetails index) {
        return record.targets().containsValue(index.name())
                && !Identity.of(index).equals(record.inTheWay().get(index.name()));
    }

    /** @param aliases what to do if the request was refused because of an alias */
    private static void requireAccepted(Outcome<Done> outcome, String failure, String aliases) {
        if (outcome instanceof Outcome.Refused<Done>(var why)) {
            if (TEMPORARY.contains(why.type())) {
                throw new WaitingException(SnapshotReason.Refused, ErrorText.of(why));
            }
            throw new FailedException(
                    SnapshotReason.Refused,
                    failure + ErrorText.of(why) + (why.reason().contains("write index") ? aliases : ""));
        }
    }
}
