package dev.shardwright.content;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.connection.ConcurrencyLimit;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.content.plan.ContentPlan;
import dev.shardwright.content.plan.ContentStatusFactory;
import dev.shardwright.content.plan.CopyMigrations;
import dev.shardwright.content.plan.Declared;
import dev.shardwright.content.plan.OwnerRule;
import dev.shardwright.content.plan.RestoreRule;
import dev.shardwright.content.plan.SynonymRule;
import dev.shardwright.content.plan.effect.WriteWarnings;
import dev.shardwright.content.plan.objects.ObjectChange;
import dev.shardwright.content.plan.objects.Observed;
import dev.shardwright.content.plan.objects.Section;
import dev.shardwright.content.plan.objects.Written;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reads the cluster, makes all changes of the {@link ContentPlan}, and reads the changed sections once more. The record
 * in the cluster is written before and after the changes, and not for each of them.
 */
final class ContentWorkflow implements Workflow<ClusterContentStatus> {
    private static final Duration SOON = Duration.ofSeconds(10);

    /**
     * The pause between two checks for drift. With it, drift is repaired within five minutes, also if one attempt
     * fails.
     */
    private static final Duration DRIFT = Duration.ofMinutes(2);

    /** The pause when only a change of the spec helps. That change starts the workflow at once. */
    private static final Duration NEVER = Duration.ofHours(1);

    private static final int LARGE_BYTES = 256 << 10;
    /**
     * Lets only one large spec be reconciled at a time. A pass holds several trees of the spec and of what the cluster
     * has, so a few large ones would fill the heap.
     */
    private static final ConcurrencyLimit LARGE = new ConcurrencyLimit(1);

    private final WorkflowRun<ClusterContent, ClusterContentStatus> run;
    private final ContentReferences references;
    private final TargetCluster cluster;
    private final RecordStore records;
    private final ContentReader reader;
    private final WriteWarnings warnings;

    ContentWorkflow(
            WorkflowRun<ClusterContent, ClusterContentStatus> run,
            ContentReferences references,
            TargetClusters clusters) {
        this.run = run;
        this.references = references;
        this.cluster = clusters.at(() -> references.cluster(run.resource()), run::check);
        this.records = new RecordStore(cluster, references);
        this.reader = new ContentReader(cluster);
        this.warnings = new WriteWarnings(run.resource().getStatus());
    }

    @Override
    public void run() {
        long bytes = Declared.bytes(spec());
        Optional<String> excess = Declared.excess(spec(), bytes);
        if (excess.isPresent()) {
            run.write(report().refused(ContentReason.InvalidSpec, excess.get()));
            run.repeatAfter(NEVER);
        } else if (bytes > LARGE_BYTES) {
            LARGE.take(run::check, () -> {
                reconcile();
                return null;
            });
        } else {
            reconcile();
        }
    }

    private void reconcile() {
        PolicyAccess access = PolicyAccess.of(Declared.of(spec()), spec().clusterRef() == null, cluster);
        Declared declared = access.declared();
        warnings.keepOnly(declared::has);
        OwnerRule owners = records.read(run.resource());
        Set<String> fileRoles = spec().roles().isEmpty() ? Set.of() : references.fileRoles(run.resource());
        if (!spec().dryRun()) {
            new SynonymWriter(cluster).takeBackUnfinished(owners.own());
        }
        Observed observed = reader.read(declared, owners.own(), fileRoles, references.copies(run.resource()));
        ContentPlan plan = ContentPlan.of(declared, spec().deletionPolicy(), owners, observed, Written.NOTHING)
                .withEdits(declared, observed, reader::isIndexName, reader::hasAlias);
        CopyMigrations copies = new CopyMigrations(run.resource(), declared, owners, observed.indices());
        List<Migration> surplus = copies.surplus();
        if (!surplus.isEmpty()) {
            surplus.forEach(copy -> references.endCopy(run.resource(), copy));
            // The plan still has their obstacles, which the spec may have removed. The deletion starts the next pass.
            run.repeatAfter(SOON);
            return;
        }
        copies.withChangedLimit().forEach(copy -> references.changeCopy(copy.getKey(), copy.getValue()));
        if (spec().dryRun()) {
            copies.missing(plan).forEach(copy -> references.beginCopy(run.resource(), copy));
            run.write(report().dryRun(declared, access.warn(plan)));
            run.repeatAfter(DRIFT);
            return;
        }
        Optional<RestoreRule.Wait> restore = plan.changes().isEmpty() ? Optional.empty() : restore();
        if (restore.map(RestoreRule.Wait::onlyIndices).orElse(true)) {
            UnaryOperator<ContentPlan> allowed = all -> restore.isPresent() ? all.withoutIndices() : all;
            if (!allowed.apply(plan).changes().isEmpty()) {
                plan = apply(declared, plan, observed, owners, allowed);
            }
            records.write(allowed.apply(plan).record());
        }
        plan = new UsableCheck(cluster).addTo(plan, declared);
        List<Migration> missing = copies.missing(plan);
        Optional<RestoreRule.Wait> wait = missing.isEmpty() ? restore : restore();
        if (wait.isEmpty()) {
            missing.forEach(copy -> references.beginCopy(run.resource(), copy));
        }
        run.write(report().result(declared, access.warn(plan), wait));
        run.repeatAfter(pause(plan));
    }

