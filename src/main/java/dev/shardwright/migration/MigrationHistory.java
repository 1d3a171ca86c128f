package dev.shardwright.migration;

import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.migration.access.MigrationClusters;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.plan.MarkedIndicesRule;
import dev.shardwright.migration.plan.MigrationMark;
import dev.shardwright.migration.plan.MigrationStatusFactory;
import dev.shardwright.migration.plan.TrafficSwitch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out from the marks in both clusters whether a Migration has run before, and its status was lost. */
record MigrationHistory(
        WorkflowRun<Migration, MigrationStatus> run, MigrationReferences references, MigrationClusters clusters) {

    /** The status for a Migration that has not started; empty if it may start. */
    Optional<MigrationStatus> status() {
        return succeeded().or(this::unfinished);
    }

    /**
     * The status if the target shows that the Migration has succeeded. The source is not needed, because it may not exist any
     * more. Without a cutover, a new resource may copy again: the first copy overwrites nothing.
     */
    Optional<MigrationStatus> succeeded() {
        Migration migration = run.resource();
        if (migration.getSpec().cutover() == null && !isFromBackup()) {
            return Optional.empty();
        }
        Optional<MigrationMark> mark = new MigrationMarks(clusters.target())
                .read(migration)
                .filter(found -> found.state() == MigrationMark.State.Succeeded);
        TrafficSwitch traffic = new TrafficSwitch(migration);
        if (mark.isPresent()
                && traffic.isWanted()
                && traffic.problem().isEmpty()
                && references.service(migration).isEmpty()) {
            traffic.pointingTo(migration.getSpec().target(), Optional.empty()).ifPresent(references::apply);
        }
        return mark.map(report()::succeededBefore);
    }

    /** Whether a mark would keep a new Migration with a cutover from starting. This only reads. */
    boolean hasLeftMarks() {
        return Stream.of(clusters.source(), clusters.target())
                .map(cluster -> new MigrationMarks(cluster).read(run.resource()))
                .flatMap(Optional::stream)
                .anyMatch(mark -> mark.state() != MigrationMark.State.Open);
    }

    /** The part of these indices of a mark that the Migration may open. The source is asked unless the spec names all. */
    MarkedIndicesRule.Accepted<String> ownBlocks(List<String> blocked) {
        MigrationSpec spec = run.resource().getSpec();
        MarkedIndicesRule rule = new MarkedIndicesRule(spec);
        MarkedIndicesRule.Accepted<String> named = rule.blocks(blocked, List.of());
        return named.refused().isEmpty()
                ? named
                : rule.blocks(blocked, clusters.sourceIndices(spec.indices()).indices());
    }

    private Optional<MigrationStatus> unfinished() {
        Migration migration = run.resource();
        Optional<MigrationMark> mark = migration.getSpec().cutover() == null
                ? Optional.empty()
                : new MigrationMarks(clusters.source())
                        .read(migration)
                        .filter(found -> found.state() != MigrationMark.State.Open);
        if (mark.isEmpty()) {
            if (!isFromBackup() || MigrationContext.move(migration) == Move.RollBack) {
                return Optional.empty();
            }
            return Optional.of(
                    report().putBack("this Migration is a copy from a backup of Kubernetes, and the target does"
                            + " not show that it has succeeded. Nothing was changed. Check which cluster the application"
                            + " uses, and whether the source accepts writes. If it uses the source, delete the copied"
                            + " indices on the target, and create a Migration with another name"));
        }
        boolean usesTarget =
                new TrafficSwitch(migration).pointsTo(migration.getSpec().target(), references.service(migration));
        if (mark.get().state() == MigrationMark.State.Blocked && !usesTarget) {
            return Optional.of(
                    report().interrupted(mark.get(), ownBlocks(mark.get().blocked())));
        }
        return Optional.of(
                report().putBack("a Migration of this name has started to switch the application to the target at "
                        + mark.get().at()
                        + ", so the source may be outdated. The target does not show that, for example because"
                        + " its volumes are new: restore it from its own snapshots. Nothing was changed. These indices of the"
                        + " source stay blocked: " + ShortList.of(mark.get().blocked())
                        + ". To use the source again, remove their setting index.blocks.write"
                        + TargetPolicies.message(mark.get().policies())
                                .map(". "::concat)
                                .orElse("")));
    }

    private boolean isFromBackup() {
        return Origin.isCopy(run.resource()) || Origin.isUnknown(run.resource());
    }

    /** The workflow for a Migration that has finished. It writes the marks of one that has succeeded. */
    Workflow<MigrationStatus> finished(Optional<Runnable> successMark) {
        Migration migration = run.resource();
        return new FinishedWorkflow<>(
                run,
                conditions -> migration.getStatus().toBuilder()
                        .observedGeneration(migration.getMetadata().getGeneration())
                        .conditions(conditions)
                        .build(),
                successMark.filter(mark -> Conditions.isTrue(migration, MigrationStatusFactory.SUCCEEDED)));
    }

    void markSuccess() {
        MigrationMark mark =
                MigrationMark.of(MigrationMark.State.Succeeded, run.resource().getStatus(), run.now());
        new MigrationMarks(clusters.target()).write(run.resource(), mark);
        if (run.resource().getStatus().switchedAt() != null) {
            try {
                new MigrationMarks(clusters.source()).write(run.resource(), mark);
            } catch (WaitingException e) {
                // The source may not exist any more. It has had a mark since the switch, unless an earlier version made
                // it.
            }
        }
    }

    private MigrationStatusFactory report() {
        return new MigrationStatusFactory(run.resource(), run.now());
    }
}
