package dev.shardwright.simulation;

import dev.shardwright.cluster.plan.NodeRule;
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
    private static final ConcurrentMap<StoryId, Boolean> ENDS_WELL = new ConcurrentHashMap<>();

    /** By its name: a seed, or a scripted story and a seed, as in {@code TIER_WITHOUT_SHARDS/3}. */
    static StoryId of(String name) {
        int slash = name.indexOf('/');
        Optional<ScriptedStory> scripted =
                slash < 0 ? Optional.empty() : Optional.of(ScriptedStory.valueOf(name.substring(0, slash)));
        return new StoryId(scripted, Long.parseLong(name.substring(slash + 1)));
    }

    /** Whether all guarantees hold in it, and all is well at its end, with every rule in force. */
    boolean endsWell() {
        return ENDS_WELL.computeIfAbsent(
                this, storyId -> storyId.tell(Set.of(), false).failure().isEmpty());
    }

    /** The guarantee that it breaks without these rules; empty when none. */
    Optional<String> breaks(Set<NodeRule> off) {
        return tell(off, false).failure().filter(Violation.class::isInstance).map(failure -> ((Violation) failure)
                .guarantee());
    }

    /** Tells it by an operator without these rules. */
    Simulation.Ending tell(Set<NodeRule> off, boolean traced) {
        ReconciliationFactory factory = ReconciliationFactory.without(off);
        return scripted.map(story -> ScriptRunner.tell(story, seed, factory, traced))
                .orElseGet(() -> Simulation.run(seed, Story.any(new SeededRandom(seed)), factory, traced));
    }

    @Override
    public String toString() {
        return scripted.map(story -> story + "/").orElse("") + seed;
    }
}
