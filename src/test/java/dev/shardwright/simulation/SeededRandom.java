package dev.shardwright.simulation;

import java.util.List;
import java.util.SplittableRandom;

/** Random numbers, the same for the same seed. */
public final class SeededRandom {
    private static final int PER_CENT = 100;

    private final SplittableRandom random;

    public SeededRandom(long seed) {
        this(new SplittableRandom(seed));
    }

    private SeededRandom(SplittableRandom random) {
        this.random = random;
    }

    /** Returns an independent generator for one part of the world, so that this part does not affect the others. */
    public SeededRandom split() {
        return new SeededRandom(random.split());
    }

    /** Returns true with this probability, in percent. */
    public boolean percent(int probability) {
        return probability > 0 && random.nextInt(PER_CENT) < probability;
    }

    /** A number from the first to the last, both included. */
    public int between(int first, int last) {
        return random.nextInt(first, last + 1);
    }

    /** Returns a random element. */
    public <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /** Returns 22 random characters, like a UUID of Elasticsearch. */
    public String identity() {
        String letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
        StringBuilder identity = new StringBuilder();
        for (int i = 0; i < 22; i++) {
            identity.append(letters.charAt(random.nextInt(letters.length())));
        }
        return identity.toString();
    }
}
