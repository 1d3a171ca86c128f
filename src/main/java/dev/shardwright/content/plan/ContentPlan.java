package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContentSpec.DeletionPolicy;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.content.plan.objects.ContentRecord;
import dev.shardwright.content.plan.objects.ContentRecord.Entry;
import dev.shardwright.content.plan.objects.Decision;
import dev.shardwright.content.plan.objects.ObjectChange;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Observed;
import dev.shardwright.content.plan.objects.Section;
import dev.shardwright.content.plan.objects.Written;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What must change in a cluster, as a pure function of the spec, the records and the observation.
 *
 * @param changes in their order
 * @param record what the record must have before the changes are made
 */
public record ContentPlan(
        List<ObjectChange> changes, List<ObjectFinding> problems, List<ObjectFinding> warnings, ContentRecord record) {

    public static ContentPlan of(
            Declared declared, DeletionPolicy policy, OwnerRule owners, Observed observed, Written written) {
        Rules rules = new Rules(declared, policy, owners, observed, written);
        Map<ObjectId, Decision> decisions = new TreeMap<>();
        declared.bodies().forEach((id, body) -> decisions.put(id, rules.declared(id, body)));
        declared.invalid()
                .forEach((id, problem) -> decisions.put(id, rules.unknown(id).withProblem(problem)));
        owners.own().ids().stream().filter(id -> !declared.has(id)).forEach(id -> decisions.put(id, rules.removed(id)));

        Map<ObjectId, Entry> entries = new TreeMap<>();
        decisions.forEach((id, decision) -> decision.entry().ifPresent(entry -> entries.put(id, entry)));
        ContentPlan plan = new ContentPlan(
                OrderRule.sorted(all(decisions, Decision::changes), declared, observed),
                all(decisions, Decision::problems),
                all(decisions, Decision::warnings),
                owners.own().with(entries));
        AliasHolders holders = new AliasHolders(owners, declared, observed.indices());
        return new AliasReturnRule(holders)
                .guard(new RestoredAliasRule(holders).guard(plan), written.equals(Written.NOTHING));
    }

    private static <T> List<T> all(Map<ObjectId, Decision> decisions, Function<Decision, List<T>> part) {
        return decisions.values().stream().map(part).flatMap(List::stream).toList();
    }

    /** This plan after an attempt: the changes that have failed become problems. */
    public ContentPlan withFailures(Map<ObjectId, ObjectFinding> failures) {
        List<ObjectFinding> failed = changes.stream()
                .flatMap(change -> Stream.ofNullable(failures.get(change.id())))
                .distinct()
                .toList();
        return new ContentPlan(
                changes.stream()
                        .filter(change -> !failures.containsKey(change.id()))
                        .toList(),
                Stream.concat(problems.stream(), failed.stream())
                        .sorted(Comparator.comparing(ObjectFinding::id))
                        .toList(),
                warnings,
                record);
    }

    /**
     * This plan with the edit that declares a new index for each problem that needs one.
     *
     * @param exists whether the cluster has an index, an alias or a data stream of a name
     * @param hasAlias whether the index of a name has an alias
     */
    public ContentPlan withEdits(
            Declared declared, Observed observed, Predicate<String> exists, Predicate<String> hasAlias) {
        List<ObjectFinding> all = problems.stream()
                .map(problem -> problem.reason() == ContentReason.NeedsNewIndex
                        ? NewIndexEdit.addedTo(
                                problem,
                                declared.bodies().get(problem.id()),
                                Optional.ofNullable(observed.indices()
                                        .existing()
                                        .get(problem.id().name())),
                                name -> declared.has(Section.Indices.named(name)) || exists.test(name),
                                hasAlias.test(problem.id().name()))
                        : problem)
                .toList();
        return new ContentPlan(changes, all, warnings, record);
    }

    /** This plan without the objects that another resource manages according to these newer records. */
    public ContentPlan withoutRivalled(OwnerRule owners) {
        Map<ObjectId, ObjectFinding> taken = new TreeMap<>();
        record.ids().forEach(id -> owners.takenByRival(id).ifPresent(problem -> taken.put(id, problem)));
        ContentPlan rest = withFailures(taken);
        return new ContentPlan(rest.changes, rest.problems, warnings, record.without(taken::containsKey));
    }

    /** This plan without changes of indices, and without the intent to create one. */
    public ContentPlan withoutIndices() {
        return new ContentPlan(
                changes.stream()
                        .filter(change -> change.id().section() != Section.Indices)
                        .toList(),
                problems,
                warnings,
                record.without(id -> id.section() == Section.Indices && !record.hasApplied(id)));
    }

    private record Rules(
            Declared declared, DeletionPolicy policy, OwnerRule owners, Observed observed, Written written) {

        Decision declared(ObjectId id, JsonNode body) {
            Optional<ObjectFinding> taken = owners.takenByRival(id);
            if (taken.isPresent()) {
                return Decision.refuse(taken.get());
            }
            String unavailable = observed.unavailable().get(id.section());
            if (unavailable != null) {
                return unknown(id).withProblem(new ObjectFinding(id, ContentReason.ObjectRefused, unavailable));
            }
            return switch (id.section()) {
                case Settings -> new SettingRule(owners, observed, written.objects()).declared(id, body);
                case Synonyms -> new SynonymRule(owners, declared, observed).declared(id, body);
                case Indices -> new IndexRule(owners, declared, observed.indices(), written).declared(id, body);
                default -> new ObjectRule(owners, observed, written.objects()).declared(id, body);
            };
        }

        /** An object that has left the spec. An index always stays. */
        Decision removed(ObjectId id) {
            boolean stays = id.section() == Section.Indices
                    || (id.section() != Section.Settings && policy == DeletionPolicy.Retain);
            if (stays || owners.takenByRival(id).isPresent()) {
                return Decision.FORGET;
            }
            String unavailable = observed.unavailable().get(id.section());
            if (unavailable != null) {
                return observed.objects().containsKey(id.section())
                        ? unknown(id)
                        : unknown(id).withProblem(new ObjectFinding(id, ContentReason.ObjectRefused, unavailable));
            }
            Entry entry = owners.own().entry(id).orElseThrow();
            return switch (id.section()) {
                case Settings -> new SettingRule(owners, observed, written.objects()).removed(id, entry);
                case Synonyms -> new SynonymRule(owners, declared, observed).removed(id, entry);
                default -> new ObjectRule(owners, observed, written.objects()).removed(id, entry);
            };
        }

        /**
         * The decision for an object about which nothing can be decided: it is neither written nor removed nor
         * forgotten.
         */
        Decision unknown(ObjectId id) {
            return Decision.unchanged(owners.own().entry(id));
        }
    }
}
