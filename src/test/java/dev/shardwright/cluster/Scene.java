package dev.shardwright.cluster;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.spec.UpgradeSnapshots;
import dev.shardwright.cluster.resources.revision.PodInputs;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A formed cluster with a running spec and a desired spec. The format of a pool is "name replicas role,role". By
 * default, all pods are ready, all claims are labelled, the StatefulSets have the desired template and the running
 * size, and Elasticsearch lists every node.
 */
public final class Scene {
    private String runningPools;
    private String wantedPools;
    private String runningMore = "";
    private String wantedMore = "";
    private String runningVersion = "8.19.21";
    private String wantedVersion = "8.19.21";
    private boolean formed = true;
    private List<NodePlanStatus> storedPlan = List.of();
    private long edits;
    private final List<Consumer<Answer>> answerChanges = new ArrayList<>();
    private Optional<ElasticsearchFacts> facts = Optional.empty();
    private Optional<ElasticsearchFacts.PollFailure> failure = Optional.empty();
    private final Map<String, UnaryOperator<Pods>> pods = new HashMap<>();
    private final Map<String, String> zones = new HashMap<>();
    private final Map<String, String> marks = new HashMap<>();
    private final Set<String> absent = new HashSet<>();
    private final Set<String> current = new HashSet<>();
    private final Set<String> unlabelled = new HashSet<>();
    private final Set<String> withoutClaim = new HashSet<>();
    private final Set<String> withoutSet = new HashSet<>();
    private final Set<String> behind = new HashSet<>();
    private final Map<String, Integer> sizes = new HashMap<>();
    private final List<Consumer<StatefulSet>> sets = new ArrayList<>();
    private final List<Consumer<World>> more = new ArrayList<>();

    private Scene(String pools) {
        runningPools = pools;
        wantedPools = pools;
    }

    /** A cluster whose running spec and desired spec have these pools. */
    public static Scene running(String... pools) {
        return new Scene(yaml(pools));
    }

    private static String yaml(String... pools) {
        StringBuilder yaml = new StringBuilder("nodePools:\n");
        for (String pool : pools) {
            String[] parts = pool.split(" ", -1);
            yaml.append("- {name: %s, replicas: %s, roles: [%s], storage: {size: 1Gi}}\n"
                    .formatted(parts[0], parts[1], parts[2]));
        }
        return yaml.toString();
    }

    public Scene wants(String... pools) {
        wantedPools = yaml(pools);
        return this;
    }

    /** Adds fields to a pool of the desired spec. */
    public Scene wantsInPool(String pool, String fields) {
        wantedPools = wantedPools.replace("{name: " + pool + ",", "{name: " + pool + ", " + fields + ",");
        return this;
    }

    /** Adds fields to a pool of the running spec, and stores the revision that its pods have. */
    public Scene runsInPool(String pool, String fields) {
        runningPools = runningPools.replace("{name: " + pool + ",", "{name: " + pool + ", " + fields + ",");
        return world(world -> {
            ElasticCluster running = running();
            NodePool old = running.getSpec().pool(pool).orElseThrow();
            world.revision(Fixtures.revision(running, old, Optional.empty())
                    .asRecord(running, PodInputs.of(running, old, OptionalInt.empty())));
        });
    }

    public Scene version(String running, String wanted) {
        runningVersion = running;
        wantedVersion = wanted;
        return this;
    }

    /** Adds fields to the running spec and to the desired spec. */
    public Scene with(String fields) {
        runningMore += fields + "\n";
        wantedMore += fields + "\n";
        return this;
    }

    /** Adds fields to the desired spec only. */
    public Scene wantsWith(String fields) {
        wantedMore += fields + "\n";
        return this;
    }

    /** Changes the desired spec so that every node needs a restart. */
    public Scene changed() {
        return wantsWith("config: {indices.query.bool.max_clause_count: 2000}");
    }

    /** The cluster has not formed yet: the status has no UUID, the claims have no UUID label, and the offer exists. */
    public Scene forming() {
        formed = false;
        return facts(ElasticsearchFacts.NONE);
    }

    public Scene answers(Consumer<Answer> change) {
        answerChanges.add(change);
        return this;
    }

    /** Uses these facts instead of those from the {@link Answer}. */
    public Scene facts(ElasticsearchFacts now) {
        facts = Optional.of(now);
        return this;
    }

