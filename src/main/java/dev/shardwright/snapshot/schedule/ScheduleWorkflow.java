package dev.shardwright.snapshot.schedule;

import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.api.snapshot.SnapshotScheduleStatusBuilder;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.schedule.plan.FullerRuns;
import dev.shardwright.snapshot.schedule.plan.InheritanceRule;
import dev.shardwright.snapshot.schedule.plan.Run;
import dev.shardwright.snapshot.schedule.plan.ScheduleChange;
import dev.shardwright.snapshot.schedule.plan.SchedulePlan;
import dev.shardwright.snapshot.schedule.plan.ScheduleView;
import dev.shardwright.snapshot.schedule.plan.ScheduleView.Failure;
import dev.shardwright.snapshot.steps.KeptRuns;
import dev.shardwright.snapshot.steps.SnapshotCatalogReader;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The work of a schedule: it writes the status, then makes the first change of the {@link SchedulePlan}. This is repeated
 * until there is nothing to do, and again when something is due.
 */
final class ScheduleWorkflow implements Workflow<SnapshotScheduleStatus> {
    private static final Duration AT_ONCE = Duration.ofMillis(1);
    private static final Duration SOON = Duration.ofSeconds(1);
    /** After this time, a change that was not possible is tried again. */
    static final Duration RETRY = Duration.ofSeconds(30);
    /** The time within which a request to a repository ends. None is sent when the next run is nearer than this. */
    private static final Duration REQUEST = Duration.ofSeconds(30);
    /** The longest time between two plans. There is a limit because the clock of the host can be changed. */
    private static final Duration LATEST = Duration.ofHours(1);

    private final WorkflowRun<SnapshotSchedule, SnapshotScheduleStatus> run;
    private final ScheduleObjects objects;
    private final TargetClusters clusters;
    private final Map<String, Failure> failures;

    /**
     * Creates the workflow for one reconcile of a schedule.
     *
     * @param failures the changes that were not possible, by name. The workflow updates them
     */
    ScheduleWorkflow(
            WorkflowRun<SnapshotSchedule, SnapshotScheduleStatus> run,
            ScheduleObjects objects,
            TargetClusters clusters,
            Map<String, Failure> failures) {
        this.run = run;
        this.objects = objects;
        this.clusters = clusters;
        this.failures = failures;
    }

    @Override
    public void run() {
        ScheduleView cached = view(objects.cached(run.resource()));
        SchedulePlan plan = SchedulePlan.of(cached, run.now());
        run.write(plan.status());
        if (plan.change().or(() -> report(cached)).isEmpty()) {
            run.repeatAfter(plan.again().map(this::until).orElse(LATEST));
            return;
        }
        // Caches can be outdated, especially after a change of the leader. So the change is planned again from the API
        // server, and is made only if it is still necessary.
        ScheduleView live = view(objects.live(run.resource()));
        Optional<ScheduleChange> change =
                SchedulePlan.of(live, run.now()).change().or(() -> report(live));
        change.ifPresent(this::make);
        run.repeatAfter(change.isPresent() ? AT_ONCE : SOON);
    }

    private ScheduleView view(ScheduleView.Objects all) {
        SnapshotSchedule schedule = run.resource();
        return ScheduleView.of(schedule, all, objects.mayDrill(schedule), failures.values());
    }

    /**
     * The event about a drop in the data, if one is due. It only informs, so it comes after all other changes, and its
     * failure is not in the status.
     */
    private Optional<ScheduleChange> report(ScheduleView view) {
        return new FullerRuns(view, run.now())
                .report()
                .filter(report -> !failures.containsKey(report.name())
                        || !failures.get(report.name()).until().isAfter(run.now()));
    }

    private Duration until(Instant time) {
        Duration left = Duration.between(run.now(), time).plus(AT_ONCE);
        return left.compareTo(AT_ONCE) < 0 ? AT_ONCE : left.compareTo(LATEST) > 0 ? LATEST : left;
    }

