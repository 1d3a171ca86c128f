package dev.shardwright.simulation.story;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.simulation.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * What a user does, and the faults meanwhile.
 *
 * @param first    the spec that is applied at the beginning
 * @param chapters what comes after, in order
 */
public record Story(ElasticClusterSpec first, List<Chapter> chapters) {
    private static final int MOST_CHAPTERS = 4;
    private static final int MOST_NODES = 9;
    private static final int LONG_ONE_IN = 20;
    /** Per cent of short stories that are about one to three nodes. */
    private static final int SMALL = 85;

    /**
     * One change.
     *
     * @param edit     what kind of change
     * @param back     whether it is taken back
     * @param spec     the spec from then on
     * @param patient  whether the user waits for the change before to be finished
     * @param pause    milliseconds after that
     * @param faultRates  the faults from then on
     */
    public record Chapter(
            Edit edit, boolean back, ElasticClusterSpec spec, boolean patient, int pause, FaultRates faultRates) {
        /** In a word. */
        public String what() {
            return back ? "take " + edit + " back" : edit.name();
        }
    }

    /** What a seed tells when many are told: mostly a short story, as many of them find more than few long ones. */
    public static Story of(long seed) {
        SeededRandom random = new SeededRandom(seed);
        return seed % LONG_ONE_IN == 0 ? any(random) : brief(random);
    }

    /** A long one: up to four changes, one after the other or one into the other. It ends with a spec that can be. */
    public static Story any(SeededRandom random) {
        ElasticClusterSpec first = Specs.any(random);
        return with(first, random.between(0, MOST_CHAPTERS), random);
    }

    /** A short one: a single change, taken back if it is a mistake; the cluster is a small one in most. */
    public static Story brief(SeededRandom random) {
        return with(random.percent(SMALL) ? Specs.small(random) : Specs.any(random), 1, random);
    }

    private static Story with(ElasticClusterSpec first, int count, SeededRandom random) {
        List<Edit> edits = List.of(Edit.values());
        List<Chapter> chapters = new ArrayList<>();
        List<ElasticClusterSpec> good = new ArrayList<>(List.of(first));
        for (int i = 0; i < count; i++) {
            Edit edit = random.pick(edits);
            ElasticClusterSpec next = edit.of(good.getLast(), random);
            if (next.totalReplicas() > MOST_NODES) {
                continue;
            }
            chapters.add(chapter(edit, false, next, random));
            if (edit.isMistake()) {
                chapters.add(chapter(edit, true, good.getLast(), random));
            } else {
                good.add(next);
            }
        }
        return new Story(first, List.copyOf(chapters));
    }

    private static Chapter chapter(Edit edit, boolean back, ElasticClusterSpec spec, SeededRandom random) {
        return new Chapter(edit, back, spec, random.percent(50), random.between(100, 60_000), FaultRates.any(random));
    }

    /** The same without one chapter; a mistake goes with the chapter that takes it back, and only so. */
    public Story without(int chapter) {
        List<Chapter> left = new ArrayList<>(chapters);
        if (takesBack(chapter)) {
            return this;
        }
        if (takesBack(chapter + 1)) {
            left.remove(chapter + 1);
        }
        left.remove(chapter);
        return new Story(first, List.copyOf(left));
    }

    private boolean takesBack(int chapter) {
        return chapter < chapters.size() && chapters.get(chapter).back();
    }

    /** Whether nothing ever goes wrong. */
    public boolean isCalm() {
        return chapters.stream().allMatch(c -> c.faultRates.equals(FaultRates.NONE));
    }

    /** The same without faults. */
    public Story calm() {
        return new Story(
                first,
                chapters.stream()
                        .map(c -> new Chapter(c.edit, c.back, c.spec, c.patient, c.pause, FaultRates.NONE))
                        .toList());
    }
}
