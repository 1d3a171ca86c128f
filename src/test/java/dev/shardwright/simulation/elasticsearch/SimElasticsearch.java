package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.base.elasticsearch.cluster.SnapshotActivity;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.Trace;
import dev.shardwright.simulation.VirtualClock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Elasticsearch processes and the cluster that they form: live processes, members and the elected master. A stopped
 * member stays listed until the cluster detects the failure. The cluster state survives the processes, on the volumes
 * of the voting nodes.
 */
public final class SimElasticsearch {
    private final VirtualClock clock;
    private final SeededRandom random;
    private final Trace trace;
    private final Votes votes = new Votes();
    private final Routing routing;
    private List<SnapshotActivity> snapshots = List.of();
    private final Set<EsNode> alive = new LinkedHashSet<>();
    private final Set<EsNode> members = new LinkedHashSet<>();
    private final Set<EsNode> missed = new LinkedHashSet<>(); // stopped, and detected as failed
    private final Set<EsNode> ready = new LinkedHashSet<>();
    private final Set<EsNode> probedByPort = new HashSet<>();
    private final Set<EsNode> brokenProbes = new HashSet<>();
    private final Formation formation;
    private final Pauses pauses;
    private BiConsumer<EsNode, Boolean> readiness = (node, is) -> {};
    private Optional<EsNode> master = Optional.empty();
    private boolean committed;
    private boolean coordinating;
    private Optional<Transfer> longSnapshot = Optional.empty();
    private int processes;
    private long version;

    public SimElasticsearch(VirtualClock clock, SeededRandom random, Trace trace) {
        this.clock = clock;
        this.random = random;
        this.trace = trace;
        this.formation = new Formation(random.split());
        this.pauses = new Pauses(clock, this);
        this.routing = new Routing(clock, random.split(), trace, this);
    }

    /** Sets the listener that is called when the readiness of a process changes. */
    public void onReadiness(BiConsumer<EsNode, Boolean> listener) {
        readiness = listener;
    }

    /** A name for a process that is about to start. */
    public String newProcess() {
        return "process-" + processes++;
    }

    public void start(EsNode node) {
        alive.add(node);
        soon(300, 2_500);
    }

    /** The kubelet probes the readiness port of this process, instead of asking it for the master. */
    public void probeByPort(EsNode node) {
        probedByPort.add(node);
    }

    /** Makes the readiness probe of a process fail or work again, although the process stays in the cluster. */
    public void breakProbe(EsNode node, boolean broken) {
        if (broken) {
            brokenProbes.add(node);
        } else {
            brokenProbes.remove(node);
        }
        touched();
    }

    /** Stops a process gracefully. The other nodes detect this within a second. */
    public void stop(EsNode node) {
        end(node, random.between(50, 900));
    }

    /** Stops a process without closing its connections. The other nodes detect this after 8 to 30 seconds. */
    public void vanish(EsNode node) {
        end(node, random.between(8_000, 30_000));
    }

    /** A running process does nothing until {@link #wake}. It does not count as alive meanwhile. */
    public void pause(EsNode node) {
        if (alive.remove(node)) {
            trace.log("elasticsearch", node, " PAUSES");
            pauses.begin(node);
            changed();
        }
    }

    /** A paused process goes on. If the master has removed it, it joins again. */
    public void wake(EsNode node) {
        if (pauses.end(node)) {
            trace.log("elasticsearch", node, " WAKES");
            missed.remove(node);
            changed();
            start(node);
        }
    }

    public Pauses pauses() {
        return pauses;
    }

    /** Whether another node checks this one: the master checks the members, and they check the master. */
    boolean checks(EsNode node) {
        return isLedBy(node) ? !liveMembers().isEmpty() : master.isEmpty() || master().isPresent();
    }

    /** Whether the nodes follow a master that is paused. */
    boolean isMasterPaused() {
        return master.filter(pauses::has).isPresent();
    }

