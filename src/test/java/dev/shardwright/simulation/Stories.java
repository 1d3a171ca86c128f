package dev.shardwright.simulation;

/**
 * How many stories the simulations run: a tenth of them in {@code make test}, all of them in {@code make simulate},
 * which CI runs too.
 */
public final class Stories {
    /** Whether all stories run. Only then does every possible event occur. */
    public static final boolean ALL = Boolean.getBoolean("simulation.all");

    private Stories() {}

    public static int outOf(int all) {
        return ALL ? all : all / 10;
    }
}
