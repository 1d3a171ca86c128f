package dev.shardwright.e2e.harness.run;

import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.observe.ObjectVersions;
import dev.shardwright.e2e.harness.observe.StateReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * What a change could leave behind: cluster settings, voting configuration exclusions, and objects by kind and name.
 * Volume claims are not included, because the operator keeps them on purpose.
 */
public record Leftovers(Map<String, String> settings, List<String> exclusions, List<String> objects) {
    /** An allocation filter that an administrator sets. */
    public static final String FOREIGN_FILTER = "cluster.routing.allocation.exclude._name";

    /** A node name that no test cluster has. */
    public static final String FOREIGN_NODE = "somebody-elses-node";

    /** The allocation filter in which the operator lists the nodes that it drains. */
    public static final String OWN_FILTER = "cluster.routing.allocation.exclude.shardwright_node";

    private static final Duration CLEANUP = Duration.ofMinutes(2);

    public Leftovers {
        settings = Map.copyOf(settings);
        exclusions = List.copyOf(exclusions);
        objects = List.copyOf(objects);
    }

    /** Reads the current state. */
    public static Leftovers of(Cluster cluster) {
        Elastic elastic = cluster.elastic();
        TreeSet<String> objects =
                new TreeSet<>(ObjectVersions.of(cluster).objects().keySet());
        objects.removeIf(o -> o.startsWith("PersistentVolumeClaim/"));
        return new Leftovers(StateReader.settings(elastic), StateReader.exclusions(elastic), List.copyOf(objects));
    }

    /** Reads the state before a change. A new cluster can be ready before its bootstrap ConfigMap is deleted. */
    public static Leftovers before(Cluster cluster) {
        String bootstrap = "ConfigMap/" + Names.bootstrap(cluster.name());
        Waiting.until("the deletion of " + bootstrap, CLEANUP, cluster::progress, () -> !ObjectVersions.of(cluster)
                .objects()
                .containsKey(bootstrap));
        return of(cluster);
    }

    /** Waits until the state of the cluster equals this one again. */
    public void awaitUnchanged(Cluster cluster) {
        Waiting.until("nothing left over", CLEANUP, () -> of(cluster).toString(), () -> of(cluster)
                .equals(this));
    }

    /** Acts as an administrator: excludes a foreign node from allocation and from voting. */
    public static void addForeignExclusions(Cluster cluster) {
        Elastic elastic = cluster.elastic();
        elastic.send(
                "PUT",
                "/_cluster/settings",
                "{\"persistent\":{\"%s\":\"%s\"}}".formatted(FOREIGN_FILTER, FOREIGN_NODE));
        elastic.send("POST", "/_cluster/voting_config_exclusions?node_names=" + FOREIGN_NODE, null);
    }
}
