package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.replace.ConflictAdvice;
import dev.shardwright.snapshot.restore.plan.replace.ReplaceCheck;
import dev.shardwright.snapshot.restore.plan.replace.SwapRule;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completes the check of a user's Restore if indices exist under its names, and says what would work. */
public record ExistingIndices(RestoreRun at) {
    /**
     * The result of the check with the existing indices.
     *
     * @param replacing the plan that replaces them, from the result of a check without them; empty if there is none
     */
    public PreflightCheck.Result judge(
            PreflightCheck.Result first,
            BiFunction<ReplaceCheck, PreflightCheck.Result, Optional<PreflightCheck.Result>> replacing) {
        RestoreSpec spec = at.spec();
        RestoreFacts facts = first.facts();
        Map<String, IndexDetails> existing = ReplaceCheck.existing(first.record(), facts);
        if (existing.isEmpty()) {
            return first;
        }
        if (first.hasPassed() && spec.conflict() == Conflict.Overwrite) {
            return first.with(RestoredIndices.keepingBlocks(first.record(), existing.values()));
        }
        Set<String> names = existing.values().stream().map(IndexDetails::name).collect(Collectors.toSet());
        // A replaced index gets no alias that is in use, so those of the snapshot cannot be in the way.
        PreflightCheck.Result rest =
                at.check(RestoreSpecBuilder.builder(spec).includeAliases(false).build(), facts.ignoring(names));
        ReplaceCheck check = new ReplaceCheck(
                spec, rest.record(), facts, at.counts(), existing, red(existing.values()), at.commands());
        ConflictAdvice advice = new ConflictAdvice(check);
        if (spec.conflict() == Conflict.Overwrite && advice.withOtherShards().isEmpty()) {
            return first;
        }
        return replacing
                .apply(check, rest)
                .orElseGet(() -> first.with(Stream.concat(Stream.of(advice.refusal()), rest.obstacles().stream())
                        .toList()));
    }

    private Set<String> red(Collection<IndexDetails> indices) {
        List<String> names = indices.stream().map(IndexDetails::name).toList();
        return at.cluster().ask(api -> api.existingShardStates(names)).stream()
                .filter(shards -> !SwapRule.hasAllPrimaries(shards))
                .map(IndexShards::index)
                .collect(Collectors.toSet());
    }
}
