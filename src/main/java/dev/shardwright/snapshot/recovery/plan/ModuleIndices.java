package dev.shardwright.snapshot.recovery.plan;

import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The indices that modules have created during a recovery, under names that the snapshot has too. Machine learning creates its
 * annotations as soon as its feature is back, and again after a deletion. The cluster has served no client, so the recovery
 * overwrites them. It has no side effects.
 */
public record ModuleIndices(List<IndexDetails> indices) {
    public static ModuleIndices in(RestoreFacts facts) {
        Set<String> saved =
                facts.snapshot().map(snapshot -> Set.copyOf(snapshot.indices())).orElse(Set.of());
        return new ModuleIndices(facts.indices().stream()
                .filter(index -> saved.contains(index.name())
                        && Features.association(index.name()).isPresent())
                .toList());
    }

    public Set<String> names() {
        return indices.stream().map(IndexDetails::name).collect(Collectors.toSet());
    }

    /** A saved index is skipped if the module has created one of another name, because both would have the same aliases. */
    public static RestoreRecord withSkippedLeftOut(RestoreRecord record) {
        Map<String, String> skipped = new TreeMap<>(record.coverage().skipped());
        RecoveryRecord changes = RecoveryRecord.in(record);
        for (String index : record.coverage().skipped().keySet()) {
            if (Features.association(index).isPresent()) {
                skipped.remove(index);
                changes = changes.with(
                        LeftOut.ofData(index, "its feature has created another index with the same aliases"));
            }
        }
        return changes.into(record.with(coverage -> coverage.skipped(skipped)));
    }
}
