package dev.shardwright.snapshot.backup;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.BackupEventReason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotDeletion;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.backup.plan.DeletionRule;
import dev.shardwright.snapshot.backup.plan.SnapshotStatusFactory;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.steps.LastChange;
import java.util.Optional;

/**
 * Deletes or cancels a snapshot in the repository when its Snapshot is deleted, if the {@link DeletionRule} requires
 * it. If this is not possible, an event says what remains.
 */
final class SnapshotRemoval implements Workflow<SnapshotStatus> {
    private final WorkflowRun<Snapshot, SnapshotStatus> run;
    private final SnapshotReferences references;
    private final TargetCluster cluster;
    private final Events events;

    interface Events {
        void write(Snapshot about, EventWriter.Type type, Reason reason, String message);
    }

    SnapshotRemoval(
            WorkflowRun<Snapshot, SnapshotStatus> run,
            SnapshotReferences references,
            TargetClusters clusters,
            Events events) {
        this.run = run;
        this.references = references;
        this.cluster = clusters.at(() -> references.cluster(run.resource()), run::check);
        this.events = events;
    }

    @Override
    public void run() {
        Snapshot snapshot = run.resource();
        DeletionRule rule = DeletionRule.of(snapshot);
        String repository = references
                .repository(snapshot)
                .map(Registration::name)
                .orElse(snapshot.getSpec().repositoryRef().name());
        if (rule == DeletionRule.Keep) {
            reportWhyKept(snapshot, repository);
            return;
        }
        new LastChange(run, () -> references.cluster(snapshot))
                .attempt(() -> delete(snapshot, repository, rule))
                .ifPresent(why -> events.write(
                        snapshot,
                        EventWriter.Type.Warning,
                        BackupEventReason.LeftBehind,
                        "snapshot " + snapshot.getStatus().snapshot() + " may still be in repository " + repository
                                + ": " + why));
    }

    /**
     * Deletes the snapshot if it was taken for this Snapshot. If only a running snapshot must be cancelled, a complete
     * one is kept.
     */
    private void delete(Snapshot snapshot, String repository, DeletionRule rule) {
        String name = snapshot.getStatus().snapshot();
        Optional<SnapshotInfo> wanted = cluster.require(api -> api.snapshot(repository, name))
                .filter(info ->
                        Origin.uidForDeletion(snapshot).equals(info.metadata().get(SnapshotMetadata.UID)))
                .filter(info -> rule == DeletionRule.Delete || info.state() == SnapshotInfo.State.IN_PROGRESS);
        if (wanted.isPresent()) {
            cluster.deleteSnapshot(
                    repository,
                    name,
                    "its Snapshot was deleted "
                            + (rule == DeletionRule.Delete ? "with deletionPolicy Delete" : "while it was running"));
        }
    }

    /** Writes an event if the spec says Delete, but no user wrote that. */
    private void reportWhyKept(Snapshot snapshot, String repository) {
        SnapshotStatus status = snapshot.getStatus();
        if (snapshot.getSpec().deletionPolicy() == SnapshotDeletion.Delete
                && DeletionRule.isOfEarlierVersion(snapshot)
                && status != null
                && status.snapshot() != null) {
            events.write(
                    snapshot,
                    EventWriter.Type.Normal,
                    BackupEventReason.SnapshotKept,
                    "snapshot " + status.snapshot() + " is kept in repository " + repository
                            + ": its deletionPolicy Delete is from an earlier version of the operator, not from a user."
                            + " To delete it, and lose what no other snapshot has: DELETE /_snapshot/" + repository
                            + "/" + UrlText.of(status.snapshot()));
        }
    }

    @Override
    public SnapshotStatus waiting(WaitingException why) {
        return new SnapshotStatusFactory(run.resource(), run.now()).waiting(why.reason(), why.explanation());
    }
}
