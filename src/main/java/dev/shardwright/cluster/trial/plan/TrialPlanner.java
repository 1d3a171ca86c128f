package dev.shardwright.cluster.trial.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.TrialPolicy;
import dev.shardwright.api.TrialStatus.State;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.context.Trials.Step;
import dev.shardwright.cluster.plan.context.Trials.Trial;
import dev.shardwright.cluster.plan.problems.StuckPods;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.resources.pod.ForeignScripts;
import dev.shardwright.cluster.resources.pod.ImageName;
import dev.shardwright.cluster.trial.resources.TrialControlRule;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.cluster.trial.resources.TrialRecord;
import dev.shardwright.cluster.trial.resources.TrialRecord.Failure;
import dev.shardwright.cluster.trial.resources.TrialRecord.Result;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Decides whether the changed pod template of one pool needs a trial, how far that is, and what to do next. */
public final class TrialPlanner {
    /** A failed pod stays this long if it may still start, or if the message refers to it. */
    private static final Duration KEPT = Duration.ofMinutes(10);

    /** A cause outside of Kubernetes, such as a missing image, can end without a sign. */
    public static final Duration REPEATED = Duration.ofMinutes(15);

    private static final String CONTROLLING = "the running template is tried too, because the changed one has failed: ";
    private static final String RECONSIDERING =
            "the operator checks whether an earlier failure of this template still applies";
    private static final String RESTART_TRIGGER = "spec.update.restartTrigger";

    private final ElasticCluster cluster;
    private final Observation seen;
    private final NodePool pool;
    private final String wanted;
    private final Instant now;
    private final Optional<StatefulSet> set;
    private final List<NodeView> nodes;
    private final TrialRecord record;
    private final Optional<Result> result;

    /** The changed image, if only a trial can still show its version. */
    private final Optional<String> unknownImage;

    /** The trial pods that are still needed after this reconcile. */
    private final List<Pod> needed = new ArrayList<>();

    private TrialPlanner(
            ElasticCluster cluster,
            Observation seen,
            NodePool pool,
            Map<String, String> revisions,
            List<NodeView> all,
            Instant now) {
        this.cluster = cluster;
        this.seen = seen;
        this.pool = pool;
        this.wanted = revisions.get(pool.name());
        this.now = now;
        this.set = seen.statefulSet(pool.name());
        int running = set.map(existing -> existing.getSpec().getReplicas()).orElse(0);
        this.nodes = all.stream()
                .filter(node -> node.pool().equals(pool.name()) && !node.is(Intent.Remove))
                .filter(node -> node.pod().isPresent() || node.ordinal() < running)
                .toList();
        this.record = set.map(TrialRecord::of).orElse(TrialRecord.EMPTY);
        this.result = record.resultOf(wanted);
        this.unknownImage =
                UnknownImageRule.of(cluster.getSpec(), pool, seen).filter(image -> !hasStarted(image, revisions));
    }

    /** Whether a pool has started with its wanted template, and that has this image. One trial shows the version for all. */
    private boolean hasStarted(String image, Map<String, String> revisions) {
        return cluster.getSpec().nodePools().stream()
                .filter(other -> ImageName.ownOf(cluster.getSpec(), other).equals(Optional.of(image)))
                .anyMatch(other -> seen.statefulSet(other.name())
                        .map(TrialRecord::of)
                        .filter(known -> known.started().contains(revisions.get(other.name())))
                        .isPresent());
    }

    /** @param revisions the revision that the spec requires, by pool */
    public static Trials plan(
            ElasticCluster cluster,
            Observation seen,
            Map<String, String> revisions,
            List<NodeView> nodes,
            Instant now) {
        List<Trial> trials = new ArrayList<>();
        List<Pod> obsolete = new ArrayList<>(seen.trialPods());
        List<TrialPlanner> planners = cluster.getSpec().nodePools().stream()
                .map(pool -> new TrialPlanner(cluster, seen, pool, revisions, nodes, now))
                .toList();
        boolean anyPoolHasSomethingToLose = planners.stream().anyMatch(TrialPlanner::hasSomethingToLose);
        Set<String> withUnknownImage = new HashSet<>();
        for (TrialPlanner planner : planners) {
            if (planner.set.isEmpty() && planner.unknownImage.isPresent()) {
                if (planners.stream().anyMatch(other -> other.triesImageOf(planner))) {
                    withUnknownImage.add(planner.pool.name());
                } else if (!planner.hasExisted()) {
                    withUnknownImage.add(planner.pool.name());
                    trials.add(planner.untriable());
                }
                continue;
            }
            if (planner.unknownImage.isPresent()) {
                withUnknownImage.add(planner.pool.name());
            }
            (cluster.getSpec().hibernate() ? planner.whileHibernated() : planner.trial(anyPoolHasSomethingToLose))
                    .ifPresent(trials::add);
            obsolete.removeAll(planner.needed);
        }
        return new Trials(List.copyOf(trials), List.copyOf(obsolete), Set.copyOf(withUnknownImage));
    }

