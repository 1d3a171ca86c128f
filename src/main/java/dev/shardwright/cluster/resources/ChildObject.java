package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A Kubernetes object that belongs to an ElasticCluster.
 *
 * @param name its name, with placeholders such as &lt;cluster&gt;
 * @param purpose what it is for, for users
 * @param writer who writes it, and when
 * @param wanted whether a cluster with this spec has it; if not, the operator deletes it
 * @param make creates it; null if it follows from more than the spec
 */
public record ChildObject<T extends HasMetadata>(
        Class<T> kind,
        String name,
        String purpose,
        Writer writer,
        Predicate<ElasticClusterSpec> wanted,
        Function<ElasticCluster, T> make) {
    static final String CLUSTER = "<cluster>";

    public enum Writer {
        /** The operator, from the spec, before the StatefulSets: pods need the object to start. */
        BeforePods,
        /** The operator, when the plan or the credentials ask for it. */
        ByPlan,
        /** Kubernetes creates the object for a StatefulSet. */
        Kubernetes
    }

    /** The name of the object of one cluster. Call this only for objects that each cluster has once. */
    public String nameFor(ElasticCluster cluster) {
        return name.replace(CLUSTER, cluster.getMetadata().getName());
    }
}
