package dev.shardwright.migration;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.selection.Selection;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.access.MigrationClusters;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.plan.DefinitionPlan;
import dev.shardwright.migration.plan.LeftBehindRule;
import dev.shardwright.migration.plan.check.CopiedAliasesRule;
import dev.shardwright.migration.plan.check.MigrationFindings;
import dev.shardwright.migration.plan.check.SelectionRule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks all that can be known before the first change. It only reads, so a dry run does nothing else. A check that gets
 * no answer is an obstacle too, and does not hide what the others find.
 */
final class MigrationPreflight {
    private final MigrationContext context;
    private final MigrationSpec spec;
    private final MigrationClusters clusters;
    private final MigrationFindings findings = new MigrationFindings();
    private List<String> unresolved = List.of();
    private List<MigrationStatus.LeftBehind> leftBehind = List.of();

    MigrationPreflight(MigrationContext context) {
        this.context = context;
        this.spec = context.spec();
        this.clusters = context.clusters();
    }

    /** What all checks need to know about the clusters. */
    record Both(ServerIdentity source, ServerIdentity target, Selection selection, SourceIndices indices) {}

    /** Returns the status for the start. If there is an obstacle, or in a dry run, the workflow waits. */
    MigrationStatus require() {
        Optional<Both> both = read(this::readBoth);
        if (both.isPresent()) {
            checkClusters(both.get());
            check(context::requireSameUrl);
        }
        check(context::findService);
        if (findings.hasObstacles()) {
            throw stop(findings.reason(), findings.message());
        }
        if (spec.onlyChecks()) {
            throw stop(
                    MigrationReason.DryRun,
                    Message.of("remove spec.dryRun to start. No obstacle was found for "
                            + Plural.of(both.orElseThrow().indices().indices().size(), "index", "indices")
                            + " (" + ShortList.of(both.orElseThrow().selection().names(), 5)
                            + "), and nothing was changed" + LeftBehindRule.summary(leftBehind)));
        }
        return withFindings(context.method().started());
    }

    private void checkClusters(Both both) {
        context.method().check(this, both);
        context.cutover().check(this, both);
        check(() -> checkShards(both.indices()));
    }

    /** The checks that only a target in another cluster needs. */
    void checkBetweenClusters(Both both) {
        SelectionRule selected = new SelectionRule(spec, both.selection());
        selected.check(findings);
        if (spec.rename() == null) {
            check(() -> selected.checkSurplus(clusters.targetSelection(spec.indices()), findings));
        }
        PrivilegeCheck privileges = new PrivilegeCheck(spec, clusters, findings);
        check(() -> privileges.ofSource(both));
        check(() -> privileges.ofTarget(both));
        check(() -> checkAliases(both.indices()));
        check(() -> checkDefinitions(both.indices()));
        check(this::checkEarlierRun);
    }

    /**
     * Adds the obstacles and remarks about aliases. Without a cutover, only a taken name is an obstacle: no client is
     * moved, so the user may want an alias for indices of both clusters.
     */
    private void checkAliases(SourceIndices source) {
        CopiedAliasesRule rule = context.aliases().rule(source);
        List<Message> conflicts = rule.conflicts(Set.of());
        List<Message> obstacles = spec.cutover() == null ? rule.takenNames() : conflicts;
        Stream.concat(obstacles.stream(), rule.cutoverConflicts().stream())
                .forEach(conflict -> findings.obstacle(MigrationReason.AliasConflict, conflict));
        findings.remarks(conflicts.stream()
                .filter(conflict -> !obstacles.contains(conflict))
                .map(Message::text)
                .toList());
        findings.remarks(rule.remarks());
    }

    private void checkDefinitions(SourceIndices source) {
        TargetNeeds needs = new TargetNeeds(context.migration(), clusters, source);
        DefinitionPlan plan = needs.definitions();
        List<String> ofNodes = needs.nodeProblems(plan);
        unresolved = plan.problems().keySet().stream().map(Definition::toString).toList();
        if (!unresolved.isEmpty() || !ofNodes.isEmpty()) {
            findings.obstacle(
                    MigrationReason.TargetNotPrepared,
                    Message.stored(TargetPreparation.message(plan.problems(), ofNodes), plan.remedies()));
        }
        if (!plan.missing().isEmpty()) {
            findings.remark("the Migration creates on the target: "
                    + ShortList.of(plan.missing().keySet().stream()
                            .map(Definition::toString)
                            .toList()));
        }
        leftBehind =
                new SourceInventory(clusters).leftBehind(source, plan.missing().keySet());
        findings.remarks(LeftBehindRule.remarks(leftBehind));
    }

    private void checkShards(SourceIndices source) {
        List<String> open = source.indices().stream()
                .filter(index -> !source.closed().contains(index))
                .toList();
        if (!open.isEmpty()) {
            SelectionRule.checkShards(clusters.source().ask(api -> api.existingShardStates(open)), findings);
        }
    }

    /**
     * Adds an obstacle to a dry run if a Migration of this name has left marks. Without dryRun, the status would be
     * that of the earlier resource, and no check would be made.
     */
    private void checkEarlierRun() {
        if (spec.onlyChecks() && spec.cutover() != null && context.earlier().hasLeftMarks()) {
            findings.obstacle(
                    MigrationReason.NameTaken,
                    "a Migration of this name has blocked the source or switched the application before, so this one"
                            + " would copy nothing. To migrate again, give it another name");
        }
    }

    private Both readBoth() {
        Selection selection = clusters.sourceSelection(spec.indices());
        return new Both(
                clusters.source().ask(DataApi::identity),
                clusters.target().ask(DataApi::identity),
                selection,
                SourceIndices.of(selection));
    }

    MigrationFindings findings() {
        return findings;
    }

    /** Runs one check. If it must wait, that is an obstacle. */
    void check(Runnable check) {
        read(() -> {
            check.run();
            return true;
        });
    }

    private <T> Optional<T> read(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (WaitingException e) {
            findings.obstacle(e.reason(), e.explanation());
            return Optional.empty();
        }
    }

    private WaitingException stop(Reason reason, Message message) {
        WaitingException why = new WaitingException(reason, message);
        context.write(withFindings(context.waiting(why)));
        return why;
    }

    private MigrationStatus withFindings(MigrationStatus status) {
        return status.toBuilder()
                .checks(findings.status())
                .definitions(unresolved.isEmpty() ? null : new MigrationStatus.Definitions(false, null, unresolved))
                .leftBehind(leftBehind)
                .build();
    }
}
