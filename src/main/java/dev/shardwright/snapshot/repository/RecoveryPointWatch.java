package dev.shardwright.snapshot.repository;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryPointBuilder;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Renewal;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleSpec;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.snapshot.ListedSnapshot;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.datadrop.MeasuredSnapshot;
import dev.shardwright.snapshot.recovery.choice.OtherRepositories;
import dev.shardwright.snapshot.recovery.point.CurrentIndices;
import dev.shardwright.snapshot.recovery.point.NextRuns;
import dev.shardwright.snapshot.recovery.point.OverdueRule;
import dev.shardwright.snapshot.recovery.point.PastRuns;
import dev.shardwright.snapshot.recovery.point.RecoveryPointFactory;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.repository.plan.RepositoryStatusFactory;
import dev.shardwright.snapshot.steps.SnapshotCatalogReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps status.recoveryPoint of a repository current. It reads the bucket only after a check of the repository, after a
 * Snapshot has ended or was deleted, and when spec.restoreFrom or a schedule has changed.
 */
final class RecoveryPointWatch {
    /**
     * The least time between two reads of the bucket, because hundreds of Snapshots can change in a row. It is also the
     * first pause after a failure.
     */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** A node can restart during a read, so the last point stays for this time. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The inputs of the point in the status. The bucket is read again when one of them changes. */
    private record Occasion(
            String request,
            boolean isNamed,
            String verifiedAt,
            String snapshots,
            List<String> elsewhere,
            Map<String, SnapshotScheduleSpec> schedules) {}

    /** The result of the last read. The age of the point is judged again without another one. */
    private record Reading(Occasion occasion, RecoveryPoint point, PastRuns past, List<SnapshotSchedule> renewing) {}

    private final OtherRepositoriesReader otherRepositories = new OtherRepositoriesReader();
    private Optional<Reading> done = Optional.empty();
    private Optional<Instant> failingSince = Optional.empty();
    private Instant notBefore = Instant.MIN;

