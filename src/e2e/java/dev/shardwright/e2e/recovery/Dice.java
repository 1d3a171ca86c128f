package dev.shardwright.e2e.recovery;

import java.util.List;
import java.util.SplittableRandom;

/** Each answer depends only on the seed and the question, so a new question changes no other answer. */
public record Dice(long seed) {
    int below(int bound, String question) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + question.hashCode()).nextInt(bound);
    }

    boolean chance(int percent, String question) {
        return below(100, question) < percent;
    }

    <T> T oneOf(List<T> options, String question) {
        return options.get(below(options.size(), question));
    }
}
