package dev.shardwright.e2e.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScriptTest {

    @Test
    void seedDecidesTheRounds() {
        assertThat(fiveRounds(7)).isEqualTo(fiveRounds(7)).isNotEqualTo(fiveRounds(8));
    }

    @Test
    void fiveRoundsHaveEachAction() {
        assertThat(fiveRounds(7)).extracting(Step::action).contains(Action.values());
    }

    @Test
    void seedsInARowHaveBothLayouts() {
        assertThat(Layout.of(8)).isNotEqualTo(Layout.of(7)).isNotEqualTo(Layout.of(9));
    }

    private static List<Step> fiveRounds(long seed) {
        return Stream.generate(new Script(seed)::nextRound)
                .limit(5)
                .flatMap(List::stream)
                .toList();
    }
}
