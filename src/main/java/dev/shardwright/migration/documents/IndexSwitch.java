package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.documents.plan.NewIndexBody;
import dev.shardwright.migration.documents.plan.RoleRule;
import dev.shardwright.migration.documents.plan.WantedCopy;
import dev.shardwright.snapshot.restore.SwapRequests;
import dev.shardwright.snapshot.restore.plan.replace.SwapRule;
import dev.shardwright.snapshot.steps.CompleteSearches;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The requests with which a copy takes the place of its old index in the same cluster. Only the {@link CopyMarkers} show
 * how far this is, so each method can be repeated, also in a cluster that was recovered meanwhile.
 */
public record IndexSwitch(MigrationSpec spec, TargetCluster cluster, ClusterRoles roles, CompleteSearches searches) {
    public static String notOpen(String old) {
        return "Index " + old + " does not exist, or is closed. Open or restore it.";
    }

    /** Whether the aliases were moved. After {@link #finish}, only the status of the Migration shows that. */
    public boolean isSwitched() {
        return copy().filter(copy -> copy.aliases().has(CopyMarkers.switchedAlias(name())))
                .isPresent();
    }

    /** Why the index with the name of the copy may be neither filled nor deleted; empty if it may, or does not exist. */
    public Optional<String> conflict() {
        Optional<IndexDefinition> copy = copy();
        if (copy.isPresent() && !copy.get().settings().has(CopyMarkers.COPY_FROM)) {
            return Optional.of("Index " + name()
                    + " exists, and the operator has not created it for this copy. Choose another name.");
        }
        return copy.filter(found -> !found.aliases().isEmpty())
                .map(found -> "Index " + name() + " has the alias "
                        + found.aliases().fieldNames().next() + ", so clients may use it. Remove that alias.");
    }

    /** What would make the switch fail, or the requests after it; empty if nothing would. */
    public Optional<String> obstacle() {
        return conflict().or(this::missingPipeline).or(this::takenAlias).or(this::lostPrivileges);
    }

    private Optional<String> lostPrivileges() {
        return new RoleRule(old(), body()).obstacle(roles.read());
    }

    /**
     * The obstacle if the new index names an ingest pipeline that does not exist. Elasticsearch accepts the name of any
     * pipeline in the settings of an index.
     */
    private Optional<String> missingPipeline() {
        List<String> pipelines = body().pipelines();
        Set<String> existing = pipelines.isEmpty()
                ? Set.of()
                : cluster.require(DataApi::pipelines).keySet();
        return pipelines.stream()
                .filter(pipeline -> !existing.contains(pipeline))
                .findFirst()
                .map(pipeline -> "Index " + name() + " names the ingest pipeline " + pipeline
                        + ", which does not exist, so it would refuse"
                        + " all documents. Create it, or correct the setting.");
    }

    private Optional<String> takenAlias() {
        Set<String> names = new HashSet<>(all().keySet());
        cluster.ask(DataApi::dataStreams).forEach(stream -> names.add(stream.name()));
        return body().aliases()
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(alias -> !alias.equals(old()) && (names.contains(alias) || alias.equals(name())))
                .findFirst()
                .map(alias -> "The alias " + alias + " of index " + name()
                        + " has the name of an index or a data stream. Choose another name.");
    }

    /**
     * Why the switch must wait for a snapshot of either index; empty if none runs. A snapshot stores the documents of
     * its beginning, and the aliases of its end. So one that ran during the switch would have the aliases on an
     * unfinished copy.
     */
    public Optional<String> runningSnapshot() {
        return !requests().isInSnapshot(List.of(old(), name()))
                ? Optional.empty()
                : Optional.of(
                        "a snapshot of " + old() + " or " + name() + " is running, and the copy goes on after it");
    }

    /** Says on the old index that its write block is that of this copy. It comes before the block. */
    public void markBlock() {
        cluster.require(api -> api.putSettings(old(), Map.of(CopyMarkers.COPY_TO, Optional.of(name()))));
    }

    /** Removes the marker of {@link #markBlock} and the kept clone, when the old index accepts writes again. */
    public void unmarkBlock() {
        takeBack(all(), Map.of());
    }

