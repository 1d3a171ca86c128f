package dev.shardwright.snapshot.restore;

import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.repository.RepositoryStatuses;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreSpecCheck;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The objects that must exist and be ready before a restore can start. */
record RestorePrerequisites(Restore restore, RestoreReferences references) {
    /**
     * The snapshot and the cluster of the restore.
     *
     * @throws WaitingException if something is missing or not ready
     * @throws FailedException if the Snapshot has failed
     */
    SnapshotLocation place(Function<SnapshotLocation, LinkState> cluster) {
        Optional<Snapshot> snapshot = references.snapshot(restore);
        if (restore.getSpec().snapshotRef() != null) {
            requireResult(snapshot.orElseThrow(this::missingSnapshot));
        }
        SnapshotRepository repository = repository(snapshot);
        SnapshotLocation place = SnapshotLocation.of(
                repository.getSpec(),
                Registration.name(repository),
                Optional.ofNullable(restore.getSpec().snapshot())
                        .orElseGet(() -> snapshot.orElseThrow().getStatus().snapshot()));
        cluster.apply(place).require();
        Optional<String> blocker = RepositoryReadiness.readBlocker(repository);
        if (blocker.isPresent()) {
            throw new WaitingException(RestoreReason.RepositoryNotReady, Message.quoting(blocker.get(), repository));
        }
        return place;
    }

    /**
     * Where the Restore may have run if its Snapshot is missing; otherwise none. Without a repository in the spec, that is
     * any ElasticCluster of the namespace that has one. The places have no snapshot.
     */
    List<SnapshotLocation> placesWithoutSnapshot() {
        RestoreSpec spec = restore.getSpec();
        if (spec.snapshotRef() == null || references.snapshot(restore).isPresent()) {
            return List.of();
        }
        Stream<SnapshotRepository> repositories = spec.repositoryRef() != null
                ? references.repository(restore).stream()
                : RepositoryStatuses.of(references.kubernetes())
                        .list(restore.getMetadata().getNamespace())
                        .stream()
                        .filter(repository -> repository.getSpec().clusterRef() != null);
        return repositories
                .filter(repository ->
                        RestoreSpecCheck.ofRepository(spec, repository).isEmpty())
                .map(repository -> SnapshotLocation.of(repository.getSpec(), Registration.name(repository), null))
                .toList();
    }

    /**
     * The place with the name in the repository, if spec.snapshot has that of a Snapshot. A snapshot that has exactly this
     * name comes first.
     */
    SnapshotLocation withStoredName(SnapshotLocation place, TargetCluster cluster) {
        Optional<Snapshot> resource = Optional.ofNullable(restore.getSpec().snapshot())
                .flatMap(name -> references.snapshotNamed(restore, name));
        if (resource.isEmpty()
                || cluster.require(api -> api.snapshot(place.repository(), place.snapshot()))
                        .isPresent()) {
            return place;
        }
        requireResult(resource.get());
        return place.with(resource.get().getStatus().snapshot());
    }

    /** A new Snapshot of this name would save the present state, which the user wants to replace. */
    private WaitingException missingSnapshot() {
        return new WaitingException(
                RestoreReason.SnapshotMissing,
                Message.of(
                        "there is no Snapshot "
                                + restore.getSpec().snapshotRef().name() + " in this namespace",
                        "For a snapshot that only the repository has, use repositoryRef and snapshot in place of snapshotRef. If this Restore is no longer needed, delete it, also in Git",
                        Remedies.kubectl(restore, "To find the right name", "get", "essnap")));
    }

    private static void requireResult(Snapshot snapshot) {
        String name = snapshot.getMetadata().getName();
        SnapshotStatus status = snapshot.getStatus();
        if (status == null || status.finishedAt() == null) {
            throw new WaitingException(RestoreReason.SnapshotRuns, "Snapshot " + name + " has not finished yet");
        }
        Optional<Condition> succeeded = Conditions.find(status.conditions(), RestoreStatusFactory.SUCCEEDED);
        // The preflight check finds out whether the missing shards of a partial snapshot are needed, and whether
        // a lost one has come back.
        if (succeeded
                .filter(c -> c.getStatus().equals("True")
                        || SnapshotReason.Partial.isOf(c)
                        || ScheduleReason.SnapshotLost.isOf(c))
                .isEmpty()) {
            throw new FailedException(
                    RestoreReason.SnapshotNotGood,
                    succeeded
                            .map(Message::of)
                            .orElse(Message.of("its status has no message"))
                            .withCause(why -> "Snapshot " + name + " did not succeed: " + why));
        }
    }

    private SnapshotRepository repository(Optional<Snapshot> snapshot) {
        RestoreSpec spec = restore.getSpec();
        SnapshotRepository repository = references.repository(restore).orElseThrow(() -> {
            RepositoryRef wanted = Optional.ofNullable(spec.repositoryRef())
                    .orElseGet(() -> snapshot.orElseThrow().getSpec().repositoryRef());
            return new WaitingException(
                    RestoreReason.RepositoryMissing,
                    "there is no SnapshotRepository " + wanted.name() + " in this namespace: create it");
        });
        Optional<String> problem = RestoreSpecCheck.ofRepository(spec, repository);
        if (problem.isPresent()) {
            throw new WaitingException(RestoreReason.InvalidSpec, problem.get());
        }
        return repository;
    }
}
