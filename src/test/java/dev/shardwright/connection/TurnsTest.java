package dev.shardwright.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.workflow.StoppedException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TurnsTest {
    private final Turns turns = new Turns(1);

    @Test
    void workflowWaitsForItsTurnUntilItMustStop() {
        // With a free turn, the check would be called only once.
        AtomicInteger checks = new AtomicInteger();
        Runnable stopsLater = () -> {
            if (checks.incrementAndGet() > 1) {
                throw new StoppedException();
            }
        };

        assertThatThrownBy(() -> turns.take(() -> {}, () -> turns.take(stopsLater, () -> "second")))
                .isInstanceOf(StoppedException.class);
    }

    @Test
    void workThatFailsEndsItsTurn() {
        assertThatThrownBy(() -> turns.take(() -> {}, () -> Integer.parseInt("none")))
                .isInstanceOf(NumberFormatException.class);

        assertThat(turns.take(() -> {}, () -> "next")).isEqualTo("next");
    }
}
