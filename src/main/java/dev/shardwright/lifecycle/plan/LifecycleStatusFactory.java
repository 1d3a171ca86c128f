package dev.shardwright.lifecycle.plan;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.api.lifecycle.IndexLifecycleStatusBuilder;
import dev.shardwright.api.lifecycle.IndexStep;
import dev.shardwright.api.lifecycle.KeptIndex;
import dev.shardwright.api.lifecycle.LifecycleReason;
import dev.shardwright.api.lifecycle.PlannedStep;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.lifecycle.plan.age.AgeRule;
import dev.shardwright.lifecycle.plan.age.IndexFacts;
import dev.shardwright.lifecycle.plan.legacy.LegacyRolloverRule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the status of an IndexLifecycle. */
public record LifecycleStatusFactory(IndexLifecycle resource, Instant now) {
    public static final String READY = "Ready";
    private static final int LISTED = 50;
    private static final int DELETED = 100;

    /** The status without a plan, for a resource that a user must correct, or has paused. */
    public IndexLifecycleStatus idle(String ready, Reason reason, String message) {
        return with(before().current(), List.of(), List.of(), ready, reason, Message.of(message));
    }

    /** The status while it is not known what must be done. */
    public IndexLifecycleStatus waiting(Reason reason, Message message) {
        String ready = reason instanceof ConnectionReason link ? link.status() : "Unknown";
        return with(before().current(), before().next(), before().kept(), ready, reason, message);
    }

    /**
     * The plan, without a change that is in progress.
     *
     * @param waits why the next change does not start yet; empty if it does
     */
    public IndexLifecycleStatus planned(LifecyclePlan plan, Optional<String> waits) {
        return planned(plan, waits, null);
    }

    /** The status with the plan, and with a change that is about to start. */
    public IndexLifecycleStatus starting(LifecyclePlan plan, IndexStep step) {
        return planned(plan, Optional.empty(), step);
    }

    private IndexLifecycleStatus planned(LifecyclePlan plan, Optional<String> waits, IndexStep step) {
        List<PlannedStep> next = plan.steps().stream()
                .limit(LISTED)
                .map(s -> new PlannedStep(s.action().name(), s.index().name(), Timestamps.text(s.at())))
                .toList();
        Map<String, KeptIndex> byIndex = new LinkedHashMap<>();
        plan.kept().stream()
                .sorted(Comparator.comparingInt(LifecycleStatusFactory::rank))
                .forEach(index -> byIndex.putIfAbsent(index.index(), index));
        List<KeptIndex> kept = byIndex.values().stream()
                .filter(index -> step == null || !index.index().equals(step.index()))
                .limit(LISTED)
                .toList();
        State state = state(plan, waits);
        IndexLifecycleStatus status = with(step, next, kept, state.ready(), state.reason(), state.message());
        return LegacyRolloverRule.keepsNothing(plan.facts())
                ? IndexLifecycleStatusBuilder.builder(status)
                        .estimatesRollovers(true)
                        .build()
                : status;
    }

    /**
     * The position of a kept index in the status, which lists only the first ones. Indices that fail searches come
     * first. Those that stay open come last, because they need no action, and can be many.
     */
    private static int rank(KeptIndex index) {
        if (index.reason().equals(LifecycleReason.Closed.name())) {
            return 0;
        }
        return index.reason().equals(LifecycleReason.KeptOpen.name()) ? 2 : 1;
    }

    /** The state of the condition Ready. */
    private record State(String ready, LifecycleReason reason, Message message) {
        State(String ready, LifecycleReason reason, String message) {
            this(ready, reason, Message.of(message));
        }
    }

    private List<State> problems(LifecyclePlan plan) {
        List<State> problems = new ArrayList<>();
        List<KeptIndex> closed = kept(plan, LifecycleReason.Closed);
        if (!closed.isEmpty()) {
            KeptIndex first = closed.getFirst();
            problems.add(new State(
                    "False",
                    LifecycleReason.SearchesFail,
                    "these indices of data streams or aliases are closed: " + names(closed) + ". " + first.index()
                            + ": " + first.message()));
        }
        List<KeptIndex> managed = kept(plan, LifecycleReason.LifecyclePolicy);
        if (!managed.isEmpty()) {
            problems.add(new State(
                    "False",
                    LifecycleReason.PolicyConflict,
                    "these indices have a lifecycle policy of Elasticsearch or OpenSearch, and are not changed: "
                            + names(managed) + ". Remove the policy, or exclude them in spec.indices"));
        }
        List<KeptIndex> unsaved = kept(plan, LifecycleReason.NotInSnapshot);
        if (!unsaved.isEmpty()) {
            KeptIndex first = unsaved.getFirst();
            problems.add(new State(
                    "False",
                    LifecycleReason.DeletionBlocked,
                    "these indices are not deleted: " + names(unsaved) + ". " + first.index() + ": "
                            + first.message()));
        }
        if (!plan.ageless().isEmpty()) {
            KeptIndex first = plan.ageless().getFirst();
            problems.add(new State(
                    "False",
                    LifecycleReason.AgeUnknown,
                    new Message(
                            "these indices of data streams have no known age, and are not changed: "
                                    + names(plan.ageless()) + ". " + first.index() + ": " + first.message(),
                            "",
                            toEstimate(first.index(), plan.facts()))));
        }
        return problems;
    }

