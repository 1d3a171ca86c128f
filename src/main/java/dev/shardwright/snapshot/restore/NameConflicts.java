package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.elasticsearch.index.IndexDetails;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds names that already exist in the cluster: indices, which can be overwritten if the spec allows it, aliases and
 * data streams.
 */
final class NameConflicts {
    private final Conflict policy;
    private final RestoreFacts facts;
    private final Optional<Counts> counts;
    private final Set<String> incomplete;
    private final List<Obstacle> obstacles;
    private final Map<String, IndexDetails> there = new HashMap<>();

    /**
     * Checks these facts.
     *
     * @param incomplete the indices of which shards are missing in the snapshot
     * @param obstacles the list to which conflicts are added
     */
    NameConflicts(
            Conflict policy,
            RestoreFacts facts,
            Optional<Counts> counts,
            Set<String> incomplete,
            List<Obstacle> obstacles) {
        this.policy = policy;
        this.facts = facts;
        this.counts = counts;
        this.incomplete = incomplete;
        this.obstacles = obstacles;
        facts.indices().forEach(index -> there.put(index.name(), index));
    }

    /**
     * Checks each new name.
     *
     * @param targets the new names of indices, by their names in the snapshot
     * @param streams the new names of data streams
     * @return the indices that are overwritten
     */
    List<IndexDetails> check(Map<String, String> targets, List<String> streams) {
        List<String> inTheWay = new ArrayList<>();
        List<IndexDetails> overwritten = new ArrayList<>();
        targets.forEach((source, target) -> find(target).ifPresent(index -> {
            if (policy == Conflict.Fail) {
                inTheWay.add(target);
            } else if (fits(source, index)) {
                overwritten.add(index);
            }
        }));
        if (!inTheWay.isEmpty()) {
            add("these indices already exist: " + ShortList.of(inTheWay)
                    + ". Delete them, restore under other names (spec.rename), or set spec.conflict: Overwrite to"
                    + " replace their content");
        }
        checkOthers(targets, streams);
        return List.copyOf(overwritten);
    }

    /**
     * Elasticsearch would overwrite a closed index with a member of a data stream. It refuses that for an open one.
     *
     * @param names the new names of indices that may belong to the restored data streams
     */
    void checkPossibleMembers(Set<String> names) {
        List<String> closed = names.stream()
                .filter(name -> find(name).filter(index -> !index.open()).isPresent())
                .sorted()
                .toList();
        if (policy == Conflict.Fail && !closed.isEmpty()) {
            add(
                    "these closed indices would be overwritten if they belong to a data stream in the snapshot, which is not"
                            + " known: " + ShortList.of(closed)
                            + ". Open them, or restore under other names (spec.rename)");
        }
    }

    private void checkOthers(Map<String, String> targets, List<String> streams) {
        facts.unreadable().stream()
                .filter(index -> targets.containsValue(index.name()) || streams.contains(index.name()))
                .forEach(index -> add("index " + index.name() + " already exists, and " + index.why()
                        + ". Delete it, or restore under another name (spec.rename)"));
        List<String> aliases = facts.aliases().stream()
                .map(AliasInfo::alias)
                .filter(a -> targets.containsValue(a) || streams.contains(a))
                .distinct()
                .toList();
        if (!aliases.isEmpty()) {
            add("these aliases already exist: " + ShortList.of(aliases)
                    + ". Remove them, or restore under other names (spec.rename)");
        }
        List<String> taken = facts.streams().stream()
                .map(DataStreamInfo::name)
                .filter(s -> streams.contains(s) || targets.containsValue(s))
                .toList();
        if (!taken.isEmpty()) {
            add("these data streams already exist and cannot be overwritten: " + ShortList.of(taken)
                    + ". Stop their writers, which would create them again"
                    + ". Delete them, or restore under other names (spec.rename)");
        }
    }

    /** Elasticsearch can overwrite an index only if the one in the snapshot has the same number of shards. */
    private boolean fits(String source, IndexDetails index) {
        Optional<Integer> shards = counts.map(c -> c.indices().get(source)).map(IndexCount::shards);
        boolean same = shards.filter(s -> s != index.shards()).isEmpty();
        if (!same) {
            add("index " + index.name() + " cannot be overwritten, because it has " + index.shards() + " shards, and "
                    + shards.get() + " in the snapshot: delete the index, or restore under another name");
        }
        boolean ofStream = facts.streams().stream().anyMatch(s -> s.all().contains(index.name()));
        if (ofStream) {
            add("index " + index.name() + " belongs to a data stream and cannot be overwritten: delete the data stream,"
                    + " or restore under another name");
        }
        boolean whole = !incomplete.contains(source);
        if (!whole) {
            add("index " + index.name() + " cannot be overwritten, because the snapshot lacks shards of it: delete the"
                    + " index, or restore under another name");
        }
        return same && !ofStream && whole;
    }

    private Optional<IndexDetails> find(String name) {
        return Optional.ofNullable(there.get(name));
    }

    private void add(String message) {
        obstacles.add(new Obstacle(SnapshotReason.IndexConflict, message));
    }
}
