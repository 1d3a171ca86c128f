package dev.shardwright.apiserver.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code why} says about the heap of a cluster. */
@Tag(SuiteShare.FULL)
class WhyHeapTest {
    private static final String READY = "es: Healthy: green\n";
    private static final String FORMED = "Bootstrapped True Formed formed";

    @TempDir
    private Path folder;

    private PluginUser user;
    private ForwardedServer server;

    @BeforeEach
    void readyCluster() throws IOException {
        user = new PluginUser(folder);
        server = new ForwardedServer(user, "verdict: {state: Healthy, cause: green}\n" + PluginUser.conditions(FORMED));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"90", "100"})
    void aFullHeapIsNamedWithAdvice(int percent) {
        assertThat(why(percent, 0))
                .contains("es-node-1: " + percent + " %", "docs/runbooks/HeapHigh.md")
                .doesNotContain("es-node-0");
    }

    @Test
    void aHeapWithRoomAddsNothing() {
        assertThat(why(89, 0)).isEqualTo(READY);
    }

    @Test
    void aNodeWithoutAnAnswerDoesNotPassForHealthy() {
        assertThat(why(50, 1)).contains("1 of 3 nodes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0   | {}                                     | Elasticsearch has not answered
            429 | {"error":{"reason":"Data too large"}}  | Data too large (429)
            200 | {}                                     | the answer has no node
            """)
    void anErrorOfElasticsearchTakesOneLineAfterTheStatus(int status, String answer, String error) {
        server.answer(status, answer);

        assertNotChecked(error);
    }

    @ParameterizedTest
    @CsvSource({"secret, secrets is forbidden", "port-forward, pod is not running"})
    void anErrorOfKubectlTakesOneLineAfterTheStatus(String word, String error) {
        user.standIn(
                "kubectl",
                "[[ $* != *%s* ]] || { echo '%s' >&2; exit 1; }; real \"${@/#-A/--all-namespaces=false}\""
                        .formatted(word, error));

        assertNotChecked(error);
    }

    @ParameterizedTest
    @CsvSource({"Hibernating", "Hibernated"})
    void aClusterInHibernationIsNotAsked(String reason) {
        user.withStatus(
                "ElasticCluster",
                "off",
                PluginUser.CLUSTER_SPEC,
                PluginUser.conditions(FORMED, "Ready False " + reason + " stopped"));

        assertThat(user.run("why", "off").output()).contains(reason).doesNotContain("heap");
    }

    @Test
    void theNameOfANodeStaysOneText() {
        server.answer(200, """
                {"nodes":{"a":{"name":"a,{\\"b\\n","jvm":{"mem":{"heap_used_percent":95}}}}}""");

        assertThat(why()).contains("    a,{\\u0022b\\u000a: 95 %\n");
    }

    private void assertNotChecked(String error) {
        assertThat(why())
                .startsWith(READY + "\nThe heap was not checked: ")
                .contains(error)
                .hasLineCount(3);
    }

    private String why(int percent, int failedNodes) {
        server.answer(200, """
                {"_nodes":{"failed":%d},"nodes":{"a":{"name":"es-node-0","jvm":{"mem":{"heap_used_percent":9}}},\
                "b":{"name":"es-node-1","jvm":{"mem":{"heap_used_percent":%d}}}}}""".formatted(failedNodes, percent));
        return why();
    }

    private String why() {
        Kubectl result = user.run("why", "es");
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(folder).isDirectoryNotContaining("glob:**/shardwright.*");
        return result.output();
    }
}
