package dev.shardwright.simulation.incident;

import static org.assertj.core.api.Assertions.fail;

import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.times.SuiteShare;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests in random clusters that a broken spec can always be corrected. {@code -Dsimulation.seed} and
 * {@code -Dsimulation.runs} select the stories.
 */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class MistakesTest {
    private static final int STORIES = 100;

    @Test
    void aChangeWithWhichShardsDoNotOpenCanBeCorrected() {
        check(Mistakes::shardsDoNotOpen);
    }

    @Test
    void aBrokenSettingCanBeCorrectedTogetherWithOtherChanges() {
        check(Mistakes::severalEditsAtOnce);
    }

    private static void check(Incident.Plot plot) {
        long first = Long.getLong("simulation.seed", 1);
        LongStream.range(first, first + Long.getLong("simulation.runs", SuiteShare.ALL ? STORIES : 2))
                .parallel()
                .filter(seed -> IncidentStory.run(seed, false, plot).failure().isPresent())
                .findFirst()
                .ifPresent(seed -> fail(IncidentStory.run(seed, true, plot).report(seed)));
    }
}
