package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.Receiver;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each request of a restore, to the cluster or the API server, is lost once, or the operator is killed at it. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class RestoreDisturbanceTest {
    /** One request gets the given fate; all others are answered. */
    private static final class Disturbed extends RestoreWorld {
        private int requests;
        /** Whether the disturbed request was a request to Elasticsearch. */
        private boolean silent;

        Disturbed(int disturbedRequest, RequestOutcome outcome) {
            super(new CheckedCluster(), "conflict: Overwrite", "verification: CountsAndSamples");
            operator.outcomes = receiver -> {
                RequestOutcome actual = requests++ == disturbedRequest ? outcome : RequestOutcome.Answered;
                silent |= receiver == Receiver.Elasticsearch && actual != RequestOutcome.Answered;
                return actual;
            };
            storeTwoIndices();
            FakeIndex old = new FakeIndex("a", "a1", 2, Map.of("index.number_of_replicas", "2"));
            cluster.indices.put("a", old);
            cluster.replaceable.put("a", CheckedCluster.identity(old));
        }
    }

    private static int requests() {
        Disturbed undisturbed = new Disturbed(-1, RequestOutcome.Answered);
        assertThat(undisturbed.restore()).isTrue();
        return undisturbed.requests;
    }

    @ParameterizedTest
    @EnumSource(value = RequestOutcome.class, mode = EnumSource.Mode.EXCLUDE, names = "Answered")
    void theRestoreSucceedsAndRunsOnce(RequestOutcome outcome) {
        int requests = requests();
        assertThat(requests).isGreaterThan(40);
        for (int i = 0; i < requests; i++) {
            if (!SuiteShare.has(i + SuiteShare.number(outcome), 4)) {
                continue;
            }
            Disturbed world = new Disturbed(i, outcome);
            boolean killed = !world.restore();
            assertThat(killed)
                    .isEqualTo(outcome == RequestOutcome.KilledBefore || outcome == RequestOutcome.KilledAfter);
            assertThat(!killed || world.restore()).as("request %s", i).isTrue();
            assertThat(world.succeeded().getReason())
                    .as("request %s: %s", i, world.succeeded().getMessage())
                    .isEqualTo("Verified");
            assertThat(world.cluster.restores).isEqualTo(1);
            assertThat(world.cluster.violations).as("request %s", i).isEmpty();
            assertThat(world.cluster.indices.values()).as("request %s", i).allSatisfy(index -> assertThat(
                            index.settings)
                    .containsEntry("index.number_of_replicas", "1")
                    .doesNotContainKey("index.refresh_interval"));
        }
    }

    /** The status reports the missing answer, and the request is retried after a pause. */
    @Test
    void noAnswerIsWaitedFor() {
        int requests = requests();
        for (int i = 0; i < requests; i++) {
            Disturbed world = new Disturbed(i, RequestOutcome.LostBefore);
            // A refusal is an answer, and the checks go on without what it hides.
            world.operator.problems = List.of(FailureKind.UNREACHABLE, FailureKind.TIMED_OUT, FailureKind.NO_MASTER);

            assertThat(world.restore()).isTrue();
            assertThat(world.written.stream().anyMatch(status -> "no answer".equals(status.waitingFor())))
                    .as("request %s", i)
                    .isEqualTo(world.silent)
                    .isEqualTo(world.sleeps.contains(Duration.ofSeconds(10)));
        }
    }
}
