package dev.shardwright.snapshot.backup;

import dev.shardwright.api.AutoscalingStatus;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.errors.Unreadable;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.base.workflow.reconcile.WorkflowReconciler;
import dev.shardwright.snapshot.ClusterSchedules;
import dev.shardwright.snapshot.RepositoryCluster;
import dev.shardwright.snapshot.repository.RepositoryStatuses;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import java.util.List;
import java.util.Optional;

/**
 * The objects that Snapshots refer to, from the caches of the operator. Only the counts are read from the API server.
 */
final class SnapshotReferences implements WorkflowReconciler.RelatedObjects {
    private final WorkflowKubernetes kubernetes;

    SnapshotReferences(WorkflowKubernetes kubernetes) {
        this.kubernetes = kubernetes;
    }

    /** The SnapshotRepository in the spec; empty if it does not exist. */
    Optional<SnapshotRepository> repository(Snapshot snapshot) {
        return kubernetes.cached(
                SnapshotRepository.class,
                snapshot.getMetadata().getNamespace(),
                snapshot.getSpec().repositoryRef().name());
    }

    /** The cluster of the repository. */
    LinkState cluster(Snapshot snapshot) {
        return RepositoryCluster.of(kubernetes, snapshot, repository(snapshot));
    }

    /** The UUID of the cluster; empty if it is not known. */
    Optional<String> clusterUuid(Snapshot snapshot) {
        return entry(snapshot).flatMap(ClusterDirectory.Entry::clusterUuid);
    }

    /** The SnapshotSchedules of an ElasticCluster, in all its repositories. */
    List<SnapshotSchedule> schedules(Snapshot snapshot) {
        return repository(snapshot)
                .map(new ClusterSchedules(kubernetes)::beside)
                .orElse(List.of());
    }

    /** The Snapshots in all repositories of its cluster. */
    List<Snapshot> ofSameCluster(Snapshot snapshot) {
        Optional<ClusterRef> cluster = clusterRef(snapshot);
        return kubernetes.allCached(Snapshot.class, snapshot.getMetadata().getNamespace()).stream()
                .filter(other ->
                        Unreadable.in(other).isEmpty() && clusterRef(other).equals(cluster))
                .toList();
    }

    private Optional<ClusterRef> clusterRef(Snapshot snapshot) {
        return repository(snapshot).map(repository -> repository.getSpec().clusterRef());
    }

    /** The sizes that autoscaling has chosen for the pools of an ElasticCluster. */
    List<AutoscalingStatus> poolSizes(Snapshot snapshot) {
        return repository(snapshot)
                .flatMap(repository -> kubernetes.elasticCluster(snapshot, repository.getSpec()))
                .map(ElasticCluster::getStatus)
                .map(ElasticClusterStatus::autoscaling)
                .orElse(List.of());
    }

    /** The change of the cluster's nodes that would disturb a snapshot; empty if there is none. */
    Optional<String> changing(Snapshot snapshot) {
        // A change with waits can take hours, and its next restart waits for a running snapshot.
        return entry(snapshot).filter(cluster -> !cluster.betweenRestarts()).flatMap(ClusterDirectory.Entry::changing);
    }

    private Optional<ClusterDirectory.Entry> entry(Snapshot snapshot) {
        return repository(snapshot).flatMap(repository -> kubernetes.entry(snapshot, repository.getSpec()));
    }

    /** The counts from before the snapshot; empty if there are none. */
    Optional<Counts> counts(Snapshot snapshot) {
        return CountsFile.find(kubernetes, snapshot);
    }

    RepositoryStatuses repositoryStatuses() {
        return RepositoryStatuses.of(kubernetes);
    }

    /** Identifies the Kubernetes, the namespace and the name of an ElasticCluster. */
    Optional<String> home(Snapshot snapshot) {
        return repository(snapshot).flatMap(repository -> kubernetes.home(snapshot, repository.getSpec()));
    }
}
