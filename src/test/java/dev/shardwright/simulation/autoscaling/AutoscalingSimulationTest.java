package dev.shardwright.simulation.autoscaling;

import static org.assertj.core.api.Assertions.fail;

import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the real reconcile with a pool that scales itself. {@code -Dautoscaling.seed=7} runs one story, and {@code
 * -Dautoscaling.runs=500} this number of them, starting from that seed.
 */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class AutoscalingSimulationTest {
    private static final int MANY = 160;
    private static final int FEW = 2;

    @Test
    void noDiskFillsUpWhileARemedyExists() {
        long first = Long.getLong("autoscaling.seed", 0);
        long runs = Long.getLong(
                "autoscaling.runs", Long.getLong("autoscaling.seed") != null ? 1 : SuiteShare.ALL ? MANY : FEW);
        List<Failure> failures = LongStream.range(first, first + runs)
                .boxed()
                .flatMap(seed -> GrowthStory.run(seed, false).failure().map(cause -> new Failure(seed, cause)).stream())
                .toList();
        if (!failures.isEmpty()) {
            Failure example = failures.getFirst();
            fail(
                    "%d of %d seeds fail: %s%n%n%s"
                            .formatted(
                                    failures.size(),
                                    runs,
                                    failures,
                                    GrowthStory.run(example.seed, true).report(example.seed)),
                    example.cause);
        }
    }

    private record Failure(long seed, Throwable cause) {
        @Override
        public String toString() {
            return System.lineSeparator() + "seed " + seed + " (" + GrowthStory.describe(seed) + "): " + cause;
        }
    }
}
