package dev.shardwright.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.Receiver;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The operator is killed, or gets no answer, at each of its requests. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class LifecycleDisturbanceTest {
    private static final Duration LONG = Duration.ofHours(6);

    private static LifecycleWorld world() {
        LifecycleWorld world = new LifecycleWorld(LifecycleWorld.ALL_RULES);
        world.add("app-2026.04.28", 3);
        world.add("app-2026.02.01", 3);
        world.add("app-2024.02.01", 5);
        world.add("app-2024.02.02", 6);
        world.takeSnapshot();
        return world;
    }

    @ParameterizedTest
    @EnumSource(
            value = RequestOutcome.class,
            names = {"KilledBefore", "KilledAfter", "LostBefore", "LostAfter"})
    void nothingIsDoneTwiceAndNothingIsSkipped(RequestOutcome outcome) {
        int last = Integer.MAX_VALUE;
        for (int requestNumber = 1; requestNumber <= last; requestNumber++) {
            if (!SuiteShare.has(requestNumber + 3 * SuiteShare.number(outcome), 29)) {
                continue;
            }
            LifecycleWorld world = world();
            int[] sent = {0};
            int disturbed = requestNumber;
            Function<Receiver, RequestOutcome> others = world.operator.outcomes;
            world.operator.outcomes = receiver -> {
                if (++sent[0] != disturbed) {
                    return others.apply(receiver);
                }
                if (outcome.name().startsWith("Killed")) {
                    world.operator.kill();
                }
                return outcome;
            };

            world.runFor(LONG);

            String request = outcome + " at request " + requestNumber;
            assertThat(world.cluster.indices.keySet())
                    .as(request)
                    .containsExactlyInAnyOrder("app-2026.04.28", "app-2026.02.01");
            assertThat(world.cluster.indices.get("app-2026.02.01").open)
                    .as(request)
                    .isFalse();
            assertThat(world.cluster.indices.get("app-2026.04.28").segments)
                    .as(request)
                    .isEqualTo(1);
            assertThat(world.cluster.changes).as(request).doesNotHaveDuplicates();
            assertThat(world.status().deleted())
                    .as(request)
                    .extracting(DeletedIndex::index)
                    .containsExactlyInAnyOrder("app-2024.02.01", "app-2024.02.02");
            assertThat(world.status().deletions()).as(request).isEqualTo(2);
            assertThat(world.events).as(request).hasSize(2);
            assertThat(world.status().current()).as(request).isNull();
            last = sent[0] < requestNumber ? 0 : last;
        }
    }

    /** If one of these requests fails, the operator cannot know whether it may delete the index. */
    private static final List<String> REQUIRED_REQUESTS = List.of(
            "listIndices",
            "dataStreams",
            "aliases",
            "rollovers",
            "policies",
            "segments",
            "health",
            "isMerging",
            "refresh",
            "count",
            "operations",
            "snapshot",
            "blockWrites");

    /** In a share, each request fails in one way. */
    static Stream<Arguments> failedRequests() {
        return REQUIRED_REQUESTS.stream().flatMap(request -> Stream.of(FailureKind.values())
                .filter(problem -> SuiteShare.has(
                        REQUIRED_REQUESTS.indexOf(request) + SuiteShare.number(problem), FailureKind.values().length))
                .map(problem -> Arguments.of(request, problem)));
    }

    @ParameterizedTest
    @MethodSource("failedRequests")
    void nothingIsDeletedWithoutAnAnswer(String request, FailureKind problem) {
        LifecycleWorld world = world();
        Set<String> asked = new TreeSet<>();
        world.operator.problems = List.of(problem);
        world.operator.lose(request);
        world.operator.before(request, () -> asked.add(request));

        world.runFor(Duration.ofMinutes(70)); // changes that failed are tried again after ten minutes, or an hour

        assertThat(asked).containsExactly(request);
        assertThat(world.cluster.indices).hasSize(4);
        assertThat(world.ready()).isNotEmpty();
    }

    @Test
    void everyRequestBeforeADeletionIsInTheList() {
        LifecycleWorld world = new LifecycleWorld(LifecycleWorld.ALL_RULES);
        world.add("app-2024.02.01", 5);
        world.takeSnapshot();
        Set<String> sent = new TreeSet<>();
        Function<Receiver, RequestOutcome> others = world.operator.outcomes;
        world.operator.outcomes = receiver -> {
            if (receiver == Receiver.Elasticsearch && !world.operator.request.equals("deleteIndex")) {
                sent.add(world.operator.request);
            }
            return others.apply(receiver);
        };
        world.runFor(LONG);

        assertThat(world.cluster.indices).isEmpty();
        assertThat(sent).containsExactlyInAnyOrderElementsOf(REQUIRED_REQUESTS);
    }

    /** The delete request arrives after the operator has checked whether the index still exists. */
    @Test
    void aDeletionThatArrivesLateIsReported() {
        LifecycleWorld world = new LifecycleWorld(LifecycleWorld.ALL_RULES);
        FakeIndex index = world.add("app-2024.02.01", 5);
        world.takeSnapshot();
        boolean[] lost = {false};
        world.operator.before("deleteIndex", () -> {
            if (!lost[0]) {
                lost[0] = true;
                world.clock.after(15_000, () -> world.cluster.indices.remove(index.name));
                world.operator.kill();
            }
        });
        world.runFor(LONG);

        assertThat(world.status().deleted()).extracting(DeletedIndex::index).containsExactly(index.name);
        assertThat(world.events).hasSize(1);
    }

    @Test
    void aMergeThatArrivesAfterARestartRunsAlone() {
        LifecycleWorld world = new LifecycleWorld(LifecycleWorld.ALL_RULES);
        world.cluster.mergeDuration = Duration.ofHours(1);
        FakeIndex first = world.add("app-2026.04.27", 3);
        FakeIndex second = world.add("app-2026.04.28", 3);
        List<Boolean> wasMerging = new ArrayList<>();
        Function<Receiver, RequestOutcome> others = world.operator.outcomes;
        world.operator.outcomes = receiver -> {
            if (!world.operator.request.equals("merge") || world.operator.kills() > 0) {
                return others.apply(receiver);
            }
            world.clock.after(15_000, () -> {
                wasMerging.add(world.cluster.isMerging().asOptional().orElseThrow());
                var unused = world.cluster.merge(first.name);
            });
            world.operator.kill();
            return RequestOutcome.KilledBefore;
        };

        world.runFor(LONG);

        assertThat(wasMerging).containsExactly(false);
        assertThat(List.of(first.segments, second.segments)).containsOnly(1);
    }

    @Test
    void aFailedStatusWriteDoesNotRepeatAMerge() {
        LifecycleWorld world = new LifecycleWorld(LifecycleWorld.ALL_RULES);
        world.cluster.mergeDuration = Duration.ofSeconds(1);
        FakeIndex index = world.add("app-2026.04.27", 3);
        List<String> requests = new ArrayList<>();
        Function<Receiver, RequestOutcome> others = world.operator.outcomes;
        world.operator.outcomes = receiver -> {
            boolean followsMerge = !requests.isEmpty() && requests.getLast().equals("merge");
            requests.add(world.operator.request);
            if (!followsMerge) {
                return others.apply(receiver);
            }
            world.clock.after(1_001, () -> index.segments = 2);
            return RequestOutcome.LostBefore;
        };

        world.runFor(Duration.ofHours(1));

        assertThat(requests).containsOnlyOnce("merge");
    }
}