    /**
     * Takes back what an attempt has left that the Migration does not know, as after a recovery: the write block, and an
     * unfinished copy.
     *
     * @param knownUuid that of the copy in the ledger
     */
    void takeBackEarlierAttempt(Optional<String> knownUuid) {
        Map<String, IndexDetails> all = all();
        IndexDetails copy = all.get(name());
        if (!all.containsKey(old()) || conflict().isPresent()) {
            return;
        }
        takeBack(all, Map.of(OriginalIndex.WRITE_BLOCK, Optional.empty()));
        if (copy != null && !knownUuid.equals(Optional.of(copy.uuid()))) {
            runningSnapshot().ifPresent(why -> {
                throw new WaitingException(MigrationReason.ClusterChanging, why);
            });
            cluster.deleteIndex(name(), "it is an unfinished copy of " + old() + ", which is copied again");
        }
    }

    private void takeBack(Map<String, IndexDetails> all, Map<String, Optional<String>> more) {
        searches().end();
        IndexDetails old = all.get(old());
        // An old index that is hidden and has no alias was replaced, and keeps its block.
        if (old == null
                || !old.settings().containsKey(CopyMarkers.COPY_TO)
                || (old.hidden() && old.aliases().isEmpty())) {
            return;
        }
        if (old.aliases().contains(patternAlias())) {
            cluster.require(api -> api.putSettings(old(), Map.of(CopyMarkers.HIDDEN, Optional.empty())));
            cluster.require(api -> api.changeAliases(List.of(new AliasAction.Remove(patternAlias(), old()))));
        }
        Map<String, Optional<String>> settings = new TreeMap<>(more);
        settings.put(CopyMarkers.COPY_TO, Optional.empty());
        cluster.require(api -> api.putSettings(old(), settings));
        if (all.containsKey(keptName(old))) {
            cluster.deleteIndex(keptName(old), "it is a clone of " + old() + ", which was not replaced");
        }
    }

    /**
     * Takes the pipelines off the copy, which has them after a switch that was not made. A final pipeline would change
     * the documents of the next round.
     */
    void removePipelines() {
        Map<String, Optional<String>> settings = new TreeMap<>();
        copy().ifPresent(copy -> WantedCopy.PIPELINES.stream()
                .filter(copy.settings()::has)
                .forEach(key -> settings.put(key, Optional.empty())));
        if (!settings.isEmpty()) {
            cluster.require(api -> api.putSettings(name(), settings));
        }
    }

    public boolean takesOldName() {
        return body().takesNameOf(old());
    }

    /** Clones the old index, unless it has a clone. Returns whether that has started, and has had the same writes. */
    public boolean keepOldDocuments() {
        Map<String, IndexDetails> all = all();
        IndexDetails old = requireOld(all);
        String kept = keptName(old);
        if (!all.containsKey(kept)) {
            requests().keep(old, kept);
        }
        if (!SwapRule.hasAllPrimaries(requests().shards(kept))) {
            return false;
        }
        Map<String, IndexOperations> counted = cluster.require(api -> api.operations(List.of(old(), kept)));
        if (counted.size() < 2 || counted.values().stream().anyMatch(index -> index.primaries() < old.shards())) {
            return false;
        }
        if (counted.get(old()).operations() != counted.get(kept).operations()) {
            cluster.deleteIndex(kept, "it is an outdated clone of " + old());
            return false;
        }
        return true;
    }

    private static String keptName(IndexDetails old) {
        // The end of a long name keeps the whole within the limit of Elasticsearch.
        return CopyName.KEPT.of(Digest.shortOf(old.uuid()), old.name().replaceFirst("^.*(.{50})$", "$1"));
    }

