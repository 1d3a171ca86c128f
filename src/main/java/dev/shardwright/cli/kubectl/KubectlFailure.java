package dev.shardwright.cli.kubectl;

import dev.shardwright.cli.terminal.CommandFailure;
import java.io.Serial;

/** kubectl has ended with an error. The message is what it has printed. */
public final class KubectlFailure extends CommandFailure {
    @Serial
    private static final long serialVersionUID = 1;

    KubectlFailure(String errors) {
        super(errors.strip());
    }

    boolean isOfLogin() {
        return getMessage().contains("getting credentials") || getMessage().contains("You must be logged in");
    }

    public boolean isForbidden() {
        return getMessage().contains("(Forbidden)");
    }
}
