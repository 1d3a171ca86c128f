package dev.shardwright.simulation;

import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.simulation.story.Story;

/** The story of a failed seed, reduced to the parts that cause the failure, and its trace. */
final class MinimizedStory {
    private final long seed;
    private Story story;

    private MinimizedStory(long seed, Story story) {
        this.seed = seed;
        this.story = story;
    }

    static MinimizedStory of(long seed, Story story) {
        MinimizedStory minimized = new MinimizedStory(seed, story);
        minimized.shrink();
        return minimized;
    }

    private void shrink() {
        if (fails(story.calm())) {
            story = story.calm();
        }
        for (int i = story.chapters().size() - 1; i >= 0 && !story.chapters().isEmpty(); i--) {
            Story shorter = story.without(Math.min(i, story.chapters().size() - 1));
            if (!shorter.equals(story) && fails(shorter)) {
                story = shorter;
            }
        }
    }

    private boolean fails(Story candidate) {
        return Simulation.run(seed, candidate, ReconciliationFactory.REAL, false)
                .failure()
                .isPresent();
    }

    @Override
    public String toString() {
        return Simulation.run(seed, story, ReconciliationFactory.REAL, true).report(seed);
    }
}
