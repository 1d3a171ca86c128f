package dev.shardwright.e2e.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.observe.ObservedState;
import dev.shardwright.e2e.harness.observe.ObservedState.PodState;
import dev.shardwright.e2e.harness.observe.Outages;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One letter for every three seconds: r ready, u unready, d deleted, - no pod. Capitals are the next pod. */
class OutagesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "one after the other                       | rd-URRRRR | rrrrrd-UR | 1",
                "the next is stopped too early             | rd-UUURRR | rrrrd-URR | 2",
                "the next is registered too early          | rd-UURRRR | rrruuud-U | 2",
                "an election makes the other one unready   | rd-UUURRR | rruuurrrr | 1",
                "the other one never becomes ready again   | rd-UUURRR | rruuuuuuu | 2",
                "the other one crashes                     | rd-UUURRR | rrrUURRRR | 2",
                "stopped beside a pod that is long unready | rrrrd-URR | ruuuuurrr | 2",
                "stopped as the other one is ready again   | rrrrd-URR | ruuurrrrr | 1",
                "stopped as the other one becomes unready  | rrd-UURRR | ruuurrrrr | 1",
            })
    void mostPodsDown(String story, String first, String second, int most) {
        List<ObservedState> states = IntStream.range(0, first.length())
                .mapToObj(i -> state(i, Map.of("a", first.charAt(i), "b", second.charAt(i))))
                .toList();
        Outages outages = new Outages(states, Set.of("a", "b"));

        assertThat(IntStream.range(0, states.size())
                        .map(i -> outages.at(i).size())
                        .max())
                .as(story)
                .hasValue(most);
    }

    private static ObservedState state(int index, Map<String, Character> letters) {
        Map<String, PodState> pods = new HashMap<>();
        letters.forEach((name, letter) -> {
            if (letter != '-') {
                String incarnation = Character.isUpperCase(letter) ? "next" : "first";
                pods.put(name, new PodState("pool", incarnation, "1", letter == 'r' || letter == 'R', letter == 'd'));
            }
        });
        return new ObservedState(Instant.EPOCH.plusSeconds(3L * index), pods, Optional.empty(), Optional.empty());
    }
}
