package dev.shardwright.content.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Runs seeded stories against a cluster. After each step:
 *
 * <ol>
 *   <li>Ready is True exactly when everything declared is in effect,
 *   <li>nothing that the spec does not name has changed,
 *   <li>something stays unapplied, for example with NeedsNewIndex, only if the cluster refuses the smallest such change,
 *   <li>a second pass writes nothing, and no change is repeated without end.
 * </ol>
 *
 * The oracles share no code with the rules. They ask the cluster for normal forms, defaults and refusals.
 */
public final class GeneratedSteps {
    private static final int STEPS_OF_A_STORY = 25;

    private final Server server;
    private final Map<String, JsonNode> normalForms = new HashMap<>();
    private final Map<String, Integer> results = new TreeMap<>();

    public GeneratedSteps(Server server) {
        this.server = server;
    }

    /** Runs the stories from this seed on. Returns how many steps have ended with each reason. */
    public Map<String, Integer> run(long firstSeed, int steps) {
        for (int done = 0; done < steps; done += STEPS_OF_A_STORY) {
            story(firstSeed + done / STEPS_OF_A_STORY);
        }
        return results;
    }

    private void story(long seed) {
        Vocabulary words = new Vocabulary(new Random(new SplittableRandom(seed).nextLong()), server.isReal());
        Story story =
                seed % 5 == 0 ? new ObjectStory(server, words, seed / 5, normalForms) : new IndexStory(server, words);
        try {
            story.begin();
            for (int step = 0; step < STEPS_OF_A_STORY; step++) {
                story.step();
                results.merge(story.resource.ready().getReason(), 1, Integer::sum);
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ":\n" + story.describe() + "\n" + e, e);
        } finally {
            story.end();
        }
    }
}
