package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import dev.shardwright.snapshot.verification.PackedJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The index items-1 is restored. Tests with a parameter run with and without the facts of a Snapshot resource. */
class RestoreAliasesTest {
    private static final String ADD_OLD = "{\"add\":{\"index\":\"items-1\",\"alias\":\"items\"}}";

    private RestoreWorld world;
    private boolean isMarked = true;

    /** @param aliases of items-1 in the snapshot, with true for a write index */
    private void restoring(Map<String, Boolean> aliases, String... spec) {
        CheckedCluster cluster = new CheckedCluster() {
            @Override
            public Reply<List<AliasInfo>> aliases() {
                return super.aliases()
                        .then(all -> Reply.answer(all.stream()
                                .map(one -> isMarked ? one : new AliasInfo(one.alias(), one.index(), Optional.empty()))
                                .toList()));
            }
        };
        world = new RestoreWorld(cluster, "indices: [items-1]", "verification: None", String.join("\n  ", spec));
        world.store("items-1", 5).aliases.putAll(aliases);
    }

    private FakeIndex existing(String name, Map<String, Boolean> aliases) {
        FakeIndex index = world.cluster.add(new FakeIndex(name, name + "0", 1, Map.of()));
        index.aliases.putAll(aliases);
        world.cluster.replaceable.put(name, CheckedCluster.identity(index));
        return index;
    }

    private void count(boolean hasResource) {
        if (!hasResource) {
            return;
        }
        world.countStored();
        Counts counts = world.counts.orElseThrow();
        Map<String, IndexCount> indices = new TreeMap<>();
        counts.indices().forEach((name, count) -> {
            FakeIndex index = world.cluster.stored.get(name);
            Set<String> writers =
                    index.aliases.keySet().stream().filter(index.aliases::get).collect(Collectors.toSet());
            indices.put(name, count.from(IndexOrigin.of(index.details(), writers)));
        });
        world.counts = Optional.of(new Counts(CheckedCluster.SNAPSHOT, counts.names(), indices));
    }

    private String restore(boolean hasResource) {
        count(hasResource);
        return world.endsWith("NotVerified");
    }

    private Map<String, Boolean> aliasesOf(String index) {
        return world.cluster.indices.get(index).aliases;
    }

