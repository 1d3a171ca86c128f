package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.ServerState;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.CopyCounters;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi.NodeCertificate;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi.NodeVersion;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth;
import dev.shardwright.base.elasticsearch.cluster.NodeSetup;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.cluster.StateApi;
import dev.shardwright.base.elasticsearch.cluster.StateApi.ClusterState;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.Trace;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.simulation.incident.Fault;
import dev.shardwright.simulation.story.FaultRates;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The Elasticsearch API as the operator uses it: through the nodes that it knows, with every kind of failure. */
public final class SimApi implements ElasticsearchApi, SimState {
    private static final List<FailureKind> PROBLEMS = List.of(FailureKind.values());

    private static final int TIME_OUT = 5_000;

    /** After a time-out, the client asks the node whether it is only busy, and then waits this long in all. */
    private static final int PATIENCE = 60_000;

    private final VirtualClock clock;
    private final SeededRandom random;
    private final Trace trace;
    private final SimElasticsearch cluster;
    private final Answers answers;
    private boolean knowsShutdowns;
    private List<String> endpoints = List.of();
    private final Set<String> withoutSize = new HashSet<>();
    private final Set<EsNode> fullHeaps = new HashSet<>();
    private final Set<EsNode> passedOver = new HashSet<>(); // paused, and a request has timed out
    private long healthTakes;
    private long waited;
    private int failures;
    private int gaps;
    private int lagging;
    private Optional<EarlierState> earlier = Optional.empty();
    private final Cached<ClusterHealth> health = new Cached<>();
    private final Cached<ClusterView> view = new Cached<>();
    private final Cached<ClusterState> state = new Cached<>();
    private final Cached<List<NodeVersion>> versions = new Cached<>();
    private final Cached<List<ShardCopy>> shards = new Cached<>();

    /** Caches a response until the cluster changes. */
    private final class Cached<T> {
        private long version = -1;
        private Optional<T> value = Optional.empty();

        T get(Supplier<T> answer) {
            if (version != cluster.version()) {
                value = Optional.of(answer.get());
                version = cluster.version();
            }
            return value.orElseThrow();
        }
    }

    public SimApi(
            VirtualClock clock,
            SeededRandom random,
            Trace trace,
            SimElasticsearch cluster,
            String clusterName,
            boolean knowsShutdowns) {
        this.clock = clock;
        this.random = random;
        this.trace = trace;
        this.cluster = cluster;
        this.answers = new Answers(clock, cluster, clusterName);
        this.knowsShutdowns = knowsShutdowns;
    }

    /** Whether the version has the node-shutdown API. */
    public boolean knowsShutdowns() {
        return knowsShutdowns;
    }

    /** From now on, the version has the node-shutdown API. */
    public void offerShutdowns() {
        knowsShutdowns = true;
    }

    /** From now on, the statistics leave out an index. */
    public void hideSizeOf(String index) {
        withoutSize.add(index);
    }

    /** Until it restarts, this node refuses the requests that can trip a circuit breaker. */
    public void fillHeapOf(EsNode node) {
        fullHeaps.add(node);
    }

    /** Whether a request for the master passes a node whose heap is full. */
    private boolean meetsFullHeap() {
        return Stream.concat(reached(endpoints).stream(), cluster.master().stream())
                .anyMatch(fullHeaps::contains);
    }

    public boolean hasHadFullHeap() {
        return !fullHeaps.isEmpty();
    }

    @Override
    public Reply<List<IndexInfo>> indices(List<String> all) {
        return meetsFullHeap() ? heapFull() : SimState.super.indices(all);
    }

    private static <T> Reply<T> heapFull() {
        return new Reply.Failure<>(FailureKind.BUSY, "simulated", Optional.of(ServerState.HeapFull));
    }

    /** From now on, the master needs this number of milliseconds for the health, which waits behind statistics. */
    public void letHealthTake(long time) {
        healthTakes = time;
    }

    /** For how many milliseconds the requests since the last call have waited for paused or slow nodes. */
    public long takeWaitingTime() {
        long time = waited;
        waited = 0;
        return time;
    }

