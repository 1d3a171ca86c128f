package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The trial of the changed pod template of one pool. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TrialStatus(
        @JsonPropertyDescription("The name of the pool.") String pool,

        @JsonPropertyDescription("Running: no node stops yet. Passed: Elasticsearch has started in the trial pod."
                + " Failed: no node stops. Skipped: a trial is not possible, and the nodes restart without one.")
        State state,

        @JsonPropertyDescription("What the trial waits for, why it has failed, or why it was skipped.")
        String message) {

    /** How far a trial is. */
    public enum State {
        Running,
        Passed,
        Failed,
        Skipped
    }
}
