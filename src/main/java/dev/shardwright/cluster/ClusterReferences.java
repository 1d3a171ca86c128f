package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentSpecBuilder;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.directory.ClusterResources;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import dev.shardwright.cluster.plan.spec.UpgradeSnapshots;
import dev.shardwright.cluster.recovery.RunningRestores;
import dev.shardwright.cluster.security.keystore.RepositoryKeys;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The resources of other kinds that name a cluster, and that change its pods or its credentials. */
final class ClusterReferences {
    private final KubernetesClient client;
    private final ClusterResources<SnapshotRepository> repositories;
    private final ClusterResources<Kibana> kibanas;
    private final ClusterResources<IndexLifecycle> lifecycles;
    private final ClusterResources<ClusterContent> contents;
    private final RunningRestores restores;
    private final DocumentMigrations migrations;
    private final InformerEventSource<Snapshot, ElasticCluster> upgradeSnapshots;

    /** Creates the caches; the framework starts them. */
    ClusterReferences(EventSourceContext<ElasticCluster> context, KubernetesClient client) {
        this.client = client;
        repositories = new ClusterResources<>(SnapshotRepository.class, context);
        kibanas = new ClusterResources<>(Kibana.class, context);
        lifecycles = new ClusterResources<>(IndexLifecycle.class, context);
        contents = new ClusterResources<>(ClusterContent.class, context, ClusterReferences::removeBodies);
        restores = new RunningRestores(context);
        migrations = new DocumentMigrations(context);
        upgradeSnapshots = new InformerEventSource<>(
                InformerConfigurations.on(Snapshot.class, ElasticCluster.class)
                        .withLabelSelector(Labels.BEFORE_UPGRADE_OF)
                        .withSecondaryToPrimaryMapper(
                                snapshot -> Labels.label(snapshot, Labels.BEFORE_UPGRADE_OF).stream()
                                        .map(name -> new ResourceID(
                                                name, snapshot.getMetadata().getNamespace()))
                                        .collect(Collectors.toSet()))
                        .build(),
                context);
    }

    /** Removes the bodies from a ClusterContent. They can have 1 MB, and need much more memory as objects. */
    private static void removeBodies(ClusterContent content) {
        if (content.getSpec() != null) {
            content.setSpec(ClusterContentSpecBuilder.builder()
                    .clusterRef(content.getSpec().clusterRef())
                    .build());
        }
    }

    List<EventSource<?, ElasticCluster>> sources() {
        return List.of(
                repositories.source(),
                kibanas.source(),
                lifecycles.source(),
                contents.source(),
                restores.source(),
                migrations.source(),
                upgradeSnapshots);
    }

    /** The repositories of a cluster, in the order of their priority. */
    List<SnapshotRepository> repositories(ElasticCluster cluster) {
        return ClusterResources.ranked(repositories.of(cluster));
    }

    /** A Snapshot without the label is not in the cache, but it can have the name of the one that is being created. */
    List<Snapshot> upgradeSnapshots(ElasticCluster cluster) {
        if (!UpgradeSnapshots.isBeingCreated(cluster)) {
            return ClusterResources.ranked(upgradeSnapshots.getSecondaryResources(cluster));
        }
        String prefix = UpgradeSnapshots.prefix(cluster.getMetadata().getName());
        List<Snapshot> all = list(Snapshot.class, cluster).stream()
                .filter(snapshot -> snapshot.getMetadata().getName().startsWith(prefix))
                .toList();
        return Stream.concat(ClusterResources.ranked(all).stream(), all.stream().filter(Snapshot::isMarkedForDeletion))
                .toList();
    }

    /** Only an upgrade needs them, so they have no cache. */
    List<SnapshotSchedule> schedules(ElasticCluster cluster) {
        return list(SnapshotSchedule.class, cluster);
    }

    private <T extends HasMetadata> List<T> list(Class<T> kind, ElasticCluster cluster) {
        return client.resources(kind)
                .inNamespace(cluster.getMetadata().getNamespace())
                .list()
                .getItems();
    }

    List<Kibana> kibanas(ElasticCluster cluster) {
        return kibanas.of(cluster);
    }

    boolean hasLifecycles(ElasticCluster cluster) {
        return !lifecycles.of(cluster).isEmpty();
    }

    /** The Restores for spec.restoreFrom. */
    List<Restore> recoveries(ElasticCluster cluster) {
        return restores.ownedBy(cluster);
    }

    boolean hasDocumentMigrations(ElasticCluster cluster) {
        return !migrations.namesIn(cluster).isEmpty();
    }

    boolean hasRunningRestores(ElasticCluster cluster) {
        return !restores.namesIn(cluster).isEmpty();
    }

    /** The names of the Restores and of the Migrations that can hold settings of the cluster. */
    List<Set<String>> runningWork(ElasticCluster cluster) {
        return List.of(restores.namesIn(cluster), migrations.namesIn(cluster));
    }

    /** The Restores and Migrations of its namespace, from the API server. */
    List<HasMetadata> work(ElasticCluster cluster) {
        return Stream.<HasMetadata>concat(
                        list(Restore.class, cluster).stream(), list(Migration.class, cluster).stream())
                .toList();
    }

    /**
     * Whether a cluster has a ClusterContent. One that is being deleted counts, because its objects may have to be
     * removed.
     */
    boolean hasContents(ElasticCluster cluster) {
        return !contents.of(cluster).isEmpty();
    }

    /** The Secrets of its repositories and Kibanas. */
    Set<String> secrets(ElasticCluster cluster) {
        return Stream.concat(
                        repositories(cluster).stream().flatMap(r -> RepositoryKeys.secretNames(r).stream()),
                        kibanas(cluster).stream().map(KibanaNames::user))
                .collect(Collectors.toSet());
    }
}
