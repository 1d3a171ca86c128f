package dev.shardwright.snapshot.restore.plan.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.Wildcards;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandInAliasesTest {
    private static final String NAME = "logs-payroll";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "logs*",
                "*roll",
                "l*l",
                "*-*",
                "logs-payroll*",
                "*-*-*",
                "logs-*-*",
                "*s",
                "pay*",
                "*pay*logs*"
            })
    void aPatternFindsAStandInExactlyIfItFindsTheName(String pattern) {
        assertThat(StandInAliases.of(NAME).stream().anyMatch(alias -> Wildcards.match(pattern, alias)))
                .isEqualTo(Wildcards.match(pattern, NAME));
    }

    @Test
    void eachIsAValidName() {
        assertThat(StandInAliases.of("a😀")).containsExactly("~a😀", "a~😀", "a😀~");
        assertThat(StandInAliases.of("ü".repeat(127))).hasSize(128);
        assertThat(StandInAliases.of("ü".repeat(127) + "a")).isEmpty();
    }
}