    private void make(ScheduleChange change) {
        Instant retry = run.now().plus(RETRY);
        failures.remove(change.name());
        try {
            switch (change) {
                case ScheduleChange.Create(var object) -> objects.create(run.resource(), object);
                case ScheduleChange.Delete(var object, var why) -> objects.delete(run.resource(), object, why);
                case ScheduleChange.Report(var restore, var status) -> objects.report(restore, status);
                case ScheduleChange.ReportDrop report -> objects.reportDrop(run.resource(), report);
                case ScheduleChange.Exclude(var snapshot) -> objects.exclude(snapshot);
                case ScheduleChange.Inherit(var repository, var earlier) -> inherit(repository, earlier);
                case ScheduleChange.DeleteSnapshot deletion -> deleteSnapshot(deletion);
            }
        } catch (KubernetesClientException e) {
            if (!Rejection.is(e)) {
                throw e;
            }
            failures.put(change.name(), new Failure(change.name(), true, Rejection.message(e), retry));
        } catch (WaitingException e) {
            String what = "retention waits for " + change.object().getMetadata().getName() + ": ";
            failures.put(change.name(), new Failure(change.name(), false, what + e.getMessage(), retry));
        }
    }

    /**
     * Takes the next step in the deletion of a run. First the Snapshot gets the condition Expired, then the snapshot is
     * deleted from the repository, then the Snapshot itself is deleted. Each step can be repeated. If a snapshot cannot
     * be deleted, its Snapshot is kept.
     */
    private void deleteSnapshot(ScheduleChange.DeleteSnapshot deletion) {
        Run expired = deletion.run();
        if (!expired.isStored()) {
            objects.delete(run.resource(), expired.snapshot(), deletion.why());
            return;
        }
        if (expired.expiring().isEmpty()) {
            objects.expire(expired.snapshot(), SnapshotReason.Retention, deletion.why());
            return; // A Restore may have started to read it, so the deletion is planned again.
        }
        String repository = Registration.name(deletion.repository().orElseThrow());
        String name = expired.nameInRepository().orElseThrow();
        ExpiredSnapshot.Result result = new ExpiredSnapshot(
                        cluster(deletion.repository()), repository, name, Origin.uidForDeletion(expired.snapshot()))
                .delete(deletion.newest(), deletion.why());
        if (result == ExpiredSnapshot.Result.TakenForAnother && expired.outcome() != Run.Result.FAILED) {
            objects.expire(
                    expired.snapshot(),
                    SnapshotReason.TakenForAnother,
                    "the snapshot in the repository was taken for another Snapshot of this name, perhaps in another"
                            + " Kubernetes cluster, and is not deleted. It may be the only backup there. If it is not needed: DELETE /_snapshot/"
                            + repository + "/" + UrlText.of(name) + ", then delete this resource");
            return;
        }
        String note = result == ExpiredSnapshot.Result.Missing
                ? "; repository " + repository + " has no snapshot " + name + " any more"
                : "";
        objects.delete(run.resource(), expired.snapshot(), deletion.why() + note);
    }

    private void inherit(SnapshotRepository repository, EarlierSnapshots earlier) {
        SnapshotSchedule schedule = run.resource();
        TargetCluster cluster = cluster(Optional.of(repository));
        List<CatalogEntry> snapshots = SnapshotCatalogReader.readOnce(cluster, Registration.name(repository))
                .newestFirst();
        KeptRuns kept = KeptRuns.inherit(snapshots, cluster);
        List<Snapshot> existing = objects.live(schedule).snapshots();
        InheritanceRule.runs(schedule, earlier, snapshots, kept).stream()
                .filter(old -> ScheduleView.named(old.getMetadata().getName(), existing)
                        .isEmpty())
                .forEach(old -> objects.create(schedule, old));
        run.write(SnapshotScheduleStatusBuilder.builder(schedule.getStatus())
                .inheritedFrom(earlier.writer())
                .build());
    }

    private TargetCluster cluster(Optional<SnapshotRepository> repository) {
        return clusters.at(() -> objects.cluster(run.resource(), repository), this::checkTime);
    }

    /**
     * Stops further requests when the next run is near. Those to a busy cluster can take minutes, and the run would be
     * skipped if it is later than spec.startingDeadlineSeconds.
     */
    private void checkTime() {
        run.check();
        Optional<Instant> next = Timestamps.parse(run.resource().getStatus().nextRun());
        if (next.filter(time -> !run.now().plus(REQUEST).isBefore(time)).isPresent()) {
            throw new WaitingException(ScheduleReason.RunUnderWay, "the next run starts first");
        }
    }

    @Override
    public SnapshotScheduleStatus waiting(WaitingException why) {
        return run.resource().getStatus();
    }
}
