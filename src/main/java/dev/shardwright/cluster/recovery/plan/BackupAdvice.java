package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.status.Conditions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the status of a cluster says about snapshots that a user may need. It has no side effects. */
public final class BackupAdvice {
    private BackupAdvice() {}

    public static List<String> of(
            ElasticCluster cluster,
            Optional<String> uuid,
            List<SnapshotRepository> repositories,
            Optional<RecoveryPoint> point) {
        Optional<RestoreFrom> from = Optional.ofNullable(cluster.getSpec().restoreFrom());
        Stream<String> ofOthers = repositories.stream()
                .filter(repository -> !repository.getSpec().readOnly())
                .flatMap(repository -> EarlierSnapshots.in(repository)
                        .filter(earlier -> uuid.equals(Optional.ofNullable(earlier.foundBy())) && !earlier.succeeded())
                        .flatMap(earlier -> about(earlier, repository))
                        .stream());
        // A recovery that would stop goes back to no snapshot, and the action of its point names the edit.
        boolean stops = point.filter(known -> known.outcome() == RecoveryPoint.Outcome.Stops)
                .isPresent();
        return Stream.of(
                        ofOthers,
                        repositories.stream().flatMap(repository -> aboutDoubt(repository, from).stream()),
                        stops
                                ? Stream.<String>empty()
                                : from.flatMap(wanted -> forNextTime(wanted, repositories)).stream(),
                        point.map(RecoveryPoint::action).stream())
                .flatMap(advice -> advice)
                .toList();
    }

    private static Optional<String> aboutDoubt(SnapshotRepository repository, Optional<RestoreFrom> from) {
        boolean isForRecovery = from.filter(wanted -> wanted.names(repository)).isPresent();
        return Doubt.in(repository)
                .filter(doubt -> doubt.awaitsReading()
                        && (isForRecovery || !repository.getSpec().readOnly()))
                .map(doubt -> "the snapshots of SnapshotRepository "
                        + repository.getMetadata().getName() + " are in doubt"
                        + (isForRecovery ? ", and spec.restoreFrom would use them after a loss" : "")
                        + ": docs/repositories.md#damaged-backups");
    }

    private static Optional<String> about(EarlierSnapshots earlier, SnapshotRepository repository) {
        String name = "SnapshotRepository " + repository.getMetadata().getName();
        boolean isRefused = Conditions.find(repository, "Ready")
                .filter(RepositoryReason.SecondWriter::isOf)
                .isPresent();
        if (!isRefused) {
            return Optional.empty();
        }
        return Optional.of(
                earlier.restored()
                        ? "this cluster takes no snapshots yet: see " + name
                        : "this cluster is new, and " + name + " has " + earlier.describe()
                                + ". If it replaces that one, a restore comes first: docs/disaster-recovery.md");
    }

    private static Optional<String> forNextTime(RestoreFrom from, List<SnapshotRepository> repositories) {
        if (repositories.stream()
                .noneMatch(repository ->
                        from.names(repository) && !repository.getSpec().readOnly())) {
            return Optional.empty();
        }
        if (from.snapshot() != null) {
            return Optional.of(
                    "remove spec.restoreFrom.snapshot: the next recovery would go back to " + from.snapshot());
        }
        return Optional.ofNullable(from.before())
                .map(time -> "remove spec.restoreFrom.before: the next recovery would go back to " + time);
    }

    /** What a user who has lost the master nodes can get back from snapshots. */
    public static String newest(Optional<RecoveryPoint> found, List<SnapshotRepository> repositories) {
        if (found.isEmpty()) {
            return repositories.isEmpty()
                    ? "There is no snapshot: the cluster has no SnapshotRepository"
                    : "No snapshot is known: each SnapshotRepository of the cluster is read-only";
        }
        RecoveryPoint point = found.get();
        boolean isInDoubt = repositories.stream()
                .filter(repository -> repository.getMetadata().getName().equals(point.repository()))
                .anyMatch(repository ->
                        Doubt.in(repository).filter(Doubt::awaitsReading).isPresent());
        String recovery = "A recovery from SnapshotRepository " + point.repository();
        String result =
                switch (point.outcome()) {
                    case Restores -> recovery + " would take snapshot " + point.snapshot() + " of " + point.startedAt();
                    case Stops -> recovery + " would stop and wait for you";
                    case StartsEmpty -> recovery + " would find no snapshot";
                    case Unknown -> "The result of a recovery is not known: " + point.message();
                };
        return result
                + (point.missing() == null ? "" : ". Some data would be missing")
                + (isInDoubt ? ". The snapshots are in doubt" : "")
                + ". See status.recoveryPoint";
    }
}
