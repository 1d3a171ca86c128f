package dev.shardwright.snapshot.repository;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Digest;
import dev.shardwright.recovery.plan.RecoveryState;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.SnapshotCatalogReader;
import dev.shardwright.workflow.WaitingException;
import dev.shardwright.workflow.WorkflowRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Keeps status.recoveryPoint of a repository current. It reads the bucket only after a check of the repository, after a
 * Snapshot has ended or was deleted, and when spec.restoreFrom has changed.
 */
final class RecoveryPointWatch {
    /** Hundreds of Snapshots can change in a row. This is also the first pause after a failure. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** A node can restart during a read, so the last point stays for this time. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** What the point in the status was made for. */
    private record Occasion(String request, boolean isNamed, String verifiedAt, String snapshots) {}

    private Optional<Occasion> done = Optional.empty();
    private Optional<Instant> failingSince = Optional.empty();
    private Instant notBefore = Instant.MIN;

    /** Returns after which time it must be called again; empty if the point is current. */
    Optional<Duration> update(
            WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run,
            RepositoryReferences references,
            TargetCluster cluster,
            SnapshotCatalogReader reader) {
        SnapshotRepository repository = run.resource();
        Optional<RecoveryPointReport> wanted = report(repository, references);
        if (wanted.isEmpty()) {
            // While the cluster is not known, what was kept for it stays kept.
            references.clusterUuid(repository).ifPresent(known -> write(run, null));
            return Optional.empty();
        }
        RecoveryPointReport report = wanted.get();
        List<Snapshot> resources = references.snapshots(repository);
        Optional<Occasion> occasion = Optional.of(new Occasion(
                report.request(),
                report.declared().isPresent(),
                repository.getStatus().verifiedAt(),
                ended(resources)));
        if (report.last().isPresent() && occasion.equals(done)) {
            return Optional.empty();
        }
        if (run.now().isBefore(notBefore)) {
            return Optional.of(Duration.between(run.now(), notBefore));
        }
        done = Optional.empty();
        try {
            // In this order, an index that is created meanwhile cannot seem to be missing.
            LivingData living =
                    new LivingData(cluster.require(DataApi::listIndices), cluster.ask(DataApi::dataStreams));
            SnapshotCatalog catalog = stored(cluster, Registration.name(repository), reader);
            write(run, report.of(catalog, living, resources, cluster.ask(DataApi::identity)));
            done = occasion;
            failingSince = Optional.empty();
            notBefore = run.now().plus(PAUSE);
            return Optional.empty();
        } catch (WaitingException e) {
            failingSince = failingSince.or(() -> Optional.of(run.now()));
            Duration failing = Duration.between(failingSince.get(), run.now());
            if (failing.compareTo(PATIENCE) >= 0) {
                // If the whole cluster is down, this ends the check, and the last point stays: it is needed most then.
                cluster.ask(api -> api.repository(Registration.name(repository)));
                write(run, report.unknown(e.getMessage()));
            }
            Duration pause = Collections.min(List.of(failing.plus(PAUSE), PATIENCE));
            notBefore = run.now().plus(pause);
            return Optional.of(pause);
        }
    }

    /** Called before the repository becomes ready, because retention begins then. */
    void holdRetention(WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run, RepositoryReferences references) {
        report(run.resource(), references)
                .filter(report -> report.declared().isPresent() && report.last().isEmpty())
                .ifPresent(report -> {
                    done = Optional.empty();
                    write(run, report.notReadYet());
                });
    }

    /** A repository that has failed its check promises nothing. */
    SnapshotRepositoryStatus withdraw(
            SnapshotRepositoryStatus failed, SnapshotRepository repository, RepositoryReferences references) {
        done = Optional.empty();
        return report(repository, references)
                .filter(any -> failed.recoveryPoint() != null)
                .map(report -> report.unknown(
                        "SnapshotRepository " + repository.getMetadata().getName() + " is not ready"))
                .map(point -> failed.toBuilder().recoveryPoint(point).build())
                .orElse(failed);
    }

    /** Empty if no recovery of a managed cluster would read this repository, or if one runs. */
    private static Optional<RecoveryPointReport> report(
            SnapshotRepository repository, RepositoryReferences references) {
        RecoveryState recovery = references.recovery(repository);
        Optional<RestoreFrom> declared = recovery.declared().filter(from -> from.names(repository));
        return references
                .clusterUuid(repository)
                .filter(any -> !recovery.isOpen()
                        && (declared.isPresent() || !repository.getSpec().readOnly()))
                .map(uuid -> new RecoveryPointReport(repository, declared, uuid));
    }

    /** A snapshot in progress would be lost with its cluster. */
    private static SnapshotCatalog stored(TargetCluster cluster, String repository, SnapshotCatalogReader reader) {
        return reader.read(
                cluster,
                repository,
                cluster.require(api -> api.listSnapshots(repository)).stream()
                        .filter(listed -> !listed.state().equals(Optional.of(SnapshotInfo.State.IN_PROGRESS)))
                        .toList());
    }

    private static String ended(List<Snapshot> resources) {
        return Digest.shortOf(resources.stream()
                .filter(Snapshot::hasFinished)
                .map(snapshot -> snapshot.getMetadata().getUid())
                .sorted()
                .toList());
    }

    private static void write(WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run, RecoveryPoint point) {
        run.write(run.resource().getStatus().toBuilder().recoveryPoint(point).build());
    }
}
