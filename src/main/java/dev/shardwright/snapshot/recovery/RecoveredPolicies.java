package dev.shardwright.snapshot.recovery;

import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.restore.IlmResumption;
import dev.shardwright.snapshot.restore.RestoreRun;
import dev.shardwright.snapshot.restore.RestoredIndices;
import dev.shardwright.snapshot.restore.RestoredStreams;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmChange;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmFacts;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmResumptionRule;
import dev.shardwright.snapshot.restore.plan.lifecycle.LifecycleReport;
import dev.shardwright.snapshot.restore.plan.record.AgeHoldRule;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.verification.MemberNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Lets ILM go on after a recovery. If Elasticsearch refuses a change for that, the index loses its policy, whose next
 * step could delete the only copy of its documents. The result then names it.
 */
record RecoveredPolicies(RestoreRun at, RestoreRecord record) {
    void resume() {
        List<IndexDetails> restored = new RestoredIndices(at.cluster())
                .read(record.targetNames()).stream().filter(record::hasMade).toList();
        restored.stream()
                .filter(index -> ManagedBy.policyOf(index).isEmpty())
                .forEach(index ->
                        giveBack(index.name(), record.coverage().policies().get(index.name())));
        // An index whose policy was removed by its setting keeps its state.
        Map<String, PolicyState> states =
                new IlmResumption(at.cluster()).states(ManagedBy.of(restored).keySet());
        Map<String, IlmResumption.Refusal> refusals = change(restored, states);
        LifecycleReport report = new LifecycleReport(at.commands());
        Map<String, ManagedBy> refused = new TreeMap<>();
        for (IndexDetails index : restored) {
            boolean isBlocked = !RestoredIndices.blocks(index).isEmpty();
            if (refusals.containsKey(index.name())) {
                ManagedBy managed = new ManagedBy(ManagedBy.policyOf(index).orElseThrow(), Map.of());
                refused.put(index.name(), managed.withLostSettings(index, states.get(index.name())));
                report.unmanaged(index, Optional.of(managed.policy()), isBlocked);
                report.notResumed(
                        index.name(), ErrorText.of(refusals.get(index.name()).why()));
            } else if (AgeHoldRule.isHeld(index)) {
                // The snapshot can have an age that an earlier Restore has held.
                report.unmanaged(index, Optional.empty(), isBlocked);
            }
        }
        if (!record.streams().isEmpty()) {
            RestoredStreams.reportMissingTemplates(
                    at.cluster(), at.cluster().ask(DataApi::dataStreams), Set.copyOf(record.targetNames()), report);
        }
        // The report of an earlier run also has the indices whose policy that run has removed.
        if (at.status().lifecycles() == null) {
            report.status().ifPresent(result -> at.update(status -> status.lifecycles(result)));
        }
        removePolicies(refused);
    }

    /**
     * Makes the changes, and returns the refusals. It makes none while ILM runs: the pause has ended then, and ILM could
     * delete an index after its result was judged.
     */
    private Map<String, IlmResumption.Refusal> change(List<IndexDetails> restored, Map<String, PolicyState> states) {
        if (states.isEmpty() || at.cluster().require(DataApi::arePoliciesRunning)) {
            return Map.of();
        }
        // The recovery does not wait for a repository that has become unreadable.
        Optional<SnapshotInfo> snapshot = at.cluster()
                .attempt(api -> api.snapshot(at.place().repository(), at.place().snapshot()))
                .flatMap(found -> found);
        IlmFacts.After after = new IlmFacts.After.Recovery(
                snapshot.flatMap(SnapshotInfo::start).orElse(Instant.MAX),
                snapshot.flatMap(MemberNames::recordedIn).orElse(Map.of()),
                record.missing().keySet());
        IlmResumption ilm = new IlmResumption(at.cluster());
        IlmResumptionRule rule = new IlmResumptionRule(ilm.read(after, restored, states));
        return IlmResumption.replaceMoves(rule, make(rule.changes()), this::make);
    }

    private Map<String, IlmResumption.Refusal> make(Map<String, List<IlmChange>> changes) {
        Map<String, ManagedBy> lost = IlmResumption.lostBy(changes);
        if (!lost.isEmpty()) {
            at.save(record.withPolicies(lost));
        }
        return new IlmResumption(at.cluster()).make(changes);
    }

    /**
     * Removes the policies of the refused indices, and sets their age and the settings of their rollover again, so that
     * the name of the policy is enough to resume it. The record has these settings for a run that was interrupted.
     */
    private void removePolicies(Map<String, ManagedBy> refused) {
        if (!refused.isEmpty()) {
            at.save(record.withPolicies(refused));
        }
        refused.forEach((index, lost) -> {
            at.cluster().require(api -> api.removePolicy(index));
            giveBack(index, lost);
        });
    }

    /** Sets what an index has lost with its state, if anything. */
    private void giveBack(String index, ManagedBy lost) {
        if (lost != null && !lost.settings().isEmpty()) {
            at.cluster().ask(api -> api.putSettings(index, lost.asChanges()));
        }
    }
}
