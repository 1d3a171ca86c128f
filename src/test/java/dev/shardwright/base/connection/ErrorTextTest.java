package dev.shardwright.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse.NodeError;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Denied (Service: Amazon S3; Status Code: 403; Error Code: X; Request ID: 4E; S3 Extended Request ID: a+/b=; Proxy: null)"
                        + " | Denied (Service: Amazon S3; Status Code: 403; Error Code: X)",
                "Denied (Service: S3, Status Code: 403, Request ID: 4E, Extended Request ID: a+/b=) (SDK Attempt Count: 4)"
                        + " | Denied (Service: S3, Status Code: 403)",
                "Unable to upload object [tests-Ab_9-xYz0123456789AB/master.dat] using a single upload"
                        + " | Unable to upload object [tests] using a single upload",
                "on the node [{a2}{W7bNoHEnTAm_3U}{x-y}{10.0.0.2}{10.0.0.2:9300}{dm}] | on the node [a2]",
                "Connect to s3.lab:9000 [s3.lab/10.0.0.9] failed: Connection refused"
                        + " | Connect to s3.lab:9000 [s3.lab] failed: Connection refused",
                "it took 231ms, or [1.2s/1203ms] | it took some time, or [some time]",
                "waited for [30s] | waited for [30s]",
                "index [a/x1Y] blocked by: [FORBIDDEN/7/index read (api)] | index [a] blocked by: [FORBIDDEN/7/index read (api)]",
                "by: [TOO_MANY_REQUESTS/12/disk usage exceeded] | by: [TOO_MANY_REQUESTS/12/disk usage exceeded]",
                "by: [SERVICE_UNAVAILABLE/2/no master] | by: [SERVICE_UNAVAILABLE/2/no master]",
                "at 2026-05-01T12:00:00.123Z it was java.lang.Object@1a2b3c4d | at some moment it was java.lang.Object",
                "logs-2026.05.01 has 12345 documents | logs-2026.05.01 has 12345 documents",
            })
    void partsThatChangeWithEachRequestAreRemoved(String text, String steady) {
        assertThat(ErrorText.steady(text)).isEqualTo(steady);
    }

    @Test
    void theLastCauseIsNamedOnce() {
        List<String> causes = List.of("i_o_exception: cannot read", "no_such_file_exception: /snap/index-3");

        assertThat(ErrorText.of(new ErrorResponse(500, "repository_exception", "it failed", causes, List.of())))
                .isEqualTo("repository_exception: it failed; caused by no_such_file_exception: /snap/index-3");
        assertThat(ErrorText.of(new ErrorResponse(500, "repository_exception", "no /snap/index-3", causes, List.of())))
                .isEqualTo("repository_exception: no /snap/index-3");
    }

    @Test
    void theOrderOfNodeErrorsDoesNotChangeTheText() {
        NodeError one = new NodeError("id-9", Optional.of("es-1"), "no.");
        NodeError two = new NodeError("id-1", Optional.of("es-2"), "no, too.");
        String first = ErrorText.of(new ErrorResponse(500, "x_exception", "[[id-9..", List.of(), List.of(one, two)));
        String second = ErrorText.of(new ErrorResponse(500, "x_exception", "[[id-1..", List.of(), List.of(two, one)));
        assertThat(first).isEqualTo(second).isEqualTo("x_exception: node es-1: no.");
    }

    @Test
    void aTimeoutMessageNamesTheClusterAndNotTheNode() {
        Target target = new Target(
                List.of(
                        new Endpoint("es-0.es.ns.svc", "10.0.0.1", 9200),
                        new Endpoint("es-1.es.ns.svc", "10.0.0.2", 9200)),
                true,
                new Authentication.None(),
                new Trust.Public(),
                "");
        LinkState lookup = new LinkState.Usable(new ClusterEndpoint("ns/es", target));
        assertThat(ErrorText.noAnswer(
                        lookup, "https://es-0.es.ns.svc:9200 (10.0.0.1) gave no complete answer in time."))
                .isEqualTo(ErrorText.noAnswer(
                        lookup, "https://es-1.es.ns.svc:9200 (10.0.0.2) gave no complete answer in time."))
                .isEqualTo("ns/es gave no complete answer in time.");
    }
}