    private void end(EsNode node, int noticed) {
        alive.remove(node);
        pauses.end(node);
        if (members.stream()
                .noneMatch(member -> member.isMasterEligible() && (alive.contains(member) || pauses.has(member)))) {
            // Transient settings are only in the memory of the nodes.
            routing.allocation().setTransientAwareness(List.of());
            routing.allocation().search().temporary().clear();
        }
        changed();
        clock.after(noticed, () -> miss(node));
    }

    /** The other nodes detect that a process has failed. */
    void miss(EsNode node) {
        missed.add(node);
        if (isLedBy(node)) {
            master = Optional.empty();
            reportReadiness();
        }
        soon(100, 1_500);
    }

    /** The nodes that the master takes for running. */
    private List<EsNode> unsuspected() {
        return Stream.concat(
                        alive.stream(),
                        pauses.nodes().stream().filter(node -> members.contains(node) && !missed.contains(node)))
                .toList();
    }

    private void soon(int first, int last) {
        if (!coordinating) {
            coordinating = true;
            clock.after(random.between(first, last), this::coordinate);
        }
    }

    private void coordinate() {
        coordinating = false;
        Set<String> live = ids(alive);
        if (master.isPresent() && !votes.isMajority(ids(unsuspected()))) {
            trace.log("elasticsearch", master.get(), " steps down: no majority of ", votes.config());
            master = Optional.empty();
        }
        if (master.isEmpty()) {
            elect(live);
        }
        if (master.isPresent() && alive.contains(master.get())) {
            admit();
            dismiss();
            vote();
            routing.reroute();
        }
        changed();
        reportReadiness();
    }

    private void elect(Set<String> live) {
        formation.attempt(alive).ifPresent(formed -> {
            trace.log("elasticsearch", formed.leader(), " FORMS ", identities().getLast(), " by ", formed.voters());
            if (identities().size() == 1) {
                votes.begin(formed.voters());
            }
        });
        if (!formation.hasFormed() || !votes.isMajority(live)) {
            return;
        }
        List<EsNode> candidates = alive.stream()
                .filter(n -> n.mayLead() && votes.config().contains(n.id()))
                .filter(n -> votes.isMajority(ids(voters(n))))
                .toList();
        if (!candidates.isEmpty()) {
            master = Optional.of(random.pick(candidates));
            trace.log("elasticsearch", master.get(), " is elected by ", votes.config());
            members.stream().filter(m -> !alive.contains(m) && !pauses.has(m)).forEach(missed::add);
            pauses.nodes().forEach(missed::remove);
            pauses.restartChecks();
            soon(200, 800);
        }
    }

    /** The nodes that vote for a candidate: those that could join it. */
    private List<EsNode> voters(EsNode candidate) {
        List<EsNode> cluster = new ArrayList<>(liveMembers());
        cluster.add(candidate);
        return alive.stream().filter(n -> !isTooOld(n, cluster)).toList();
    }

    private void admit() {
        // The elected master is the first member. The other nodes join it.
        List<EsNode> joining = new ArrayList<>(List.of(master.orElseThrow()));
        joining.addAll(alive);
        for (EsNode node : joining) {
            if (members.contains(node) || !mayJoin(node)) {
                continue;
            }
            members.stream().filter(m -> m.id().equals(node.id())).toList().forEach(this::remove);
            members.add(node);
            node.volume().belongsTo(identities().getFirst());
            votes.joined(node);
            trace.log("elasticsearch", node, " joins");
            soon(200, 800);
        }
        if (!committed && (members.size() > 1 || votes.config().size() == 1)) {
            committed = true;
            soon(100, 400);
        }
    }

    private boolean mayJoin(EsNode node) {
        boolean stranger = node.volume()
                .clusterUuid()
                .filter(u -> !u.equals(identities().getFirst()))
                .isPresent();
        return !stranger && !isTooOld(node, liveMembers());
    }

    /** A node cannot join if all members have a newer version. */
    private static boolean isTooOld(EsNode node, List<EsNode> cluster) {
        return !cluster.isEmpty() && cluster.stream().allMatch(m -> m.version().compareTo(node.version()) > 0);
    }

    private void dismiss() {
        missed.forEach(this::remove);
        missed.clear();
    }

    private void remove(EsNode node) {
        if (members.remove(node)) {
            trace.log("elasticsearch", node, " has left");
            routing.left(node);
        }
    }

