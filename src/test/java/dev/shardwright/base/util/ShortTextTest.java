package dev.shardwright.base.util;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShortTextTest {
    @Test
    void longTextKeepsWhatHasFailedAndWhy() {
        assertThat(ShortText.of("mount failed:\n" + "option ".repeat(100) + "access denied", 60))
                .startsWith("mount failed: option")
                .endsWith("access denied")
                .hasSize(60);
    }

    @Test
    void noCharacterIsCutInHalf() {
        assertThat(ShortText.of("😀".repeat(20), 13)).isEqualTo("😀😀 … 😀😀");
    }

    @Test
    void aLongCauseKeepsItsBeginning() {
        String message = "A fails. Correct it. Or take a risk";

        assertThat(ShortText.beginning(message, 35)).isEqualTo(message);
        assertThat(ShortText.beginning(message, 10)).isEqualTo("A fails. …");
        assertThat(ShortText.beginning("😀".repeat(9), 7)).isEqualTo("😀😀 …");
    }
}
