package dev.shardwright.snapshot.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.times.SuiteShare;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Thousands of short stories of a repository and a snapshot, in virtual time. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class SnapshotSimulationTest {
    private static final long STORIES = Long.getLong("snapshot.stories", SuiteShare.of(1500));
    private static final long FIRST = Long.getLong("snapshot.first", 1);

    @Test
    void atMostOneSnapshotIsTakenAndReportedCorrectly() {
        Set<String> ends = new TreeSet<>();
        for (long seed = FIRST; seed < FIRST + STORIES; seed++) {
            try {
                ends.add(new SnapshotStory(seed).simulate());
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("story " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(ends).contains("Completed", "Partial", "Failed", "NameTaken");
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        StoredMessages.assertNotRead(SuiteShare.of(100), seed -> new SnapshotStory(seed).simulate());
    }
}
