package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.index.IndexApi.Documents;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.plan.MismatchFile;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.preflight.Comparison;
import dev.shardwright.snapshot.restore.plan.preflight.SampleComparison;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.steps.OwnObjects;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.CountIndex;
import dev.shardwright.snapshot.verification.CountIndex.Moment;
import dev.shardwright.snapshot.verification.Counted;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Counts the restored documents and compares them with the expected numbers. */
public record RestoreVerifier(RestoreRun at, RestoreRecord record, RestoredShards shards) {
    /** What most workflows do after this step. */
    public static final String SETTING_BACK = "setting the index settings back";

    private static final Counts NOTHING = new Counts("", List.of(), Map.of());

    /**
     * The whole step, for a restore that counts its indices one by one.
     *
     * @param next what the workflow does afterwards, for the status
     */
    public void verify(Function<CountIndex, Counted> count, String next) {
        Optional<Comparison> comparison =
                compare(all -> all.stream().collect(Collectors.toMap(CountIndex::name, count)));
        // An attempt that has lost its owner ends here, and can have left out a part of the snapshot.
        new RestoreEvidence(at, record).compared(comparison, record.coverage().recovery() == null);
        end(comparison, next);
    }

    /** Repeats the count of one index after an error, so that the others are not counted again. */
    public Counted countPatiently(CountIndex index) {
        return at.run().retry(() -> at.cluster().ask(index::run));
    }

    /** The comparison; empty if the spec asks for none. */
    public Optional<Comparison> compare(Function<List<CountIndex>, Map<String, Counted>> count) {
        if (at.spec().verification() == Verification.None) {
            return Optional.empty();
        }
        Comparison first = compareOnce(count);
        boolean mayLackNode = !first.agrees() && first.reason() == RestoreReason.NotCounted;
        return Optional.of(mayLackNode ? compareOnce(count) : first);
    }

    /** Writes the result and the next step. The mismatches for which the status has no room go into a ConfigMap. */
    public void end(Optional<Comparison> comparison, String next) {
        List<Mismatch> all = comparison.map(Comparison::forFile).orElse(List.of());
        boolean isStored = !all.isEmpty()
                && new OwnObjects(at.references().kubernetes().api())
                        .write(at.restore(), MismatchFile.of(at.restore(), all));
        VerificationResult result = comparison
                .map(found -> found.result(isStored ? MismatchFile.name(at.restore()) : null))
                .orElse(null);
        at.run()
                .write(comparison
                        .filter(found -> !found.agrees())
                        .map(found -> at.report().differing(result, found.reason(), found.describe()))
                        .orElseGet(() -> at.report().compared(result, next)));
    }

    private Comparison compareOnce(Function<List<CountIndex>, Map<String, Counted>> count) {
        RestoreProgress progress = shards.judge(record);
        if (!progress.isDone()) {
            throw new WaitingException(
                    RestoreReason.ShardsMissing,
                    progress.allocationProblem().orElse("a primary shard is not started yet"));
        }
        RestoreSpec spec = at.spec();
        Map<String, Integer> primaries = progress.primaryShards();
        Map<String, Counted> found = count.apply(indices(record.targetNames(), primaries::get));
        Counts remembered = record.coverage().carried().isEmpty()
                ? withLaterWrites(at.counts().orElse(NOTHING), found)
                : CarriedCounts.expected(
                        record.coverage().carried(),
                        index -> found.get(record.targets().get(index)));
        Comparison comparison = spec.compareWith() == null
                ? Comparison.of(record, remembered, found, exceptions(remembered))
                : compareWithCluster(found, primaries);
        return spec.verification() == Verification.CountsAndSamples
                ? comparison.with(SampleComparison.of(record.targets(), remembered, documents(remembered, primaries)))
                : comparison;
    }

    /**
     * Widens the expected counts of overwritten indices by the writes since the restore, because their clients write
     * again as soon as a shard has started.
     */
    private Counts withLaterWrites(Counts stored, Map<String, Counted> found) {
        if (at.terms().hasNothingToLose() || at.terms().isIsolated()) {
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
    private Comparison compareWithCluster(Map<String, Counted> found, Map<String, Integer> primaries) {
        TargetCluster other = at.cluster(() -> at.references().comparedWith(at.restore()));
        Map<String, IndexCount> expected = new TreeMap<>();
        Map<String, String> exceptions = exceptions(NOTHING);
        for (CountIndex index : indices(
                record.targets().keySet(),
                source -> primaries.get(record.targets().get(source)))) {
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
    private Map<String, Outcome<Documents>> documents(Counts remembered, Map<String, Integer> primaries) {
        Map<String, Outcome<Documents>> documents = new TreeMap<>();
        Map<String, List<DocumentKey>> keys = SampleComparison.keys(record.targets(), remembered);
        for (CountIndex index : indices(keys.keySet(), primaries::get)) {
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

    private static List<CountIndex> indices(Collection<String> names, Function<String, Integer> primaries) {
        return names.stream()
                .map(name -> new CountIndex(
                        name, Optional.ofNullable(primaries.apply(name)).orElse(0), Moment.After))
                .toList();
    }

    private static IndexCount asExpected(Counted count) {
        return switch (count) {
            case Counted.Of(var documentCount) -> IndexCount.exactly(documentCount);
            case Counted.Not(var why) -> IndexCount.uncounted("in the cluster of spec.compareWith: " + why);
        };
    }
}
