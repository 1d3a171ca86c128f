package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.RestoreUse;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.ClusterTuning;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.replace.Commands;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The restored indices stay, also after a failure: for users, Migrations, and drills of some indices in their own cluster. */
record KeepPolicy(boolean overwritesCopies, boolean isIsolated) implements RestorePolicy {
    private static final Duration REPLICAS_START = Duration.ofSeconds(3);

    /**
     * The message of the obstacle. For a Migration it has no advice about the spec, because its user cannot write the
     * spec of its Restores.
     */
    @Override
    public Obstacle forUser(Obstacle obstacle) {
        return overwritesCopies ? obstacle.withoutSpecAdvice() : obstacle;
    }

    /**
     * Runs the preflight check, and plans the temporary cluster settings. A managed service may hide its settings,
     * which stops the restore only if spec.maxBytesPerSec must change one.
     */
    @Override
    public RestoreRun.Checked prepare(RestoreRun at) {
        RestoreRun.Checked first = at.checkWithAllNodes();
        RestoreRun.Checked checked = RestoreUse.isOfUser(at.restore()) ? new ExistingIndices(at).judge(first) : first;
        if (!checked.hasPassed() || at.spec().dryRun()) {
            return checked;
        }
        boolean isOwn = at.place().clusterRef() != null;
        return (isOwn || at.spec().maxBytesPerSec() != null
                        ? Optional.of(at.cluster().require(DataApi::storedSettings))
                        : at.cluster().attempt(DataApi::storedSettings))
                .map(stored -> TemporaryChanges.tuningFor(
                        at, stored, isOwn && checked.facts().hasNoUserData()))
                .map(tuning -> checked.with(coverage -> coverage.tuning(tuning)))
                .orElse(checked);
    }

    @Override
    public NewRestore request(Restore restore, RestoreRecord record) {
        // Outside of its data stream, an index would get another new name. A guessed member may be another's index.
        boolean namesMembers = RestoreUse.isOfUser(restore)
                && restore.getSpec().rename() == null
                && !record.coverage().guessed();
        NewRestore request = NewRestore.of(restore.getSpec(), namesMembers ? record.namesWithMembers() : record.names())
                .without(RestoredIndices.blocksToOmit(record));
        return record.aliases().map(AliasPlan::requested).orElse(true) ? request : request.withoutAliases();
    }

    @Override
    public Optional<Message> failure(
            Commands commands, RestoreProgress progress, RestoreRecord record, Duration interrupted) {
        boolean hasOverwritten = progress.unfinished().stream().anyMatch(record.inTheWay()::containsKey);
        return progress.failure()
                .map(why -> Message.of(
                        why
                                + (progress.refused().isEmpty()
                                        ? ""
                                        : ". If its settings index.routing.allocation.* require nodes that this cluster does not"
                                                + " have, restore it again with these settings in spec.ignoreIndexSettings"),
                        "The cluster is red, and its snapshots fail, until you create a new Restore of these indices with spec.conflict: Overwrite, or delete them: "
                                + ShortList.of(progress.unfinished())
                                + ". Both lose what clients have written to their other shards"))
                .map(failure -> hasOverwritten
                        ? failure.withAdvice("Their earlier content is overwritten")
                                .followedBy(commands.snapshots("To find another snapshot"))
                        : failure);
    }

    @Override
    public void finish(RestoreRun at, RestoreRecord record, boolean hasSucceeded) {
        new TemporaryChanges(at.cluster()).setBack(at, record, () -> {
            if (RestoreUse.isOfUser(at.restore())) {
                new RestoredLifecycles(at, record).resume();
            }
            if (hasSucceeded) {
                waitForReplicas(at, record);
            }
        });
    }

    /**
     * Waits for the replicas if the restore has changed the rate, so that they are copied at the same rate. An
     * overwrite does not wait for them, because a cutover blocks writes meanwhile. A replica does not show whether a
     * node will take it, so the wait ends when none has been copied for a moment.
     */
    private static void waitForReplicas(RestoreRun at, RestoreRecord record) {
        if (record.tuning().filter(ClusterTuning::changesRate).isEmpty()
                || record.targets().isEmpty()
                || !record.inTheWay().isEmpty()) {
            return;
        }
        Instant end = at.run().now().plus(REPLICAS_START);
        while (at.cluster().ask(api -> api.shardStates(record.targetNames()))
                instanceof Outcome.Accepted<List<IndexShards>>(var shards)) {
            List<ShardCopy.State> open = shards.stream()
                    .flatMap(index -> index.copies().stream())
                    .map(IndexShards.Copy::state)
                    .filter(state -> state == ShardCopy.State.INITIALIZING || state == ShardCopy.State.UNASSIGNED)
                    .toList();
            if (open.contains(ShardCopy.State.INITIALIZING)) {
                end = at.run().now().plus(REPLICAS_START);
                at.run()
                        .progress(at.report()
                                .waiting(RestoreReason.Restoring, "copying replicas: " + open.size() + " left"));
            } else if (open.isEmpty() || at.run().now().isAfter(end)) {
                return;
            }
            at.pause();
        }
    }
}
