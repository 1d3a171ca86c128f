package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a {@link StatusCheck} has found.
 *
 * @param reason a reason of Stalled; its status says whether a user must act
 * @param subject names of what it is about, separated by commas; {@link #CLUSTER} for the whole cluster
 * @param deadline when it begins to count. Until then, it may end by itself
 * @param message the cause first, then what to do
 */
record Finding(ConditionReason reason, String subject, Instant deadline, Message message) {

    static final String CLUSTER = "";

    /** The deadline of a finding that counts at once. */
    static final Instant AT_ONCE = Instant.EPOCH;

    Finding(ConditionReason reason, String subject, Instant deadline, String message) {
        this(reason, subject, deadline, Message.of(message));
    }

    static Finding now(ConditionReason reason, String subject, String message) {
        return now(reason, subject, Message.of(message));
    }

    static Finding now(ConditionReason reason, String subject, Message message) {
        return new Finding(reason, subject, AT_ONCE, message);
    }

    static Stream<Finding> of(Optional<Problem> problem) {
        return problem.stream().map(found -> now(found.reason(), CLUSTER, found.content()));
    }

    static Stream<Finding> advice(Stream<Message> messages) {
        return messages.map(message -> now(ConditionReason.ActionRecommended, CLUSTER, message));
    }

    static Stream<Finding> advice(String message) {
        return advice(Stream.of(Message.of(message)));
    }

    /** One finding for all nodes whose deadline has passed, and one for each later deadline. A node without one has none. */
    static Stream<Finding> ofNodes(
            ReconcileResult report,
            ConditionReason reason,
            Function<NodePlan, Optional<Instant>> deadline,
            Function<List<NodePlan>, Message> message) {
        Map<Instant, List<NodePlan>> groups = new TreeMap<>();
        for (NodePlan node : report.plan().nodes()) {
            deadline.apply(node)
                    .map(at -> report.now().isBefore(at) ? at : AT_ONCE)
                    .ifPresent(at ->
                            groups.computeIfAbsent(at, any -> new ArrayList<>()).add(node));
        }
        return groups.entrySet().stream()
                .map(group -> new Finding(
                        reason,
                        group.getValue().stream().map(NodePlan::node).collect(Collectors.joining(",")),
                        group.getKey(),
                        message.apply(group.getValue())));
    }

    List<String> subjects() {
        return List.of(subject.split(",", -1));
    }

    /** Whether a user must act. */
    boolean stalls() {
        return reason.status().equals("True");
    }
}
