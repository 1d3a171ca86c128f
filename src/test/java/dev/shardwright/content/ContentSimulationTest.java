package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator is killed at each request, and meets random faults, edits and drift. */
public class ContentSimulationTest {
    private static final String INDEX = "logs-000001";
    private static final String DELETE = "deletionPolicy: Delete\n";
    private static final String FIRST = DELETE + ContentWorld.ALL;
    private static final String SECOND = DELETE + """
            clusterSettings: {search.max_buckets: 30000}
            ingestPipelines: {z-inner: {description: changed}}
            indexTemplates: {renamed: {index_patterns: ["logs-*"]}}
            indices: {logs-000001: {settings: {refresh_interval: 9s}, aliases: {logs: {is_write_index: true}}}}
            """;

    /** The objects and settings of a cluster. */
    private static String stored(ContentWorld world) {
        return world.content.objects + " " + world.content.persistent;
    }

    private static String undisturbed(String spec) {
        ContentWorld world = new ContentWorld(spec);
        world.settle();
        return stored(world);
    }

    /** Runs until the operator is killed at this request. Returns false if it needs fewer. */
    public static boolean killAt(ContentWorld world, int request, RequestOutcome how) {
        int[] left = {request};
        world.operator.outcomes = receiver -> {
            if (--left[0] != 0) {
                return RequestOutcome.Answered;
            }
            world.operator.kill();
            return how;
        };
        world.runFor(Duration.ofMillis(500));
        world.operator.disturb(0);
        return left[0] <= 0;
    }

    @ParameterizedTest
    @CsvSource({"KilledBefore, false", "KilledAfter, false", "KilledAfter, true"})
    void killedAtEachRequestItContinuesAlsoWithAnotherSpec(RequestOutcome how, boolean losesStatus) {
        for (String next : List.of(FIRST, SECOND)) {
            String expected = undisturbed(next);
            int request = 1;
            for (ContentWorld world = new ContentWorld(FIRST);
                    killAt(world, request, how);
                    world = new ContentWorld(FIRST), request += SuiteShare.step(3)) {
                boolean wasCreated = world.content.indices.containsKey(INDEX);
                world.content.deleteIndex(INDEX);
                (losesStatus ? world.comeBack() : world).edit(next).settle();

                assertThat(stored(world)).as("request %d", request).isEqualTo(expected);
                assertThat(world.content.indices.containsKey(INDEX))
                        .as("request %d", request)
                        .isEqualTo(!wasCreated);
                assertThat(world.state()).startsWith("Ready=True");
                world.assertIdle();
            }
            assertThat(request).isGreaterThan(30);
        }
    }

    @Test
    void killedAtEachRequestOfAChangeItLosesNoRemoval() {
        String expected = undisturbed(SECOND);
        for (int request = 1; ; request += SuiteShare.step(3)) {
            ContentWorld world = new ContentWorld(FIRST);
            world.settle();
            if (!killAt(world.edit(SECOND), request, RequestOutcome.KilledAfter)) {
                assertThat(request).isGreaterThan(30);
                return;
            }
            world.comeBack().settle();
            assertThat(stored(world)).as("request %d", request).isEqualTo(expected);
            assertThat(world.state()).startsWith("Ready=True");
        }
    }

    @ParameterizedTest
    @CsvSource({"KilledBefore, {}", "KilledAfter, {}", "KilledAfter, {is_write_index: true}"})
    void killedAtEachRequestItStillMovesTheAliasOfAnAdoptedIndex(RequestOutcome how, String options) {
        for (int request = 1; ; request += SuiteShare.step(3)) {
            ContentWorld world =
                    new ContentWorld("existing: Adopt\nindices: {goods-1: {aliases: {goods: %s}}}".formatted(options));
            world.content.indices.put("goods-1", new FakeContent.Index());
            world.settle();
            boolean wasKilled =
                    killAt(world.edit("indices: {goods-2: {aliases: {goods: %s}}}".formatted(options)), request, how);
            world.comeBack().settle();
            assertThat(world.content.writes)
                    .as("request %d", request)
                    .containsExactly("alias goods of goods-1", "create goods-2", "alias goods of goods-2 from goods-1");
            assertThat(world.state()).startsWith("Ready=True");
            world.assertIdle();
            if (!wasKilled) {
                assertThat(request).isGreaterThan(15);
                return;
            }
        }
    }

    @Test
    void backWithoutItsStatusItWritesNothingToTheCluster() {
        ContentWorld world = new ContentWorld(FIRST);
        world.settle();
        int sent = world.sent;
        world.comeBack().settle();
        assertThat(world.sent).isEqualTo(sent);
        assertThat(world.state()).startsWith("Ready=True");
    }

    @Test
    @Tag("simulation")
    void randomStoriesEndWithTheSpecAndCreateTheIndexOnce() {
        Map<String, String> expected = Map.of(FIRST, undisturbed(FIRST), SECOND, undisturbed(SECOND));
        for (long seed = 1; seed <= SuiteShare.of(200); seed++) {
            randomStory(seed, expected);
        }
    }

    @Test
    @Tag("simulation")
    void noDecisionReadsAStoredMessage() {
        Map<String, String> expected = Map.of(FIRST, undisturbed(FIRST), SECOND, undisturbed(SECOND));
        StoredMessages.assertNotRead(SuiteShare.of(10), seed -> randomStory(seed, expected));
    }

    private static void randomStory(long seed, Map<String, String> expected) {
        ContentWorld world = new ContentWorld(FIRST, seed);
        world.operator.maxLatencyMillis = 50;
        world.operator.disturb(0.03);
        String spec = FIRST;
        for (int step = 0; step < 15; step++) {
            world.runFor(Duration.ofMillis(1 + world.operator.random.nextInt(step % 2 == 0 ? 2_000 : 200_000)));
            if (world.operator.random.nextInt(3) == 0) {
                spec = spec.equals(FIRST) ? SECOND : FIRST;
                world.edit(spec);
            }
            disturb(world);
        }
        world.operator.disturb(0);
        world.settle();

        assertThat(stored(world)).as("seed %d", seed).isEqualTo(expected.get(spec));
        assertThat(world.state()).as("seed %d", seed).startsWith("Ready=True");
        assertThat(world.content.writes)
                .as("seed %d", seed)
                .containsOnlyOnce("create " + INDEX)
                .doesNotContain("alias logs of " + INDEX);
        world.assertIdle();
    }

    private static void disturb(ContentWorld world) {
        FakeContent content = world.content;
        switch (world.operator.random.nextInt(8)) {
            case 0 -> world.comeBack();
            case 1 -> world.operator.kill();
            case 2 -> content.of(ContentKind.Pipeline).clear();
            case 3 ->
                content.of(ContentKind.IndexTemplate).values().forEach(template -> ((ObjectNode) template)
                        .put("priority", 9));
            case 4 -> content.persistent.replaceAll((key, value) -> TextNode.valueOf("drifted"));
            case 5 -> content.deleteIndex(INDEX);
            default -> {
                if (content.indices.keySet().equals(Set.of(INDEX))) {
                    content.rollOver("logs", INDEX, "logs-000002");
                }
            }
        }
    }
}
