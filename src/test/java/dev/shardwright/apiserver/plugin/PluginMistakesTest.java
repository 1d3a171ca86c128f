package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.CLUSTER_SPEC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mistyped word, a lost namespace or cluster, and a missing permission each get their true cause. */
@Tag(SuiteShare.FULL)
class PluginMistakesTest {
    private static final String RECOVERY = "docs/disaster-recovery.md#recover-a-lost-cluster";

    @TempDir
    private Path folder;

    private PluginUser user;

    @BeforeEach
    void newNamespace() {
        user = new PluginUser(folder);
    }

    @ParameterizedTest
    @CsvSource({"stauts, status", "Status, status", "log, logs", "restrat, restart", "preveiw, preview"})
    void aMistypedCommandGetsASuggestionAndDoesNotRun(String typed, String meant) {
        Kubectl result = user.run(typed, "es");

        assertThat(result.output()).contains("Did you mean " + meant + "?");
        assertThat(result.exitCode()).isOne();
    }

    @Test
    void optionsAreSuggestedAndCompletedForTheirCommandOnly() {
        assertThat(user.run("status", "es", "--wacth").output()).contains("Did you mean --watch?");
        assertThat(user.run("explode").output()).doesNotContain("Did you mean");
        assertThat(user.complete("restart", "--"))
                .contains("--wait\t", "--namespace\t")
                .doesNotContain("--watch");
        assertThat(user.complete("status", "-o", "")).contains("json\n");
    }

    @Test
    void eachCommandHasItsOwnHelpWithAnExample() {
        assertThat(user.complete("")
                        .lines()
                        .filter(line -> line.contains("\t"))
                        .map(line -> line.replaceFirst("\t.*", "")))
                .contains("status", "preview")
                .filteredOn(command ->
                        !List.of("plan", "convert", "takeover", "preview").contains(command))
                .allSatisfy(command -> assertThat(user.run(command, "--help").output())
                        .contains(
                                "Usage: kubectl shardwright " + command,
                                "Examples:\n  kubectl shardwright " + command));
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "restore", "preview", "takeover"})
    void eachCommandThatUsesKubernetesHasTheSameOptions(String command) {
        Kubectl help = user.run("--as", "somebody", "--context=a", command, "--kubeconfig", "b", "--help");

        assertThat(help.output())
                .contains("Usage: kubectl shardwright " + command, "--namespace", "--context", "--kubeconfig", "--as");
        assertThat(help.exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-A", "--port=1", "--index=a"})
    void anOptionOfAnotherCommandIsRefused(String option) {
        Kubectl stop = user.run("stop", "es", option);

        assertThat(stop.output()).contains("unknown option");
        assertThat(stop.exitCode()).isOne();
    }

    @Test
    void aClusterMayHaveTheNameOfACommand() {
        assertThat(user.run("why", "preview", "more").output()).contains("only one NAME is possible");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "why", "stop", "logs"})
    void aDeletedNamespaceLeadsToTheRecovery(String command) {
        Kubectl result = user.run(command, "lost-for-good", "-n", "vanished");

        assertThat(result.output())
                .contains("There is no namespace vanished", RECOVERY)
                .doesNotContain("not created it yet");
        assertThat(result.exitCode()).isOne();
    }

    @Test
    void aNamespaceThatIsBeingDeletedIsNamed() {
        user.kubectl("delete", "namespace", user.namespace(), "--wait=false");

        assertThat(user.run("why", "es").output()).contains("is being deleted", RECOVERY);
    }

    @Test
    void aMistypedNamespaceLeadsToTheRightOne() {
        String name = "only-in-" + user.namespace();
        user.withStatus("ElasticCluster", name, CLUSTER_SPEC, "");

        assertThat(user.run("why", name, "-n", user.namespace() + "x").output())
                .contains("Did you mean", "kubectl shardwright status " + name + " -n " + user.namespace() + "\n")
                .doesNotContain(RECOVERY);
    }

    @Test
    void statusTellsAnEmptyNamespaceFromAMissingOne() {
        Kubectl empty = user.run("status");
        assertThat(empty.output()).startsWith("There is no cluster in namespace " + user.namespace());
        assertThat(empty.exitCode()).isZero();

        Kubectl missing = user.run("status", "-n", "vanished");
        assertThat(missing.output()).startsWith("There is no namespace vanished");
        assertThat(missing.exitCode()).isOne();
    }

    @Test
    void aDeletedClusterLeadsToItsVolumesOrElseToTheRecovery() {
        assertThat(user.run("status", "deleted").output()).contains("There is no ElasticCluster deleted", RECOVERY);

        user.create("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-deleted-node-0, labels: {shardwright.dev/cluster: deleted}}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """);
        assertThat(user.run("status", "deleted").output())
                .contains("Its volumes are still there")
                .doesNotContain(RECOVERY);
    }

    @Test
    void aMissingPermissionDoesNotPassForAnEmptyNamespace() {
        Kubectl status = user.run("status", "--as", "somebody");

        assertThat(status.output())
                .contains("does not have this permission in namespace " + user.namespace())
                .doesNotContain("There is no");
        assertThat(status.exitCode()).isOne();
    }
}
