package dev.shardwright.cli.why;

import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.BundledFile;
import dev.shardwright.cli.terminal.ShellWords;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What to do for each reason, with the names of a resource filled in. Each text is given once. */
final class ReasonAdvice {
    private static final Pattern PLACEHOLDER = Pattern.compile("<[a-z]+>");

    /** Matches a command in the table of advice, which has each command between backticks. */
    private static final Pattern COMMAND = Pattern.compile("`([^`]*)`");

    private final String table = BundledFile.text("advice.txt");
    private final Set<String> given = new HashSet<>(Set.of("no action needed", "no action needed at once"));
    private final Map<String, String> names = new HashMap<>();
    private final ResourceName id;
    private final String options;

    ReasonAdvice(StoredResource resource, UserKubectl kubectl) {
        options = kubectl.options().isEmpty() ? "" : " " + ShellWords.of(kubectl.options());
        id = resource.id();
        name("name", id.name());
        name("namespace", resource.namespace());
        name("cluster", clusterInStatus(resource));
        name("cluster", resource.clusterName());
        name("repository", id.isCluster() ? null : resource.repositoryName());
    }

    private static String clusterInStatus(StoredResource resource) {
        return switch (resource.id().kind()) {
            case ElasticCluster -> resource.id().name();
            case ClusterContent -> resource.status(ClusterContentStatus.class).cluster();
            case IndexLifecycle -> resource.status(IndexLifecycleStatus.class).cluster();
            case Restore -> resource.status(RestoreStatus.class).cluster();
            case SnapshotRepository ->
                resource.status(SnapshotRepositoryStatus.class).cluster();
            default -> null;
        };
    }

    private void name(String placeholder, String value) {
        if (value != null && !value.isEmpty()) {
            names.put("<" + placeholder + ">", value);
        }
    }

    /**
     * Returns the advice for a reason, without the sentences whose command was printed, or lacks a name. Empty if
     * nothing is left.
     */
    String of(String condition, String reason, PrintedMessages printed) {
        String key = "advice|" + (id.isCluster() ? condition : id.kind()) + "|" + reason + "|";
        String help = table.lines()
                .filter(row -> row.startsWith(key))
                .findFirst()
                .orElse(key)
                .substring(key.length());
        if (!given.add(help)) {
            return "";
        }
        return Stream.of(help.split("\\. ", -1))
                .map(sentence -> PLACEHOLDER
                        .matcher(sentence)
                        .replaceAll(name -> Matcher.quoteReplacement(names.getOrDefault(name.group(), name.group()))))
                .filter(sentence -> COMMAND.matcher(sentence)
                        .results()
                        .map(command -> command.group(1))
                        .noneMatch(command -> PLACEHOLDER.matcher(command).find() || printed.contains(command)))
                .map(sentence -> COMMAND.matcher(sentence).replaceAll("$1" + Matcher.quoteReplacement(options)))
                .collect(Collectors.joining(". "));
    }
}
