package dev.shardwright.snapshot.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.plan.DispensableRule;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.preflight.Comparison;
import dev.shardwright.snapshot.restore.plan.record.RecoveryChanges;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.DependentPipelines;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.verification.CarriedCounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Lets an attempt of a recovery go on after a fault of what the {@link DispensableRule} names, and records what is missing. */
record LeftOutData(RestoreRun at) {
    /** The record for another request. If the refusal names no hidden data, all of it is left out. */
    Optional<RestoreRecord> afterRefusal(RestoreRecord record, ErrorResponse why) {
        if (record.dispensable().isEmpty() || !DispensableRule.mayBeOfData(why)) {
            return Optional.empty();
        }
        String text = ErrorText.of(why);
        Set<String> named = DispensableRule.namedIn(text, record.dispensable());
        RestoreRecord next = record;
        for (String name : named.isEmpty() ? new TreeSet<>(record.dispensable().values()) : named) {
            next = without(
                    next,
                    indicesOf(next, name),
                    LeftOut.ofData(name, "Elasticsearch refused the restore with it: " + text));
        }
        Set<String> suspects = new TreeSet<>(record.targets().keySet());
        suspects.removeAll(next.targets().keySet());
        new RestoreEvidence(at, record).refusedPart(why, suspects);
        return Optional.of(next);
    }

    /** The hidden data of which a node has tried to restore a shard, and has failed. */
    static RestoreProgress failed(RestoreRecord record, RestoreProgress progress) {
        Set<String> failed = progress.failed();
        return progress.only(
                index -> failed.contains(index) && record.dispensable().containsKey(index));
    }

    RestoreRecord afterErrors(RestoreRecord record, RestoreProgress progress) {
        RestoreRecord next = record;
        for (String index : failed(record, progress).unfinished()) {
            RestoreProgress.ShardError error =
                    progress.only(index::equals).error().orElseThrow();
            if (DispensableRule.isForNextAttempt(
                    error.origin(), at.restore(), next.coverage().recovery())) {
                throw new FailedException(RestoreReason.RestoreFailed, error.explain());
            }
            new RestoreEvidence(at, record).unreadable(error.origin(), Set.of(index), error.text());
            next = withoutOwnerOf(next, index, "Elasticsearch could not restore " + error.text());
        }
        return next;
    }

    /** Leaves out a hidden index, with its whole data stream. */
    static RestoreRecord withoutOwnerOf(RestoreRecord record, String index, String why) {
        String name = record.dispensable().get(index);
        return name == null ? record : without(record, indicesOf(record, name), LeftOut.ofData(name, why));
    }

    /** Deletes the failed copies that the record has left out. They would keep the cluster red. */
    void deleteFailed(RestoreRecord record) {
        Set<String> names = new TreeSet<>(record.made().keySet());
        names.removeAll(record.targets().keySet());
        if (names.isEmpty()) {
            return;
        }
        RestoredIndices indices = new RestoredIndices(at.cluster());
        List<IndexDetails> failed =
                indices.read(names).stream().filter(record::hasMade).toList();
        try {
            indices.delete(failed, "the recovery goes on without it");
        } catch (WaitingException e) {
            if (e.reason() != ConnectionReason.Refused && e.reason() != ConnectionReason.Unauthorized) {
                throw e;
            }
        }
    }

    /** Adds what was deleted during the copy, and the pipelines that need something that is left out. */
    RestoreRecord afterCopy(RestoreRecord record, RestoreProgress progress) {
        Set<String> existing = progress.primaryShards().keySet();
        RestoreRecord next = record;
        for (Map.Entry<String, String> hidden : record.dispensable().entrySet()) {
            if (!existing.contains(hidden.getKey())) {
                next = without(
                        next,
                        Set.of(hidden.getKey()),
                        LeftOut.ofData(
                                hidden.getValue(), "index " + hidden.getKey() + " was deleted during the restore"));
            }
        }
        RecoveryChanges changes = next.coverage().recovery();
        for (Map.Entry<String, List<String>> feature : changes.features().entrySet()) {
            for (String index : feature.getValue()) {
                if (!existing.contains(index) && !DispensableRule.isReplaced(index, existing)) {
                    changes = changes.with(
                            new LeftOut(feature.getKey(), index, "it was deleted during the restore", List.of()));
                }
            }
        }
        Optional<Map<String, JsonNode>> all = at.cluster().attempt(DataApi::pipelines);
        return next.with(withPipelines(withMissingAliases(changes, all), all));
    }