    /** What a node answers at its own address. */
    public NodeHealth healthOf(String name) {
        if (cluster.pauses().of(name).isPresent()) {
            waited += TIME_OUT;
            return new NodeHealth(NodeHealth.State.SILENT);
        }
        return new NodeHealth(cluster.process(name)
                .map(node -> cluster.isReady(node) ? NodeHealth.State.ANSWERS : NodeHealth.State.NO_MASTER)
                .orElse(NodeHealth.State.CLOSED));
    }

    /** Sets the nodes that receive the requests. */
    public void ask(List<String> nodes) {
        endpoints = List.copyOf(nodes);
    }

    /** Sets how often requests fail, responses omit a node, and a node begins to answer from an earlier state. */
    public void setFaultRates(FaultRates rates) {
        failures = rates.failures();
        gaps = rates.gaps();
        lagging = rates.lagging();
    }

    @Override
    public Reply<ClusterHealth> health() {
        if (lagging > 0 && random.between(1, 1_000) <= lagging) {
            lag(random.between(5_000, EarlierState.LONGEST));
        }
        if (healthTakes > 0 && cluster.master().isPresent()) {
            clock.block(healthTakes);
        }
        for (int time = 0; time < PATIENCE && waitsForPausedMaster(); time += 1_000) {
            clock.block(1_000);
        }
        return ask(() -> health.get(answers::health));
    }

    /** The node that passes the request on answers itself, so the client waits. */
    private boolean waitsForPausedMaster() {
        return cluster.isMasterPaused()
                && reached(endpoints).isPresent()
                && nextPausedNode(endpoints).isEmpty();
    }

    /** The node that gets the requests applies no cluster state for this number of milliseconds. A master never lags. */
    public void lag(int time) {
        Optional<EsNode> node = reached(endpoints).filter(cluster::isReady);
        if (node.isPresent() && cluster.master().isPresent() && !lags(node.get()) && !isMaster(node.get())) {
            trace.count(Fault.EARLIER_STATE);
            trace.log("elasticsearch", node.get().name(), " applies no cluster state for ", time, " ms");
            earlier = Optional.of(
                    new EarlierState(node.get(), clock.now() + time, current().copy()));
        }
    }

    private boolean lags(EsNode node) {
        return earlier.isPresent()
                && earlier.get().node().equals(node)
                && clock.now() < earlier.get().until()
                && !isMaster(node);
    }

    private boolean isMaster(EsNode node) {
        return cluster.master().equals(Optional.of(node));
    }

    @Override
    public <T> Reply<T> read(Function<NodeState, T> part) {
        return read(endpoints, part);
    }

    @Override
    public Optional<StateApi> stateOf(String nodeName) {
        if (!endpoints.contains(nodeName)) {
            return Optional.empty();
        }
        return Optional.of(new SimState() {
            @Override
            public Reply<List<IndexInfo>> indices(List<String> all) {
                return cluster.process(nodeName).filter(fullHeaps::contains).isPresent()
                        ? heapFull()
                        : SimState.super.indices(all);
            }

            @Override
            public <T> Reply<T> read(Function<NodeState, T> part) {
                return SimApi.this.read(List.of(nodeName), part);
            }
        });
    }

    private <T> Reply<T> read(List<String> nodes, Function<NodeState, T> part) {
        return ask(
                nodes,
                () -> part.apply(
                        lags(reached(nodes).orElseThrow())
                                ? earlier.orElseThrow().state()
                                : current()));
    }

    private NodeState current() {
        return new NodeState(
                () -> view.get(answers::view),
                () -> state.get(() -> new ClusterState(
                        view.get(answers::view),
                        shards.get(answers::shards).stream()
                                .map(copy -> copy.withBytes(Optional.empty()))
                                .toList(),
                        Optional.of("state " + cluster.version()))),
                answers::settings,
                answers::indices);
    }

    @Override
    public Reply<List<NodeVersion>> versions() {
        return ask(() -> withGaps(versions.get(answers::versions)));
    }

