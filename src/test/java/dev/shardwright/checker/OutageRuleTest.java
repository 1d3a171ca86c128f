package dev.shardwright.checker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.checker.OutageRule.Outage;
import dev.shardwright.checker.OutageRule.Reading;
import dev.shardwright.checker.OutageRule.Request;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageRuleTest {

    private static final IntPredicate ALWAYS = second -> true;

    @Test
    void twoMinutesAreTheLimit() {
        assertThat(worst(second -> second <= 120, ALWAYS).breaksTheRule()).isFalse();
        assertThat(worst(second -> second <= 121, ALWAYS).breaksTheRule()).isTrue();
    }

    @Test
    void clientsAlsoFailIfSomeRequestsSucceed() {
        assertThat(worst(second -> second % 10 < 6, ALWAYS).breaksTheRule()).isTrue();
        assertThat(worst(second -> second % 5 == 0, ALWAYS).breaksTheRule()).isTrue();
    }

    @Test
    void tenSuccessesInARowEndAnOutage() {
        assertThat(worst(second -> second % 100 < 90, ALWAYS).denied()).hasSeconds(89);
    }

    @Test
    void timeAfterTheAlarmDoesNotCount() {
        assertThat(worst(ALWAYS, second -> second < 90).denied()).hasSeconds(90);
    }

    @Test
    void claimThatComesBackIsAddedUp() {
        assertThat(worst(ALWAYS, second -> second < 90 || second >= 250).denied())
                .hasSeconds(140);
    }

    @Test
    void longOutageThatIsReportedDoesNotHideAShortOne() {
        Outage worst = worst(second -> second < 200 || second >= 270, second -> second >= 200);

        assertThat(worst.from()).isEqualTo(Instant.ofEpochSecond(270));
        assertThat(worst.denied()).hasSeconds(30);
    }

    @Test
    void timeWithoutTheApiServerDoesNotCount() {
        List<Reading> readings = List.of(new Reading(Instant.EPOCH, true));

        assertThat(OutageRule.worst(requests(ALWAYS), readings).orElseThrow().denied())
                .hasSeconds(10);
    }

    @Test
    void withoutAFailureThereIsNoOutage() {
        assertThat(OutageRule.worst(requests(ALWAYS.negate()), List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "False, NoActionNeeded, true, true",
        "False, Disrupted, true, false",
        "False, Disrupted, false, true",
        "True, NoProgress, false, false"
    })
    void anotherReasonNeedsSomethingUnderWay(String status, String reason, boolean isUnderWay, boolean counts)
            throws IOException {
        String cluster = "status: {conditions: [{type: Stalled, status: '%s', reason: %s}]}".formatted(status, reason);

        assertThat(OutageRule.saysNoActionNeeded(new YAMLMapper().readTree(cluster), isUnderWay))
                .isEqualTo(counts);
    }

    private static Outage worst(IntPredicate fails, IntPredicate claims) {
        List<Reading> readings = fiveMinutes()
                .mapToObj(second -> new Reading(Instant.ofEpochSecond(second), claims.test(second)))
                .toList();
        return OutageRule.worst(requests(fails), readings).orElseThrow();
    }

    private static List<Request> requests(IntPredicate fails) {
        return fiveMinutes()
                .mapToObj(second -> new Request(Instant.ofEpochSecond(second), !fails.test(second)))
                .toList();
    }

    private static IntStream fiveMinutes() {
        return IntStream.rangeClosed(0, 300);
    }
}