    /** Returns after which time it must be called again; empty if only an event can change the point. */
    Optional<Duration> update(
            WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run,
            RepositoryReferences references,
            TargetCluster cluster,
            SnapshotCatalogReader reader) {
        SnapshotRepository repository = run.resource();
        Optional<RecoveryPointFactory> wanted = report(repository, references);
        if (wanted.isEmpty()) {
            // While the cluster is not known, what was kept for it stays kept.
            references.clusterUuid(repository).ifPresent(known -> write(run, null, null));
            return Optional.empty();
        }
        RecoveryPointFactory report = wanted.get();
        List<Snapshot> resources = references.snapshots(repository);
        Occasion occasion = new Occasion(
                report.request(),
                report.declared().isPresent(),
                repository.getStatus().verifiedAt(),
                ended(resources),
                OtherRepositoriesReader.writable(repository, references).stream()
                        .map(other -> ended(references.snapshots(other)))
                        .sorted()
                        .toList(),
                report.schedules().stream().collect(Collectors.toMap(NextRuns::name, SnapshotSchedule::getSpec)));
        if (report.last().isPresent() && done.map(Reading::occasion).equals(Optional.of(occasion))) {
            return writeWithAge(run, references, report, resources);
        }
        if (run.now().isBefore(notBefore)) {
            return Optional.of(Duration.between(run.now(), notBefore));
        }
        done = Optional.empty();
        try {
            // In this order, an index that is created meanwhile cannot seem to be missing.
            CurrentIndices living =
                    new CurrentIndices(cluster.require(DataApi::listIndices), cluster.ask(DataApi::dataStreams));
            String name = Registration.name(repository);
            List<ListedSnapshot> listed = cluster.require(api -> api.listSnapshots(name));
            SnapshotCatalog catalog = reader.readEnded(cluster, name, listed);
            OtherRepositories others = report.declared()
                    .map(from -> otherRepositories.read(repository, from, references, cluster))
                    .orElse(OtherRepositories.NONE);
            RecoveryPoint point = report.of(catalog, others, living, resources, cluster.ask(DataApi::identity));
            Optional<CatalogEntry> taken = catalog.newestFirst().stream()
                    .filter(entry -> entry.name().equals(point.snapshot()))
                    .findFirst();
            done = Optional.of(
                    new Reading(occasion, point, PastRuns.of(taken, catalog, listed), renewing(report, taken)));
            failingSince = Optional.empty();
            notBefore = run.now().plus(PAUSE);
            return writeWithAge(run, references, report, resources);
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

    /** Returns the time until the point is overdue. */
    private Optional<Duration> writeWithAge(
            WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run,
            RepositoryReferences references,
            RecoveryPointFactory report,
            List<Snapshot> resources) {
        Reading reading = done.orElseThrow();
        if (report.declared().isEmpty()) {
            write(run, reading.point(), null);
            return Optional.empty();
        }
        SnapshotRepository repository = run.resource();
        OverdueRule rule = new OverdueRule(
                repository,
                report.declared().get(),
                report.clusterUuid(),
                references.home(repository),
                report.schedules(),
                reading.renewing(),
                resources,
                reading.past());
        Instant now = run.now();
        RecoveryPoint point = rule.applyTo(reading.point(), now);
        write(run, point, rule.renewal(now));
        return Timestamps.parse(point.overdueAt()).filter(now::isBefore).map(at -> Duration.between(now, at));
    }

    private static List<SnapshotSchedule> renewing(RecoveryPointFactory report, Optional<CatalogEntry> taken) {
        return report.repository().getSpec().readOnly()
                ? List.of()
                : report.nextRuns().renewing(taken);
    }

    /**
     * Writes a first point that keeps all snapshots. This must happen before the repository becomes ready, because
     * retention begins then.
     */
    void holdRetention(WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run, RepositoryReferences references) {
        report(run.resource(), references)
                .filter(report -> report.declared().isPresent() && report.last().isEmpty())
                .ifPresent(report -> {
                    done = Optional.empty();
                    write(run, report.notReadYet());
                });
    }

    /**
     * Sets the recovery point to Unknown after a failed check of the repository. If the cluster is only hibernated or handed over, the
     * point stays, because that says nothing about the snapshots.
     */
    SnapshotRepositoryStatus withdraw(
            SnapshotRepositoryStatus failed,
            SnapshotRepository repository,
            RepositoryReferences references,
            Instant now) {
        done = Optional.empty();
        if (Conditions.find(failed.conditions(), RepositoryStatusFactory.READY)
                .filter(ConnectionReason::isRequestedStop)
                .isPresent()) {
            return hibernated(failed, now);
        }
        if (failed.recoveryPoint() == null) {
            return failed;
        }
        return report(repository, references)
                .map(report -> report.unknown(
                        "SnapshotRepository " + repository.getMetadata().getName() + " is not ready"))
                .map(point -> failed.toBuilder().recoveryPoint(point).build())
                .orElse(failed);
    }

    /** No run is due while the cluster is hibernated. A point that was overdue before stays so. */
    private static SnapshotRepositoryStatus hibernated(SnapshotRepositoryStatus status, Instant now) {
        RecoveryPoint point = status.recoveryPoint();
        if (point == null) {
            return status;
        }
        boolean isOverdue = point.action() != null
                && Timestamps.parse(point.overdueAt())
                        .filter(at -> !now.isBefore(at))
                        .isPresent();
        return isOverdue
                ? status
                : status.toBuilder()
                        .recoveryPoint(RecoveryPointBuilder.builder(point)
                                .overdueAt(null)
                                .build())
                        .renewal(null)
                        .build();
    }

    /**
     * The factory for the point; empty if no recovery of a managed cluster would read this repository, or if one runs
     * now.
     */
    private static Optional<RecoveryPointFactory> report(
            SnapshotRepository repository, RepositoryReferences references) {
        RecoveryState recovery = references.recovery(repository);
        Optional<RestoreFrom> declared = recovery.declared().filter(from -> from.names(repository));
        if (recovery.isOpen() || (declared.isEmpty() && repository.getSpec().readOnly())) {
            return Optional.empty();
        }
        return references
                .clusterUuid(repository)
                .map(uuid -> new RecoveryPointFactory(repository, declared, uuid, references.schedules(repository)));
    }

    private static String ended(List<Snapshot> resources) {
        return Digest.shortOf(resources.stream()
                .filter(Snapshot::hasFinished)
                .map(snapshot -> snapshot.getMetadata().getUid() + MeasuredSnapshot.isPending(snapshot))
                .sorted()
                .toList());
    }

    private static void write(WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run, RecoveryPoint point) {
        write(run, point, run.resource().getStatus().renewal());
    }

    private static void write(
            WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run, RecoveryPoint point, Renewal renewal) {
        run.write(run.resource().getStatus().toBuilder()
                .recoveryPoint(point)
                .renewal(renewal)
                .build());
    }
}
