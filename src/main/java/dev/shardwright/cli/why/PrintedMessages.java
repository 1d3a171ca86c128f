package dev.shardwright.cli.why;

import java.util.regex.Pattern;

/**
 * Keeps a screen from repeating itself: the operator puts one message into the verdict, conditions, findings, the plan and an event.
 * A message is left out only as a whole.
 */
final class PrintedMessages {
    private final StringBuilder printed = new StringBuilder();

    void add(String text) {
        printed.append(text).append('\n');
    }

    /** Only whole words count, so node-12 does not contain node-1. */
    boolean contains(String text) {
        return Pattern.compile("(?<![\\w-])" + Pattern.quote(text) + "(?![\\w-])")
                .matcher(printed)
                .find();
    }

    /** Returns the message, or an empty text if it was printed. From now on, it counts as printed. */
    String take(String message) {
        String shown = contains(message) ? "" : message;
        add(shown);
        return shown;
    }
}
