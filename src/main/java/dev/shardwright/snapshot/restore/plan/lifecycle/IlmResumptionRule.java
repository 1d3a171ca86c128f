package dev.shardwright.snapshot.restore.plan.lifecycle;

import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.base.elasticsearch.selection.IlmNames;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmFacts.After;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.SettingsChange;
import dev.shardwright.snapshot.verification.MemberNames;
import dev.shardwright.snapshot.verification.Mount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides what ILM needs to go on with restored indices. A snapshot has the indices and documents of its start, but the
 * aliases, data streams and steps of ILM of its end. So what ILM did in between is half there.
 *
 * <p>For example, {@code day-2} is restored at the step {@code aliases} of a shrink, without {@code shrink-ob6j-day-2}.
 * ILM runs that step only when an index enters it, and it could not succeed. So the shrink begins again.
 */
public final class IlmResumptionRule {
    /** What a user is told about the indices that {@link #withUnfinishedCopy} returns. */
    public static final String UNFINISHED_COPY = "These indices get no policy, because ILM would replace each by a"
            + " downsampled copy that can lack documents: %s. Delete each copy, add the index to its data stream if it has"
            + " left it, and then set its index.lifecycle.name";

    private static final String NODE_OF_SHRINK = "index.routing.allocation.require._id";
    private static final String DOWNSAMPLED_FROM = "index.downsample.source.name";

    private final IlmFacts facts;
    private final Rollovers rollovers;
    private final Map<String, IndexDetails> indices = new TreeMap<>();
    private final Map<String, String> resultOf = new HashMap<>();
    private final Set<String> withheld;

    public IlmResumptionRule(IlmFacts facts) {
        this.facts = facts;
        this.withheld = withUnfinishedCopy(facts.indices());
        this.rollovers = new Rollovers(facts);
        facts.indices().forEach(index -> indices.put(index.name(), index));
        facts.indices().forEach(this::findResult);
    }

    /**
     * The changes for each index, in the order in which they must be made. With the facts after some of them were made,
     * it returns the others.
     */
    public Map<String, List<IlmChange>> changes() {
        Map<String, List<IlmChange>> all = new TreeMap<>();
        indices.forEach((name, index) -> all.put(
                name,
                switch (facts.after()) {
                    case After.Restore restore
                    when restore.policies().containsKey(name) -> beginPolicyAgain(index, restore);
                    case After.Recovery recovery when state(name).isPresent() -> beginActionAgain(index, recovery);
                    case After.Migration migration when state(name).isPresent() -> finishAction(index, migration);
                    default -> List.of();
                }));
        return all;
    }

    /** What replaces a refused move, if the index has no result. Its present policy can lack the action. */
    public List<IlmChange> insteadOfMove(String index) {
        return resultOf.containsKey(index) || !canLoseState(indices.get(index))
                ? List.of()
                : forgetState(indices.get(index));
    }

