package dev.shardwright.simulation;

import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.simulation.story.Story;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Identifies a story, so that it can be run again.
 *
 * @param scripted a scripted story; empty for the story of the seed
 * @param seed     the seed of its random numbers
 */
record StoryId(Optional<ScriptedStory> scripted, long seed) {
    private static final ConcurrentMap<StoryId, Boolean> SUCCEEDS = new ConcurrentHashMap<>();

    /** Parses a seed, or a scripted story and a seed, as in {@code TIER_WITHOUT_SHARDS/3}. */
    static StoryId of(String name) {
        int slash = name.indexOf('/');
        Optional<ScriptedStory> scripted =
                slash < 0 ? Optional.empty() : Optional.of(ScriptedStory.valueOf(name.substring(0, slash)));
        return new StoryId(scripted, Long.parseLong(name.substring(slash + 1)));
    }

    /** Whether all guarantees hold and the cluster converges when all rules are on. */
    boolean succeeds() {
        return SUCCEEDS.computeIfAbsent(
                this, storyId -> storyId.run(Set.of(), false).failure().isEmpty());
    }

    /** The guarantee that the story violates without these rules, if any. */
    Optional<String> breaks(Set<NodeRule> off) {
        return run(off, false).failure().filter(Violation.class::isInstance).map(failure -> ((Violation) failure)
                .guarantee());
    }

    /** Runs the story with these rules turned off. */
    Simulation.Result run(Set<NodeRule> off, boolean traced) {
        ReconciliationFactory factory = ReconciliationFactory.without(off);
        return scripted.map(story -> ScriptRunner.run(story, seed, factory, traced))
                .orElseGet(() -> Simulation.run(seed, Story.any(new SeededRandom(seed)), factory, traced));
    }

    @Override
    public String toString() {
        return scripted.map(story -> story + "/").orElse("") + seed;
    }
}
