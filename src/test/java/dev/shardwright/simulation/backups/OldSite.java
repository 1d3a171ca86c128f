package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.kubernetes.cache.BackgroundReads;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.ReconcileSteps;
import dev.shardwright.cluster.Reconciliation;
import dev.shardwright.cluster.actions.NoKubernetes;
import dev.shardwright.cluster.handover.Handovers;
import dev.shardwright.cluster.handover.plan.HandoverRule;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.Registrations;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.snapshot.backup.LastBackupNotes;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * A cluster with the real reconcile and the real steps of a handover, under a writer. As in Elasticsearch, a request that has begun
 * before the block goes on under it, and a snapshot has what was written at its start.
 */
final class OldSite extends NoKubernetes {
    static final String BLOCK = "cluster.blocks.read_only";
    private static final String NODES = """
            version: 8.19.21
            nodePools: [{name: all, replicas: 3, roles: [master, data], storage: {size: 1Gi}}]
            """;

    final World world;
    final FakeElasticsearch data;
    final FakeIndex orders;
    final SnapshotRepository repository = Serialization.unmarshal("""
            metadata: {name: backups, namespace: ns, generation: 1}
            spec: {clusterRef: {name: es}, fs: {location: /snap}}
            status: {conditions: [{type: Ready, status: "True", reason: Verified, observedGeneration: 1}]}
            """, SnapshotRepository.class);
    final Map<String, Snapshot> snapshots = new TreeMap<>();
    final Set<String> confirmed = new TreeSet<>();
    boolean hasRestore;
    String resultOfSnapshots = "True";
    int moments;

    private final Map<String, Set<String>> saved = new HashMap<>();
    private final SimulatedOperator operator;
    private final int killAt;
    private int writes;

    /** @param killAt the number of the moment before or after a request at which the operator is killed, from 1; 0 for none */
    OldSite(int killAt) {
        this.killAt = killAt;
        world = new World(new SeededRandom(1), Fixtures.cluster(NODES).getSpec(), true, this::withHandovers, false);
        data = new FakeElasticsearch(world.clock());
        data.repositories.put("backups", new RepositoryInfo("fs", Optional.empty(), Map.of()));
        orders = new FakeIndex("orders", "uuid", 2, Map.of());
        data.indices.put(orders.name, orders);
        operator = new SimulatedOperator(world.clock(), 1);
        operator.downtime = () -> Duration.ofSeconds(2);
        operator.whenStarted = () -> world.operator().start();
        world.operator().start();
        await("the start", () -> reason("Reconciling", "False").equals("Done"));
        world.edit(Fixtures.cluster(NODES + "restoreFrom: {repositoryRef: {name: backups}}")
                .getSpec());
        pass(Duration.ofSeconds(5));
        operator.outcomes = receiver -> {
            if (kills()) {
                return RequestOutcome.KilledBefore;
            }
            return kills() ? RequestOutcome.KilledAfter : RequestOutcome.Answered;
        };
        world.interruptions().crashAt(moment -> !moment.matches("\\w+ (read|list|dry run) .*") && kills());
        write();
    }

    void removeRestoreFrom() {
        edit("");
    }

    /** Sets the spec to its nodes and these fields. */
    void edit(String fields) {
        world.edit(Fixtures.cluster(NODES + fields).getSpec());
    }

    private boolean kills() {
        if (++moments == killAt) {
            world.operator().stop();
            operator.kill();
        }
        return !operator.isAlive();
    }

    private Reconciliation withHandovers(ReconcileSteps steps) {
        DataApi client = operator.clientFor(data);
        Handovers handovers = new Handovers(
                this,
                new TargetClusters(endpoint -> client),
                new LastBackupNotes(),
                cluster -> hasRestore,
                new BackgroundReads<>(world.clock(), this::soon, step -> step, cluster -> world.operator()
                        .wake()));
        return ReconciliationFactory.REAL.make(new ReconcileSteps(
                steps.clock(),
                steps.observer(),
                steps.labels(),
                steps.repositories(),
                steps.upgradeSnapshots(),
                steps.credentials(),
                steps.executor(),
                steps.additions(),
                (result, none) -> handovers.follow(result, List.of(repository)),
                steps.background(),
                steps.schedules(),
                anyCluster -> List.of()));
    }