    /**
     * A snapshot has the indices of its start, with the aliases of its end. So if an enrich policy ran in between, all shards
     * come back, and none of them has the alias that its pipelines read.
     */
    private RecoveryChanges withMissingAliases(RecoveryChanges before, Optional<Map<String, JsonNode>> pipelines) {
        List<LeftOut> known = before.leftOut().stream()
                .filter(part -> Features.ENRICH.equals(part.feature()))
                .toList();
        if (known.stream().anyMatch(part -> part.name() == null)) {
            return before;
        }
        if (pipelines.isEmpty()) {
            return before.features().containsKey(Features.ENRICH)
                    ? before.with(LeftOut.ofFeature(Features.ENRICH, "it is not known whether its pipelines work"))
                    : before;
        }
        Set<String> missing = new DependentPipelines(pipelines.get()).enrichAliases();
        if (!missing.isEmpty()) {
            at.cluster().ask(DataApi::aliases).forEach(alias -> missing.remove(alias.alias()));
        }
        known.forEach(part -> part.enrichPolicy().ifPresent(policy -> missing.remove(LeftOut.ENRICH_PREFIX + policy)));
        RecoveryChanges changes = before;
        for (String alias : missing) {
            changes = changes.with(new LeftOut(
                    Features.ENRICH,
                    alias,
                    "no index has this alias, as after a run of its policy during the snapshot",
                    List.of()));
        }
        return changes;
    }

    private static RecoveryChanges withPipelines(RecoveryChanges changes, Optional<Map<String, JsonNode>> all) {
        List<LeftOut> parts = new ArrayList<>();
        for (LeftOut part : changes.leftOut()) {
            List<String> pipelines = new DependentPipelines(all.orElse(Map.of())).of(part);
            boolean isHarmless =
                    all.isPresent() && pipelines.isEmpty() && part.message().equals(RecoveredFeatures.BUILT_TOO_EARLY);
            if (!isHarmless) {
                String unknown = all.isEmpty() && part.feature() != null ? ". The pipelines could not be read" : "";
                parts.add(new LeftOut(part.feature(), part.name(), part.message() + unknown, pipelines));
            }
        }
        return changes.toBuilder().leftOut(parts).build();
    }

    /** If only hidden data differs, it stays as it is. A feature can write to it as soon as it is back. */
    static RestoreRecord afterComparison(RestoreRecord record, Comparison comparison) {
        List<Mismatch> all = comparison.mismatches();
        if (all.isEmpty() || !all.stream().map(Mismatch::index).allMatch(record.dispensable()::containsKey)) {
            return record;
        }
        RecoveryChanges changes = record.coverage().recovery();
        Map<String, String> excused = new TreeMap<>(record.coverage().excused());
        for (Mismatch index : all) {
            String why = index.message() == null
                    ? "has " + Plural.of(index.found(), "document") + " and should have " + index.expected()
                    : "could not be compared: " + index.message();
            excused.put(index.index(), "it " + why);
            changes = changes.with(LeftOut.ofData(
                    record.dispensable().get(index.index()), "it is restored, but index " + index.index() + " " + why));
        }
        return withExcuses(record.with(changes), excused);
    }

    private static Set<String> indicesOf(RestoreRecord record, String name) {
        return record.dispensable().keySet().stream()
                .filter(index -> record.dispensable().get(index).equals(name))
                .collect(Collectors.toSet());
    }

    /**
     * The record without these indices. A recovery renames nothing, so their names in the snapshot and in the cluster
     * are the same.
     */
    private static RestoreRecord without(RestoreRecord record, Set<String> indices, LeftOut part) {
        Map<String, String> hidden = new TreeMap<>(record.dispensable());
        Map<String, String> targets = new TreeMap<>(record.targets());
        hidden.keySet().removeAll(indices);
        targets.keySet().removeAll(indices);
        List<String> names = record.names().stream()
                .filter(name -> !name.equals(part.name()) || hidden.containsValue(name))
                .toList();
        Map<String, String> excused = new TreeMap<>(record.coverage().excused());
        for (CarriedCounts.Group group : record.coverage().carried()) {
            if (!Collections.disjoint(group.indices(), indices)) {
                group.indices().forEach(index -> excused.put(index, "it shares its count with " + part.name()));
            }
        }
        RecoveryChanges changes = record.coverage().recovery().with(part).toBuilder()
                .hidden(hidden)
                .build();
        return withExcuses(record.withIndices(names, targets, record.missing()).with(changes), excused);
    }

    /**
     * Records the indices that are not compared. If none is left to compare, the record says that only the state is
     * restored, because a comparison of no index would fail.
     */
    private static RestoreRecord withExcuses(RestoreRecord record, Map<String, String> excused) {
        return record.with(record.coverage().toBuilder()
                .excused(excused)
                .onlyState(excused.keySet().containsAll(record.targets().keySet()))
                .build());
    }
}
