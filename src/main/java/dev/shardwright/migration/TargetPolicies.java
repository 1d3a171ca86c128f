package dev.shardwright.migration;

import static dev.shardwright.migration.plan.DefinitionContent.POLICY;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus.PendingPolicy;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.access.MigrationClusters;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.documents.plan.WantedCopy;
import dev.shardwright.migration.plan.IgnoredSettings;
import dev.shardwright.migration.plan.MarkedIndicesRule;
import dev.shardwright.migration.plan.MarkedIndicesRule.Accepted;
import dev.shardwright.migration.plan.MigrationStatusFactory;
import dev.shardwright.migration.plan.TargetRequest;
import dev.shardwright.migration.plan.check.ClusterNames;
import dev.shardwright.migration.snapshots.CopyRound;
import dev.shardwright.snapshot.restore.IlmResumption;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmChange;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmFacts;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmResumptionRule;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.select.IndexRenaming;
import dev.shardwright.snapshot.verification.IndexOrigin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The lifecycle policies of the copies. They have none until the switch. A restored index keeps its step in the policy, so
 * it continues there when it gets the name of the policy again, or begins an interrupted action again.
 */
record TargetPolicies(Migration migration, MigrationReferences references, MigrationClusters clusters) {
    private static final String WAY_OUT = "Or set spec.ignoreIndexSettings: [" + POLICY
            + "] to finish without the policies: these indices then neither roll over nor expire";

    /** How often a move is tried. ILM can change the step between our two requests, as when it repeats a failed one. */
    private static final int ATTEMPTS = 3;

    /** The message about policies that may not have been started; empty if there are none. */
    static Optional<String> message(List<PendingPolicy> pending) {
        return pending.isEmpty()
                ? Optional.empty()
                : Optional.of("Indices of the target may have no lifecycle policy yet. Set their " + POLICY + " to: "
                        + list(pending));
    }

    private static String list(List<PendingPolicy> pending) {
        return ShortList.of(
                pending.stream()
                        .map(policy -> policy.name() + " (" + ShortList.of(policy.indices(), 3) + ")")
                        .toList(),
                5);
    }

    /** The policies for after the switch, also for the copies of indices that the source has deleted since. */
    List<PendingPolicy> pending(SourceIndices source) {
        if (isUnwanted()) {
            return List.of();
        }
        Map<String, String> byIndex = copied();
        source.details()
                .forEach(index -> byIndex.put(index.name(), index.settings().getOrDefault(POLICY, "")));
        IndexRenaming renamed = renamed();
        Set<String> named = source.copies(migration.getSpec()).keySet();
        Map<String, List<String>> byPolicy = new TreeMap<>();
        byIndex.forEach((index, policy) -> {
            if (!policy.isBlank()) {
                boolean isMember = migration.getSpec().copiesDocuments() && !named.contains(index);
                byPolicy.computeIfAbsent(policy, first -> new ArrayList<>())
                        .add(isMember ? WantedCopy.nameOfMember(renamed.ofMember(index)) : renamed.of(index));
            }
        });
        return entries(byPolicy);
    }

    private static List<PendingPolicy> entries(Map<String, List<String>> byPolicy) {
        return byPolicy.entrySet().stream()
                .map(policy -> new PendingPolicy(policy.getKey(), policy.getValue()))
                .toList();
    }

    /** The indices that the rounds have restored, by their names on the source, each with its policy or an empty text. */
    private Map<String, String> copied() {
        Map<String, String> byIndex = new TreeMap<>();
        new CopyRound(migration, references)
                .restoredSnapshots().stream()
                        .flatMap(snapshot -> references.counts(snapshot).stream())
                        .forEach(counts -> counts.indices()
                                .forEach((index, count) -> byIndex.put(
                                        index,
                                        Optional.ofNullable(count.origin())
                                                .map(IndexOrigin::policy)
                                                .orElse(""))));
        return byIndex;
    }

    /**
     * Gives each index its pending policy, unless it has one. A target without ILM does not know the setting.
     *
     * @return the end of the message of the result
     */
    Message start() {
        Optional<Set<String>> policies = policiesOfTarget();
        if (policies.isEmpty()) {
            return Message.NONE;
        }
        List<PendingPolicy> pending = migration.getStatus().pendingPolicies();
        Accepted<PendingPolicy> accepted =
                MigrationStatusFactory.isFromMark(migration) ? ownPart(pending) : Accepted.whole(pending);
        return start(accepted.own(), policies.get(), migration.getStatus().switchedAt())
                .withCause(accepted.remark()::concat);
    }

