package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.TestNamespace;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Changes an annotation of one pod after another. Each change triggers a reconcile of the pod's cluster and has no
 * other effect.
 */
final class PodChanges implements AutoCloseable {
    private static final int CONNECTIONS = 4;
    private static final int CLUSTERS_PER_CONNECTION = 2;
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final TestNamespace namespace;
    private final List<String> pods;
    private final AtomicLong next = new AtomicLong();
    private final List<Repeatedly> workers;

    private PodChanges(SimulatedClusters clusters, int connections, Duration interval) {
        this.namespace = clusters.namespace();
        // One pod of each cluster.
        this.pods =
                clusters.pods().stream().filter(name -> name.endsWith("data-0")).toList();
        this.workers = IntStream.range(0, connections)
                .mapToObj(i -> Repeatedly.every("touch", interval, this::changeNextPod))
                .toList();
    }

    /** Makes about this number of changes per second for each cluster, evenly spread. */
    static PodChanges regular(SimulatedClusters clusters, int perSecond) {
        int connections = Math.ceilDiv(clusters.size(), CLUSTERS_PER_CONNECTION);
        return new PodChanges(
                clusters, connections, Duration.ofSeconds(connections).dividedBy((long) perSecond * clusters.size()));
    }

    /** One change at a time, with a pause after each, so that a reconcile seldom waits for a processor. */
    static PodChanges oneAtATime(SimulatedClusters clusters) {
        return new PodChanges(clusters, 1, Duration.ofMillis(60));
    }

    /** Makes as many changes as the API server accepts. */
    static PodChanges asFastAsPossible(SimulatedClusters clusters) {
        return new PodChanges(clusters, CONNECTIONS, Duration.ofMillis(1));
    }

    /** The number of changes so far. */
    int made() {
        return workers.stream().mapToInt(Repeatedly::times).sum();
    }

    private void changeNextPod() {
        long number = next.getAndIncrement();
        namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .withName(pods.get((int) (number % pods.size())))
                .patch(MERGE, "{\"metadata\":{\"annotations\":{\"bench/touched\":\"" + number + "\"}}}");
    }

    @Override
    public void close() {
        workers.forEach(Repeatedly::close);
    }
}
