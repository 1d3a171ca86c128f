package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.recovery.InterruptedActionRule.Change;
import dev.shardwright.snapshot.recovery.InterruptedActions;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.lifecycle.LifecycleReport;
import dev.shardwright.snapshot.restore.plan.lifecycle.PolicyResumptionRule;
import dev.shardwright.snapshot.restore.plan.record.AgeHoldRule;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.ArrayList;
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
        InterruptedActions actions = new InterruptedActions(at.cluster());
        Map<String, List<Change>> changes =
                actions.find(restored, record.missing().keySet(), this::snapshot);
        LifecycleReport report = new LifecycleReport(at.commands());
        List<IndexDetails> refused = new ArrayList<>();
        for (IndexDetails index : restored) {
            for (Change change : changes.getOrDefault(index.name(), List.of())) {
                if (change instanceof Change.DeleteCopy(var copy)) {
                    RestoredIndices indices = new RestoredIndices(at.cluster());
                    indices.read(List.of(copy)).forEach(indices::unblock);
                }
                Optional<ErrorResponse> refusal = actions.make(index.name(), change);
                if (refusal.isPresent()) {
                    explain(report, index, refusal.get());
                    refused.add(index);
                    break;
                }
            }
        }
        // The snapshot can have an age that an earlier Restore has held.
        restored.stream()
                .filter(index -> AgeHoldRule.isHeld(index) && !refused.contains(index))
                .forEach(index -> report.unmanaged(
                        index, Optional.empty(), !RestoredIndices.blocks(index).isEmpty()));
        if (!record.streams().isEmpty()) {
            RestoredStreams.reportMissingTemplates(
                    at.cluster(), at.cluster().ask(DataApi::dataStreams), Set.copyOf(record.targetNames()), report);
        }
        // The report of an earlier run also has the indices whose policy that run has removed.
        if (at.restore().getStatus().lifecycles() == null) {
            report.status().ifPresent(result -> at.run()
                    .write(at.restore().getStatus().toBuilder()
                            .lifecycles(result)
                            .build()));
        }
        Map<String, ManagedBy> recorded = removePolicies(refused).coverage().policies();
        for (IndexDetails index : restored) {
            if (recorded.containsKey(index.name())
                    && (refused.contains(index) || ManagedBy.policyOf(index).isEmpty())) {
                setAgain(index.name(), recorded.get(index.name()));
            }
        }
    }

    /**
     * The restored snapshot; empty if it cannot be read. The recovery does not wait for a repository that has become
     * unreadable.
     */
    private Optional<SnapshotInfo> snapshot() {
        return at.cluster()
                .attempt(api -> api.snapshot(at.place().repository(), at.place().snapshot()))
                .flatMap(found -> found);
    }

    private static void explain(LifecycleReport report, IndexDetails index, ErrorResponse refusal) {
        if (TemporaryRefusalRule.isTemporary(refusal)) {
            throw new WaitingException(ConnectionReason.Refused, ErrorText.of(refusal));
        }
        report.unmanaged(
                index, ManagedBy.policyOf(index), !RestoredIndices.blocks(index).isEmpty());
        report.notResumed(index.name(), ErrorText.of(refusal));
    }

    /**
     * Removes the policies of these indices, and returns the record. What the removal loses is saved in the record
     * first.
     */
    private RestoreRecord removePolicies(List<IndexDetails> refused) {
        if (refused.isEmpty()) {
            return record;
        }
        Map<String, PolicyState> states = at.cluster()
                .require(api -> api.policyStates(
                        refused.stream().map(IndexDetails::name).toList()));
        RestoreRecord saved = at.save(PolicyResumptionRule.beforeRemoval(
                record,
                refused,
                index -> new ManagedBy(ManagedBy.policyOf(index).orElseThrow(), Map.of()),
                states));
        refused.forEach(index -> at.cluster().require(api -> api.removePolicy(index.name())));
        return saved;
    }

    /** Sets the age and the settings of the rollover again, so that the name of the policy is enough to resume it. */
    private void setAgain(String index, ManagedBy managed) {
        Map<String, Optional<String>> kept = new TreeMap<>();
        managed.settings().forEach((key, value) -> kept.put(key, Optional.of(value)));
        if (!kept.isEmpty()) {
            at.cluster().ask(api -> api.putSettings(index, kept));
        }
    }
}
