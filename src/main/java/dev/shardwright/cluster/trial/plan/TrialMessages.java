package dev.shardwright.cluster.trial.plan;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.TrialStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the condition Stalled and the events say about trials. */
public final class TrialMessages {
    /** The reason of the event for a pool whose nodes restart without a trial. */
    public static final Reason SKIPPED = () -> "TrialSkipped";

    private static final String CONSEQUENCE = "No node stops until the trial passes. It is repeated at least every "
            + TrialPlanner.REPEATED.toMinutes() + " minutes, and when the spec, or a"
            + " Secret or ConfigMap of the pods changes. To go on without it, at the risk that a node stays down, set spec.update.trial: Never";

    private TrialMessages() {}

    /** The causes of the failed trials. Pools with the same cause are named together. */
    public static Optional<Problem> failure(Trials trials) {
        Map<Message, List<String>> poolsByCause = new LinkedHashMap<>();
        for (Trials.Trial trial : trials.in(TrialStatus.State.Failed)) {
            poolsByCause
                    .computeIfAbsent(trial.content(), cause -> new ArrayList<>())
                    .add(trial.pool().name());
        }
        List<Message> causes = poolsByCause.entrySet().stream()
                .map(failed -> failed.getKey()
                        .withCause(cause -> (failed.getValue().size() == 1 ? "pool " : "pools ")
                                + String.join(", ", failed.getValue()) + ": " + cause))
                .toList();
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        ConditionReason.TrialFailed, Message.join("; ", causes).withAdvice(CONSEQUENCE)));
    }

    /** The messages of the events for trials that were skipped since the earlier status. */
    public static List<String> skipped(List<TrialStatus> before, List<TrialStatus> after) {
        return after.stream()
                .filter(trial -> trial.state() == TrialStatus.State.Skipped && !before.contains(trial))
                .map(trial -> "the nodes of pool " + trial.pool() + " restart without a trial: " + trial.message())
                .toList();
    }
}
