package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.snapshot.restore.plan.MarkedChangesRule;
import dev.shardwright.snapshot.restore.plan.RepeatRule;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreTerms;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.steps.Mark;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.verification.PackedJson;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads what the cluster shows about earlier runs of a Restore. */
record RestoreHistory(RestoreRun at) {
    /** The most characters of the packed marks in a status. An object in etcd can have 1.5 MiB. */
    private static final int MOST_PACKED = 1_400_000;

    private static final int MOST_UNPACKED = 4_000_000;

    /**
     * Reads the signs of an earlier run, and returns the rule that decides whether the Restore may run now.
     *
     * @param record what the Restore would do now
     */
    RepeatRule read(RestoreRecord record, RestoreFacts facts) {
        RestoreSpec spec = at.spec();
        Set<String> targets = Set.copyOf(record.targets().values());
        boolean isHarmless = !targets.isEmpty()
                && record.replacement().isEmpty()
                && !spec.includeGlobalState()
                && spec.featureStates().stream().allMatch("none"::equals)
                && facts.indices().stream().noneMatch(index -> targets.contains(index.name()))
                && facts.unreadable().stream().noneMatch(index -> targets.contains(index.name()));
        RestoreTerms terms = at.terms();
        return new RepeatRule(
                at.restore(),
                terms,
                record.place(),
                terms.isMarked() ? new Marks(at.cluster()).all() : Map.of(),
                isHarmless,
                terms.isMarked() && !terms.hasNothingToLose() ? restoredBefore(record) : Optional.empty(),
                MarkedChangesRule.of(spec, record, facts));
    }

    /**
     * The end of a Restore whose Snapshot resource is gone, if a cluster has its mark. The first attempt does not look,
     * because the Snapshot may be created together with the Restore.
     *
     * @throws WaitingException if a recovery may still bring the mark back
     */
    Optional<RestoreStatus> withoutSnapshot() {
        Restore restore = at.restore();
        if (restore.getStatus() == null || at.spec().dryRun() || !at.terms().isMarked()) {
            return Optional.empty();
        }
        Optional<WaitingException> recovery = Optional.empty();
        for (SnapshotLocation place : new RestorePrerequisites(restore, at.references()).placesWithoutSnapshot()) {
            try {
                TargetCluster cluster = at.cluster(() -> at.link(place));
                Map<String, String> marks = new Marks(cluster).all();
                Optional<RestoreMark> mark =
                        RestoreMark.of(restore, marks).content().known();
                if (mark.isPresent()) {
                    SnapshotLocation marked = place.with(Mark.line(mark.get().snapshot()));
                    return new RepeatRule(
                                    restore,
                                    at.terms(),
                                    marked,
                                    marks,
                                    false,
                                    Optional.empty(),
                                    MarkedChangesRule.withoutSnapshot(
                                            restore.getSpec(), cluster.ask(DataApi::dataStreams)))
                            .refusal()
                            .map(at.report(Optional.of(marked))::notRepeated);
                }
            } catch (WaitingException e) {
                // This may not be the cluster of the Restore, so its problems do not replace the missing Snapshot.
                if (ConnectionReason.isOfRecovery(e.reason())) {
                    recovery = Optional.of(e);
                }
            }
        }
        if (recovery.isPresent()) {
            throw recovery.get();
        }
        return Optional.empty();
    }

    /**
     * The record with the marks of the cluster, for a restore of the global state, which removes them. Waits if they are
     * too large for the status.
     */
    static RestoreRecord keeping(Map<String, String> marks, RestoreRecord record) {
        if (marks.values().stream().mapToLong(String::length).sum() > MOST_UNPACKED
                || PackedJson.pack(marks).length() > MOST_PACKED) {
            String largest = Collections.max(marks.keySet(), Comparator.comparingInt(name -> marks.get(name)
                    .length()));
            throw new WaitingException(
                    RestoreReason.MarkUnreadable,
                    "the marks of the cluster are too large to be kept during a restore of the global state. If no Restore or"
                            + " Migration needs the largest one any more: " + Mark.deletion(largest));
        }
        return record.withMarks(marks);
    }

    /**
     * An index to overwrite whose shards already come from this snapshot. Elasticsearch reports that only until a shard
     * moves or its node restarts, and not for an index with a metadata block.
     */
    private Optional<String> restoredBefore(RestoreRecord record) {
        List<String> reporting = record.closing().stream()
                .filter(index -> !record.keptBlocks(index).contains(RestoredIndices.METADATA))
                .toList();
        if (reporting.isEmpty()) {
            return Optional.empty();
        }
        return TargetCluster.accepted(RestoredShards.recoveries(at.cluster(), reporting)).stream()
                .filter(shard -> shard.source()
                        .filter(source ->
                                source.snapshot().equals(record.place().snapshot()))
                        .isPresent())
                .map(ShardRecovery::index)
                .findFirst();
    }

    /** The workflow for a Restore that has finished. It writes the mark that an earlier version did not write. */
    Workflow<RestoreStatus> finished() {
        RestoreStatus status = at.status();
        Runnable mark = () -> at.references()
                .repository(at.restore())
                .map(repository -> SnapshotLocation.of(repository.getSpec(), status.repository(), status.snapshot()))
                .filter(place -> place.clusterName().equals(status.cluster()))
                .ifPresent(place -> {
                    at.choose(place);
                    at.mark(RestoreMark.ended(at.spec(), status));
                });
        return new FinishedWorkflow<>(
                at.run(),
                at.report(Optional.empty())::finished,
                status.startedAt() != null && at.terms().isMarked() ? Optional.of(mark) : Optional.empty());
    }
}