    /** The last poll failed. The facts of the poll before it remain. */
    public Scene failing(FailureKind problem) {
        failure = Optional.of(
                new ElasticsearchFacts.PollFailure(problem, "it is so", Fixtures.NOW.minusSeconds(1), Fixtures.NOW));
        return this;
    }

    /** Sets the status of a node's pod. The function receives a pod without a status. */
    public Scene pod(String node, UnaryOperator<Pods> state) {
        pods.put(node, state);
        return this;
    }

    /** The pods of these nodes already match the desired spec. */
    public Scene current(String... nodes) {
        current.addAll(List.of(nodes));
        return this;
    }

    /** The pod of the node does not exist. This does not change what Elasticsearch lists. */
    public Scene podless(String node) {
        absent.add(node);
        return this;
    }

    /** The pod of the node does not exist, and Elasticsearch does not list the node. */
    public Scene away(String node) {
        return podless(node).answers(a -> a.without(node));
    }

    public Scene zone(String node, String zone) {
        zones.put(node, zone);
        return this;
    }

    /** Annotates the node's claim: the operator excluded it from voting. The value lists other clients' exclusions. */
    public Scene marked(String node, String ofOthers) {
        marks.put(node, ofOthers);
        return this;
    }

    public Scene unlabelled(String node) {
        unlabelled.add(node);
        return this;
    }

    public Scene withoutClaim(String node) {
        withoutClaim.add(node);
        return this;
    }

    /** The StatefulSet of the pool was deleted. Its orphaned pods are not in the observation. */
    public Scene withoutStatefulSet(String pool) {
        withoutSet.add(pool);
        return this;
    }

    /** The StatefulSet of the pool still has the template of the running spec. */
    public Scene behind(String pool) {
        behind.add(pool);
        return this;
    }

    /** Sets the replicas of the pool's StatefulSet, instead of those in the running spec. */
    public Scene size(String pool, int nodes) {
        sizes.put(pool, nodes);
        return this;
    }

    public Scene statefulSets(Consumer<StatefulSet> change) {
        sets.add(change);
        return this;
    }

    public Scene world(Consumer<World> change) {
        more.add(change);
        return this;
    }

    /** The status has the plan of a reconcile of this scene, as it is so far, some seconds ago. */
    public Scene reconciledBefore(int seconds) {
        storedPlan = Planner.plan(wanted(), observe(), Fixtures.NOW.minusSeconds(seconds)).nodes().stream()
                .map(NodePlan::toStatus)
                .toList();
        return this;
    }

    /** The spec gets a new generation. */
    public Scene edited() {
        edits++;
        return this;
    }

    public ElasticCluster wanted() {
        ElasticCluster cluster = Fixtures.cluster("version: " + wantedVersion + "\n" + wantedPools + wantedMore);
        cluster.getMetadata().setGeneration(cluster.getMetadata().getGeneration() + edits);
        return formed ? Fixtures.formedOf(cluster, runningVersion, storedPlan) : cluster;
    }

    private ElasticCluster running() {
        return Fixtures.cluster("version: " + runningVersion + "\n" + runningPools + runningMore);
    }

    public Plan plan() {
        return planWithout();
    }

    /** The plan when an earlier step of the reconcile has found that a Secret is missing. */
    public Plan planWithProblem(String message) {
        ElasticCluster wanted = wanted();
        var problem = new Problem(ConditionReason.SecretMissing, message);
        return Planner.plan(wanted, world(wanted).observe(), List.of(problem), Fixtures.NOW, Set.of());
    }

    /** The plan with these rules disabled. */
    public Plan planWithout(NodeRule... rules) {
        ElasticCluster wanted = wanted();
        var withoutRepository = Optional.of(new UpgradeSnapshots(List.of(), List.of()));
        return Planner.plan(wanted, world(wanted).observe(), withoutRepository, List.of(), Fixtures.NOW, Set.of(rules));
    }

    /** The observation from which the plan is computed. */
    public Observation observe() {
        return world(wanted()).observe();
    }

    private World world(ElasticCluster wanted) {
        ElasticCluster running = running();
        World world = new World(wanted);
        for (NodePool pool : running.getSpec().nodePools()) {
            boolean there = !withoutSet.contains(pool.name());
            if (there) {
                statefulSet(world, pool, running, wanted);
            }
            for (int i = 0; i < pool.replicas(); i++) {
                node(world, pool, i, there, running, wanted);
            }
        }
        Answer answer = Answer.of(running);
        answerChanges.forEach(change -> change.accept(answer));
        world.facts(facts.orElseGet(() -> new ElasticsearchFacts(answer.facts().known(), failure)));
        if (!formed) {
            world.offer(running.getSpec().nodePools().stream()
                    .filter(NodePool::isMasterEligible)
                    .flatMap(p -> java.util.stream.IntStream.range(0, p.replicas())
                            .mapToObj(i -> Names.node("es", p.name(), i)))
                    .toList());
        }
        more.forEach(change -> change.accept(world));
        return world;
    }

