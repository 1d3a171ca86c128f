package dev.shardwright.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.RawError;
import dev.shardwright.base.elasticsearch.answer.ServerState;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedRequestsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FORBIDDEN | 403 | current license is non-compliant for [security] | 1  | start_basic
            BUSY      | 429 | [parent] Data too large, data for [<http_request>] would be [9b] | 45 | delete pod es-all-0
            BUSY      | 429 | rejected execution of a task on management      | 45 | a queue of a node is full
            BUSY      | 429 | rejected execution of a task on management      | 10 |
            """)
    void causeIsNamedWithinAMinute(FailureKind kind, int status, String reason, int seconds, String advice) {
        ServerState state = ServerState.of(RawError.of(
                        status, "{\"error\": {\"type\": \"some_exception\", \"reason\": \"" + reason + "\"}}"))
                .orElseThrow();
        Scene scene = Scene.running("all 1 master,data")
                .changed()
                .facts(new ElasticsearchFacts(
                        Optional.empty(),
                        Optional.of(new ElasticsearchFacts.PollFailure(
                                kind,
                                "refused",
                                Optional.of(state),
                                Fixtures.NOW.minusSeconds(seconds),
                                Fixtures.NOW))));

        assertThat(Reports.condition(Reports.of(scene), "Stalled").getMessage())
                .contains(advice == null ? "is overloaded" : advice);
        assertThat(ReadyCondition.of(Reports.of(scene)).condition().getReason())
                .isEqualTo(status == 403 ? "LicenseExpired" : "Overloaded");
        assertThat(scene.replaced()).isEmpty();
    }
}
