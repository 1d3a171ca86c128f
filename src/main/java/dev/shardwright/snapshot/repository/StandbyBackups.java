package dev.shardwright.snapshot.repository;

import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.RecoveryChoiceBuilder;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.recovery.point.NextRuns;
import dev.shardwright.snapshot.recovery.point.OverdueRule;
import dev.shardwright.snapshot.recovery.point.PastRuns;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Judges the age of the backup that a standby follows. Its schedules do not run, but they say when the first site takes
 * backups, because both sites have the same manifests.
 */
record StandbyBackups(
        SnapshotRepository repository, RepositoryReferences references, RestoreFrom from, String clusterUuid) {

    /** Adds since when backups are expected, and whether one is overdue, to a status with a new choice. */
    SnapshotRepositoryStatus withAge(SnapshotRepositoryStatus status, SnapshotCatalog catalog, Instant now) {
        Optional<CatalogEntry> taken =
                Optional.ofNullable(status.recovery().snapshot()).flatMap(catalog::named);
        if (taken.isEmpty()) {
            return status;
        }
        List<SnapshotSchedule> schedules = references.schedules(repository);
        NextRuns next =
                new NextRuns(repository.getMetadata().getName(), Optional.ofNullable(from.schedule()), schedules);
        OverdueRule rule = new OverdueRule(
                repository,
                from,
                clusterUuid,
                references.home(repository),
                schedules,
                next.renewing(taken),
                List.of(),
                PastRuns.of(taken, catalog, List.of()));
        Optional<Instant> overdue = rule.ofStandby(PastRuns.slowest(catalog), now);
        return status.toBuilder()
                .renewal(rule.renewal(now))
                .recovery(RecoveryChoiceBuilder.builder(status.recovery())
                        .overdueSince(overdue.map(Timestamps::text).orElse(null))
                        .build())
                .build();
    }
}
