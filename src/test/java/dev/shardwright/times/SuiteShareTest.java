package dev.shardwright.times;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuiteShareTest {
    private static final List<String> CASES = List.of("a", "b", "c", "d", "e");

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void consecutiveRotationsHaveEachCaseOnce(int parts) {
        List<List<String>> runs = IntStream.range(2334, 2334 + parts)
                .mapToObj(rotation -> SuiteShare.rotating(CASES, parts, "" + rotation))
                .toList();

        assertThat(runs).noneMatch(List::isEmpty);
        assertThat(runs.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(CASES);
    }

    @Test
    void withoutARotationAllCasesRun() {
        assertThat(SuiteShare.rotating(CASES, 2, "")).isEqualTo(CASES);
    }
}
