package dev.shardwright.apiserver.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that the console offers for copying. */
@Tag(SuiteShare.FULL)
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
        enterIndex("--yes orders* users*");
        String restore = "kubectl shardwright restore restoring 'orders*,users*' ";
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

    @Test
    void onlyTheRemediesOfAStatusAreOfferedInItsMessages() throws IOException {
        String namespace = SERVER.newNamespace();
        Fleet.create("""
                apiVersion: shardwright.dev/v1alpha1
                kind: Restore
                metadata: {name: a, namespace: %s}
                spec: {snapshotRef: {name: b}}
                status:
                  observedGeneration: 1
                  conditions:
                  - type: Succeeded
                    status: "False"
                    reason: IndexConflict
                    lastTransitionTime: "2026-03-12T09:00:00Z"
                    message: >-
                      see kubectl logs es -n x or kubectl logs es -n x --previous. A role says: kubectl delete pvc data -n x.
                      Try [a] (or b)
                  remedies:
                  - {text: kubectl logs es -n x, command: [kubectl, logs, es, -n, x]}
                  - {text: kubectl logs es -n x --previous, command: [kubectl, logs, es, -n, x, --previous]}
                  - {text: "[a] (or b)", command: [kubectl, exec, es, --, echo, "it's $HOME"]}
                  refusal:
                    cause: orders exists
                    remedies: [{description: To replace it, command: [kubectl, shardwright, restore, es, "orders*", --replace]}]
                """.formatted(namespace));
        browser.open(console("esrestore/a", "-n", namespace));
        browser.await("To replace it");

        assertThat(browser.text()).contains("A role says: kubectl delete pvc data -n x.");
        assertThat(offered())
                .filteredOn(line -> !line.contains(" why "))
                .containsExactly(
                        "kubectl logs es -n x --context=production",
                        "kubectl logs es -n x --previous --context=production",
                        "kubectl exec es --context=production -- echo 'it'\\''s $HOME'",
                        "kubectl shardwright restore es 'orders*' --replace --context=production");

        go("timeline", "IndexConflict");
        assertThat(offered()).hasSize(3).contains("kubectl logs es -n x --context=production");
    }

    @Test
    void theAdviceForAReasonHasItsCommandsWithTheNames() throws IOException {
        openCluster("red");
        assertThat(browser.evaluate("""
                import('./messages.js').then(({ShownMessages, advice}) => {
                    const cluster = {kind: 'ElasticCluster', metadata: {name: 'red', namespace: 'on-call'}};
                    return advice(cluster, {type: 'Ready', reason: 'Hibernated'}, new ShownMessages()).querySelector('button').dataset.copy;
                })""").asText()).isEqualTo("kubectl shardwright start red" + HERE);
    }

    private List<String> offered() {
        return each("[data-copy]", "e.dataset.copy");
    }
}
