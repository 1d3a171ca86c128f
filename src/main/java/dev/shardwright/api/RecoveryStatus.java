package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Collection;
import java.util.List;

/** How a cluster that formed on empty volumes, with spec.restoreFrom or a writable repository, got its data. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RecoveryStatus(
        @JsonPropertyDescription(
                "Waiting or Restoring: the Services have no endpoints. Restored, StartedEmpty or Cancelled:"
                        + " spec.restoreFrom has no further effect on these volumes.")
        State state,

        @JsonPropertyDescription("Name of the Restore.") String restore,

        @JsonPropertyDescription("The progress and the time left, or the result.")
        String message,

        @JsonPropertyDescription("How many of its Restores have failed. After each, the snapshot is chosen anew.")
        Integer failedAttempts,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription(
                "What the recovery has paused: Lifecycles (ILM), Watches, and the rest by transient Settings."
                        + " After the recovery, the operator repeats its requests until this list is empty.")
        List<Paused> paused,

        @JsonPropertyDescription("Only for a cluster that has begun with spec.restoreFrom.follow.")
        StandbyStatus standby) {

    public RecoveryStatus {
        paused = Copies.of(paused);
    }

    public RecoveryStatus(State state, String restore, String message) {
        this(state, restore, message, null);
    }

    public RecoveryStatus(State state, String restore, String message, Integer failedAttempts) {
        this(state, restore, message, failedAttempts, List.of());
    }

    public RecoveryStatus(State state, String restore, String message, Integer failedAttempts, List<Paused> paused) {
        this(state, restore, message, failedAttempts, paused, null);
    }

    public RecoveryStatus withStandby(StandbyStatus other) {
        return new RecoveryStatus(state, restore, message, failedAttempts, paused, other);
    }

    public boolean isIn(StandbyStatus.Stage stage) {
        return standby != null && standby.stage() == stage;
    }

    public RecoveryStatus withMessage(String other) {
        return new RecoveryStatus(state, restore, other, failedAttempts, paused, standby);
    }

    public RecoveryStatus withPaused(Collection<Paused> left) {
        return new RecoveryStatus(
                state, restore, message, failedAttempts, left.stream().sorted().toList(), standby);
    }

    /** The parts of the pause during a recovery. */
    public enum Paused {
        Lifecycles,
        Watches,
        Settings
    }

    /** The steps of a recovery. */
    public enum State {
        Waiting,
        Restoring,
        Restored,
        StartedEmpty,
        Cancelled;

        public boolean isOpen() {
            return this == Waiting || this == Restoring;
        }
    }
}
