package dev.shardwright.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokenWatchesTest {
    private final BrokenWatches watches = new BrokenWatches();

    @Test
    void watchThatReconnectsIsNotBroken() {
        assertThat(brokenAt(0, "pods")).isEmpty();
        assertThat(brokenAt(5)).isEmpty();
        assertThat(brokenAt(300, "pods")).isEmpty();
    }

    @Test
    void watchesThatReconnectOneAfterTheOtherAreNotBroken() {
        assertThat(brokenAt(0, "pods")).isEmpty();
        assertThat(brokenAt(5, "secrets")).isEmpty();
        assertThat(brokenAt(10, "services")).isEmpty();
    }

    @Test
    void watchThatStaysClosedIsBrokenUntilItIsOpen() {
        assertThat(brokenAt(0, "pods")).isEmpty();
        assertThat(brokenAt(5, "pods", "secrets")).isEmpty();
        assertThat(brokenAt(10, "pods", "secrets")).containsExactly("pods");
        assertThat(brokenAt(15)).isEmpty();
    }

    private List<String> brokenAt(int second, String... closed) {
        return watches.among(Set.of(closed), Instant.ofEpochSecond(second));
    }
}