    @Test
    void anAliasThatHasMovedIsLeftOutAndAnUnusedOneIsNamed() {
        isMarked = false;
        restoring(Map.of("items", false, "archive", false));
        existing("items-2", Map.of("items", false));

        assertThat(restore(true))
                .contains(
                        "archive of items-1",
                        "items of items-1",
                        "kubectl shardwright es es POST /_aliases '{\"actions\":[")
                .contains("{\"add\":{\"index\":\"items-2\",\"alias\":\"items\",\"is_write_index\":true}}," + ADD_OLD);
        assertThat(aliasesOf("items-1")).isEmpty();
        assertThat(world.cluster.changes).noneMatch(change -> change.contains("alias"));
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void withoutCountsTheIndexIsNeverInAnAliasThatIsInUse(boolean wasWriter, boolean hasWriter) {
        isMarked = hasWriter;
        restoring(Map.of("items", wasWriter, "archive", false));
        existing("items-2", Map.of("items", hasWriter));

        assertThat(restore(false)).contains("No alias of the snapshot is restored", "PUT /items-1/_alias/<alias>");
        assertThat(aliasesOf("items-1")).isEmpty();
        assertThat(world.cluster.changes).noneMatch(change -> change.contains("alias"));
    }

    @Test
    void theAliasesOfKibanaKeepNoneOut() {
        restoring(Map.of("items", true));
        existing(".kibana_1", Map.of(".kibana", false));

        assertThat(restore(false)).doesNotContain("lias");
        assertThat(aliasesOf("items-1")).containsOnlyKeys("items");
    }

    @Test
    void withCountsTheIndexIsNeverInThatAlias() {
        restoring(Map.of("items", false));
        existing("items-2", Map.of("items", true));

        assertThat(restore(true)).contains("[" + ADD_OLD + "]");
        assertThat(aliasesOf("items-1")).isEmpty();
        assertThat(world.cluster.changes).noneMatch(change -> change.contains("alias"));
    }

    @Test
    void anEarlierWriteIndexComesBackBesideItsSuccessor() {
        restoring(Map.of("items", true));
        existing("items-2", Map.of("items", true));

        assertThat(restore(true)).contains(ADD_OLD);
        assertThat(aliasesOf("items-1")).isEmpty();
        assertThat(aliasesOf("items-2")).containsEntry("items", true);
    }

    @Test
    void aDeletedIndexGetsAllItsAliasesBack() {
        restoring(Map.of("items", true, "shop", false));
        existing("users-1", Map.of("users", true));

        assertThat(restore(true)).doesNotContain("lias");
        assertThat(aliasesOf("items-1")).isEqualTo(Map.of("items", true, "shop", false));
    }

    @Test
    void anEarlierWriteIndexNeverTakesTheWritesOfAnUnmarkedOne() {
        isMarked = false;
        restoring(Map.of("items", true, "archive", false));
        existing("items-2", Map.of("items", false));

        assertThat(restore(true)).contains("archive of items-1", "items of items-1");
        assertThat(world.cluster.changes).noneMatch(change -> change.contains("alias"));
    }

    @Test
    void anOverwrittenIndexKeepsItsFiltersBesideANewOne() {
        restoring(Map.of("items", false), "conflict: Overwrite");
        world.resource.setSpec(RestoreSpecBuilder.builder(world.resource.getSpec())
                .indices(List.of("*"))
                .build());
        world.store("deleted", 1).aliases.put("own", false);
        existing("items-1", Map.of("items", false));

        assertThat(restore(true)).contains("own of deleted");
    }

    @Test
    void aDataStreamDoesNotReplaceTheFiltersOfAnAliasOfOthers() {
        world = new RestoreWorld(
                new CheckedCluster() {
                    @Override
                    public Reply<List<AliasInfo>> aliases() {
                        return Reply.answer(List.of(new AliasInfo("tenant", "events-2", Optional.empty())));
                    }
                },
                "verification: None");
        world.stored().streams.add(new DataStreamInfo("events-1", List.of(world.store(".ds-events-1-000001", 1).name)));
        world.cluster.streams.add(
                new DataStreamInfo("events-2", List.of(existing(".ds-events-2-000001", Map.of()).name)));

        assertThat(restore(false)).contains("No alias of the snapshot is restored", "events-1 yourself");
    }

    @Test
    void anIndexJoinsThoseWithWhichItSharedTheAlias() {
        restoring(Map.of("items", false));
        world.store("items-2", 1).aliases.put("items", true);
        existing("items-2", Map.of("items", true));

        assertThat(restore(true)).doesNotContain("lias");
        assertThat(aliasesOf("items-1")).containsOnlyKeys("items");
    }

    @Test
    void notIfOneOfThemHasBecomeTheOnlyIndexAndTakesTheWrites() {
        isMarked = false;
        restoring(Map.of("items", false));
        world.store("items-2", 1).aliases.put("items", false);
        existing("items-2", Map.of("items", false));

        assertThat(restore(true)).contains(ADD_OLD);
        assertThat(aliasesOf("items-1")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOverwrittenIndexStaysTheWriteIndexOfANewerAlias(boolean hasResource) {
        restoring(Map.of("items", false), "conflict: Overwrite");
        existing("items-1", Map.of("newer", true));
        existing("items-2", Map.of("items", true));

        restore(hasResource);

        assertThat(aliasesOf("items-1")).isEqualTo(Map.of("newer", true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aUserCanAskForTheAlias(boolean hasResource) {
        restoring(Map.of("items", false), "includeAliases: true");
        existing("items-2", Map.of("items", true));

        restore(hasResource);

        assertThat(aliasesOf("items-1")).containsOnlyKeys("items");
    }

    /** No other alias that is in use can get an index whose aliases are not known. */
    @Test
    void aReadOnlyIndexLeavesAnAliasWithADotAndKeepsItsBlock() {
        restoring(Map.of(".items", false));
        world.cluster.stored.get("items-1").settings.put(RestoredIndices.READ_ONLY, "true");
        existing("items-2", Map.of(".items", true));

        restore(false);

        assertThat(aliasesOf("items-1")).isEmpty();
        assertThat(world.cluster.indices.get("items-1").settings).containsEntry(RestoredIndices.READ_ONLY, "true");
    }

    @ParameterizedTest
    @EnumSource(value = RequestOutcome.class, mode = EnumSource.Mode.EXCLUDE, names = "Answered")
    void noFaultLeavesTheIndexInTheAlias(RequestOutcome outcome) {
        for (int request = 0; request < 60; request++) {
            restoring(Map.of(".items", false));
            existing("items-2", Map.of(".items", true));
            AtomicInteger left = new AtomicInteger(request);
            world.operator.outcomes = receiver -> left.getAndDecrement() == 0 ? outcome : RequestOutcome.Answered;

            world.restore();

            assertThat(restore(false)).as("request %d", request).containsOnlyOnce(".items of items-1");
            assertThat(aliasesOf("items-1")).isEmpty();
        }
    }

    @Test
    void thePlanIsStored() {
        String text = "{\"requested\":true,\"joining\":{\"logs\":[\"a\"]},\"leftOut\":{\"items\":[\"b\"]}}";
        AliasPlan plan = new AliasPlan(true, Map.of("logs", List.of("a")), Map.of("items", List.of("b")));

        assertThat(PackedJson.pack(plan)).isEqualTo(text);
        assertThat(PackedJson.unpack(text, AliasPlan.class).known()).contains(plan);
    }
}
