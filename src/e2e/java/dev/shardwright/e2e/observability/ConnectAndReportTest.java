package dev.shardwright.e2e.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.apiserver.plugin.PluginReport;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.SharedCluster;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The parts of {@code kubectl shardwright} that need running pods. */
@EndToEnd
@Order(EndToEnd.SHORT + 15)
@ResourceLock(SharedCluster.LOCK)
@DisplayName("kubectl plugin")
class ConnectAndReportTest {
    @TempDir
    private Path folder;

    @Test
    @DisplayName("connect: the curl command that it shows works, and no process has the password in its arguments")
    void connect(SharedCluster shared) throws Exception {
        Cluster cluster = shared.green();
        Process connect = start(cluster, "connect", cluster.name(), "--port=0");
        BufferedReader output = connect.inputReader(StandardCharsets.UTF_8);
        String password = value(cluster, cluster.name() + "-elastic-user", "password");
        try {
            String curl = output.lines()
                    .filter(line -> line.startsWith("  curl "))
                    .findFirst()
                    .orElseThrow();
            assertThat(arguments()).anyMatch(a -> a.contains("port-forward")).noneMatch(a -> a.contains(password));

            Process request = new ProcessBuilder("sh", "-c", curl.strip() + " --silent --show-error --fail")
                    .redirectErrorStream(true)
                    .start();
            assertThat(new String(request.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("\"status\" : \"green\"");
        } finally {
            connect.descendants().forEach(ProcessHandle::destroy);
        }
        assertThat(output.lines()).isNotEmpty().noneMatch(line -> line.contains(password));
        connect.waitFor();
        assertThat(folder).as("the files with the password").isEmptyDirectory();
    }

    @Test
    @DisplayName("report: it contains the logs of the nodes and of the operator, and no value of a Secret")
    void report(SharedCluster shared, Operator operator) throws Exception {
        Cluster cluster = shared.green();
        // While another test restarts the operator, no lease names its version.
        operator.exclusively(() -> assertDoesNotThrow(() -> writeReport(cluster)));

        Map<String, String> files = PluginReport.in(folder);
        assertThat(files.keySet()).contains("resources.yaml", "objects.yaml", "events.txt", "secrets.txt");
        cluster.pods()
                .forEach(pod -> assertThat(files.get("logs/" + pod.getMetadata().getName() + ".log"))
                        .contains("/elasticsearch] "));
        assertThat(files.keySet()).anyMatch(name -> name.matches("operator/shardwright-system/.*[.]log"));
        assertThat(files.get("operator/shardwright-system/version.txt"))
                .containsPattern("Shardwright \\S+, commit \\w+");
        String all = String.join("\n", files.values());
        assertThat(secretValues(cluster)).hasSizeGreaterThan(5).noneMatch(all::contains);
    }

    private void writeReport(Cluster cluster) throws IOException, InterruptedException {
        Process report = start(cluster, "report", cluster.name());
        String output = new String(report.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(report.waitFor()).as(output).isZero();
    }

    private Process start(Cluster cluster, String... arguments) throws IOException {
        List<String> command = Stream.concat(
                        Stream.of(
                                BuiltPlugin.program().toString(),
                                "--namespace=" + cluster.namespace().name()),
                        Stream.of(arguments))
                .toList();
        ProcessBuilder process =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        process.environment().put("TMPDIR", folder.toString());
        return process.start();
    }

    private static List<String> arguments() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .toList();
    }

    private static String value(Cluster cluster, String secret, String key) {
        return decode(cluster.namespace()
                .client()
                .secrets()
                .inNamespace(cluster.namespace().name())
                .withName(secret)
                .require()
                .getData()
                .get(key));
    }

    /** Passwords, hashes and private keys: each value in base64, and each of its lines as plain text. */
    private static List<String> secretValues(Cluster cluster) {
        return cluster
                .namespace()
                .client()
                .secrets()
                .inNamespace(cluster.namespace().name())
                .list()
                .getItems()
                .stream()
                .map(Secret::getData)
                .filter(data -> data != null)
                .flatMap(data -> data.entrySet().stream())
                .filter(entry -> entry.getKey().matches("password|users|.*[.]key"))
                .flatMap(entry -> Stream.concat(
                        Stream.of(entry.getValue()),
                        decode(entry.getValue()).lines().filter(line -> !line.startsWith("-----"))))
                .filter(value -> value.length() >= 12)
                .toList();
    }

    private static String decode(String value) {
        return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
    }
}
