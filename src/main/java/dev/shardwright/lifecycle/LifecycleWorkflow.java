package dev.shardwright.lifecycle;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.api.lifecycle.IndexStep;
import dev.shardwright.api.lifecycle.LifecycleReason;
import dev.shardwright.api.lifecycle.RequiredSnapshot;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.lifecycle.plan.ClusterRule;
import dev.shardwright.lifecycle.plan.InSnapshotRule;
import dev.shardwright.lifecycle.plan.LifecyclePlan;
import dev.shardwright.lifecycle.plan.LifecyclePlan.Failure;
import dev.shardwright.lifecycle.plan.LifecycleStatusFactory;
import dev.shardwright.lifecycle.plan.LifecycleStep;
import dev.shardwright.lifecycle.plan.LifecycleStep.Action;
import dev.shardwright.lifecycle.plan.ParsedSpec;
import dev.shardwright.lifecycle.plan.ProofRule;
import dev.shardwright.lifecycle.plan.SnapshotLookup;
import dev.shardwright.lifecycle.plan.age.IndexFacts;
import dev.shardwright.lifecycle.plan.legacy.LegacyRolloverRule;
import dev.shardwright.snapshot.verification.CountIndex;
import dev.shardwright.snapshot.verification.Counted;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the changes of the indices, makes the first one, and plans again. Only the cluster shows which changes were made. The
 * status has a deletion before it is requested, so that each one is reported exactly once.
 */
final class LifecycleWorkflow implements Workflow<IndexLifecycleStatus> {
    private static final Duration AT_ONCE = Duration.ofMillis(1);

    private static final Duration BUSY = Duration.ofSeconds(20);
    private static final Duration PROVING = Duration.ofSeconds(5);
    private static final Duration MERGING = Duration.ofMinutes(1);

    /** The pause while an index waits for the next snapshot. */
    private static final Duration SNAPSHOT = Duration.ofMinutes(2);

    /** New indices, and changes by others, are seen at the latest after this time. */
    private static final Duration LATEST = Duration.ofHours(1);

    /** A change that was refused is tried again after this time: an index cannot be deleted during a snapshot of it. */
    private static final Duration RETRY = Duration.ofMinutes(10);

    /** An index that still has several segments is merged again after this time. */
    private static final Duration NEXT_MERGE = Duration.ofHours(6);

    /** A request without an answer can still reach the cluster within this time. */
    private static final Duration LATE = Duration.ofMinutes(1);

    /** The action in the status while an index is compared with its snapshot. */
    private static final String COMPARE = "Compare";

    private static final String WITHOUT_PROOF =
            ". To delete indices that may not be restorable, set spec.requireSnapshot.proof: false";

    /** With these reasons, only this change is not possible. */
    private static final Set<Reason> OF_ONE_CHANGE =
            Set.of(ConnectionReason.Refused, ConnectionReason.UnexpectedAnswer);

    private final WorkflowRun<IndexLifecycle, IndexLifecycleStatus> run;
    private final LifecycleReferences references;
    private final TargetCluster cluster;
    private final Map<String, Failure> failures;
    private final RolloverTimes rollovers;
    private Optional<ProofRule> proof = Optional.empty();

    /**
     * Creates the workflow for one run of an IndexLifecycle.
     *
     * @param failures the changes that have failed, by {@link LifecycleStep#key}
     */
    LifecycleWorkflow(
            WorkflowRun<IndexLifecycle, IndexLifecycleStatus> run,
            LifecycleReferences references,
            TargetClusters clusters,
            Map<String, Failure> failures,
            RolloverTimes rollovers) {
        this.run = run;
        this.references = references;
        this.cluster = clusters.at(() -> references.cluster(run.resource()), run::check);
        this.failures = failures;
        this.rollovers = rollovers;
    }

