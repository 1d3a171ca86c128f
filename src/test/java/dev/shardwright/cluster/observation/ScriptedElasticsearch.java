package dev.shardwright.cluster.observation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.Member;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.VotingExclusion;
import dev.shardwright.base.elasticsearch.cluster.CopyCounters;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi.NodeCertificate;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi.NodeVersion;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth;
import dev.shardwright.base.elasticsearch.cluster.NodeSetup;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.cluster.StateApi;
import dev.shardwright.base.elasticsearch.cluster.StateApi.ClusterState;
import dev.shardwright.base.elasticsearch.cluster.Statistics;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A cluster of two nodes with answers that a test sets. {@code SimElasticsearch} cannot be used here: its answers
 * follow from what the cluster does, and the monitor must also handle answers that hang, or that contradict each other.
 */
public final class ScriptedElasticsearch implements ElasticsearchApi.Connection {
    private final InstantSource clock;
    public final List<Request> requests = new ArrayList<>();
    public final List<Target> targets = new ArrayList<>();
    public List<Member> nodes = List.of(node("d-0", "p1", "data"), node("m-0", "p2", "master"));
    public String version = "8.19.21";
    public String healthName = "es";
    Optional<String> stateVersion = Optional.empty();
    public int initializingShards;
    public Optional<FailureKind> failure = Optional.empty();
    public Optional<RuntimeException> bug = Optional.empty();
    public Optional<String> silentNode = Optional.empty();
    public Optional<CountDownLatch> hangs = Optional.empty();
    public Map<String, FailureKind> failures = new HashMap<>(); // by request name
    public Optional<Consumer<String>> whenAsked = Optional.empty();
    public Set<String> draining = Set.of();
    public Set<String> shardsOn = Set.of("d-0");
    List<IndexInfo> indices = List.of(new IndexInfo("books", 0, false, Optional.of(8537000), Map.of(), false));
    List<IndexInfo> systemIndices = List.of();
    Optional<StateApi> master = Optional.empty(); // empty if all nodes answer alike
    boolean hasMasterAddress = true;
    String masterName = "m-0";
    public int activeShards = 1;
    public int unassignedShards;
    public ClusterHealth.Status status = ClusterHealth.Status.GREEN;
    public List<ShardCopy> otherShards = List.of();
    List<VotingExclusion> exclusions = List.of();
    Optional<Long> shardSize = Optional.of(77L);
    public WriteBlocks writeBlocks = WriteBlocks.NONE;
    public Map<String, String> refusals = Map.of("filter", "no node matches");

    /** The node that could take an unassigned copy, by index. */
    public Map<String, String> freeNodes = Map.of();

    final Map<String, ErrorResponse> refused = new HashMap<>(); // by request name
    final List<List<String>> askedForSetups = new ArrayList<>();
    Reply<List<NodeSetup>> setups = Reply.answer(List.of());
    Map<String, String> dynamicSettings = Map.of();
    public Map<String, Long> recoveredAmounts = Map.of();
    public Map<String, Long> keptCopies = Map.of();
    public boolean closed;

    public record Request(String name, Instant at) {}

