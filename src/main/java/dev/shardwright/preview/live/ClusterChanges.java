package dev.shardwright.preview.live;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.TrialStatus;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.UpgradeWatch;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.outlook.Outlook;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.volumes.VolumeSizes;
import dev.shardwright.cluster.resources.ChangedField;
import dev.shardwright.cluster.resources.PodChanges;
import dev.shardwright.cluster.resources.PodInputs;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.kubeconfig.PortForwards;
import dev.shardwright.kubernetes.Quantities;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.preview.PoolChange;
import dev.shardwright.preview.PoolChange.Action;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Says what the plan for a changed spec does to the nodes, why, and what blocks it. It has no side effects. */
public final class ClusterChanges {
    private static final String PENDING = "pending before this change";
    private static final int NAMED = 5;

    private final Optional<Forecast> before;
    private final Forecast after;
    private final Outlook outlook;
    private final Findings findings;

    private ClusterChanges(Optional<Forecast> before, Forecast after, Findings findings) {
        this.before = before;
        this.after = after;
        this.outlook = Outlook.of(after.cluster(), after.seen(), after.plan(), after.now());
        this.findings = findings;
    }

    /** @param before the plan for the current spec; empty if there is none, or if it is not known */
    public static void describe(Optional<Forecast> before, Forecast after, Findings findings) {
        ClusterChanges changes = new ClusterChanges(before, after, findings);
        changes.pools();
        changes.problems();
        changes.obstacles();
        changes.trials();
        changes.volumes();
    }

    private void pools() {
        Map<String, Map<Action, List<NodePlan>>> pools = new LinkedHashMap<>();
        for (NodePlan node : after.plan().nodes()) {
            action(node).ifPresent(action -> pools.computeIfAbsent(node.pool(), pool -> new EnumMap<>(Action.class))
                    .computeIfAbsent(action, none -> new ArrayList<>())
                    .add(node));
        }
        pools.forEach((pool, actions) -> actions.forEach((action, nodes) -> findings.pools.add(new PoolChange(
                pool, action, nodes.stream().map(NodePlan::node).toList(), causes(pool, action, nodes)))));
        findings.nodes = (int) after.plan().nodes().stream()
                .filter(node -> node.view().pod().isPresent())
                .count();
        if (after.cluster().getSpec().hibernate() && findings.nodes == 0) {
            findings.notes.add("spec.hibernate is true: no node runs, and changes take effect when the nodes start");
        }
    }

    private Optional<Action> action(NodePlan node) {
        if (after.cluster().getSpec().hibernate()) {
            return node.view().pod().map(pod -> Action.STOP);
        }
        return switch (node.intent()) {
            case Create -> Optional.of(Action.ADD);
            case Restart -> Optional.of(Action.RESTART);
            case Remove -> Optional.of(Action.REMOVE);
            case Keep -> node.replacement().map(volume -> Action.RESTART);
        };
    }

    private List<String> causes(String pool, Action action, List<NodePlan> nodes) {
        Set<String> causes = new LinkedHashSet<>();
        switch (action) {
            case RESTART -> nodes.forEach(node -> causes.addAll(restartCauses(node)));
            case STOP -> causes.add("spec.hibernate is true");
            case ADD -> sizeCause(pool).ifPresent(causes::add);
            case REMOVE -> {
                sizeCause(pool).ifPresent(causes::add);
                Optional.ofNullable(outlook.drains().get(pool)).ifPresent(drain -> causes.add(text(drain)));
            }
        }
        return List.copyOf(causes);
    }

    private List<String> restartCauses(NodePlan node) {
        if (node.intent() == Intent.Keep) {
            return List.of(PENDING + ": " + node.node() + " gets a new volume");
        }
        Optional<String> other = Outlook.otherRestartCause(node);
        if (other.isPresent()) {
            return List.of(PENDING + ": " + other.get());
        }
        Optional<PodInputs> old = before.flatMap(plan -> plan.inputs(node.pool()));
        if (old.isEmpty()) {
            return differences(node);
        }
        List<ChangedField> edited =
                PodChanges.between(old.get(), after.inputs(node.pool()).orElseThrow());
        List<String> causes =
                new ArrayList<>(edited.stream().map(ChangedField::text).toList());
        String runs = Observation.revisionOf(node.view().pod().orElseThrow());
        if (!runs.equals(old.get().revision())) {
            differences(before.get().node(node.node()).orElse(node))
                    .forEach(difference -> causes.add(PENDING + ": " + difference));
        }
        return causes;
    }

    /**
     * The differences between the pod of a node and the spec. Releases up to f8f6de86 have not stored the fields of
     * their revisions.
     */
    private static List<String> differences(NodePlan node) {
        List<ChangedField> fields = node.view().changes();
        return fields.isEmpty()
                ? List.of("the pods run an earlier spec")
                : fields.stream().map(ChangedField::text).toList();
    }