    @Override
    public void run() {

        IndexLifecycleSpec spec = run.resource().getSpec();
        ParsedSpec parsed = ParsedSpec.of(spec);
        if (isDeletionPending()) {
            run.repeatAfter(BUSY);
        } else if (!parsed.problems().isEmpty()) {
            run.write(report().idle("False", LifecycleReason.InvalidSpec, String.join("; ", parsed.problems())));
            run.repeatAfter(LATEST);
        } else if (spec.paused()) {
            run.write(report().idle("True", LifecycleReason.Paused, "spec.paused is true: nothing is changed"));
            run.repeatAfter(LATEST);
        } else {
            manage(parsed);
        }
    }

    private void manage(ParsedSpec parsed) {
        Instant start = run.now();
        failures.values().removeIf(failure -> !start.isBefore(failure.until()));
        Optional<IndexStep> merge = current(Action.Optimize).filter(this::isMerging);
        // A Restore that cannot be deleted must not hold a lifecycle that needs no proof.
        proof = references
                .api()
                .read(ProofRule.identity(run.resource()))
                .map(ProofRule::new)
                .filter(found -> demandsProof() || !found.restore().isMarkedForDeletion() || !found.isStalled());
        LifecyclePlan plan = plan(parsed);
        Optional<LifecycleStep> proven = proof.flatMap(
                found -> plan.steps().stream().filter(found::isFor).findFirst());
        Optional<ProofRule> stalled = proof.filter(ProofRule::isStalled)
                .filter(found -> found.restore().isMarkedForDeletion() || isNeeded(found, proven));
        if (stalled.isPresent()) {
            String why = "no index can be read back, because the proof is stalled. "
                    + stalled.get().describe() + WITHOUT_PROOF;
            proceed(plan.withoutDeletions(why), Optional.empty(), merge, parsed, start);
        } else if (proof.isEmpty() || isUsable(proof.get(), proven, plan)) {
            proceed(plan, proven, merge, parsed, start);
        } else {
            run.repeatAfter(PROVING);
        }
    }

    /** Makes the next change, or reports what it waits for. */
    private void proceed(
            LifecyclePlan plan,
            Optional<LifecycleStep> proven,
            Optional<IndexStep> merge,
            ParsedSpec parsed,
            Instant start) {
        if (merge.isPresent()) {
            run.write(report().starting(plan, merge.get()));
            run.repeatAfter(MERGING);
            return;
        }
        Optional<LifecycleStep> due =
                run.resource().getSpec().dryRun() ? Optional.empty() : proven.or(() -> plan.due(run.now()));
        Optional<Instant> quiet = parsed.quietTime()
                .filter(hours -> due.isPresent() && !hours.includes(run.now()))
                .map(hours -> hours.next(run.now()));
        if (due.isEmpty() || quiet.isPresent()) {
            run.write(report().planned(plan, quiet.map(time -> "the quiet hours begin at " + time)));
            run.repeatAfter(pause(plan, quiet, start));
            return;
        }
        Optional<String> obstacle =
                ClusterRule.obstacle(references.changing(run.resource()), health(), cluster.ask(DataApi::isMerging));
        if (obstacle.isPresent()) {
            run.write(report().planned(plan, obstacle));
            run.repeatAfter(BUSY);
            return;
        }
        make(due.get(), plan, parsed);
        run.repeatAfter(AT_ONCE);
    }

    /** Whether a proof allows its deletion, and is still needed. One that has failed, or is not needed, is deleted. */
    private boolean isUsable(ProofRule found, Optional<LifecycleStep> deletion, LifecyclePlan plan) {
        Restore restore = found.restore();
        boolean isNeeded = isNeeded(found, deletion);
        if (restore.isMarkedForDeletion() || (isNeeded && !restore.hasFinished())) {
            run.write(report().planned(
                            plan, Optional.of("a copy is restored and counted first, see " + found.describe())));
            return false;
        }
        if (isNeeded && !lacksProof(deletion.get())) {
            return true;
        }
        if (isNeeded) {
            failed(
                    deletion.get(),
                    LifecycleReason.NotInSnapshot,
                    "the proof has failed, and is repeated within an hour. " + found.describe() + WITHOUT_PROOF,
                    LATEST);
        }
        references.api().delete(restore, isNeeded ? "the proof has failed" : "the proof is no longer needed");
        return false;
    }

