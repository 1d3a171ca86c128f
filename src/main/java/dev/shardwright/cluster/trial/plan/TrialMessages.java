package dev.shardwright.cluster.trial.plan;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.Reason;
import dev.shardwright.api.TrialPolicy;
import dev.shardwright.api.TrialStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.ImageName;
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
            + " Secret or ConfigMap of the pods changes.";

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
        String risk = trials.withUnknownImage().isEmpty()
                ? "that a node stays down"
                : "of an upgrade without a snapshot, which cannot be undone";
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        ConditionReason.TrialFailed,
                        Message.join("; ", causes)
                                .withAdvice(CONSEQUENCE)
                                .withAdvice("To go on without it, at the risk " + risk
                                        + ", set spec.update.trial: Never")));
    }

    /** Why an image of unknown version waits although its trial was only skipped. */
    static Message untried(String image, ElasticClusterSpec spec, Message skipped) {
        return skipped.withCause(why -> needsTrial(image) + ", but " + why)
                .withAdvice("If the hosts are full, make room for the trial pod")
                .withAdvice(spec.update().trial() == TrialPolicy.Required ? "" : showVersion(image, spec));
    }

    /** Why a new pool is not created with an image of unknown version. */
    static Message untriable(String image, ElasticClusterSpec spec) {
        return Message.of(
                        needsTrial(image) + ", but no existing pool gets this image, and a new one cannot try it",
                        "First change the image of an existing pool, and add or rename pools afterwards")
                .withAdvice(showVersion(image, spec));
    }

    private static String needsTrial(String image) {
        return "only a trial shows which version of Elasticsearch " + image + " has";
    }

    private static String showVersion(String image, ElasticClusterSpec spec) {
        ImageName name = ImageName.of(image);
        return "If the image has Elasticsearch " + spec.version()
                + ", you can instead use a tag that shows this, such as "
                + name.repository() + ":" + (name.tag().isEmpty() ? "" : name.tag() + "-") + spec.version()
                + ". If it has a later version, set spec.version to that";
    }

    /** The messages of the events for trials that were skipped since the earlier status. */
    public static List<String> skipped(List<TrialStatus> before, List<TrialStatus> after) {
        return after.stream()
                .filter(trial -> trial.state() == TrialStatus.State.Skipped && !before.contains(trial))
                .map(trial -> "the nodes of pool " + trial.pool() + " restart without a trial: " + trial.message())
                .toList();
    }
}
