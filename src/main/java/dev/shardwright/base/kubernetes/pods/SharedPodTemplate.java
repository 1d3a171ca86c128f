package dev.shardwright.base.kubernetes.pods;

import dev.shardwright.api.Copies;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import java.util.Map;

/**
 * Gives spec.podTemplate to the pools. The result is their podTemplate, so a revision does not depend on where a user has
 * written a part of it.
 */
public final class SharedPodTemplate {
    private SharedPodTemplate() {}

    public static ElasticCluster addTo(ElasticCluster cluster) {
        return cluster.withSpec(cluster.getSpec().withPools(pool -> addTo(cluster, pool)));
    }

    /** The pool with it. A pool that has it already gets the same pods. */
    public static NodePool addTo(ElasticCluster cluster, NodePool pool) {
        Map<String, Object> shared = cluster.getSpec().podTemplate();
        if (shared.isEmpty()) {
            return pool;
        }
        return pool.withPodTemplate(TemplateOverlay.compose(
                pool.resources() == null ? shared : PodTemplateResources.removedFrom(shared),
                Copies.of(pool.podTemplate())));
    }

    /** Where a user finds a part of the podTemplate of a pool. */
    public static String field(ElasticCluster cluster, String pool) {
        String own = "spec.nodePools[" + pool + "].podTemplate";
        return cluster.getSpec().podTemplate().isEmpty() ? own : "spec.podTemplate or " + own;
    }
}
