package dev.shardwright.bench;

import java.util.List;

/**
 * A part of the benchmark that can run alone. It starts with a new Kubernetes cluster, and no other section depends on
 * it.
 */
interface Section {
    /** The name in SECTIONS and in the JSON file. */
    String name();

    /** The heading of the section. */
    String title();

    /** Runs the measurement and prints its progress. */
    List<Line> measure();

    /** Ratios of its own figures to those of the sections before it in the same run. */
    default List<Line> ratios(Report.Part own, Report earlier) {
        return List.of();
    }
}
