package dev.shardwright.api;

/** Names a cluster: either an ElasticCluster in the same namespace, or an external cluster. */
public interface HasCluster {
    /** The ElasticCluster; null for an external cluster. */
    ClusterRef clusterRef();

    /** The external cluster; null for an ElasticCluster. */
    External external();

    /** The name of the ElasticCluster, or the address of the external cluster. */
    default String clusterName() {
        return clusterRef() != null ? clusterRef().name() : external().url();
    }

    /** Whether a resource in the same namespace has the same cluster. */
    default boolean sharesClusterWith(HasCluster other) {
        return clusterRef() != null
                ? clusterRef().equals(other.clusterRef())
                : external() != null
                        && other.external() != null
                        && external().url().equals(other.external().url());
    }
}
