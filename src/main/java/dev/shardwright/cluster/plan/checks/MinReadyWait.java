package dev.shardwright.cluster.plan.checks;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.observation.ExitCause;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.WaitingCause;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.ReadyTime;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What the wait for update.minReadySeconds means for the whole cluster. */
public final class MinReadyWait {
    private MinReadyWait() {}

    /** When the next node restarts, if all changed nodes serve and no node can stop before. */
    public static Optional<Instant> end(List<NodePlan> nodes) {
        List<Optional<Instant>> ends = nodes.stream()
                .flatMap(node -> node.readyTime().stream())
                .map(ReadyTime::end)
                .toList();
        if (nodes.stream().noneMatch(node -> node.blockedBy().equals(Optional.of(NodeRule.MinReadyNotReached)))
                || nodes.stream().anyMatch(NodePlan::isAboutToStop)
                || ends.contains(Optional.<Instant>empty())) {
            return Optional.empty();
        }
        return ends.stream().flatMap(Optional::stream).max(Comparator.naturalOrder());
    }

    /** A changed node that starts and fails again and again. One that crashes can make the others lose their master. */
    public static Optional<Problem> problem(List<NodePlan> nodes) {
        return nodes.stream()
                .filter(node -> node.readyTime().filter(ReadyTime::keepsFailing).isPresent())
                .max(Comparator.comparing(node -> lastCrash(node).isPresent()))
                .map(node -> new Problem(ConditionReason.NodesFailing, describe(node)));
    }

    private static Message describe(NodePlan node) {
        ReadyTime time = node.readyTime().orElseThrow();
        String cause = node.node() + " has the change, and has failed " + time.interruptions()
                + " times to stay ready for "
                + time.required().toSeconds() + " s, so no further node gets it. If the change is the cause, revert or"
                + " correct it. To continue anyway, set update.minReadySeconds: 0";
        return lastCrash(node)
                .map(crash -> crash.withCause(why -> cause + ". The last crash: " + why))
                .or(() -> node.view().pod().map(pod -> Message.of(cause, WaitingCause.events(pod))))
                .orElse(Message.of(cause + ". It has no pod now"));
    }

    private static Optional<Message> lastCrash(NodePlan node) {
        Optional<Pod> pod = node.view().pod();
        return pod.flatMap(NodeCondition::elasticsearchStatus)
                .map(ContainerStatus::getLastState)
                .map(ContainerState::getTerminated)
                .map(ended -> new ExitCause(pod.orElseThrow(), Names.CONTAINER, ended).message());
    }
}
