package dev.shardwright.cli.preview.live;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.TrialStatus;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cli.kubeconfig.PortForwards;
import dev.shardwright.cli.preview.PreviewFinding;
import dev.shardwright.cli.preview.ResourceReportBuilder;
import dev.shardwright.cli.preview.explain.Forecast;
import dev.shardwright.cli.preview.explain.PoolChanges;
import dev.shardwright.cli.preview.outlook.Outlook;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.UpgradeWatch;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.volumes.VolumeSizes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says what the plan for a changed spec does to the nodes, why, and what blocks it. It has no side effects. */
public record ClusterChanges(Forecast after, Outlook outlook, ResourceReportBuilder findings) {
    private static final int NAMED = 5;

    /** @param before the plan for the current spec; empty if there is none, or if it is not known */
    public static void describe(
            Optional<Forecast> before, Forecast after, PoolChanges.Causes causes, ResourceReportBuilder findings) {
        Outlook outlook = Outlook.of(after.cluster(), after.seen(), after.plan(), after.now());
        ClusterChanges changes = new ClusterChanges(after, outlook, findings);
        changes.pools(before, causes);
        changes.problems();
        changes.obstacles();
        changes.trials();
        changes.volumes();
    }

    private void pools(Optional<Forecast> before, PoolChanges.Causes causes) {
        findings.addPools(new PoolChanges(before, after, outlook.drains(), causes).list());
        findings.nodes((int) after.plan().nodes().stream()
                .filter(node -> node.view().pod().isPresent())
                .count());
        if (after.cluster().getSpec().hibernate() && findings.nodes() == 0) {
            findings.addNotes("spec.hibernate is true: no node runs, and changes take effect when the nodes start");
        }
    }

    private void problems() {
        for (Problem problem : after.plan().problems()) {
            switch (problem.reason()) {
                case UpgradeBlocked, DataWouldBeLost -> findings.addBlocked(problem.message());
                case CheckingUpgrade ->
                    findings.addUnchecked("whether the cluster can run Elasticsearch "
                            + after.cluster().getSpec().version() + ": " + whyNoUpgradeFacts());
                default -> findings.addProblems(PreviewFinding.of(problem.reason(), problem.message()));
            }
        }
        if (after.plan().bootstrap().isOnHold()) {
            findings.addBlocked(after.plan().bootstrap().message());
        }
        if (after.plan().paused()) {
            findings.pools().forEach(change -> findings.addBlocked(change.whilePaused()));
            findings.pools(List.of());
        }
    }

    private String whyNoUpgradeFacts() {
        return after.seen().upgrade().map(UpgradeWatch.UpgradeReading::reply).orElse(null)
                        instanceof Reply.Failure<?> failure
                ? PortForwards.withoutAddress(failure.message())
                : whyNoFacts();
    }

    private void obstacles() {
        findings.addUnchecked(outlook.unknown());
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        for (Outlook.Obstacle obstacle : outlook.obstacles()) {
            if (obstacle.rule() == NodeRule.ClusterStateUnknown && !staysDown()) {
                findings.addUnchecked("whether health, shards or disk space block the change: " + whyNoFacts());
                continue;
            }
            String message = obstacle.rule() == NodeRule.ClusterStateUnknown
                    ? "the cluster is down: " + whyNoFacts()
                    : obstacle.message();
            nodes.computeIfAbsent(" (" + obstacle.rule() + "): " + message, text -> new ArrayList<>())
                    .add(obstacle.node());
        }
        nodes.forEach((text, names) -> findings.addBlocked(ShortList.of(names, NAMED) + text));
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
                .forEach(trial -> findings.addBlocked(
                        "the trial of pool " + trial.pool().name() + " has failed: " + trial.message()));
        List<String> tried = trials.in(TrialStatus.State.Running).stream()
                .filter(Trials.Trial::hasPod)
                .map(trial -> trial.pool().name())
                .toList();
        if (!tried.isEmpty()) {
            findings.addNotes("no node stops before the new pod template of " + ShortList.of(tried, NAMED)
                    + " has passed its trial");
        }
    }

    private void volumes() {
        List<NodePlan> nodes = after.plan().nodes();
        VolumeSizes.shrunk(after.cluster(), after.seen(), nodes)
                .ifPresent(problem -> findings.addProblems(PreviewFinding.of(problem.reason(), problem.message())));
        List<String> growing = VolumeSizes.growing(after.cluster(), after.seen(), nodes).stream()
                .map(VolumeSizes.Growth::text)
                .toList();
        if (!growing.isEmpty()) {
            findings.addNotes("volumes grow: "
                    + ShortList.of(growing, NAMED)
                    + ". A node restarts only if its storage driver cannot enlarge a mounted volume");
        }
    }
}
