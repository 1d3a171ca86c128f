package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.Changes.configured;
import static dev.shardwright.e2e.harness.Changes.renamed;
import static dev.shardwright.e2e.harness.Changes.replicas;
import static dev.shardwright.e2e.harness.ElasticsearchVersions.AVAILABLE;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Leftovers;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * A change of a running cluster, and a check for whether it is in progress.
 *
 * @param inProgress tests the cluster against the incarnations of its pods before the change
 */
record Operation(String name, ClusterManifest wanted, BiPredicate<Cluster, Map<String, String>> inProgress) {
    static final ClusterManifest START = replicas(ClusterManifest.load("five"), "data", 3);

    private static final String MISSING_VERSION = AVAILABLE.withoutImage();

    /** The operation that leaves the most behind if it is abandoned: an allocation filter and moved shards. */
    static Stream<Operation> everyday() {
        return Stream.of(new Operation("a data node removed", replicas(START, "data", 2), Operation::removing));
    }

    static Stream<Operation> others() {
        return Stream.of(
                new Operation("nodes reconfigured", configured(START, "data"), Operation::replaced),
                new Operation(
                        "a data node added",
                        replicas(START, "data", 4),
                        (c, before) -> c.pods().size() > 6),
                new Operation("two masters removed", replicas(START, "master", 1), Operation::removing),
                new Operation("a pool replaced", renamed(START, "data", "store"), (c, before) -> !c.pods("store")
                        .isEmpty()),
                new Operation(
                        "every node restarted", START.put("/update/restartTrigger", "again"), Operation::replaced),
                new Operation(
                        "an upgrade to a version without an image",
                        START.put("/version", MISSING_VERSION),
                        (c, before) -> replaced(c, before) || statusContains(c, MISSING_VERSION)),
                new Operation(
                        "hibernation",
                        START.put("/hibernate", "true"),
                        (c, before) -> c.pods().size() < 6));
    }

    /** Whether a node is being drained, is excluded from voting, or is already removed. */
    private static boolean removing(Cluster cluster, Map<String, String> before) {
        Leftovers now = Leftovers.of(cluster);
        return cluster.pods().size() < before.size()
                || now.settings().containsKey(Leftovers.OWN_FILTER)
                || now.exclusions().size() > 1;
    }

    private static boolean replaced(Cluster cluster, Map<String, String> before) {
        return cluster.incarnations().entrySet().stream()
                .anyMatch(pod -> !pod.getValue().equals(before.get(pod.getKey())));
    }

    private static boolean statusContains(Cluster cluster, String word) {
        return cluster.status().orElseThrow().toString().contains(word);
    }

    @Override
    public String toString() {
        return name;
    }
}
