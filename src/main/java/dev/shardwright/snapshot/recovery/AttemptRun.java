package dev.shardwright.snapshot.recovery;

import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.cluster.recovery.plan.AttemptKind;
import dev.shardwright.snapshot.recovery.plan.ModuleIndices;
import dev.shardwright.snapshot.restore.RestoreReferences;
import dev.shardwright.snapshot.restore.RestoreRun;
import dev.shardwright.snapshot.restore.plan.RestoreTerms;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.verification.Counts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** One run of the workflow of an attempt, in a cluster that serves no client yet. */
public final class AttemptRun extends RestoreRun {
    /** The block for a full disk, which is not restored: Elasticsearch sets and lifts it by the disks that it has. */
    private static final Set<String> OF_FULL_DISK = Set.of("index.blocks.read_only_allow_delete");

    private final AttemptKind kind;

    /** An attempt overwrites only the {@link ModuleIndices} and the data of a standby, which no client has written. */
    public AttemptRun(
            WorkflowRun<Restore, RestoreStatus> run,
            RestoreReferences references,
            TargetClusters clusters,
            AttemptKind kind,
            boolean isIsolated) {
        super(
                run,
                references,
                clusters,
                new RestoreTerms(
                        false,
                        true,
                        isIsolated,
                        kind != AttemptKind.REFRESH,
                        kind != AttemptKind.NEW_CLUSTER,
                        "it is the best match for spec.restoreFrom" + remark(references, run.resource())));
        this.kind = kind;
    }

    /** What the repository says about its choice of this snapshot. */
    private static String remark(RestoreReferences references, Restore attempt) {
        return references
                .repository(attempt)
                .flatMap(RecoveryChoice::in)
                .filter(choice -> Objects.equals(attempt.getSpec().snapshot(), choice.snapshot()))
                .map(RecoveryChoice::message)
                .map(". "::concat)
                .orElse("");
    }

    AttemptKind kind() {
        return kind;
    }

    /** The data that the cluster has from earlier refreshes; empty in a new cluster. */
    Optional<StandbyIndices> standby() {
        return kind == AttemptKind.NEW_CLUSTER ? Optional.empty() : Optional.of(new StandbyIndices(this));
    }

    /** The request for these indices, without the global state and the features, and without these index settings. */
    NewRestore request(List<String> names, Set<String> without) {
        return NewRestore.of(spec(), names)
                .withState(false, List.of())
                .without(OF_FULL_DISK)
                .without(without);
    }

    @Override
    protected LinkState link(SnapshotLocation place) {
        return references().kubernetes().clusterDuringRecovery(restore(), place);
    }

    /** An attempt needs no hold: the next one, or the end of the pause, removes what it has left. */
    @Override
    protected Optional<Holder> holder() {
        return Optional.empty();
    }

    /** A drill proves that the bucket is enough, so it looks for no Snapshot resource with counts. */
    @Override
    public Optional<Counts> counts() {
        return terms().isIsolated() && spec().snapshotRef() == null ? Optional.empty() : super.counts();
    }

    /** Whether the cluster that took the snapshot may still run: in a drill, and with a read-only repository. */
    boolean isBesideOriginal() {
        return terms().isIsolated()
                || repository().map(found -> found.getSpec().readOnly()).orElse(true);
    }

    /** Whether a cluster beside its original may get what has credentials or addresses of production. */
    boolean includesSecurity() {
        return state().from()
                .filter(from -> Boolean.TRUE.equals(from.includeSecurity()))
                .isPresent();
    }

    /** Whether the ElasticCluster that owns the Restore still serves no client. */
    boolean isAwaited() {
        return state().isOpen() && state().from().isPresent();
    }

    /**
     * Waits until all nodes have joined, because the checks of settings and disks need them all. Returns whether one
     * was away.
     */
    boolean awaitNodes() {
        boolean wasAway = state().lacksNodes();
        while (state().lacksNodes()) {
            waitFor(new Obstacle(
                    RestoreReason.ShardsMissing, "a node is away: the recovery continues when all have joined"));
        }
        return wasAway;
    }

    private RecoveryState state() {
        return repository()
                .flatMap(repository -> references().kubernetes().entry(restore(), repository.getSpec()))
                .filter(entry -> restore().hasOwnerReferenceFor(entry.uid()))
                .map(ClusterDirectory.Entry::recovery)
                .orElse(RecoveryState.NONE);
    }

    private Optional<SnapshotRepository> repository() {
        return references().repository(restore());
    }
}
