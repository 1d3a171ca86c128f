package dev.shardwright.bench.sections;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.Pairs;
import dev.shardwright.bench.Section;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares {@code kubectl shardwright status NAME} with one {@code kubectl get}. It needs an API server, and the result of make plugin. */
public final class StatusSection implements Section {
    private static final int PAIRS = 9;
    private static final double TIMES_GET = 15;
    private static final Path PLUGIN = Path.of("target/plugin").toAbsolutePath();
    private static final Path CACHES = Path.of("target/bench-cache").toAbsolutePath();

    private static final String CLUSTER = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata: {name: search}
            spec:
              version: %s
              nodePools:
                - {name: master, replicas: 1, roles: [master], storage: {size: 1Gi}}
                - {name: data, replicas: %d, roles: [data], storage: {size: 1Gi}}
            status:
              observedGeneration: 1
              verdict: {state: Working, cause: nodes restart}
              work: [{message: nodes restart, percent: 0}]
              recoveryPoint: {repository: backups, outcome: Restores, snapshot: nightly, startedAt: "2026-01-01T00:00:00Z"}
              plan:
            %s
            """;

    private static final String NODE =
            "  - {node: search-%d, intent: Restart, state: Member, roles: [data], restarts: 0,"
                    + " diskPercent: 40, blockedBy: MaxUnavailable, message: another node restarts}";

    @Override
    public String name() {
        return "status";
    }

    @Override
    public String title() {
        return "`kubectl shardwright status NAME`";
    }

    @Override
    public String programs() {
        return "the archive of the plugin";
    }

    @Override
    public List<Line> measure() {
        List<Line> lines = new ArrayList<>();
        for (int nodes : List.of(3, 100)) {
            String namespace = namespaceWithCluster(nodes);
            String[] status = {"shardwright", "status", "search", "-n", namespace};
            String lastNode = "search-" + nodes + " ";
            // The first run fills the caches of kubectl and of the plugin.
            seconds(lastNode, status);
            awaitCache();
            lines.addAll(Pairs.measure(
                            PAIRS,
                            () -> seconds(lastNode, status),
                            () -> seconds("Working", "get", "esc", "search", "-n", namespace))
                    .lines(nodes + "-", nodes + " simulated nodes", "`kubectl get esc NAME`", TIMES_GET));
        }
        lines.add(Line.of("archive", "size of the archive", archiveMegabytes(), "MB"));
        return lines;
    }

    /** Java before 25 creates none. */
    private static void awaitCache() {
        if (Runtime.version().feature() >= 25) {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> Files.exists(CACHES.resolve("shardwright/plugin/"
                            + Files.readString(PLUGIN.resolve("training/build-id"))
                                    .strip() + ".aot")));
        }
    }

    private static double archiveMegabytes() {
        try (Stream<Path> archives = Files.list(Path.of("target/archives"))) {
            return Files.size(archives.filter(file -> file.toString().contains("linux"))
                            .findFirst()
                            .orElseThrow())
                    / 1e6;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String namespaceWithCluster(int nodes) {
        String plan = IntStream.rangeClosed(1, nodes).mapToObj(NODE::formatted).collect(Collectors.joining("\n"));
        ElasticCluster cluster =
                Serialization.unmarshal(CLUSTER.formatted(AVAILABLE.newest(), nodes - 1, plan), ElasticCluster.class);
        ApiServer server = ApiServer.shared();
        String namespace = server.newNamespace();
        server.client().resource(cluster).inNamespace(namespace).create();
        server.client().resource(cluster).inNamespace(namespace).patchStatus();
        return namespace;
    }

    private static double seconds(String expected, String... arguments) {
        // The folder is first in PATH, so this is the plugin of the archive.
        ProcessBuilder command = ApiServer.shared().pluginCommand(PLUGIN, arguments);
        command.environment().put("XDG_CACHE_HOME", CACHES.toString());
        long start = System.nanoTime();
        Kubectl result = Kubectl.run(command);
        double seconds = (System.nanoTime() - start) / 1e9;
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).contains(expected);
        return seconds;
    }
}
