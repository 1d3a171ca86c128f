package dev.shardwright.simulation.story;

import dev.shardwright.simulation.SeededRandom;

/**
 * What goes wrong from now on.
 *
 * @param apiErrors     per cent of the operator's calls to Kubernetes that fail, before or after their effect
 * @param crashes       per cent of its effects at which the operator dies
 * @param failures      per cent of requests to Elasticsearch that fail
 * @param gaps          per cent of answers that leave a node out
 * @param hanging       per cent of polls that get no answer
 * @param lag           how late events of Kubernetes come at most, in milliseconds
 * @param lostHosts     Kubernetes nodes that die for a while
 * @param deletedPods   pods that somebody deletes
 */
public record FaultRates(
        int apiErrors, int crashes, int failures, int gaps, int hanging, int lag, int lostHosts, int deletedPods) {
    /** Nothing goes wrong. */
    public static final FaultRates NONE = new FaultRates(0, 0, 0, 0, 0, 200, 0, 0);

    /** Whether events of Kubernetes come seconds late. */
    public boolean isLate() {
        return lag > 1_000;
    }

    /** Mostly good; otherwise some of it is bad. */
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
