package dev.shardwright.snapshot.recovery;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.restore.RestoreStarter;
import dev.shardwright.snapshot.restore.RestoredIndices;
import dev.shardwright.snapshot.restore.RestoredShards;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Overrides the index settings that keep a recovery from copying or counting an index. They cannot be read in a snapshot, but
 * Elasticsearch refuses a shard at once. Its index is then restored again in place, while the others are copied.
 */
record IndexSettingOverrides(AttemptRun at, RestoredShards copy) {
    /**
     * Overrides the settings that are in the way, and returns the new record. Each change is saved in the record before
     * it is made, so that a restart of the operator does not forget it.
     */
    RestoreRecord adjust(RestoreRecord recorded) {
        RestoreRecord record = recorded;
        List<String> system = record.coverage().system();
        LeftOutData leftOut = new LeftOutData(at);
        while (true) {
            leftOut.deleteFailed(record);
            List<String> names = Stream.concat(record.targetNames().stream(), system.stream())
                    .toList();
            List<IndexDetails> all = new RestoredIndices(at.cluster())
                    .read(names).stream()
                            .filter(index -> recorded.hasMade(index) || system.contains(index.name()))
                            .toList();
            List<IndexDetails> indices = all.stream().filter(record::hasMade).toList();
            RestoreProgress shards = copy.read(record);
            RestoreRecord usable = withRemovals(leftOut.afterErrors(record, shards), all, shards);
            RestoreRecord next = withBlocks(withRemovalsOfStandby(usable, indices), indices);
            boolean hasLeftOut = next.targets().size() < record.targets().size();
            record = next.equals(record) ? record : at.save(next);
            if (hasLeftOut) {
                continue;
            }
            RecoveryRecord changes = RecoveryRecord.in(next);
            indices.stream()
                    .filter(index -> !blocksToLift(index, changes).isEmpty())
                    .forEach(this::unblock);
            List<IndexDetails> pending =
                    all.stream().filter(index -> isPending(index, changes)).toList();
            if (pending.isEmpty()) {
                return record;
            }
            restorePending(next, pending, shards.copying());
            at.pause();
        }
    }

    /**
     * Lifts the blocks of an index. The status is written first: that write fails if this process has an outdated
     * status, in which case the blocks may have been set back already.
     */
    private void unblock(IndexDetails index) {
        String message = "lifting the blocks of indices until they are counted";
        at.run().write(at.report().waiting(RestoreReason.Restoring, message));
        new RestoredIndices(at.cluster()).unblock(index);
    }

    /**
     * Restores these indices again, without the settings that no node accepts.
     *
     * @param busy indices that cannot be closed, because one of their shards is being restored
     */
    private void restorePending(RestoreRecord record, List<IndexDetails> pending, Set<String> busy) {
        RecoveryRecord changes = RecoveryRecord.in(record);
        pending.stream()
                .filter(index -> record.hasMade(index) && (!index.open() || !busy.contains(index.name())))
                .map(IndexDetails::name)
                .collect(Collectors.groupingBy(name -> changes.removedFrom(name).keySet()))
                .forEach((keys, names) -> restoreAgain(record, names, List.of(), keys));
        if (!pending.stream().allMatch(record::hasMade)) {
            Set<String> keys = changes.removedKeys(record.coverage().system().stream());
            restoreAgain(record, List.of(), changes.wanted(at.spec()), keys);
        }
        String message = "restoring without the allocation settings that no node accepts: "
                + ShortList.of(pending.stream().map(IndexDetails::name).toList(), 3);
        at.run().progress(at.report().waiting(RestoreReason.Restoring, message));
    }

