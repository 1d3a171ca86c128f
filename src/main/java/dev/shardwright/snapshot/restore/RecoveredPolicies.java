package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.recovery.InterruptedActionRule.Change;
import dev.shardwright.snapshot.recovery.InterruptedActions;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.lifecycle.LifecycleReport;
import dev.shardwright.snapshot.restore.plan.lifecycle.PolicyResumptionRule;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        // The report of an earlier run also has the indices whose policy that run has removed.
        if (!refused.isEmpty() && at.restore().getStatus().lifecycles() == null) {
            at.run()
                    .write(at.restore().getStatus().toBuilder()
                            .lifecycles(report.status().orElseThrow())
                            .build());
        }
        refused.forEach(this::removePolicy);
    }

    /** The recovery does not wait for a repository that has become unreadable. */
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

    /** Keeps the age and the settings of the rollover, so that the name of the policy is enough to resume it. */
    private void removePolicy(IndexDetails index) {
        String name = index.name();
        PolicyState state =
                at.cluster().require(api -> api.policyStates(List.of(name))).get(name);
        Map<String, Optional<String>> kept = new TreeMap<>();
        PolicyResumptionRule.beforeRemoval(
                        new ManagedBy(ManagedBy.policyOf(index).orElseThrow(), Map.of()), index, state)
                .settings()
                .forEach((key, value) -> kept.put(key, Optional.of(value)));
        at.cluster().require(api -> api.removePolicy(name));
        if (!kept.isEmpty()) {
            at.cluster().attempt(api -> api.putSettings(name, kept));
        }
    }
}
