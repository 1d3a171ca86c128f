package dev.shardwright.cluster.plan.context;

import dev.shardwright.api.NodePool;
import dev.shardwright.api.TrialStatus;
import dev.shardwright.api.TrialStatus.State;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.trial.resources.TrialRecord;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The trials of the changed pod templates of a cluster.
 *
 * @param all one for each pool whose running nodes would stop for a template that has not run before
 * @param obsolete the trial pods to delete, after the results were recorded
 * @param withUnknownImage the pools, also new ones, that wait until a trial has shown the version of their image
 */
public record Trials(List<Trial> all, List<Pod> obsolete, Set<String> withUnknownImage) {
    public static final Trials NONE = new Trials(List.of(), List.of());

    public Trials(List<Trial> all, List<Pod> obsolete) {
        this(all, obsolete, Set.of());
    }

    /**
     * The trial of one pool.
     *
     * @param content what it waits for, or why it has ended so; empty if the template has passed without a trial pod
     * @param keepsTemplate whether the StatefulSet keeps its template and its size while any trial has not passed, so
     *     that an evicted node starts again
     * @param deadlines the times at which the same observation leads to another state or step
     */
    public record Trial(
            NodePool pool,
            State state,
            Message content,
            boolean keepsTemplate,
            Optional<Step> step,
            List<Instant> deadlines) {

        public Trial(
                NodePool pool,
                State state,
                String message,
                boolean keepsTemplate,
                Optional<Step> step,
                List<Instant> deadlines) {
            this(pool, state, Message.of(message), keepsTemplate, step, deadlines);
        }

        /** The whole text. A status needs the content. */
        public String message() {
            return content.text();
        }

        /** False if only admission is checked. */
        public boolean hasPod() {
            return !(step.orElse(null) instanceof Step.Start start) || start.needsPod();
        }
    }

    /** What to do next for a trial. Each step has the record that the StatefulSet gets or that it starts from. */
    public sealed interface Step {
        /**
         * Checks that Kubernetes admits the nodes, and then creates the trial pod if one is needed.
         *
         * @param isFirst whether this template has no stored result
         */
        public record Start(TrialRecord before, boolean needsPod, boolean isFirst, Instant at) implements Step {}

        /** Creates a trial pod from the template that the StatefulSet has. */
        public record Control(TrialRecord before) implements Step {}

        /** Stores the result. */
        public record Finish(TrialRecord after) implements Step {}

        /** Forgets a failure, so that a new trial starts. */
        public record Forget(TrialRecord before) implements Step {}

        /** Forgets a failure if a Secret or a ConfigMap of the pod has changed since. */
        public record Reconsider(TrialRecord before) implements Step {}
    }

    /** Whether running nodes may stop. */
    public boolean havePassed() {
        return all.stream().noneMatch(trial -> trial.state() == State.Running || trial.state() == State.Failed);
    }

    public List<Trial> in(State state) {
        return all.stream().filter(trial -> trial.state() == state).toList();
    }

    /** Whether the StatefulSet of a pool keeps its pod template and gets no more nodes. A new pool gets none. */
    public boolean holds(String pool) {
        return !havePassed()
                && (withUnknownImage.contains(pool)
                        || all.stream()
                                .anyMatch(trial -> trial.keepsTemplate()
                                        && trial.pool().name().equals(pool)));
    }

    /** Whether the nodes keep their secure settings. A StatefulSet that has the changed template needs the changed ones. */
    public boolean holdSecureSettings() {
        return !havePassed() && all.stream().allMatch(Trial::keepsTemplate);
    }

    /**
     * The pools whose first trial of this template is about to start. Their StatefulSets get a dry run, and the next
     * reconcile follows at once. A stored refusal is left out: its template has had that dry run, and its check can end
     * without a write, so reconciles would follow without a pause until the status is written.
     */
    public List<NodePool> starting() {
        return in(State.Running).stream()
                .filter(trial -> trial.step().orElse(null) instanceof Step.Start start && start.isFirst())
                .map(Trial::pool)
                .toList();
    }

    /**
     * Keeps only the deletion of pods, for a reconcile that does not apply the spec. A result that is not stored is
     * found again.
     */
    public Trials withoutSteps() {
        return new Trials(List.of(), obsolete);
    }

    /**
     * Like {@link #withoutSteps}, for a wait that ends by itself. A pod whose result is not stored yet stays, so that
     * its trial does not start again.
     */
    public Trials postponed() {
        List<String> unstored = all.stream()
                .flatMap(trial -> trial.step().stream())
                .filter(Step.Finish.class::isInstance)
                .map(finish -> ((Step.Finish) finish).after().last().pod())
                .toList();
        return new Trials(
                List.of(),
                obsolete.stream()
                        .filter(pod -> !unstored.contains(pod.getMetadata().getUid()))
                        .toList());
    }

    public List<TrialStatus> toStatus() {
        return all.stream()
                .filter(trial -> !trial.message().isEmpty())
                .map(trial -> new TrialStatus(trial.pool().name(), trial.state(), trial.message()))
                .toList();
    }
}
