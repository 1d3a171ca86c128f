package dev.shardwright.migration.plan.check;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.migration.plan.TargetRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the names that a copy by snapshots needs on the target, and that are not free there.
 *
 * @param copies the name on the target of each selected index and data stream
 */
public record TakenNamesRule(Migration migration, Map<String, String> copies, ClusterNames target) {
    /**
     * The most names in one command, because a longer one does not fit into a condition. The next check names the next
     * ones.
     */
    private static final int MOST_IN_COMMAND = 10;

    public void check(MigrationFindings findings) {
        Set<String> wanted = new TreeSet<>();
        List<String> twice =
                copies.values().stream().filter(name -> !wanted.add(name)).toList();
        if (!twice.isEmpty()) {
            findings.obstacle(
                    MigrationReason.InvalidSpec,
                    "spec.rename gives several indices the same name: " + ShortList.of(new TreeSet<>(twice))
                            + ". Use a pattern that keeps them apart");
        }
        taken("indices", "/", wanted.stream().filter(target.indices()::contains).toList(), findings);
        taken(
                "data streams",
                "/_data_stream/",
                wanted.stream().filter(target.streams()::contains).toList(),
                findings);
        List<String> aliases =
                wanted.stream().filter(target.aliases()::containsKey).toList();
        if (!aliases.isEmpty()) {
            findings.obstacle(
                    MigrationReason.IndexConflict,
                    "the target has aliases with the names of selected indices: " + ShortList.of(aliases)
                            + ". Exclude these in spec.indices, set spec.rename, or remove the aliases");
        }
    }

    private void taken(String sort, String path, List<String> names, MigrationFindings findings) {
        if (names.isEmpty()) {
            return;
        }
        String first = names.stream().limit(MOST_IN_COMMAND).map(UrlText::of).collect(Collectors.joining(","));
        findings.obstacle(
                MigrationReason.IndexConflict,
                Message.of(
                                "the target already has these " + sort + ": " + ShortList.of(names, MOST_IN_COMMAND),
                                "Exclude them in spec.indices, or set spec.rename")
                        .followedBy(TargetRequest.of(
                                migration,
                                "If they are the copies of an earlier attempt, and have no documents that the source lacks, delete them",
                                "DELETE",
                                path + first)));
    }
}
