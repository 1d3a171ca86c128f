package dev.shardwright.snapshot.restore.plan.lifecycle;

import static dev.shardwright.base.elasticsearch.index.PolicyState.ROLLED_OVER;
import static dev.shardwright.base.elasticsearch.index.PolicyState.ROLLOVER_ALIAS;

import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmFacts.After;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.verification.MemberNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The part of the {@link IlmResumptionRule} about rollovers. For example, {@code app-000001} is restored while
 * {@code app-000003} takes the writes of {@code app}. ILM would fail for it, so it is declared as rolled over.
 */
public final class Rollovers {
    private static final Map<String, Optional<String>> PASSED = Map.of(ROLLED_OVER, Optional.of("true"));

    private final IlmFacts facts;
    private final Map<String, DataStreamInfo> streamOf = new HashMap<>();
    private final Map<String, List<AliasInfo>> aliases;

    public Rollovers(IlmFacts facts) {
        this.facts = facts;
        this.aliases = facts.aliases().stream().collect(Collectors.groupingBy(AliasInfo::alias));
        facts.streams().forEach(stream -> stream.all().forEach(index -> streamOf.put(index, stream)));
    }

    Optional<DataStreamInfo> streamOf(String index) {
        return Optional.ofNullable(streamOf.get(index));
    }

    /**
     * The rollover of this index whose new index the snapshot lacks. ILM would never roll over again, and would delete
     * a whole data stream with its last index. Only a recovery has all indices and aliases to tell that for an alias.
     */
    Optional<IlmChange> toRepeat(IndexDetails index) {
        Optional<Instant> time = Optional.ofNullable(facts.rollovers().get(index.name()));
        DataStreamInfo stream = streamOf.get(index.name());
        if (stream != null) {
            boolean hasRolledOver = time.isPresent() || IlmResumptionRule.isSet(index, ROLLED_OVER);
            return hasRolledOver && isLast(index, stream.indices())
                    ? Optional.of(new IlmChange.RollOver(stream.name(), false))
                    : Optional.empty();
        }
        boolean isDuringSnapshot = facts.after() instanceof After.Recovery recovery
                && time.filter(at -> !at.isBefore(recovery.snapshotStart())).isPresent();
        return Optional.ofNullable(index.settings().get(ROLLOVER_ALIAS))
                .filter(alias -> isDuringSnapshot && !hasSuccessor(index, alias))
                .map(alias -> new IlmChange.RollOver(alias, true));
    }

    /**
     * What finishes a rollover for an index that keeps its state. ILM fails for a former write index if the snapshot
     * lacks the time of its rollover. One that had failed before stays, because nothing shows that it may age.
     */
    List<IlmChange> toFinish(IndexDetails index, PolicyState state) {
        List<IlmChange> changes = new ArrayList<>();
        toRepeat(index).ifPresent(changes::add);
        boolean lacksTime = !facts.rollovers().containsKey(index.name())
                && !index.settings().containsKey(ROLLED_OVER);
        if (lacksTime && isFormerWriteIndex(index) && state.isAtRollover() && !state.hasFailed()) {
            changes.add(new IlmChange.PutSettings(PASSED));
        }
        return changes;
    }

    /** The settings with which an index passes the rollover, although a Restore has put it in another place. */
    Map<String, Optional<String>> toPass(IndexDetails index, ManagedBy managed, After.Restore restore) {
        if (streamOf.containsKey(index.name())) {
            return isFormerWriteIndex(index) ? PASSED : Map.of();
        }
        String alias =
                managed.settings().getOrDefault(ROLLOVER_ALIAS, index.settings().getOrDefault(ROLLOVER_ALIAS, ""));
        if (alias.isBlank()) {
            // Outside of its data stream, ILM demands an alias before it looks whether the index has rolled over.
            return MemberNames.stream(index.name())
                    .map(stream -> Map.of(ROLLOVER_ALIAS, Optional.of(stream), ROLLED_OVER, Optional.of("true")))
                    .orElse(Map.of());
        }
        Optional<AliasInfo> writer = writer(alias);
        if (writer.map(one -> !one.index().equals(index.name())).orElse(!restore.keepsPolicies())) {
            return PASSED;
        }
        return writer.flatMap(AliasInfo::writeIndex).isPresent() ? Map.of(ROLLED_OVER, Optional.empty()) : Map.of();
    }

    /** The alias that ILM would roll over for this index, unless it has rolled over or is in a data stream. */
    public Optional<String> awaitedAlias(IndexDetails index) {
        return Optional.ofNullable(index.settings().get(ROLLOVER_ALIAS))
                .filter(alias -> !alias.isBlank()
                        && !streamOf.containsKey(index.name())
                        && !IlmResumptionRule.isSet(index, ROLLED_OVER));
    }

    public Optional<AliasInfo> writer(String alias) {
        List<AliasInfo> all = aliases.getOrDefault(alias, List.of());
        return all.stream()
                .filter(one -> one.writeIndex().orElse(all.size() == 1))
                .findFirst();
    }

    /**
     * Whether a rollover has already given the alias to another index. It moves the flag is_write_index to the new
     * index, or the alias itself if that has no flag.
     */
    private boolean hasSuccessor(IndexDetails index, String alias) {
        return aliases.getOrDefault(alias, List.of()).stream()
                .filter(other -> !other.index().equals(index.name()))
                .anyMatch(other -> other.writeIndex().orElse(!index.aliases().contains(alias)));
    }

    private boolean isFormerWriteIndex(IndexDetails index) {
        return streamOf(index.name())
                .filter(stream -> !isLast(index, stream.indices()) && !isLast(index, stream.failures()))
                .isPresent();
    }

    private static boolean isLast(IndexDetails index, List<String> members) {
        return !members.isEmpty() && members.getLast().equals(index.name());
    }
}
