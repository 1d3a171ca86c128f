package dev.shardwright.snapshot.backup;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;

/**
 * Decides what happens if Elasticsearch refuses to start a snapshot: the operator tries again, or the Snapshot has
 * failed.
 */
final class Refusals {
    private Refusals() {}

    static RuntimeException of(ErrorResponse why) {
        if (isOfRepository(why)) {
            return new WaitingException(SnapshotReason.RepositoryUnreadable, ErrorText.of(why));
        }
        if (why.type().equals("concurrent_snapshot_execution_exception")) {
            return new WaitingException(
                    SnapshotReason.AnotherSnapshotRuns,
                    "waiting, because Elasticsearch is taking or deleting another snapshot in this repository: "
                            + ErrorText.steady(why.reason()));
        }
        if (why.type().contains("snapshot_name") && why.reason().contains("already")) {
            return new WaitingException(
                    SnapshotReason.NameInUse, ErrorText.of(why)); // the repository does not list it yet
        }
        if (why.type().equals("snapshot_exception") && why.reason().contains("primary shards")) {
            return new FailedException(
                    SnapshotReason.ShardsMissing,
                    ErrorText.of(why)
                            + ". Create a new Snapshot without these indices, or with partial: true. System indices"
                            + " are left out with featureStates: [none]");
        }
        return why.isPermanent()
                ? new FailedException(
                        ConnectionReason.Refused, "Elasticsearch refused the snapshot: " + ErrorText.of(why))
                : new WaitingException(SnapshotReason.NotAccepted, ErrorText.of(why));
    }

    /**
     * Whether a check of the repository can end the refusal. Version 9.5 reports a read-only registration as an illegal
     * argument: "[backups] repository is readonly", or "cannot create snapshot in a readonly repository".
     */
    static boolean isOfRepository(ErrorResponse why) {
        return why.type().startsWith("repository_")
                || why.reason().contains("repository is readonly")
                || why.reason().contains("readonly repository");
    }
}
