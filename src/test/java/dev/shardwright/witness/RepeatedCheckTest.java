package dev.shardwright.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When an objection fails a test. */
class RepeatedCheckTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final String READY = """
            kind: Kibana
            metadata: {name: ui, uid: first, generation: 2}
            status: {conditions: [{type: Ready, status: "True", observedGeneration: 2}]}
            """;

    @Test
    void failsIfTheClaimStaysFalse() {
        assertThatThrownBy(() -> verdict(READY, Duration.ZERO, Objection.forNow("no answer")))
                .isInstanceOf(AssertionError.class)
                .hasMessage("Kibana ui says Ready=True, but no answer");
    }

    @Test
    void failsAtOnceForLastingObjection() {
        assertThatThrownBy(() -> verdict(READY, LONG, Objection.lasting("it runs another version")))
                .hasMessage("Kibana ui says Ready=True, but it runs another version");
    }

    @Test
    void triesAgainAndReportsTheDelay() {
        assertThat(verdict(READY, LONG, Objection.forNow("no answer")))
                .startsWith("true")
                .contains("before that, no answer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            True          | False
            generation: 2 | generation: 3
            eneration: 2  | eneration: 3
            uid: first    | uid: second
            name: ui      | name: ui, deletionTimestamp: now
            """)
    void objectionDoesNotCountIfTheClaimHasEnded(String before, String after) {
        assertThat(verdict(READY.replace(before, after), LONG, Objection.lasting("it runs another version")))
                .startsWith("no longer claimed");
    }

    private static String verdict(String later, Duration patience, Objection first) {
        Queue<Objection> objections = new ArrayDeque<>(List.of(first));
        Claim claim = new Claim("Kibana", "Ready", "True", "", (kubernetes, resource) -> {
            if (!objections.isEmpty()) {
                throw objections.remove();
            }
        });
        return new RepeatedCheck(
                        claim,
                        null,
                        new PlainObject(Json.yaml(READY)),
                        () -> Optional.of(new PlainObject(Json.yaml(later))),
                        patience)
                .result();
    }
}