    private void statefulSet(World world, NodePool pool, ElasticCluster running, ElasticCluster wanted) {
        Optional<NodePool> now = behind.contains(pool.name())
                ? Optional.empty()
                : wanted.getSpec().pool(pool.name());
        int size = sizes.getOrDefault(pool.name(), pool.replicas());
        world.statefulSet(
                now.isPresent() ? wanted : running, now.orElse(pool), size, s -> sets.forEach(c -> c.accept(s)));
    }

    private void node(
            World world, NodePool pool, int ordinal, boolean seen, ElasticCluster running, ElasticCluster wanted) {
        String name = Names.node("es", pool.name(), ordinal);
        if (seen && !absent.contains(name)) {
            Pods pod = Pods.of(current.contains(name) ? wanted : running, pool.name(), ordinal);
            world.pod(pods.getOrDefault(name, Pods::ready)
                    .apply(pod.onHost("host-of-" + name))
                    .build());
        }
        if (zones.containsKey(name)) {
            world.zone("host-of-" + name, zones.get(name));
        }
        if (!withoutClaim.contains(name)) {
            boolean labelled = formed && !unlabelled.contains(name);
            world.claim(pool, ordinal, labelled ? Optional.of(Fixtures.UUID) : Optional.empty());
            Optional.ofNullable(marks.get(name))
                    .ifPresent(mark -> world.annotateClaim(name, Labels.VOTE_WITHDRAWN, mark));
        }
    }

    /** Adds a field to the storage of all pools in the desired spec. */
    public Scene storage(String field) {
        wantedPools = wantedPools.replace("storage: {", "storage: {" + field + ", ");
        return this;
    }

    /** Sets the storage size of a pool in the desired spec, and returns the nodes whose claims get this size. */
    public List<String> grown(String pool, String size) {
        wantedPools = wantedPools.replaceAll("(name: " + pool + ",.*size: )1Gi", "$1" + size);
        return plan().actions().stream()
                .filter(KubernetesAction.UpdateClaim.class::isInstance)
                .map(e -> ((KubernetesAction.UpdateClaim) e).desired())
                .filter(c -> new Quantity(size)
                        .equals(c.getSpec().getResources().getRequests().get("storage")))
                .map(c -> Names.nodeOf(c.getMetadata().getName()))
                .toList();
    }

    public NodePlan node(String name) {
        return plan().nodes().stream()
                .filter(n -> n.node().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The rule that blocks a node, if any. */
    public Optional<NodeRule> blockedBy(String name) {
        return node(name).blockedBy();
    }

    public List<ElasticsearchStep> steps() {
        return plan().elasticsearchSteps();
    }

    /** The nodes whose pods are deleted now. */
    public List<String> replaced() {
        return plan().actions().stream()
                .filter(KubernetesAction.ReplacePod.class::isInstance)
                .map(e -> ((KubernetesAction.ReplacePod) e).pod().getMetadata().getName())
                .toList();
    }

    /** How many nodes each StatefulSet gets. */
    public Map<String, Integer> sizes() {
        Map<String, Integer> all = new HashMap<>();
        plan().pools().forEach(t -> all.put(t.name(), t.replicas()));
        return all;
    }

    /** The nodes with this intent that no rule blocks. */
    public List<String> unblocked(Intent intent) {
        return plan().nodes().stream()
                .filter(n -> n.intent() == intent && n.blockedBy().isEmpty())
                .map(NodePlan::node)
                .toList();
    }

    /** The VOTE_WITHDRAWN annotation of each claim that the plan updates, by node. */
    public Map<String, Optional<String>> marks() {
        Map<String, Optional<String>> all = new HashMap<>();
        plan().actions().stream()
                .filter(KubernetesAction.UpdateClaim.class::isInstance)
                .map(e -> ((KubernetesAction.UpdateClaim) e).desired().getMetadata())
                .forEach(m -> all.put(
                        Names.nodeOf(m.getName()),
                        Optional.ofNullable(m.getAnnotations().get(Labels.VOTE_WITHDRAWN))));
        return all;
    }
}
