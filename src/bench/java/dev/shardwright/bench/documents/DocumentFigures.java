package dev.shardwright.bench.documents;

import dev.shardwright.bench.Figure;
import dev.shardwright.bench.Goal;
import dev.shardwright.bench.Line;
import dev.shardwright.e2e.harness.run.Figures;
import java.util.List;
import java.util.stream.Collectors;

/** The lines of the section documents, with their goals. All times are in seconds. */
final class DocumentFigures {
    private static final double MEGABYTES_OF_POD = 512 * 1024 * 1024 / 1e6;

    private DocumentFigures() {}

    /**
     * What one pod needs for an index.
     *
     * @param compared from the same start as copied
     * @param memory in millions of bytes
     */
    record OfPod(double copied, double compared, double finished, double memory, SourceCpu cpu) {}

    /** The CPU time of the source until all documents are written, and from then until all are compared. */
    record SourceCpu(double copy, double comparison) {}

    /** @param announced what the status expected when the block began */
    record Block(double seconds, long announced) {}

    static List<Line> sameSettings(OfPod pod, double memoryOfTenth, double reading, double writing) {
        return List.of(
                Line.of("copied", "with the same index settings: until all are written", pod.copied(), "s"),
                Line.of("reading", "reading alone", reading, "s"),
                Line.of("writing", "writing alone", writing, "s"),
                ratio("to-servers", "written: ratio to the sum of both", pod.copied() / (reading + writing), 1.15),
                Line.of("compared", "the first copy: until all are also compared", pod.compared(), "s"),
                Line.of("copy-cpu", "CPU of the source for the copy", pod.cpu().copy(), "s"),
                Line.of(
                        "comparison-cpu",
                        "the same for the comparison",
                        pod.cpu().comparison(),
                        "s"),
                ratio("cpu-ratio", "ratio", pod.cpu().comparison() / pod.cpu().copy(), 1.5),
                Line.of("finished", "the last copy, with 1 % changed and 100 deleted", pod.finished(), "s"),
                ratio("to-first", "ratio to the first copy", pod.finished() / pod.compared(), 0.1),
                Line.of(
                        "memory",
                        "resident memory of the pod, peak",
                        pod.memory(),
                        "MB",
                        Goal.atMost(MEGABYTES_OF_POD)),
                ratio("to-tenth", "ratio to a tenth of the documents", pod.memory() / memoryOfTenth, 1));
    }

    /** Both times of the Migration have the same start. */
    static List<Line> withReplica(double written, double green, double elasticdump, List<String> options) {
        return List.of(
                Line.of("replica-written", "into an index with a replica: until the primary has all", written, "s"),
                Line.of("replica-green", "until all are compared, and the index is green", green, "s"),
                Line.of("elasticdump", "elasticdump, which compares nothing", elasticdump, "s")
                        .detail(String.join(" ", options)),
                Line.of("to-elasticdump", "green: ratio to elasticdump", green / elasticdump, ""));
    }

    /** @param ofTwo several runs, because one block of a few seconds varies much */
    static List<Line> blocks(List<Block> ofTwo, Block ofMany, int many) {
        List<Double> sorted = ofTwo.stream().map(Block::seconds).sorted().toList();
        double median = Figures.median(sorted);
        return List.of(
                Line.of("block-two", "writes are blocked with 2 idle indices, median", median, "s")
                        .detail(sorted.stream().map(Figure::text).collect(Collectors.joining(", "))),
                Line.of("block-many", "with " + many + " idle indices", ofMany.seconds(), "s"),
                ratio("block-ratio", "ratio", ofMany.seconds() / median, 3),
                Line.of("announced", "the block that the status announced for them", (double) ofMany.announced(), "s"),
                // The status has whole seconds, so 0 means less than one.
                ratio(
                        "to-announced",
                        "the real one against it, ratio",
                        ofMany.seconds() / Math.max(1, ofMany.announced()),
                        2));
    }

    private static Line ratio(String id, String what, double figure, double most) {
        return Line.of(id, what, figure, "", Goal.atMost(most));
    }
}
