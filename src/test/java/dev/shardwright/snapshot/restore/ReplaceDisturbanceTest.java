package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.fakes.SimulatedResource.PutBack;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.times.SuiteShare;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A replacement is disturbed at each of its requests, while clients write to the indices and their alias. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class ReplaceDisturbanceTest {
    /** The eight loops of this class divide the requests among them, so that a share disturbs each request once. */
    private static final int LOOPS = 8;

    private static ReplaceWorld disturbedAt(int request, RequestOutcome outcome) {
        ReplaceWorld world = new ReplaceWorld(ReplaceWorld.REPLACE);
        int[] requests = {0};
        world.operator.problems = List.of(FailureKind.UNREACHABLE, FailureKind.TIMED_OUT);
        world.operator.outcomes = receiver -> {
            world.writeToAll();
            return requests[0]++ == request ? outcome : RequestOutcome.Answered;
        };
        return world;
    }

    private static int[] requests(int loop) {
        ReplaceWorld undisturbed = disturbedAt(-1, RequestOutcome.Answered);
        assertThat(undisturbed.restoreUnchecked()).isTrue();
        // The writes of the status are requests too.
        int requests = undisturbed.operator.requests + undisturbed.written.size();
        assertThat(requests).isGreaterThan(100);
        return IntStream.range(0, requests)
                .filter(request -> SuiteShare.has(request + loop, LOOPS))
                .toArray();
    }

    /** Kills the operator after each request in turn, and then continues the story. */
    private static void afterEachKill(int loop, BiConsumer<ReplaceWorld, String> rest) {
        for (int request : requests(loop)) {
            ReplaceWorld world = disturbedAt(request, RequestOutcome.KilledAfter);
            assertThat(world.restoreUnchecked()).isFalse();
            rest.accept(world, "killed after request " + request + ", " + world.operator.request);
        }
    }

    @ParameterizedTest
    @EnumSource(value = RequestOutcome.class, mode = EnumSource.Mode.EXCLUDE, names = "Answered")
    void theIndicesAreReplacedOnce(RequestOutcome outcome) {
        for (int request : requests(SuiteShare.number(outcome))) {
            ReplaceWorld world = disturbedAt(request, outcome);
            String story = "request " + request;
            boolean hasEndedAtOnce = world.restoreUnchecked();
            assertThat(hasEndedAtOnce || world.restoreUnchecked()).as(story).isTrue();

            assertThat(world.succeeded().getReason())
                    .as("%s: %s", story, world.succeeded().getMessage())
                    .isEqualTo("Verified");
            assertThat(world.cluster.restores).as(story).isEqualTo(1);
            world.assertReplaced(story);
        }
    }

    @Test
    void aDeletedRestoreReplacesAllOrNothing() {
        afterEachKill(0, (world, story) -> {
            boolean hasEnded = world.resource.hasFinished();
            assertThat(world.delete()).as(story).isTrue();

            assertAllOrNothing(world, story);
            if (!hasEnded) {
                world.copies().forEach(copy -> assertThat(String.join("", world.leftBehind))
                        .as(story)
                        .contains(copy.name));
            }
        });
    }

    @ParameterizedTest
    @EnumSource(PutBack.class)
    void aRestoreWithoutItsStatusReplacesAllOrNothing(PutBack how) {
        afterEachKill(RequestOutcome.values().length + SuiteShare.number(how), (world, story) -> {
            boolean hasMarkOfSuccess = RestoreMark.showsSuccess(world.resource, world.cluster.marks);
            world.putBack(how);
            assertThat(world.restoreUnchecked()).as(story).isTrue();

            assertThat(world.cluster.restores).as(story).isLessThan(2);
            if (hasMarkOfSuccess) {
                world.assertTidy(story);
            } else {
                assertAllOrNothing(world, story);
                world.copies().forEach(copy -> assertThat(world.succeeded().getMessage())
                        .as(story)
                        .contains(copy.name));
            }
        });
    }

    /** Elasticsearch deletes by name, so the same request could delete the new index. */
    @Test
    void aSwapThatArrivesAgainDeletesNothing() {
        List<Runnable> late = new ArrayList<>();
        ReplaceWorld world = new ReplaceWorld(
                new ReplaceWorld.Changeable() {
                    @Override
                    public Reply<Outcome<Done>> swap(List<String> deleted, List<NewAlias> added) {
                        late.add(() -> super.swap(deleted, added));
                        return super.swap(deleted, added);
                    }
                },
                ReplaceWorld.REPLACE,
                "indices: [b]");
        assertThat(world.restoreUnchecked()).isTrue();
        world.writeToAll();

        assertThat(late).hasSize(2).allSatisfy(Runnable::run);

        world.assertTidy("after the late requests");
    }

    private static void assertAllOrNothing(ReplaceWorld world, String story) {
        if (world.cluster.indices.get("a") == world.a) {
            world.assertUnchanged(story);
        } else {
            world.assertReplaced(story);
        }
    }
}
