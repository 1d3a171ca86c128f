package dev.shardwright.simulation;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Index;
import dev.shardwright.simulation.elasticsearch.Volume;
import dev.shardwright.simulation.incident.FaultInjector;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.simulation.operator.SimResource;
import dev.shardwright.simulation.story.User;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs the steps of a scripted story in order. */
final class ScriptRunner {
    private static final long MAX_WAIT = 600_000;
    private static final long LONG = 1_200_000;
    private static final int SHARD_BYTES = 1_000;

    private final World world;
    private final EventLoop loop;
    private final FaultInjector injector;

    private ScriptRunner(World world) {
        this.world = world;
        this.loop = new EventLoop(world);
        this.injector = new FaultInjector(world);
    }

    /** Runs a scripted story with the random numbers of a seed. */
    static Simulation.Result run(ScriptedStory story, long seed, ReconciliationFactory factory, boolean traced) {
        return run(story.first(), story.script(), seed, factory, traced);
    }

    /** Runs a script with a share of the seeds, on a cluster that has the node shutdown API and the built-in indices. */
    static void succeeds(String first, int seeds, Consumer<ScriptRunner> script) {
        Consumer<ScriptRunner> start = d -> {
            d.world.api().offerShutdowns();
            d.settle();
            BuiltInIndices.create(d.world, false);
            d.advance(30_000);
        };
        for (int seed = 1; seed <= SuiteShare.of(seeds); seed++) {
            Optional<Throwable> failure = run(first, start.andThen(script), seed, ReconciliationFactory.REAL, false)
                    .failure();
            if (failure.isPresent()) {
                throw new AssertionError("with seed " + seed + ": " + failure.get(), failure.get());
            }
        }
    }

    private static Simulation.Result run(
            String first, Consumer<ScriptRunner> script, long seed, ReconciliationFactory factory, boolean traced) {
        SeededRandom random = new SeededRandom(seed);
        World world = new World(random.split(), spec(first), random.percent(60), factory, traced);
        ScriptRunner runner = new ScriptRunner(world);
        return Simulation.Result.of(world, () -> {
            world.operator().start();
            script.accept(runner);
            runner.loop.end();
        });
    }

    World world() {
        return world;
    }

    /** Advances the clock until the cluster has converged. */
    void settle() {
        loop.settle();
    }

    /** Advances the clock by this number of milliseconds. */
    void advance(long time) {
        loop.advance(time);
    }

    /** Runs events one at a time until the condition is true. */
    void await(String what, Predicate<World> condition) {
        long end = world.clock().now() + MAX_WAIT;
        while (!condition.test(world)) {
            if (!world.clock().next(end)) {
                throw new IllegalStateException("timed out waiting for: " + what);
            }
            world.guarantees().check();
        }
    }

    /** The user applies another spec. */
    void apply(String spec) {
        world.trace().log("user", "applies ", spec.replace('\n', ' '));
        world.edit(spec(spec));
    }

    /** The user creates an index. */
    void index(int primaries, int replicas) {
        world.disturb(User.MAX_SHARD_FACTS_AGE);
        world.elasticsearch()
                .routing()
                .create(new Index("index", primaries, replicas, false, 8_190_499, SHARD_BYTES, Map.of()));
    }

    /** The user creates an index without replicas, with settings below index.routing.allocation. */
    void index(String name, int primaries, Map<String, String> allocation) {
        world.disturb(User.MAX_SHARD_FACTS_AGE);
        world.elasticsearch()
                .routing()
                .create(new Index(name, primaries, 0, false, 8_190_499, SHARD_BYTES, allocation));
    }

    /** From now on, these calls of the operator fail. */
    void failCalls(String... effects) {
        world.interruptions().fail(Set.of(effects));
    }

    void stopOperator() {
        world.operator().stop();
    }

    void startOperator() {
        world.operator().start();
    }

    /** The Kubernetes node that runs this pod fails. */
    void loseHostOf(String node) {
        injector.loseHost(host(world, node).orElseThrow());
    }

    /** All Kubernetes nodes run again. */
    void bringHostsBack() {
        world.hosts().down().forEach(injector::bringBack);
    }