    private RestoreRecord withRemovals(RestoreRecord record, List<IndexDetails> indices, RestoreProgress shards) {
        Set<String> unexplained = new TreeSet<>(shards.refused());
        if (unexplained.isEmpty()) {
            return record;
        }
        if (at.awaitNodes()) {
            throw new FailedException(
                    RestoreReason.RestoreFailed,
                    "a node was away when these indices needed one: " + ShortList.of(unexplained, 3));
        }
        BlockingSettingsRule rule = new BlockingSettingsRule(at.cluster().ask(DataApi::featuresOfNodes));
        RecoveryRecord changes = RecoveryRecord.in(record);
        for (IndexDetails index : indices) {
            if (unexplained.contains(index.name())) {
                changes = changes.without(index.name(), rule.ofRefused(index));
            }
            if (isPending(index, changes)) {
                unexplained.remove(index.name());
            }
        }
        RestoreRecord next = changes.into(record);
        for (String index : unexplained) {
            next = LeftOutData.withoutOwnerOf(next, index, "no node takes a shard of " + index);
        }
        Set<String> hidden = changes.hidden().keySet();
        unexplained.removeIf(index -> hidden.contains(index) || isLeftOut(record, index));
        if (!unexplained.isEmpty()) {
            throw new FailedException(
                    RestoreReason.NoMatchingNode,
                    "no node takes a shard of " + ShortList.of(unexplained, 3)
                            + ". Check the free disk space, the roles and the config of the"
                            + " node pools, and for a mounted index the license. GET /_cluster/allocation/explain has the cause");
        }
        return next;
    }

    /** Adds the settings that a new cluster would remove. Elasticsearch refuses no shard whose files a standby has. */
    private RestoreRecord withRemovalsOfStandby(RestoreRecord record, List<IndexDetails> indices) {
        if (at.standby().isEmpty()) {
            return record;
        }
        BlockingSettingsRule rule = new BlockingSettingsRule(at.cluster().ask(DataApi::featuresOfNodes));
        RecoveryRecord changes = RecoveryRecord.in(record);
        for (IndexDetails index : indices) {
            Map<String, String> found = rule.ofOverwritten(index);
            if (!found.isEmpty() && record.targets().containsKey(index.name())) {
                changes = changes.without(index.name(), found);
            }
        }
        if (changes.equals(RecoveryRecord.in(record))) {
            return record;
        }
        // A node that is away may be the one that these settings ask for.
        return at.awaitNodes() ? withRemovalsOfStandby(record, indices) : changes.into(record);
    }

    /**
     * Whether the recovery has left this index out meanwhile, as it does if another index of the same data stream
     * fails.
     */
    private static boolean isLeftOut(RestoreRecord record, String index) {
        return !record.targets().containsKey(index)
                && !record.coverage().system().contains(index);
    }

    /** Adds the blocks to the settings that are set back. An index that was restored again has another history. */
    private static RestoreRecord withBlocks(RestoreRecord record, List<IndexDetails> indices) {
        Map<String, RestoreRecord.RestoredIndex> made = new TreeMap<>(record.made());
        RecoveryRecord changes = RecoveryRecord.in(record);
        for (IndexDetails index : indices) {
            Map<String, String> originals = new TreeMap<>(made.get(index.name()).originals());
            blocksToLift(index, changes).forEach(block -> originals.put(block, "true"));
            if (RestoredIndices.needsWriteBlock(index)) {
                originals.put(RestoredIndices.WRITE, index.settings().get(RestoredIndices.WRITE));
            }
            made.put(index.name(), new RestoreRecord.RestoredIndex(RestoreRecord.Identity.of(index), originals));
        }
        return record.withRestored(made);
    }

    /**
     * The blocks that must be lifted. A read-only index can be counted, so it keeps its block unless it must be closed.
     */
    private static List<String> blocksToLift(IndexDetails index, RecoveryRecord changes) {
        List<String> blocks = RestoredIndices.blocks(index);
        boolean mustClose =
                changes.removed().containsKey(index.name()) || changes.closed().contains(index.name());
        return !mustClose && blocks.equals(List.of(RestoredIndices.READ_ONLY)) ? List.of() : blocks;
    }

    private static boolean isPending(IndexDetails index, RecoveryRecord changes) {
        return changes.removedFrom(index.name()).keySet().stream().anyMatch(index.settings()::containsKey);
    }

    /**
     * Restores indices again, without the given settings. They are closed first, because Elasticsearch replaces an open
     * index only if it belongs to a feature.
     */
    private void restoreAgain(RestoreRecord record, List<String> names, List<String> features, Set<String> keys) {
        names.forEach(name -> at.cluster().require(api -> api.close(name)));
        RestoreStarter.requireUnless(at, record, at.request(names, keys).withState(false, features), why -> false);
    }
}
