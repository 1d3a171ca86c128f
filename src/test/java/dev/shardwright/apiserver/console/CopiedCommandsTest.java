package dev.shardwright.apiserver.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that the console offers for copying. */
class CopiedCommandsTest extends InBrowser {
    private static final String HERE = " -n on-call --context=production";

    @Test
    void commandsHaveTheNamesTheNamespaceAndTheContext() throws IOException {
        openCluster("red");
        assertThat(offered())
                .contains(
                        "kubectl shardwright logs red red-node-0" + HERE,
                        "kubectl describe pod red-node-2" + HERE,
                        "kubectl shardwright why red" + HERE,
                        "kubectl shardwright backup red" + HERE,
                        "kubectl shardwright stop red" + HERE);

        browser.send("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
        browser.send(
                "Browser.grantPermissions",
                Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        browser.evaluate("document.querySelector('.verdict .next button').focus()");
        browser.press("Enter");
        browser.await("Copied");
        assertThat(browser.evaluate("navigator.clipboard.readText()").asText())
                .isEqualTo(text(".verdict .next code"))
                .contains("why red", "-n on-call", "--context=production");
        assertNoErrorsOrExternalRequests();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPastedCommandReachesTheSameKubernetesAsThePage(boolean isOption, @TempDir Path other) throws IOException {
        Fleet.createAllStates();
        Path file = Files.writeString(
                other.resolve("Ann's config"),
                SERVER.kubectl("config", "view", "--raw").output());
        browser.open(
                isOption
                        ? console("stuck", "-n", "on-call", "--kubeconfig", file.toString())
                        : consoleWith(file.toString(), "stuck", "-n", "on-call"));
        browser.await("Conditions");

        ProcessBuilder shell = SERVER.pluginCommand(other).command("bash", "-c", text(".verdict .next code"));
        shell.environment()
                .put(
                        "KUBECONFIG",
                        Files.writeString(other.resolve("unreadable"), "[").toString());
        assertThat(new String(
                        shell.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8))
                .contains("has 4 fields");
    }

    @Test
    void aStoppedClusterOffersOnlyWhatWorks() throws IOException {
        browser.open(console("load-test", "-n", "logging"));
        browser.await("Conditions");
        assertThat(each(".commands [data-copy]", "e.dataset.copy"))
                .containsOnly(
                        "kubectl shardwright start load-test -n logging --context=production",
                        "kubectl shardwright why load-test -n logging --context=production");
    }

    @Test
    void aRestoreWorksForAnExistingIndexAndNamesOnlyASnapshotThatTheUserHasChosen() throws IOException {
        openCluster("restoring");
        browser.evaluate("document.getElementById('index').focus()");
        browser.type("--yes orders* users");
        String restore = "kubectl shardwright restore restoring 'orders*,users' ";
        assertThat(offered()).contains(restore + "--replace" + HERE, restore + "--to 'restored-*'" + HERE);

        click("[data-move=earlier]");
        assertThat(offered()).contains(restore + "--snapshot before-the-release --replace" + HERE);
    }

    @Test
    void theShellGetsEachWordAsItIs() throws Exception {
        openCluster("red");
        for (String word : List.of(
                "it's", "a b", "$HOME", "`pwd`", "a;b", "*", "~", "=a", "{a,b}", "a\\b", "\"", "café", "!1", "#", "")) {
            String quoted = browser.evaluate(
                            "import('./commands.js').then(({quote}) => quote(%s))".formatted(new TextNode(word)))
                    .asText();
            Process shell = new ProcessBuilder("bash").start();
            try (OutputStream input = shell.getOutputStream()) {
                input.write(("printf '<%s>' " + quoted + " end").getBytes(UTF_8));
            }
            assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo("<" + word + "><end>");
        }
    }

    /** Each line has a message, and after the arrow the command that it offers, without the context. */
    @Test
    void onlyAWholePlainCommandInAMessageIsOffered() throws IOException {
        openCluster("red");
        for (String line : """
                See kubectl logs es-0, and check its CPU => kubectl logs es-0 -n shop
                To try again: kubectl -n other delete esrestore a.b. Then wait => kubectl -n other delete esrestore a.b
                Restart it with `kubectl -n shop delete pod es-0` now => kubectl -n shop delete pod es-0
                run kubectl annotate pvc a shardwright.dev/replace-volume- => kubectl annotate pvc a shardwright.dev/replace-volume- -n shop
                undo it: kubectl shardwright es a PUT '/b c' '{"d": "e. f"}' -n shop => kubectl shardwright es a PUT '/b c' '{"d": "e. f"}' -n shop
                the cluster is green, so kubectl drain waits =>
                RolloutRestart: kubectl rollout restart has requested its restart =>
                run: kubectl get eslife a -o yaml | kubectl replace --force -f - =>
                no role: kubectl get pods $(date) =>
                no role: kubectl get pods "$HOME" =>
                no role: kubectl get pods>file =>
                no role: kubectl get pods --server=other.example =>
                no role: kubectl get pods '-s' other.example =>
                it was shortened: kubectl delete pvc data-es-1... =>
                it was shortened: kubectl delete pvc data-es-1 … es-2 =>
                """.lines().toList()) {
            String[] parts = line.split(" => ?", 2);
            assertThat(browser.evaluate("""
                    import('./messages.js').then(({paragraph}) => paragraph(%s, 'shop').querySelector('[data-copy]')?.dataset.copy ?? '')
                    """.formatted(new TextNode(parts[0]))).asText())
                    .as(line)
                    .isEqualTo(parts[1].isEmpty() ? "" : parts[1] + " --context=production");
        }
    }

    private List<String> offered() {
        return each("[data-copy]", "e.dataset.copy");
    }
}
