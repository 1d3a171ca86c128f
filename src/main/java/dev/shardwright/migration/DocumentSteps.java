package dev.shardwright.migration;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.CatchUpStatus;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.documents.DocumentCopy;
import dev.shardwright.migration.documents.HandOver;
import dev.shardwright.migration.documents.LostCopies;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.plan.OrderProgress;
import dev.shardwright.migration.documents.resources.CopyJob;
import dev.shardwright.migration.plan.CatchUp;
import dev.shardwright.migration.plan.MigrationStatusFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The rounds of a Migration that copies documents. Each gives the Job one order, and waits for its pods. */
final class DocumentSteps implements CopyMethod {
    /**
     * The pause between two looks at the progress near the switch. It is short, because it delays the end of the write
     * block.
     */
    private static final Duration POLL = Duration.ofMillis(250);

    /** The reasons of a copy that is running. With these, the step itself has waited already. */
    private static final Set<Reason> RUNNING =
            Set.of(MigrationReason.Copying, MigrationReason.CatchUpCopying, MigrationReason.DeltaCopying);

    /** While the Migration waits for the user, it looks this often for an index that must be copied again. */
    private static final Duration WATCH = Duration.ofMinutes(1);

    private static final Duration FIRST_POLL = Duration.ofMillis(50);
    private static final Duration SLOW_POLL = Duration.ofSeconds(1);

    /** How long one attempt waits while the logins are not ready. The next one creates the Job, if it can start then. */
    private static final Duration WITHOUT_LOGINS = Duration.ofMillis(400);
    /**
     * How long one attempt waits for the pods or for replicas. After this time, the status gets the progress, and the
     * workflow reads its resource again.
     */
    private static final Duration ATTEMPT = Duration.ofSeconds(10);

    /** How long the copy waits for a new replica to start. A Restore waits just as long. */
    private static final Duration REPLICAS_START = Duration.ofSeconds(3);

    private final MigrationContext context;
    private final CatchUpSteps catchUp;

    DocumentSteps(MigrationContext context) {
        this.context = context;
        this.catchUp = new CatchUpSteps(context);
    }

    @Override
    public void check(MigrationPreflight preflight, MigrationPreflight.Both both) {
        preflight.check(() -> {
            DocumentCopy.Findings found = context.documents().check();
            preflight.findings().obstacles(MigrationReason.CannotCopy, found.obstacles());
            preflight.findings().remarks(found.remarks());
            if (context.spec().cutover() != null) {
                context.requireHotIndices(both.indices());
            }
        });
    }

    @Override
    public MigrationStatus started() {
        return context.report().started(Phase.Copying).toBuilder()
                .controlIndex(new CopyJob(context.migration()).controlIndex())
                .build();
    }

    @Override
    public Phase catchUpPhase() {
        return Phase.CatchUpCopying;
    }

    @Override
    public Phase lastPhase() {
        return Phase.DeltaCopying;
    }

    @Override
    public void step(Phase phase) {
        switch (phase) {
            case Copying -> copyAll();
            case Waiting -> {
                if (watchCopies()) {
                    catchUp.waitForCutover();
                }
            }
            case CatchUpCopying -> copyChanges();
            case DeltaCopying -> copyLastChanges();
            default -> throw new IllegalStateException("a copy of documents has no phase " + phase);
        }
    }

    @Override
    public Optional<Duration> pause(Reason reason) {
        if (context.phase() == Phase.Waiting && MigrationWorkflow.NEEDS_USER.contains(reason)) {
            return Optional.of(WATCH);
        }
        return RUNNING.contains(reason) ? Optional.of(POLL) : Optional.empty();
    }

    @Override
    public Predicate<String> blockedBySetting() {
        return context.documents().blockedBySetting();
    }

    @Override
    public Optional<String> changedIndex() {
        DocumentCopy copy = context.documents();
        Map<String, String> marks = copy.marks();
        Map<String, String> now = copy.marksNow(marks.keySet());
        return context.clusters().findChange(context.spec().indices(), marks.keySet(), index -> !marks.get(index)
                .equals(now.get(index)));
    }

    @Override
    public Set<String> created() {
        return Set.copyOf(context.documents().copies().values());
    }

    @Override
    public void beforeSwitch() {
        context.documents().handOver().beforeSwitch(context.now());
    }

    @Override
    public boolean hasLastSteps() {
        return context.documents().handOver().hasLastSteps();
    }

    @Override
    public Message afterSwitch() {
        return context.documents().handOver().afterSwitch(context.now(), context.policies()::start);
    }

