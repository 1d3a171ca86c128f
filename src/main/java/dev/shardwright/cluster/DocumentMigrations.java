package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatusBuilder;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Migrations that copy documents from or to a cluster. They have no repository that would give the operator its role there. */
final class DocumentMigrations {
    private final InformerEventSource<Migration, ElasticCluster> source;

    /** Creates the cache; the framework starts it. */
    DocumentMigrations(EventSourceContext<ElasticCluster> context) {
        source = new InformerEventSource<>(
                InformerConfigurations.on(Migration.class, ElasticCluster.class, DocumentMigrations::trim)
                        .withSecondaryToPrimaryMapper(DocumentMigrations::clusters)
                        .withOnUpdateFilter((after, before) -> isActive(after) != isActive(before)
                                || !clusters(after).equals(clusters(before)))
                        .build(),
                context);
    }

    EventSource<?, ElasticCluster> source() {
        return source;
    }

    Set<String> namesIn(ElasticCluster cluster) {
        return source.getSecondaryResources(cluster).stream()
                .filter(migration ->
                        isActive(migration) && clusters(migration).contains(ResourceID.fromResource(cluster)))
                .map(migration -> migration.getMetadata().getName())
                .collect(Collectors.toSet());
    }

    /** After its end, it must still remove its control index. A roll-back removes finishedAt. */
    private static boolean isActive(Migration migration) {
        MigrationStatus status = migration.getStatus();
        return status == null || status.finishedAt() == null || status.controlIndex() != null;
    }

    private static Set<ResourceID> clusters(Migration migration) {
        MigrationSpec spec = migration.getSpec();
        if (spec == null || !spec.copiesDocuments()) {
            return Set.of();
        }
        return Stream.of(spec.source().clusterRef(), spec.target().clusterRef())
                .filter(Objects::nonNull)
                .map(cluster ->
                        new ResourceID(cluster.name(), migration.getMetadata().getNamespace()))
                .collect(Collectors.toSet());
    }

    private static void trim(Migration migration) {
        MigrationStatus status = migration.getStatus();
        if (status != null) {
            migration.setStatus(MigrationStatusBuilder.builder()
                    .finishedAt(status.finishedAt())
                    .controlIndex(status.controlIndex())
                    .build());
        }
    }
}
