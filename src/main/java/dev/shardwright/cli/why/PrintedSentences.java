package dev.shardwright.cli.why;

import java.util.List;
import java.util.regex.Pattern;

/** Keeps a screen from repeating itself: the operator puts one message into the verdict, conditions, findings, the plan and an event. */
final class PrintedSentences {
    private static final Pattern AFTER_SENTENCE = Pattern.compile("(?<=[.;] )");

    private final StringBuilder printed = new StringBuilder();

    void add(String text) {
        printed.append(' ').append(text).append(". ");
    }

    boolean contains(String text) {
        return printed.indexOf(text) >= 0;
    }

    /** The sentences of a text that were not printed yet. */
    String rest(String text) {
        StringBuilder rest = new StringBuilder();
        for (String sentence : AFTER_SENTENCE.splitAsStream(text + ". ").toList()) {
            String words = sentence.substring(0, sentence.length() - 2).replaceFirst("^red: ", "");
            if (!words.isEmpty() && !contains(" " + words + ". ") && !contains(" " + words + "; ")) {
                rest.append(sentence);
            }
        }
        return rest.substring(0, Math.max(0, rest.length() - 2));
    }

    /** The same, and from now on they count as printed. */
    String take(String text) {
        String rest = rest(text);
        add(text);
        return rest;
    }

    /** The verdict shortens a long message. Returns its cause with the whole one of these. */
    static String whole(String shortened, List<String> messages) {
        int gap = shortened.indexOf(" …");
        for (String message : messages) {
            int start = shortened.indexOf(message.substring(0, Math.min(60, message.length())));
            if (start >= 0 && start < gap && message.startsWith(shortened.substring(start, gap))) {
                return shortened.substring(0, start) + message;
            }
        }
        return shortened;
    }

    /** Leaves out the pointer to the findings, which follow on the screen. */
    static String withoutPointer(String text) {
        return text.replaceFirst("\\. More in status\\.findings: [A-Za-z, ]+", "");
    }

    /** Leaves out the advice of a healthy cluster, which follows on the screen. */
    static String withoutAdvice(String cause) {
        return cause.replaceFirst("(?s)\\. Advice: .*", "");
    }

    /** Whether a text ends a sentence with these words. */
    static boolean has(String text, String words) {
        return (text + ".").contains(words + ".");
    }
}
