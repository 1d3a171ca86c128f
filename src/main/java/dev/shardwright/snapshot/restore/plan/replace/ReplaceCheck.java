package dev.shardwright.snapshot.restore.plan.replace;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.base.elasticsearch.layout.RecreatedState;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.Replacement.Existing;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import dev.shardwright.snapshot.verification.Mount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether existing indices can be replaced. It has no side effects.
 *
 * @param planned what the Restore would do if they did not exist
 * @param existing these indices, by the names of their successors in the snapshot
 * @param red those of them that lack a primary shard
 */
public record ReplaceCheck(
        RestoreSpec spec,
        RestoreRecord planned,
        RestoreFacts facts,
        Optional<Counts> counts,
        Map<String, IndexDetails> existing,
        Set<String> red,
        Commands commands) {
    /** The most indices that one Restore replaces. All are blocked for writes at the same time. */
    private static final int MOST = 100;

    /** The blocks that prevent a replacement, in the order in which they can be lifted. */
    private static final List<String> BLOCKS = List.of(
            "index.blocks.metadata",
            "index.blocks.read_only",
            "index.blocks.read_only_allow_delete",
            "index.blocks.read");

    /** The indices that exist under the new names. Members of data streams have their own rules. */
    public static Map<String, IndexDetails> existing(RestoreRecord record, RestoreFacts facts) {
        Map<String, IndexDetails> byName = new HashMap<>();
        facts.indices().forEach(index -> byName.put(index.name(), index));
        facts.streams().forEach(stream -> stream.all().forEach(byName::remove));
        Map<String, IndexDetails> existing = new TreeMap<>();
        record.targets().forEach((source, target) -> {
            if (byName.containsKey(target)) {
                existing.put(source, byName.get(target));
            }
        });
        return existing;
    }

    public Replacement replacement(String id) {
        Map<String, Existing> indices = new TreeMap<>();
        existing.forEach((source, index) -> indices.put(source, Existing.of(index, facts.aliases())));
        return new Replacement(id, indices, true);
    }

    /** Whether the Restore can replace the indices as its spec is, and as they are. */
    public boolean passes() {
        return impossible().isEmpty()
                && preparations().isEmpty()
                && unsuitableOption().isEmpty()
                && others().isEmpty();
    }

    /** Why no Restore from this snapshot can replace all these indices now. */
    Optional<String> impossible() {
        return unsuitableIndex().or(this::exceededLimit);
    }

    /** Why the documents of an index cannot be kept in a copy. */
    Optional<String> unsuitableIndex() {
        Optional<ElasticVersion> version = ElasticVersion.parse(facts.server().version());
        if (facts.server().distribution() != ServerIdentity.Distribution.ELASTICSEARCH
                || version.filter(known -> known.atLeast(7, 11)).isEmpty()) {
            return Optional.of("that needs Elasticsearch 7.11 or later");
        }
        for (String source : existing.keySet()) {
            Optional<String> problem = problem(source, version.get());
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }

    /** The limit that these indices exceed together, and the way out. */
    private Optional<String> exceededLimit() {
        if (existing.size() > MOST
                || Set.copyOf(replacement("").targets().values()).size() < existing.size()) {
            return Optional.of("one Restore replaces at most " + MOST
                    + " indices, whose names differ in the last 50 characters. Divide them among several Restores");
        }
        long needed = existing.keySet().stream().mapToLong(this::addedShards).sum();
        return facts.capacity()
                .filter(capacity -> capacity.shardsLeft() < needed)
                .map(capacity -> "that needs " + needed + " more shards, and cluster.max_shards_per_node allows "
                        + Math.max(0, capacity.shardsLeft())
                        + ". Raise that setting, or replace fewer indices at once");
    }

    private Optional<String> problem(String source, ElasticVersion server) {
        IndexDetails index = existing.get(source);
        Optional<IndexCount> stored = stored(source);
        int created = stored.map(IndexCount::origin).map(IndexOrigin::created).orElse(index.createdVersion());
        String problem = null;
        if (red.contains(index.name())) {
            problem = " is red, so its documents cannot be copied";
        } else if (index.system().orElse(false) || index.settings().containsKey("index.xpack.ccr.following_index")) {
            problem = " is managed by Elasticsearch";
        } else if (Mount.of(index).isPresent()
                || stored.flatMap(IndexCount::mount).isPresent()) {
            problem = " is mounted, here or in the snapshot";
        } else if (Math.min(created, index.createdVersion()) / 1_000_000 < server.major() - 1) {
            problem = " is too old for this version to write to it";
        } else if (planned.missing().containsKey(source)) {
            problem = " lacks shards in the snapshot";
        } else if (!isCounted(source)) {
            problem = " has no document count in the snapshot";
        }
        return Optional.ofNullable(problem).map(index.name()::concat);
    }

    private boolean isCounted(String source) {
        return !planned.coverage().excused().containsKey(source)
                && (spec.compareWith() != null || !planned.coverage().carried().isEmpty() || hasOwnCount(source));
    }

    /** Whether a Restore of only this index can be verified. */
    boolean hasOwnCount(String source) {
        return stored(source).filter(IndexCount::isCounted).isPresent()
                || facts.snapshot().stream()
                        .flatMap(snapshot -> CarriedCounts.in(snapshot).stream())
                        .anyMatch(group -> List.of(source).equals(List.copyOf(group.indices())));
    }

    /**
     * How many more shards the replacement of this index can need. In the end, the copy has the shards of the existing
     * index. The restored index exists twice for a moment.
     */
    private long addedShards(String source) {
        IndexDetails index = existing.get(source);
        return storedShards(source).orElse(index.shards()) * Math.max(2L, 1 + index.replicas())
                + (long) index.shards() * index.replicas()
                + index.shards();
    }

    /** What the user must do first, with the commands. */
    List<Message> preparations() {
        return existing.values().stream()
                .flatMap(index -> preparations(index, commands).stream())
                .toList();
    }

    /**
     * What a user must do before this index can be replaced. Only an open index without
     * other blocks than that of writes can be counted, cloned and deleted.
     */
    public static List<Message> preparations(IndexDetails index, Commands commands) {
        List<Message> steps = new ArrayList<>();
        for (String block : BLOCKS) {
            if ("true".equals(index.settings().get(block))) {
                steps.add(commands.index(
                        "Lift a block of " + index.name(),
                        "PUT",
                        index.name(),
                        "/_settings",
                        "{\"" + block + "\":null}"));
            }
        }
        if (!index.open()) {
            steps.add(commands.index("Open " + index.name(), "POST", index.name(), "/_open"));
        }
        return steps;
    }

    /** Why this spec cannot replace indices, although another one could. */
    Optional<String> unsuitableOption() {
        if (spec.verification() == Verification.None) {
            return Optional.of("spec.verification is None, and only a counted index replaces another");
        }
        if (spec.lifecyclePolicies() == RestoreSpec.LifecyclePolicies.Keep) {
            return Optional.of(
                    "spec.lifecyclePolicies is Keep, and a policy could delete the restored index before it is in place");
        }
        return Features.hasState(spec)
                ? Optional.of("features and the global state need a Restore of their own")
                : Optional.empty();
    }

    /** The other selected indices and data streams. One request cannot restore their aliases, and hide the rest. */
    List<String> others() {
        return planned.names().stream()
                .filter(name -> !existing.containsKey(name))
                .toList();
    }

    /** The number of shards in the snapshot; only a Snapshot resource records it. */
    Optional<Integer> storedShards(String source) {
        return stored(source).map(IndexCount::shards);
    }

    private Optional<IndexCount> stored(String source) {
        return counts.map(all -> all.indices().get(source));
    }

    /** What the user should know before the start. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(aliases().warnings());
        notes.addAll(RecreatedState.beforeReplacement(
                existing.values().stream()
                        .map(index -> OriginalIndex.of(index, facts.aliases()))
                        .toList(),
                (goal, path) -> commands.request(goal, "POST", path)));
        notes.add(
                "after the restore, writes to " + ShortList.of(replacement("").names(), 5)
                        + " are refused until the existing documents are copied. That takes seconds, or as long as a new replica if the index has one");
        return notes;
    }

    /** What the indices will not have any more, for the result. */
    public List<Message> warnings() {
        List<Message> warnings =
                new ArrayList<>(aliases().warnings().stream().map(Message::of).toList());
        replacement("").indices().values().stream()
                .map(Existing::series)
                .filter(series -> series != null && !series.isAutomatic())
                .forEach(series -> warnings.add(series.advice(goal -> commands.request(goal, "POST", series.path()))
                        .withCause("Note that "::concat)));
        return warnings;
    }

    /** What becomes of the aliases that the indices have in the snapshot. */
    public ReturningAliasesRule.Plan aliases() {
        Map<String, Optional<Map<String, Boolean>>> stored = new TreeMap<>();
        if (spec.wantsAliases()) {
            existing.forEach((source, index) -> stored.put(
                    index.name(), stored(source).map(IndexCount::origin).map(IndexOrigin::aliases)));
        }
        Set<String> taken = new HashSet<>();
        facts.indices().forEach(index -> taken.add(index.name()));
        facts.streams().forEach(stream -> taken.add(stream.name()));
        return new ReturningAliasesRule(facts.aliases(), taken).plan(stored);
    }
}
