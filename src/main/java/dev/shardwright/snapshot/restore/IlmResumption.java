package dev.shardwright.snapshot.restore;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmChange;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmFacts;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmResumptionRule;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the facts for the {@link IlmResumptionRule}, and makes its changes. */
public record IlmResumption(TargetCluster cluster) {
    /** The change at which an index has stopped. */
    public record Refusal(IlmChange change, ErrorResponse why) {}

    /** The states of exactly these indices. The server can answer with those of others too. */
    public Map<String, PolicyState> states(Collection<String> indices) {
        Map<String, PolicyState> states = new TreeMap<>();
        states.putAll(cluster.require(api -> api.policyStates(List.copyOf(indices))));
        states.keySet().retainAll(Set.copyOf(indices));
        return states;
    }

    public IlmFacts read(IlmFacts.After after, List<IndexDetails> indices, Map<String, PolicyState> states) {
        // This read is expensive, and no rollover is repeated for indices that get no policy.
        boolean needsRollovers = !(after instanceof IlmFacts.After.Restore restore) || restore.keepsPolicies();
        return new IlmFacts(
                after,
                indices,
                states,
                needsRollovers ? cluster.require(api -> api.rollovers(List.copyOf(states.keySet()))) : Map.of(),
                cluster.ask(DataApi::dataStreams),
                cluster.ask(DataApi::aliases));
    }

    /**
     * Makes the changes of each index until one is refused, and returns the refusals by index. After a temporary one,
     * the workflow waits. Lone changes of settings are sent together, because thousands of indices can need them.
     */
    public Map<String, Refusal> make(Map<String, List<IlmChange>> changes) {
        Map<String, Refusal> refusals = new TreeMap<>();
        Map<IlmChange.PutSettings, List<String>> alike = new LinkedHashMap<>();
        changes.forEach((index, ofIndex) -> {
            for (IlmChange change : ofIndex) {
                if (change instanceof IlmChange.PutSettings put && ofIndex.size() == 1) {
                    alike.computeIfAbsent(put, first -> new ArrayList<>()).add(index);
                } else if (make(index, change) instanceof Outcome.Refused<?>(var why)) {
                    refusals.put(index, lasting(change, why));
                    break;
                }
            }
        });
        alike.forEach((put, indices) -> new TemporaryChanges(cluster)
                .put(indices, put.settings())
                .forEach((index, why) -> refusals.put(index, lasting(put, why))));
        return refusals;
    }

    /** What the indices lose by these changes, which must be recorded first. */
    public static Map<String, ManagedBy> lostBy(Map<String, List<IlmChange>> changes) {
        Map<String, ManagedBy> lost = new TreeMap<>();
        changes.forEach((index, ofIndex) -> ofIndex.forEach(change -> {
            if (change instanceof IlmChange.RemoveState removal) {
                lost.put(index, removal.lost());
            }
        }));
        return lost;
    }

    /** Replaces the refused moves as far as the rule can, and returns the refusals that are left. */
    public static Map<String, Refusal> replaceMoves(
            IlmResumptionRule rule,
            Map<String, Refusal> refusals,
            Function<Map<String, List<IlmChange>>, Map<String, Refusal>> make) {
        Map<String, List<IlmChange>> instead = new TreeMap<>();
        refusals.forEach((index, refusal) -> {
            if (refusal.change() instanceof IlmChange.Move) {
                instead.put(index, rule.insteadOfMove(index));
            }
        });
        instead.values().removeIf(List::isEmpty);
        Map<String, Refusal> left = new TreeMap<>(refusals);
        left.keySet().removeAll(instead.keySet());
        left.putAll(make.apply(instead));
        return left;
    }

    private static Refusal lasting(IlmChange change, ErrorResponse why) {
        if (TemporaryRefusalRule.isTemporary(why)) {
            throw new WaitingException(ConnectionReason.Refused, ErrorText.of(why));
        }
        return new Refusal(change, why);
    }

    private Outcome<?> make(String index, IlmChange change) {
        return switch (change) {
            case IlmChange.RollOver(var target, var isAlias) -> rollOver(index, target, isAlias);
            case IlmChange.PutSettings(var settings) -> cluster.ask(api -> api.putSettings(index, settings));
            case IlmChange.Rejoin(var stream, var result) ->
                cluster.ask(api -> api.addBackingIndex(stream, index, result));
            case IlmChange.DeleteResult(var result) -> {
                RestoredIndices indices = new RestoredIndices(cluster);
                indices.read(List.of(result)).forEach(indices::unblock);
                cluster.deleteIndex(result, "ILM makes it again from " + index);
                yield new Outcome.Accepted<>(new Done());
            }
            case IlmChange.Move(var from, var step) -> cluster.ask(api -> api.moveToStep(index, from, step));
            case IlmChange.RemoveState removal -> cluster.ask(api -> api.removePolicy(index));
        };
    }

    /**
     * Rolls over a data stream or an alias. An alias first gets this index as its write index, because it cannot roll
     * over without one. Its filter and its routing stay.
     */
    private Outcome<?> rollOver(String index, String target, boolean isAlias) {
        if (isAlias) {
            Outcome<Map<String, ObjectNode>> known = cluster.ask(api -> api.aliasOptions(index));
            if (!(known instanceof Outcome.Accepted<Map<String, ObjectNode>>(var aliases))) {
                return known;
            }
            ObjectNode options = aliases.getOrDefault(target, JsonNodeFactory.instance.objectNode());
            if (options.has("is_write_index")) {
                options.put("is_write_index", true);
            }
            Outcome<?> added = cluster.ask(api -> api.swap(List.of(), List.of(new NewAlias(index, target, options))));
            if (added instanceof Outcome.Refused<?>) {
                return added;
            }
        }
        return cluster.ask(api -> api.rollOverTarget(target));
    }
}
