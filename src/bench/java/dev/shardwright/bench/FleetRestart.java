package dev.shardwright.bench;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.bench.simulated.FleetAnswers.Asked;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.Requests;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Stops the operator of a fleet and starts another one. Some clusters are changed meanwhile. */
public final class FleetRestart {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final Duration VERIFICATION_PERIOD = Duration.ofMinutes(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The order of the operator's queue is not known. Of so many clusters, one would very probably come late. */
    private static final int CHANGED = 5;

    /** In a smaller fleet, the first reconciles of a new process are a large part of all. */
    private static final int LARGE = 1000;

    private static final double PART_OF_ALL = 0.25;

    private final Installation installation;
    private final KubernetesClient client;
    private final Fleet fleet;
    private final List<String> changedBefore;
    private final List<String> changedAtOnce;

    /** When the next verification of each repository is due. */
    private final Map<String, Instant> due = new HashMap<>();

    /** When the status of each changed cluster has shown the change. */
    private final Map<String, Instant> shown = new HashMap<>();

    /** The generation of each changed cluster. */
    private final Map<String, Long> generations = new HashMap<>();

    private Instant allPolled;

    public FleetRestart(Installation installation, Fleet fleet) {
        this.installation = installation;
        this.client = installation.client();
        this.fleet = fleet;
        this.changedBefore = spread(1);
        this.changedAtOnce = spread(0);
    }

    /** Clusters at equal distances, the first of them this far from the end of the fleet. */
    private List<String> spread(int fromEnd) {
        List<String> names = fleet.names().reversed();
        return IntStream.range(0, CHANGED)
                .mapToObj(i -> names.get(fromEnd + i * names.size() / CHANGED))
                .toList();
    }

    public List<Line> measure() {
        // A settled cluster can still have to copy the recovery point of its repository.
        // The wait leaves out the writes to repositories, because their verifications never end.
        NoMoreWrites.await(installation, write -> !isOfRepository(write));
        fleet.status().takeLapses();
        installation.operator().scale(0);
        changedBefore.forEach(this::change);
        spreadVerifications();
        RequestCounts polls = fleet.received(Asked.POLL);
        RequestCounts logins = fleet.received(Asked.LOGIN);

        Instant started = Instant.now();
        installation.operator().scaleWithoutWaiting(1);
        Instant leads = awaitLeader();
        changedAtOnce.forEach(this::change);
        FastWaiting.until("the changes shown, and all clusters polled", () -> follow(polls));
        Waiting.until(
                "the logins of all users checked",
                TIMEOUT,
                () -> fleet.received(Asked.LOGIN).since(logins).clusters() + " clusters",
                () -> isAll(fleet.received(Asked.LOGIN).since(logins)));
        fleet.awaitSettled();
        Pause.of("for late writes", BenchSetting.QUIET.seconds());

        double all = FastWaiting.seconds(leads, allPolled);
        Requests writes = needless(installation.requests(started, Instant.now()));
        List<String> lapses = fleet.status().takeLapses();
        return List.of(
                Line.of(
                        "restart-leads",
                        "new pod of the operator: until it leads",
                        FastWaiting.seconds(started, leads),
                        "s"),
                Line.of("restart-all", "from then until it has reconciled and polled all clusters", all, "s"),
                change("restart-change", "a change made when it leads is in the status", changedAtOnce, leads, all),
                change("restart-earlier-change", "a change made while no operator ran", changedBefore, leads, all),
                Line.of("restart-writes", "writes because of the restart", writes.size(), "", Goal.exactly(0))
                        .detail(writes.toString()),
                Line.of("restart-lapses", "green statuses that turned to another", lapses.size(), "", Goal.exactly(0))
                        .detail(lapses.stream().limit(CHANGED).toList().toString()));
    }

    /** The change needs a write to a Service, and restarts no node. */
    private void change(String cluster) {
        ElasticCluster changed = client.resource(fleet.status().get(ElasticCluster.class, cluster))
                .patch(MERGE, """
                        {"spec": {"http": {"service": {"annotations": {"example.com/changed": "true"}}}}}""");
        generations.put(cluster, changed.getMetadata().getGeneration());
    }

    /**
     * In a fleet that has grown over time, the repositories are not verified together. With this, a period of any length
     * has its share of the verifications.
     */
    private void spreadVerifications() {
        Instant next = Instant.now();
        for (String name : fleet.names()) {
            next = next.plus(VERIFICATION_PERIOD.dividedBy(fleet.names().size()));
            due.put(name, next.truncatedTo(ChronoUnit.SECONDS));
            client.resource(fleet.status().get(SnapshotRepository.class, name))
                    .subresource("status")
                    .patch(MERGE, """
                            {"status": {"verifiedAt": "%s"}}""".formatted(Timestamps.text(next.minus(VERIFICATION_PERIOD))));
        }
    }

    private Instant awaitLeader() {
        String pod = FastWaiting.when(
                "a new pod",
                () -> installation.operator().pods().stream().findFirst().map(Pods::name));
        FastWaiting.until("a leader", () -> client.leases()
                .inNamespace(Operator.NAMESPACE)
                .withName("shardwright-operator")
                .require()
                .getSpec()
                .getHolderIdentity()
                .startsWith(pod));
        return Instant.now();
    }

    /** Notes the time of what has happened since the last call. Returns whether everything has happened. */
    private boolean follow(RequestCounts pollsBefore) {
        Instant now = Instant.now();
        generations.forEach((cluster, generation) -> {
            ElasticCluster seen = fleet.status().get(ElasticCluster.class, cluster);
            if (generation.equals(seen.getStatus().observedGeneration())) {
                shown.putIfAbsent(cluster, now);
            }
        });
        if (allPolled == null && isAll(fleet.received(Asked.POLL).since(pollsBefore))) {
            allPolled = now;
        }
        return allPolled != null && shown.size() == generations.size();
    }

    private boolean isAll(RequestCounts requests) {
        return requests.clusters() == fleet.names().size();
    }

    private Line change(String id, String what, List<String> clusters, Instant leads, double all) {
        List<Double> seconds = clusters.stream()
                .map(cluster -> FastWaiting.seconds(leads, shown.get(cluster)))
                .toList();
        Optional<Goal> goal = fleet.names().size() >= LARGE ? Optional.of(Goal.atMost(PART_OF_ALL)) : Optional.empty();
        return Line.of(id, what + ": part of that time", Collections.max(seconds) / all, "", goal)
                .detail("the slowest of " + seconds + " s");
    }

    /** The writes that no change and no verification that was due explains. */
    private Requests needless(Requests requests) {
        return requests.in(fleet.namespace().name()).writes().where(write -> !isForChange(write) && !isDue(write));
    }

    private boolean isForChange(Requests.Request write) {
        return generations.keySet().stream().anyMatch(write.name()::startsWith);
    }

    private boolean isDue(Requests.Request write) {
        return isOfRepository(write) && !write.at().isBefore(due.get(write.name()));
    }

    private static boolean isOfRepository(Requests.Request write) {
        return write.resource().equals("snapshotrepositories/status");
    }
}