    /**
     * The indices without a policy that were restored together with the copy that ILM downsamples them to. The copy has
     * the same name in each attempt, so ILM would take it for finished, and delete the index.
     */
    public static Set<String> withUnfinishedCopy(Collection<IndexDetails> restored) {
        Set<String> sources = restored.stream()
                .filter(index -> !IlmNames.earlier(index.name(), false).isEmpty())
                .map(index -> index.settings().getOrDefault(DOWNSAMPLED_FROM, ""))
                .collect(Collectors.toSet());
        return restored.stream()
                .filter(index -> ManagedBy.policyOf(index).isEmpty())
                .map(IndexDetails::name)
                .filter(sources::contains)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether ILM would stay in this step, fail in it without end, or trust what the snapshot may lack. */
    private boolean isInterrupted(IndexDetails index, PolicyState state) {
        if (IlmAction.waits(state)) {
            // A shrunk index checks that it has the name that ILM has chosen.
            return state.step().equals("is-shrunken-index")
                    && !state.result().orElse(index.name()).equals(index.name());
        }
        // ILM goes on as soon as the index has its policy, so a later time does not show that the action can end.
        boolean lacksPreparation = (IlmAction.of(state).namesResult()
                        && IlmAction.needsBlock(state)
                        && !isSet(index, OriginalIndex.WRITE_BLOCK))
                || (IlmAction.needsNode(state) && !index.settings().containsKey(NODE_OF_SHRINK));
        return state.hasFailed()
                || (lacksPreparation && !resultOf.containsKey(index.name()))
                || state.since().orElse(Instant.MIN).isBefore(facts.after().time());
    }

    /**
     * After a Restore, an interrupted index loses its state. ILM moves no index that lacks a policy. And a shrink that
     * begins again deletes the result that its state names, which can be the live index beside a renamed one.
     */
    private List<IlmChange> beginPolicyAgain(IndexDetails index, After.Restore restore) {
        List<IlmChange> changes = new ArrayList<>();
        ManagedBy managed = restore.policies().get(index.name());
        String policy = managed.policy();
        Map<String, String> present = new HashMap<>(index.settings());
        if (restore.keepsPolicies()) {
            rollovers.toRepeat(index).ifPresent(changes::add);
        }
        Optional<PolicyState> state = state(index.name());
        if (state.filter(known -> !known.policy().orElse(policy).equals(policy) || isInterrupted(index, known))
                        .isPresent()
                && canLoseState(index)) {
            managed = managed.withLostSettings(index, state.get());
            changes.addAll(removeState(index, managed));
            PolicyState.REMOVED_WITH_STATE.forEach(present::remove);
            state = Optional.empty();
        }
        Map<String, Optional<String>> wanted = new TreeMap<>(managed.asChanges());
        if (restore.keepsPolicies() && !withheld.contains(index.name())) {
            wanted.put(PolicyState.POLICY, Optional.of(policy));
        }
        if (state.map(PolicyState::isAtRollover).orElse(true)) {
            wanted.putAll(rollovers.toPass(index, managed, restore));
        }
        wanted.entrySet().removeIf(one -> one.getValue().equals(Optional.ofNullable(present.get(one.getKey()))));
        if (!wanted.isEmpty()) {
            changes.add(new IlmChange.PutSettings(wanted));
        }
        return changes;
    }

    /** The removal would end a skip, and a blocked index would refuse the settings that it loses. */
    private static boolean canLoseState(IndexDetails index) {
        return !isSet(index, "index.lifecycle.skip") && !SettingsChange.isBlocked(index);
    }

    private List<IlmChange> removeState(IndexDetails index, ManagedBy lost) {
        // No replica would be assigned while all shards must be on one node.
        return IlmAction.of(facts.states().get(index.name())) == IlmAction.SHRINK
                        && index.settings().containsKey(NODE_OF_SHRINK)
                ? List.of(
                        new IlmChange.PutSettings(Map.of(NODE_OF_SHRINK, Optional.empty())),
                        new IlmChange.RemoveState(lost))
                : List.of(new IlmChange.RemoveState(lost));
    }

    /** Removes the state, and gives the index its age and its settings again, also its policy if it has one. */
    private List<IlmChange> forgetState(IndexDetails index) {
        Optional<String> policy = ManagedBy.policyOf(index);
        ManagedBy lost = new ManagedBy(
                        policy.orElse(""),
                        policy.map(name -> Map.of(PolicyState.POLICY, name)).orElse(Map.of()))
                .withLostSettings(index, facts.states().get(index.name()));
        List<IlmChange> changes = new ArrayList<>();
        // A Migration has no record of the age. As a setting, it survives the removal.
        Optional.ofNullable(lost.asChanges().get(PolicyState.AGE_FROM))
                .filter(age -> facts.after() instanceof After.Migration)
                .ifPresent(age -> changes.add(new IlmChange.PutSettings(Map.of(PolicyState.AGE_FROM, age))));
        changes.addAll(removeState(index, lost));
        if (!lost.settings().isEmpty()) {
            changes.add(new IlmChange.PutSettings(lost.asChanges()));
        }
        return changes;
    }

    /** Whether the state names a snapshot that may not exist. A new start of the action would mount it all the same. */
    private boolean namesUnknownSnapshot(IndexDetails index, PolicyState state) {
        return IlmAction.of(state) == IlmAction.SEARCHABLE_SNAPSHOT
                && isInterrupted(index, state)
                && Mount.of(index).isEmpty()
                && !resultOf.containsKey(index.name())
                && canLoseState(index);
    }

    /** After a recovery, the index is trusted and its result is not. ILM is stopped, so it deletes neither meanwhile. */
    private List<IlmChange> beginActionAgain(IndexDetails index, After.Recovery recovery) {
        String name = index.name();
        PolicyState state = facts.states().get(name);
        Optional<String> result = Optional.ofNullable(resultOf.get(name));
        // The result of an incomplete index may have more documents.
        if (resultOf.containsValue(name)
                || (result.isPresent() && recovery.incomplete().contains(name))) {
            return List.of();
        }
        List<IlmChange> changes = rollovers.toFinish(index, state);
        Optional<String> stream = streamThatItLeft(name, state, result, recovery);
        stream.ifPresent(left -> changes.add(new IlmChange.Rejoin(
                left, result.filter(member -> rollovers.streamOf(member).isPresent()))));
        if (state.hasFailed() && result.isPresent() && stream.isEmpty()) {
            return changes; // ILM tries again, as in the lost cluster. A user may have begun to use the result.
        }
        // A mount is complete. The state of a renamed index can name the result of another one.
        result.filter(made -> name.equals(indices.get(made).settings().get(DOWNSAMPLED_FROM))
                        || (Mount.of(indices.get(made)).isEmpty()
                                && IlmNames.earlier(made, false).indexOf(name) == 0))
                .ifPresent(made -> changes.add(new IlmChange.DeleteResult(made)));
        if (namesUnknownSnapshot(index, state)) {
            changes.addAll(forgetState(index));
        } else if (isInterrupted(index, state)) {
            changes.add(new IlmChange.Move(state, Optional.empty()));
        }
        return changes;
    }

    /**
     * After a Migration, an action whose result is there goes on with its step. ILM runs and clients use the target, so
     * the result may have the only documents by now, and a new beginning would delete it. A state that ILM must not
     * act on is removed before the index gets its policy.
     */
    private List<IlmChange> finishAction(IndexDetails index, After.Migration migration) {
        PolicyState state = facts.states().get(index.name());
        IlmAction action = IlmAction.of(state);
        List<IlmChange> changes = rollovers.toFinish(index, state);
        boolean hasResult = action.namesResult()
                ? state.result().filter(migration.existing()::contains).isPresent()
                : action.replacesIndex() && resultOf.containsKey(index.name());
        boolean hasPolicy = ManagedBy.policyOf(index).isPresent();
        boolean isResultNoCopy = action.namesResult()
                && hasResult
                && state.result().filter(migration.copies()::contains).isEmpty();
        if (namesUnknownSnapshot(index, state) || withheld.contains(index.name()) || (!hasPolicy && isResultNoCopy)) {
            changes.addAll(forgetState(index));
            return changes;
        }
        // No index gets the ID of a node from the source, so ILM on the target has chosen this one.
        boolean isShrunkByTarget = action == IlmAction.SHRINK
                && index.settings().containsKey(NODE_OF_SHRINK)
                && isSet(index, OriginalIndex.WRITE_BLOCK);
        // ILM repeats a failed step by itself.
        if (hasPolicy && isInterrupted(index, state) && !isShrunkByTarget && !(hasResult && state.hasFailed())) {
            changes.add(new IlmChange.Move(state, hasResult ? Optional.of(state.step()) : Optional.empty()));
        }
        return changes;
    }

    /** Records the result that ILM has made of this index, and the index of which this one is the result. */
    private void findResult(IndexDetails index) {
        String name = index.name();
        state(name)
                .filter(state -> IlmAction.of(state).namesResult())
                .flatMap(PolicyState::result)
                .filter(result -> !result.equals(name) && indices.containsKey(result))
                .ifPresent(result -> resultOf.put(name, result));
        IlmNames.earlier(name, true).stream()
                .filter(earlier -> Mount.of(index).isPresent()
                        && state(earlier).map(IlmAction::of).equals(Optional.of(IlmAction.SEARCHABLE_SNAPSHOT)))
                .findFirst()
                .ifPresent(source -> resultOf.put(source, name));
        // The step in a snapshot can be older than the downsampling. An index that a user downsamples gets no policy.
        IndexDetails source = indices.get(index.settings().getOrDefault(DOWNSAMPLED_FROM, ""));
        if (source != null
                && !IlmNames.earlier(name, false).isEmpty()
                && state(source.name()).isPresent()
                && ManagedBy.policyOf(index).equals(ManagedBy.policyOf(source))) {
            resultOf.put(source.name(), name);
        }
    }

    /** The data stream in which ILM has replaced this index during the snapshot. */
    private Optional<String> streamThatItLeft(
            String index, PolicyState state, Optional<String> result, After.Recovery recovery) {
        if (rollovers.streamOf(index).isPresent()) {
            return Optional.empty();
        }
        // Outside of data streams, these actions have no step of this name.
        boolean isReplaced = IlmAction.of(state).replacesIndex() && state.step().equals("delete");
        return result.flatMap(rollovers::streamOf)
                .map(DataStreamInfo::name)
                .or(() -> Optional.ofNullable(recovery.membersAtStart().get(index)))
                .or(() -> MemberNames.stream(index).filter(name -> isReplaced))
                .filter(name -> facts.streams().stream()
                        .anyMatch(stream -> stream.name().equals(name)));
    }

    /** Whether ILM fails if its policy begins again: it refuses to downsample to a shorter interval than the index has. */
    public static boolean isDownsampledTwice(IndexDetails index) {
        String origin = index.settings().get("index.downsample.origin.name");
        return origin != null && !origin.equals(index.settings().get(DOWNSAMPLED_FROM));
    }

    private Optional<PolicyState> state(String index) {
        return Optional.ofNullable(facts.states().get(index));
    }

    static boolean isSet(IndexDetails index, String setting) {
        return Boolean.parseBoolean(index.settings().get(setting));
    }
}
