package dev.shardwright.simulation;

/** The injected faults, for counting: a story without any proves little. */
public enum Fault {
    /** A call to Kubernetes failed, before or after its effect. */
    API_ERROR,
    /** The operator died. */
    CRASH,
    /** A request to Elasticsearch failed. */
    FAILED_REQUEST,
    /** A change of Elasticsearch took place, and its answer was lost. */
    LOST_ANSWER,
    /** An answer left a node out. */
    GAP,
    /** Elasticsearch accepted a request and never answered. */
    HANGING,
    /** Events of Kubernetes come seconds late. */
    LATE_EVENTS,
    /** A Kubernetes node died. */
    LOST_HOST,
    /** Somebody deleted a pod. */
    DELETED_POD,
    /** Somebody deleted a StatefulSet and left its pods behind. */
    ORPHANED_PODS
}
