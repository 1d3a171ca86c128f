package dev.shardwright.migration.snapshots;

import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec.LifecyclePolicies;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.plan.CatchUp;
import dev.shardwright.migration.plan.ChildResources;
import dev.shardwright.migration.plan.MigrationStatusFactory;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The current round: a Snapshot on the source, and its Restore on the target. They are created when they are needed. If
 * one of them is not ready yet, the workflow waits.
 */
public record CopyRound(Migration migration, MigrationReferences references) {

    /** Both clusters must be able to use the repository. */
    public void requireRepositories() {
        for (SnapshotRepository repository :
                List.of(children().source(), children().target())) {
            Optional<String> blocker = RepositoryReadiness.blocker(child(repository));
            if (blocker.isPresent()) {
                throw new WaitingException(
                        MigrationReason.RepositoryNotReady, Message.quoting(blocker.get(), child(repository)));
            }
        }
    }

    public Snapshot snapshot() {
        Snapshot snapshot = child(children().snapshot(CatchUp.currentRound(migration)));
        SnapshotStatus status = snapshot.getStatus();
        requireSuccess(
                snapshot, snapshot.hasFinished(), Optional.ofNullable(status).map(SnapshotStatus::waitingFor));
        return snapshot;
    }

    public Restore restore() {
        Restore restore = child(children().restore(CatchUp.currentRound(migration)));
        RestoreStatus status = restore.getStatus();
        requireSuccess(
                restore, restore.hasFinished(), Optional.ofNullable(status).map(RestoreStatus::waitingFor));
        return restore;
    }

    /** A Restore of this round must have finished, successfully or not. */
    public void requireNoRestore() {
        Optional<Restore> restore = references.find(children().restore(CatchUp.currentRound(migration)));
        if (restore.isPresent() && !restore.get().hasFinished()) {
            throw running(restore.get(), Optional.empty());
        }
    }

    /** The Snapshot of this round; empty if it does not exist or does not belong to the Migration. */
    public Optional<Snapshot> findSnapshot() {
        return findSnapshot(CatchUp.currentRound(migration));
    }

    /**
     * The Snapshot of the last round before this one that was restored. The indices that it has created on the target
     * belong to this Migration.
     */
    Optional<Snapshot> earlierSnapshot() {
        return IntStream.iterate(
                        CatchUp.currentRound(migration) - 1, round -> round >= ChildResources.FIRST, round -> round - 1)
                .boxed()
                .filter(round -> findRestore(round).isPresent())
                .findFirst()
                .flatMap(this::findSnapshot);
    }

    /** The Snapshots of the rounds whose Restores have succeeded, oldest first. */
    public List<Snapshot> restoredSnapshots() {
        return IntStream.rangeClosed(ChildResources.FIRST, CatchUp.currentRound(migration))
                .filter(round -> findRestore(round)
                        .filter(restore -> Conditions.isTrue(restore, MigrationStatusFactory.SUCCEEDED))
                        .isPresent())
                .mapToObj(this::findSnapshot)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether a Restore has kept the lifecycle policies of its indices. */
    public boolean hasKeptPolicies() {
        return IntStream.rangeClosed(ChildResources.FIRST, CatchUp.currentRound(migration))
                .mapToObj(this::findRestore)
                .flatMap(Optional::stream)
                .anyMatch(restore -> restore.getSpec().lifecyclePolicies() == LifecyclePolicies.Keep);
    }

    private Optional<Restore> findRestore(int round) {
        return references.find(children().restore(round)).filter(this::isOwn);
    }

    private Optional<Snapshot> findSnapshot(int round) {
        return references.find(children().snapshot(round)).filter(this::isOwn);
    }

    /** Returns the existing resource, or creates it. A resource of another owner is not used. */
    private <T extends HasMetadata> T child(T wanted) {
        T child = references.find(wanted).orElseGet(() -> references.create(wanted));
        if (!isOwn(child)) {
            throw new WaitingException(
                    MigrationReason.NameTaken,
                    "name already in use: " + Names.withKind(child)
                            + " was not created by this Migration, and the operator does not change it. Delete it, or"
                            + " give the Migration another name");
        }
        return child;
    }

    private static void requireSuccess(
            CustomResource<?, ? extends HasConditions> child, boolean finished, Optional<String> waitingFor) {
        if (!finished) {
            throw running(child, waitingFor);
        }
        Optional<Condition> succeeded = Conditions.find(child, MigrationStatusFactory.SUCCEEDED);
        if (succeeded.filter(c -> c.getStatus().equals("True")).isEmpty()) {
            throw new FailedException(
                    succeeded.<Reason>map(c -> c::getReason).orElse(SnapshotReason.Failed),
                    succeeded
                            .map(Message::of)
                            .orElse(Message.of("no reason is known"))
                            .withCause(why -> Names.withKind(child) + ": " + why));
        }
    }

    private static WaitingException running(
            CustomResource<?, ? extends HasConditions> child, Optional<String> waitingFor) {
        return new WaitingException(
                child instanceof Restore ? MigrationReason.RestoreRuns : MigrationReason.SnapshotRuns,
                Message.quoting(
                        Names.withKind(child)
                                + waitingFor.map(what -> " waits: " + what).orElse(" is in progress"),
                        child));
    }

    private boolean isOwn(HasMetadata child) {
        return Ownership.by(migration, child);
    }

    private ChildResources children() {
        return new ChildResources(migration);
    }
}
