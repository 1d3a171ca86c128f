package dev.shardwright.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.times.SuiteShare;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Many short stories of an IndexLifecycle: see {@link LifecycleStory}. {@code -Dlifecycle.stories=5000} runs more. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class LifecycleSimulationTest {
    private static final long STORIES = Long.getLong("lifecycle.stories", SuiteShare.of(80));
    private static final long FIRST = Long.getLong("lifecycle.first", 1);

    @Test
    void onlySavedIndicesAreDeletedAndEachIsReportedOnce() {
        Set<String> outcomes = new TreeSet<>();
        for (long seed = FIRST; seed < FIRST + STORIES; seed++) {
            try {
                outcomes.addAll(new LifecycleStory(seed).simulate());
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("story " + seed + ": " + e.getMessage(), e);
            }
        }
        if (SuiteShare.ALL) {
            assertThat(outcomes).contains("deleted", "Managing", "DryRun", "PolicyConflict", "DeletionBlocked");
        }
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        StoredMessages.assertNotRead(SuiteShare.ALL ? 4 : 1, seed -> new LifecycleStory(seed).simulate());
    }
}
