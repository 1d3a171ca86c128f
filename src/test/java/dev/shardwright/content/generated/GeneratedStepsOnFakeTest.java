package dev.shardwright.content.generated;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The fake may serve other tests only for as long as it passes the steps that the real server passes. */
class GeneratedStepsOnFakeTest {
    @Test
    void thePropertiesHoldOnTheFake() {
        assertThat(new GeneratedSteps(new FakeServer()).run(Long.getLong("content.seed", 1), Integer.getInteger("content.steps", 2500)))
                .containsKeys("Applied", "ObjectRefused");
    }
}
