package dev.shardwright.api;

import dev.shardwright.api.content.ContentReason;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.lifecycle.LifecycleReason;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.user.UserReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The tables of condition reasons in docs/reasons.md, each between two markers. */
final class ReasonTables {
    static final Path PAGE = Path.of("docs/reasons.md");

    /** The order of the rows. */
    private static final List<String> STATUSES =
            List.of("True", "True or False", "False", "False or Unknown", "Unknown");

    private ReasonTables() {}

    /** The page with the current tables. */
    static String page() {
        String text = read();
        for (ConditionType type : ConditionType.values()) {
            if (type != ConditionType.CredentialsSound) {
                text = replace(text, type.name(), table(type));
            }
        }
        for (SnapshotReason.Of condition : SnapshotReason.Of.values()) {
            text = replace(text, "snapshots: " + condition, table(condition));
        }
        text = replace(text, "IndexLifecycle", tableOfLifecycles());
        text = replace(text, "ElasticUser", tableOfUsers());
        text = replace(text, "ClusterContent", tableOfContents());
        return replace(text, "Kibana", tableOfKibana());
    }

    private static String replace(String text, String mark, String table) {
        String begin = "<!-- reasons of " + mark + ": run make crds -->\n";
        int from = text.indexOf(begin) + begin.length();
        int to = text.indexOf("<!-- end -->", from);
        if (!text.contains(begin) || to < 0) {
            throw new IllegalStateException(PAGE + " has no place for the table: " + begin);
        }
        return text.substring(0, from) + table + text.substring(to);
    }

    private static String read() {
        try {
            return Files.readString(PAGE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String table(ConditionType type) {
        return "| " + type + " | reason | means | do |\n|---|---|---|---|\n"
                + Arrays.stream(ConditionReason.values())
                        .filter(reason -> reason.isOf(type))
                        .map(reason -> "| %s | `%s` | %s | %s |\n"
                                .formatted(reason.status(), reason, reason.meaning(), reason.help()))
                        .collect(Collectors.joining());
    }

    private static String tableOfUsers() {
        return "| Ready or event | reason | means | do |\n|---|---|---|---|\n"
                + Arrays.stream(UserReason.values())
                        .map(reason -> "| %s | `%s` | %s | %s |\n"
                                .formatted(reason.status(), reason, reason.meaning(), reason.help()))
                        .collect(Collectors.joining());
    }

    private static String tableOfKibana() {
        return "| Ready | reason | means | do |\n|---|---|---|---|\n"
                + Arrays.stream(KibanaReason.values())
                        .map(reason -> "| %s | `%s` | %s | %s |\n"
                                .formatted(reason.status(), reason, reason.meaning(), reason.help()))
                        .collect(Collectors.joining());
    }

    private static String tableOfLifecycles() {
        return "| Ready, kept or event | reason | means | do |\n|---|---|---|---|\n"
                + Arrays.stream(LifecycleReason.values())
                        .map(reason -> "| %s | `%s` | %s | %s |\n"
                                .formatted(reason.status(), reason, reason.meaning(), reason.help()))
                        .collect(Collectors.joining());
    }

    private static String tableOfContents() {
        return "| Ready, warning or event | reason | means | do |\n|---|---|---|---|\n"
                + Arrays.stream(ContentReason.values())
                        .map(reason -> "| %s | `%s` | %s | %s |\n"
                                .formatted(reason.status(), reason, reason.meaning(), reason.help()))
                        .collect(Collectors.joining());
    }

    private static String table(SnapshotReason.Of condition) {
        String title =
                switch (condition) {
                    case Repository, Schedule -> "Ready";
                    case Snapshot, Restore, Migration -> "Succeeded";
                    case Protected, Expired, SourceWritable, Event -> condition.name();
                };
        return "| " + title + " | reason | means | do |\n|---|---|---|---|\n"
                + Arrays.stream(SnapshotReason.values())
                        .flatMap(reason -> reason.text(condition).stream()
                                .map(text -> Map.entry(
                                        text.status(),
                                        "| %s | `%s` | %s | %s |\n"
                                                .formatted(text.status(), reason, text.meaning(), text.help()))))
                        .sorted(Comparator.comparing(row -> STATUSES.indexOf(row.getKey())))
                        .map(Map.Entry::getValue)
                        .collect(Collectors.joining());
    }
}
