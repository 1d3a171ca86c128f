package dev.shardwright.bench;

import java.time.Duration;

/** Durations and repetitions of the measurements. Use the system properties for a shorter run during development. */
enum BenchSetting {
    /** Pairs of new clusters in the section one: one created by the operator, and one by hand. */
    CLUSTER_PAIRS("bench.pairs", 5),
    /** Pairs of runs in the section content, with and without the operator. The property sets both numbers. */
    PAIRS("bench.pairs", 2),
    /** Pairs of rolling restarts in the section changes. */
    RESTARTS("bench.restarts", 5),
    /** Pairs of changes with and without a trial. */
    TRIALS("bench.trials", 2),
    /** Pairs of removals of a data node. */
    REMOVALS("bench.removals", 3),
    /** Seconds for which an idle green cluster is measured. */
    GREEN_IDLE("bench.green-idle", 120),
    /** Seconds without a write after which clusters count as settled. */
    QUIET("bench.quiet", 30),
    /** Seconds for which idle clusters with unschedulable pods are measured. */
    IDLE("bench.idle", 60),
    /** With at least this number of clusters, the benchmark also restarts the operator and edits specs. */
    LARGE("bench.large", 1000),
    /** Seconds of spec edits, with one edit per second. */
    EDITS("bench.edits", 300),
    /** Seconds that each measurement of reconciles lasts. */
    ROUND("bench.round", 20),
    /** Rounds with and without a cluster that hangs. */
    ROUNDS("bench.rounds", 5),
    /** The maximum number of clusters with a simulated Elasticsearch. */
    SIMULATED("bench.simulated", 50),
    /** Index templates, and users, in the section content. */
    CONTENT("bench.content", 500),
    /** Indices in the section watching. */
    WIDE_INDICES("bench.indices", 300),
    /** Fields of each of them. */
    FIELDS("bench.fields", 3000),
    /** MiB of memory of each node that holds them. */
    NODE_MEMORY("bench.node-memory", 3072),
    /** Starts of the operator. */
    STARTS("bench.starts", 5),
    /** Leader changes. Their duration varies, because the waiting replica reads the lease only periodically. */
    HANDOVERS("bench.handovers", 11),
    /** Seconds after which the memory of an idle operator is read. */
    REST("bench.rest", 30);

    private final String property;
    private final int defaultValue;

    BenchSetting(String property, int defaultValue) {
        this.property = property;
        this.defaultValue = defaultValue;
    }

    int number() {
        return Integer.getInteger(property, defaultValue);
    }

    Duration seconds() {
        return Duration.ofSeconds(number());
    }
}
