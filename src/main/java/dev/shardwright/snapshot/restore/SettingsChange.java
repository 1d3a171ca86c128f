package dev.shardwright.snapshot.restore;

import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.ErrorResponse;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.index.IndexDetails;
import dev.shardwright.elasticsearch.index.IndexList;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.snapshot.restore.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.RestoreRecord.RestoredIndex;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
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

    /** For each request, the master allocates all shards and publishes a cluster state. */
    private static final int AT_ONCE = 100;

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
        List<ErrorResponse> refusals = new ArrayList<>();
        Map<Map<String, Optional<String>>, List<String>> alike = new LinkedHashMap<>();
        Predicate<String> isNeeded = name -> wanted.containsKey(name) || opening.containsKey(name);
        for (IndexDetails index : cluster.require(api -> IndexList.of(api, isNeeded))) {
            Map<String, Optional<String>> changes = changes(index);
            Identity closed = opening.get(index.name());
            if (!changes.isEmpty()) {
                alike.computeIfAbsent(changes, same -> new ArrayList<>()).add(index.name());
            } else if (closed != null && closed.isOf(index) && !index.open()) {
                refusal(cluster.ask(api -> api.open(index.name()))).ifPresent(refusals::add);
            }
        }
        alike.forEach((changes, names) -> {
            for (int first = 0; first < names.size(); first += AT_ONCE) {
                put(cluster, names.subList(first, Math.min(first + AT_ONCE, names.size())), changes, refusals);
            }
        });
        return refusals.stream().findFirst();
    }

    /** One index can be the cause of a refusal for all, so each then gets its own request. */
    private static void put(
            TargetCluster cluster,
            List<String> names,
            Map<String, Optional<String>> changes,
            List<ErrorResponse> refusals) {
        if (names.size() == 1
                || cluster.ask(api -> api.putSettingsOfAll(names, changes)) instanceof Outcome.Refused<Done>) {
            for (String name : names) {
                refusal(cluster.ask(api -> api.putSettings(name, changes))).ifPresent(refusals::add);
            }
        }
    }

    private Map<String, Optional<String>> changes(IndexDetails index) {
        RestoredIndex made = wanted.get(index.name());
        boolean isRestored = made != null && made.is().isOf(index);
        if (!isRestored || (scope == Scope.SkipBlocked && isBlocked(index))) {
            return Map.of();
        }
        Map<String, Optional<String>> changes = new TreeMap<>();
        made.originals().forEach((key, value) -> {
            if (!Objects.equals(index.settings().get(key), value) && !movesEndBack(index, key, value)) {
                changes.put(key, Optional.ofNullable(value));
            }
        });
        return changes;
    }

    /** Elasticsearch advances the end of a time series by itself, and refuses an earlier one. */
    private static boolean movesEndBack(IndexDetails index, String key, String value) {
        return key.equals(SideEffects.END_TIME)
                && Timestamps.parse(index.settings().get(key))
                        .flatMap(present -> Timestamps.parse(value).filter(present::isBefore))
                        .isEmpty();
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
