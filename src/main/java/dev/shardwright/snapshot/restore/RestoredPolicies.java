package dev.shardwright.snapshot.restore;

import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.selection.IlmNames;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmChange;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmFacts;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmResumptionRule;
import dev.shardwright.snapshot.restore.plan.lifecycle.LifecycleReport;
import dev.shardwright.snapshot.restore.plan.lifecycle.Rollovers;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the ILM policies of restored indices, and makes the changes that {@link IlmResumptionRule} asks for. */
record RestoredPolicies(RestoreRun at, RestoreRecord record, LifecycleReport report) {

    /** Prepares the restored indices for their policies, and returns the policies by index. */
    Map<String, ManagedBy> prepare(Collection<IndexDetails> restored) {
        Map<String, Optional<String>> known = knownPolicies(restored);
        List<String> asked = restored.stream()
                .map(IndexDetails::name)
                .filter(name -> !known.containsKey(name) || known.get(name).isPresent())
                .toList();
        Map<String, PolicyState> states = new IlmResumption(at.cluster()).states(asked);
        Map<String, ManagedBy> managed = new TreeMap<>();
        for (String name : asked) {
            known.getOrDefault(name, Optional.ofNullable(states.get(name)).flatMap(PolicyState::policy))
                    .ifPresent(policy -> managed.put(
                            name, record.coverage().policies().getOrDefault(name, new ManagedBy(policy, Map.of()))));
        }
        if (managed.isEmpty()) {
            return managed;
        }
        Instant start = Timestamps.parse(at.restore().getStatus().startedAt()).orElseThrow();
        IlmFacts.After after =
                new IlmFacts.After.Restore(start, Map.copyOf(managed), at.spec().keepsPolicies());
        // ILM gives its result the policy last, so an index without one can be such a result.
        List<IndexDetails> indices = new RestoredIndices(at.cluster())
                .read(restored.stream().map(IndexDetails::name).toList());
        IlmFacts facts = new IlmResumption(at.cluster())
                .read(after, indices.stream().filter(record::hasMade).toList(), states);
        Set<String> withState = new HashSet<>(states.keySet());
        withState.removeAll(change(facts));
        for (String index : IlmResumptionRule.withUnfinishedCopy(facts.indices())) {
            if (managed.remove(index) != null) {
                report.unfinishedCopy(index);
            }
        }
        reportWhatIsLeft(facts, managed.keySet(), withState);
        Optional<Set<String>> existing = at.cluster().ask(DataApi::lifecyclePolicies);
        managed.values().stream()
                .map(ManagedBy::policy)
                .filter(policy -> existing.filter(all -> !all.contains(policy)).isPresent())
                .forEach(report::lacksPolicy);
        return managed;
    }

    /**
     * The known policy of each index, or that it has none. The policy that an existing index had comes first, and then
     * that of the snapshot. Without a Snapshot resource, an index has no entry, and only its state shows the policy.
     */
    private Map<String, Optional<String>> knownPolicies(Collection<IndexDetails> restored) {
        Map<String, Optional<String>> known = new HashMap<>();
        Map<String, IndexCount> counts = at.counts().map(Counts::indices).orElse(Map.of());
        record.targets().forEach((source, target) -> {
            if (counts.containsKey(source) && counts.get(source).origin() != null) {
                known.put(
                        target,
                        Optional.ofNullable(counts.get(source).origin().policy())
                                .filter(name -> !name.isBlank()));
            }
        });
        record.coverage().policies().forEach((name, managed) -> known.put(name, Optional.of(managed.policy())));
        for (IndexDetails index : restored) {
            Optional<String> present = ManagedBy.policyOf(index);
            if (!at.spec().keepsPolicies() && present.isPresent()) {
                known.put(index.name(), Optional.empty()); // A user has given it a policy already.
            } else if (at.spec().keepsPolicies()
                    && !record.coverage().policies().containsKey(index.name())) {
                known.put(index.name(), present);
            }
        }
        return known;
    }

    /** Makes the changes, and returns the indices whose policy begins again. */
    private Set<String> change(IlmFacts facts) {
        Map<String, List<IlmChange>> changes = new IlmResumptionRule(facts).changes();
        Map<String, ManagedBy> lost = IlmResumption.lostBy(changes);
        if (!lost.isEmpty()) {
            at.save(record.withPolicies(lost));
        }
        new IlmResumption(at.cluster()).make(changes).forEach((index, refusal) -> {
            if (refusal.change() instanceof IlmChange.RollOver rollover) {
                report.notRolledOver(rollover.target(), ErrorText.of(refusal.why()));
            } else {
                report.notPrepared(index);
            }
        });
        return lost.keySet();
    }

    /** Names what only a user can correct: the results of an action that begins again, and aliases that do not roll over. */
    private void reportWhatIsLeft(IlmFacts facts, Set<String> managed, Set<String> withState) {
        Rollovers rollovers = new Rollovers(facts);
        for (IndexDetails index : new RestoredIndices(at.cluster()).read(managed)) {
            String name = index.name();
            if (IlmNames.earlier(name, false).stream()
                    .anyMatch(source -> managed.contains(source) && !withState.contains(source))) {
                report.unfinishedResult(name);
            } else if (!withState.contains(name) && IlmResumptionRule.isDownsampledTwice(index)) {
                report.downsampledTwice(name);
            }
            boolean isRolloverAhead =
                    !withState.contains(name) || facts.states().get(name).isAtRollover();
            Optional<String> alias = isRolloverAhead ? rollovers.awaitedAlias(index) : Optional.empty();
            if (alias.isPresent() && !at.spec().keepsPolicies()) {
                report.aliasStands(alias.get());
            } else if (alias.isPresent() && rollovers.writer(alias.get()).isEmpty()) {
                report.aliasLacksWriteIndex(alias.get(), name);
            }
        }
    }
}