    /** Moves all aliases in one request. If the name of the old index becomes one, that request deletes the index. */
    public void moveAliases() {
        NewIndexBody body = body();
        Set<String> inUse =
                cluster.ask(DataApi::aliases).stream().map(AliasInfo::alias).collect(Collectors.toSet());
        Map<String, ObjectNode> ofOld = cluster.require(api -> api.aliasOptions(old()));
        List<NewAlias> added = new ArrayList<>();
        body.aliasesAtSwitch(Json.tree(ofOld), inUse)
                .forEach((alias, options) -> added.add(new NewAlias(name(), alias, options)));
        added.add(SwapRequests.alias(name(), CopyMarkers.switchedAlias(name()), true));
        if (ofOld.containsKey(patternAlias())) {
            added.add(SwapRequests.alias(name(), patternAlias(), false));
        }
        if (body.takesNameOf(old())) {
            requests()
                    .swap(
                            List.of(old()),
                            added,
                            "its name becomes an alias of " + name() + ", and a clone has its documents");
        } else {
            requests()
                    .require(
                            api -> api.moveAliases(old(), List.copyOf(ofOld.keySet()), added),
                            "the aliases could not be moved");
        }
    }

    /**
     * Lets patterns find the old index only through an alias, which moves with the others. No request hides one index
     * and shows another, so a pattern would otherwise find both, none, or the outdated one.
     */
    public void hideBehindPatternAlias() {
        if (requireOld(all()).hidden()) {
            return;
        }
        String failure = "index " + old() + " could not be hidden";
        requests()
                .require(api -> api.changeAliases(List.of(new AliasAction.Add(patternAlias(), old(), false))), failure);
        // With the marker, the ClusterContent shows the index again if this request arrives after a revert.
        requests()
                .require(
                        api -> api.putSettings(
                                old(),
                                Map.of(
                                        CopyMarkers.HIDDEN,
                                        Optional.of("true"),
                                        CopyMarkers.COPY_TO,
                                        Optional.of(name()))),
                        failure);
    }

    private String patternAlias() {
        return CopyMarkers.patternAlias(old());
    }

    private SwapRequests requests() {
        return new SwapRequests(cluster, "");
    }

    /** Shows the new index. The old one stays hidden, and loses its policy, which could delete it. */
    public void finish() {
        searches().end();
        Map<String, IndexDetails> all = all();
        IndexDetails copy = all.get(name());
        String marker = CopyMarkers.switchedAlias(name());
        if (copy == null || !copy.aliases().contains(marker)) {
            return;
        }
        IndexDetails old = all.get(old());
        if (copy.settings().containsKey(CopyMarkers.COPY_FROM)) {
            Map<String, Optional<String>> settings = body().afterSwitch();
            if (old != null) {
                if (old.settings().containsKey(PolicyState.POLICY)) {
                    cluster.require(api -> api.removePolicy(old()));
                }
                cluster.require(api -> api.putSettings(
                        old(),
                        Map.of(
                                CopyMarkers.HIDDEN,
                                Optional.of("true"),
                                OriginalIndex.WRITE_BLOCK,
                                Optional.of("true"),
                                CopyMarkers.COPY_TO,
                                Optional.of(name()))));
            }
            cluster.require(api -> api.putSettings(name(), settings));
        }
        List<AliasAction> removals = copy.aliases().stream()
                .filter(CopyMarkers::isMarker)
                .<AliasAction>map(alias -> new AliasAction.Remove(alias, name()))
                .toList();
        // A declared block can refuse this, and the markers then do no harm.
        cluster.ask(api -> api.changeAliases(removals));
    }

    private IndexDetails requireOld(Map<String, IndexDetails> all) {
        if (!all.containsKey(old())) {
            throw new WaitingException(MigrationReason.CannotCopy, notOpen(old()));
        }
        return all.get(old());
    }

    private NewIndexBody body() {
        return WantedCopies.newIndex(spec, cluster);
    }

    private Optional<IndexDefinition> copy() {
        Outcome<IndexDefinition> found = cluster.ask(api -> api.layoutApi().layout(name()));
        return found instanceof Outcome.Refused<IndexDefinition>(var why)
                        && why.type().equals("index_not_found_exception")
                ? Optional.empty()
                : Optional.of(TargetCluster.accepted(found));
    }

    private Map<String, IndexDetails> all() {
        return cluster.require(DataApi::listIndices).readable().stream()
                .collect(Collectors.toMap(IndexDetails::name, index -> index));
    }

    private String old() {
        return spec.indices().getFirst();
    }

    private String name() {
        return spec.newIndex().name();
    }
}
