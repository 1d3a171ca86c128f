package dev.shardwright.e2e.endurance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The rounds of a seed. Each action of a kind occurs before one is repeated. */
final class Script {

    private final SplittableRandom random;

    /** Separate random numbers: the other steps of a seed stay the same. */
    private final SplittableRandom pauses;

    private final Map<Action.Kind, List<Action>> unusedByKind = new EnumMap<>(Action.Kind.class);

    Script(long seed) {
        random = new SplittableRandom(seed);
        pauses = new SplittableRandom(~seed);
    }

    /** The last two steps are the pause and the sickness. */
    List<Step> nextRound() {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            steps.add(step(Action.Kind.USER, 30, List.of(Step.Moment.ANY, Step.Moment.ANY, Step.Moment.SNAPSHOT_RUNS)));
            steps.add(step(Action.Kind.FAULT, 60, List.of(Step.Moment.values())));
        }
        steps.add(step(Action.Kind.LOSS, 45, List.of(Step.Moment.values())));
        steps.add(new Step(
                unused(Action.Kind.PAUSE, pauses),
                Duration.ZERO,
                Step.Moment.ANY,
                Duration.ofSeconds(pauses.nextInt(15, 120)),
                pauses.nextLong()));
        steps.add(step(Action.Kind.SICKNESS, 1, List.of(Step.Moment.ANY)));
        return steps;
    }

    private Action unused(Action.Kind kind, SplittableRandom from) {
        List<Action> unused = unusedByKind.computeIfAbsent(kind, first -> new ArrayList<>());
        if (unused.isEmpty()) {
            Stream.of(Action.values()).filter(action -> action.kind() == kind).forEach(unused::add);
        }
        return unused.remove(from.nextInt(unused.size()));
    }

    private Step step(Action.Kind kind, int latestSecond, List<Step.Moment> moments) {
        return new Step(
                unused(kind, random),
                Duration.ofSeconds(random.nextInt(latestSecond)),
                moments.get(random.nextInt(moments.size())),
                Duration.ofSeconds(random.nextInt(10, 60)),
                random.nextLong());
    }
}
