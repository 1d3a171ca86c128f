package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which Kubernetes the demo and the tests use. After the export line of the demo, it is still the same. */
class ClusterChoiceTest {
    @TempDir
    private Path work;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''       | ''                                          | true  | kind     | local",
                "''       | ''                                          | false | local    | local",
                "''       | /var/lib/shardwright-dev/kubeconfig/admin   | true  | local    | local",
                "''       | CACHE/kind/kubeconfig                       | true  | kind     | kind",
                "''       | CACHE/kind/kubeconfig:/home/me/.kube/config | true  | kind     | kind",
                "''       | /home/me/.kube/config:CACHE/kind/kubeconfig | true  | existing | existing",
                "''       | /home/me/kind/kubeconfig                    | true  | existing | existing",
                "existing | CACHE/kind/kubeconfig                       | true  | existing | existing",
                "kind     | /home/me/.kube/config                       | false | kind     | kind",
            })
    void chooses(String cluster, String kubeconfig, boolean docker, String forDemo, String forTests) throws Exception {
        ScriptRunner scripts = new ScriptRunner(work)
                .set("CLUSTER", cluster)
                .set("KUBECONFIG", kubeconfig.replace("CACHE", work + "/cache"))
                .program("docker", String.valueOf(docker));

        assertThat(scripts.runWith("lib/common lib/which-cluster", """
                                (choose_cluster --prefer-kind; echo "$CLUSTER")
                                (choose_cluster; echo "$CLUSTER")""").messages())
                .containsExactly(forDemo, forTests);
    }
}
