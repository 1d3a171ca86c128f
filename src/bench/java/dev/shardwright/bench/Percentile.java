package dev.shardwright.bench;

import java.util.List;

final class Percentile {
    private Percentile() {}

    /** Uses the nearest-rank method. Needs at least one value; {@code share} is above 0 and at most 1. */
    static double of(List<Double> values, double share) {
        List<Double> sorted = values.stream().sorted().toList();
        return sorted.get((int) Math.ceil(share * sorted.size()) - 1);
    }
}
