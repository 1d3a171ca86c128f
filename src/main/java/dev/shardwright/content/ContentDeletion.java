package dev.shardwright.content;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.ClusterContentSpec.DeletionPolicy;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.content.plan.ContentPlan;
import dev.shardwright.content.plan.ContentStatusFactory;
import dev.shardwright.content.plan.Declared;
import dev.shardwright.content.plan.OwnerRule;
import dev.shardwright.content.plan.effect.WriteWarnings;
import dev.shardwright.content.plan.objects.ContentRecord;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Observed;
import dev.shardwright.content.plan.objects.Section;
import dev.shardwright.content.plan.objects.Written;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Runs before a ClusterContent is removed. It releases the record, so that other resources can adopt the objects, and
 * removes them first if the deletion policy says so. It always ends: what stays in a cluster does no harm.
 */
final class ContentDeletion implements Workflow<ClusterContentStatus> {
    private static final Duration RETRY = Duration.ofSeconds(5);

    /**
     * How long a deletion waits to release the record alone, or to remove an object that is in use by one of a resource
     * that is deleted at the same time.
     */
    private static final Duration SHORT = Duration.ofSeconds(30);

    /** How long a deletion waits for a cluster that does not answer, if objects must be removed. */
    private static final Duration LONG = Duration.ofMinutes(5);

    private final WorkflowRun<ClusterContent, ClusterContentStatus> run;
    private final ContentReferences references;
    private final TargetCluster cluster;

    ContentDeletion(
            WorkflowRun<ClusterContent, ClusterContentStatus> run,
            ContentReferences references,
            TargetClusters clusters) {
        this.run = run;
        this.references = references;
        this.cluster = clusters.at(() -> references.cluster(run.resource()), run::check);
    }

    @Override
    public void run() {
        try {
            RecordStore records = new RecordStore(cluster, references);
            OwnerRule owners = records.read(run.resource());
            new SynonymWriter(cluster).takeBackUnfinished(owners.own());
            if (removes()) {
                remove(owners, records);
            } else if (!owners.own().released() && !owners.own().entries().isEmpty()) {
                records.write(owners.own().release());
            }
        } catch (WaitingException e) {
            if (e.reason() == ContentReason.NameTaken) {
                return; // the record and the objects belong to another resource
            }
            boolean isGone = references.isClusterGone(run.resource());
            if (!isGone && isWorthWaiting()) {
                run.repeatAfter(RETRY);
                throw e;
            }
            if (removes() && (!isGone || run.resource().getSpec().external() != null)) {
                references.report(
                        run.resource(),
                        ContentReason.ContentLeft,
                        "objects and settings may be left in the cluster: " + e.getMessage());
            }
        }
    }

    private boolean removes() {
        ClusterContentSpec spec = run.resource().getSpec();
        return spec.deletionPolicy() == DeletionPolicy.Delete && !spec.dryRun();
    }

    private boolean isWorthWaiting() {
        ClusterContent content = run.resource();
        boolean hasReachedIt =
                content.getStatus() != null && content.getStatus().clusterUUID() != null;
        return removes() ? isWithin(LONG) : hasReachedIt && isWithin(SHORT);
    }

    /**
     * Removes the objects and settings of the resource, and releases its record. The indices stay in the record, so
     * that the resource does not create deleted ones if it comes back.
     */
    private void remove(OwnerRule known, RecordStore records) {
        List<ObjectId> marked = Declared.of(run.resource().getSpec()).bodies().keySet().stream()
                .filter(id -> id.section().kind().isPresent())
                .toList();
        OwnerRule owners = known.with(known.own().including(marked, ContentRecord.Entry.INTENDED));
        Observed observed = new ContentReader(cluster).read(Declared.NOTHING, owners.own(), Set.of(), List.of());
        ContentPlan plan = ContentPlan.of(Declared.NOTHING, DeletionPolicy.Delete, owners, observed, Written.NOTHING);
        ContentWriter writer =
                new ContentWriter(cluster, new WriteWarnings(run.resource().getStatus()));
        writer.apply(plan, Declared.NOTHING, () -> false);
        List<ObjectFinding> left = plan.withFailures(writer.failures()).problems();
        if (!left.isEmpty() && isWithin(SHORT)) {
            run.repeatAfter(RETRY);
            return;
        }
        if (!left.isEmpty()) {
            List<String> reasons = left.stream()
                    .map(problem -> problem.id() + " (" + problem.message() + ")")
                    .toList();
            references.report(
                    run.resource(),
                    ContentReason.ContentLeft,
                    "these stay in the cluster: " + ShortList.of(reasons, 3));
        }
        records.write(known.own().without(id -> id.section() != Section.Indices).release());
    }

    private boolean isWithin(Duration limit) {
        return Timestamps.parse(run.resource().getMetadata().getDeletionTimestamp())
                .filter(start -> run.now().isBefore(start.plus(limit)))
                .isPresent();
    }

    @Override
    public ClusterContentStatus waiting(WaitingException why) {
        return new ContentStatusFactory(run.resource(), run.now())
                .waiting(
                        why.reason(),
                        why.explanation().withCause("the deletion waits for at most five minutes: "::concat));
    }
}