    /** A trial needs a StatefulSet, which stores its result. */
    private boolean triesImageOf(TrialPlanner other) {
        return set.isPresent() && unknownImage.equals(other.unknownImage);
    }

    /** Whether the pool has volumes. If a user has deleted its StatefulSet, nothing shows which image it had. */
    private boolean hasExisted() {
        return seen.claims().stream()
                .anyMatch(claim -> Labels.label(claim, Labels.POOL).equals(Optional.of(pool.name())));
    }

    /** The refusal of a new pool whose image no existing pool gets. */
    private Trial untriable() {
        Message refusal = TrialMessages.untriable(unknownImage.orElseThrow(), cluster.getSpec());
        return new Trial(pool, State.Failed, refusal, true, Optional.empty(), List.of());
    }

    /** The result for a cluster that has no trials now. */
    public static Trials none(Observation seen) {
        return new Trials(List.of(), seen.trialPods());
    }

    /** The rule {@link NodeRule#TrialNotPassed}. Of the nodes that are created, it holds only additional ones. */
    public static Optional<Message> trialNotPassed(NodeView node, PlanContext s, PlannedChanges chosen) {
        Trials trials = s.trials();
        boolean waits = node.is(Intent.Create)
                ? trials.holds(node.pool()) && node.ordinal() >= chosen.size(node.pool())
                : (!node.idle() || (node.is(Intent.Restart) && trials.holds(node.pool())))
                        && node.condition().state() != NodeCondition.State.Leaving;
        if (!waits || trials.havePassed()) {
            return Optional.empty();
        }
        List<Trial> failed = trials.in(State.Failed);
        if (!failed.isEmpty()) {
            return Optional.of(Message.of(
                    "the trial of pool " + failed.getFirst().pool().name() + " has failed, see the condition Stalled"));
        }
        Trial running = trials.in(State.Running).getFirst();
        return Optional.of(running.content()
                .withCause(
                        state -> "waits for the trial of pool " + running.pool().name() + ": " + state));
    }

    /** If all outdated nodes are down with a template that is not known to start, a correction does not wait for a trial. */
    private boolean hasSomethingToLose() {
        return nodes.stream()
                .anyMatch(node ->
                        isOutdated(node) && (!isDown(node) || isRequired() || canGoOnAsItIs() || pod("").isPresent()));
    }

    private boolean canGoOnAsItIs() {
        return keepsTemplate() && record.started().contains(Observation.revisionOf(set.orElseThrow()));
    }

    private boolean isRequired() {
        return cluster.getSpec().update().trial() == TrialPolicy.Required || unknownImage.isPresent();
    }

    /** A refused template reaches no StatefulSet, also while its nodes are down or hibernated. */
    private Optional<Trial> knownFailure() {
        return result.filter(last -> last.state() == State.Failed && keepsTemplate())
                .map(last -> trial(last, Optional.empty()));
    }

    /** An image of unknown version waits for its trial too, so the cluster wakes with the image that it had. */
    private Optional<Trial> whileHibernated() {
        return knownFailure()
                .or(() -> unknownImage.map(
                        image -> new Trial(pool, State.Running, "", true, Optional.empty(), List.of())));
    }

    private Optional<Trial> trial(boolean anyPoolHasSomethingToLose) {
        if (knownFailure().isEmpty()
                && unknownImage.isEmpty()
                && !(anyPoolHasSomethingToLose && nodes.stream().anyMatch(this::isOutdated))) {
            return Optional.empty();
        }
        Optional<Result> ended =
                result.filter(last -> last.state() == State.Passed || (last.state() == State.Skipped && !isRequired()));
        if (ended.isPresent()) {
            return Optional.of(trial(ended.get(), Optional.empty()));
        }
        if (record.started().contains(wanted) || runningRevisions().contains(wanted)) {
            return Optional.empty();
        }
        Optional<String> foreign = set.flatMap(existing ->
                ForeignScripts.addedTo(existing.getSpec().getTemplate().getSpec(), cluster, pool));
        if (foreign.isPresent()) {
            return Optional.of(refused(foreign.get()));
        }
        Optional<Pod> current = pod("").filter(pod -> isUsable(pod, wanted));
        if (result.filter(Result::needsControl).isPresent()) {
            current.ifPresent(needed::add);
            return Optional.of(control());
        }
        return Optional.of(current.isPresent() ? withPod(current.get()) : withoutPod(pod("").isPresent()));
    }

