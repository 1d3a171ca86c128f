package dev.shardwright.api;

/** The conditions of an ElasticCluster. */
public enum ConditionType {
    /** Every node in the spec is in the cluster, and the cluster answers and is not red. */
    Ready,
    /** The cluster has formed. */
    Bootstrapped,
    /** A change is in progress. */
    Reconciling,
    /** There is a problem that waiting does not solve: a user must do something. */
    Stalled,
    /** Certificates, secure settings, roles and the license are in order. The condition exists only while they are not. */
    CredentialsValid,
    /** The disks will soon be too small. The condition exists only while this is so. */
    CapacityAtRisk,
    /** Rules are ignored. The condition exists only while they are. */
    Overridden,
    /**
     * The cluster can be upgraded to the version in {@code update.check}. The condition exists only while this field is set.
     */
    Upgradeable
}