    private void copyAll() {
        if (!carryOut(Task.Compare)) {
            return;
        }
        DocumentCopy copy = context.documents();
        long unassigned = awaitReplicas(copy.handOver(), copy.addsReplicas() ? REPLICAS_START : Duration.ZERO);
        SourceIndices source = context.source();
        long documents = copy.countOnTarget(source.indices());
        String result =
                Plural.of(documents, "document is", "documents are") + " on the target, compared by ID and content";
        if (unassigned > 0) {
            result += ". " + Plural.of(unassigned, "replica has", "replicas have")
                    + " no node there: GET _cluster/allocation/explain says why";
        }
        if (context.spec().cutover() == null) {
            context.target().require(source);
            detachRemoved(source);
            beforeSwitch();
            context.aliases().hideRemoved();
            context.write(context.status().toBuilder()
                    .pendingPolicies(context.policies().pending(source))
                    .build());
            result += ". What was written to the source during the copy can be missing"
                    + context.report().removed() + afterSwitch();
            context.markLater();
        } else {
            List<String> later = copy.untracked();
            result += later.isEmpty()
                    ? ""
                    : ". These indices stay empty until writes are blocked: " + ShortList.of(later);
        }
        context.next(context.report().copied(MigrationReason.Verified, Message.of(result), documents));
    }

    /**
     * Gives the copies their replicas, and waits for them. A replica does not show whether a node will take it, so the
     * wait ends when none has been copied for a moment. Returns how many have no node.
     */
    private long awaitReplicas(HandOver handOver, Duration toStart) {
        List<String> indices = handOver.settle();
        Instant start = context.now();
        Instant moved = start;
        while (true) {
            HandOver.Replicas left = handOver.replicas(indices);
            if (left.copying() > 0) {
                moved = context.now();
                if (moved.isAfter(start.plus(ATTEMPT))) {
                    throw new WaitingException(
                            running(), "copying replicas: " + (left.copying() + left.unassigned()) + " left");
                }
            } else if (left.unassigned() == 0 || !context.now().isBefore(moved.plus(toStart))) {
                return left.unassigned();
            }
            context.run().sleep(POLL);
        }
    }

    private void detachRemoved(SourceIndices source) {
        Map<String, String> copies = new TreeMap<>(context.documents().copies());
        source.indices().forEach(copies::remove);
        context.aliases().detachRemoved(Set.copyOf(copies.values()));
    }

    /**
     * Pauses the Job while the user decides, and checks that the copies are still of use. A copy that is of no use any
     * more is named, and stays until the user acts: the source may have lost its documents by mistake.
     *
     * @return false if the first copy goes on
     */
    private boolean watchCopies() {
        boolean isCopied = MigrationStatusFactory.isCopied(context.migration());
        if (context.move() == Move.Wait || CatchUp.isStuck(context.migration())) {
            context.documents().pause();
            LostCopies lost;
            try {
                lost = context.documents().lostCopies();
            } catch (WaitingException e) {
                if (isCopied) {
                    // A cluster may restart during the wait. Each order checks this again.
                    return true;
                }
                throw e;
            }
            if (!lost.isEmpty() && !lost.areAllAbsent()) {
                waitWith(lost);
            }
            isCopied &= lost.isEmpty();
        }
        if (!isCopied) {
            context.next(context.report().at(Phase.Copying).toBuilder()
                    .round(CatchUp.currentRound(context.migration()) + 1)
                    .build());
        }
        return isCopied;
    }

    private void waitWith(LostCopies lost) {
        WaitingException wait = CatchUp.isStuck(context.migration())
                ? new WaitingException(
                        MigrationReason.BlockTooLong, context.report().blockTooLong())
                : new WaitingException(
                        MigrationReason.Waiting,
                        lost.text() + ". To copy now, delete each of these on the target. Otherwise, setting"
                                + " spec.cutover.move to Proceed deletes and copies them before writes are blocked");
        context.write(context.report().waitingToCopyAgain(lost.text(), wait.reason(), wait.explanation()));
        throw wait;
    }

    private void copyChanges() {
        if (!carryOut(Task.Copy)) {
            return;
        }
        try {
            catchUp.requireReadyForCutover();
        } catch (WaitingException e) {
            // That phase waits for the same cause, and then measures a new round.
            context.next(context.report().at(Phase.Waiting));
            return;
        }
        CatchUpStatus round = CatchUp.measured(context.migration(), Optional.empty(), context.now());
        if (context.documents().untracked().isEmpty()) {
            catchUp.decideAfter(round);
        } else {
            // The round says nothing about the indices that are copied only during the block.
            context.next(context.report().blocking(CatchUp.restarted(round)));
        }
    }

