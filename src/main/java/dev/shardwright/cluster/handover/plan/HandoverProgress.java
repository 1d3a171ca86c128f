package dev.shardwright.cluster.handover.plan;

import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.base.kubernetes.Message;
import java.util.List;
import java.util.Objects;

/**
 * The state of a handover after a step.
 *
 * @param needsUser whether it does not go on by itself
 */
public record HandoverProgress(HandoverStatus status, Message message, boolean needsUser) {
    private static final int LONGEST = 1000;

    public static HandoverProgress of(HandoverStatus status, Message message, boolean needsUser) {
        return new HandoverProgress(
                status.toBuilder()
                        .message(new Message(message.cause(), message.advice(), List.of()).text(LONGEST))
                        .build(),
                message,
                needsUser);
    }

    public static HandoverProgress of(HandoverStatus status, String message) {
        return of(status, Message.of(message), false);
    }

    public static HandoverProgress at(Stage stage, HandoverStatus status, String message) {
        return of(status.toBuilder().stage(stage).build(), message);
    }

    /** The state of a stored status, while no step has a newer result. */
    public static HandoverProgress stored(HandoverStatus status) {
        return new HandoverProgress(
                status,
                Message.of(Objects.requireNonNullElse(status.message(), "")),
                status.stage() == Stage.Done && status.snapshot() == null);
    }

    /** The status without its message: all that a step acts on. */
    public static HandoverStatus position(HandoverStatus status) {
        return status.toBuilder().message(null).build();
    }
}
