package dev.shardwright.cli.takeover;

import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.Member;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cli.takeover.client.ClusterFacts;
import dev.shardwright.cli.takeover.client.ClusterInventory;
import dev.shardwright.cli.takeover.client.ClusterInventory.KeyOwner;
import dev.shardwright.cli.takeover.client.ClusterInventory.License;
import dev.shardwright.cli.takeover.client.TakeoverApi;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.fakes.HeldInMemory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Elasticsearch in the running pods. A node has the ID of its volume, and each pair of data nodes shares a shard. */
final class FakeNodes implements TakeoverApi {
    static final String UUID = "8Zk3yD4aQyq0a1b2c3d4e5";

    private final FakeKubernetes api;
    private final Fixture fixture;

    /** The roles of each node, by the name of its volume. */
    final Map<String, List<String>> roles = new TreeMap<>();

    final Map<String, String> members = new TreeMap<>();
    final Set<String> recovered = new HashSet<>();
    final Map<String, Shutdowns.Entry> shutdowns = new TreeMap<>();
    final Map<String, String> settings = new TreeMap<>();
    final List<SettingsUpdate> updates = new ArrayList<>();
    final List<ClusterView.VotingExclusion> exclusions = new ArrayList<>();
    final List<ShardCopy> moreShards = new ArrayList<>();
    final Set<String> copiedInFull = new TreeSet<>();
    final Map<String, String> reserved = new TreeMap<>();
    Reply<License> license = Reply.answer(new License("basic", Optional.empty()));
    Reply<List<KeyOwner>> keyOwners = Reply.answer(List.of());
    boolean pluginsBusy;
    Optional<Instant> snapshot = Optional.of(Fixture.START);
    boolean hasDesiredNodes;
    boolean newNodesJoin = true;
    boolean reloads = true;
    boolean oldNodesTrustNew;
    boolean answers = true;

    FakeNodes(FakeKubernetes api, Fixture fixture) {
        this.api = api;
        this.fixture = fixture;
    }

    static boolean isNew(StoredObject pod) {
        return pod.labels().containsKey(Labels.CLUSTER);
    }

    List<StoredObject> running() {
        return api.all(Kind.POD).stream()
                .filter(pod -> pod.text("/status/phase").equals("Running"))
                .toList();
    }

    /** A master notices at once that a process has ended. */
    void noticeStops() {
        Map<String, String> up = new HashMap<>();
        running().forEach(pod -> up.put(pod.text("/status/mounted"), pod.name()));
        for (String id : List.copyOf(members.keySet())) {
            if (!members.get(id).equals(up.get(id))) {
                members.remove(id);
                recovered.remove(id);
                if (Roles.holdShards(roles.get(id)) && !shutdowns.containsKey(id) && !holdsReplicas()) {
                    copiedInFull.add(id);
                }
            }
        }
    }

    void advance() {
        if (hasMaster() && !holdsReplicas()) {
            recovered.addAll(members.keySet());
        }
        boolean mixed = running().stream().anyMatch(pod -> !isNew(pod));
        for (StoredObject pod : running()) {
            String id = pod.text("/status/mounted");
            if (!isNew(pod) || (newNodesJoin && (!mixed || (oldNodesTrustNew && newNodesTrustOld())))) {
                members.put(id, pod.name());
            }
            boolean ready = hasMaster()
                    && members.containsKey(id)
                    && !(shutdowns.containsKey(id) && (isNew(pod) || fixture == Fixture.ECK));
            api.put(pod.with(json -> json.withObject("/status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Ready")
                    .put("status", ready ? "True" : "False")));
        }
        String secret = fixture == Fixture.ECK ? "shop-es-default-es-transport-certs" : "elasticsearch-master-certs";
        oldNodesTrustNew = reloads && has(secret, Fixture.NEW_AUTHORITY);
    }

    private boolean newNodesTrustOld() {
        return api.all(Kind.CLUSTER).stream()
                .flatMap(cluster -> cluster.at("/spec/transport").findValuesAsText("secretName").stream())
                .anyMatch(secret -> has(secret, Fixture.OLD_AUTHORITY));
    }

    private boolean has(String secret, CertificateAuthority authority) {
        return api.find(Kind.SECRET, secret)
                .flatMap(found -> found.data("ca.crt"))
                .orElse("")
                .contains(authority.certificatePem().strip());
    }

    private boolean holdsReplicas() {
        return "primaries".equals(settings.get("cluster.routing.allocation.enable"));
    }

