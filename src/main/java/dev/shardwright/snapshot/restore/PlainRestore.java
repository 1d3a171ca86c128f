package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory.ResultText;
import dev.shardwright.snapshot.restore.plan.lifecycle.KeptPolicyRule;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.ClusterTuning;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Restores indices, counts their documents, and leaves them in the cluster, also after a failure. */
public class PlainRestore extends RestoreWorkflow {
    private static final Duration REPLICAS_START = Duration.ofSeconds(3);

    public PlainRestore(RestoreRun at) {
        super(at);
    }

    @Override
    public void run() {
        if (check(this::plan)) {
            RestoredShards shards = new RestoredShards(at, record -> Set.of(), this::failure);
            until(Step.Preparing, record -> new RestoreStarter(at, record, this::request).start());
            until(Step.Restoring, record -> shards.copy(holdLifecycles(record)));
            until(Step.Verifying, record -> verify(new RestoreVerifier(at, record, shards)));
            RestoreRecord record = setBack();
            end(at.report().ended(record, at.counts(), ResultText.of(record)));
        }
    }

    PreflightCheck.Result plan() {
        PreflightCheck.Result first = at.checkWithAllNodes();
        return withTuning(withKeptPolicies(
                at.terms().isOfUser()
                        ? new ExistingIndices(at).judge(first, (check, rest) -> Optional.empty())
                        : first));
    }

    private PreflightCheck.Result withKeptPolicies(PreflightCheck.Result checked) {
        if (!checked.hasPassed()) {
            return checked;
        }
        return KeptPolicyRule.obstacle(
                        at.spec(),
                        checked.record().targets().keySet(),
                        checked.facts().indices().stream().map(IndexDetails::name))
                .map(obstacle -> checked.with(List.of(at.terms().advising(obstacle))))
                .orElse(checked);
    }

    /**
     * Plans the temporary cluster settings. A managed service may hide its settings, which stops the restore only if
     * spec.maxBytesPerSec must change one.
     */
    public PreflightCheck.Result withTuning(PreflightCheck.Result checked) {
        if (!checked.hasPassed() || at.spec().dryRun()) {
            return checked;
        }
        boolean isOwn = !at.isExternal();
        return (isOwn || at.spec().maxBytesPerSec() != null
                        ? Optional.of(at.cluster().require(DataApi::storedSettings))
                        : at.cluster().attempt(DataApi::storedSettings))
                .map(stored -> TemporaryChanges.tuningFor(
                        at, stored, isOwn && checked.facts().hasNoUserData()))
                .map(tuning -> checked.with(checked.record().with(coverage -> coverage.tuning(tuning))))
                .orElse(checked);
    }

    @Override
    public NewRestore request(RestoreRecord record) {
        // Outside of its data stream, an index would get another new name. A guessed member may be another's index.
        boolean namesMembers = at.terms().isOfUser()
                && at.spec().rename() == null
                && !record.coverage().guessed();
        NewRestore request = NewRestore.of(at.spec(), namesMembers ? record.namesWithMembers() : record.names())
                .without(RestoredIndices.blocksToOmit(record));
        return record.aliases().map(AliasPlan::requested).orElse(true) ? request : request.withoutAliases();
    }

    /** Keeps lifecycles from deleting old indices while they are copied. */
    private RestoreRecord holdLifecycles(RestoreRecord record) {
        RestoreRecord next = RestoredStreams.disableLifecycles(at.cluster(), record);
        if (at.terms().isOfUser()) {
            new RestoredLifecycles(at, next).holdAges();
        }
        return at.save(next);
    }

    /** Why the copy has failed; empty if it goes on. */
    Optional<Message> failure(RestoreRecord record, RestoreProgress progress) {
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
                                .followedBy(at.commands().snapshots("To find another snapshot"))
                        : failure);
    }

    void verify(RestoreVerifier verifier) {
        verifier.verify(verifier::countPatiently, RestoreVerifier.SETTING_BACK);
    }

    @Override
    public void setBack(RestoreRecord record, boolean hasSucceeded) {
        TemporaryChanges.setBack(at, record, () -> {
            if (at.terms().isOfUser()) {
                new RestoredLifecycles(at, record).resume();
            }
            if (hasSucceeded) {
                waitForReplicas(record);
            }
        });
    }

    /**
     * Waits for the replicas if the restore has changed the rate, so that they are copied at the same rate. An
     * overwrite does not wait for them, because a cutover blocks writes meanwhile. A replica does not show whether a
     * node will take it, so the wait ends when none has been copied for a moment.
     */
    private void waitForReplicas(RestoreRecord record) {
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
