package dev.shardwright.e2e.harness;

import dev.shardwright.api.BootstrapStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.TreeMap;

/**
 * A cluster of three masters and two data nodes, for tests that only need a working cluster. It is created on first use
 * and deleted at the end of the run. Each test holds the lock while it uses the cluster, and leaves it green.
 */
public final class SharedCluster implements AutoCloseable {
    /** The name for {@code @ResourceLock}. */
    public static final String LOCK = "shared cluster";

    private static final String CONFIGURATION = "/usr/share/elasticsearch/config/elasticsearch.yml";

    private final KubernetesClient client;
    private TestNamespace namespace;
    private Formation formation;

    /**
     * Recorded while the cluster formed: the configuration of each node, and the incarnations of the pods after the
     * last node started.
     */
    public record Formation(Map<String, String> configurations, Map<String, String> incarnations) {
        public Formation {
            configurations = Map.copyOf(configurations);
            incarnations = Map.copyOf(incarnations);
        }
    }

    SharedCluster(KubernetesClient client) {
        this.client = client;
    }

    public ClusterManifest manifest() {
        return ClusterManifest.load("five");
    }

    /** Returns the cluster when it is green. */
    public Cluster green() {
        formation();
        return cluster().awaitGreen();
    }

    /** Creates the cluster if necessary, and returns what was recorded while it formed. */
    public Formation formation() {
        if (formation == null) {
            namespace = TestNamespace.create(client, "shared");
            formation = form(namespace.apply(manifest()));
        }
        return formation;
    }

    /** Discards the cluster if a pod was restarted, for tests that need its original pods. */
    public void discardIfRestarted() {
        if (formation != null && !cluster().incarnations().equals(formation.incarnations())) {
            discard();
        }
    }

    /** Deletes the cluster. The next test that needs it gets a new one. */
    public void discard() {
        if (namespace != null) {
            namespace.delete();
            namespace = null;
            formation = null;
        }
    }

    private Cluster cluster() {
        return namespace.cluster(manifest().name());
    }

    private static Formation form(Cluster cluster) {
        Map<String, String> configurations = new TreeMap<>();
        Waiting.until("configuration of every node", Cluster.FORMATION, cluster::progress, () -> {
            for (Pod pod : cluster.pods()) {
                if (Pods.runs(pod, "elasticsearch") && !configurations.containsKey(Pods.name(pod))) {
                    configurations.put(Pods.name(pod), cluster.file(Pods.name(pod), CONFIGURATION));
                }
            }
            return configurations.size() == 5;
        });
        String state = cluster.status()
                .map(s -> s.bootstrap())
                .map(BootstrapStatus::state)
                .map(Enum::name)
                .orElse("unknown");
        Console.print("  every configuration read while the bootstrap was " + state);
        Formation formation = new Formation(configurations, cluster.incarnations());
        cluster.awaitGreen();
        return formation;
    }

    @Override
    public void close() {
        discard();
    }
}
