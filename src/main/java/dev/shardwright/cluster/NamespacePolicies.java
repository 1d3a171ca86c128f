package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import dev.shardwright.cluster.plan.spec.HttpAccessRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The NetworkPolicies for the {@link HttpAccessRule}: those of users, and the one of the cluster. */
final class NamespacePolicies {
    private final InformerEventSource<NetworkPolicy, ElasticCluster> ofUsers;
    private final Children children;

    /** Creates the cache; the framework starts it. */
    NamespacePolicies(EventSourceContext<ElasticCluster> context, Children children) {
        this.children = children;
        ofUsers = new InformerEventSource<>(
                InformerConfigurations.on(NetworkPolicy.class, ElasticCluster.class, NamespacePolicies::trim)
                        .withName("policies-of-users")
                        .withLabelSelector(Labels.MANAGED_BY + "!=" + Names.OPERATOR)
                        .withSecondaryToPrimaryMapper(policy -> context.getPrimaryCache()
                                .list(policy.getMetadata().getNamespace())
                                .map(ResourceID::fromResource)
                                .collect(Collectors.toSet()))
                        // Otherwise the framework keeps an index that nothing reads.
                        .withPrimaryToSecondaryMapper(cluster -> Set.of())
                        .build(),
                context);
    }

    EventSource<?, ElasticCluster> source() {
        return ofUsers;
    }

    List<NetworkPolicy> of(ElasticCluster cluster) {
        return Stream.concat(
                        ofUsers.list(cluster.getMetadata().getNamespace()),
                        children.list(NetworkPolicy.class, cluster).stream())
                .toList();
    }

    private static void trim(NetworkPolicy policy) {
        if (!HttpAccessRule.isForAllPods(policy)) {
            policy.setSpec(null);
        }
    }
}