    private void copyLastChanges() {
        if (!carryOut(Task.Finish)) {
            return;
        }
        DocumentCopy copy = context.documents();
        SourceIndices source = context.source();
        CutoverSteps cutover = context.cutover();
        if (context.reopens(MigrationReason.TargetNotPrepared, cutover.prepareTarget(source))
                || context.reopens(MigrationReason.AliasConflict, cutover.conflict(source, created()))) {
            return;
        }
        detachRemoved(source);
        DocumentCopy.Count count = copy.count();
        // A write block does not keep aliases, mappings or settings from changing.
        Optional<String> changed =
                cutover.changedAliases(source).or(copy::outdatedIndex).or(this::changedIndex);
        if (changed.isPresent()) {
            context.next(context.report().copyingAgain(changed.get()));
            return;
        }
        if (!count.unequal().isEmpty()) {
            // With segment replication, a replica of the source can lag. The limit of the block ends this wait.
            throw new WaitingException(
                    ConnectionReason.UnexpectedAnswer,
                    "the source and the target report different numbers of documents for "
                            + ShortList.of(count.unequal()));
        }
        if (!context.reopens(
                MigrationReason.ClusterChanging, cutover.runningSnapshot().map(Message::of))) {
            context.next(cutover.switching(count.documents(), source));
        }
    }

    /**
     * Gives the order of the current round, unless the control index has it, and then the order to rest.
     *
     * @return false if the status has changed, so that another step follows
     */
    private boolean carryOut(Task task) {
        DocumentCopy copy = context.documents();
        int work = 2 * CatchUp.currentRound(context.migration()) + 1;
        int rest = work + 1;
        Optional<CopyOrder> stored = copy.lastOrder();
        int last = stored.map(CopyOrder::number).orElse(0);
        if (last < work || last > rest || stored.orElseThrow().hasOtherProtocol()) {
            if (context.cutover().hasSwitchedBefore()) {
                return false;
            }
            if (last >= work) { // the status comes from a backup of Kubernetes, or the order from another release
                nextRound(last / 2 + 1);
                return false;
            }
            if (!endOrder(last, task) || !order(work, task)) {
                return false;
            }
        }
        if (last < rest) {
            if (!await(work, task)) {
                return false;
            }
            copy.orderRest(rest);
        }
        return awaitRest(rest, task);
    }

    /**
     * Ends the last order, and waits until all pods rest. A pod that is still at an earlier order could write its
     * documents into a copy that the next one creates again.
     */
    private boolean endOrder(int last, Task task) {
        boolean isWork = last % 2 == 1;
        if (isWork) {
            context.documents().orderRest(last + 1);
        }
        return last == 0 || awaitRest(isWork ? last + 1 : last, task);
    }

    /**
     * Waits until the pods rest, and the target has ended their requests. It goes on with one whose pod was killed, and
     * that could bring back a deleted document after the last comparison.
     */
    private boolean awaitRest(int order, Task task) {
        if (!await(order, task)) {
            return false;
        }
        Instant end = context.now().plus(ATTEMPT);
        for (List<String> busy = context.documents().beingWritten();
                !busy.isEmpty();
                busy = context.documents().beingWritten()) {
            if (context.now().isAfter(end)) {
                throw new WaitingException(
                        MigrationReason.JobNotRunning,
                        "the target still works on a write request for " + ShortList.of(busy)
                                + ". If other clients write to these indices, stop them");
            }
            context.run().sleep(POLL);
        }
        return true;
    }

    /**
     * Gives the Job an order. Returns false if it gives none, because the order needs a person or much time: the source
     * must then accept writes again, or the first copy goes on.
     */
    private boolean order(int number, Task task) {
        SourceIndices source = context.source();
        if (task != Task.Finish) {
            context.createService();
            Optional<String> closed = source.closedMessage();
            if (closed.isPresent()) {
                throw new WaitingException(MigrationReason.IndexClosed, closed.get());
            }
        }
        try {
            context.cutover().beforeOrder(source, task);
            context.aliases().deleteReplaced(source, this::created);
            return context.documents().order(number, task, lost -> announce(lost, task));
        } catch (WaitingException e) {
            if (task != Task.Finish || !MigrationReason.CannotCopy.equals(e.reason())) {
                throw e;
            }
            context.next(context.report().reopening(e.reason(), e.explanation()));
            return false;
        }
    }

