package dev.shardwright.snapshot.restore.replacing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.replace.ReturningAliasesRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The aliases of the snapshot while indices are replaced. Only a restore shows their filters, and no client may reach a
 * restored index before the swap. So each is parked under a hidden, reserved name, and the swap gives it its own name back.
 */
record ParkedAliases(TargetCluster cluster, Replacement replacement) {
    private static final String HIDDEN = "is_hidden";

    /**
     * What becomes of the parked aliases at the swap.
     *
     * @param aliases those that the swap adds to the restored indices
     * @param warnings about the others
     */
    record Returning(List<NewAlias> aliases, List<String> warnings) {}

    /** The record for a restore without aliases, after Elasticsearch has refused one. */
    static RestoreRecord givenUp(RestoreRecord record, ErrorResponse why) {
        return record.with(coverage -> coverage.aliases(new AliasPlan(false, Map.of(), Map.of())))
                .withWarning(ReturningAliasesRule.none("it has refused one: " + ErrorText.of(why)));
    }

    /**
     * Gives the aliases of the restored indices their hidden, reserved names. It runs directly after the start of the
     * restore, and can be repeated.
     */
    RestoreRecord park(RestoreRecord record) {
        if (record.aliases().filter(AliasPlan::requested).isEmpty()) {
            return record;
        }
        List<NewAlias> parked = new ArrayList<>();
        List<AliasAction> removals = new ArrayList<>();
        for (String index : replacement.targets().values()) {
            // The next step reports an index that is missing.
            if (cluster.ask(api -> api.aliasOptions(index))
                    instanceof Outcome.Accepted<Map<String, ObjectNode>>(var aliases)) {
                aliases.forEach((alias, options) -> {
                    if (!alias.startsWith(prefix())) {
                        removals.add(new AliasAction.Remove(alias, index));
                        parked.add(new NewAlias(
                                index,
                                prefix(options.path(HIDDEN).asBoolean()) + alias + CopyName.END,
                                options.deepCopy().put(HIDDEN, true)));
                    }
                });
            }
        }
        if (removals.isEmpty()) {
            return record;
        }
        Outcome<Done> added = cluster.ask(api -> api.swap(List.of(), parked));
        if (added instanceof Outcome.Refused<Done>(var why) && TemporaryRefusalRule.isTemporary(why)) {
            TargetCluster.accepted(added);
        }
        cluster.require(api -> api.changeAliases(removals));
        return added instanceof Outcome.Refused<Done>(var why)
                ? record.withWarning("These aliases of the snapshot do not come back: "
                        + ShortList.of(removals.stream().map(AliasAction::alias).toList(), 5) + " ("
                        + ErrorText.of(why) + ")")
                : record;
    }

    /** What becomes of the parked aliases in the cluster as it is now. */
    Returning returning() {
        Map<String, Collection<String>> byIndex = new TreeMap<>();
        List<NewAlias> all = new ArrayList<>();
        replacement.indices().forEach((source, existing) -> {
            List<NewAlias> own = parkedOn(replacement.temporaryName(source));
            byIndex.put(existing.name(), own.stream().map(NewAlias::alias).toList());
            all.addAll(own);
        });
        if (all.isEmpty()) {
            return new Returning(List.of(), List.of());
        }
        Set<String> taken = new HashSet<>();
        cluster.require(DataApi::listIndices).readable().forEach(index -> taken.add(index.name()));
        cluster.ask(DataApi::dataStreams).forEach(stream -> taken.add(stream.name()));
        ReturningAliasesRule rule = new ReturningAliasesRule(cluster.ask(DataApi::aliases), taken);
        return new Returning(
                all.stream().filter(alias -> rule.comesBack(alias.alias())).toList(), rule.warnings(byIndex));
    }

    /** Whether this alias only serves the replacement. */
    boolean isTemporary(String alias) {
        return alias.equals(replacement.alias()) || alias.startsWith(prefix());
    }

    private List<NewAlias> parkedOn(String index) {
        List<NewAlias> aliases = new ArrayList<>();
        cluster.require(api -> api.aliasOptions(index)).forEach((name, options) -> {
            boolean isHidden = name.startsWith(prefix(true));
            if (isHidden || name.startsWith(prefix(false))) {
                String alias = name.substring(prefix(isHidden).length(), name.length() - CopyName.END.length());
                aliases.add(new NewAlias(
                        index, alias, isHidden ? options : options.deepCopy().without(HIDDEN)));
            }
        });
        return aliases;
    }

    private String prefix() {
        return CopyName.REPLACE.prefix() + replacement.id() + ".";
    }

    private String prefix(boolean isHidden) {
        return prefix() + (isHidden ? "hidden." : "shown.");
    }
}
