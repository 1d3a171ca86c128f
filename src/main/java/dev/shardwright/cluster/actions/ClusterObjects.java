package dev.shardwright.cluster.actions;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.apply.DesiredObject;
import dev.shardwright.cluster.resources.ChildObject;
import dev.shardwright.cluster.resources.ConfigMaps;
import dev.shardwright.cluster.resources.DisruptionBudgets;
import dev.shardwright.cluster.resources.DisruptionBudgets.Evictions;
import dev.shardwright.cluster.resources.DrillNetworkPolicy;
import dev.shardwright.cluster.resources.NodeNetworkPolicy;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Map;

/** The objects that all pools share, each with its inputs. */
final class ClusterObjects {
    private final ElasticCluster cluster;
    private final OwnerSpec origin;

    ClusterObjects(ElasticCluster cluster) {
        this.cluster = cluster;
        this.origin = OwnerSpec.of(cluster);
    }

    /** An object that follows from the spec alone. */
    <T extends HasMetadata> DesiredObject<T> of(ChildObject<T> child) {
        return new DesiredObject<>(child.kind(), origin.namespace(), child.nameFor(cluster), origin, () -> child.make()
                .apply(cluster));
    }

    DesiredObject<NetworkPolicy> networkPolicy(String operatorNamespace) {
        boolean isDrill = DrillNetworkPolicy.isFor(cluster);
        return new DesiredObject<>(
                NetworkPolicy.class,
                origin.namespace(),
                Names.networkPolicy(origin.name()),
                List.of(origin, operatorNamespace, isDrill),
                () -> isDrill
                        ? DrillNetworkPolicy.of(cluster, operatorNamespace)
                        : NodeNetworkPolicy.of(cluster, operatorNamespace));
    }

    DesiredObject<ConfigMap> bootstrap(List<String> offer) {
        return new DesiredObject<>(
                ConfigMap.class,
                origin.namespace(),
                Names.bootstrap(origin.name()),
                List.of(origin, offer),
                () -> ConfigMaps.bootstrap(cluster, offer));
    }

    DesiredObject<ConfigMap> zones(Map<String, String> zones) {
        return new DesiredObject<>(
                ConfigMap.class,
                origin.namespace(),
                Names.zones(origin.name()),
                List.of(origin, zones),
                () -> ConfigMaps.zones(cluster, zones));
    }

    DesiredObject<PodDisruptionBudget> budget(String name, List<String> pools, Evictions evictions) {
        return new DesiredObject<>(
                PodDisruptionBudget.class,
                origin.namespace(),
                name,
                List.of(origin, pools, evictions),
                () -> DisruptionBudgets.of(cluster, name, pools, evictions));
    }

    /**
     * The resource for which an object is created, and its spec. The generation is included because two quantities can be
     * equal but written differently, which results in another revision.
     */
    record OwnerSpec(String namespace, String name, String uid, Long generation, ElasticClusterSpec spec) {
        static OwnerSpec of(ElasticCluster cluster) {
            return new OwnerSpec(
                    cluster.getMetadata().getNamespace(),
                    cluster.getMetadata().getName(),
                    cluster.getMetadata().getUid(),
                    cluster.getMetadata().getGeneration(),
                    cluster.getSpec());
        }
    }
}
