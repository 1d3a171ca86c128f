package dev.shardwright.snapshot.schedule;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.BackupEventReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.OptionalPermission;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.base.workflow.reconcile.WorkflowReconciler;
import dev.shardwright.snapshot.RepositoryCluster;
import dev.shardwright.snapshot.schedule.plan.Run;
import dev.shardwright.snapshot.schedule.plan.ScheduleChange;
import dev.shardwright.snapshot.schedule.plan.ScheduleView;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects of schedules in Kubernetes. Changes throw a KubernetesClientException if they are not possible. */
final class ScheduleObjects implements WorkflowReconciler.RelatedObjects {
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final WorkflowKubernetes kubernetes;
    private final InstantSource clock;
    private final RelatedResources related;

    ScheduleObjects(WorkflowKubernetes kubernetes, InstantSource clock, RelatedResources related) {
        this.kubernetes = kubernetes;
        this.clock = clock;
        this.related = related;
    }

    /** The resources in the namespace of a schedule, from the caches. They can be outdated. */
    ScheduleView.Objects cached(SnapshotSchedule schedule) {
        kubernetes.stopWatching(
                ResourceID.fromResource(schedule)); // Its Secrets are watched only while requests are sent.
        return related.of(schedule);
    }

    /**
     * The resources in the namespace of a schedule, from the API server. Throws a KubernetesClientException with code 404 or
     * 409 if the schedule itself was deleted or changed.
     */
    ScheduleView.Objects live(SnapshotSchedule schedule) {
        SnapshotSchedule now = kubernetes
                .api()
                .read(schedule)
                .orElseThrow(() -> new KubernetesClientException("the schedule was deleted", NOT_FOUND, null));
        if (!now.getMetadata()
                .getResourceVersion()
                .equals(schedule.getMetadata().getResourceVersion())) {
            throw new KubernetesClientException("the schedule has changed", CONFLICT, null);
        }
        return related.live(schedule.getMetadata().getNamespace());
    }

    /** False if the drills of a schedule need a permission that the operator does not have. */
    boolean mayDrill(SnapshotSchedule schedule) {
        return kubernetes.isPermitted(schedule, OptionalPermission.DrillClusters);
    }

    /** The cluster of a repository in the same namespace. */
    LinkState cluster(SnapshotSchedule schedule, Optional<SnapshotRepository> repository) {
        return RepositoryCluster.of(kubernetes, schedule, repository);
    }

    void create(SnapshotSchedule schedule, HasMetadata object) {
        HasMetadata created = kubernetes.api().create(object);
        kubernetes.remember(created);
        writeEvent(schedule, BackupEventReason.Created, Names.withKind(created));
    }

    /** Deletes exactly this version of an object. */
    void delete(SnapshotSchedule schedule, HasMetadata object, String why) {
        kubernetes.api().delete(object, why);
        writeEvent(schedule, BackupEventReason.Deleted, Names.withKind(object) + ": " + why);
    }

    private void writeEvent(SnapshotSchedule schedule, Reason reason, String message) {
        kubernetes.writeEvent(schedule, EventWriter.Type.Normal, reason, message);
    }

    /** Removes the label of its schedule from a Snapshot. */
    void exclude(Snapshot snapshot) {
        kubernetes.api().patchMetadata(snapshot, Collections.singletonMap(Labels.SCHEDULE, null), Map.of());
    }

    /** Writes the condition {@link Run#EXPIRED} to a Snapshot. */
    void expire(Snapshot snapshot, Reason reason, String message) {
        SnapshotStatus status = snapshot.getStatus();
        Condition expired = Conditions.of(snapshot, clock.instant(), Run.EXPIRED, "True", reason, message);
        List<Condition> conditions = Stream.concat(
                        status.conditions().stream().filter(c -> !c.getType().equals(Run.EXPIRED)), Stream.of(expired))
                .toList();
        kubernetes.writeStatus(
                Snapshot::new,
                snapshot,
                status.toBuilder().conditions(conditions).build());
    }

    /** Writes the event, and then the annotation. */
    void reportDrop(SnapshotSchedule schedule, ScheduleChange.ReportDrop report) {
        kubernetes.writeEventOnce(
                schedule,
                EventWriter.Type.Normal,
                BackupEventReason.DataShrunk,
                report.drop().describe().text(),
                report.name());
        kubernetes.api().patchMetadata(report.object(), Map.of(), report.annotation());
    }

    /** Writes the status of a Restore that only records a drill. */
    void report(Restore restore, RestoreStatus status) {
        kubernetes.writeStatus(Restore::new, restore, status);
    }
}
