package dev.shardwright.cluster.observation.watches;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FailureTimesTest {
    private static final Instant FIRST = Instant.parse("2027-01-09T10:00:00Z");

    private Instant now = FIRST.plusSeconds(240);
    private final FailureTimes times = new FailureTimes(() -> now);
    private final Event event = event("es-a.1", FIRST);

    @Test
    void failureThatLastsCountsFromItsEvent() {
        times.ended(event("es-a.2", FIRST));

        assertThat(times.since(event)).isEqualTo(FIRST);
    }

    @Test
    void failureThatReturnsCountsFromItsReturn() {
        for (int replacement = 0; replacement < 2; replacement++) {
            times.ended(event);
            Instant returned = now;
            assertThat(times.since(event)).isEqualTo(returned);

            now = now.plusSeconds(60);
            assertThat(times.since(event)).isEqualTo(returned);
        }
    }

    @Test
    void failureThatReturnsAfterItsEventHasExpiredCountsFromTheNewEvent() {
        times.ended(event);
        times.forget(id -> id.getName().equals("es-a.1"));
        Instant nextDay = FIRST.plusSeconds(86_400);

        assertThat(times.since(event("es-a.1", nextDay))).isEqualTo(nextDay);
    }

    private static Event event(String name, Instant created) {
        return new EventBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .withCreationTimestamp(created.toString())
                .endMetadata()
                .withFirstTimestamp(FIRST.toString())
                .build();
    }
}
