package dev.shardwright.cli.sizing;

import dev.shardwright.cli.sizing.calculation.ClusterSize;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A plan with its explanation.
 *
 * @param purpose what the cluster is for
 * @param figures all numbers
 * @param notes where the plan does not keep a rule, or where another one may be better
 * @param advice what to do when the cluster runs
 * @param indexRules what happens to old indices; empty if the data has no retention
 */
record PlanReport(
        String purpose,
        ClusterSize size,
        List<Figure> figures,
        List<String> notes,
        List<String> advice,
        Optional<IndexRules> indexRules) {
    /**
     * What happens to old indices.
     *
     * @param date the date in the names of indices
     * @param ages the ages by rule, in the words of an IndexLifecycle
     */
    record IndexRules(String date, Map<String, String> ages) {}

    PlanReport with(List<Figure> more) {
        return new PlanReport(
                purpose, size, Stream.concat(figures.stream(), more.stream()).toList(), notes, advice, indexRules);
    }

    /** The most important numbers. */
    String summary() {
        String each =
                " with " + size.nodeDisk() + " of disk and " + size.nodeMemory().total() + " of memory";
        return size.dedicatedMasters() == 0
                ? size.dataNodes() + " nodes" + each + ". They are data nodes and master nodes."
                : size.dataNodes() + " data nodes" + each + ", and " + size.dedicatedMasters() + " master nodes.";
    }

    /** What each new index needs. */
    String indexSettings() {
        return "number_of_shards: " + size.indices().primaries() + ", number_of_replicas: "
                + size.indices().replicas();
    }
}
