package dev.shardwright.cluster.trial.resources;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.TrialStatus.State;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What is known about the templates of a pool. It is an annotation of the StatefulSet, so it outlasts the operator's
 * process, the status and the trial pod. If it is lost, a trial is repeated.
 *
 * @param started the revisions with which Elasticsearch has started, the oldest first
 * @param last the result of the last trial; null if there is none
 */
public record TrialRecord(List<String> started, Result last) {
    public static final TrialRecord EMPTY = new TrialRecord(List.of(), null);

    private static final int MOST_REVISIONS = 10;
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /**
     * The result of a trial.
     *
     * @param message the cause and the advice, without the remedies; empty if no trial pod was needed
     * @param remedies the commands that follow the message
     * @param at when the result was found
     * @param pod the UID of the trial pod; empty if Kubernetes would refuse the nodes, or if there was none
     * @param inputs the value of {@link Labels#TRIAL_INPUTS} on that pod
     * @param needsControl whether the running template must still be tried, to see whether the change is the cause
     * @param failure what that control is or was compared with; null if none was needed
     */
    public record Result(
            String revision,
            State state,
            String message,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Remedy> remedies,
            String at,
            String pod,
            String inputs,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean needsControl,
            @JsonInclude(JsonInclude.Include.NON_NULL) Failure failure) {
        public Result {
            message = Objects.toString(message, "");
            remedies = Objects.requireNonNullElse(remedies, List.of());
            pod = Objects.toString(pod, "");
            inputs = Objects.toString(inputs, "");
        }

        /** A result that no trial pod has shown. */
        public static Result withoutPod(String revision, State state, String message, Instant now) {
            return new Result(revision, state, message, List.of(), Timestamps.text(now), "", "", false, null);
        }

        /** Whether Elasticsearch did not start in a trial pod. */
        public boolean hasFailedInPod() {
            return state == State.Failed && !pod.isEmpty();
        }

        /** A copy of this result with the time at which it was found again. */
        Result confirmed(String time) {
            return new Result(revision, state, message, remedies, time, pod, inputs, false, failure);
        }

        public Message content() {
            return new Message(message, "", remedies);
        }

        public Instant time() {
            return Timestamps.parse(at).orElse(Instant.EPOCH);
        }
    }

    /**
     * How a trial pod has failed.
     *
     * @param container empty if the pod has failed as a whole
     * @param error the error in its log, without what differs between two pods; empty if there is none
     * @param paths those that the error names
     * @param ofConfiguration whether Elasticsearch has ended because of its settings, its options of Java or its memory
     */
    public record Failure(
            String container,
            int exitCode,
            String error,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> paths,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ofConfiguration) {
        public Failure {
            paths = Objects.requireNonNullElse(paths, List.of());
        }

        /** A failure in which no container has ended by itself. */
        public static Failure withoutExit(String container, String error) {
            return new Failure(container, -1, error, List.of(), false);
        }

        public boolean isLike(Failure other) {
            return container.equals(other.container) && exitCode == other.exitCode && error.equals(other.error);
        }
    }

    public TrialRecord {
        started = started == null
                ? List.of()
                : started.stream().filter(Objects::nonNull).toList();
    }

    /** The record of a StatefulSet; an empty one if it has none that can be read. */
    public static TrialRecord of(StatefulSet set) {
        Optional<String> text = Labels.annotation(set, Labels.TRIALS);
        try {
            return text.isEmpty()
                    ? EMPTY
                    : Objects.requireNonNullElse(JSON.readValue(text.get(), TrialRecord.class), EMPTY);
        } catch (JsonProcessingException e) {
            return EMPTY;
        }
    }

    /**
     * The result of the last trial, if that was of this revision. Earlier releases stored no failure for the control,
     * so such a trial is repeated.
     */
    @Legacy(upTo = "511e860a", partly = true)
    public Optional<Result> resultOf(String revision) {
        return Optional.ofNullable(last)
                .filter(result -> revision.equals(result.revision()))
                .filter(result -> !result.needsControl() || result.failure() != null)
                .filter(result -> result.state() != null && result.state() != State.Running);
    }

    /** A copy of this record with more revisions that are known to start. The oldest ones are dropped. */
    public TrialRecord withStarted(Collection<String> revisions) {
        List<String> all = new ArrayList<>(started);
        all.removeAll(revisions);
        all.addAll(revisions);
        return new TrialRecord(all.subList(Math.max(0, all.size() - MOST_REVISIONS), all.size()), last);
    }

    /** The record after a trial. One that could not be repeated does not end the failure of the same template. */
    public TrialRecord with(Result result) {
        Optional<Result> failure = resultOf(result.revision()).filter(Result::hasFailedInPod);
        if (result.state() == State.Skipped && failure.isPresent()) {
            return new TrialRecord(started, failure.get().confirmed(result.at()));
        }
        TrialRecord next = new TrialRecord(started, result);
        return result.state() == State.Passed ? next.withStarted(List.of(result.revision())) : next;
    }

    /**
     * The record after the running template was tried too, or could not be.
     *
     * @param doubt why the trial cannot judge the change; empty if the failure holds it
     */
    public TrialRecord afterControl(Optional<String> doubt) {
        if (doubt.isEmpty()) {
            return new TrialRecord(started, last.confirmed(last.at));
        }
        boolean quotesError = last.failure.ofConfiguration && !last.failure.error.isEmpty();
        String message = "the trial cannot judge the change, because " + doubt.get() + ". In the trial pod: "
                + (quotesError ? last.failure.error : last.message);
        return new TrialRecord(
                started,
                new Result(
                        last.revision,
                        State.Skipped,
                        message,
                        quotesError ? List.of() : last.remedies,
                        last.at,
                        last.pod,
                        last.inputs,
                        false,
                        null));
    }

    public TrialRecord withoutResult() {
        return new TrialRecord(started, null);
    }

    /** The value of the annotation. */
    public String text() {
        return JSON.valueToTree(this).toString();
    }
}
