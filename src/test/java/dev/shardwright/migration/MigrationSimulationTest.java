package dev.shardwright.migration;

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

/** Over a thousand Migrations with a writing application, faults, operator kills and user actions; one per seed. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class MigrationSimulationTest {
    private static final long SEED = Long.getLong("migration.seed", 1);
    private static final int RUNS = Integer.getInteger("migration.runs", SuiteShare.of(1_100));

    @Test
    void guaranteesHoldInEveryStory() {
        Map<String, Integer> outcomes = new TreeMap<>();
        for (long seed = SEED; seed < SEED + RUNS; seed++) {
            MigrationStory story = new MigrationStory(seed);
            List<String> violations = story.simulate();
            if (!violations.isEmpty()) {
                fail("-Dmigration.seed=" + seed + " -Dmigration.runs=1: " + violations + "\n"
                        + String.join("\n", story.trace));
            }
            outcomes.merge(story.outcome(), 1, Integer::sum);
        }
        if (RUNS >= 1_000) {
            assertThat(outcomes)
                    .as("every outcome occurs in some story")
                    .containsKeys(
                            "Verified",
                            "Switched",
                            "RolledBack",
                            "Waiting",
                            "Deleted",
                            "DataStreams",
                            "CountsMissing",
                            "SourceChanges",
                            "NotVerified",
                            "CountMismatch",
                            "Partial");
        }
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        StoredMessages.assertNotRead(SuiteShare.of(50), seed -> new MigrationStory(seed).simulate());
    }
}
