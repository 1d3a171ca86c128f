package dev.shardwright.simulation;

import static org.junit.jupiter.api.Assertions.fail;

import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the real reconcile with clusters that are large and slow. {@code -Dslow.seed=7} runs the two stories of one seed. {@code
 * -Dslow.runs=5000} runs this number of seeds, starting from that seed.
 */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class SlowClusterSimulationTest {
    private static final int MANY = 1_000;
    private static final int FEW = 3;

    @Test
    void slowClusterIsLeftAlone() {
        check(false);
    }

    @Test
    void faultThatLastsIsFound() {
        check(true);
    }

    /** Lists all seeds that fail, with the trace of the first. */
    private static void check(boolean lasts) {
        long first = Long.getLong("slow.seed", 1);
        long runs = Long.getLong("slow.runs", Long.getLong("slow.seed") != null ? 1 : SuiteShare.ALL ? MANY : FEW);
        List<Failure> failures = LongStream.range(first, first + runs)
                .parallel()
                .boxed()
                .flatMap(seed ->
                        SlowStory.run(seed, lasts, false).failure().map(cause -> new Failure(seed, cause)).stream())
                .toList();
        if (!failures.isEmpty()) {
            long seed = failures.getFirst().seed();
            fail(
                    "%d of %d seeds fail:%n%s%n%n%s"
                            .formatted(
                                    failures.size(),
                                    runs,
                                    String.join(
                                            System.lineSeparator(),
                                            failures.stream()
                                                    .map(Failure::inWords)
                                                    .toList()),
                                    SlowStory.run(seed, lasts, true).report(seed)),
                    failures.getFirst().cause());
        }
    }

    private record Failure(long seed, Throwable cause) {
        String inWords() {
            return "seed " + seed + " (" + SlowStory.describe(seed) + "): " + cause;
        }
    }
}