    /** A user deletes a StatefulSet and orphans its pods. */
    void orphanPodsOf(String set) {
        injector.orphanPods(world.store().get(StatefulSet.class, set).orElseThrow());
        await(set + " gone", w -> w.store().get(StatefulSet.class, set).isEmpty());
    }

    /**
     * The user deletes the resource, waits until its pods are gone, and applies a new one with the same name. The
     * volumes are kept.
     */
    void applyAnew(String spec) {
        applyAnew(spec, List.of());
    }

    /** Like {@link #applyAnew(String)}, but first binds these lost volumes to their claims again. */
    void applyAnew(String spec, List<Volume> back) {
        world.disturb(LONG);
        stopOperator();
        world.store().list(StatefulSet.class).forEach(set -> world.deletions().delete(set, false));
        world.store().list(ConfigMap.class).forEach(map -> world.store().remove(map));
        await("all pods gone", w -> w.store().list(Pod.class).isEmpty());
        world.trace().log("user", "deletes the resource and applies ", spec.replace('\n', ' '));
        back.forEach(volume -> world.store()
                .get(PersistentVolumeClaim.class, Names.claim(volume.node()))
                .ifPresent(claim -> world.volumes().bringBack(volume, claim)));
        world.resource().replace(spec(spec));
        startOperator();
    }

    /** Creates a volume claim that was kept from a node of an earlier cluster. */
    void keepClaim(String cluster, String pool, int ordinal) {
        Map<String, String> labels = new HashMap<>(Labels.of(cluster));
        labels.put(Labels.POOL, pool);
        world.store()
                .create(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(SimResource.NAMESPACE)
                        .withName(Names.claim(Names.node(cluster, pool, ordinal)))
                        .withLabels(labels)
                        .endMetadata()
                        .withNewSpec()
                        .withNewResources()
                        .addToRequests("storage", new Quantity("1Gi"))
                        .endResources()
                        .endSpec()
                        .withNewStatus()
                        .withPhase("Bound")
                        .addToCapacity("storage", new Quantity("1Gi"))
                        .endStatus()
                        .build());
    }

    /** A user deletes a volume claim and its pod. Returns the volume, if a node ever used it. */
    Optional<Volume> loseClaimOf(String node) {
        world.disturb(LONG);
        Optional<Volume> volume = world.volumes().of(node);
        world.store().get(PersistentVolumeClaim.class, Names.claim(node)).ifPresent(claim -> world.deletions()
                .delete(claim, false));
        world.store().get(Pod.class, node).ifPresent(pod -> world.deletions().delete(pod, false));
        return volume;
    }

    /** A user deletes all volume claims. Each volume is removed when its pod is gone. */
    void deleteClaims() {
        world.disturb(User.MAX_SHARD_FACTS_AGE);
        world.trace().log("user", "deletes all volume claims");
        world.store().list(PersistentVolumeClaim.class).forEach(claim -> world.deletions()
                .delete(claim, false));
    }

    /** Waits until the Stalled condition is True with this reason. Returns its message. */
    String awaitStalled(String reason) {
        await(
                "Stalled: " + reason,
                w -> stalled(w).filter(c -> c.getReason().equals(reason)).isPresent());
        return stalled(world).orElseThrow().getMessage();
    }

    private static Optional<Condition> stalled(World world) {
        return world.resource().condition("Stalled", "True");
    }

    /** Elasticsearch crashes, and starts again in the same pod. */
    void crash(String node) {
        injector.crash(world.store().get(Pod.class, node).orElseThrow());
    }

    /** The process of a node does nothing for this number of milliseconds. */
    void pause(String node, long time) {
        EsNode process = world.member(node).orElseThrow();
        world.disturb(time + User.MAX_SHARD_FACTS_AGE);
        world.elasticsearch().pause(process);
        advance(time);
        world.elasticsearch().wake(process);
    }

    /** A user deletes a pod. */
    void deletePod(String node) {
        injector.deletePod(world.store().get(Pod.class, node).orElseThrow());
    }

    /** Returns the Kubernetes node of a pod. */
    static Optional<String> host(World world, String node) {
        return world.store().get(Pod.class, node).map(p -> p.getSpec().getNodeName());
    }

    private static ElasticClusterSpec spec(String yaml) {
        return Serialization.unmarshal(yaml, ElasticClusterSpec.class);
    }
}
