package dev.shardwright.cli.why;

import dev.shardwright.api.RedIndices;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.Age;
import dev.shardwright.cli.terminal.Printable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of why for a red cluster: the ways back, and status.redIndices as a command that restores them. In that command, each
 * unusual character of a name is an escape, so a name means nothing to YAML or a shell.
 */
final class WaysBack {
    private static final String STEPS = """

            For red indices, take the first step that is possible. Later ones lose more (docs/runbooks/ClusterRed.md):
              1. Bring each missing node back with its volume. Nothing is lost.
              2. If a copy has failed to start, remove the cause, and send POST _cluster/reroute?retry_failed=true. Nothing is lost.
              3. If a node has a damaged copy, repair it: docs/repair-a-shard.md. The damaged part is lost.
              4. Restore the index in place. All writes to it since the snapshot are lost.
              5. Give the shard up. All its documents are lost.
            """;

    private final StoredResource cluster;
    private final UserKubectl kubectl;
    private final String prefix;
    private final List<String> lines = new ArrayList<>(List.of(STEPS));

    WaysBack(StoredResource cluster, UserKubectl kubectl) {
        this.cluster = cluster;
        this.kubectl = kubectl;
        prefix = cluster.id().name() + "-red-" + Age.stamp(Instant.now()) + "-";
    }

    String text() {
        RedIndices red = cluster.clusterStatus().redIndices();
        if (red == null) {
            lines.add(
                    "The status has no snapshot for step 4. To write the Restore yourself, see docs/restores.md#restore-a-damaged-index-in-place");
            return String.join("\n", lines);
        }
        Stream.concat(red.unsearched().stream(), red.warnings().stream())
                .map(Printable::line)
                .forEach(lines::add);
        if (red.message() != null) {
            lines.add("There is no Restore for step 4 now. " + Printable.line(red.message()) + ".");
        } else if (red.count() == null || red.count() == 0) {
            lines.add("Elasticsearch refuses no primary shard now, so there is nothing to restore.");
        } else {
            addChoice(red);
        }
        return String.join("\n", lines);
    }

    private void addChoice(RedIndices red) {
        lines.add("The operator has found these indices red at " + Printable.asciiName(red.observedAt()) + ".");
        int unlisted = red.count()
                - red.lacking().size()
                - red.restores().stream()
                        .mapToInt(source -> source.indices().size())
                        .sum();
        if (unlisted > 0) {
            lines.add(unlisted + " more red indices are not listed. When these are no longer red, run why again.");
        }
        StringBuilder manifests = new StringBuilder();
        for (int i = 0; i < red.restores().size(); i++) {
            describe(prefix + (i + 1), red.restores().get(i));
            manifests.append(manifest(prefix + (i + 1), red.restores().get(i)));
        }
        if (!manifests.isEmpty()) {
            lines.add("\nFor step 4, run this once. Then follow it with kubectl get esrestore -w\n");
            lines.add(kubectl.quoted(List.of("kubectl", "-n", cluster.namespace(), "create", "-f", "-")) + " <<'END'\n"
                    + manifests + "END\n");
        }
        if (!red.lacking().isEmpty()) {
            lines.add((red.unsearched().isEmpty() ? "No usable" : "It is not known whether a")
                    + " snapshot has these red indices. Step 5 can lose their documents for good:");
            red.lacking()
                    .forEach(index -> lines.add("  " + Printable.name(index.name())
                            + (index.note() == null ? "" : ": " + Printable.line(index.note()))));
        }
    }

    private void describe(String name, RedIndices.Source source) {
        lines.add("Restore " + name + " is from snapshot " + Printable.name(source.snapshot()) + " of "
                + Printable.asciiName(source.startedAt())
                + ". All later writes to its indices are lost, also in their healthy shards.");
        source.indices().stream()
                .filter(index -> index.note() != null)
                .forEach(index ->
                        lines.add("  For " + Printable.name(index.name()) + ", " + Printable.line(index.note())));
    }

    /**
     * Returns the manifest of the Restore for one snapshot. It is built as text, because it has comments for the person
     * who runs it, which no writer of YAML keeps.
     */
    private static String manifest(String name, RedIndices.Source source) {
        String indices = source.indices().stream()
                .filter(index -> index.feature() == null)
                .map(index -> "\n    - " + quoted(index.name()))
                .collect(Collectors.joining());
        String features = source.indices().stream()
                .map(RedIndices.Index::feature)
                .filter(Objects::nonNull)
                .distinct()
                .map(feature -> "    - " + quoted(feature)
                        + (feature.equals("security")
                                ? "  # users, roles and API keys: repeat each later revocation"
                                : "")
                        + "\n")
                .collect(Collectors.joining());
        return """
                ---
                # All writes to these indices since %s are lost.
                apiVersion: %s
                kind: Restore
                metadata: {name: %s}
                spec:
                  repositoryRef: {name: %s}
                  snapshot: %s
                  conflict: Overwrite
                  includeAliases: false  # the indices keep the aliases that they have now
                  lifecyclePolicies: Keep
                """.formatted(
                                Printable.asciiName(source.startedAt()),
                                OwnKind.API_VERSION,
                                name,
                                quoted(source.repository()),
                                quoted(source.snapshot()))
                + (Boolean.TRUE.equals(source.counted())
                        ? ""
                        : "  verification: None  # no Snapshot resource has the document counts\n")
                + "  indices:" + (indices.isEmpty() ? " [\"-*\"]" : indices) + "\n"
                + (features.isEmpty()
                        ? ""
                        : "  featureStates:  # all indices of each feature go back, also healthy ones\n" + features);
    }

    private static String quoted(String name) {
        return '"' + Printable.asciiName(name) + '"';
    }
}
