package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows that the simulation can fail: for each rule, there is a story that succeeds with the rule and violates a
 * guarantee without it. The stories are listed in mutation-seeds.txt. {@code make mutations} finds new ones when
 * stories or guarantees have changed.
 */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class RulesAreNeededTest {

    static List<NodeRule> rules() {
        return SuiteShare.oneIn(10, List.of(NodeRule.values()));
    }

    @ParameterizedTest(name = "without {0}")
    @EnumSource(NodeRule.class)
    void eachRuleHasAStory(NodeRule rule) {
        assertThat(Mutation.kept(rule)).as("a line of mutation-seeds.txt").isPresent();
    }

    @ParameterizedTest(name = "without {0}")
    @MethodSource("rules")
    @DisplayName("a guarantee breaks without the rule")
    void aGuaranteeBreaks(NodeRule rule) {
        Mutation kept = Mutation.kept(rule).orElseThrow();
        assertThat(kept.storyIds())
                .as("stories that fail without %s; make mutations finds others", rule)
                .anyMatch(kept::isShownBy);
    }
}
