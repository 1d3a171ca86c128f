package dev.shardwright.simulation.story;

import dev.shardwright.simulation.SeededRandom;

/**
 * How often each kind of fault occurs.
 *
 * @param apiErrors   percentage of the operator's Kubernetes calls that fail, before or after they take effect
 * @param crashes     percentage of its calls at which the operator crashes
 * @param failures    percentage of Elasticsearch requests that fail
 * @param gaps        percentage of responses that omit a node
 * @param hanging     percentage of polls that get no response
 * @param lag         maximum delay of Kubernetes events, in milliseconds
 * @param lostHosts   number of Kubernetes nodes that fail for a while
 * @param deletedPods number of pods that a user deletes
 */
public record FaultRates(
        int apiErrors, int crashes, int failures, int gaps, int hanging, int lag, int lostHosts, int deletedPods) {
    /** No faults. */
    public static final FaultRates NONE = new FaultRates(0, 0, 0, 0, 0, 200, 0, 0);

    /** Whether Kubernetes events arrive seconds late. */
    public boolean isLate() {
        return lag > 1_000;
    }

    /**
     * The number of health requests in 1,000 after which the node begins to lag. A cluster that is slow to answer has
     * such nodes.
     */
    public int lagging() {
        return 2 * Math.max(gaps, hanging);
    }

    /** Like {@link #any}, but only faults of the operator and its requests. */
    public static FaultRates ofOperator(SeededRandom random) {
        FaultRates r = any(random);
        return new FaultRates(r.apiErrors, r.crashes, r.failures, r.gaps, r.hanging, r.lag, 0, 0);
    }

    /** No faults in 40% of the cases, otherwise a random selection of faults. */
    static FaultRates any(SeededRandom random) {
        if (random.percent(40)) {
            return NONE;
        }
        return new FaultRates(
                some(random, 25),
                some(random, 8),
                some(random, 30),
                some(random, 20),
                some(random, 10),
                random.percent(30) ? 5_000 : 300,
                random.percent(15) ? 1 : 0,
                random.percent(25) ? random.between(1, 2) : 0);
    }

    private static int some(SeededRandom random, int most) {
        return random.percent(40) ? random.between(1, most) : 0;
    }
}
