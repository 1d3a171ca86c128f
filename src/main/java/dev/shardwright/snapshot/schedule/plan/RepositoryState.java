package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.kubernetes.status.Conditions;
import java.util.Optional;

/**
 * Whether snapshots can be written to the repository now.
 *
 * @param reason the reason if they cannot
 * @param message the message if they cannot
 */
public record RepositoryState(boolean isReady, Reason reason, String message) {
    private static final RepositoryState READY = new RepositoryState(true, ScheduleReason.Scheduled, "");

    /**
     * The state of the repository with this name.
     *
     * @param isOfStandby whether the status of its cluster shows a standby. A repository that has a problem does not
     */
    static RepositoryState of(String name, Optional<SnapshotRepository> found, boolean isOfStandby) {
        if (found.isEmpty()) {
            return not(
                    ScheduleReason.RepositoryMissing,
                    name,
                    " does not exist: create it, or correct spec.template.spec.repositoryRef");
        }
        SnapshotRepository repository = found.get();
        if (repository.getMetadata().getDeletionTimestamp() != null) {
            return not(ScheduleReason.RepositoryNotReady, name, " is being deleted");
        }
        if (repository.getSpec().readOnly()) {
            return not(ScheduleReason.RepositoryReadOnly, name, " is read-only: use one that is not read-only");
        }
        if (Conditions.saysClusterHibernated(repository)) {
            return new RepositoryState(
                    false,
                    ConnectionReason.ClusterHibernated,
                    "ElasticCluster " + repository.getSpec().clusterName()
                            + " is hibernated, so no run starts. If one is due meanwhile, it starts when the nodes run again");
        }
        if (Conditions.find(repository, "Ready")
                .filter(ConnectionReason.ClusterHandedOver::isOf)
                .isPresent()) {
            return new RepositoryState(
                    false,
                    ConnectionReason.ClusterHandedOver,
                    "ElasticCluster " + repository.getSpec().clusterName()
                            + " was handed over to its standby, so no run starts");
        }
        if (isOfStandby
                || Conditions.find(repository, "Ready")
                        .filter(ConnectionReason.ClusterIsStandby::isOf)
                        .isPresent()) {
            return new RepositoryState(
                    false,
                    ConnectionReason.ClusterIsStandby,
                    "ElasticCluster " + repository.getSpec().clusterName()
                            + " is a standby, so no run starts before its promotion");
        }
        return RepositoryReadiness.blocker(repository)
                .map(why -> new RepositoryState(false, ScheduleReason.RepositoryNotReady, why))
                .orElse(READY);
    }

    /** Whether no run is due, and none counts as missed. */
    boolean holdsRuns() {
        return isStopped() || reason == ConnectionReason.ClusterIsStandby;
    }

    /** Whether a user has hibernated the cluster, or handed it over. */
    boolean isStopped() {
        return reason == ConnectionReason.ClusterHibernated || reason == ConnectionReason.ClusterHandedOver;
    }

    private static RepositoryState not(ScheduleReason reason, String name, String message) {
        return new RepositoryState(false, reason, "SnapshotRepository " + name + message);
    }
}