    private void vote() {
        EsNode leader = master.orElseThrow();
        Set<String> live = members.stream()
                .filter(m -> (alive.contains(m) || pauses.has(m)) && m.isMasterEligible())
                .map(EsNode::id)
                .collect(Collectors.toSet());
        if (votes.reconfigure(live, leader.id())) {
            trace.log("elasticsearch", "voters are ", votes.config());
            soon(100, 500);
        }
        if (!votes.config().contains(leader.id())) {
            // A master that is not in the voting configuration steps down.
            master = Optional.empty();
            soon(50, 500);
        }
    }

    void reportReadiness() {
        for (EsNode node : List.copyOf(ready)) {
            if (!passesProbe(node)) {
                ready.remove(node);
                readiness.accept(node, false);
            }
        }
        for (EsNode node : List.copyOf(members)) {
            if (passesProbe(node) && ready.add(node)) {
                readiness.accept(node, true);
            }
        }
    }

    /** The readiness port is closed while the cluster state has a shutdown record of any type for the node id. */
    private boolean passesProbe(EsNode node) {
        if (pauses.isUnnoticedByProbe(node)) {
            return ready.contains(node);
        }
        return isReady(node)
                && !brokenProbes.contains(node)
                && !(probedByPort.contains(node) && routing.shutdowns().containsKey(node.id()));
    }

    /** Whether a process is in a cluster that has a master. */
    public boolean isReady(EsNode node) {
        return alive.contains(node) && members.contains(node) && master.isPresent();
    }

    /** The readiness that was last reported for a process. */
    public boolean wasReportedReady(EsNode node) {
        return ready.contains(node);
    }

    /** Call this after an external change. The cluster reacts to it after a short delay. */
    public void touched() {
        changed();
        soon(50, 600);
    }

    void changed() {
        version++;
    }

    /** Increases with each change that is visible through the API. */
    public long version() {
        return version;
    }

    /** The UUIDs of all clusters that have formed. */
    public List<String> identities() {
        return formation.identities();
    }

    boolean isCommitted() {
        return committed;
    }

    /** The elected master, if its process runs. */
    public Optional<EsNode> master() {
        return master.filter(alive::contains);
    }

    private boolean isLedBy(EsNode node) {
        return master.filter(node::equals).isPresent();
    }

    /** All members, including stopped ones that are not yet detected as failed. */
    public Collection<EsNode> members() {
        return members;
    }

    /** The members that run. */
    public List<EsNode> liveMembers() {
        return members.stream().filter(alive::contains).toList();
    }

    /** Whether a process runs. */
    public boolean isAlive(EsNode node) {
        return alive.contains(node);
    }

    /** The processes that run or are paused. */
    public Stream<EsNode> processes() {
        return Stream.concat(alive.stream(), pauses.nodes().stream());
    }

    /** The process of a node, if it runs. */
    public Optional<EsNode> process(String name) {
        return alive.stream().filter(n -> n.name().equals(name)).findFirst();
    }

    public Votes votes() {
        return votes;
    }

    public Routing routing() {
        return routing;
    }

    private static Set<String> ids(Collection<EsNode> nodes) {
        return nodes.stream().map(EsNode::id).collect(Collectors.toSet());
    }

    public List<SnapshotActivity> snapshots() {
        return snapshots;
    }

    /** The snapshot that runs, if it is a long one. */
    public Optional<Transfer> longSnapshot() {
        return longSnapshot;
    }

    /** Starts a long snapshot. */
    public void runSnapshot(String name, Transfer transfer) {
        snapshots = running(name);
        longSnapshot = Optional.of(transfer);
        changed();
    }

    /** Starts or ends the snapshot of another client, which needs all nodes with shards. */
    public void runSnapshot(boolean runs) {
        longSnapshot = Optional.empty();
        snapshots = runs ? running("nightly") : List.of();
        changed();
    }

    private static List<SnapshotActivity> running(String name) {
        return List.of(
                new SnapshotActivity(false, "", name, Optional.empty(), 1, 0, Optional.empty(), Optional.empty()));
    }
}
