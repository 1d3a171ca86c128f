package dev.shardwright.bench;

import java.time.Duration;

/** Durations and repetitions of the measurements. Use the system properties for a shorter run during development. */
public enum BenchSetting {
    /** Clusters of the smaller fleet, at least 10. The larger one has ten times as many. */
    FLEET("bench.fleet", 100),
    /** Nodes of each cluster of a fleet. */
    FLEET_NODES("bench.fleet-nodes", 3),
    /** Pairs of turns in the section eck. */
    ECK_PAIRS("bench.pairs", 5),
    /** Pairs of a recovery and a restore by hand in the section recovery, and of recoveries in the section choice. */
    RECOVERY_PAIRS("bench.pairs", 5),
    /** Pairs of runs in the sections content and namespaces. The property sets all three numbers. */
    PAIRS("bench.pairs", 2),
    /** Seconds for which an idle fleet, or an operator for a list of namespaces, is measured. */
    FLEET_IDLE("bench.fleet-idle", 60),
    /** Seconds for which one idle green cluster is measured. */
    GREEN_IDLE("bench.green-idle", 120),
    /** Seconds without a write after which clusters count as settled. */
    QUIET("bench.quiet", 30),
    /** Seconds between the last change of a cluster and its idle period in the section eck. */
    REST("bench.rest", 20),
    /** Index templates, and users, in the section content. */
    CONTENT("bench.content", 500),
    /** Seconds of searches before the first period of the section watching. */
    WARM_UP("bench.warm-up", 45),
    /** Indices in the sections watching and wide-restart. */
    WIDE_INDICES("bench.indices", 300),
    /** Fields of each of them. */
    FIELDS("bench.fields", 3000),
    /** MiB of memory of each node that holds them. */
    NODE_MEMORY("bench.node-memory", 3072),
    /** Rolling restarts in the section restarts. */
    RESTARTS("bench.restarts", 10),
    /** Documents in the sections documents and mapping. With 0, mapping measures only its small index. */
    DOCUMENTS("bench.documents", 1_000_000),
    /** Documents of 10 KiB in each of the ten indices of the section standby. */
    STANDBY_DOCUMENTS("bench.standby-documents", 20_000),
    /** Starts of the operator. */
    STARTS("bench.starts", 3),
    /** Changes of the leader. */
    HANDOVERS("bench.handovers", 5);

    private final String property;
    private final int defaultValue;

    BenchSetting(String property, int defaultValue) {
        this.property = property;
        this.defaultValue = defaultValue;
    }

    public int number() {
        return Integer.getInteger(property, defaultValue);
    }

    public Duration seconds() {
        return Duration.ofSeconds(number());
    }
}