    private Optional<String> sizeCause(String pool) {
        if (before.isEmpty()) {
            return Optional.empty();
        }
        Optional<Integer> old = before.get().cluster().getSpec().pool(pool).map(NodePool::replicas);
        Optional<Integer> wanted = after.cluster().getSpec().pool(pool).map(NodePool::replicas);
        String field = "spec.nodePools[" + pool + "]";
        if (old.equals(wanted)) {
            return Optional.of(
                    before.get().cluster().getSpec().hibernate() ? "spec.hibernate: true -> false" : PENDING);
        }
        if (old.isEmpty() || wanted.isEmpty()) {
            return Optional.of(field + (old.isEmpty() ? " is new" : " is removed"));
        }
        return Optional.of(field + ".replicas: " + old.get() + " -> " + wanted.get());
    }

    private static String text(Outlook.Drain drain) {
        return "drains " + Quantities.text(drain.bytes())
                + (drain.unknown() > 0 ? " and shards of unknown size (" + drain.unknown() + ")" : "")
                + (drain.percentFull().isPresent()
                        ? "; the others will be " + drain.percentFull().getAsLong() + " % full"
                        : "");
    }

    private void problems() {
        for (Problem problem : after.plan().problems()) {
            switch (problem.reason()) {
                case UpgradeBlocked, DataWouldBeLost -> findings.blocked.add(problem.message());
                case CheckingUpgrade ->
                    findings.unchecked.add("whether the cluster can run Elasticsearch "
                            + after.cluster().getSpec().version() + ": " + whyNoUpgradeFacts());
                default -> findings.problem(problem.reason(), problem.message());
            }
        }
        if (after.plan().bootstrap().isOnHold()) {
            findings.blocked.add(after.plan().bootstrap().message());
        }
        if (after.plan().paused()) {
            findings.pools.forEach(change -> findings.blocked.add(change.whilePaused()));
            findings.pools.clear();
        }
    }

    private String whyNoUpgradeFacts() {
        return after.seen().upgrade().map(UpgradeWatch.UpgradeReading::reply).orElse(null)
                        instanceof Reply.Failure<?> failure
                ? PortForwards.withoutAddress(failure.message())
                : whyNoFacts();
    }

    private void obstacles() {
        findings.unchecked.addAll(outlook.unknown());
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        for (Outlook.Obstacle obstacle : outlook.obstacles()) {
            if (obstacle.rule() == NodeRule.ClusterStateUnknown && !staysDown()) {
                findings.unchecked.add("whether health, shards or disk space block the change: " + whyNoFacts());
                continue;
            }
            String message = obstacle.rule() == NodeRule.ClusterStateUnknown
                    ? "the cluster is down: " + whyNoFacts()
                    : obstacle.message();
            nodes.computeIfAbsent(" (" + obstacle.rule() + "): " + message, text -> new ArrayList<>())
                    .add(obstacle.node());
        }
        nodes.forEach((text, names) -> findings.blocked.add(ShortList.of(names, NAMED) + text));
    }

    /** Whether the cluster has no master, and the change starts no node that could bring it back. */
    private boolean staysDown() {
        ElasticsearchFacts facts = after.seen().elasticsearch();
        boolean isDown = facts.pollFailure()
                .map(failure ->
                        failure.problem() == FailureKind.NO_MASTER || failure.problem() == FailureKind.NO_ENDPOINT)
                .orElse(facts.known()
                        .filter(known -> known.masterNode().isEmpty())
                        .isPresent());
        return isDown
                && after.plan().nodes().stream().noneMatch(node -> Outlook.isBetweenTwoStarts(node, after.now()))
                && after.with(Intent.Create).findAny().isEmpty()
                && after.with(Intent.Restart).noneMatch(node -> node.view().idle());
    }

    private String whyNoFacts() {
        ElasticsearchFacts facts = after.seen().elasticsearch();
        if (facts.pollFailure().isPresent()) {
            return facts.pollFailure().get().message();
        }
        return facts.known().filter(known -> known.masterNode().isEmpty()).isPresent()
                ? "no master is elected"
                : "Elasticsearch gave no current list of its shards";
    }

    private void trials() {
        Trials trials = after.plan().trials();
        trials.in(TrialStatus.State.Failed)
                .forEach(trial -> findings.blocked.add(
                        "the trial of pool " + trial.pool().name() + " has failed: " + trial.message()));
        List<String> tried = trials.in(TrialStatus.State.Running).stream()
                .filter(Trials.Trial::hasPod)
                .map(trial -> trial.pool().name())
                .toList();
        if (!tried.isEmpty()) {
            findings.notes.add("no node stops before the new pod template of " + ShortList.of(tried, NAMED)
                    + " has passed its trial");
        }
    }

    private void volumes() {
        List<NodePlan> nodes = after.plan().nodes();
        VolumeSizes.shrunk(after.cluster(), after.seen(), nodes)
                .ifPresent(problem -> findings.problem(problem.reason(), problem.message()));
        List<VolumeSizes.Growth> growing = VolumeSizes.growing(after.cluster(), after.seen(), nodes);
        if (!growing.isEmpty()) {
            findings.notes.add("volumes grow: "
                    + ShortList.of(
                            growing.stream().map(VolumeSizes.Growth::text).toList(), NAMED)
                    + ". A node restarts only if its storage driver cannot enlarge a mounted volume");
        }
    }
}