    /** The refusal is stored, so that it also holds while the nodes are down or hibernated. */
    private Trial refused(String message) {
        Result refusal = Result.withoutPod(wanted, State.Failed, message, now);
        return trial(
                refusal,
                knownFailure().isPresent()
                        ? Optional.empty()
                        : Optional.of(new Step.Finish(withRunningRevisions().with(refusal))));
    }

    private TrialControlRule controlRule(Failure failure) {
        return new TrialControlRule(
                failure, cluster, pool, set.orElseThrow().getSpec().getTemplate());
    }

    private Trial control() {
        Optional<Pod> pod =
                pod(TrialPod.CONTROL).filter(found -> isUsable(found, Observation.revisionOf(set.orElseThrow())));
        Optional<TrialVerdict> verdict =
                pod.map(found -> TrialVerdict.of(found, seen, now)).filter(found -> found.state() != State.Running);
        if (verdict.isPresent()) {
            TrialControlRule rule = controlRule(record.last().failure());
            TrialRecord after = record.afterControl(
                    verdict.get().state() == State.Passed
                            ? rule.afterStart()
                            : verdict.get().unexplained().flatMap(rule::after));
            return trial(after.last(), Optional.of(new Step.Finish(after)));
        }
        pod.ifPresent(needed::add);
        return new Trial(
                pool,
                State.Running,
                record.last().content().withCause(CONTROLLING::concat),
                keepsTemplate(),
                pod(TrialPod.CONTROL).isEmpty() ? Optional.of(new Step.Control(record)) : Optional.empty(),
                pod.stream().flatMap(TrialVerdict::deadlines).toList());
    }

    private Optional<Pod> pod(String suffix) {
        return seen.trialPods().stream()
                .filter(trial -> trial.getMetadata().getName().equals(podName() + suffix))
                .findFirst();
    }

    private Trial withPod(Pod pod) {
        TrialVerdict verdict = TrialVerdict.of(pod, seen, now);
        Optional<Result> failure = result.filter(Result::hasFailedInPod);
        boolean isRecorded = failure.filter(
                        last -> last.pod().equals(pod.getMetadata().getUid()))
                .isPresent();
        if (isRecorded && verdict.state() != State.Passed) {
            if ((verdict.state() == State.Running || verdict.staysUseful())
                    && now.isBefore(failure.get().time().plus(KEPT))) {
                needed.add(pod);
            }
            return trial(failure.get(), Optional.of(new Step.Reconsider(record)));
        }
        if (verdict.state() == State.Running) {
            needed.add(pod);
            // A failure is reported until its repetition has passed.
            return new Trial(
                    pool,
                    failure.isPresent() ? State.Failed : State.Running,
                    failure.map(Result::content).orElse(verdict.content()),
                    keepsTemplate(),
                    Optional.empty(),
                    TrialVerdict.deadlines(pod).toList());
        }
        if (verdict.staysUseful()) {
            needed.add(pod);
        }
        Optional<Failure> controlled = failure.map(Result::failure);
        boolean needsControl = controlled.isEmpty()
                && keepsTemplate()
                && verdict.unexplained().isPresent()
                && !controlRule(verdict.unexplained().get()).refusesNewSetting()
                && withRunningRevisions().started().contains(Observation.revisionOf(set.orElseThrow()));
        Result found = new Result(
                wanted,
                verdict.state(),
                verdict.content().withoutRemedies().text(),
                verdict.content().remedies(),
                Timestamps.text(now),
                pod.getMetadata().getUid(),
                Labels.annotation(pod, Labels.TRIAL_INPUTS).orElse(""),
                needsControl,
                needsControl ? verdict.unexplained().orElseThrow() : controlled.orElse(null));
        TrialRecord after = withRunningRevisions().with(found);
        return trial(after.last(), Optional.of(new Step.Finish(after)));
    }

