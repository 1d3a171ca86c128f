package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.ReplacedIndex;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** The indices a and b exist with one shard, and the snapshot has them with two. Clients can write before each request. */
final class ReplaceWorld extends RestoreWorld {
    static final String REPLACE = "conflict: Replace";
    private static final List<String> NAMES = List.of("a", "b");

    final FakeIndex a;
    final FakeIndex b;

    /** The IDs of the documents that the existing indices had, or whose writes were confirmed. */
    private final Set<String> confirmed = new TreeSet<>();

    ReplaceWorld(String... spec) {
        this(new Changeable(), spec);
    }

    ReplaceWorld(CheckedCluster cluster, String... spec) {
        super(cluster, spec);
        storeTwoIndices();
        countStored();
        Map<String, IndexCount> withShards = new TreeMap<>();
        counts.orElseThrow()
                .indices()
                .forEach((name, count) -> withShards.put(
                        name,
                        new IndexCount(
                                count.uuid(),
                                2,
                                count.before(),
                                count.operations(),
                                count.lowest(),
                                count.highest(),
                                null,
                                null)));
        counts = Optional.of(new Counts(CheckedCluster.SNAPSHOT, NAMES, withShards));
        a = cluster.add(new FakeIndex("a", "a1", 1, Map.of("index.number_of_replicas", "2")));
        b = cluster.add(new FakeIndex("b", "b1", 1, Map.of("index.number_of_replicas", "0")));
        a.aliases.put("shop", true);
        NAMES.forEach(this::write);
    }

    /** A replacement marks the existing index, which other Restores must not change. */
    static class Changeable extends CheckedCluster {
        @Override
        public Reply<Outcome<Done>> putSettings(String name, Map<String, Optional<String>> settings) {
            int before = violations.size();
            Reply<Outcome<Done>> reply = super.putSettings(name, settings);
            violations
                    .subList(before, violations.size())
                    .removeIf(violation -> violation.contains("of another client"));
            return reply;
        }
    }

    /** Like AutoCreateAction: a write creates a missing index, unless a template forbids that. */
    void write(String name) {
        FakeIndex index = cluster.indices.values().stream()
                .filter(candidate -> candidate.name.equals(name) || candidate.aliases.containsKey(name))
                .findFirst()
                .orElse(null);
        if (index == null && cluster.reservations.values().stream().noneMatch(names -> names.contains(name))) {
            index = cluster.add(new FakeIndex(name, cluster.newId(), 1, Map.of()));
        }
        if (index != null && index.isWritable()) {
            String id = "written-" + confirmed.size();
            index.write(id, "x");
            confirmed.add(id);
        }
    }

    /** Lets a Snapshot resource know which aliases the indices have in the snapshot. */
    void recordAliases() {
        Map<String, IndexCount> all = new TreeMap<>(counts.orElseThrow().indices());
        all.replaceAll((name, count) -> {
            FakeIndex stored = cluster.stored.get(name);
            Set<String> writers = new TreeSet<>(stored.aliases.keySet());
            writers.removeIf(alias -> !stored.aliases.get(alias));
            return count.from(IndexOrigin.of(stored.details(), writers));
        });
        counts = Optional.of(new Counts(CheckedCluster.SNAPSHOT, NAMES, all));
    }

    /** Like IndexNameExpressionResolver: a pattern finds the indices that are not hidden, and those of visible aliases. */
    List<FakeIndex> searchedBy(String pattern) {
        return cluster.indices.values().stream()
                .filter(index -> Stream.concat(
                                index.hidden ? Stream.empty() : Stream.of(index.name),
                                index.aliases.keySet().stream().filter(alias -> !CopyName.REPLACE.isOf(alias)))
                        .anyMatch(name -> Wildcards.match(pattern, name)))
                .toList();
    }

    /** Runs the action before each request to Elasticsearch or Kubernetes. */
    void beforeEachRequest(Runnable action) {
        var others = operator.outcomes;
        operator.outcomes = receiver -> {
            action.run();
            return others.apply(receiver);
        };
    }

    void writeToAll() {
        Stream.of("a", "b", "shop").forEach(this::write);
    }

    List<FakeIndex> copies() {
        return cluster.indices.values().stream()
                .filter(index -> CopyName.KEPT.isOf(index.name))
                .toList();
    }

    void assertReplaced(String story) {
        assertTidy(story);
        assertThat(cluster.indices.get("a").documents).as(story).containsKeys("d0", "d1", "d2");
        assertThat(status().replaced())
                .as(story)
                .containsExactlyInAnyOrderElementsOf(copies().stream()
                        .map(copy -> new ReplacedIndex(
                                copy.name.replaceAll(".*[.-]([ab])([.]copy)?$", "$1"), copy.name, (long)
                                        copy.documents.size()))
                        .toList());
        assertThat(copies()).as(story).hasSize(2).allSatisfy(copy -> {
            assertThat(copy.hidden).isTrue();
            assertThat(copy.aliases).isEmpty();
            assertThat(copy.settings)
                    .doesNotContainKeys(Replacement.POLICY, Replacement.BLOCKED_BY, NewRestore.COPY_OF);
        });
        for (String name : NAMES) {
            FakeIndex index = cluster.indices.get(name);
            assertThat(index.shards).as(story).hasSize(2);
            assertThat(index.hidden).as(story).isFalse();
            assertThat(index.settings).as(story).isEqualTo(Map.of("index.number_of_replicas", "1"));
        }
    }

    void assertUnchanged(String story) {
        assertTidy(story);
        assertThat(cluster.indices.values()).as(story).containsExactly(a, b);
        assertThat(a.settings).as(story).isEqualTo(Map.of("index.number_of_replicas", "2"));
        assertThat(b.settings).as(story).isEqualTo(Map.of("index.number_of_replicas", "0"));
        assertThat(status().replaced()).as(story).isEmpty();
    }

    /** No confirmed document is lost, and nothing temporary is left. */
    void assertTidy(String story) {
        assertNothingLost(story);
        assertThat(cluster.reservations).as(story).isEmpty();
        assertThat(cluster.transientSettings).as(story).isEmpty();
        assertThat(cluster.violations).as(story).isEmpty();
        assertThat(cluster.indices.size())
                .as("%s: %s", story, cluster.indices.keySet())
                .isEqualTo(2 + copies().size());
        assertThat(cluster.indices.get("a").aliases).as(story).isEqualTo(Map.of("shop", true));
    }

    void assertNothingLost(String story) {
        Set<String> lost = new TreeSet<>(confirmed);
        cluster.indices.values().forEach(index -> lost.removeAll(index.documents.keySet()));
        assertThat(lost).as("lost documents, %s", story).isEmpty();
    }

    /** Runs the action once, before the first request of this name. */
    void onceBefore(String request, Runnable action) {
        AtomicBoolean isDone = new AtomicBoolean();
        operator.before(request, () -> {
            if (!isDone.getAndSet(true)) {
                action.run();
            }
        });
    }

    /** Runs the action once, when the copies are complete, and the indices are about to be compared with them. */
    void onceBeforeTheLastCounts(Runnable action) {
        AtomicBoolean isDone = new AtomicBoolean();
        operator.before("aliasOptions", () -> {
            if (!copies().isEmpty() && !isDone.getAndSet(true)) {
                action.run();
            }
        });
    }
}
