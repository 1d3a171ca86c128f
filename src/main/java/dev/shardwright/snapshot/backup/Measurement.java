package dev.shardwright.snapshot.backup;

import dev.shardwright.api.snapshot.ByteProgress;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.datadrop.Amounts;
import dev.shardwright.snapshot.datadrop.MeasuredSnapshot;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.verification.Counts;
import java.util.Map;
import java.util.Optional;

/**
 * Completes status.applicationData and status.bytes of a Snapshot once, also if an earlier release has taken it. Retention then
 * compares runs without reading the repository.
 */
final class Measurement implements Workflow<SnapshotStatus> {
    private final Workflow<SnapshotStatus> work;
    private final WorkflowRun<Snapshot, SnapshotStatus> run;
    private final SnapshotReferences references;
    private final TargetCluster cluster;

    /**
     * Adds the measurement to the workflow of a Snapshot.
     *
     * @param work the workflow of the Snapshot, which runs first
     */
    Measurement(
            Workflow<SnapshotStatus> work,
            WorkflowRun<Snapshot, SnapshotStatus> run,
            SnapshotReferences references,
            TargetClusters clusters) {
        this.work = work;
        this.run = run;
        this.references = references;
        this.cluster = clusters.at(() -> references.cluster(run.resource()), run::check);
    }

    static boolean isDue(Snapshot snapshot, Optional<SnapshotRepository> repository) {
        return MeasuredSnapshot.isPending(snapshot)
                && repository.filter(RepositoryReadiness::isVerified).isPresent();
    }

    @Override
    public void run() {
        work.run();
        Optional<SnapshotRepository> repository = references.repository(run.resource());
        if (!isDue(run.resource(), repository)) {
            return;
        }
        try {
            measure(repository.orElseThrow());
        } catch (WaitingException e) {
            // Retention keeps the snapshot meanwhile. The next check of the repository leads to another attempt.
        }
    }

    private void measure(SnapshotRepository place) {
        String repository = Registration.name(place);
        SnapshotStatus status = run.resource().getStatus();
        SnapshotInfo info = cluster.require(api -> api.snapshot(repository, status.snapshot()))
                .orElse(null);
        if (info == null || !info.uuid().equals(status.uuid())) {
            return; // The PresenceCheck reports that it is lost.
        }
        Counts counts = references
                .counts(run.resource())
                .filter(stored -> stored.snapshot().equals(info.name()))
                .orElseGet(() -> SnapshotCounts.lost(info));
        Map<String, Long> sizes = sizes(place, info.name());
        run.write(status.toBuilder()
                .bytes(added(repository, info.name()).orElse(null))
                .applicationData(
                        Amounts.of(info, Amounts.indicesOfApplications(info), counts.indices(), Optional.of(sizes)))
                .build());
    }

    /** What the snapshot has added to the repository. Nothing depends on it, so one attempt is enough. */
    private Optional<ByteProgress> added(String repository, String snapshot) {
        return cluster.attempt(api -> api.progress(repository, snapshot))
                .flatMap(progress -> progress)
                .map(progress -> new ByteProgress(
                        progress.added().bytes(), progress.added().bytes()));
    }

    /**
     * The sizes of the indices; none if the server refuses to report them, or an external one takes too long. Retention
     * waits for the measurement, so it must not stay open for ever.
     */
    private Map<String, Long> sizes(SnapshotRepository place, String snapshot) {
        String repository = Registration.name(place);
        if (place.getSpec().external() != null) {
            return cluster.attempt(api -> api.indexSizes(repository, snapshot)).orElse(Map.of());
        }
        return cluster.ask(api -> api.indexSizes(repository, snapshot))
                        instanceof Outcome.Accepted<Map<String, Long>>(var reported)
                ? reported
                : Map.of();
    }

    @Override
    public SnapshotStatus waiting(WaitingException why) {
        return work.waiting(why);
    }
}
