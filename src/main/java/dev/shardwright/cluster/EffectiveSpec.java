package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.pods.SharedPodTemplate;
import dev.shardwright.cluster.autoscaling.AutoscaledSizes;
import dev.shardwright.cluster.identity.NodeIdentities;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.spec.PodPrivilegeRule;
import dev.shardwright.cluster.plan.spec.QuantityNotation;
import dev.shardwright.cluster.recovery.plan.PromotedSnapshot;
import dev.shardwright.cluster.resources.pod.UserSettings;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cluster that the operator makes real: the spec of the user, and what the operator adds to it. All additions are made
 * here, in two stages, because credentials need the sizes, and the digests of pods need the credentials.
 *
 * @param cluster the input for the plan, for all objects and for the status
 */
public record EffectiveSpec(ElasticCluster cluster) {

    /**
     * The first stage: the podTemplate of all pools, the snapshot of a promotion, the identities that repositories give to pods, and the sizes of autoscaled pools.
     *
     * @param repositories those of this cluster
     */
    public static Draft draft(ElasticCluster asked, List<SnapshotRepository> repositories, Observation found) {
        NodeIdentities identities = NodeIdentities.of(repositories, NodeIdentities.support(asked, found));
        ElasticCluster written = PromotedSnapshot.addTo(SharedPodTemplate.addTo(asked));
        return new Draft(AutoscaledSizes.applyTo(identities.addTo(written), found), identities);
    }

    /** The part of the effective spec that does not depend on credentials. */
    public record Draft(ElasticCluster cluster, NodeIdentities identities) {

        /** The cluster with the addresses of its load balancers. Only the HTTP certificate gets them. */
        public ElasticCluster forCertificates(Function<String, Optional<Service>> services) {
            return LoadBalancerNames.addTo(cluster, services);
        }

        /**
         * The second stage: quantities in the notation of existing revisions, the AWS region for new revisions, and a
         * privileged init container that the stored revision lacks.
         *
         * @param seen includes the generation of the secure settings
         */
        public EffectiveSpec complete(Observation seen) {
            ElasticCluster whole = identities.withRegion(QuantityNotation.normalize(cluster, seen), seen);
            return new EffectiveSpec(PodPrivilegeRule.withRequestedContainer(whole, seen));
        }
    }

    /** The value that the user gives a setting in the first pool that has it. */
    public static Optional<String> setting(ElasticCluster cluster, String name) {
        return cluster.getSpec().nodePools().stream()
                .flatMap(pool -> UserSettings.of(cluster, pool).entries().stream())
                .filter(entry -> entry.name().equals(name))
                .map(UserSettings.Entry::text)
                .findFirst();
    }
}
