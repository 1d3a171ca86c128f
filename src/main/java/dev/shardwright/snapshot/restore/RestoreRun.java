package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.record.CoverageBuilder;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.restore.plan.replace.Commands;
import dev.shardwright.snapshot.steps.TransferProgress;
import dev.shardwright.snapshot.verification.Counts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One run of the workflow of a Restore, with its cluster and its snapshot. All steps share it. */
record RestoreRun(
        WorkflowRun<Restore, RestoreStatus> run,
        RestoreReferences references,
        TargetCluster cluster,
        SnapshotLocation place) {
    static RestoreRun of(
            WorkflowRun<Restore, RestoreStatus> run,
            RestoreReferences references,
            TargetClusters clusters,
            SnapshotLocation place) {
        return new RestoreRun(
                run, references, clusters.at(() -> references.cluster(run.resource(), place), run::check), place);
    }

    Restore restore() {
        return run.resource();
    }

    RestoreSpec spec() {
        return restore().getSpec();
    }

    /**
     * The policy for this Restore. It is derived from the present owner each time, so a Restore that has lost its owner
     * deletes nothing.
     */
    RestorePolicy policy() {
        return RestorePolicy.of(restore());
    }

    /** Whether the cluster that took the snapshot may still run: in a drill, and with a read-only repository. */
    boolean isCopy() {
        return policy().isIsolated()
                || references
                        .repository(restore())
                        .map(repository -> repository.getSpec().readOnly())
                        .orElse(true);
    }

    boolean isExternal() {
        return place.clusterRef() == null;
    }

    RestoreStatusFactory report() {
        return new RestoreStatusFactory(restore(), place, run.now());
    }

    Commands commands() {
        return new Commands(place, restore().getMetadata().getNamespace());
    }

    /** Writes another record to the status. */
    RestoreRecord save(RestoreRecord record) {
        run.write(report().recorded(record));
        return record;
    }

    Optional<Counts> counts() {
        return references.counts(restore(), place.snapshot());
    }

    /** What the cluster and the repository show, and the result of the preflight check with it. */
    record Checked(RestoreFacts facts, PreflightCheck.Result result) {
        Checked with(List<Obstacle> obstacles) {
            return new Checked(facts, result.with(obstacles, List.of()));
        }

        Checked with(UnaryOperator<CoverageBuilder> change) {
            RestoreRecord record = result.record();
            return with(record.with(change.apply(record.coverage().toBuilder()).build()));
        }

        Checked with(RestoreRecord record) {
            return new Checked(facts, new PreflightCheck.Result(result.preflight(), result.obstacles(), record));
        }

        boolean hasPassed() {
            return result.obstacles().isEmpty();
        }
    }

    /**
     * Reads the facts, and runs the preflight check with them.
     *
     * @param mounted the indices that are known to be mounted without the counts
     */
    Checked check(Set<String> mounted) {
        return check(RestoreFactsReader.read(cluster, place, mounted));
    }

    Checked check(RestoreFacts facts) {
        return check(spec(), facts);
    }

    Checked check(RestoreSpec wanted, RestoreFacts facts) {
        PreflightCheck.Result result = PreflightCheck.of(
                wanted,
                place,
                facts,
                counts(),
                () -> references.pods(restore(), place),
                RestoreFactsReader.repositories(cluster));
        return new Checked(facts, result)
                .with(result.obstacles().stream().map(policy()::forUser).toList());
    }

    /**
     * Runs the preflight check, and repeats it for a while if it fails only for lack of nodes: the only node that may
     * hold an index can be restarting.
     */
    Checked checkWithAllNodes() {
        Instant end = run.now().plus(RestorePolicy.NODE_RETURNS);
        Checked checked = check(Set.of());
        while (checked.result().lacksOnlyNodes()
                && !spec().dryRun()
                && run.now().isBefore(end)) {
            waitFor(checked.result().obstacles().getFirst());
            checked = check(Set.of());
        }
        return checked;
    }

    /**
     * Waits until all nodes have joined, because the checks of settings and disks need them all. Returns whether one
     * was away.
     */
    boolean awaitNodes() {
        boolean wasAway = references.lacksNodes(restore());
        while (references.lacksNodes(restore())) {
            waitFor(new Obstacle(
                    RestoreReason.ShardsMissing, "a node is away: the recovery continues when all have joined"));
        }
        return wasAway;
    }

    void waitFor(Obstacle why) {
        run.write(report().waiting(why.reason(), why.message()));
        run.sleep(Duration.ofSeconds(5));
    }

    /** Waits until the progress is read again. */
    void pause() {
        run.sleep(TransferProgress.pollInterval(restore().getStatus().startedAt(), run.now()));
    }
}
