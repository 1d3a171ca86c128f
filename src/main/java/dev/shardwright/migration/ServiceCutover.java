package dev.shardwright.migration;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.MigrationDeletion.Usage;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.plan.MigrationMark;
import dev.shardwright.migration.plan.TrafficSwitch;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Switches the application to another cluster, with its Service if it has one. Marks in both clusters show the state. */
final class ServiceCutover implements CutoverSteps {
    /** The application must be switched within this time after the check that nothing was written to the source. */
    private static final Duration CHECK_LASTS = Duration.ofMinutes(1);

    private final MigrationContext context;

    ServiceCutover(MigrationContext context) {
        this.context = context;
    }

    @Override
    public void check(MigrationPreflight preflight, MigrationPreflight.Both both) {
        preflight.checkBetweenClusters(both);
    }

    @Override
    public boolean continuesEarlierAttempt() {
        return context.continuesAs(context.earlier().status());
    }

    @Override
    public boolean hasSwitchedBefore() {
        return context.continuesAs(context.earlier().succeeded());
    }

    @Override
    public SourceIndices source() {
        return context.clusters().sourceIndices(context.spec().indices());
    }

    @Override
    public Optional<Message> prepareTarget(SourceIndices source) {
        return context.target().prepare(source);
    }

    @Override
    public void beforeRounds(SourceIndices source) {
        context.target().require(source);
        context.write(context.status().toBuilder()
                .leftBehind(new SourceInventory(context.clusters()).leftBehind(source, Set.of()))
                .build());
    }

    @Override
    public void beforeOrder(SourceIndices source, Task task) {
        if (task != Task.Finish) {
            context.target().require(source);
        }
    }

    @Override
    public Optional<Message> conflict(SourceIndices source, Set<String> own) {
        return context.aliases().conflict(source, own);
    }

    @Override
    public Optional<String> changedAliases(SourceIndices source) {
        return context.aliases().difference(source);
    }

    @Override
    public MigrationStatus switching(long documents, SourceIndices source) {
        return context.report().switching(documents, context.policies().pending(source));
    }

    @Override
    public void markBlocked() {
        mark(MigrationMark.State.Blocked, context.clusters().source());
    }

    @Override
    public void markOpen() {
        mark(MigrationMark.State.Open, context.clusters().source());
    }

    private void mark(MigrationMark.State state, TargetCluster cluster) {
        new MigrationMarks(cluster)
                .write(context.migration(), MigrationMark.of(state, context.status(), context.now()));
    }

    /**
     * Switches the application to the target after the last checks. The aliases come first, because the application
     * needs them when the Service points to the target.
     */
    @Override
    public void switchApplication() {
        context.markLater();
        TrafficSwitch traffic = context.traffic();
        Optional<Service> service = context.references().service(context.migration());
        if (traffic.isTaken(service)) {
            throw new FailedException(
                    MigrationReason.ServiceTaken,
                    "Service " + traffic.name() + " is no longer the one that this Migration created");
        }
        if (!traffic.pointsTo(context.spec().target(), service)) {
            requireTimeLeft(); // the operator may have been down since the last check
            if (!context.target().isReady()) {
                throw new FailedException(MigrationReason.TargetNotPrepared, TargetPreparation.BEGUN_EARLIER);
            }
            mark(MigrationMark.State.Switching, context.clusters().source());
            context.method().beforeSwitch();
            context.aliases().hideRemoved();
            Map<String, Long> operations = new TargetWrites(context).atSwitch();
            requireSameAliases();
            Optional<String> changed = context.method().changedIndex();
            if (changed.isPresent()) {
                throw new FailedException(
                        MigrationReason.SourceChanges, "index " + changed.get() + " was written to before the switch");
            }
            requireTimeLeft(); // the check of thousands of indices takes minutes
            Instant checked = context.now();
            // This write is refused if the user has requested a roll-back in the meantime.
            context.write(context.report().checked().toBuilder()
                    .operationsAtSwitch(operations)
                    .build());
            context.clusters().createAliases(context.spec().cutover().aliases(), () -> requireRecent(checked));
            traffic.pointingTo(context.spec().target(), service).ifPresent(context.references()::apply);
        }
        boolean hasMore = !context.status().pendingPolicies().isEmpty()
                || context.method().hasLastSteps();
        context.write(
                hasMore
                        ? context.report().at(Phase.StartingPolicies)
                        : context.report().switched(Message.NONE));
    }

    /**
     * Fails the Migration if the aliases have changed since the last copy, or have a conflict. A write block does not
     * keep a client from changing aliases.
     */
    private void requireSameAliases() {
        SourceIndices source = context.source();
        Optional<String> changed = context.aliases().difference(source);
        if (changed.isPresent()) {
            throw new FailedException(
                    MigrationReason.SourceChanges,
                    "the aliases of index " + changed.get() + " changed before the switch");
        }
        Optional<Message> conflict = context.aliases().conflict(source, Set.of());
        if (conflict.isPresent()) {
            throw new FailedException(MigrationReason.AliasConflict, conflict.get());
        }
    }

    private void requireTimeLeft() {
        if (context.limit()
                .left(context.now())
                .filter(left -> !left.isPositive())
                .isPresent()) {
            throw new FailedException(
                    MigrationReason.BlockTooLong,
                    "the application was not switched within the time in spec.cutover.maxBlockSeconds ("
                            + context.spec().cutover().maxBlockSeconds() + " s)");
        }
    }

    /**
     * Lets the workflow begin again if the check of the source is too old. A request may have waited for others to the
     * same cluster.
     */
    private void requireRecent(Instant checked) {
        if (context.now().isAfter(checked.plus(CHECK_LASTS))) {
            throw new WaitingException(ConnectionReason.Overloaded, "the target was busy: the source is checked again");
        }
    }

    /**
     * Starts the lifecycle policies on the target, and ends the Migration. The mark of the success comes first, so that
     * a Migration that loses its status now still starts the policies.
     */
    @Override
    public void finish() {
        context.markLater();
        mark(MigrationMark.State.Succeeded, context.clusters().target());
        Message remark = context.method().afterSwitch();
        context.write(context.report().switched(remark));
    }

    @Override
    public Optional<Runnable> successMark() {
        return Optional.of(context.earlier()::markSuccess);
    }

    @Override
    public void undoSwitch() {
        if (context.status().switchedAt() != null) {
            context.clusters().removeAliases(context.spec().cutover().aliases());
            mark(MigrationMark.State.Open, context.clusters().target());
        }
    }

    @Override
    public Usage usage() {
        return MigrationDeletion.usage(context.migration(), context.references().service(context.migration()));
    }

    @Override
    public List<String> leftBlocked() {
        return MigrationDeletion.leftBlocked(context.migration());
    }
}
