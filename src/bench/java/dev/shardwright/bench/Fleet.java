package dev.shardwright.bench;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.bench.simulated.FleetAnswers;
import dev.shardwright.bench.simulated.ServerCertificate;
import dev.shardwright.bench.simulated.SimulatedClusters;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/**
 * Simulated clusters in one namespace. Each has a SnapshotRepository, a SnapshotSchedule and an
 * ElasticUser of the same name.
 */
public final class Fleet implements AutoCloseable {
    private static final String POOL = "all";
    private static final int NODES = BenchSetting.FLEET_NODES.number();
    private static final int RESOURCES_PER_CLUSTER = 4;

    /** Enough to keep the processors busy, and so few that no cluster passes a time limit of the operator. */
    private static final int CREATED_AT_ONCE = 25;

    /** The time limit is for this many clusters, so that it does not depend on the size of the fleet. */
    private static final int AWAITED_AT_ONCE = 100;

    private static final int CONNECTIONS = 4;

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final ClusterManifest manifest = ClusterManifest.read(Path.of("src", "bench", "resources", "fleet.yaml"))
            .putInPool(POOL, "replicas", "" + NODES);
    private final Semaphore connections = new Semaphore(CONNECTIONS);
    private final TestNamespace namespace;
    private final List<String> names;
    private final SimulatedClusters simulation;
    private final FleetStatus status;
    private final Map<String, FleetAnswers> answers = new ConcurrentHashMap<>();

    /** Creates no cluster yet. */
    public Fleet(TestNamespace namespace, int clusters) {
        this.namespace = namespace;
        // With the same length, no name is the beginning of another.
        this.names = IntStream.range(0, clusters).mapToObj("c%05d"::formatted).toList();
        this.simulation = new SimulatedClusters(namespace);
        this.status = new FleetStatus(namespace);
    }

    /** Creates all resources, and waits until they are settled. */
    public void create() {
        ExecutorService workers = Executors.newFixedThreadPool(CREATED_AT_ONCE);
        try (SharedIndexInformer<Pod> pods =
                namespace.client().pods().inNamespace(namespace.name()).inform()) {
            List<CompletableFuture<Void>> tasks = names.stream()
                    .map(name -> CompletableFuture.runAsync(() -> create(name, pods), workers))
                    .toList();
            for (int first = 0; first < tasks.size(); first += AWAITED_AT_ONCE) {
                List<CompletableFuture<Void>> part =
                        tasks.subList(first, Math.min(first + AWAITED_AT_ONCE, tasks.size()));
                Waiting.until(
                        "the fleet",
                        TIMEOUT,
                        this::progress,
                        () -> part.stream().allMatch(CompletableFuture::isDone)
                                || tasks.stream().anyMatch(CompletableFuture::isCompletedExceptionally));
                tasks.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
            }
        } finally {
            workers.shutdownNow();
        }
        awaitSettled();
    }

    /** A user or a repository that comes after its cluster would cost a write to each pod. */
    private void create(String name, SharedIndexInformer<Pod> watched) {
        Resources resources = new Resources(namespace);
        String cluster = "clusterRef: {name: " + name + "}\n";
        send(() -> {
            resources.apply("ElasticUser", name, cluster + "roles: [" + FleetAnswers.ROLE + "]");
            resources.apply("SnapshotRepository", name, cluster + "s3: {bucket: backups, basePath: " + name + "}");
            namespace.apply(manifest.named(name));
        });
        FastWaiting.until("the pods of " + name, () -> pods(name, watched).size() == NODES);
        send(() -> {
            ServerCertificate certificate = simulation.certificate(name);
            FleetAnswers elasticsearch = new FleetAnswers(name, pods(name, watched), certificate.serialNumber());
            answers.put(name, simulation.start(elasticsearch, certificate));
        });
        await(SnapshotRepository.class, name);
        int inHalfADay = LocalTime.now(ZoneOffset.UTC).plusHours(12).getHour();
        send(() -> resources.apply("SnapshotSchedule", name, """
                schedule: 0 %d * * *
                template: {spec: {repositoryRef: {name: %s}}}""".formatted(inHalfADay, name)));
        await(ElasticCluster.class, name);
        await(ElasticUser.class, name);
    }

    /** Repeats the requests after a failure: on a busy machine, one of many thousands can time out. */
    private void send(Runnable requests) {
        connections.acquireUninterruptibly();
        try {
            FastWaiting.until("an answer of the API server", () -> {
                requests.run();
                return true;
            });
        } finally {
            connections.release();
        }
    }

    private List<Pod> pods(String cluster, SharedIndexInformer<Pod> watched) {
        return IntStream.range(0, NODES)
                .mapToObj(i -> watched.getStore().getByKey(namespace.name() + "/" + Names.node(cluster, POOL, i)))
                .filter(Objects::nonNull)
                .toList();
    }

    private void await(Class<? extends CustomResource<?, ? extends HasConditions>> kind, String name) {
        FastWaiting.until(kind.getSimpleName() + " " + name, () -> status.isSettled(kind, name));
    }

    void awaitSettled() {
        Waiting.until("all resources settled", TIMEOUT, this::progress, () -> status.settled() == resources());
    }

    private String progress() {
        return "%d of %d resources. %s".formatted(status.settled(), resources(), status.unsettled());
    }

    private int resources() {
        return names.size() * RESOURCES_PER_CLUSTER;
    }

    /** How many requests of this kind each cluster has received so far. */
    public RequestCounts received(FleetAnswers.Asked kind) {
        return new RequestCounts(
                names.stream().map(name -> answers.get(name).count(kind)).toList());
    }

    TestNamespace namespace() {
        return namespace;
    }

    List<String> names() {
        return names;
    }

    FleetStatus status() {
        return status;
    }

    @Override
    public void close() {
        status.close();
        simulation.close();
    }
}
