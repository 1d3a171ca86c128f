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
        String message) {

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
