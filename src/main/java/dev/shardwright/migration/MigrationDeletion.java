package dev.shardwright.migration;

import dev.shardwright.api.snapshot.BackupEventReason;
import dev.shardwright.api.snapshot.Cutover.AliasSwitch;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.plan.MigrationStatusFactory;
import dev.shardwright.migration.plan.TrafficSwitch;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Sets a cutover back if a Migration is deleted while it blocks writes to its source. The finalizer is kept until the
 * source accepts writes again, the application uses the target, or the user sets {@link Labels#FORCE_DELETE}. Then the
 * aliases on the target are removed if it answers.
 */
final class MigrationDeletion implements Workflow<MigrationStatus> {
    /** The longest list of index names in one event. There are several events if necessary. */
    private static final int LONGEST = 500;

    private static final int MOST_EVENTS = 20;

    private final WorkflowRun<Migration, MigrationStatus> run;
    private final MigrationReferences references;
    private final MigrationContext context;

    MigrationDeletion(
            WorkflowRun<Migration, MigrationStatus> run, MigrationReferences references, TargetClusters connections) {
        this.run = run;
        this.references = references;
        this.context = new MigrationContext(run, references, connections);
    }

    /** The cluster that the application uses. */
    enum Usage {
        Source,
        Target,
        Unknown
    }

    @Override
    public void run() {
        if (!isFree(run.resource())) {
            context.waitForClusters();
            if (references.isSourceDeleted(run.resource())) {
                startPolicies();
                DocumentCleanup.beforeDeletion(context);
                references.releaseSecrets(run.resource());
                return;
            }
            setBack();
        }
        startPolicies();
        DocumentCleanup.beforeDeletion(context);
        references.releaseSecrets(run.resource());
        context.cutover()
                .leftBlocked()
                .forEach(message -> references.warn(run.resource(), BackupEventReason.SourceStaysBlocked, message));
        leftSettings(run.resource())
                .ifPresent(message -> references.warn(run.resource(), BackupEventReason.LeftBehind, message));
        leftAliases(run.resource())
                .ifPresent(message -> references.warn(run.resource(), BackupEventReason.LeftBehind, message));
    }

    /**
     * Starts the pending lifecycle policies, if the application uses the target. The deletion does not wait for the
     * target: an event lists the policies that were not started.
     */
    private void startPolicies() {
        Migration deleted = run.resource();
        if (deleted.getStatus() == null
                || deleted.getStatus().pendingPolicies().isEmpty()
                || deleted.getStatus().phase() == Phase.RollingBack
                || usage(deleted, references.service(deleted)) != Usage.Target) {
            return;
        }
        try {
            String remark = context.method().afterSwitch().text();
            if (!remark.isEmpty()) {
                references.warn(deleted, BackupEventReason.LeftBehind, "the Migration is deleted" + remark);
            }
        } catch (WaitingException e) {
            TargetPolicies.message(deleted.getStatus().pendingPolicies())
                    .ifPresent(message -> references.warn(deleted, BackupEventReason.LeftBehind, message));
        }
    }

    private void setBack() {
        if (run.resource().getStatus().phase() != Phase.RollingBack) {
            Usage usage = context.cutover().usage();
            if (usage == Usage.Target) {
                return;
            }
            if (usage == Usage.Unknown) {
                throw new WaitingException(
                        MigrationReason.ServiceUnclear,
                        "Service " + new TrafficSwitch(run.resource()).name()
                                + " is missing or points to neither cluster, so it is not known whether the"
                                + " application uses the source. Create it with the type ExternalName and the address"
                                + " of one of them");
            }
            run.write(report().rollingBack(
                            MigrationReason.Deleted,
                            Message.of("the Migration is being deleted, and the application uses the source")));
        }
        new RollBackSteps(context).openSource();
        try {
            context.cutover().undoSwitch();
            run.write(report().rolledBack(""));
        } catch (WaitingException e) {
            // The deletion does not wait for the target. An event lists the aliases.
        }
    }

    /** Whether nothing must be set back, or the user has forced the deletion. */
    static boolean isFree(Migration migration) {
        return Labels.isTrue(migration, Labels.FORCE_DELETE)
                || (blocked(migration).isEmpty() && leftAliases(migration).isEmpty());
    }

    /**
     * Which cluster the application uses. The address in the Service shows it, and without a Service, the last phase.
     * If the user has requested a roll-back, the application must use the source.
     */
    static Usage usage(Migration migration, Optional<Service> service) {
        TrafficSwitch traffic = new TrafficSwitch(migration);
        if (MigrationContext.move(migration) == Move.RollBack
                || traffic.pointsTo(migration.getSpec().source(), service)) {
            return Usage.Source;
        }
        if (traffic.pointsTo(migration.getSpec().target(), service)) {
            return Usage.Target;
        }
        return switch (migration.getStatus().phase()) {
            case StartingPolicies, Switched -> Usage.Target;
            // The Service may have led to the target for a short time.
            case Switching -> traffic.isWanted() ? Usage.Unknown : Usage.Source;
            default -> Usage.Source;
        };
    }

    /** The message about the hold of a switch that a forced deletion interrupts. An ElasticCluster releases it itself. */
    private static Optional<String> leftSettings(Migration migration) {
        return Labels.isTrue(migration, Labels.FORCE_DELETE)
                        && migration.getSpec().replacesIndex()
                        && migration.getSpec().target().clusterRef() == null
                        && !MigrationWorkflow.isOver(migration)
                ? Optional.of(HeldSettings.adviceToRelease(Holder.ofSwap(migration, true)))
                : Optional.empty();
    }

    /** The message about aliases that remain on the target after the deletion. */
    static Optional<String> leftAliases(Migration migration) {
        List<AliasSwitch> aliases = Optional.ofNullable(migration.getStatus())
                .filter(status -> status.phase() == Phase.RollingBack && status.switchedAt() != null)
                .map(status -> migration.getSpec().cutover().aliases())
                .orElse(List.of());
        return aliases.isEmpty()
                ? Optional.empty()
                : Optional.of("the target may still have these aliases, and they can be removed: "
                        + aliases.stream()
                                .map(a -> "\"" + a.alias() + "\" of index " + a.index())
                                .collect(Collectors.joining(", ")));
    }

    /** The messages about indices of the source that stay blocked after the deletion, and how to allow writes. */
    static List<String> leftBlocked(Migration migration) {
        List<String> indices = blocked(migration).stream().map(UrlText::of).toList();
        String why = Labels.isTrue(migration, Labels.FORCE_DELETE)
                ? "the annotation " + Labels.FORCE_DELETE + " is set"
                : "the application uses the target";
        List<String> events = new ArrayList<>();
        int from = 0;
        while (from < indices.size() && events.size() < MOST_EVENTS) {
            int to = from + 1;
            int length = indices.get(from).length();
            while (to < indices.size() && length + indices.get(to).length() < LONGEST) {
                length += indices.get(to).length() + 1;
                to++;
            }
            events.add(Plural.of(indices.size(), "index of the source stays", "indices of the source stay")
                    + " blocked for writes, because " + why + ". To open "
                    + (to - from) + " of them: PUT /" + String.join(",", indices.subList(from, to))
                    + "/_settings {\"index.blocks.write\":null}");
            from = to;
        }
        if (from < indices.size()) {
            events.add((indices.size() - from)
                    + " more indices stay blocked: GET /_all/_settings/index.blocks.write lists them");
        }
        return events;
    }

    private static List<String> blocked(Migration migration) {
        return Optional.ofNullable(migration.getStatus())
                .map(MigrationStatus::blockedIndices)
                .orElse(List.of());
    }

    @Override
    public MigrationStatus waiting(WaitingException why) {
        return report().waiting(why.reason(), why.explanation());
    }

    private MigrationStatusFactory report() {
        return new MigrationStatusFactory(run.resource(), run.now());
    }
}