    /** @param nameIsTaken whether an earlier trial pod of the pool still exists */
    private Trial withoutPod(boolean nameIsTaken) {
        boolean needsPod = !onlyRestartIsTriggered();
        Optional<Step> start = nameIsTaken || set.isEmpty()
                ? Optional.empty()
                : Optional.of(new Step.Start(withRunningRevisions(), needsPod, result.isEmpty(), now));
        if (result.isEmpty() || (result.get().pod().isEmpty() && isOfEarlierAttempt())) {
            String message = nameIsTaken
                    ? "the earlier trial pod " + podName() + " is being deleted"
                    : "the operator checks that Kubernetes admits the changed pods";
            return new Trial(pool, State.Running, message, keepsTemplate(), start, List.of());
        }
        boolean isDue = result.get().pod().isEmpty()
                || !now.isBefore(result.get().time().plus(REPEATED));
        if (isOfEarlierAttempt()) {
            Step check = isDue ? new Step.Forget(record) : new Step.Reconsider(record);
            return new Trial(pool, State.Running, RECONSIDERING, keepsTemplate(), Optional.of(check), List.of(now));
        }
        return trial(result.get(), isDue ? start : Optional.of(new Step.Reconsider(record)));
    }

    /**
     * A failure stays stored after a revert, and its cause may be gone when the change comes again. It is reported only
     * after a new check.
     */
    private boolean isOfEarlierAttempt() {
        ElasticClusterStatus status = cluster.getStatus();
        if (status == null) {
            return false;
        }
        boolean isCurrent = Objects.equals(
                status.observedGeneration(), cluster.getMetadata().getGeneration());
        return status.trials().stream()
                .noneMatch(reported ->
                        pool.name().equals(reported.pool()) && (isCurrent || reported.state() == State.Failed));
    }

    private Trial trial(Result last, Optional<Step> step) {
        if (last.needsControl()) {
            return new Trial(
                    pool,
                    State.Running,
                    last.content().withCause(CONTROLLING::concat),
                    keepsTemplate(),
                    step,
                    List.of(now.plusSeconds(1)));
        }
        if (last.state() == State.Skipped && isRequired()) {
            Message failure = unknownImage
                    .map(image -> TrialMessages.untried(image, cluster.getSpec(), last.content()))
                    .orElse(last.content().withCause("spec.update.trial is Required, but "::concat));
            return new Trial(pool, State.Failed, failure, keepsTemplate(), step, List.of());
        }
        return new Trial(pool, last.state(), last.content(), keepsTemplate(), step, List.of());
    }

    private String podName() {
        return Names.trialPod(cluster.getMetadata().getName(), pool.name());
    }

    private boolean isUsable(Pod pod, String revision) {
        return !TrialVerdict.wasDisplaced(pod)
                && pod.getMetadata().getDeletionTimestamp() == null
                && Ownership.by(cluster, pod)
                && Observation.revisionOf(pod).equals(revision);
    }

    /** A node whose pod is gone or is being deleted gets the template that its StatefulSet has. */
    private boolean isOutdated(NodeView node) {
        return !node.pod()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .map(Observation::revisionOf)
                .or(() -> set.map(Observation::revisionOf))
                .orElse(wanted)
                .equals(wanted);
    }

    /**
     * Whether a node may need the changed template to come back. One that only moves to another host does not.
     */
    private boolean isDown(NodeView node) {
        if (!node.idle() || !isOutdated(node)) {
            return false;
        }
        if (node.fails()) {
            return true;
        }
        if (node.pod().isEmpty()) {
            return false;
        }
        return switch (node.condition().state()) {
            case Scheduling -> !node.condition().message().isEmpty();
            case Starting -> StuckPods.isStuck(node.pod().get(), now);
            case Joining, Unready, Failing -> true;
            case Absent, Member, Leaving -> false;
        };
    }

    private boolean keepsTemplate() {
        return set.filter(existing -> !Observation.revisionOf(existing).equals(wanted))
                .isPresent();
    }

    private List<Pod> readyPods() {
        return nodes.stream()
                .flatMap(node -> node.pod().stream())
                .filter(pod -> NodeCondition.of(pod).state() == NodeCondition.State.Member)
                .toList();
    }

    private List<String> runningRevisions() {
        return readyPods().stream().map(Observation::revisionOf).distinct().toList();
    }

    /** With them in the record, a later revert needs no trial. */
    private TrialRecord withRunningRevisions() {
        return record.withStarted(runningRevisions());
    }

    /** Whether a node has joined with a template that differs only in this field. */
    private boolean onlyRestartIsTriggered() {
        return nodes.stream()
                .filter(node -> node.pod().filter(NodeCondition::hasBeenReady).isPresent() && !node.fails())
                .map(NodeView::changes)
                .anyMatch(changes ->
                        changes.size() == 1 && changes.getFirst().path().equals(RESTART_TRIGGER));
    }
}
