package dev.shardwright.snapshot.recovery;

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
import dev.shardwright.snapshot.recovery.plan.DispensableRule;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.restore.RestoreEvidence;
import dev.shardwright.snapshot.restore.RestoredIndices;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.preflight.Comparison;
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

/** Lets an attempt of a recovery go on after a fault of what the {@link DispensableRule} names, and records what is missing. */
record LeftOutData(AttemptRun at) {
    /** The record for another request. If the refusal names no hidden data, all of it is left out. */
    Optional<RestoreRecord> afterRefusal(RestoreRecord record, ErrorResponse why) {
        Map<String, String> hidden = RecoveryRecord.in(record).hidden();
        if (hidden.isEmpty() || !DispensableRule.mayBeOfData(why)) {
            return Optional.empty();
        }
        String text = ErrorText.of(why);
        Set<String> named = DispensableRule.namedIn(text, hidden);
        RestoreRecord next = record;
        for (String name : named.isEmpty() ? new TreeSet<>(hidden.values()) : named) {
            next = withoutAllOf(next, name, "Elasticsearch refused the restore with it: " + text);
        }
        Set<String> suspects = new TreeSet<>(record.targets().keySet());
        suspects.removeAll(next.targets().keySet());
        new RestoreEvidence(at, record).refusedPart(why, suspects);
        return Optional.of(next);
    }

    /** The indices without which the attempt goes on: the hidden data, and those of each feature except security. */
    static Set<String> optional(RestoreRecord record) {
        Set<String> optional = new TreeSet<>(record.coverage().system());
        optional.removeIf(DispensableRule::isOfSecurity);
        optional.addAll(RecoveryRecord.in(record).hidden().keySet());
        return optional;
    }

    /** The hidden data of which a node has tried to restore a shard, and has failed. */
    static RestoreProgress failed(RestoreRecord record, RestoreProgress progress) {
        Set<String> failed = new TreeSet<>(progress.failed());
        failed.retainAll(RecoveryRecord.in(record).hidden().keySet());
        return progress.only(failed::contains);
    }

    RestoreRecord afterErrors(RestoreRecord record, RestoreProgress progress) {
        RestoreRecord next = record;
        for (String index : failed(record, progress).unfinished()) {
            RestoreProgress.ShardError error =
                    progress.only(index::equals).error().orElseThrow();
            if (DispensableRule.isForNextAttempt(error.origin(), at.restore(), RecoveryRecord.in(next))) {
                throw new FailedException(RestoreReason.RestoreFailed, error.explain());
            }
            new RestoreEvidence(at, record).unreadable(error.origin(), Set.of(index), error.text());
            next = withoutOwnerOf(next, index, "Elasticsearch could not restore " + error.text());
        }
        return next;
    }

    /** Leaves out a hidden index, with its whole data stream. */
    static RestoreRecord withoutOwnerOf(RestoreRecord record, String index, String why) {
        String name = RecoveryRecord.in(record).hidden().get(index);
        return name == null ? record : withoutAllOf(record, name, why);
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
        for (Map.Entry<String, String> hidden :
                RecoveryRecord.in(record).hidden().entrySet()) {
            if (!existing.contains(hidden.getKey())) {
                next = without(
                        next,
                        Set.of(hidden.getKey()),
                        LeftOut.ofData(
                                hidden.getValue(), "index " + hidden.getKey() + " was deleted during the restore"));
            }
        }
        RecoveryRecord changes = RecoveryRecord.in(next);
        for (Map.Entry<String, List<String>> feature : changes.features().entrySet()) {
            for (String index : feature.getValue()) {
                if (!existing.contains(index) && !DispensableRule.isReplaced(index, existing)) {
                    changes = changes.with(
                            new LeftOut(feature.getKey(), index, "it was deleted during the restore", List.of()));
                }
            }
        }
        Optional<Map<String, JsonNode>> all = at.cluster().attempt(DataApi::pipelines);
        return withPipelines(withMissingAliases(changes, all), all).into(next);
    }

    /**
     * A snapshot has the indices of its start, with the aliases of its end. So if an enrich policy ran in between, all shards
     * come back, and none of them has the alias that its pipelines read.
     */
    private RecoveryRecord withMissingAliases(RecoveryRecord before, Optional<Map<String, JsonNode>> pipelines) {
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
        RecoveryRecord changes = before;
        for (String alias : missing) {
            changes = changes.with(new LeftOut(
                    Features.ENRICH,
                    alias,
                    "no index has this alias, as after a run of its policy during the snapshot",
                    List.of()));
        }
        return changes;
    }

    private static RecoveryRecord withPipelines(RecoveryRecord changes, Optional<Map<String, JsonNode>> all) {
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
        RecoveryRecord changes = RecoveryRecord.in(record);
        Map<String, String> hidden = changes.hidden();
        if (all.isEmpty() || !all.stream().map(Mismatch::index).allMatch(hidden::containsKey)) {
            return record;
        }
        Map<String, String> excused = new TreeMap<>(record.coverage().excused());
        for (Mismatch index : all) {
            String why = index.message() == null
                    ? "has " + Plural.of(index.found(), "document") + " and should have " + index.expected()
                    : "could not be compared: " + index.message();
            excused.put(index.index(), "it " + why);
            changes = changes.with(LeftOut.ofData(
                    hidden.get(index.index()), "it is restored, but index " + index.index() + " " + why));
        }
        return withExcuses(changes.into(record), excused);
    }

    private static RestoreRecord withoutAllOf(RestoreRecord record, String name, String why) {
        Map<String, String> own = new TreeMap<>(RecoveryRecord.in(record).hidden());
        own.values().retainAll(Set.of(name));
        return without(record, own.keySet(), LeftOut.ofData(name, why));
    }

    /**
     * The record without these indices. A recovery renames nothing, so their names in the snapshot and in the cluster
     * are the same.
     */
    private static RestoreRecord without(RestoreRecord record, Set<String> indices, LeftOut part) {
        Map<String, String> hidden = new TreeMap<>(RecoveryRecord.in(record).hidden());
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
        RecoveryRecord changes =
                RecoveryRecord.in(record).with(part).toBuilder().hidden(hidden).build();
        return withExcuses(changes.into(record.withIndices(names, targets, record.missing())), excused);
    }

    /**
     * Records the indices that are not compared. If none is left to compare, the record says that only the state is
     * restored, because a comparison of no index would fail.
     */
    private static RestoreRecord withExcuses(RestoreRecord record, Map<String, String> excused) {
        return record.with(coverage -> coverage.excused(excused)
                .onlyState(excused.keySet().containsAll(record.targets().keySet())));
    }
}
