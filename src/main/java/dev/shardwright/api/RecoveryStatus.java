package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** What spec.restoreFrom has done. */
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
        Integer failedAttempts) {

    public RecoveryStatus(State state, String restore, String message) {
        this(state, restore, message, null);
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
