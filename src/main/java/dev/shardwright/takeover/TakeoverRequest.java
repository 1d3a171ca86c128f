package dev.shardwright.takeover;

import dev.shardwright.takeover.objects.CommandLines;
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
        Optional<String> source, Mode mode, boolean rollback, Duration patience, Choices choices, CommandLines commands) {
    TakeoverRequest inNamespace(String namespace) {
        return new TakeoverRequest(source, mode, rollback, patience, choices, commands.inNamespace(namespace));
    }

    /** Only a run writes. */
    public enum Mode {
        RUN,
        DRY_RUN,
        PRINT_RESOURCE
    }
}
