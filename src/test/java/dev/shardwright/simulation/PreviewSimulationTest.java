package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code -Dpreview.seed=7} runs one story with a trace, and {@code -Dpreview.runs=5000} this number of stories from that seed on. */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class PreviewSimulationTest {
    private static final int MANY = 2_000 / PreviewStory.EDITS;

    /** With this number of stories, every case occurs. */
    private static final int ENOUGH = 12;

    private static final int FEW = 2;

    @Test
    @DisplayName(
            "the nodes that a preview names are those that then restart, appear or go, and it knows what blocks them")
    void previewsComeTrue() {
        long first = Long.getLong("preview.seed", 1);
        int usual = SuiteShare.ALL ? MANY : FEW;
        long runs = Long.getLong("preview.runs", Long.getLong("preview.seed") == null ? usual : 1);
        Map<PreviewStory.Case, Integer> cases = new ConcurrentHashMap<>();

        List<String> failures = LongStream.range(first, first + runs)
                .parallel()
                .mapToObj(seed -> {
                    Simulation.Result result =
                            new PreviewStory(seed, runs == 1, shown -> cases.merge(shown, 1, Integer::sum)).run();
                    return result.failure().map(failure -> result.report(seed));
                })
                .flatMap(Optional::stream)
                .toList();

        assertThat(failures).isEmpty();
        if (first == 1 && runs >= ENOUGH) {
            assertThat(cases).containsOnlyKeys(PreviewStory.Case.values());
        }
    }
}
