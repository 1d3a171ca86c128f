package dev.shardwright.bench;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.bench.SimulatedElasticsearch.Mode;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Clusters that look real to the operator. Their pods exist, and the benchmark reports them as running, at addresses
 * where it simulates Elasticsearch. These addresses are on the loopback device until dev/bench ends.
 */
final class SimulatedClusters implements AutoCloseable {
    private static final String RANGE = System.getenv("SIMULATED_NODES");
    private static final String ADDRESS = "198.18.0.";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final TestNamespace namespace;
    private final List<SimulatedElasticsearch> servers = new ArrayList<>();

    private final int firstAddress;

    SimulatedClusters(TestNamespace namespace) {
        this(namespace, 0);
    }

    /** @param firstAddress the number of addresses that other simulated clusters use */
    SimulatedClusters(TestNamespace namespace, int firstAddress) {
        this.namespace = namespace;
        this.firstAddress = firstAddress;
        Installation.run("ip", "address", "replace", RANGE, "dev", "lo");
    }

    int size() {
        return servers.size();
    }

    TestNamespace namespace() {
        return namespace;
    }

    /** The names of their pods. */
    List<String> pods() {
        return namespace.client().pods().inNamespace(namespace.name()).list().getItems().stream()
                .map(p -> p.getMetadata().getName())
                .sorted()
                .toList();
    }

    String lastName() {
        return name(size() - 1);
    }

    private static String name(int i) {
        return "c" + i;
    }

    /** Adds clusters up to this number, and waits until all are green. */
    void grow(int size) {
        Fleet fleet = Fleet.unscheduled(namespace, size);
        fleet.apply();
        fleet.awaitPods();
        for (int i = size(); i < size; i++) {
            add(EsAnswers::new);
        }
        Waiting.until("all green", TIMEOUT, () -> green() + " of " + size, () -> green() == size);
    }

    static String address(int cluster) {
        return ADDRESS + (cluster + 1);
    }

    /** Starts the next cluster, whose pods exist. Its answers are created from its name and its pods. */
    <A extends EsAnswers> A add(BiFunction<String, List<Pod>, A> simulation) {
        int i = size();
        List<Pod> pods = namespace.cluster(name(i)).pods();
        Secret certificate = namespace
                .client()
                .secrets()
                .inNamespace(namespace.name())
                .withName(Names.httpCertificates(name(i)))
                .require();
        A answers = simulation.apply(name(i), pods);
        servers.add(SimulatedElasticsearch.of(address(firstAddress + i), ServerCertificate.of(certificate), answers));
        pods.forEach(pod -> SimulatedKubelet.runs(namespace.client(), pod, address(firstAddress + i)));
        return answers;
    }

    private long green() {
        return namespace
                .client()
                .resources(ElasticCluster.class)
                .inNamespace(namespace.name())
                .list()
                .getItems()
                .stream()
                .filter(c ->
                        c.getStatus() != null && "green".equals(c.getStatus().health()))
                .count();
    }

    /** Makes the last cluster respond or hang, and waits until its status shows this. */
    void last(Mode mode) {
        servers.getLast().setMode(mode);
        Cluster cluster = namespace.cluster(lastName());
        Waiting.until(
                lastName() + " " + mode, TIMEOUT, cluster::progress, () -> cluster.isGreen() == (mode == Mode.ANSWERS));
    }

    @Override
    public void close() {
        servers.forEach(SimulatedElasticsearch::close);
    }
}