    /** ILM acts on the saved step as soon as a copy has its policy, so the steps are judged before that, and afterwards. */
    private Message start(List<PendingPolicy> pending, Set<String> policies, String copiedAt) {
        Map<String, Optional<String>> wanted = new TreeMap<>();
        pending.forEach(policy -> policy.indices().forEach(index -> wanted.put(index, Optional.of(policy.name()))));
        if (migration.getSpec().copiesDocuments()) {
            set(wanted, WAY_OUT);
            return lacking(pending, policies);
        }
        Set<String> copies = Set.copyOf(wanted.keySet());
        // ILM gives its result the policy last, so the result of a copy may not be among the pending indices.
        List<IndexDetails> found =
                clusters.target().require(DataApi::listIndices).readable();
        Set<String> unmanaged = new HashSet<>(copies);
        unmanaged.removeAll(ManagedBy.of(found).keySet());
        resume(copies, unmanaged, policies, copiedAt);
        Set<String> withheld = IlmResumptionRule.withUnfinishedCopy(found);
        withheld.retainAll(copies);
        wanted.keySet().removeAll(withheld);
        set(wanted, WAY_OUT);
        resume(copies, wanted.keySet(), policies, copiedAt);
        String remark =
                withheld.isEmpty() ? "" : ". " + IlmResumptionRule.UNFINISHED_COPY.formatted(ShortList.of(withheld));
        return lacking(pending, policies).withCause(remark::concat);
    }

    /**
     * Lets ILM go on with the indices of a Migration without a cutover. They were restored with their policies, so only one
     * whose state was being removed when the operator stopped can lack its policy.
     *
     * @return the end of the message of the result
     */
    Message goOnAfter(Restore restore) {
        IndexRenaming renamed = renamed();
        Map<String, List<String>> byPolicy = new TreeMap<>();
        copied().forEach((index, policy) ->
                byPolicy.computeIfAbsent(policy, first -> new ArrayList<>()).add(renamed.ofMember(index)));
        byPolicy.remove("");
        Optional<Set<String>> policies = byPolicy.isEmpty() ? Optional.empty() : policiesOfTarget();
        return policies.map(names ->
                        start(entries(byPolicy), names, restore.getStatus().finishedAt()))
                .orElse(Message.NONE);
    }

    /** The names of the ILM policies of the target; empty if the copies get no policies. */
    private Optional<Set<String>> policiesOfTarget() {
        return isUnwanted()
                ? Optional.empty()
                : new ClusterDefinitions(clusters.target())
                        .all(Definition.Kind.LifecyclePolicy)
                        .map(Map::keySet);
    }

    /**
     * Lets ILM go on with the copies whose snapshot was taken in the middle of an action.
     *
     * @param due the copies that may be changed
     * @param policies those that the target has
     */
    private void resume(Set<String> copies, Set<String> due, Set<String> policies, String copiedAt) {
        Instant time = Timestamps.parse(copiedAt).orElse(Instant.MAX);
        Map<String, IlmResumption.Refusal> refusals = tryToResume(copies, due, policies, time, false);
        for (int attempt = 1; attempt < ATTEMPTS && !refusals.isEmpty(); attempt++) {
            refusals = tryToResume(copies, refusals.keySet(), policies, time, attempt == ATTEMPTS - 1);
        }
        if (!refusals.isEmpty()) {
            throw new WaitingException(
                    ConnectionReason.Refused,
                    "ILM on the target does not go on with the action that it has begun on the source for "
                            + ShortList.of(refusals.keySet()) + " ("
                            + ErrorText.of(refusals.values().iterator().next().why()) + "): correct the cause. "
                            + WAY_OUT);
        }
    }

    private Map<String, IlmResumption.Refusal> tryToResume(
            Set<String> copies, Set<String> due, Set<String> policies, Instant time, boolean isLast) {
        IlmResumption ilm = new IlmResumption(clusters.target());
        Map<String, PolicyState> states = ilm.states(copies);
        IndexList all = clusters.target().require(DataApi::listIndices);
        states.keySet()
                .retainAll(all.readable().stream()
                        .filter(index -> ManagedBy.policyOf(index)
                                .map(policies::contains)
                                .orElse(true))
                        .map(IndexDetails::name)
                        .collect(Collectors.toSet()));
        if (states.isEmpty()) {
            return Map.of();
        }
        IlmFacts.After after = new IlmFacts.After.Migration(
                time, ClusterNames.of(all, List.of()).indices(), copies);
        IlmResumptionRule rule = new IlmResumptionRule(ilm.read(after, all.readable(), states));
        Map<String, List<IlmChange>> changes = rule.changes();
        changes.keySet().retainAll(due);
        Map<String, IlmResumption.Refusal> refusals = ilm.make(changes);
        return isLast ? IlmResumption.replaceMoves(rule, refusals, ilm::make) : refusals;
    }