    private List<Remedy> toEstimate(String index, IndexFacts facts) {
        if (!AgeRule.lacksRollover(index, facts) || !facts.estimates().containsKey(index)) {
            return List.of();
        }
        return List.of(
                Remedies.kubectl(
                        resource,
                        "To apply the rules from that time, first save what this prints as lifecycle.yaml (step 1 of 2)",
                        "get",
                        "eslife",
                        resource.getMetadata().getName(),
                        "-o",
                        "yaml"),
                Remedies.kubectl(
                        resource,
                        "Then create this resource again, which can delete these indices at once (step 2 of 2)",
                        "replace",
                        "--force",
                        "--filename=lifecycle.yaml"));
    }

    private State state(LifecyclePlan plan, Optional<String> waits) {
        List<State> problems = problems(plan);
        if (!problems.isEmpty()) {
            Message message =
                    StalledRule.together(problems.stream().map(State::message).toList());
            return new State("False", problems.getFirst().reason(), message);
        }
        String next = plan.steps().stream()
                .findFirst()
                .map(step -> "; next: " + step + " at " + Timestamps.text(step.at()))
                .orElse("; no change is planned");
        List<KeptIndex> undated = kept(plan, LifecycleReason.DateUnknown).stream()
                .filter(index -> !plan.unreadable().contains(index))
                .toList();
        String notes = note("cannot be read", plan.unreadable())
                + note("have no known age", undated)
                + note("are not deleted", kept(plan, LifecycleReason.LastOfAlias))
                + note("are not closed", kept(plan, LifecycleReason.KeptOpen));
        return resource.getSpec().dryRun()
                ? new State(
                        "True",
                        LifecycleReason.DryRun,
                        "nothing is changed, because spec.dryRun is true" + next + notes)
                : new State(
                        "True",
                        LifecycleReason.Managing,
                        "the rules are applied" + next
                                + waits.map(", which waits: "::concat).orElse("") + notes);
    }

    private static String note(String what, List<KeptIndex> indices) {
        return indices.isEmpty() ? "" : "; these indices " + what + ", see status.kept: " + names(indices);
    }

    private static List<KeptIndex> kept(LifecyclePlan plan, LifecycleReason reason) {
        return plan.kept().stream()
                .filter(index -> index.reason().equals(reason.name()))
                .toList();
    }

    private static String names(List<KeptIndex> indices) {
        return ShortList.of(indices.stream().map(KeptIndex::index).toList());
    }

    /** The status after the deletion that was in progress has finished: it counts and lists the index. */
    public IndexLifecycleStatus deleted(DeletedIndex index) {
        IndexLifecycleStatus before = before();
        return IndexLifecycleStatusBuilder.builder(before)
                .current(null)
                .deletions(before.deletions() + 1)
                .deleted(Stream.concat(Stream.of(index), before.deleted().stream())
                        .limit(DELETED)
                        .toList())
                .build();
    }

    private IndexLifecycleStatus with(
            IndexStep current,
            List<PlannedStep> next,
            List<KeptIndex> kept,
            String ready,
            Reason reason,
            Message message) {
        return IndexLifecycleStatusBuilder.builder(before())
                .observedGeneration(resource.getMetadata().getGeneration())
                .cluster(resource.getSpec().clusterName())
                .estimatesRollovers(LegacyRolloverRule.allowsEstimates(resource) ? Boolean.TRUE : null)
                .current(current)
                .next(next)
                .kept(kept)
                .conditions(StalledRule.with(
                        resource, now, List.of(Conditions.of(resource, now, READY, ready, reason, message))))
                .build();
    }

    private IndexLifecycleStatus before() {
        return Optional.ofNullable(resource.getStatus()).orElseGet(IndexLifecycleStatusBuilder.builder()::build);
    }
}
