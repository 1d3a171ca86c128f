package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.cluster.IdentitySupport;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.connection.DeletedClusters;
import dev.shardwright.connection.StartupGracePeriod;
import dev.shardwright.elasticsearch.repository.ClientCredentials;
import dev.shardwright.elasticsearch.repository.RepositoryTypes;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import dev.shardwright.workflow.reconcile.WorkflowReconciler;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The objects that SnapshotRepositories depend on, from the caches of the operator. */
final class KubernetesRepositoryReferences implements RepositoryReferences, WorkflowReconciler.RelatedObjects {
    private final ClusterDirectory directory;
    private final Cache<SnapshotRepository> repositories;
    private final ClusterResolver clusters;
    private final NamedSecrets secrets;
    private final StartupGracePeriod gracePeriod;

    /** @param changed called with each SnapshotRepository whose Secrets have changed */
    KubernetesRepositoryReferences(
            KubernetesClient client,
            InstantSource clock,
            ClusterDirectory directory,
            Cache<SnapshotRepository> repositories,
            Consumer<ResourceID> changed) {
        this.directory = directory;
        this.repositories = repositories;
        this.clusters = new ClusterResolver(directory);
        this.secrets = new NamedSecrets(client, changed);
        this.gracePeriod = new StartupGracePeriod(clock, new DeletedClusters(client)::isGone);
    }

    @Override
    public ClusterResolver.Lookup cluster(SnapshotRepository repository) {
        return clusters.find(repository.getMetadata().getNamespace(), repository.getSpec(), secrets(repository));
    }

    @Override
    public boolean mayNotKnowCluster(SnapshotRepository repository) {
        return gracePeriod.mayNotKnow(cluster(repository));
    }

    @Override
    public boolean isClusterUnseen(SnapshotRepository repository) {
        return gracePeriod.isOnlyUnseen(
                cluster(repository),
                repository.getMetadata().getNamespace(),
                repository.getSpec().clusterRef());
    }

    @Override
    public Optional<String> clusterUuid(SnapshotRepository repository) {
        return directory.find(repository).flatMap(ClusterDirectory.Entry::clusterUuid);
    }

    @Override
    public Set<String> members(SnapshotRepository repository) {
        return directory.find(repository).map(ClusterDirectory.Entry::members).orElse(Set.of());
    }

    @Override
    public Optional<String> changing(SnapshotRepository repository) {
        return directory.find(repository).flatMap(ClusterDirectory.Entry::changing);
    }

    @Override
    public Optional<IdentitySupport> identitySupport(SnapshotRepository repository) {
        return directory.find(repository).map(ClusterDirectory.Entry::identities);
    }

    @Override
    public Optional<Secret> credentials(SnapshotRepository repository) {
        return credentialsName(repository)
                .flatMap(name -> secrets(repository).get(name))
                .filter(secret -> !NamedSecrets.isMadeByOperator(secret));
    }

    /** All Secrets of a repository: the watches for others are stopped. */
    private Map<String, Optional<Secret>> secrets(SnapshotRepository repository) {
        Set<String> names = ClusterResolver.secrets(repository.getSpec());
        credentialsName(repository).ifPresent(names::add);
        return secrets.of(ResourceID.fromResource(repository), names);
    }

    private static Optional<String> credentialsName(SnapshotRepository repository) {
        return RepositoryTypes.of(repository.getSpec()).credentials(repository).map(ClientCredentials::secretName);
    }

    @Override
    public List<SnapshotRepository> all() {
        return repositories.list().toList();
    }

    @Override
    public void forget(ResourceID repository) {
        secrets.forget(repository);
    }

    @Override
    public void close() {
        secrets.close();
    }
}