    /** Writes the record, makes the changes, and returns the plan that remains after them. */
    private ContentPlan apply(
            Declared declared,
            ContentPlan first,
            Observed observed,
            OwnerRule known,
            UnaryOperator<ContentPlan> allowed) {
        ContentPlan plan = allowed.apply(first);
        boolean claimsMore = records.claimsMore(plan.record());
        if (records.isFirstAfterRecovery()) {
            // Once the status names this cluster, the restored record no longer counts.
            records.write(plan.record());
        }
        if (claimsMore || isNewSpec()) {
            run.write(report().applying(declared, plan));
        }
        records.write(plan.record());
        OwnerRule owners = known;
        if (claimsMore) {
            // Another resource may have claimed the same objects at the same time.
            owners = records.read(run.resource());
            plan = plan.withoutRivalled(owners);
        }
        ContentWriter writer = new ContentWriter(cluster, warnings);
        try {
            writer.apply(plan, declared, () -> restore().isEmpty());
        } catch (WaitingException e) {
            reportChanges(writer.made());
            throw e;
        }
        reportChanges(writer.made());
        Set<Section> changed = EnumSet.noneOf(Section.class);
        plan.changes().forEach(change -> changed.add(change.id().section()));
        Observed after = reader.reread(changed, declared, plan.record(), observed);
        ContentPlan rest = ContentPlan.of(
                        declared, spec().deletionPolicy(), owners.with(plan.record()), after, writer.written())
                .withFailures(writer.failures())
                .withEdits(declared, after, reader::isIndexName, reader::hasAlias);
        return SynonymRule.remembering(writer.synonyms().refusals(), rest, declared, after);
    }

    private Optional<RestoreRule.Wait> restore() {
        return references.restore(run.resource(), records.isRecovered());
    }

    private boolean isNewSpec() {
        ClusterContentStatus status = run.resource().getStatus();
        return status == null || !run.resource().getMetadata().getGeneration().equals(status.observedGeneration());
    }

    private void reportChanges(List<ObjectChange> made) {
        made.stream()
                .collect(Collectors.groupingBy(ObjectChange::isRepair, TreeMap::new, Collectors.toList()))
                .forEach((isRepair, changes) -> {
                    String what = changes.stream()
                            .collect(Collectors.groupingBy(ObjectChange::action, TreeMap::new, Collectors.toList()))
                            .entrySet()
                            .stream()
                            .map(action -> action.getKey() + ": " + ContentStatusFactory.changed(action.getValue()))
                            .collect(Collectors.joining("; "));
                    references.report(
                            run.resource(),
                            isRepair ? ContentReason.DriftRepaired : ContentReason.ContentChanged,
                            what);
                });
    }

    /**
     * The pause before the next pass. A problem is first tried again soon, because it often ends when resources are
     * applied together. The longer it lasts, the less often it is tried.
     */
    private Duration pause(ContentPlan plan) {
        if (plan.problems().isEmpty()) {
            // The advice to delete an old index must not outlast it: a write can create another one of its name.
            boolean advisesDeletion =
                    plan.warnings().stream().anyMatch(warning -> warning.reason() == ContentReason.OldIndexKept);
            return plan.changes().isEmpty() && !advisesDeletion ? DRIFT : SOON;
        }
        Duration lasted = Conditions.find(run.resource(), ContentStatusFactory.READY)
                .flatMap(ready -> Timestamps.parse(ready.getLastTransitionTime()))
                .map(since -> Duration.between(since, run.now()))
                .orElse(SOON);
        return Collections.min(List.of(DRIFT, Collections.max(List.of(SOON, lasted))));
    }

    @Override
    public ClusterContentStatus waiting(WaitingException why) {
        return why.reason() == ContentReason.NameTaken
                ? report().refused(ContentReason.NameTaken, why.getMessage())
                : report().waiting(why.reason(), why.explanation());
    }

    private ClusterContentSpec spec() {
        return run.resource().getSpec();
    }

    private ContentStatusFactory report() {
        return new ContentStatusFactory(run.resource(), run.now(), warnings);
    }
}
