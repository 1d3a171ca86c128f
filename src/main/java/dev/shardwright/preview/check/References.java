package dev.shardwright.preview.check;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.preview.ResourceId;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Map;
import java.util.TreeMap;

/** The clusters and repositories that a spec names. */
final class References {
    private References() {}

    /** The references to clusters in a resource, by the field that has clusterRef or external. */
    static Map<String, HasCluster> clusters(HasMetadata resource) {
        Map<String, HasCluster> clusters = new TreeMap<>();
        if (resource instanceof CustomResource<?, ?> own && own.getSpec() instanceof HasCluster spec) {
            clusters.put("spec", spec);
        } else if (resource instanceof Migration migration) {
            clusters.put("spec.source", migration.getSpec().source());
            clusters.put("spec.target", migration.getSpec().target());
        } else if (resource instanceof Restore restore && restore.getSpec().compareWith() != null) {
            clusters.put("spec.compareWith", restore.getSpec().compareWith());
        }
        return clusters;
    }

    /** The resources, by the field that names them. */
    static Map<String, ResourceId> resources(HasMetadata resource) {
        String namespace = resource.getMetadata().getNamespace();
        Map<String, ResourceId> named = new TreeMap<>();
        clusters(resource).forEach((field, cluster) -> {
            if (cluster.clusterRef() != null) {
                named.put(
                        field + ".clusterRef",
                        cluster(namespace, cluster.clusterRef().name()));
            }
        });
        if (resource instanceof ElasticUser user) {
            named.put(
                    "spec.clusterRef",
                    cluster(user.clusterNamespace(), user.getSpec().clusterRef().name()));
        }
        RepositoryRef repository =
                switch (resource) {
                    case SnapshotSchedule schedule ->
                        schedule.getSpec().template().spec().repositoryRef();
                    case Snapshot snapshot -> snapshot.getSpec().repositoryRef();
                    case Restore restore -> restore.getSpec().repositoryRef();
                    default -> null;
                };
        if (repository != null) {
            named.put(
                    resource instanceof SnapshotSchedule ? "spec.template.spec.repositoryRef" : "spec.repositoryRef",
                    new ResourceId(SnapshotRepository.class.getSimpleName(), namespace, repository.name()));
        }
        return named;
    }

    private static ResourceId cluster(String namespace, String name) {
        return new ResourceId(ElasticCluster.class.getSimpleName(), namespace, name);
    }
}
