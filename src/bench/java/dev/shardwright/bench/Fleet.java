package dev.shardwright.bench;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Many clusters with the same spec in one namespace. */
final class Fleet {
    private static final ClusterManifest TEMPLATE =
            ClusterManifest.read(Path.of("src", "bench", "resources", "unschedulable.yaml"));
    private static final String NO_SCHEDULER = "{spec: {schedulerName: nobody}}";
    private static final int SETS_PER_CLUSTER = 2;
    private static final int PODS_PER_CLUSTER = 5;
    /**
     * The number of parallel requests, as in a typical client tool. It is high enough that the client is not the
     * bottleneck.
     */
    private static final int CONNECTIONS = 4;

    /** The reasons of Stalled in the first ten minutes, and after them. */
    private static final Set<String> UNSCHEDULABLE = Set.of("PodsPending", "NodesUnschedulable");

    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    private final TestNamespace namespace;
    private final List<ClusterManifest> manifests;

    private Fleet(TestNamespace namespace, List<ClusterManifest> manifests) {
        this.namespace = namespace;
        this.manifests = manifests;
    }

    /** Clusters with unschedulable pods. They are not applied yet. */
    static Fleet unschedulable(TestNamespace namespace, int clusters) {
        return new Fleet(
                namespace,
                IntStream.range(0, clusters)
                        .mapToObj(i -> TEMPLATE.named("c" + i))
                        .toList());
    }

    /**
     * The same clusters with a scheduler that does not exist, so that only the benchmark sets the status of the pods.
     * They are not applied yet.
     */
    static Fleet unscheduled(TestNamespace namespace, int clusters) {
        Fleet fleet = unschedulable(namespace, clusters);
        return new Fleet(
                namespace,
                fleet.manifests.stream()
                        .map(m -> m.putInPool("master", "podTemplate", NO_SCHEDULER)
                                .putInPool("data", "podTemplate", NO_SCHEDULER))
                        .toList());
    }

    /** The time of the first apply, and the time at which all StatefulSets existed. */
    record ApplyTimes(Instant began, Instant sets) {
        double seconds() {
            return Duration.between(began, sets).toMillis() / 1000.0;
        }
    }

    /** Applies all clusters like kubectl apply --server-side, and waits for their StatefulSets. */
    ApplyTimes apply() {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        AtomicReference<Instant> last = new AtomicReference<>(Instant.now());
        int wanted = manifests.size() * SETS_PER_CLUSTER;
        try (SharedIndexInformer<StatefulSet> watch = client().apps()
                .statefulSets()
                .inNamespace(namespace.name())
                .inform(new AddedHandler(name -> {
                    if (seen.add(name)) {
                        last.set(Instant.now());
                    }
                }))) {
            Instant began = Instant.now();
            applyAll();
            Waiting.until(
                    "all StatefulSets",
                    TIMEOUT,
                    () -> seen.size() + " of " + wanted,
                    () -> watch.isRunning() && seen.size() >= wanted);
            return new ApplyTimes(began, last.get());
        }
    }

    private record AddedHandler(Consumer<String> added) implements ResourceEventHandler<StatefulSet> {
        @Override
        public void onAdd(StatefulSet set) {
            added.accept(set.getMetadata().getName());
        }

        @Override
        public void onUpdate(StatefulSet before, StatefulSet after) {
            // It exists already.
        }

        @Override
        public void onDelete(StatefulSet set, boolean unknown) {
            // Nothing deletes them.
        }
    }

    private void applyAll() {
        try (ExecutorService workers = Executors.newFixedThreadPool(CONNECTIONS)) {
            List<Future<?>> applied = new ArrayList<>();
            manifests.forEach(manifest -> applied.add(workers.submit(() -> namespace.apply(manifest))));
            for (Future<?> one : applied) {
                one.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Waits until all pods exist. */
    void awaitPods() {
        long wanted = (long) manifests.size() * PODS_PER_CLUSTER;
        Waiting.until("all pods", TIMEOUT, () -> pods() + " of " + wanted, () -> pods() >= wanted);
    }

    private long pods() {
        // The API server returns the number of remaining pods.
        PodList first = client().pods()
                .inNamespace(namespace.name())
                .list(new ListOptionsBuilder().withLimit(1L).build());
        Long rest = first.getMetadata().getRemainingItemCount();
        return first.getItems().size() + (rest == null ? 0 : rest);
    }

    /** Waits until each cluster reports that its pods cannot be scheduled. */
    void awaitReported() {
        int all = manifests.size();
        Waiting.until("all clusters reported", TIMEOUT, () -> reported() + " of " + all, () -> reported() == all);
    }

    /** The number of clusters that report for their current generation that their pods cannot be scheduled. */
    long reported() {
        return client().resources(ElasticCluster.class).inNamespace(namespace.name()).list().getItems().stream()
                .filter(Fleet::isReported)
                .count();
    }

    private static boolean isReported(ElasticCluster cluster) {
        ElasticClusterStatus status = cluster.getStatus();
        return status != null
                && cluster.getMetadata().getGeneration().equals(status.observedGeneration())
                && status.conditions().stream()
                        .anyMatch(c -> c.getType().equals("Stalled") && UNSCHEDULABLE.contains(c.getReason()));
    }

    TestNamespace namespace() {
        return namespace;
    }

    List<ClusterManifest> manifests() {
        return manifests;
    }

    private KubernetesClient client() {
        return namespace.client();
    }
}
