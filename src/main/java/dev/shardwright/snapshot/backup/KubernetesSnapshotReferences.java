package dev.shardwright.snapshot.backup;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.connection.DeletedClusters;
import dev.shardwright.connection.StartupGracePeriod;
import dev.shardwright.connection.WatchedClusters;
import dev.shardwright.snapshot.RepositoryCluster;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.workflow.reconcile.WorkflowReconciler;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The objects that Snapshots refer to, from the caches of the operator. Only the counts are read from the API server.
 */
final class KubernetesSnapshotReferences implements SnapshotReferences, WorkflowReconciler.RelatedObjects {
    private final KubernetesClient client;
    private final ClusterDirectory clusters;
    private final Cache<SnapshotRepository> repositories;
    private final WatchedClusters repositoryClusters;
    private final StartupGracePeriod gracePeriod;

    /** @param changed called with each Snapshot whose Secrets have changed */
    KubernetesSnapshotReferences(
            KubernetesClient client,
            InstantSource clock,
            ClusterDirectory clusters,
            Cache<SnapshotRepository> repositories,
            Consumer<ResourceID> changed) {
        this.client = client;
        this.clusters = clusters;
        this.repositories = repositories;
        this.repositoryClusters = new WatchedClusters(client, clusters, changed);
        this.gracePeriod = new StartupGracePeriod(clock, new DeletedClusters(client)::isGone);
    }

    @Override
    public Optional<SnapshotRepository> repository(Snapshot snapshot) {
        return repositories.get(new ResourceID(
                snapshot.getSpec().repositoryRef().name(),
                snapshot.getMetadata().getNamespace()));
    }

    @Override
    public ClusterResolver.Lookup cluster(Snapshot snapshot) {
        return RepositoryCluster.of(repositoryClusters, ResourceID.fromResource(snapshot), repository(snapshot));
    }

    @Override
    public boolean mayNotKnowCluster(Snapshot snapshot) {
        return gracePeriod.mayNotKnow(cluster(snapshot));
    }

    @Override
    public boolean isClusterUnseen(Snapshot snapshot) {
        return gracePeriod.isOnlyUnseen(
                cluster(snapshot),
                snapshot.getMetadata().getNamespace(),
                repository(snapshot).map(r -> r.getSpec().clusterRef()).orElse(null));
    }

    @Override
    public Optional<String> clusterUuid(Snapshot snapshot) {
        return entry(snapshot).flatMap(ClusterDirectory.Entry::clusterUuid);
    }

    @Override
    public Optional<String> changing(Snapshot snapshot) {
        return entry(snapshot).flatMap(ClusterDirectory.Entry::changing);
    }

    private Optional<ClusterDirectory.Entry> entry(Snapshot snapshot) {
        return repository(snapshot).flatMap(clusters::find);
    }

    @Override
    public Optional<Counts> counts(Snapshot snapshot) {
        return CountsFile.find(client, snapshot);
    }

    @Override
    public void forget(ResourceID snapshot) {
        repositoryClusters.forget(snapshot);
    }

    @Override
    public void close() {
        repositoryClusters.close();
    }
}
