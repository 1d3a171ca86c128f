package dev.shardwright.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.migration.access.MigrationClusters;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.plan.ReplacedIndexRule;
import dev.shardwright.migration.plan.check.ClusterNames;
import dev.shardwright.migration.plan.check.CopiedAliasesRule;
import dev.shardwright.snapshot.restore.plan.select.IndexRenaming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the aliases of both clusters for {@link CopiedAliasesRule}, and takes them off copies that are no longer needed. */
record MigrationAliases(MigrationContext context) {
    CopiedAliasesRule rule(SourceIndices source) {
        return new CopiedAliasesRule(
                context.migration(),
                source.copies(context.spec()),
                MigrationClusters.namesIn(context.clusters().source()),
                MigrationClusters.namesIn(context.clusters().target()));
    }

    /**
     * What the user must correct on the target; empty if there is nothing.
     *
     * @param own the indices of the target that this Migration has created
     */
    Optional<Message> conflict(SourceIndices source, Set<String> own) {
        CopiedAliasesRule rule = rule(source);
        return Stream.concat(rule.conflicts(own).stream(), rule.cutoverConflicts().stream())
                .findFirst();
    }

    /** An index of the source whose copy has other aliases, so that another round is needed; empty if there is none. */
    Optional<String> difference(SourceIndices source) {
        CopiedAliasesRule rule = rule(source);
        return rule.changedIndex(
                definitions(
                        context.clusters().source(),
                        rule.source(),
                        rule.copies().keySet()),
                definitions(
                        context.clusters().target(),
                        rule.target(),
                        Set.copyOf(rule.copies().values())));
    }

    /**
     * The definitions of the aliases of these indices and data streams. Not every server shows the aliases of a data
     * stream by its name, so they get empty definitions, and only their names are compared.
     */
    private static Map<String, Map<String, JsonNode>> definitions(
            TargetCluster cluster, ClusterNames names, Set<String> wanted) {
        List<String> indices = names.aliases().values().stream()
                .flatMap(Set::stream)
                .filter(wanted::contains)
                .distinct()
                .toList();
        Map<String, Map<String, JsonNode>> all = new TreeMap<>();
        if (!indices.isEmpty()) {
            all.putAll(cluster.require(api -> api.aliasDefinitions(indices)));
        }
        if (names.streams().stream().anyMatch(wanted::contains)) {
            cluster.ask(DataApi::aliases).stream()
                    .filter(alias -> names.streams().contains(alias.index()))
                    .forEach(alias -> all.computeIfAbsent(alias.index(), first -> new TreeMap<>())
                            .put(alias.alias(), JsonNodeFactory.instance.objectNode()));
        }
        return all;
    }

    /** Clears the way for the Restore of a snapshot that lacks these copies. */
    void giveUp(Set<String> removed) {
        if (!removed.isEmpty()) {
            deleteReplaced(context.source(), () -> removed);
        }
        detachRemoved(removed);
    }

    /**
     * Deletes the copies of indices that ILM has replaced on the source. The next round copies what has replaced them.
     *
     * @param copies the indices of the target that this Migration has created, and that no round is about to fill
     */
    void deleteReplaced(SourceIndices source, Supplier<Set<String>> copies) {
        IndexRenaming renamed =
                new IndexRenaming(Optional.ofNullable(context.spec().rename()));
        Set<String> replaced = ReplacedIndexRule.replaced(source.details()).stream()
                .map(renamed::of)
                .collect(Collectors.toCollection(TreeSet::new));
        if (replaced.isEmpty()) {
            return;
        }
        TargetCluster target = context.clusters().target();
        replaced.retainAll(copies.get());
        replaced.retainAll(MigrationClusters.namesIn(target).indices());
        replaced.forEach(index -> target.deleteIndex(index, "ILM has replaced its index on the source"));
    }

    /**
     * Takes the aliases off copies, once, and names them in the status. They are not deleted: the source may have lost
     * them by mistake.
     *
     * @param removed all copies whose index the source no longer has or selects, with their names on the target
     */
    void detachRemoved(Set<String> removed) {
        List<String> before = context.status().removedOnSource();
        if (removed.isEmpty() && before.isEmpty()) {
            return;
        }
        TargetCluster target = context.clusters().target();
        ClusterNames names = MigrationClusters.namesIn(target);
        List<AliasAction> actions = new ArrayList<>();
        names.aliases().forEach((alias, indices) -> indices.stream()
                .filter(index -> removed.contains(index) && !before.contains(index))
                .forEach(index -> actions.add(new AliasAction.Remove(alias, index))));
        if (!actions.isEmpty()) {
            target.require(api -> api.changeAliases(actions));
        }
        context.write(context.status().toBuilder()
                .removedOnSource(removed.stream().filter(names::has).sorted().toList())
                .build());
    }

    /** Hides the copies that {@link #detachRemoved} has named, so that no pattern of the application finds them. */
    void hideRemoved() {
        List<String> removed = context.status().removedOnSource();
        if (removed.isEmpty()) {
            return;
        }
        TargetCluster target = context.clusters().target();
        List<String> indices = removed.stream()
                .filter(MigrationClusters.namesIn(target).indices()::contains)
                .toList();
        if (!indices.isEmpty()) {
            target.require(api -> api.putSettingsOfAll(indices, Map.of("index.hidden", Optional.of("true"))));
        }
    }
}
