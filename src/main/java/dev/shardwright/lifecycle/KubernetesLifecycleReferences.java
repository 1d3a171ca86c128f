package dev.shardwright.lifecycle;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.LifecycleReason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.connection.DeletedClusters;
import dev.shardwright.connection.StartupGracePeriod;
import dev.shardwright.connection.WatchedClusters;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.status.EventWriter;
import dev.shardwright.snapshot.schedule.NewestSnapshot;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.workflow.reconcile.WorkflowReconciler;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/** The objects that IndexLifecycles refer to. Those about snapshots are read from the API server. */
final class KubernetesLifecycleReferences implements LifecycleReferences, WorkflowReconciler.RelatedObjects {
    private final KubernetesClient client;
    private final InstantSource clock;
    private final ClusterDirectory directory;
    private final WatchedClusters clusters;
    private final StartupGracePeriod gracePeriod;
    private final EventWriter events;

    /** @param changed called with each IndexLifecycle whose Secrets have changed */
    KubernetesLifecycleReferences(
            KubernetesClient client, InstantSource clock, ClusterDirectory directory, Consumer<ResourceID> changed) {
        this.client = client;
        this.clock = clock;
        this.directory = directory;
        this.clusters = new WatchedClusters(client, directory, changed);
        this.gracePeriod = new StartupGracePeriod(clock, new DeletedClusters(client)::isGone);
        this.events = new EventWriter(client);
    }

    @Override
    public ClusterResolver.Lookup cluster(IndexLifecycle lifecycle) {
        return clusters.of(ResourceID.fromResource(lifecycle), lifecycle.getSpec());
    }

    @Override
    public boolean mayNotKnowCluster(IndexLifecycle lifecycle) {
        return gracePeriod.mayNotKnow(cluster(lifecycle));
    }

    @Override
    public Optional<String> changing(IndexLifecycle lifecycle) {
        return directory.find(lifecycle).flatMap(ClusterDirectory.Entry::changing);
    }

    @Override
    public SnapshotLookup requiredSnapshot(IndexLifecycle lifecycle) {
        String namespace = lifecycle.getMetadata().getNamespace();
        String schedule = lifecycle.getSpec().requireSnapshot().scheduleName();
        Optional<Snapshot> newest = NewestSnapshot.of(
                schedule,
                client.resources(Snapshot.class)
                        .inNamespace(namespace)
                        .withLabel(Labels.SCHEDULE, schedule)
                        .list()
                        .getItems());
        return SnapshotLookup.of(
                lifecycle,
                newest,
                newest.flatMap(snapshot -> Optional.ofNullable(client.resources(SnapshotRepository.class)
                        .inNamespace(namespace)
                        .withName(snapshot.getSpec().repositoryRef().name())
                        .get())),
                newest.flatMap(snapshot -> CountsFile.findFinal(client, snapshot)));
    }

    @Override
    public void reportDeletion(IndexLifecycle lifecycle, String uuid, DeletedIndex index) {
        String documents = index.documents() == null ? "" : " with " + index.documents() + " documents";
        String snapshot = index.snapshot() == null ? "" : ", which are in Snapshot " + index.snapshot();
        events.writeOnce(
                lifecycle,
                EventWriter.Type.Normal,
                LifecycleReason.IndexDeleted,
                "deleted index " + index.index() + documents + snapshot,
                clock.instant(),
                uuid);
    }

    @Override
    public void forget(ResourceID lifecycle) {
        clusters.forget(lifecycle);
    }

    @Override
    public void close() {
        clusters.close();
    }
}
