package dev.shardwright.snapshot.restore.plan.replace;

import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.Replacement.Existing;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.verification.Counted;
import dev.shardwright.snapshot.verification.DocumentCount;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether an index may be deleted while it is replaced. For example, {@code orders} stays if it has had 12 writes,
 * and its kept clone only 11.
 */
public final class SwapRule {
    private SwapRule() {}

    /**
     * An index as it is now.
     *
     * @param index read after the count, so that a block in it has held since then
     */
    public record Seen(IndexDetails index, Counted counted) {
        /** Empty unless all primary shards of this very index were counted, and it is blocked for writes. */
        private Optional<DocumentCount> finalCount() {
            return counted instanceof Counted.Of(var count) && count.uuid().equals(index.uuid()) && isBlocked(index)
                    ? Optional.of(count)
                    : Optional.empty();
        }
    }

    /** Whether the comparison with the snapshot has covered each restored index, and has found no difference. */
    public static boolean isVerified(VerificationResult result, int indices) {
        return result != null
                && result.indices() == indices
                && result.differing() == 0
                && result.notCompared().isEmpty();
    }

    /**
     * Why the existing index must stay; empty if it may be deleted.
     *
     * @param recorded the existing index at the check
     * @param verified the index that was restored and compared with the snapshot; null if there is none
     */
    public static Optional<String> objection(
            Existing recorded, RestoredIndex verified, Seen existing, Seen kept, Seen restored) {
        if (!existing.index().uuid().equals(recorded.uuid())) {
            return Optional.of("it was deleted and created again during the restore");
        }
        if (verified == null
                || !verified.is().isOf(restored.index())
                || restored.finalCount().isEmpty()) {
            return Optional.of("the restored index has changed, or has lost a shard");
        }
        if (!kept.index().hidden()
                || !kept.index().aliases().isEmpty()
                || kept.index().settings().containsKey(Replacement.POLICY)) {
            return Optional.of("an alias, a pattern or a lifecycle policy reaches its copy");
        }
        return difference(existing, kept);
    }

    /**
     * Why a clone may lack something of its source; empty if it has all. A clone begins with the number of operations of its
     * source. That number also shows an update, which the number of documents does not.
     */
    public static Optional<String> difference(Seen source, Seen clone) {
        for (Seen seen : List.of(source, clone)) {
            if (seen.counted() instanceof Counted.Not(var why)) {
                return Optional.of(seen.index().name() + " could not be counted: " + why);
            }
            if (seen.finalCount().isEmpty()) {
                return Optional.of("another client has lifted the write block of "
                        + seen.index().name());
            }
        }
        DocumentCount from = source.finalCount().orElseThrow();
        DocumentCount to = clone.finalCount().orElseThrow();
        return from.documents() == to.documents() && from.operations() == to.operations()
                ? Optional.empty()
                : Optional.of(source.index().name() + " has " + from.documents() + " documents after "
                        + from.operations() + " writes, and its copy " + to.documents() + " after " + to.operations());
    }

    /** Whether each shard of the kept clone survives the loss of a node if that of the existing index does. */
    public static boolean isAsSafe(IndexShards kept, IndexShards existing) {
        return !existing.copies().isEmpty()
                && existing.copies().stream()
                        .allMatch(shard ->
                                started(kept, shard.shard()) >= Math.clamp(started(existing, shard.shard()), 1, 2));
    }

    /** Whether the kept clone has nothing that the existing index lacks, so that a Restore that gives up may delete it. */
    public static boolean isCloneRedundant(
            Existing recorded, IndexDetails existing, IndexShards shards, IndexDetails kept) {
        return existing.uuid().equals(recorded.uuid()) && hasAllPrimaries(shards) && isBlocked(kept);
    }

    public static boolean hasAllPrimaries(IndexShards shards) {
        return !shards.copies().isEmpty()
                && shards.copies().stream().allMatch(copy -> !copy.primary() || isStarted(copy));
    }

    public static boolean isBlocked(IndexDetails index) {
        return "true".equals(index.settings().get(Replacement.WRITE_BLOCK));
    }

    private static long started(IndexShards shards, int number) {
        return shards.copies().stream()
                .filter(copy -> copy.shard() == number && isStarted(copy))
                .count();
    }

    private static boolean isStarted(IndexShards.Copy copy) {
        return copy.state() == ShardCopy.State.STARTED || copy.state() == ShardCopy.State.RELOCATING;
    }
}