    /**
     * Reports in the status that these indices must be copied again, and returns whether this order may do it. That
     * takes long, so only the first copy does it.
     */
    private boolean announce(LostCopies lost, Task task) {
        context.next(
                task == Task.Finish
                        ? context.report().reopening(MigrationReason.CannotCopy, lost.text())
                        : context.report().copyingFromStart(lost.text()));
        return task == Task.Compare;
    }

    private boolean await(int order, Task task) {
        DocumentCopy copy = context.documents();
        OrderProgress progress = copy.progress(order);
        if (progress.isDone()) {
            return true;
        }
        boolean hasLogins = copy.keepRunning();
        Instant start = context.now();
        Instant end = start.plus(hasLogins ? ATTEMPT : WITHOUT_LOGINS);
        while (!progress.isDone()) {
            if (!copy.answer(progress.requests())) {
                nextRound(CatchUp.currentRound(context.migration()) + 1);
                return false;
            }
            if ((hasLogins && progress.problem().isPresent()) || !context.now().isBefore(end)) {
                break;
            }
            context.run().sleep(pollAfter(Duration.between(start, context.now()), task));
            progress = copy.progress(order);
        }
        if (progress.isDone()) {
            return true;
        }
        // The pods can be at work before the status of their logins shows that they may.
        if (!hasLogins && (progress.reports().isEmpty() || progress.problem().isPresent())) {
            throw new WaitingException(running(), "waiting until the nodes accept the temporary login of the Job");
        }
        if (progress.problem().isPresent()) {
            answer(progress.problem().get(), task);
            return false;
        }
        // So soon after its start, Kubernetes may not show yet that a pod which reports is running.
        Optional<Message> trouble = hasLogins ? copy.trouble(context.now()) : Optional.empty();
        throw trouble.isPresent()
                ? new WaitingException(MigrationReason.JobNotRunning, trouble.get())
                : new WaitingException(
                        running(), progress.text(task == Task.Compare ? copy.countOrdered() : Optional.empty()));
    }

    /** Many orders are done at once, so the pauses begin short. Each is a fifth of the time so far, within limits. */
    private static Duration pollAfter(Duration waited, Task task) {
        Duration longest = task == Task.Compare ? SLOW_POLL : POLL;
        return Duration.ofMillis(Math.clamp(waited.toMillis() / 5, FIRST_POLL.toMillis(), longest.toMillis()));
    }

    /** Begins another round if that can help. Otherwise the workflow waits, or ends the block. */
    private void answer(CopyReport report, Task task) {
        String problem = Objects.requireNonNullElse(report.problem(), "a pod of the Job reports " + report.state());
        if (report.state() == CopyReport.State.Waiting) {
            throw new WaitingException(
                    MigrationReason.JobNotRunning,
                    context.documents().trouble(context.now()).orElse(Message.of(problem)));
        }
        if (report.state() == CopyReport.State.Outdated
                || context.documents().outdatedIndex().isPresent()) {
            nextRound(CatchUp.currentRound(context.migration()) + 1);
            return;
        }
        boolean differs = report.state() == CopyReport.State.Differs;
        boolean isAltered = report.state() == CopyReport.State.Altered;
        boolean isFoundAgain = isAltered
                || (report.state() == CopyReport.State.Refused
                        && context.documents().untracked().isEmpty());
        if (task == Task.Finish && isFoundAgain) {
            // The next round finds it again before it blocks writes, and waits for the user.
            context.next(context.report().reopening(MigrationReason.CannotCopy, problem));
            return;
        }
        if (task == Task.Finish) {
            throw new FailedException(differs ? MigrationReason.DocumentMismatch : MigrationReason.CannotCopy, problem);
        }
        throw new WaitingException(
                MigrationReason.CannotCopy,
                differs || isAltered ? problem + " To copy the whole index again, delete it on the target." : problem);
    }

    /**
     * Begins this round in the present phase. While writes are blocked, it goes back to the check of the block, which
     * begins the round.
     */
    private void nextRound(int round) {
        MigrationStatus again =
                context.report().at(context.phase() == Phase.DeltaCopying ? Phase.Blocking : context.phase());
        context.next(again.toBuilder()
                .round(context.phase() == Phase.DeltaCopying ? round - 1 : round)
                .build());
    }

    private MigrationReason running() {
        return MigrationStatusFactory.reason(context.phase());
    }
}
