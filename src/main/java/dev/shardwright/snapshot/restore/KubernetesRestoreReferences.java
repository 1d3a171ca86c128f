package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.connection.DeletedClusters;
import dev.shardwright.connection.WatchedClusters;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Ownership;
import dev.shardwright.snapshot.restore.RestoreRecord.Place;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.workflow.reconcile.WorkflowReconciler;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The objects that Restores refer to, from the caches of the operator. ConfigMaps, pods and StatefulSets are
 * read from the API server: the cache of pods does not have their probes.
 */
final class KubernetesRestoreReferences implements RestoreReferences, WorkflowReconciler.RelatedObjects {
    private final KubernetesClient client;
    private final Cache<Snapshot> snapshots;
    private final Cache<SnapshotRepository> repositories;
    private final WatchedClusters repositoryClusters;
    private final WatchedClusters others;
    private final DeletedClusters gone;
    /** External clusters. Their Secrets may be deleted before the Restore when all are deleted together. */
    private final Map<ResourceID, ClusterResolver.Lookup> outside = new ConcurrentHashMap<>();

    /** @param changed called with each Restore whose Secrets have changed */
    KubernetesRestoreReferences(
            KubernetesClient client,
            ClusterDirectory clusters,
            Cache<Snapshot> snapshots,
            Cache<SnapshotRepository> repositories,
            Consumer<ResourceID> changed) {
        this.client = client;
        this.snapshots = snapshots;
        this.repositories = repositories;
        this.repositoryClusters = new WatchedClusters(client, clusters, changed);
        this.others = new WatchedClusters(client, clusters, changed);
        this.gone = new DeletedClusters(client);
    }

    @Override
    public Optional<Snapshot> snapshot(Restore restore) {
        return Optional.ofNullable(restore.getSpec().snapshotRef())
                .flatMap(ref -> snapshots.get(inSameNamespace(restore, ref.name())));
    }

    @Override
    public Optional<SnapshotRepository> repository(Restore restore) {
        return Optional.ofNullable(restore.getSpec().repositoryRef())
                .or(() -> snapshot(restore).map(s -> s.getSpec().repositoryRef()))
                .flatMap(ref -> repositories.get(inSameNamespace(restore, ref.name())));
    }

    @Override
    public ClusterResolver.Lookup cluster(Restore restore, Place place) {
        ResourceID id = ResourceID.fromResource(restore);
        ClusterResolver.Lookup lookup = repositoryClusters.of(id, place);
        if (place.external() == null) {
            return lookup;
        }
        if (lookup instanceof ClusterResolver.Lookup.Found) {
            outside.put(id, lookup);
            return lookup;
        }
        // An existing Secret is always used, because its owner may have removed the address from it.
        boolean isSecretGone = lookup instanceof ClusterResolver.Lookup.Missing missing
                && missing.reason() == SnapshotReason.SecretMissing;
        return isSecretGone && restore.isMarkedForDeletion() ? outside.getOrDefault(id, lookup) : lookup;
    }

    @Override
    public boolean isClusterGone(Restore restore, Place place) {
        return cluster(restore, place) instanceof ClusterResolver.Lookup.Missing
                && gone.isGone(restore.getMetadata().getNamespace(), place.clusterRef());
    }

    @Override
    public List<PodTemplateSpec> pods(Restore restore, Place place) {
        if (place.clusterRef() == null) {
            return List.of();
        }
        String namespace = restore.getMetadata().getNamespace();
        Map<String, String> labels = Labels.selector(place.clusterRef().name());
        return Stream.concat(
                        client
                                .pods()
                                .inNamespace(namespace)
                                .withLabels(labels)
                                .withLabel(Labels.POOL)
                                .list()
                                .getItems()
                                .stream()
                                .map(pod -> new PodTemplateSpec(pod.getMetadata(), pod.getSpec())),
                        client
                                .apps()
                                .statefulSets()
                                .inNamespace(namespace)
                                .withLabels(labels)
                                .list()
                                .getItems()
                                .stream()
                                .map(set -> set.getSpec().getTemplate()))
                .toList();
    }

    @Override
    public ClusterResolver.Lookup comparedWith(Restore restore) {
        return others.of(ResourceID.fromResource(restore), restore.getSpec().compareWith());
    }

    @Override
    public Optional<Counts> counts(Restore restore, String name) {
        return snapshot(restore)
                .flatMap(snapshot -> CountsFile.findFinal(client, snapshot))
                .filter(counts -> counts.snapshot().equals(name));
    }

    @Override
    public Optional<RestoreRecord> record(Restore restore) {
        return restore.getStatus().record() == null ? earlierRecord(restore) : RestoreRecord.of(restore.getStatus());
    }

    /** The record of a restore that an earlier version of the operator has started. */
    private Optional<RestoreRecord> earlierRecord(Restore restore) {
        return Optional.ofNullable(client.configMaps()
                        .inNamespace(restore.getMetadata().getNamespace())
                        .withName(restore.getMetadata().getName() + "-restore")
                        .get())
                .filter(map -> Ownership.by(restore, map))
                .flatMap(RestoreRecord::of);
    }

    private static ResourceID inSameNamespace(Restore restore, String name) {
        return new ResourceID(name, restore.getMetadata().getNamespace());
    }

    @Override
    public void forget(ResourceID restore) {
        outside.remove(restore);
        repositoryClusters.forget(restore);
        others.forget(restore);
    }

    @Override
    public void close() {
        repositoryClusters.close();
        others.close();
    }
}
