package dev.shardwright.base.elasticsearch.index;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Where ILM stands with an index. A snapshot has this state, and a restore brings it back, also without the policy.
 *
 * @param policy the policy of its present phase
 * @param since when it entered this step
 * @param ageFrom its creation or rollover, from which the policy counts its age
 * @param result the name that ILM has chosen for the shrunk or downsampled index
 */
public record PolicyState(
        Optional<String> policy,
        String action,
        String step,
        Optional<Instant> since,
        Optional<Instant> ageFrom,
        String phase,
        Optional<String> failedStep,
        Optional<String> result) {
    public static final String POLICY = "index.lifecycle.name";
    public static final String ROLLOVER_ALIAS = "index.lifecycle.rollover_alias";

    /** Lets ILM pass its rollover action. Without it, ILM fails for an index that is not the write index. */
    public static final String ROLLED_OVER = "index.lifecycle.indexing_complete";

    /** The time in milliseconds from which ILM and the lifecycle of a data stream count the age of an index. */
    public static final String AGE_FROM = "index.lifecycle.origination_date";

    /** The settings that an index loses with its state. */
    public static final List<String> REMOVED_WITH_STATE = List.of(POLICY, ROLLOVER_ALIAS, ROLLED_OVER);

    /** A state in the phase hot, without a failed step and without another index. */
    public PolicyState(
            Optional<String> policy, String action, String step, Optional<Instant> since, Optional<Instant> ageFrom) {
        this(policy, action, step, since, ageFrom, "hot", Optional.empty(), Optional.empty());
    }

    /** The step that ILM must complete next. */
    public String unfinishedStep() {
        return hasFailed() ? failedStep.orElse(step) : step;
    }

    public boolean isAtRollover() {
        return action.equals("rollover");
    }

    public boolean hasFailed() {
        return step.equals("ERROR");
    }
}