    /**
     * The end of a message about skipped policies that the target lacks. Their indices have their names, so they need
     * nothing else.
     */
    private Message lacking(List<PendingPolicy> named, Set<String> policies) {
        List<PendingPolicy> lacking = named.stream()
                .filter(policy -> !policies.contains(policy.name()))
                .toList();
        return lacking.isEmpty()
                ? Message.NONE
                : Message.of(
                                ". The target lacks these lifecycle policies, so their indices neither roll over nor expire until you create them there: "
                                        + list(lacking))
                        .followedBy(TargetRequest.of(
                                migration,
                                "With the policy in a file, that is",
                                "PUT",
                                "/_ilm/policy/" + UrlText.of(lacking.getFirst().name()),
                                "@policy.json"));
    }

    /**
     * The policies of a mark that this Migration may start. Only an answer of the source refuses one. Without an
     * answer, the names must show all, or the workflow waits.
     */
    private Accepted<PendingPolicy> ownPart(List<PendingPolicy> marked) {
        MarkedIndicesRule rule = new MarkedIndicesRule(migration.getSpec());
        try {
            return rule.policiesBySource(
                    marked,
                    pending(clusters.sourceIndices(migration.getSpec().indices())),
                    new MigrationMarks(clusters.source()).read(migration));
        } catch (WaitingException e) {
            Accepted<PendingPolicy> named =
                    rule.policiesByNames(marked, migration.getStatus().blockedIndices());
            if (named.refused().isEmpty()) {
                return named;
            }
            throw new WaitingException(
                    e.reason(),
                    "the source must confirm the lifecycle policies " + list(marked) + ": " + e.getMessage() + ". "
                            + WAY_OUT);
        }
    }

    /** Adds or removes policies, and never replaces one. If the target refuses it for one index, the others still change. */
    private void set(Map<String, Optional<String>> wanted, String advice) {
        IndexList all = clusters.target().require(DataApi::listIndices);
        Map<String, String> failed = new TreeMap<>();
        all.unreadable().stream()
                .filter(index -> wanted.containsKey(index.name()))
                .forEach(index -> failed.put(index.name(), index.message()));
        for (IndexDetails index : all.readable()) {
            Optional<String> policy = wanted.getOrDefault(index.name(), Optional.empty());
            if (wanted.containsKey(index.name())
                    && policy.isPresent()
                            == index.settings().getOrDefault(POLICY, "").isBlank()
                    && clusters.target().ask(api -> api.putSettings(index.name(), settings(index, policy)))
                            instanceof Outcome.Refused<Done>(var why)) {
                failed.put(index.name(), ErrorText.of(why));
            }
        }
        if (!failed.isEmpty()) {
            throw new WaitingException(
                    ConnectionReason.Refused,
                    POLICY + " cannot be changed on the target for " + ShortList.of(failed.keySet()) + " ("
                            + failed.values().iterator().next() + "): correct the cause. " + advice);
        }
    }

    /**
     * The settings that give an index its policy, or remove it. The copy of an index that the source has deleted is
     * also marked as rolled over: it has lost its aliases, so it must not wait for a rollover.
     */
    private Map<String, Optional<String>> settings(IndexDetails index, Optional<String> policy) {
        boolean cannotRollOver = policy.isPresent()
                && migration.getStatus().removedOnSource().contains(index.name())
                && index.settings().containsKey(PolicyState.ROLLOVER_ALIAS)
                && !index.aliases().contains(index.settings().get(PolicyState.ROLLOVER_ALIAS));
        return cannotRollOver
                ? Map.of(POLICY, policy, PolicyState.ROLLED_OVER, Optional.of("true"))
                : Map.of(POLICY, policy);
    }

    private boolean isUnwanted() {
        return IgnoredSettings.of(migration.getSpec()).contains(POLICY);
    }

    private IndexRenaming renamed() {
        return new IndexRenaming(Optional.ofNullable(migration.getSpec().rename()));
    }
}
