package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.StandbyStatus.Stage;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.Optional;

/** Reports a standby whose repository gets no new backup. That stops neither a refresh nor a promotion. */
public final class OverdueStandby {
    private OverdueStandby() {}

    public static Optional<Problem> problem(RecoveryRule recovery, RecoveryStatus status) {
        if (!status.isIn(Stage.Following)) {
            return Optional.empty();
        }
        return recovery.forStandby(AttemptKind.REFRESH)
                .choice()
                .filter(choice -> choice.overdueSince() != null)
                .map(choice -> new Problem(
                        ConditionReason.BackupOverdue,
                        Message.of(
                                "a new backup is overdue since " + choice.overdueSince()
                                        + ": two scheduled runs have not"
                                        + " arrived. The newest is snapshot " + choice.snapshot() + ", which began at "
                                        + choice.startedAt() + ", so a promotion would lose the writes since then",
                                "Check the backups of the first site, and that its repository and its schedule are the"
                                        + " same as here: docs/runbooks/StandbyBehind.md")));
    }
}
