package dev.shardwright.standin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.shardwright.standin.StatusAnswer.Caller;
import dev.shardwright.standin.StatusAnswer.Level;
import dev.shardwright.standin.StatusAnswer.State;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code GET /api/status} has changed with versions, and probes depend on it. */
class StatusAnswerTest {
    @ParameterizedTest(name = "{0} {1} {2} anonymous access {3}: {4}")
    @DisplayName("code, and fields of the overall status, by version, Elasticsearch and caller")
    @CsvSource({
        "7.17.29, AVAILABLE, ANONYMOUS, false, 401, ''",
        "7.17.29, AVAILABLE, ANONYMOUS, true, 200, state title",
        "7.17.29, UNAVAILABLE, ANONYMOUS, true, 503, state title",
        "8.8.2, AVAILABLE, ANONYMOUS, false, 401, ''",
        "8.8.2, AVAILABLE, ANONYMOUS, true, 200, level summary",
        "8.19.21, AVAILABLE, ANONYMOUS, false, 200, level",
        "8.19.21, UNAVAILABLE, ANONYMOUS, false, 503, level",
        "8.19.21, AVAILABLE, USER, false, 200, level summary",
        "9.5.3, AVAILABLE, ANONYMOUS, false, 200, level",
        "9.5.3, CRITICAL, ANONYMOUS, false, 503, level",
        "9.5.3, AVAILABLE, USER, false, 200, level",
        "9.5.3, AVAILABLE, MONITOR, false, 200, level summary",
    })
    void answers(String version, Level level, Caller caller, boolean allowAnonymous, int code, String fields) {
        StatusAnswer answer = StatusAnswer.of(
                Version.parse(version),
                new Settings(Map.of("status.allowAnonymous", BooleanNode.valueOf(allowAnonymous))),
                new State(true, level, "summary"),
                caller,
                "");

        assertThat(answer.code()).isEqualTo(code);
        assertThat(String.join(
                        " ",
                        answer.body()
                                .at("/status/overall")
                                .propertyStream()
                                .map(Map.Entry::getKey)
                                .toList()))
                .isEqualTo(fields);
    }

    @ParameterizedTest(name = "{0}")
    @DisplayName("503 for everybody until the saved objects are migrated")
    @CsvSource({"7.17.29", "8.8.2", "8.19.21", "9.5.3"})
    void starting(String version) {
        for (Caller caller : Caller.values()) {
            assertThat(StatusAnswer.of(
                                    Version.parse(version),
                                    new Settings(Map.of()),
                                    new State(false, Level.UNAVAILABLE, ""),
                                    caller,
                                    "")
                            .code())
                    .isEqualTo(503);
        }
    }

    @ParameterizedTest(name = "Kibana {0} with a node {1}: {2}")
    @DisplayName("a node must not be older, and only the last minor versions accept the next major one")
    @CsvSource({
        "8.19.21, 8.19.4, true",
        "8.18.0, 8.19.0, true",
        "8.19.0, 8.18.9, false",
        "8.17.0, 9.5.3, false",
        "8.19.21, 9.5.3, true",
        "7.17.29, 8.19.21, true",
        "7.17.29, 9.5.3, false",
        "9.5.3, 8.19.21, false",
    })
    void nodes(String kibana, String node, boolean works) {
        assertThat(Version.parse(kibana).worksWith(Version.parse(node))).isEqualTo(works);
    }
}