    private boolean isNeeded(ProofRule found, Optional<LifecycleStep> deletion) {
        return deletion.isPresent()
                && demandsProof()
                && !run.resource().getSpec().dryRun()
                && !found.hasExpired(run.now());
    }

    private boolean lacksProof(LifecycleStep deletion) {
        return demandsProof()
                && proof.filter(found ->
                                found.allows(deletion, run.resource().getSpec().requireSnapshot()))
                        .isEmpty();
    }

    private boolean demandsProof() {
        RequiredSnapshot required = run.resource().getSpec().requireSnapshot();
        return required != null && required.readsBack();
    }

    private ClusterHealth health() {
        return cluster.ask(DataApi::health);
    }

    private LifecyclePlan plan(ParsedSpec parsed) {
        IndexLifecycleSpec spec = run.resource().getSpec();
        IndexFacts facts = IndexFactsReader.read(cluster, spec, rollovers);
        return LifecyclePlan.of(
                spec,
                parsed,
                LegacyRolloverRule.allowsEstimates(run.resource()) ? facts.estimated() : facts,
                () -> references.requiredSnapshot(run.resource(), proof.flatMap(ProofRule::snapshot)),
                failures,
                run.now());
    }

    /**
     * The time until the next change, or until something may be possible that is not possible now.
     *
     * @param start when this attempt began. It may have missed what has become due since
     */
    private Duration pause(LifecyclePlan plan, Optional<Instant> quiet, Instant start) {
        boolean awaitsSnapshot = plan.kept().stream()
                .map(index -> index.reason())
                .anyMatch(reason -> reason.equals(LifecycleReason.AwaitsSnapshot.name())
                        || reason.equals(LifecycleReason.NotInSnapshot.name()));
        boolean failsSearches =
                plan.kept().stream().anyMatch(index -> index.reason().equals(LifecycleReason.Closed.name()));
        Duration usual = plan.unreadable().isEmpty() && !failsSearches ? LATEST : RETRY;
        Duration longest = awaitsSnapshot ? SNAPSHOT : usual;
        return quiet.or(() -> Stream.concat(
                                plan.steps().stream().map(LifecycleStep::at),
                                failures.values().stream().map(Failure::until))
                        .filter(at -> at.isAfter(start))
                        .min(Comparator.naturalOrder()))
                .map(next -> Duration.between(run.now(), next))
                .map(left -> left.isNegative() ? AT_ONCE : left.plus(AT_ONCE))
                .filter(next -> next.compareTo(longest) < 0)
                .orElse(longest);
    }

    /** Makes a change. If only this one is not possible, the others continue. */
    private void make(LifecycleStep step, LifecyclePlan plan, ParsedSpec parsed) {
        try {
            switch (step.action()) {
                case Optimize -> optimize(step, plan);
                case Close -> {
                    run.write(
                            report().starting(plan, started(step, step.action().name())));
                    new ClosedIndices(cluster).close(step.index());
                }
                case Open -> {
                    run.write(
                            report().starting(plan, started(step, step.action().name())));
                    new ClosedIndices(cluster).open(step.index());
                }
                case Delete -> delete(step, plan, parsed);
            }
        } catch (WaitingException e) {
            if (!OF_ONE_CHANGE.contains(e.reason())) {
                throw e;
            }
            failed(step, LifecycleReason.ChangeFailed, e.getMessage(), RETRY);
        }
    }

    private void failed(LifecycleStep step, LifecycleReason reason, String message, Duration pause) {
        failures.put(step.key(), new Failure(reason, message, run.now().plus(pause)));
    }

