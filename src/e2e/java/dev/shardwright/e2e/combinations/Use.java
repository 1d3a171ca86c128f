package dev.shardwright.e2e.combinations;

/** A kind that uses a cluster. {@link Shop} has a step for each, and they run in this order. */
enum Use {
    CLUSTER_CONTENT,
    ELASTIC_USER,
    KIBANA,
    SCHEDULE_WITH_DRILL,
    RESTORE,
    INDEX_LIFECYCLE
}
