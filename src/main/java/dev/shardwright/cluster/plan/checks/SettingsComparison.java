package dev.shardwright.cluster.plan.checks;

import dev.shardwright.base.elasticsearch.answer.PlainText;
import dev.shardwright.base.elasticsearch.cluster.DynamicSettings;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cluster.plan.checks.SpecComparison.Difference;
import dev.shardwright.cluster.resources.pod.UserSettings;
import dev.shardwright.cluster.resources.pod.UserSettings.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the settings that a user has written with those that are in force on one node. */
final class SettingsComparison {
    /** Elasticsearch hides some settings of other groups in its answer, so their absence shows nothing. */
    private static final Pattern NEVER_HIDDEN = Pattern.compile(
            "(action|bootstrap|cluster[.]routing|http|indices|logger|node|path|script|search|thread_pool)[.].*");

    /** Elasticsearch reports x.0 as the first entry of the list x. */
    private static final Pattern IN_A_LIST = Pattern.compile(".*[.][0-9]+");

    private static final int LONGEST_VALUE = 100;

    private SettingsComparison() {}

    /**
     * @param started the settings with which the node was started
     * @param overridden the persistent and transient settings that replace some of them
     */
    static List<Difference> of(
            UserSettings written, Map<String, String> started, Map<String, String> overridden, Remedies remedies) {
        List<Difference> differences = new ArrayList<>();
        for (Entry entry : written.entries()) {
            String actual = started.get(entry.name());
            String dynamic = overridden.get(entry.name());
            String asked =
                    entry.place() + " sets " + entry.name() + (entry.isLiteral() ? " to " + shown(entry.text()) : "");
            if (dynamic != null && !isSameInAnyCase(entry.name(), entry.isLiteral() ? entry.text() : actual, dynamic)) {
                differences.add(new Difference(
                        asked,
                        "it is " + shown(dynamic),
                        Message.of(
                                "A persistent or transient setting of the cluster overrides it",
                                DynamicSettings.removal(
                                        "Remove it from the spec, or from the cluster",
                                        List.of(entry.name()),
                                        remedies))));
            } else if (entry.isLiteral() && actual == null && isAlwaysReported(entry.name())) {
                differences.add(new Difference(
                        asked,
                        "it is not set",
                        "The image or the command of the container does not pass it to Elasticsearch"
                                + (entry.place().endsWith("config") ? "" : ". Move it to config")));
            } else if (entry.isLiteral() && actual != null && !isSame(entry.name(), entry.text(), actual)) {
                differences.add(replaced(asked, entry, actual, written));
            }
        }
        return differences;
    }

    /** A value that is not in the spec can come from a Secret, and readers of the status must not get it. */
    private static Difference replaced(String asked, Entry entry, String actual, UserSettings written) {
        Entry last = written.entries().stream()
                .filter(other -> other.name().equals(entry.name()))
                .toList()
                .getLast();
        if (!last.equals(entry)) {
            return new Difference(
                    asked,
                    last.isLiteral() && isSame(entry.name(), last.text(), actual)
                            ? "it is " + shown(actual)
                            : "it has another value",
                    "It is also set by " + last.place() + ". Remove one of the two");
        }
        return written.mayHaveMore()
                ? new Difference(
                        asked, "it has another value", "Remove it from the variables of envFrom, or of the image")
                : new Difference(
                        asked,
                        "it is " + shown(actual),
                        "The image, the command or an init container overrides it. Remove it there");
    }

    private static boolean isAlwaysReported(String name) {
        return NEVER_HIDDEN.matcher(name).matches() && !IN_A_LIST.matcher(name).matches();
    }

    /** Units and levels, such as 50MB and DEBUG, are the usual values of dynamic settings. */
    private static boolean isSameInAnyCase(String name, String one, String other) {
        return isSame(name, one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
    }

    private static boolean isSame(String name, String one, String other) {
        return parts(name, one).equals(parts(name, other));
    }

    /** Elasticsearch reports paths in their absolute and shortest form. */
    private static List<String> parts(String name, String value) {
        return Stream.of(value.replaceAll("^\\[|]$|\"", "").split(",", -1))
                .map(String::strip)
                .map(part -> name.startsWith("path.") ? absolute(part) : part)
                .toList();
    }

    private static String absolute(String path) {
        Deque<String> folders = new ArrayDeque<>();
        for (String folder : (path.startsWith("/") ? path : "/usr/share/elasticsearch/" + path).split("/", -1)) {
            if (folder.equals("..")) {
                folders.pollLast();
            } else if (!folder.isEmpty() && !folder.equals(".")) {
                folders.add(folder);
            }
        }
        return String.join("/", folders);
    }

    private static String shown(String value) {
        String line = PlainText.of(value);
        return line.length() <= LONGEST_VALUE ? line : line.substring(0, LONGEST_VALUE) + "…";
    }
}
