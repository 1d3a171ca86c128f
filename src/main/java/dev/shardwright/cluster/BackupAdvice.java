package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.kubernetes.status.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What the status of a cluster says about snapshots that a user may need. It has no side effects. */
final class BackupAdvice {
    private BackupAdvice() {}

    static Optional<String> of(ElasticCluster cluster, Optional<String> uuid, List<SnapshotRepository> repositories) {
        Optional<RestoreFrom> from = Optional.ofNullable(cluster.getSpec().restoreFrom());
        return repositories.stream()
                .filter(repository -> !repository.getSpec().readOnly())
                .flatMap(repository -> EarlierSnapshots.in(repository)
                        .filter(earlier -> uuid.equals(Optional.ofNullable(earlier.foundBy())) && !earlier.succeeded())
                        .flatMap(earlier -> about(earlier, repository))
                        .stream())
                .findFirst()
                .or(() -> repositories.stream()
                        .flatMap(repository -> aboutDoubt(repository, from).stream())
                        .findFirst())
                .or(() -> from.flatMap(wanted -> forNextTime(wanted, repositories)));
    }

    private static Optional<String> aboutDoubt(SnapshotRepository repository, Optional<RestoreFrom> from) {
        boolean isForRecovery = from.filter(wanted -> wanted.names(repository)).isPresent();
        return Doubt.in(repository)
                .filter(doubt -> doubt.awaitsReading()
                        && (isForRecovery || !repository.getSpec().readOnly()))
                .map(doubt -> "the snapshots of SnapshotRepository "
                        + repository.getMetadata().getName() + " are in doubt"
                        + (isForRecovery ? ", and spec.restoreFrom would use them after a loss" : "")
                        + ": docs/damaged-backups.md");
    }

    private static Optional<String> about(EarlierSnapshots earlier, SnapshotRepository repository) {
        String name = "SnapshotRepository " + repository.getMetadata().getName();
        boolean isRefused = Conditions.find(repository, "Ready")
                .filter(SnapshotReason.SecondWriter::isOf)
                .isPresent();
        if (earlier.restored()) {
            return isRefused ? Optional.of("this cluster takes no snapshots yet: see " + name) : Optional.empty();
        }
        return isRefused || repository.getSpec().allowSecondWriter()
                ? Optional.of("this cluster is new, and " + name + " has " + earlier.describe()
                        + ". If it replaces that one, a restore comes first: docs/disaster-recovery.md")
                : Optional.empty();
    }

    private static Optional<String> forNextTime(RestoreFrom from, List<SnapshotRepository> repositories) {
        Optional<SnapshotRepository> named =
                repositories.stream().filter(from::names).findFirst();
        if (named.isEmpty()) {
            return Optional.of("spec.restoreFrom: this cluster has no SnapshotRepository "
                    + from.repositoryRef().name() + ", so it would not come back after a loss");
        }
        if (named.get().getSpec().readOnly()) {
            return Optional.empty();
        }
        if (from.snapshot() != null) {
            return Optional.of(
                    "remove spec.restoreFrom.snapshot: the next recovery would go back to " + from.snapshot());
        }
        return Optional.ofNullable(from.before())
                .map(time -> "remove spec.restoreFrom.before: the next recovery would go back to " + time);
    }

    /** @param snapshots those in the namespace */
    static String newest(List<SnapshotRepository> repositories, List<Snapshot> snapshots, Instant now) {
        if (repositories.isEmpty()) {
            return "There is no snapshot: the cluster has no SnapshotRepository";
        }
        List<String> names = repositories.stream()
                .map(repository -> repository.getMetadata().getName())
                .toList();
        return snapshots.stream()
                .filter(snapshot -> Conditions.isTrue(snapshot, "Succeeded")
                        && Conditions.find(snapshot, "Expired").isEmpty()
                        && names.contains(snapshot.getSpec().repositoryRef().name()))
                .max(Comparator.comparing(BackupAdvice::start))
                .map(snapshot -> "The newest Snapshot is "
                        + snapshot.getMetadata().getName() + " of " + Timestamps.text(start(snapshot)) + ", less than "
                        + (Duration.between(start(snapshot), now).toHours() + 1) + " h old, with "
                        + snapshot.getStatus().indices() + " indices"
                        + (Conditions.find(snapshot, "Trusted").isPresent() ? ". It is in doubt" : ""))
                .orElse("No Snapshot of this cluster has succeeded, so there may be no snapshot");
    }

    private static Instant start(Snapshot snapshot) {
        return Timestamps.parse(snapshot.getStatus().startedAt()).orElse(Instant.EPOCH);
    }
}
