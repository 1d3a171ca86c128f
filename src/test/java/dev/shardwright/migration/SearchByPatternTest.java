package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A search by pattern finds the index that has the alias, and no other one, between any two requests of a switch. */
class SearchByPatternTest {
    private static final List<String> PATTERNS = List.of("goods-*-eu", "goods-*", "goods*", "*-eu");

    private final Set<String> faults = new TreeSet<>();
    private DocumentWorld world;
    private FakeIndex old;

    private void declare() {
        world = DocumentWorld.withinOneCluster(1, "goods-1-eu", new NewIndex("shop", "goods-2-eu", "{}"));
        old = world.add("goods-1-eu");
        old.aliases.put("goods", true);
    }

    /** As in Elasticsearch, a pattern matches visible indices, and all indices of an alias. */
    private List<String> found(String pattern) {
        return world.source.indices.values().stream()
                .filter(index -> (!index.hidden && Wildcards.match(pattern, index.name))
                        || index.aliases.keySet().stream().anyMatch(alias -> Wildcards.match(pattern, alias)))
                .map(index -> index.name)
                .toList();
    }

    private void searchBeforeEachRequest(Supplier<RequestOutcome> outcomes) {
        world.operator.outcomes = receiver -> {
            List<String> current = old.aliases.containsKey("goods") ? List.of(old.name) : List.of("goods-2-eu");
            PATTERNS.stream()
                    .filter(pattern -> !found(pattern).equals(current))
                    .forEach(pattern -> faults.add(pattern + " finds " + found(pattern) + " for " + current));
            return outcomes.get();
        };
    }

    @Test
    void alsoIfTheOperatorIsKilledAfterAnyRequest() {
        declare();
        int requests = world.run(60).operator.requests;
        for (int number = requests - 60; number <= requests; number++) {
            declare();
            AtomicInteger left = new AtomicInteger(number);
            searchBeforeEachRequest(
                    () -> left.decrementAndGet() == 0 ? RequestOutcome.KilledAfter : RequestOutcome.Answered);

            assertThat(world.run(120).result()).startsWith("True Switched");
            assertThat(faults).isEmpty();
            assertThat(world.source.indices.get("goods-2-eu").aliases).containsOnlyKeys("goods");
            assertThat(old.aliases).isEmpty();
        }
    }

    @Test
    void oldIndexIsAsBeforeIfTheMoveIsRefused() {
        declare();
        searchBeforeEachRequest(() -> RequestOutcome.Answered);
        world.operator.before("moveAliases", () -> world.source.indices.remove("goods-2-eu"));

        world.run(60);

        assertThat(faults).isEmpty();
        assertThat(old.hidden).isFalse();
        assertThat(old.isWritable()).isTrue();
        assertThat(old.aliases).containsOnlyKeys("goods");
    }

    @Test
    void indexThatItsOwnerHasHiddenIsNeverShown() {
        declare();
        old.hidden = true;
        old.settings.put(CopyMarkers.HIDDEN, "true");
        world.operator.before("moveAliases", () -> {
            faults.addAll(found("goods-*"));
            world.source.indices.remove("goods-2-eu");
        });

        world.run(60);

        assertThat(faults).isEmpty();
        assertThat(old.hidden).isTrue();
    }

    @Test
    void aliasForTheLongestNameIsValid() {
        String alias = CopyMarkers.patternAlias("a" + "ä".repeat(125) + "-1");

        assertThat(alias.getBytes(StandardCharsets.UTF_8).length).isLessThanOrEqualTo(255);
        assertThat(alias).startsWith("aä").endsWith("ä-1");
    }
}
