package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Digest;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.replace.ConflictAdvice;
import dev.shardwright.snapshot.restore.plan.replace.ReplaceCheck;
import dev.shardwright.snapshot.restore.plan.replace.SwapRule;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completes the check of a user's Restore if indices exist under its names: it replaces them, or says what would work. */
record ExistingIndices(RestoreRun at) {
    /**
     * The ID of the replacement that this Restore makes. It stays the same if the Restore comes back without its
     * status.
     */
    static String replacementId(Restore restore) {
        return Digest.shortOf(RestoreMark.name(restore));
    }

    RestoreRun.Checked judge(RestoreRun.Checked first) {
        RestoreSpec spec = at.spec();
        RestoreFacts facts = first.facts();
        Map<String, IndexDetails> existing =
                ReplaceCheck.existing(first.result().record(), facts);
        if (existing.isEmpty()) {
            return first;
        }
        if (first.hasPassed() && spec.conflict() == Conflict.Overwrite) {
            return first.with(RestoredIndices.keepingBlocks(first.result().record(), existing.values()));
        }
        Set<String> names = existing.values().stream().map(IndexDetails::name).collect(Collectors.toSet());
        // A replaced index gets no alias that is in use, so those of the snapshot cannot be in the way.
        PreflightCheck.Result rest = at.check(
                        RestoreSpecBuilder.builder(spec).includeAliases(false).build(), facts.ignoring(names))
                .result();
        ReplaceCheck check = new ReplaceCheck(
                spec, rest.record(), facts, at.counts(), existing, red(existing.values()), at.commands());
        if (spec.conflict() == Conflict.Replace && check.passes()) {
            return replacing(check, rest);
        }
        ConflictAdvice advice = new ConflictAdvice(check);
        if (spec.conflict() == Conflict.Overwrite && advice.withOtherShards().isEmpty()) {
            return first;
        }
        return first.with(Stream.concat(Stream.of(advice.refusal()), rest.obstacles().stream())
                .toList());
    }

    private RestoreRun.Checked replacing(ReplaceCheck check, PreflightCheck.Result rest) {
        Replacement replacement = check.replacement(replacementId(at.restore()));
        RestoreRecord record = rest.record();
        for (Message warning : check.warnings()) {
            record = record.withWarning(warning);
        }
        return new RestoreRun.Checked(check.facts(), rest.with(rest.obstacles(), check.notes()))
                .with(record.withIndices(record.names(), replacement.targets(), record.missing()))
                .with(coverage -> coverage.replacement(replacement)
                        .aliases(new AliasPlan(check.aliases().requested(), Map.of(), Map.of()))
                        .policies(ManagedBy.of(check.existing().values())));
    }

    private Set<String> red(Collection<IndexDetails> indices) {
        List<String> names = indices.stream().map(IndexDetails::name).toList();
        return at.cluster().ask(api -> api.existingShardStates(names)).stream()
                .filter(shards -> !SwapRule.hasAllPrimaries(shards))
                .map(IndexShards::index)
                .collect(Collectors.toSet());
    }
}