    /**
     * Blocks writes first, so that a merged index stays merged. The next plans wait until the merge has finished, and then see
     * from the segments whether the index is optimized.
     */
    private void optimize(LifecycleStep step, LifecyclePlan plan) {
        IndexDetails index = step.index();
        ClusterCapacity capacity = cluster.ask(DataApi::capacity);
        Optional<String> obstacle = cluster.require(api -> api.segments(List.of(index.name()))).stream()
                .findFirst()
                .map(segments -> ClusterRule.fullDisk(capacity, segments))
                .orElse(Optional.of("its shards did not answer"));
        if (obstacle.isPresent()) {
            failed(step, LifecycleReason.ChangeFailed, obstacle.get(), RETRY);
            return;
        }
        IndexStep started = started(step, step.action().name());
        run.write(report().starting(plan, started));
        if (!IndexFacts.isBlocked(index)) {
            cluster.require(api -> api.blockWrites(index.name()));
        }
        merge(step, started, plan);
    }

    /**
     * Requests the merge, and records the time in the status until the request has an answer. A request without an
     * answer can still arrive, and its merge would then run beside the next one.
     */
    private void merge(LifecycleStep step, IndexStep started, LifecyclePlan plan) {
        run.write(report().starting(plan, started.withUnansweredAt(Timestamps.text(run.now()))));
        Reply<Outcome<Done>> reply = cluster.ask(api -> Reply.answer(api.merge(started.index())));
        try {
            TargetCluster.accepted(cluster.answered(continuing(reply)));
            // An index with one segment in each shard is not planned again, so it never shows this.
            failed(
                    step,
                    LifecycleReason.ChangeFailed,
                    "it was merged, and a shard still has several segments",
                    NEXT_MERGE);
        } finally {
            String unansweredAt = reply.asOptional().isPresent() ? null : Timestamps.text(run.now());
            run.write(report().starting(plan, started.withUnansweredAt(unansweredAt)));
        }
    }

    /** Treats a request for a merge that has timed out as accepted, because a merge can take longer than a request. */
    private static Reply<Outcome<Done>> continuing(Reply<Outcome<Done>> reply) {
        return reply instanceof Reply.Failure<Outcome<Done>> failure && failure.problem() == FailureKind.TIMED_OUT
                ? Reply.answer(new Outcome.Accepted<>(new Done()))
                : reply;
    }

    /**
     * Deletes an index, or first creates the Restore for its proof. Everything that could prevent the deletion is
     * checked again immediately before it.
     */
    private void delete(LifecycleStep step, LifecyclePlan plan, ParsedSpec parsed) {
        IndexDetails index = step.index();
        Optional<String> restore = references.restoring(run.resource(), index.name());
        if (restore.isPresent()) {
            failed(step, LifecycleReason.Restored, "Restore " + restore.get() + " is bringing it back", RETRY);
            return;
        }
        if (step.requiredSnapshot().isPresent()) {
            run.write(report().starting(plan, started(step, COMPARE)));
        }
        Optional<Counted> documents = step.requiredSnapshot().map(requiredSnapshot -> count(index));
        Optional<String> blocker = step.requiredSnapshot()
                .flatMap(requiredSnapshot -> InSnapshotRule.blocker(
                        index, requiredSnapshot, documents.orElseThrow(), stored(requiredSnapshot)));
        if (blocker.isPresent()) {
            failed(step, LifecycleReason.AwaitsSnapshot, blocker.get(), LATEST);
            return;
        }
        if (lacksProof(step)) {
            references.api().create(ProofRule.create(run.resource(), step));
            return;
        }
        rollovers.doubt(index.name());
        LifecyclePlan again = plan(parsed);
        boolean isStillDue = again.steps().stream()
                .anyMatch(other ->
                        other.key().equals(step.key()) && !other.at().isAfter(run.now()) && !lacksProof(other));
        if (!isStillDue) {
            return;
        }
        IndexStep deletion = deletion(step, documents);
        run.write(report().starting(again, deletion));
        cluster.deleteIndex(
                index.name(),
                "it is older than rules.deleteAfter"
                        + (deletion.snapshot() == null ? "" : ", and Snapshot " + deletion.snapshot() + " has it"));
        finishDeletion();
    }

