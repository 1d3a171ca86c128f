package dev.shardwright.cli.kubectl;

import dev.shardwright.cli.terminal.Computer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Shows the user at a terminal what kubectl has printed before it waits, such as the question of a login. An error of
 * kubectl itself comes just before its end, and the command decides whether to show it.
 */
final class LoginPrompts {
    private static final int SECONDS_OF_A_WAIT = 1;

    private final Computer computer;
    private final StringBuilder text = new StringBuilder();
    private int shown;
    private boolean ended;

    LoginPrompts(Computer computer) {
        this.computer = computer;
    }

    synchronized void add(String part) {
        if (!ended) {
            text.append(part);
            int length = text.length();
            if (computer.hasKeyboard()) {
                CompletableFuture.delayedExecutor(SECONDS_OF_A_WAIT, TimeUnit.SECONDS)
                        .execute(() -> showUpTo(length));
            }
        }
    }

    private synchronized void showUpTo(int length) {
        if (!ended && length > shown) {
            computer.terminal().err().print(text.substring(shown, length));
            computer.terminal().err().flush();
            shown = length;
        }
    }

    /** Shows nothing more, because kubectl no longer waits. Returns what was not shown. */
    synchronized String end() {
        ended = true;
        return text.substring(shown);
    }
}
