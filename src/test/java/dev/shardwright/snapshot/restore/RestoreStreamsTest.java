package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data streams whose indices have any names. */
class RestoreStreamsTest {
    private static final String WRITE = ".ds-events-2026.01.01-000002";
    private static final String SHRUNK = "shrink-ab12-events";
    private static final String FAILURES = ".fs-events-2026.01.01-000001";
    private static final String RENAME = "rename: {pattern: '(.+)', replacement: 'copy-$1'}";

    /** What is known about the snapshot before the restore. */
    enum Known {
        Members,
        CountsOfAnEarlierVersion,
        Metadata,
        Nothing
    }

    private static RestoreWorld world(Known known, String... spec) {
        return world(known, world -> {}, spec);
    }

    private static RestoreWorld world(Known known, Consumer<RestoreWorld> more, String... spec) {
        boolean isCounted = known == Known.Members || known == Known.CountsOfAnEarlierVersion;
        RestoreWorld world = new RestoreWorld(
                new CheckedCluster(),
                String.join("\n  ", spec),
                isCounted ? "" : "compareWith: {clusterRef: {name: other}}");
        Map.of(WRITE, 1, FAILURES, 1, SHRUNK, 5, ".ds-other-000001", 10, "orders", 100)
                .forEach(world::store);
        world.stored()
                .streams
                .add(new DataStreamInfo("events", List.of(SHRUNK, WRITE), List.of(FAILURES), false, false, true));
        world.stored().streams.add(new DataStreamInfo("other", List.of(".ds-other-000001")));
        more.accept(world);
        world.countStored();
        world.other.indices.putAll(world.cluster.stored);
        world.counts =
                isCounted ? world.counts.map(c -> known == Known.Members ? c : c.withStreams(null)) : Optional.empty();
        if (known == Known.Metadata) {
            world.stored().metadata.put(SnapshotMetadata.MEMBERS, "{\"events\":[\"" + SHRUNK + "\"]}");
        }
        return world;
    }

    @ParameterizedTest
    @EnumSource(Known.class)
    void everyIndexOfAStreamIsVerified(Known known) {
        RestoreWorld world = world(known, "indices: [events]", RENAME);

        assertThat(world.endsWith("Verified")).startsWith("7 documents in 3 indices");
        assertThat(world.cluster.indices)
                .containsOnlyKeys(
                        "copy-" + SHRUNK, ".ds-copy-events-2026.01.01-000002", ".fs-copy-events-2026.01.01-000001");
    }

    @ParameterizedTest
    @EnumSource(Known.class)
    void everyIndexOfAWholeSnapshotIsVerified(Known known) {
        assertThat(world(known).endsWith("Verified")).startsWith("117 documents in 5 indices");
    }

    @ParameterizedTest
    @EnumSource(Known.class)
    void aMemberThatLacksDocumentsFailsTheRestore(Known known) {
        RestoreWorld world = world(known, "indices: [events]");
        world.operator.before("refresh", () -> world.cluster.indices.get(SHRUNK).delete("d0"));

        assertThat(world.endsWith("CountMismatch")).startsWith("index " + SHRUNK + " has 4 documents");
    }

    @ParameterizedTest
    @EnumSource(value = Known.class, mode = EnumSource.Mode.EXCLUDE, names = "Nothing")
    void aStreamIsExcludedWithAllItsIndices(Known known) {
        RestoreWorld world = world(known, "indices: ['*', -events]");

        world.endsWith("Verified");
        assertThat(world.cluster.indices).containsOnlyKeys("orders", ".ds-other-000001");
    }

    @Test
    void anIndexThatIlmHasNamedAfterAnExcludedStreamIsReported() {
        String mounted = "partial-.ds-events-2025.01.01-000001";
        RestoreWorld world = world(Known.Nothing, w -> w.store(mounted, 1), "indices: ['*', -events]");

        assertThat(world.endsWith("Verified")).contains("Not restored: " + mounted);
        assertThat(world.cluster.indices).doesNotContainKey(mounted);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHRUNK, "shrink-*", WRITE})
    void aMemberCanBeRestoredAlone(String name) {
        RestoreWorld world = world(Known.Members, "indices: ['" + name + "']", RENAME);

        world.endsWith("Verified");
        assertThat(world.cluster.indices).hasSize(1);
        assertThat(world.cluster.streams).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Known.class)
    void aClosedIndexWithTheNameOfAMemberIsNotOverwritten(Known known) {
        RestoreWorld world = world(known, "indices: [events]");
        world.cluster.add(new FakeIndex(SHRUNK, "mine", 1, Map.of())).open = false;

        assertThat(world.endsWith("IndexConflict")).contains(SHRUNK);
        assertThat(world.cluster.changes).isEmpty();
    }

    @Test
    void anIndexThatHasLeftItsStreamIsAnIndexLikeAllOthers() {
        String former = ".ds-events-2025.01.01-000001";

        assertThat(world(Known.Members, w -> w.store(former, 3), RENAME).endsWith("Verified"))
                .startsWith("120 documents in 6 indices");
        assertThat(world(Known.Members, w -> w.store(former, 3), "indices: [events]")
                        .endsWith("Verified"))
                .startsWith("7 documents in 3 indices");
        assertThat(world(Known.Nothing, w -> w.store(former, 3)).endsWith("Verified"))
                .contains("Not restored: " + former);
    }

    @Test
    void aStreamWithoutAnyUsualNameIsFound() {
        RestoreWorld world = world(
                Known.Nothing,
                w -> w.stored().streams.add(new DataStreamInfo("was-an-alias", List.of(w.store("old-1", 2).name))),
                "indices: [was-an-alias]");

        assertThat(world.endsWith("Verified")).startsWith("2 documents in 1 index");
    }

    @ParameterizedTest
    @EnumSource(
            value = Known.class,
            names = {"Members", "CountsOfAnEarlierVersion"})
    void aMemberThatWasNotCountedIsListed(Known known) {
        RestoreWorld world = world(known, "indices: [other]");
        world.store("late", 1);
        world.stored().streams.set(1, new DataStreamInfo("other", List.of("late", ".ds-other-000001")));

        assertThat(world.endsWith("PartlyVerified")).contains("Not compared: late (");
    }

    @Test
    void aStreamOfAnotherClientIsNotReplaced() {
        RestoreWorld world = world(Known.Members, "indices: [events]");
        DataStreamInfo foreign = new DataStreamInfo("events", List.of(".ds-events-2026.05.01-000001"));
        world.operator.before("putMark", () -> world.cluster.streams.add(foreign));

        assertThat(world.endsWith("IndexConflict")).contains("events");
        assertThat(world.cluster.changes).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(value = RequestOutcome.class, mode = EnumSource.Mode.EXCLUDE, names = "Answered")
    void noFaultLosesAMember(RequestOutcome outcome) {
        for (int request = 0; request < 70; request++) {
            RestoreWorld world = world(Known.CountsOfAnEarlierVersion, "indices: [events]");
            AtomicInteger left = new AtomicInteger(request);
            world.operator.outcomes = receiver -> left.getAndDecrement() == 0 ? outcome : RequestOutcome.Answered;

            world.restore();

            assertThat(world.endsWith("Verified")).startsWith("7 documents in 3 indices");
        }
    }
}
