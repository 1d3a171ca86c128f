package dev.shardwright.snapshot.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.times.SuiteShare;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Short stories of schedules with random events: see {@link Story} for the guarantees. {@code -Dschedule.stories=5000}
 * runs more.
 */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class ScheduleStoriesTest {
    private static final int STORIES = Integer.getInteger("schedule.stories", SuiteShare.of(100));

    @Test
    void guaranteesHoldInEveryStory() {
        Map<Story.Event, Integer> happened = new EnumMap<>(Story.Event.class);
        for (long seed = 1; seed <= STORIES; seed++) {
            new Story(seed).simulate().forEach(event -> happened.merge(event, 1, Integer::sum));
        }
        if (SuiteShare.ALL) {
            assertThat(happened.keySet()).as("every event occurs in some story").contains(Story.Event.values());
        }
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        StoredMessages.assertNotRead(SuiteShare.of(10), seed -> new Story(seed).simulate());
    }
}
