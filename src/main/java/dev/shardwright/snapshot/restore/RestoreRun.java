package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatusBuilder;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory;
import dev.shardwright.snapshot.restore.plan.RestoreTerms;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.restore.plan.replace.Commands;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.steps.TransferProgress;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.PackedJson;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** One run of the workflow of a Restore, with its cluster and its snapshot. All steps share it. */
public class RestoreRun {
    /** How long a node may be away before that counts. */
    public static final Duration NODE_RETURNS = Duration.ofMinutes(2);

    private final WorkflowRun<Restore, RestoreStatus> run;
    private final RestoreReferences references;
    private final TargetClusters clusters;
    private final RestoreTerms terms;
    private SnapshotLocation chosen;
    private SnapshotLocation recorded;

    public RestoreRun(
            WorkflowRun<Restore, RestoreStatus> run,
            RestoreReferences references,
            TargetClusters clusters,
            RestoreTerms terms) {
        this.run = run;
        this.references = references;
        this.clusters = clusters;
        this.terms = terms;
    }

    public WorkflowRun<Restore, RestoreStatus> run() {
        return run;
    }

    public RestoreReferences references() {
        return references;
    }

    public RestoreTerms terms() {
        return terms;
    }

    public Restore restore() {
        return run.resource();
    }

    public RestoreSpec spec() {
        return restore().getSpec();
    }

    public RestoreStatus status() {
        return Objects.requireNonNullElseGet(restore().getStatus(), RestoreStatus::none);
    }

    /** Whether the Restore has neither started nor ended. */
    public boolean isNew() {
        return !restore().runs() && !restore().hasFinished();
    }

    public RestoreRecord record() {
        return RestoreRecord.of(status())
                .orElseThrow(() -> new WaitingException(
                        RestoreReason.RecordMissing,
                        "status.record cannot be read, so the operator cannot set the index settings back. On the"
                                + " restored indices, correct the settings of spec.indexSettings (by default"
                                + " number_of_replicas and refresh_interval). Open indices that should be overwritten"
                                + " and are closed. Then delete this Restore"));
    }

    /** Writes another record to the status. */
    public RestoreRecord save(RestoreRecord record) {
        update(status -> status.record(record.text()));
        return record;
    }

    /** Writes a change of some fields of the status. */
    public void update(UnaryOperator<RestoreStatusBuilder> change) {
        run.write(change.apply(status().toBuilder()).build());
    }

    /** Stores the mark of the Restore in its cluster, if it needs one. */
    public void mark(RestoreMark mark) {
        if (terms.isMarked()) {
            new Marks(cluster()).write(RestoreMark.name(restore()), PackedJson.pack(mark));
        }
    }

    /** Sets the place for the time without a record. */
    public void choose(SnapshotLocation place) {
        chosen = place;
    }

    /** The snapshot and the cluster: those of the record, or else the chosen ones. */
    public SnapshotLocation place() {
        if (recorded == null && restore().runs()) {
            recorded = record().place();
        }
        return Objects.requireNonNullElse(recorded, chosen);
    }

    public boolean isExternal() {
        return place().clusterRef() == null;
    }

    /** Whether the Restore may use the cluster of this place, and how it is reached. */
    protected LinkState link(SnapshotLocation place) {
        return references.cluster(restore(), place);
    }

    public TargetCluster cluster() {
        SnapshotLocation place = place();
        return cluster(() -> link(place));
    }

    TargetCluster cluster(Supplier<LinkState> link) {
        return clusters.at(link, run::check);
    }

    /** The holder of the cluster settings that the restore changes; empty if no ElasticCluster would release them. */
    protected Optional<Holder> holder() {
        return isExternal() ? Optional.empty() : Optional.of(Holder.ofRate(restore()));
    }

    public RestoreStatusFactory report() {
        return report(Optional.of(place()));
    }

    RestoreStatusFactory report(Optional<SnapshotLocation> place) {
        return new RestoreStatusFactory(restore(), terms, place, run.now());
    }

    public Commands commands() {
        return new Commands(place(), restore().getMetadata().getNamespace());
    }

    public Optional<Counts> counts() {
        return references.counts(restore(), place().snapshot());
    }

    /**
     * Reads the facts, and runs the preflight check with them.
     *
     * @param mounted the indices that are known to be mounted without the counts
     */
    public PreflightCheck.Result check(Set<String> mounted) {
        return check(spec(), RestoreFactsReader.read(cluster(), place(), mounted));
    }

    public PreflightCheck.Result check(RestoreSpec wanted, RestoreFacts facts) {
        PreflightCheck.Result result = PreflightCheck.of(
                wanted,
                place(),
                facts,
                counts(),
                () -> references.pods(restore(), place()),
                RestoreFactsReader.repositories(cluster()));
        return result.with(result.obstacles().stream().map(terms::advising).toList());
    }

    /**
     * Runs the preflight check, and repeats it for a while if it fails only for lack of nodes: the only node that may
     * hold an index can be restarting.
     */
    public PreflightCheck.Result checkWithAllNodes() {
        Instant end = run.now().plus(NODE_RETURNS);
        PreflightCheck.Result checked = check(Set.of());
        while (checked.lacksOnlyNodes() && !spec().dryRun() && run.now().isBefore(end)) {
            waitFor(checked.obstacles().getFirst());
            checked = check(Set.of());
        }
        return checked;
    }

    public void waitFor(Obstacle why) {
        run.write(report().waiting(why.reason(), why.message()));
        run.sleep(Duration.ofSeconds(5));
    }

    /** Waits until the progress is read again. */
    public void pause() {
        run.sleep(TransferProgress.pollInterval(restore().getStatus().startedAt(), run.now()));
    }
}