    /** The task belongs to the process that has started it. */
    private void soon(Runnable task) {
        int process = operator.kills();
        world.clock().after(10, () -> {
            if (operator.kills() == process) {
                task.run();
            }
        });
    }

    boolean isBlocked() {
        JsonNode block = data.persistentSettings.get(BLOCK);
        return block != null && block.asBoolean();
    }

    private void write() {
        Registrations ofNodes = world.elasticsearch().routing().registrations();
        if (ofNodes.isReadOnly() != isBlocked()) {
            ofNodes.setReadOnly(isBlocked());
        }
        if (!isBlocked()) {
            confirm();
        }
        world.clock().after(300, this::write);
    }

    void confirm() {
        String id = "order-" + writes++;
        orders.write(id, "a");
        confirmed.add(id);
    }

    /** Begins a request that writes its document after this time, whatever block the cluster has by then. */
    void startSlowWrite(Duration time) {
        Runnable request = this::confirm;
        orders.writesInProgress.add(request);
        world.clock().after(time.toMillis(), () -> {
            orders.writesInProgress.remove(request);
            request.run();
        });
    }

    /** Replaces all annotations by these requests. A number of 0 leaves one out. */
    void annotate(int request, int giveUp) {
        String uuid = world.resource().live().getStatus().clusterUUID();
        Map<String, String> annotations = new HashMap<>(Map.of(
                HandoverStatus.REQUEST, HandoverStatus.request(uuid, request),
                HandoverStatus.GIVE_UP, HandoverStatus.request(uuid, giveUp)));
        annotations.values().remove(HandoverStatus.request(uuid, 0));
        world.resource().annotate(annotations);
        world.operator().specChanged();
    }

    Optional<HandoverStatus> handover() {
        return HandoverRule.inStatus(world.resource().live());
    }

    HandoverStatus await(Stage stage) {
        await(
                stage.name(),
                () -> handover().filter(status -> status.stage() == stage).isPresent());
        return handover().orElseThrow();
    }

    void await(String what, BooleanSupplier done) {
        run(Duration.ofMinutes(10), done);
        assertThat(done.getAsBoolean())
                .as(
                        "%s, killed at moment %d: %s",
                        what, killAt, world.resource().live().getStatus())
                .isTrue();
    }

    void pass(Duration time) {
        run(time, () -> false);
    }

    private void run(Duration longest, BooleanSupplier until) {
        Instant end = world.clock().instant().plus(longest);
        while (!until.getAsBoolean() && world.clock().instant().isBefore(end)) {
            world.clock().advance(Duration.ofMillis(100));
        }
    }

    String reason(String type, String status) {
        return world.resource()
                .condition(type, status)
                .map(Condition::getReason)
                .orElse("");
    }

    /** Waits for the end of the handover, and checks what its status claims. */
    void assertHandedOver() {
        HandoverStatus done = await(Stage.Done);
        await("the end of all requests", orders.writesInProgress::isEmpty);
        assertThat(saved.get(done.snapshot())).as("killed at moment %d", killAt).isEqualTo(confirmed);
        assertThat(List.of(isBlocked(), data.runsPolicies, data.runsSnapshotPolicies))
                .containsExactly(true, false, false);
        assertThat(reason("Ready", "False")).isEqualTo("Handover");
    }

    @Override
    public <T extends HasMetadata> T patchMetadata(
            T object, Map<String, String> labels, Map<String, String> annotations) {
        return world.kubernetes().patchMetadata(object, labels, annotations);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> Optional<T> read(T like) {
        return Optional.ofNullable((T) snapshots.get(like.getMetadata().getName()));
    }

    @Override
    public <T extends HasMetadata> T create(T object) {
        Snapshot snapshot = (Snapshot) object;
        String name = snapshot.getMetadata().getName() + "-" + saved.size();
        String result = resultOfSnapshots;
        snapshots.put(snapshot.getMetadata().getName(), snapshot);
        saved.put(name, new TreeSet<>(orders.documents.keySet()));
        world.clock()
                .after(
                        3000,
                        () -> snapshot.setStatus(Serialization.unmarshal(
                                "snapshot: %s\nconditions: [{type: Succeeded, status: '%s', message: ended}]"
                                        .formatted(name, result),
                                SnapshotStatus.class)));
        return object;
    }
}
