package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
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
                "''       | /home/me/.kube/config:CACHE/kind/kubeconfig | true  | kind     | existing",
                "''       | /home/me/kind/kubeconfig                    | false | local    | existing",
                "existing | CACHE/kind/kubeconfig                       | true  | existing | existing",
                "kind     | /home/me/.kube/config                       | false | kind     | kind",
            })
    void chooses(String cluster, String kubeconfig, boolean docker, String forDemo, String forTests) throws Exception {
        ScriptRunner scripts = new ScriptRunner(work)
                .set("CLUSTER", cluster)
                .set("KUBECONFIG", kubeconfig.replace("CACHE", work + "/cache"))
                .program("id", "echo 0")
                .program("uname", "echo Linux")
                .program("docker", String.valueOf(docker));

        assertThat(scripts.runWith("lib/common lib/requirements lib/which-cluster", """
                                has_own_image() { false; }
                                (choose_cluster --for-demo; echo "$CLUSTER")
                                (choose_cluster; echo "$CLUSTER")""")
                        .messages())
                .containsExactly(forDemo, forTests);
    }

    @ParameterizedTest
    @CsvSource({
        "newest, '', pause elasticsearch-9.0.1",
        "each-major, '', pause elasticsearch-9.0.1 elasticsearch-8.1.2",
        "each-major, pause, pause"
    })
    void localNodesStartWithTheImagesOfTheRun(String which, String preload, String loaded) throws Exception {
        ScriptRunner scripts = new ScriptRunner(work)
                .set("CLUSTER", "local")
                .set("PRELOAD", preload)
                .set("ELASTICSEARCH_VERSIONS", "9.0.1 8.1.2");
        scripts.script("images/build", "echo image.tar");
        scripts.script("cluster", "echo $PRELOAD");

        assertThat(scripts.runWith("target-cluster", "DEV=%s; cluster_up %s".formatted(work, which))
                        .messages())
                .containsExactly(loaded);
    }

    @ParameterizedTest
    @CsvSource({"elasticsearch, default", "'', pause"})
    void theBenchmarkNamesImagesOnlyToLeaveElasticsearchOut(String argument, String loaded) throws Exception {
        ScriptRunner scripts = new ScriptRunner(work)
                .set("BENCH_KEEP", "1")
                .set("PRELOAD", "of-the-caller")
                .set("ELASTICSEARCH_VERSIONS", "9.0.1");
        scripts.script("target-cluster.sh", """
                choose_cluster() { CLUSTER=local; }
                cluster_up() { echo "${PRELOAD:-default}"; exit; }""");
        Path bench = Files.copy(Path.of("dev/bench"), work.resolve("bench"));

        assertThat(scripts.run("/bin/bash", bench.toString(), "fresh", argument).messages())
                .containsExactly(loaded);
    }
}
