package dev.shardwright.takeover;

import dev.shardwright.takeover.preflight.Choices;
import java.time.Duration;
import java.util.Optional;

/**
 * The command line of a takeover.
 *
 * @param source the name of the source, if the namespace has several
 * @param patience how long one wait may last
 */
public record TakeoverRequest(
        Optional<String> source, Mode mode, boolean rollback, Duration patience, Choices choices) {
    /** Only a run writes. */
    public enum Mode {
        RUN,
        DRY_RUN,
        PRINT_RESOURCE
    }
}
