package dev.shardwright.snapshot.backup;

import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.workflow.WaitingException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The conditions for the start of a snapshot. Each check throws a WaitingException if its condition is not met. */
record SnapshotPrerequisites(Snapshot snapshot, SnapshotReferences references) {
    /**
     * After this time, the snapshot starts although nodes are restarted or removed: an old backup is worse than a slow
     * snapshot.
     */
    private static final Duration MAX_WAIT = Duration.ofMinutes(15);

    SnapshotRepository repository() {
        String name = snapshot.getSpec().repositoryRef().name();
        return references
                .repository(snapshot)
                .orElseThrow(() -> new WaitingException(
                        SnapshotReason.RepositoryMissing,
                        "there is no SnapshotRepository " + name + " in this namespace: create it"));
    }

    /** The repository, if its snapshots can be read. */
    SnapshotRepository readable() {
        return require(false);
    }

    void check() {
        require(true);
    }

    private SnapshotRepository require(boolean writable) {
        SnapshotRepository repository = repository();
        references.cluster(snapshot).require();
        if (repository.getSpec().readOnly() && writable) {
            throw new WaitingException(
                    SnapshotReason.RepositoryReadOnly,
                    "SnapshotRepository " + repository.getMetadata().getName()
                            + " is read-only: use one that is not read-only");
        }
        Optional<String> blocker =
                writable ? RepositoryReadiness.blocker(repository) : RepositoryReadiness.readBlocker(repository);
        if (blocker.isPresent()) {
            throw new WaitingException(SnapshotReason.RepositoryNotReady, Message.quoting(blocker.get(), repository));
        }
        return repository;
    }

    /** Checks that no node is being restarted or removed. The restarts of an upgrade wait for its own snapshot, and no node changes during a handover. */
    void checkNodes(Instant now) {
        if (Labels.label(snapshot, Labels.BEFORE_UPGRADE_OF).isPresent()
                || Labels.label(snapshot, HandoverStatus.LAST_BACKUP_OF).isPresent()) {
            return;
        }
        Instant created = Timestamps.created(snapshot);
        Optional<String> changing = references.changing(snapshot);
        if (changing.isPresent() && now.isBefore(created.plus(MAX_WAIT))) {
            throw new WaitingException(SnapshotReason.ClusterChanging, changing.get());
        }
    }
}
