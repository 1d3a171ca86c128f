package dev.shardwright.cluster.plan;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.TrialStatus;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.bootstrap.BootstrapDecision;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.context.UpgradeHold;
import dev.shardwright.cluster.plan.nodes.EvictionRule;
import dev.shardwright.cluster.plan.nodes.NodeInventory;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.nodes.PoolTarget;
import dev.shardwright.cluster.plan.nodes.SecureSettingsReload;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.problems.StuckPods;
import dev.shardwright.cluster.plan.rules.SnapshotRules;
import dev.shardwright.cluster.plan.steps.MoveRegistration;
import dev.shardwright.cluster.plan.steps.PartialResultsPlanner;
import dev.shardwright.cluster.resources.DisruptionBudgets.Evictions;
import dev.shardwright.cluster.resources.revision.SecureSettingsChange;
import io.fabric8.kubernetes.api.model.Pod;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The plan for one cluster and one reconcile.
 *
 * @param bootstrap the state of the cluster formation
 * @param pools the number of nodes that each pool may have now
 * @param nodes one intent for each node
 * @param trials the trials of changed pod templates
 * @param actions steps after the objects were applied, in order
 * @param elasticsearchSteps changes of the Elasticsearch cluster, in order
 * @param problems why the operator changes nothing; empty if there are none
 * @param paused whether the user paused the cluster
 * @param takesOver whether the spec has a takeover: the operator then only starts and stops the nodes that the spec names
 * @param mayAct whether the spec is applied: there is no problem, no pause, and the bootstrap is not on hold
 * @param mayGrowVolumes whether volumes are enlarged. They are also while an upgrade is held
 * @param nothingLeftBehind whether Elasticsearch has no filter, voting exclusion, search setting or shutdown registration of the
 *     operator
 * @param readsShutdowns whether the next polls must read the shutdown registrations; empty if the facts do not show it
 * @param readOnly whether a setting makes the cluster read-only. Its registrations can then be neither read nor removed
 * @param evictionsAllowed whether Kubernetes may evict a node; empty if Elasticsearch was not asked yet
 * @param down the nodes whose pods have started, but in which Elasticsearch is down
 * @param snapshots what running snapshots and restores mean for the whole cluster
 * @param upgrade the snapshot before an upgrade
 */
@RecordBuilder
public record Plan(
        BootstrapDecision bootstrap,
        List<PoolTarget> pools,
        List<NodePlan> nodes,
        Trials trials,
        List<KubernetesAction> actions,
        List<ElasticsearchStep> elasticsearchSteps,
        List<Problem> problems,
        boolean paused,
        boolean takesOver,
        boolean mayAct,
        boolean mayGrowVolumes,
        boolean nothingLeftBehind,
        Optional<Boolean> readsShutdowns,
        boolean readOnly,
        Optional<Boolean> evictionsAllowed,
        Set<String> down,
        SnapshotRules.Hold snapshots,
        UpgradeHold upgrade) {

    /** Which pods Kubernetes may evict from the pools of one PodDisruptionBudget. */
    public Evictions evictions(List<String> group) {
        if (EvictionRule.allowsUnready(
                nodes.stream().filter(n -> group.contains(n.pool())).toList(), down)) {
            return Evictions.UNREADY;
        }
        return evictionsAllowed.orElse(false) ? Evictions.ONE : Evictions.NONE;
    }

    /** Whether the credentials of a running cluster are kept up to date although its spec may not be applied. */
    public boolean mayMaintain() {
        return bootstrap.problem().isEmpty() && bootstrap.state() == BootstrapStatus.State.Complete && !paused;
    }

    /**
     * The steps that are taken even if the spec is not applied: a registered restart keeps a pod unready, and Kubernetes
     * still evicts pods.
     */
    public List<ElasticsearchStep> stepsWithoutSpec() {
        return elasticsearchSteps.stream()
                .filter(step -> step instanceof ElasticsearchStep.ForgetShutdown
                        || step instanceof ElasticsearchStep.TurnOffPartialResults
                        || (step instanceof ElasticsearchStep.RegisterRestart restart
                                && MoveRegistration.parse(restart.reason()).isPresent()))
                .toList();
    }

    /** Whether every node is as required and no change is in progress. */
    public boolean isSettled() {
        return bootstrap.isOver()
                && !takesOver
                && snapshots.hibernation().isEmpty()
                && actions.isEmpty()
                && trials.obsolete().isEmpty()
                && elasticsearchSteps.isEmpty()
                && nodes.stream()
                        .allMatch(n -> n.isDone()
                                || (isHibernated()
                                        && n.intent() == NodePlanStatus.Intent.Keep
                                        && n.state() == NodeCondition.State.Absent));
    }

    /** Whether nodes must change, but the operator may change nothing until a user does something, and all nodes run. */
    public boolean waitsForUser() {
        boolean isHeld = !trials.in(TrialStatus.State.Failed).isEmpty() || upgrade.needsUser();
        return (!mayAct() || (isHeld && elasticsearchSteps.isEmpty()))
                && bootstrap.isOver()
                && nodes.stream().allMatch(n -> n.state() == NodeCondition.State.Member)
                && nodes.stream().anyMatch(n -> n.intent() != NodePlanStatus.Intent.Keep);
    }

    /** Whether the cluster is hibernated. */
    public boolean isHibernated() {
        return !pools.isEmpty()
                && pools.stream().allMatch(p -> p.hibernatedReplicas().isPresent());
    }

    /** Whether a running node will change. Then current data about shards and the voting configuration is needed. */
    public boolean changesNodes() {
        return mayAct()
                && bootstrap.isOver()
                && (!elasticsearchSteps.isEmpty() || nodes.stream().anyMatch(NodePlan::needsDetails));
    }

    /** Whether a rule may need to know if shards have room on other nodes. */
    public boolean needsSizes() {
        return nodes.stream().map(NodePlan::view).anyMatch(NodeView::mayBeDrained);
    }

    /** The pods whose nodes must reload the secure settings now: members of the cluster that no other step changes. */
    public List<Pod> podsToReload(Observation seen) {
        Optional<SecureSettingsChange> change = seen.secureSettingsChange();
        if (change.isEmpty() || !mayAct) {
            return List.of();
        }
        return nodes.stream()
                .filter(n -> n.intent() == NodePlanStatus.Intent.Keep)
                .filter(n -> n.state() == NodeCondition.State.Member || n.state() == NodeCondition.State.Unready)
                .flatMap(n -> n.view().pod().stream())
                .filter(pod -> !SecureSettingsReload.has(pod, change.get()))
                .toList();
    }

    /** The times at which the same observation leads to another plan, because a limit is exceeded; also past ones. */
    public Stream<Instant> deadlines(Observation seen) {
        Stream<Instant> refusals =
                seen.creationFailures().values().stream().map(f -> f.since().plus(NodeInventory.GRACE_PERIOD));
        Stream<Instant> pods = nodes.stream()
                .filter(n -> n.state() != NodeCondition.State.Member && n.state() != NodeCondition.State.Leaving)
                .flatMap(n -> n.view().pod().stream())
                .flatMap(StuckPods::deadlines);
        Stream<Instant> ofTrials = trials.all().stream().flatMap(trial -> trial.deadlines().stream());
        return Stream.of(
                        refusals,
                        pods,
                        ofTrials,
                        snapshots.again().stream(),
                        upgrade.again().stream(),
                        SecureSettingsReload.deadlines(seen),
                        MoveRegistration.deadlines(seen),
                        PartialResultsPlanner.deadlines(seen))
                .flatMap(moments -> moments);
    }
}