    private List<String> voters() {
        return roles.keySet().stream()
                .filter(id -> roles.get(id).contains("master"))
                .toList();
    }

    boolean hasMaster() {
        return voters().stream().filter(members::containsKey).count() * 2 > voters().size();
    }

    @Override
    public Reply<ClusterFacts> facts() {
        if (!hasMaster() || !answers) {
            return Reply.failure(FailureKind.NO_MASTER, "No master is elected.");
        }
        List<String> data = roles.keySet().stream()
                .filter(id -> Roles.holdShards(roles.get(id)))
                .toList();
        List<ShardCopy> shards = new ArrayList<>(moreShards);
        for (int shard = 0; shard < data.size(); shard++) {
            for (String id : List.of(data.get(shard), data.get((shard + 1) % data.size()))) {
                boolean started = recovered.contains(id);
                shards.add(new ShardCopy(
                        "orders",
                        shard,
                        id.equals(data.get(shard)),
                        started ? ShardCopy.State.STARTED : ShardCopy.State.UNASSIGNED,
                        Optional.ofNullable(started ? members.get(id) : null),
                        Optional.empty(),
                        Optional.empty()));
            }
        }
        List<Member> nodes = members.keySet().stream()
                .map(id -> new Member(id, id, members.get(id), roles.get(id), Map.of()))
                .toList();
        HeldSettings held = new HeldSettings(Map.copyOf(settings), Map.of());
        return Reply.answer(new ClusterFacts(
                new ClusterView(
                        fixture.clusterName,
                        Optional.of(UUID),
                        true,
                        Optional.empty(),
                        nodes,
                        voters(),
                        List.copyOf(exclusions),
                        WriteBlocks.NONE,
                        List.of()),
                shards,
                shards.stream().allMatch(ShardCopy::isActive)
                        ? ClusterHealth.Status.GREEN
                        : ClusterHealth.Status.YELLOW,
                new Shutdowns.Registered(List.copyOf(shutdowns.values())),
                held,
                new PartialResults(held, Set.copyOf(PartialResults.SETTINGS))
                        .toTurnOff(List.of(new PartialResults.Member(Optional.empty(), Map.of()))),
                hasDesiredNodes));
    }

    @Override
    public Reply<ClusterInventory> inventory() {
        Map<String, String> versions =
                members.values().stream().collect(Collectors.toMap(name -> name, name -> Fixture.VERSION));
        return Reply.answer(new ClusterInventory(versions, Set.of(), List.of(), Set.of(), license, keyOwners));
    }

    @Override
    public Reply<Map<String, String>> reservedUsers() {
        return Reply.answer(reserved);
    }

    @Override
    public Reply<Optional<Instant>> newestSnapshot() {
        return Reply.answer(snapshot);
    }

    @Override
    public Reply<List<String>> certificateSerials() {
        return Reply.answer(List.of(CertificateInfo.parse(
                        (oldNodesTrustNew ? Fixture.NEW_AUTHORITY : Fixture.OLD_AUTHORITY).certificatePem())
                .orElseThrow()
                .serial()));
    }

    @Override
    public Reply<Done> flush() {
        return Reply.answer(new Done());
    }

    @Override
    public Reply<Done> registerRestart(String nodeId, String reason) {
        return change(() ->
                shutdowns.put(nodeId, new Shutdowns.Entry(nodeId, "RESTART", reason, Instant.EPOCH, !pluginsBusy)));
    }

    @Override
    public Reply<Done> forgetShutdown(String nodeId) {
        return change(() -> shutdowns.remove(nodeId));
    }

    @Override
    public Reply<Done> setSettings(Map<String, String> values) {
        return change(() -> settings.putAll(values));
    }

    @Override
    public Reply<Done> updateSettings(SettingsUpdate update) {
        updates.add(update);
        return change(() -> HeldInMemory.apply(update.persistent(), settings));
    }

    @Override
    public Reply<Done> removeSettings(List<String> keys) {
        return change(() -> keys.forEach(settings::remove));
    }

    @Override
    public Reply<Done> clearVotingExclusions() {
        return change(exclusions::clear);
    }

    @Override
    public Reply<Done> removeDesiredNodes() {
        return change(() -> hasDesiredNodes = false);
    }

    private Reply<Done> change(Runnable change) {
        if (!hasMaster()) {
            return Reply.failure(FailureKind.NO_MASTER, "No master is elected.");
        }
        change.run();
        api.afterWrite.run();
        return Reply.answer(new Done());
    }
}
