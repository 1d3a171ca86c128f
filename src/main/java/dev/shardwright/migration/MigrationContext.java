package dev.shardwright.migration;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.CatchUpStatus;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationSide;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.migration.access.MigrationClusters;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.documents.DocumentCopy;
import dev.shardwright.migration.plan.BlockLimit;
import dev.shardwright.migration.plan.CatchUp;
import dev.shardwright.migration.plan.HibernationRule;
import dev.shardwright.migration.plan.MigrationStatusFactory;
import dev.shardwright.migration.plan.TrafficSwitch;
import dev.shardwright.migration.snapshots.CopyCheck;
import dev.shardwright.migration.snapshots.CopyRound;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What the steps of one run of a Migration share: the resource, both clusters, and the time limit of the cutover. */
final class MigrationContext {
    private final WorkflowRun<Migration, MigrationStatus> run;
    private final MigrationReferences references;
    private final MigrationClusters clusters;
    private final CopyMethod method;
    private final CutoverSteps cutover;

    MigrationContext(
            WorkflowRun<Migration, MigrationStatus> run, MigrationReferences references, TargetClusters connections) {
        this.run = run;
        this.references = references;
        this.clusters = new MigrationClusters(
                cluster(connections, MigrationSpec::source), cluster(connections, MigrationSpec::target));
        this.method = spec().copiesDocuments() ? new DocumentSteps(this) : new SnapshotSteps(this);
        this.cutover = spec().replacesIndex() ? new AliasCutover(this) : new ServiceCutover(this);
    }

    private TargetCluster cluster(TargetClusters connections, Function<MigrationSpec, MigrationSide> side) {
        return connections
                .at(() -> references.cluster(migration(), side.apply(spec())), this::check)
                .limitedBy(() -> limit().ofCall(now()));
    }

    /** Writes were blocked for the longest time that the user allows. */
    static final class OutOfTimeException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Writes the status that the clusters show, if there is one. */
    boolean continuesAs(Optional<MigrationStatus> status) {
        status.ifPresent(run::write);
        return status.isPresent();
    }

    void requireHotIndices(SourceIndices source) {
        Optional<String> warm = source.warmMessage(spec().cutover() != null);
        if (warm.isPresent()) {
            throw new WaitingException(
                    MigrationReason.WarmIndices,
                    status().startedAt() == null ? warm.get() : warm.get() + " of a new Migration");
        }
    }

    /** Points the Service of the application to the source, which it must do before anything is copied. */
    void createService() {
        traffic().pointingTo(spec().source(), findService()).ifPresent(references::apply);
    }

    /** The Service of the application; empty if it does not exist. One that points elsewhere may already be in use. */
    Optional<Service> findService() {
        Optional<String> problem = traffic().problem();
        if (problem.isPresent()) {
            throw new WaitingException(MigrationReason.InvalidSpec, problem.get());
        }
        Optional<Service> service = references.service(migration());
        Optional<Message> conflict = traffic().conflict(service, references.otherOwner(migration(), service));
        if (conflict.isPresent()) {
            throw new WaitingException(MigrationReason.ServiceTaken, conflict.get());
        }
        return service;
    }

    /** Waits unless the application can reach both clusters through the Service. */
    void requireSameUrl() {
        if (!traffic().isWanted()) {
            return;
        }
        Optional<String> mismatch = traffic()
                .mismatch(
                        clusters.source().endpoint().target(),
                        clusters.target().endpoint().target());
        if (mismatch.isPresent()) {
            throw new WaitingException(MigrationReason.InvalidSpec, mismatch.get());
        }
    }

    /** Waits until the operator has seen both clusters. After its start, it does not know all ElasticClusters yet. */
    void waitForClusters() {
        links().forEach(LinkState::requireSeen);
    }

    List<LinkState> links() {
        return List.of(
                references.cluster(migration(), spec().source()), references.cluster(migration(), spec().target()));
    }

    /**
     * Notes in an annotation that the mark of the success is still to be written. The success is marked after it is in
     * the status, so that a cluster that does not answer cannot delay it.
     */
    void markLater() {
        run.annotate(Map.of(Origin.MARK_PENDING, "true"));
    }

    BlockLimit limit() {
        return BlockLimit.of(migration());
    }

    /** Ends the current step if the workflow must stop, or if writes were blocked for too long. */
    void check() {
        run.check();
        if (limit().untilInterruption(now()).filter(left -> !left.isPositive()).isPresent()) {
            throw new OutOfTimeException();
        }
    }

    /** Writes the status, also if the time for the cutover is over. */
    void write(MigrationStatus status) {
        run.write(status);
    }

    /** Writes the next phase, unless the workflow must stop or the time for the cutover is over. */
    void next(MigrationStatus status) {
        check();
        run.write(status);
    }

    /** Interrupts the cutover if there is an obstacle. */
    boolean reopens(Reason reason, Optional<Message> obstacle) {
        obstacle.ifPresent(why -> next(report().reopening(reason, why)));
        return obstacle.isPresent();
    }

    /** The status for a wait. What a dry run finds is the report that the user has asked for, and no cause for an alert. */
    MigrationStatus waiting(WaitingException why) {
        if (phase() == null && spec().onlyChecks()) {
            return report().waiting(MigrationReason.DryRun, why.explanation());
        }
        return HibernationRule.cause(why.reason(), migration(), links())
                .map(cause -> report().waiting(cause.reason(), cause.explanation()))
                .orElseGet(() -> report().waiting(why.reason(), why.explanation()));
    }

    MigrationStatusFactory report() {
        return new MigrationStatusFactory(migration(), run.now());
    }

    CopyRound round() {
        return new CopyRound(migration(), references);
    }

    CopyCheck copies() {
        return new CopyCheck(migration(), references, clusters);
    }

    DocumentCopy documents() {
        return new DocumentCopy(clusters.source(), clusters.target(), references.workers(migration()));
    }

    TargetPreparation target() {
        return new TargetPreparation(run, references, clusters);
    }

    MigrationAliases aliases() {
        return new MigrationAliases(this);
    }

    TargetPolicies policies() {
        return new TargetPolicies(migration(), references, clusters);
    }

    MigrationHistory earlier() {
        return new MigrationHistory(run, references, clusters);
    }

    CopyMethod method() {
        return method;
    }

    CutoverSteps cutover() {
        return cutover;
    }

    SourceIndices source() {
        return cutover.source();
    }

    CatchUpStatus catchUp() {
        return Optional.ofNullable(status().catchUp()).orElse(CatchUp.NONE);
    }

    TrafficSwitch traffic() {
        return new TrafficSwitch(migration());
    }

    Instant now() {
        return run.now();
    }

    Phase phase() {
        return status().phase();
    }

    Migration migration() {
        return run.resource();
    }

    MigrationSpec spec() {
        return migration().getSpec();
    }

    MigrationStatus status() {
        return Optional.ofNullable(migration().getStatus()).orElseGet(MigrationStatus::none);
    }

    Move move() {
        return move(migration());
    }

    /** The move of the application that a Migration requests; null if it has no cutover. */
    static Move move(Migration migration) {
        Cutover cutover = migration.getSpec().cutover();
        return cutover == null ? null : cutover.move();
    }

    WorkflowRun<Migration, MigrationStatus> run() {
        return run;
    }

    MigrationReferences references() {
        return references;
    }

    MigrationClusters clusters() {
        return clusters;
    }
}
