package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Thousands of Restores with faults, operator kills and user actions; one per seed. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class RestoreSimulationTest {
    private static final long SEED = Long.getLong("restore.seed", 1);
    private static final int RUNS = Integer.getInteger("restore.runs", SuiteShare.of(2_000));

    @Test
    void guaranteesHoldInEveryStory() {
        Map<String, Integer> outcomes = new TreeMap<>();
        for (long seed = SEED; seed < SEED + RUNS; seed++) {
            RestoreStory story = new RestoreStory(seed);
            List<String> violations = story.simulate();
            if (!violations.isEmpty()) {
                fail("-Drestore.seed=" + seed + " -Drestore.runs=1: " + violations + "\n"
                        + String.join("\n", story.trace()));
            }
            outcomes.merge(story.outcome(), 1, Integer::sum);
        }
        if (RUNS >= 1_000) {
            assertThat(outcomes)
                    .as("every outcome occurs in some story")
                    .containsKeys(
                            "Verified",
                            "PartlyVerified",
                            "SnapshotNotGood",
                            "NotVerified",
                            "CountMismatch",
                            "DocumentMismatch",
                            "IndexConflict",
                            "RestoreFailed",
                            "NotCounted",
                            "IndexOriginUnknown",
                            "Deleted");
        }
    }

    @Test
    void restoreThatIsPutBackRepeatsNothing() {
        for (long seed = SEED; seed < SEED + RUNS; seed++) {
            RestoreStory story = new RestoreStory(seed);
            assertThat(story.simulatePutBack())
                    .as("-Drestore.seed=%d -Drestore.runs=1%n%s", seed, String.join("\n", story.trace()))
                    .isEmpty();
        }
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        StoredMessages.assertNotRead(SuiteShare.of(100), seed -> new RestoreStory(seed).simulate());
    }
}
