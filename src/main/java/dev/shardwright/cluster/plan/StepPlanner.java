package dev.shardwright.cluster.plan;

import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.UpgradeHold;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.nodes.SuspensionRule;
import dev.shardwright.cluster.plan.nodes.VolumeReplacement;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import dev.shardwright.cluster.plan.objects.KubernetesActionPlanner;
import dev.shardwright.cluster.plan.objects.MetadataPlanner;
import dev.shardwright.cluster.plan.rules.DamageRule;
import dev.shardwright.cluster.plan.rules.UnassignedReplicaRule;
import dev.shardwright.cluster.plan.steps.DrainPlanner;
import dev.shardwright.cluster.plan.steps.MoveRegistration;
import dev.shardwright.cluster.plan.steps.PartialResultsPlanner;
import dev.shardwright.cluster.plan.steps.ShutdownPlanner;
import dev.shardwright.cluster.plan.steps.VotePlanner;
import dev.shardwright.cluster.plan.volumes.ClaimPlanner;
import dev.shardwright.cluster.plan.volumes.VolumeAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the steps of a plan in the order in which they are taken, once each node has its intent. */
final class StepPlanner {
    private final PlanContext s;
    private final Permissions may;
    private final List<NodePlan> nodes;
    private final List<VolumeReplacement> replacements;
    private final VotePlanner votes;

    StepPlanner(PlanContext s, Permissions may, List<NodePlan> nodes, List<VolumeReplacement> replacements) {
        this.s = s;
        this.may = may;
        this.nodes = nodes;
        this.replacements = replacements;
        this.votes = new VotePlanner(s, nodes);
    }

    List<KubernetesAction> inKubernetes(Optional<SuspensionRule.Decision> suspension, UpgradeHold upgrade) {
        List<KubernetesAction> actions = new ArrayList<>();
        if (may.maintain()) {
            actions.addAll(new ClaimPlanner(s)
                    .actions(may.changeElasticsearch() ? votes.wantedMarks() : Map.of(), may.growVolumes()));
            actions.addAll(KubernetesActionPlanner.suspension(s, suspension.flatMap(SuspensionRule.Decision::stop)));
        }
        if (may.applySpec()) {
            actions.addAll(KubernetesActionPlanner.plan(s, nodes, replacements));
            actions.addAll(VolumeAttributes.of(s.cluster(), nodes).actions());
            actions.addAll(MetadataPlanner.plan(s, actions));
            upgrade.create().map(KubernetesAction.CreateSnapshot::new).ifPresent(actions::add);
            upgrade.cancel().map(KubernetesAction.CancelSnapshot::new).ifPresent(actions::add);
        }
        return List.copyOf(actions);
    }

    List<ElasticsearchStep> inElasticsearch() {
        List<ElasticsearchStep> steps = new ArrayList<>();
        if (may.changeElasticsearch()) {
            // Before the filter: an index with auto_expand_replicas drops its replicas if it excludes its whole tier.
            steps.addAll(ShutdownPlanner.removals(s, nodes));
            steps.addAll(DrainPlanner.steps(s, nodes, replacements));
            steps.addAll(votes.steps());
        }
        boolean followsMoves = may.maintain() && !s.takesOver();
        if (followsMoves) {
            steps.addAll(MoveRegistration.additions(s, nodes));
        }
        // Before a registration is removed: that lets clients reach a node that may not have opened its shards.
        PartialResultsPlanner.step(s, nodes, followsMoves).ifPresent(steps::add);
        if (may.changeElasticsearch()) {
            steps.addAll(ShutdownPlanner.restarts(s, nodes));
            steps.addAll(DamageRule.retry(s));
        }
        steps.addAll(ShutdownPlanner.ended(s, nodes));
        if (may.changeElasticsearch() && !nodes.stream().allMatch(NodePlan::isDone)) {
            // Last, so that a refusal holds up no other step.
            UnassignedReplicaRule.step(s).ifPresent(steps::add);
        }
        return List.copyOf(steps);
    }
}
