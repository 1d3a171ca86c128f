package dev.shardwright.cluster.plan.bootstrap;

import dev.shardwright.api.BootstrapStatus.State;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.List;
import java.util.Optional;

/**
 * The state of the cluster formation.
 *
 * @param rule the rule that decided
 * @param state the value for the status
 * @param reason the reason for the condition Bootstrapped
 * @param message the message for the condition
 * @param offer the names of the first master nodes for the bootstrap ConfigMap; empty if there must be none
 * @param uuid the cluster UUID, if known
 * @param problem the reason why the operator changes nothing; empty if there is none
 */
public record BootstrapDecision(
        BootstrapRule rule,
        State state,
        ConditionReason reason,
        String message,
        List<String> offer,
        Optional<String> uuid,
        Optional<Problem> problem) {

    static BootstrapDecision stop(BootstrapRule rule, ConditionReason reason, String message, Optional<String> uuid) {
        return new BootstrapDecision(
                rule,
                uuid.isPresent() ? State.Complete : State.Pending,
                ConditionReason.Stopped,
                message,
                List.of(),
                uuid,
                Optional.of(new Problem(reason, message)));
    }

    /** The cluster has not formed, and the operator waits. */
    static BootstrapDecision pending(BootstrapRule rule, ConditionReason reason, String message) {
        return new BootstrapDecision(
                rule, State.Pending, reason, message, List.of(), Optional.empty(), Optional.empty());
    }

    /** Whether no object may be created yet. */
    public boolean isOnHold() {
        return reason == ConditionReason.WaitingForDeletion;
    }

    /** Whether the cluster has formed and its UUID is recorded. */
    public boolean isOver() {
        return state == State.Complete && offer.isEmpty();
    }

    /** Whether the cluster has formed, but its UUID is not recorded yet: the next reconcile continues. */
    public boolean isBeingRecorded() {
        return state == State.Complete && !offer.isEmpty();
    }

    static BootstrapDecision form(BootstrapRule rule, List<String> names) {
        return new BootstrapDecision(
                rule,
                State.Forming,
                ConditionReason.Forming,
                "the first master nodes elect a master: " + String.join(", ", names),
                names,
                Optional.empty(),
                Optional.empty());
    }

    static BootstrapDecision complete(
            BootstrapRule rule, ConditionReason reason, String message, String uuid, List<String> stillOffered) {
        return new BootstrapDecision(
                rule, State.Complete, reason, message, stillOffered, Optional.of(uuid), Optional.empty());
    }
}
