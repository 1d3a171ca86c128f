package dev.shardwright.base.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemediesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/_nodes/a-b_c/shutdown",
                "/_cat/recovery?active_only&v",
                "{\"a.*\": null}",
                "it's $HOME `id`",
                ""
            })
    void aShellPassesEachArgumentAsItIs(String argument) throws Exception {
        String command = new Remedies("shop", "search")
                .plugin("To ask", "es", "GET", argument)
                .text();

        Process shell = new ProcessBuilder("bash", "-c", "kubectl() { printf '%s|' \"$@\"; }; " + command).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
                .isEqualTo("shardwright|es|search|GET|" + argument + "|-n|shop|");
    }
}
