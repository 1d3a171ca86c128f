package dev.shardwright.times;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides which stories and cases run. {@code make test} runs a share, which is the same in each run. {@code make
 * test-full} and {@code make simulate} run all of them. Give the case of a real fault a test of its own, so that it always
 * runs.
 */
public final class SuiteShare {
    /** Whether everything runs. Only then does every possible event occur in a simulation. */
    public static final boolean ALL = Boolean.getBoolean("tests.all");

    /** The tag of classes and methods that {@code make test} leaves out. */
    public static final String FULL = "full";

    private static final int ONE_STORY_IN = 20;

    private SuiteShare() {}

    /** Returns how many of these random stories run. */
    public static int of(int stories) {
        return ALL ? stories : Math.max(1, stories / ONE_STORY_IN);
    }

    /** Returns the step of a loop over numbered cases, of which a share has one in so many. */
    public static int step(int oneIn) {
        return ALL ? 1 : oneIn;
    }

    /** Whether the case with this number runs, if a share has one in so many. */
    public static boolean has(int number, int oneIn) {
        return number % step(oneIn) == 0;
    }

    /** Returns the cases that run, if a share has one in so many. It always has the first. */
    public static <T> List<T> oneIn(int oneIn, List<T> cases) {
        return IntStream.range(0, cases.size())
                .filter(number -> has(number, oneIn))
                .mapToObj(cases::get)
                .toList();
    }

    /**
     * Returns one of so many parts of a matrix on pods. {@code make verify} chooses the part with the variable ROTATION,
     * which grows with each commit. Without it, this returns all cases.
     */
    public static <T> List<T> rotating(List<T> cases, int parts) {
        return rotating(cases, parts, System.getenv().getOrDefault("ROTATION", ""));
    }

    static <T> List<T> rotating(List<T> cases, int parts, String rotation) {
        return IntStream.range(0, cases.size())
                .filter(number -> rotation.isEmpty() || (number + Integer.parseInt(rotation)) % parts == 0)
                .mapToObj(cases::get)
                .toList();
    }

    /** A number for a constant, so that each constant of an enum gets another share. */
    public static int number(Enum<?> constant) {
        return List.of(constant.getDeclaringClass().getEnumConstants()).indexOf(constant);
    }
}
