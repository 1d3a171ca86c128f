package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.index.IndexApi.Documents;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.RestoreUse;
import dev.shardwright.snapshot.restore.plan.preflight.Comparison;
import dev.shardwright.snapshot.restore.plan.preflight.SampleComparison;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.CountIndex;
import dev.shardwright.snapshot.verification.CountIndex.Moment;
import dev.shardwright.snapshot.verification.CountTogether;
import dev.shardwright.snapshot.verification.Counted;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Counts the restored documents and compares them with the expected numbers. */
record RestoreVerifier(RestoreRun at, TargetClusters clusters, RestoreRecord record) {
    private static final Counts NOTHING = new Counts("", List.of(), Map.of());

    /** @param progress contains the number of shards of each index */
    Comparison compare(RestoreProgress progress) {
        RestoreSpec spec = at.spec();
        Map<String, Integer> shards = progress.primaryShards();
        Map<String, Counted> found = new HashMap<>();
        List<CountIndex> all = indices(record.targetNames(), shards::get);
        if (record.recovery().isPresent()) { // No client writes between the shared requests.
            CountTogether.of(all).forEach(some -> found.putAll(at.cluster().ask(api -> Reply.answer(some.run(api)))));
        }
        for (CountIndex index : all) {
            // A test or a recovery begins again after an error, and so sees a shard that was lost meanwhile.
            found.computeIfAbsent(
                    index.name(),
                    name -> RestoreUse.deletesIndices(at.restore())
                                    || record.recovery().isPresent()
                            ? at.cluster().ask(api -> unlessForbidden(index.name(), index.run(api)))
                            : at.run().retry(() -> at.cluster().ask(index::run)));
        }
        Counts remembered = record.coverage().carried().isEmpty()
                ? withLaterWrites(
                        at.references()
                                .counts(at.restore(), record.place().snapshot())
                                .orElse(NOTHING),
                        found)
                : CarriedCounts.expected(
                        record.coverage().carried(),
                        index -> found.get(record.targets().get(index)));
        Comparison comparison = spec.compareWith() == null
                ? Comparison.of(record, remembered, found, exceptions(remembered))
                : compareWithCluster(found, shards);
        return spec.verification() == Verification.CountsAndSamples
                ? comparison.with(SampleComparison.of(record.targets(), remembered, documents(remembered, shards)))
                : comparison;
    }

    /**
     * Treats a hidden index that the operator may not read as not counted. A new version can restrict an index that an
     * earlier one did not, so waiting would not help.
     */
    private Reply<Counted> unlessForbidden(String index, Reply<Counted> count) {
        return record.dispensable().containsKey(index)
                        && count instanceof Reply.Failure<Counted> failure
                        && failure.problem() == FailureKind.FORBIDDEN
                ? Reply.answer(new Counted.Not("the operator may not read it"))
                : count;
    }

    /**
     * Widens the expected counts of overwritten indices by the writes since the restore, because their clients write
     * again as soon as a shard has started.
     */
    private Counts withLaterWrites(Counts stored, Map<String, Counted> found) {
        RestorePolicy policy = at.policy();
        if (policy.overwritesCopies() || policy.isIsolated()) {
            return stored;
        }
        Map<String, IndexCount> expected = new TreeMap<>(stored.indices());
        record.targets().forEach((source, target) -> {
            if (record.inTheWay().containsKey(target) && found.get(target) instanceof Counted.Of(var count)) {
                expected.computeIfPresent(source, (same, recorded) -> recorded.withWritesUntil(count));
            }
        });
        return new Counts(stored.snapshot(), stored.names(), expected);
    }

    /** Compares with the documents in another cluster, for snapshots that were not counted. */
    private Comparison compareWithCluster(Map<String, Counted> found, Map<String, Integer> shards) {
        TargetCluster other = clusters.at(() -> at.references().comparedWith(at.restore()), at.run()::check);
        Map<String, IndexCount> expected = new TreeMap<>();
        Map<String, String> exceptions = exceptions(NOTHING);
        for (CountIndex index : indices(
                record.targets().keySet(), source -> shards.get(record.targets().get(source)))) {
            Counted count = at.run().retry(() -> countElsewhere(other, index));
            expected.put(index.name(), asExpected(count));
            if (count.equals(Counted.CLOSED)) {
                exceptions.putIfAbsent(index.name(), "it is closed in the cluster of spec.compareWith");
            }
        }
        return Comparison.of(record, new Counts("", List.of(), expected), found, exceptions);
    }

    private static Counted countElsewhere(TargetCluster other, CountIndex index) {
        try {
            return other.ask(index::run);
        } catch (WaitingException e) {
            throw new WaitingException(e.reason(), "spec.compareWith: " + e.getMessage());
        }
    }

    /** Reads the documents that the Snapshot has recorded. */
    private Map<String, Outcome<Documents>> documents(Counts remembered, Map<String, Integer> shards) {
        Map<String, Outcome<Documents>> documents = new TreeMap<>();
        Map<String, List<DocumentKey>> keys = SampleComparison.keys(record.targets(), remembered);
        for (CountIndex index : indices(keys.keySet(), shards::get)) {
            at.run()
                    .retry(() -> at.cluster().ask(api -> read(api, index, keys.get(index.name()))))
                    .ifPresent(found -> documents.put(index.name(), found));
        }
        return documents;
    }

    /**
     * The documents; empty if their index is closed, blocked or deleted. Elasticsearch then refuses each document by
     * itself, as it does for a busy shard, so a count shows whether waiting helps.
     */
    private static Reply<Optional<Outcome<Documents>>> read(DataApi api, CountIndex index, List<DocumentKey> keys) {
        Reply<Outcome<Documents>> reply = api.documents(index.name(), keys);
        boolean isLasting = reply instanceof Reply.Failure<Outcome<Documents>> failure
                && failure.problem() == FailureKind.MALFORMED
                && index.run(api).asOptional().orElse(null) instanceof Counted.Not;
        return isLasting ? Reply.answer(Optional.empty()) : reply.then(found -> Reply.answer(Optional.of(found)));
    }

    private Map<String, String> exceptions(Counts expected) {
        Map<String, String> exceptions = Comparison.exceptions(record.targets().keySet(), record.missing(), expected);
        record.coverage().excused().forEach(exceptions::putIfAbsent);
        return exceptions;
    }

    private static List<CountIndex> indices(Collection<String> names, Function<String, Integer> shards) {
        return names.stream()
                .map(name -> new CountIndex(
                        name, Optional.ofNullable(shards.apply(name)).orElse(0), Moment.After))
                .toList();
    }

    private static IndexCount asExpected(Counted count) {
        return switch (count) {
            case Counted.Of(var documentCount) -> IndexCount.exactly(documentCount);
            case Counted.Not(var why) -> IndexCount.uncounted("in the cluster of spec.compareWith: " + why);
        };
    }
}
