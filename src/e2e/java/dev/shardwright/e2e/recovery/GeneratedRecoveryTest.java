package dev.shardwright.e2e.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Loses clusters with a generated past: see dev/recovery.md. */
@EndToEnd
@Order(EndToEnd.LONGEST + 7)
@Execution(ExecutionMode.CONCURRENT)
@DisplayName("Generated recovery")
class GeneratedRecoveryTest {
    /** The default has one node and waits for no schedule, but has an incident and a failed attempt. */
    private static final long SEED = Long.getLong("recovery.seed", 18);

    private static final String RELEASE = System.getProperty("recovery.release", "");

    static LongStream seeds() {
        return LongStream.range(SEED, SEED + Long.getLong("recovery.runs", 1));
    }

    @ParameterizedTest(name = "seed {0}: what comes back is the cluster that was lost")
    @MethodSource("seeds")
    void comesBack(long seed, TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();

        List<String> findings = new Story(seed, namespaces.open("seed-" + seed), !RELEASE.isEmpty()).play();

        assertThat(findings)
                .withFailMessage(
                        "make recovery SEED=%d%s has found:%n%s",
                        seed, RELEASE.isEmpty() ? "" : " OPERATOR=" + RELEASE, String.join("\n", findings))
                .isEmpty();
    }
}
