package dev.shardwright.cluster.recovery;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestorePurpose;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatusBuilder;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The Restores that have changed a cluster and have not ended. They must verify the indices and set their settings back,
 * also if their SnapshotRepository was deleted.
 */
public final class RunningRestores {
    private final InformerEventSource<Restore, ElasticCluster> source;

    /** Creates the cache; the framework starts it. */
    public RunningRestores(EventSourceContext<ElasticCluster> context) {
        source = new InformerEventSource<>(
                InformerConfigurations.on(Restore.class, ElasticCluster.class, RunningRestores::trim)
                        .withSecondaryToPrimaryMapper(RunningRestores::cluster)
                        .withOnUpdateFilter((after, before) -> after.purpose() == RestorePurpose.RECOVERY
                                || !runsIn(after).equals(runsIn(before)))
                        .build(),
                context);
    }

    public EventSource<?, ElasticCluster> source() {
        return source;
    }

    public List<Restore> ownedBy(ElasticCluster cluster) {
        return source.getSecondaryResources(cluster).stream()
                .filter(restore -> restore.purpose() == RestorePurpose.RECOVERY && Ownership.by(cluster, restore))
                .toList();
    }

    public Set<String> namesIn(ElasticCluster cluster) {
        Optional<String> name = Optional.of(cluster.getMetadata().getName());
        return source.getSecondaryResources(cluster).stream()
                .filter(restore -> runsIn(restore).equals(name))
                .map(restore -> restore.getMetadata().getName())
                .collect(Collectors.toSet());
    }

    /** The name of the ElasticCluster, or the URL of an external cluster; empty before the start and after the end. */
    private static Optional<String> runsIn(Restore restore) {
        return restore.runs() ? Optional.ofNullable(restore.getStatus().cluster()) : Optional.empty();
    }

    /**
     * The cluster of a Restore. A Restore that has ended has one too, because its end must cause a reconcile of the
     * cluster.
     */
    private static Set<ResourceID> cluster(Restore restore) {
        String name = restore.getStatus() == null ? null : restore.getStatus().cluster();
        if (name == null && restore.purpose() == RestorePurpose.RECOVERY) {
            name = restore.getSpec().clusterRef().name();
        }
        return name == null
                ? Set.of()
                : Set.of(new ResourceID(name, restore.getMetadata().getNamespace()));
    }

    /** Keeps only the fields that are read here. The status can be large, because it lists every restored index. */
    private static void trim(Restore restore) {
        RestoreStatus status = restore.getStatus();
        if (status != null && restore.purpose() == RestorePurpose.RECOVERY) {
            restore.setStatus(status.toBuilder().record(null).build());
        } else if (status != null) {
            restore.setStatus(RestoreStatusBuilder.builder()
                    .cluster(status.cluster())
                    .startedAt(status.startedAt())
                    .finishedAt(status.finishedAt())
                    .build());
        }
    }
}