    public ScriptedElasticsearch(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public Reply<ClusterHealth> health() {
        return reply(
                "health",
                new ClusterHealth(
                        healthName,
                        status,
                        false,
                        nodes.size(),
                        1,
                        activeShards,
                        0,
                        initializingShards,
                        unassignedShards,
                        0,
                        0));
    }

    @Override
    public Reply<ClusterView> view() {
        return reply("view", members());
    }

    private ClusterView members() {
        return new ClusterView(
                "es",
                Optional.of("uuid"),
                true,
                Optional.of(masterName),
                nodes,
                List.of("id-m-0"),
                exclusions,
                writeBlocks,
                List.of());
    }

    @Override
    public Reply<ClusterState> state() {
        return reply(
                "state",
                new ClusterState(
                        members(),
                        Stream.concat(
                                        shardsOn.stream().map(node -> shard(node, Optional.empty())),
                                        otherShards.stream())
                                .toList(),
                        stateVersion));
    }

    @Override
    public Reply<Optional<String>> stateVersion() {
        return reply("version", stateVersion);
    }

    @Override
    public Reply<ClusterSettings> settings() {
        return reply(
                "settings",
                new ClusterSettings(
                        Map.of("enable", "all", ClusterSettings.DRAIN_KEY, String.join(",", draining)),
                        List.of(),
                        List.of(),
                        RecoveryRate.DEFAULT,
                        PartialResults.NONE));
    }

    @Override
    public Optional<StateApi> stateOf(String nodeName) {
        return hasMasterAddress ? Optional.of(master.orElse(this)) : Optional.empty();
    }

    @Override
    public Reply<List<IndexInfo>> indicesWithMappings(List<String> names) {
        return reply("mappings", systemIndices);
    }

    @Override
    public Reply<List<IndexInfo>> indices(List<String> all) {
        return reply("indices", indices);
    }

    @Override
    public Reply<List<NodeDisk>> disks() {
        return reply("disks", List.of(new NodeDisk("d-0", 100, 40)));
    }

    @Override
    public Reply<Map<String, Long>> indexSizes(List<String> prefixes) {
        return reply("kept", keptCopies);
    }

    @Override
    public Reply<List<ShardCopy>> shardSizes() {
        return reply("sizes", List.of(shard("d-0", shardSize), shard("elsewhere", Optional.of(5L))));
    }

    @Override
    public Reply<AllocationExplanation> explain(ShardCopy copy) {
        Optional<String> target = Optional.ofNullable(freeNodes.get(copy.index()));
        return reply(
                "explain",
                new AllocationExplanation(
                        copy.index() + "[" + copy.shard() + "]",
                        target.isPresent() ? "yes" : "no",
                        "",
                        refusals,
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        target));
    }

    @Override
    public Reply<Map<String, Long>> recoveredAmounts() {
        return reply("recoveries", recoveredAmounts);
    }

    @Override
    public Reply<CopyCounters> copied(List<CopyCounters.Task> running) {
        return Reply.answer(CopyCounters.NONE);
    }

    @Override
    public Reply<Shutdowns> shutdowns() {
        return reply("shutdowns", new Shutdowns.Unsupported());
    }

    @Override
    public Reply<Statistics> statistics() {
        return reply("statistics", new Statistics(JsonNodeFactory.instance.objectNode(), List.of()));
    }

    @Override
    public Reply<Outcome<Done>> updateSettings(SettingsUpdate update) {
        return change("updateSettings", () -> {});
    }

    @Override
    public Reply<Outcome<Done>> setAwareness(List<String> attributes) {
        return change("setAwareness", () -> {});
    }

    @Override
    public Reply<Outcome<Done>> drain(Set<String> nodeNames) {
        return change("drain", () -> draining = nodeNames);
    }

    @Override
    public Reply<Outcome<Done>> excludeFromVoting(String nodeName) {
        return change("exclude", () -> {});
    }

    @Override
    public Reply<Outcome<Done>> clearVotingExclusions() {
        return change("clear", () -> {});
    }

    @Override
    public Reply<Outcome<Done>> retryFailedShards() {
        return change("retry", () -> {});
    }

    @Override
    public Reply<Outcome<Done>> assignReplica(String index, int shard, String nodeName) {
        return change("assign", () -> {});
    }

    @Override
    public Reply<Outcome<Done>> registerRestart(String nodeId, String reason) {
        return change("register", () -> {});
    }

    @Override
    public Reply<Outcome<Done>> registerRemoval(String nodeId, String reason) {
        return change("registerRemoval", () -> {});
    }

    @Override
    public Reply<Outcome<Done>> forgetShutdown(String nodeId) {
        return change("forget", () -> {});
    }

    @Override
    public Reply<Done> reloadSecureSettings(String nodeName) {
        return reply("reload", new Done());
    }

    @Override
    public NodeHealth healthOf(Endpoint node) {
        return new NodeHealth(NodeHealth.State.ANSWERS);
    }

    @Override
    public Reply<List<NodeCertificate>> certificates(Endpoint node) {
        return reply("certificates", List.of());
    }

    @Override
    public Reply<List<NodeSetup>> setups(List<String> nodeIds) {
        askedForSetups.add(nodeIds);
        return setups;
    }

    @Override
    public Reply<Map<String, String>> dynamicSettings() {
        return reply("dynamicSettings", dynamicSettings);
    }

    private Reply<Outcome<Done>> change(String name, Runnable effect) {
        Reply<Done> reply = reply(name, new Done());
        if (refused.containsKey(name)) {
            return Reply.answer(new Outcome.Refused<>(refused.get(name)));
        }
        if (reply instanceof Reply.Answer) {
            effect.run();
        }
        return Outcome.accepted(reply);
    }

    private static ShardCopy shard(String node, Optional<Long> bytes) {
        return new ShardCopy("books", 0, true, ShardCopy.State.STARTED, Optional.of(node), Optional.empty(), bytes);
    }

    public static Member node(String name, String process, String role) {
        return new Member("id-" + name, process, name, List.of(role), Map.of());
    }

    public static void hang(CountDownLatch released) {
        try {
            released.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Reply<List<NodeVersion>> versions() {
        return reply(
                "versions",
                nodes.stream()
                        .filter(node -> !silentNode.equals(Optional.of(node.name())))
                        .map(node -> new NodeVersion(node.id(), node.name(), version))
                        .toList());
    }

    private <T> Reply<T> reply(String name, T value) {
        requests.add(new Request(name, clock.instant()));
        hangs.ifPresent(ScriptedElasticsearch::hang);
        whenAsked.ifPresent(hook -> hook.accept(name));
        if (bug.isPresent()) {
            throw bug.get();
        }
        if (failures.containsKey(name)) {
            return Reply.failure(failures.get(name), name + " was refused.");
        }
        return failure.<Reply<T>>map(problem -> Reply.failure(problem, "no")).orElseGet(() -> Reply.answer(value));
    }

    @Override
    public void retarget(Target target) {
        targets.add(target);
    }

    @Override
    public void close() {
        closed = true;
    }

    public List<String> names() {
        return requests.stream().map(Request::name).toList();
    }

    public long count(String name) {
        return names().stream().filter(name::equals).count();
    }

    /** The most requests in any window of 60 seconds. */
    public long mostInAMinute() {
        return requests.stream()
                .mapToLong(first -> requests.stream()
                        .filter(request -> !request.at().isBefore(first.at())
                                && request.at().isBefore(first.at().plusSeconds(60)))
                        .count())
                .max()
                .orElse(0);
    }
}