    /** Simulated nodes have no heap and no settings of their own. */
    @Override
    public Reply<List<NodeSetup>> setups(List<String> nodeIds) {
        return Reply.answer(List.of());
    }

    @Override
    public Reply<Map<String, String>> dynamicSettings() {
        return ask(Map::of);
    }

    @Override
    public Reply<List<NodeDisk>> disks() {
        return ask(() -> withGaps(answers.disks()));
    }

    @Override
    public Reply<Map<String, Long>> indexSizes(List<String> prefixes) {
        return ask(Map::of);
    }

    @Override
    public Reply<List<ShardCopy>> shardSizes() {
        return ask(() -> withGaps(shards.get(answers::shards).stream()
                .filter(copy -> !withoutSize.contains(copy.index()))
                .toList()));
    }

    /** Only long recoveries are counted. Without the others, the operator cannot find that all stand still. */
    @Override
    public Reply<Map<String, Long>> recoveredAmounts() {
        return Reply.answer(cluster.routing()
                .longRecovery()
                .map(recovery -> Map.of("long", recovery.copiedBytes()))
                .orElse(Map.of()));
    }

    @Override
    public Reply<CopyCounters> copied(List<CopyCounters.Task> running) {
        return Reply.answer(cluster.longSnapshot()
                .map(snapshot -> new CopyCounters(
                        Map.of(running.getFirst(), new CopyCounters.Copied(snapshot.copiedBytes(), 0))))
                .orElse(CopyCounters.NONE));
    }

    @Override
    public Reply<Shutdowns> shutdowns() {
        if (knowsShutdowns && meetsFullHeap()) {
            return ask(Shutdowns.Refused::new);
        }
        return ask(() -> knowsShutdowns ? cluster.routing().registrations().read() : new Shutdowns.Unsupported());
    }

    @Override
    public Reply<Outcome<Done>> drain(Set<String> nodeNames) {
        return change("drain " + nodeNames, () -> {
            var settings = cluster.routing().allocation().settings();
            if (nodeNames.isEmpty()) {
                settings.remove(ClusterSettings.DRAIN_KEY);
            } else {
                settings.put(
                        ClusterSettings.DRAIN_KEY,
                        String.join(",", nodeNames.stream().sorted().toList()));
            }
            return true;
        });
    }

    @Override
    public Reply<AllocationExplanation> explain(ShardCopy copy) {
        Optional<AllocationExplanation> explanation = answers.explain(copy);
        return explanation.isPresent()
                ? ask(explanation::get)
                : new Reply.Failure<>(FailureKind.UNEXPECTED, "no such copy");
    }

    @Override
    public Reply<Outcome<Done>> updateSettings(SettingsUpdate update) {
        return change("settings " + update.body(), () -> {
            cluster.routing().allocation().search().update(update);
            return true;
        });
    }

    @Override
    public Reply<Outcome<Done>> setAwareness(List<String> attributes) {
        return change("awareness " + attributes, () -> {
            cluster.routing().allocation().setTransientAwareness(attributes);
            return true;
        });
    }

    @Override
    public Reply<Outcome<Done>> excludeFromVoting(String nodeName) {
        return change(
                "exclude " + nodeName + " from voting", () -> cluster.votes().exclude(nodeName, cluster.members()));
    }

    @Override
    public Reply<Outcome<Done>> clearVotingExclusions() {
        return change("clear voting exclusions", () -> {
            cluster.votes().clear();
            return true;
        });
    }

    @Override
    public Reply<Outcome<Done>> retryFailedShards() {
        return change("retry failed shards", () -> {
            cluster.routing().retryFailed();
            return true;
        });
    }

    @Override
    public Reply<Outcome<Done>> assignReplica(String index, int shard, String nodeName) {
        throw new AssertionError("the simulated master assigns each copy that it can, so it names no node for one");
    }

    @Override
    public Reply<Outcome<Done>> registerRestart(String nodeId, String reason) {
        return change("register restart of " + nodeId, () -> register(nodeId, "restart", reason));
    }

    @Override
    public Reply<Outcome<Done>> registerRemoval(String nodeId, String reason) {
        return change("register removal of " + nodeId, () -> register(nodeId, "remove", reason));
    }

