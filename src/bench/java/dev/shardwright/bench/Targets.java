package dev.shardwright.bench;

import java.util.Optional;

/**
 * The goals for a number of clusters. Only 50, 200 and 1,000 clusters have goals.
 *
 * @param seconds until all StatefulSets exist
 * @param writes  for each cluster until then
 * @param cpu     seconds until then
 * @param memory  resident, in MB
 * @param idle    CPU seconds in an idle minute
 */
record Targets(
        Optional<Goal> seconds, Optional<Goal> writes, Optional<Goal> cpu, Optional<Goal> memory, Optional<Goal> idle) {

    static Targets of(int clusters) {
        Optional<Goal> none = Optional.empty();
        return switch (clusters) {
            case 50 ->
                new Targets(
                        Optional.of(Goal.atMost(21)),
                        Optional.of(Goal.atMost(20)),
                        Optional.of(Goal.atMost(20)),
                        none,
                        Optional.of(Goal.under(1)));
            case 200 -> new Targets(Optional.of(Goal.atMost(60)), none, none, none, none);
            case 1000 -> new Targets(none, none, none, Optional.of(Goal.atMost(400)), Optional.of(Goal.under(5)));
            default -> new Targets(none, none, none, none, none);
        };
    }

    Line secondsLine(double figure) {
        return Line.of("seconds", "until all StatefulSets exist", figure, "s", seconds);
    }

    Line writesLine(double figure) {
        return Line.of("writes", "writes a cluster until then", figure, "", writes);
    }

    Line cpuLine(double figure) {
        return Line.of("cpu-sets", "CPU until then", figure, "s", cpu);
    }

    Line idleLine(double figure) {
        return Line.of("idle-cpu", "CPU in an idle minute", figure, "s", idle);
    }

    Line memoryLine(String id, String what, double figure) {
        return Line.of(id, what, figure, "MB", memory);
    }
}
