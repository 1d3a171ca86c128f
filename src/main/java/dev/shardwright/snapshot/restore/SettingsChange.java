package dev.shardwright.snapshot.restore;

import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.ErrorResponse;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.index.IndexDetails;
import dev.shardwright.elasticsearch.index.IndexList;
import dev.shardwright.snapshot.restore.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.RestoreRecord.RestoredIndex;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Changes the settings of indices and opens closed ones. Indices that were deleted, or replaced by another index with
 * the same name, are skipped. Nothing is sent for an index that is already as required.
 *
 * @param wanted the indices with the required settings, by name; null sets the default
 * @param opening the indices to open, by name
 * @param scope how to handle indices with a block
 */
record SettingsChange(Map<String, RestoredIndex> wanted, Map<String, Identity> opening, Scope scope) {
    private static final List<String> BLOCKS =
            List.of("index.blocks.read_only", "index.blocks.read_only_allow_delete", "index.blocks.metadata");
    private static final String MISSING = "index_not_found_exception";

    /** The settings of an index with a block cannot be changed. */
    enum Scope {
        /** The indices with a block are skipped. */
        SkipBlocked,
        /** The indices with a block are included. */
        All
    }

    SettingsChange {
        wanted = Collections.unmodifiableMap(new TreeMap<>(wanted));
        opening = Collections.unmodifiableMap(new TreeMap<>(opening));
    }

    /**
     * Makes all changes. Returns the first error, which does not prevent the other changes; empty if all indices are as
     * required.
     */
    Optional<ErrorResponse> apply(TargetCluster cluster) {
        if (opening.isEmpty()
                && wanted.values().stream().allMatch(w -> w.originals().isEmpty())) {
            return Optional.empty();
        }
        Optional<ErrorResponse> refused = Optional.empty();
        Predicate<String> changes = name -> wanted.containsKey(name) || opening.containsKey(name);
        for (IndexDetails index : cluster.require(api -> IndexList.of(api, changes))) {
            Optional<ErrorResponse> why = apply(cluster, index);
            refused = refused.or(() -> why);
        }
        return refused;
    }

    private Optional<ErrorResponse> apply(TargetCluster cluster, IndexDetails index) {
        Map<String, Optional<String>> changes = changes(index);
        if (!changes.isEmpty()) {
            return refusal(cluster.ask(api -> api.putSettings(index.name(), changes)));
        }
        Identity closed = opening.get(index.name());
        return closed != null && closed.isOf(index) && !index.open()
                ? refusal(cluster.ask(api -> api.open(index.name())))
                : Optional.empty();
    }

    private Map<String, Optional<String>> changes(IndexDetails index) {
        RestoredIndex made = wanted.get(index.name());
        boolean isRestored = made != null && made.is().isOf(index);
        if (!isRestored || (scope == Scope.SkipBlocked && isBlocked(index))) {
            return Map.of();
        }
        Map<String, Optional<String>> changes = new TreeMap<>();
        made.originals().forEach((key, value) -> {
            if (!Objects.equals(index.settings().get(key), value)) {
                changes.put(key, Optional.ofNullable(value));
            }
        });
        return changes;
    }

    private static boolean isBlocked(IndexDetails index) {
        return BLOCKS.stream().anyMatch(b -> "true".equals(index.settings().get(b)));
    }

    private static Optional<ErrorResponse> refusal(Outcome<Done> outcome) {
        return outcome instanceof Outcome.Refused<Done>(var why) && !why.type().equals(MISSING)
                ? Optional.of(why)
                : Optional.empty();
    }
}