    private boolean register(String nodeId, String type, String reason) {
        return knowsShutdowns && cluster.routing().registrations().put(nodeId, type, reason);
    }

    @Override
    public Reply<Outcome<Done>> forgetShutdown(String nodeId) {
        return change(
                "forget shutdown of " + nodeId,
                () -> cluster.routing().registrations().remove(nodeId));
    }

    @Override
    public Reply<Done> reloadSecureSettings(String nodeName) {
        return apply("reload secure settings of " + nodeName, () -> true);
    }

    @Override
    public Reply<List<NodeCertificate>> certificates(Endpoint node) {
        return ask(() -> List.of());
    }

    private <T> Reply<T> ask(Supplier<T> answer) {
        return ask(endpoints, answer);
    }

    private <T> Reply<T> ask(List<String> nodes, Supplier<T> answer) {
        return failure(nodes)
                .<Reply<T>>map(p -> new Reply.Failure<>(p, "simulated"))
                .orElseGet(() -> new Reply.Answer<>(answer.get()));
    }

    private Reply<Outcome<Done>> change(String what, BooleanSupplier change) {
        return Outcome.accepted(apply(what, change));
    }

    /** Applies a change. The request can fail before or after the change takes effect. */
    private Reply<Done> apply(String what, BooleanSupplier change) {
        Optional<FailureKind> before = failure(endpoints);
        if (before.isPresent()) {
            trace.log("operator", what, ": ", before.get());
            return new Reply.Failure<>(before.get(), "simulated");
        }
        boolean done = change.getAsBoolean();
        cluster.touched();
        trace.log("operator", what, done ? "" : ": refused");
        if (random.percent(failures)) {
            trace.count(Fault.LOST_ANSWER);
            return new Reply.Failure<>(FailureKind.TIMED_OUT, "simulated, and the change took place");
        }
        return done ? new Reply.Answer<>(new Done()) : new Reply.Failure<>(FailureKind.UNEXPECTED, "refused");
    }

    private Optional<EsNode> reached(List<String> nodes) {
        return nodes.stream().flatMap(node -> cluster.process(node).stream()).findFirst();
    }

    private Optional<FailureKind> failure(List<String> nodes) {
        if (nodes.isEmpty()) {
            return Optional.of(FailureKind.NO_ENDPOINT);
        }
        if (random.percent(failures)) {
            trace.count(Fault.FAILED_REQUEST);
            return Optional.of(random.pick(PROBLEMS));
        }
        if (meetsPausedNode(nodes)) {
            waited += 2 * TIME_OUT;
            return Optional.of(FailureKind.TIMED_OUT);
        }
        return reached(nodes)
                .map(node -> cluster.isReady(node) && cluster.master().isPresent()
                        ? Optional.<FailureKind>empty()
                        : Optional.of(FailureKind.NO_MASTER))
                .orElse(Optional.of(FailureKind.UNREACHABLE));
    }

    /** The client goes on to the next node after a time-out. */
    private boolean meetsPausedNode(List<String> nodes) {
        Pauses pauses = cluster.pauses();
        passedOver.removeIf(node -> !pauses.has(node));
        if (pauses.nodes().isEmpty()) {
            return false;
        }
        Optional<EsNode> next = nextPausedNode(nodes);
        next.ifPresent(passedOver::add);
        return next.isPresent()
                || (reached(nodes).isEmpty()
                        ? nodes.stream().anyMatch(name -> pauses.of(name).isPresent())
                        : cluster.isMasterPaused());
    }

    private Optional<EsNode> nextPausedNode(List<String> nodes) {
        return nodes.stream()
                .takeWhile(name -> cluster.process(name).isEmpty())
                .flatMap(name -> cluster.pauses().of(name).stream())
                .filter(node -> !passedOver.contains(node))
                .findFirst();
    }

    private <T> List<T> withGaps(List<T> all) {
        if (all.isEmpty() || !random.percent(gaps)) {
            return all;
        }
        trace.count(Fault.GAP);
        return all.subList(1, all.size());
    }
}
