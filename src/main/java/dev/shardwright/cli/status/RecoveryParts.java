package dev.shardwright.cli.status;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.cli.terminal.Printable;
import java.util.Objects;

/** Prints a list of a recovery point, which names only its first parts. */
public final class RecoveryParts {
    private RecoveryParts() {}

    public static String text(RecoveryPoint.Parts parts) {
        return Printable.message(String.join(", ", parts.names()))
                + (unnamed(parts) > 0 ? " and " + unnamed(parts) + " more" : "");
    }

    private static int unnamed(RecoveryPoint.Parts parts) {
        return Objects.requireNonNullElse(parts.count(), 0) - parts.names().size();
    }
}