    /**
     * Blocks writes to an index, and counts its documents. After the block, no document can be written that is neither
     * counted nor in the snapshot.
     */
    private Counted count(IndexDetails index) {
        if (!IndexFacts.isBlocked(index)) {
            cluster.require(api -> api.blockWrites(index.name()));
        }
        return cluster.ask(new CountIndex(index.name(), index.shards(), CountIndex.Moment.After)::run);
    }

    private Optional<SnapshotInfo> stored(SnapshotLookup.Found requiredSnapshot) {
        return cluster.require(api -> api.snapshot(
                requiredSnapshot.repository(),
                requiredSnapshot.snapshot().getStatus().snapshot()));
    }

    private IndexStep started(LifecycleStep step, String action) {
        return new IndexStep(
                action, step.index().name(), step.index().uuid(), Timestamps.text(run.now()), null, null, null, null);
    }

    private IndexStep deletion(LifecycleStep step, Optional<Counted> documents) {
        return new IndexStep(
                step.action().name(),
                step.index().name(),
                step.index().uuid(),
                Timestamps.text(run.now()),
                documents
                        .map(counted -> ((Counted.Of) counted).count().documents())
                        .orElse(null),
                step.requiredSnapshot().map(SnapshotLookup.Found::name).orElse(null),
                proof.map(ProofRule::hasPassed).orElse(null),
                null);
    }

    /** The change in the status, if it is of this kind. */
    private Optional<IndexStep> current(Action action) {
        return Optional.ofNullable(run.resource().getStatus())
                .map(IndexLifecycleStatus::current)
                .filter(step -> action.name().equals(step.action()));
    }

    /**
     * Whether the merge of an index is still in progress. If it is not, this refreshes the index, because searches use
     * the merged segments only after a refresh.
     */
    private boolean isMerging(IndexStep step) {
        boolean merging = mayStillArrive(step.unansweredAt()) || cluster.ask(DataApi::isMerging);
        if (!merging) {
            Outcome<Done> unused = cluster.ask(api -> api.refresh(List.of(step.index())));
        }
        return merging;
    }

    /**
     * Whether a requested deletion may still happen. If the index does not exist any more, it has happened, and this
     * reports it.
     */
    private boolean isDeletionPending() {
        Optional<IndexStep> deletion = current(Action.Delete);
        if (deletion.isEmpty()) {
            return false;
        }
        IndexList all = cluster.require(DataApi::listIndices);
        boolean exists = all.readable().stream()
                        .anyMatch(index -> index.uuid().equals(deletion.get().uuid()))
                || all.unreadable().stream()
                        .anyMatch(index -> index.name().equals(deletion.get().index()));
        if (!exists) {
            finishDeletion();
            return false;
        }
        return mayStillArrive(deletion.get().startedAt());
    }

    private boolean mayStillArrive(String requestedAt) {
        return Timestamps.parse(requestedAt)
                .filter(start -> run.now().isBefore(start.plus(LATE)))
                .isPresent();
    }

    /**
     * Reports a deletion that has happened, in an event and in the status. The event comes first: it can be repeated,
     * and the status then says that it was written.
     */
    private void finishDeletion() {
        IndexStep step = run.resource().getStatus().current();
        DeletedIndex deleted = new DeletedIndex(
                step.index(), Timestamps.text(run.now()), step.documents(), step.snapshot(), step.readBack());
        references.reportDeletion(run.resource(), step.uuid(), deleted);
        run.write(report().deleted(deleted));
    }

    @Override
    public IndexLifecycleStatus waiting(WaitingException why) {
        return report().waiting(why.reason(), why.explanation());
    }

    private LifecycleStatusFactory report() {
        return new LifecycleStatusFactory(run.resource(), run.now());
    }
}
