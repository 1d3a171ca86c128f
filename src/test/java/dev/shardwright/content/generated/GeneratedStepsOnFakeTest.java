package dev.shardwright.content.generated;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The fake may serve other tests only for as long as it passes the steps that the real server passes. */
class GeneratedStepsOnFakeTest {
    @Test
    void thePropertiesHoldOnTheFake() {
        assertThat(new GeneratedSteps(new FakeServer()).run(1, 1500)).containsKeys("Applied", "ObjectRefused");
    }
}
