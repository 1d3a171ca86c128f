package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cluster.handover.plan.HandoverProgress;
import dev.shardwright.cluster.plan.checks.FailedStep;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.Optional;

/** What the conditions of a cluster say while a handover blocks its writes. */
final class HandoverMessages {
    private HandoverMessages() {}

    static Optional<Message> ready(ReconcileResult report) {
        return report.blockingHandover().map(handover -> described(report, handover, handover.message()));
    }

    /** A step that needs a user. A change of the nodes that the block refuses counts too: removing the block would lose writes. */
    static Optional<Problem> problem(ReconcileResult report) {
        return report.blockingHandover().flatMap(handover -> {
            Optional<Message> why = handover.needsUser()
                    ? Optional.of(handover.message())
                    : FailedStep.current(report.seen(), report.plan())
                            .filter(failure -> failure.refusal().isPresent())
                            .map(failure -> Message.of(
                                    "its nodes cannot be changed meanwhile", "Revert the change of the spec"));
            return why.map(
                    message -> new Problem(ConditionReason.HandoverBlocked, described(report, handover, message)));
        });
    }

    private static Message described(ReconcileResult report, HandoverProgress handover, Message message) {
        Remedies remedies = Remedies.of(report.cluster());
        Stage stage = handover.status().stage();
        if (stage == Stage.GivingUp) {
            return message.withCause("the handover is being given up: "::concat);
        }
        if (stage == Stage.Done) {
            return message.withCause("the cluster was handed over to its standby: "::concat)
                    .withRemedy(remedies.plugin(
                            "To use this cluster again, only if the standby was not promoted",
                            "hand-over",
                            "--give-up"));
        }
        return message.withCause("the cluster is being handed over to its standby: "::concat)
                .withRemedy(
                        remedies.plugin("To give the handover up, and accept writes again", "hand-over", "--give-up"));
    }
}
