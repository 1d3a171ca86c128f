package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.CLUSTER_SPEC;
import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.PodRestart;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code restart}, {@code pause} and {@code resume} report, with and without {@code --wait}. */
class RestartAndPauseCommandsTest {
    private static final String FORMED = "Bootstrapped True Formed formed";
    private static final String READY =
            conditions(FORMED, "Ready True AllNodesReady all nodes", "Reconciling False Done done");
    private static final String CHANGING =
            conditions(FORMED, "Ready True AllNodesReady all nodes", "Reconciling True ChangesPending nodes change");

    @TempDir
    private Path folder;

    private PluginUser user;

    @BeforeEach
    void newNamespace() {
        user = new PluginUser(folder);
        user.withoutSleep();
    }

    @Test
    void restartWaitsUntilNoNodeIsLeftToRestart() {
        cluster("", READY);
        user.operatorWrites("esc/es", "work: [{message: 1 of 3 nodes restarted}], " + CHANGING, "work: null, " + READY);

        assertThat(user.run("restart", "es", "--wait"))
                .isEqualTo(new Kubectl(0, "1 of 3 nodes restarted\nes has restarted, and is ready.\n"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void restartWaitsForAKibana() {
        user.withStatus("Kibana", "kb", "{clusterRef: {name: es}}", READY);
        user.operatorWrites("eskb/kb", CHANGING, READY);

        assertThat(user.run("restart", "eskb/kb", "--wait"))
                .isEqualTo(new Kubectl(0, "nodes change\neskb/kb has restarted, and is ready.\n"));
    }

    @Test
    void oneNodeIsRequestedOnItsPodAndTheWaitEndsWithItsReadySuccessor() {
        clusterWithPods();
        user.standIn("sleep", """
                echo >>slept
                case $(($(wc -l <slept))) in
                1) real -n %1$s get pod es-0 -o json >requested; real -n %1$s delete pod es-0 ;;
                2) real -n %1$s run es-0 --image=es ;;
                3) real -n %1$s patch pod es-0 --subresource=status -p 'status: {conditions: [{type: Ready, status: "True"}]}' ;;
                esac >/dev/null
                """.formatted(user.namespace()));

        assertThat(user.run("restart", "es", "pod/es-0", "--wait").output())
                .endsWith("es-0 has restarted, and is ready.\n");
        assertThat(user.get("pod/es-0").at("/status/conditions/0/status").asText())
                .isEqualTo("True");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theRequestForOneNodeChangesOnlyItsPod() {
        clusterWithPods();

        assertThat(user.run("restart", "es", "es-0", "--dry-run").output()).contains("kind: Pod", Labels.RESTART);
        assertThat(request("es-0")).isEmpty();
        assertThat(user.run("restart", "es", "es-0").output()).startsWith("es-0 restarts as soon as the rules");
        assertThat(request("es-0")).isPresent();
        assertThat(request("es-1")).isEmpty();
        assertThat(user.get("esc/es").at("/metadata/generation").asInt()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theWaitForOneNodeEndsIfItsRequestIsRemoved() {
        clusterWithPods();
        user.standIn("sleep", "real -n %s annotate pod es-0 %s-".formatted(user.namespace(), Labels.RESTART));

        Kubectl restart = user.run("restart", "es", "es-0", "--wait");

        assertThat(restart.output()).contains("has removed the annotation");
        assertThat(restart.exitCode()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({
        "es, es-1, is to be removed",
        "es, es-2, does not run now",
        "es, other-0, has no node other-0",
        "eskb/kb, es-0, restart eskb/kb"
    })
    void aNodeThatTheOperatorWouldNotRestartIsRefused(String name, String pod, String message) {
        clusterWithPods();
        user.withStatus("Kibana", "kb", "{clusterRef: {name: es}}", READY);

        Kubectl restart = user.run("restart", name, pod);

        assertThat(restart.output()).contains(message);
        assertThat(restart.exitCode()).isOne();
        assertThat(user.kubectl("get", "pods", "-o", "yaml")).doesNotContain(Labels.RESTART);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aTriggerThatGitTakesBackIsNoRestart() {
        cluster("", READY);
        user.standIn("sleep", """
                real -n %1$s patch esc/es --type=merge -p 'spec: {update: null}'
                real -n %1$s patch esc/es --subresource=status --type=merge -p 'status: {observedGeneration: 3}'
                """.formatted(user.namespace()));

        Kubectl restart = user.run("restart", "es", "--wait");

        assertThat(restart.output()).contains("changed spec.update.restartTrigger of es back");
        assertThat(restart.exitCode()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"hibernate, --wait=false, start es", "paused, --wait, resume es"})
    void aRestartThatCannotBeginIsRefused(String field, String wait, String advice) {
        cluster(field + ": true, ", READY);

        Kubectl restart = user.run("restart", "es", wait);

        assertThat(restart.output()).contains("kubectl shardwright " + advice);
        assertThat(restart.exitCode()).isOne();
        assertThat(user.get("esc/es").at("/metadata/generation").asInt()).isOne();
    }

    @Test
    void pauseAndResumeWaitForTheOperator() {
        cluster("", READY);
        user.operatorWrites("esc/es", conditions(FORMED, "Reconciling False Paused paused"), CHANGING, READY);

        assertThat(user.run("pause", "es", "--wait").output()).contains("es is paused", "Its nodes keep running");
        assertThat(user.get("esc/es").at("/status/observedGeneration").asInt()).isEqualTo(2);
        assertThat(user.run("resume", "es", "--wait"))
                .isEqualTo(new Kubectl(0, "nodes change\nThe operator manages es again.\n"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void resumeNamesTheCommandThatStartsAStoppedCluster() {
        cluster("hibernate: true, ", READY);

        assertThat(user.run("resume", "es").output()).contains("stay stopped", "kubectl shardwright start es -n");
    }

    private void cluster(String moreSpec, String status) {
        user.withStatus("ElasticCluster", "es", "{" + moreSpec + CLUSTER_SPEC.substring(1), status);
    }

    private void clusterWithPods() {
        cluster(
                "",
                "plan: [{node: es-0, intent: Keep}, {node: es-1, intent: Remove}, {node: es-2, intent: Create}]\n"
                        + READY);
        List.of("es-0", "es-1", "other-0").forEach(pod -> user.kubectl("run", pod, "--image=es"));
    }

    private Optional<String> request(String pod) {
        return PodRestart.of(Serialization.unmarshal(user.get("pod/" + pod).toString(), Pod.class));
    }
}
