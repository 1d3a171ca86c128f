package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.times.SuiteShare;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Many runs of {@link BackupStory}. {@code -Dbackups.first=7 -Dbackups.stories=1} repeats one. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class BackupSimulationTest {
    private static final long STORIES = Long.getLong("backups.stories", SuiteShare.ALL ? 5000 : 20);
    private static final long FIRST = Long.getLong("backups.first", 1);

    @Test
    void nothingIsDeletedAgainstEvidenceAndNoCopyStays() {
        long inDoubt = LongStream.range(FIRST, FIRST + STORIES)
                .parallel()
                .mapToObj(BackupSimulationTest::simulateAndCheck)
                .filter(BackupStory::wasInDoubt)
                .count();
        assertThat(inDoubt).as("stories in which damage was found").isGreaterThanOrEqualTo(STORIES / 2);
    }

    @Test
    void documentsAreLostWithoutTheRule() {
        assertThat(LongStream.rangeClosed(1, 100)
                        .boxed()
                        .flatMap(seed -> new BackupStory(seed, false).simulate().stream())
                        .filter(violation -> violation.endsWith(BackupGuarantees.LOST))
                        .findFirst())
                .isPresent();
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        StoredMessages.assertNotRead(SuiteShare.of(20), BackupSimulationTest::simulateAndCheck);
    }

    private static BackupStory simulateAndCheck(long seed) {
        BackupStory story = new BackupStory(seed, true);
        assertThat(story.simulate()).as("story %d", seed).isEmpty();
        return story;
    }
}
