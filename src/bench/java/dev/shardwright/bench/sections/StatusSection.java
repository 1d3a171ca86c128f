package dev.shardwright.bench.sections;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.apiserver.plugin.ScriptedOperator;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.Pairs;
import dev.shardwright.bench.Section;
import dev.shardwright.bench.simulated.ForwardedNodes;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares commands of the plugin with one {@code kubectl get}. It needs an API server, and the result of make plugin. Elasticsearch and
 * the operator are simulated and answer at once, so the times are those of the plugin and of its calls of kubectl.
 */
public final class StatusSection implements Section {
    private static final int PAIRS = 7;
    private static final double TIMES_GET = 15;
    private static final String BASELINE = "`kubectl get esc NAME`";
    private static final Path PLUGIN = Path.of("target/plugin").toAbsolutePath();
    private static final Path CACHES = Path.of("target/bench-cache").toAbsolutePath();

    private static final String CLUSTER = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata: {name: search}
            spec:
              version: %s
              http: {tls: {disabled: true}}
              nodePools:
                - {name: master, replicas: 1, roles: [master], storage: {size: 1Gi}}
                - {name: data, replicas: %d, roles: [data], storage: {size: 1Gi}}
            status:
              observedGeneration: 1
              conditions: [{type: Bootstrapped, status: "True", reason: Formed, message: formed, lastTransitionTime: "2026-01-01T00:00:00Z"}]
              verdict: {state: Working, cause: nodes restart}
              work: [{message: nodes restart, percent: 0}]
              recoveryPoint: {repository: backups, outcome: Restores, snapshot: nightly, startedAt: "2026-01-01T00:00:00Z"}
              plan:
            %s
            """;

    private static final String OTHER_OBJECTS = """
            apiVersion: v1
            kind: Secret
            metadata: {name: search-elastic-user}
            stringData: {password: simulated}
            ---
            apiVersion: shardwright.dev/v1alpha1
            kind: SnapshotRepository
            metadata: {name: backups}
            spec: {clusterRef: {name: search}, fs: {location: /backups}}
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
        return "Commands of `kubectl shardwright`";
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
            String checked = "snapshot: nightly\n" + ScriptedOperator.ended(true, "DryRun", "possible");
            try (ForwardedNodes elasticsearch = new ForwardedNodes(nodes);
                    ScriptedOperator<Restore> operator =
                            new ScriptedOperator<>(Restore.class, namespace, restore -> checked)) {
                String what = ", " + nodes + " simulated nodes";
                Optional<Path> forward = Optional.of(elasticsearch.folderOfKubectl());
                lines.addAll(pairs(namespace, Optional.empty(), "search-" + nodes + " ", "status", "search")
                        .lines(nodes + "-", "`status NAME`" + what, BASELINE, TIMES_GET));
                lines.addAll(pairs(namespace, forward, "The heap is nearly full", "why", "search")
                        .lines(nodes + "-why-", "`why NAME`" + what, BASELINE));
                lines.addAll(pairs(namespace, forward, "search-" + nodes, "es", "search", "GET", "/_nodes/stats/jvm")
                        .lines(nodes + "-es-", "`es NAME GET PATH`" + what, BASELINE));
                lines.addAll(pairs(
                                namespace,
                                Optional.empty(),
                                "The restore is possible",
                                "restore",
                                "search",
                                "orders",
                                "--dry-run")
                        .lines(nodes + "-restore-", "`restore NAME INDEX --dry-run`" + what, BASELINE));
                assertThat(operator.count()).isEqualTo(PAIRS + 1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        lines.add(Line.of("archive", "size of the archive", archiveMegabytes(), "MB"));
        return lines;
    }

    /** @param forward the folder of a kubectl that forwards a port without a pod */
    private static Pairs pairs(String namespace, Optional<Path> forward, String expected, String... words) {
        // The folder is first in PATH, so this is the plugin of the archive.
        ProcessBuilder plugin = ApiServer.shared().pluginCommand(PLUGIN, "shardwright", "-n", namespace);
        plugin.command().addAll(2, List.of(words));
        plugin.environment().put("XDG_CACHE_HOME", CACHES.toString());
        forward.ifPresent(
                folder -> plugin.environment().merge("PATH", folder.toString(), (rest, own) -> own + ":" + rest));
        ProcessBuilder get = ApiServer.shared().pluginCommand(PLUGIN, "get", "esc", "search", "-n", namespace);
        // The first run fills the caches of kubectl and of the plugin.
        seconds(plugin, expected);
        awaitCache();
        return Pairs.measure(PAIRS, () -> seconds(plugin, expected), () -> seconds(get, "Working"));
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
        server.client().resourceList(OTHER_OBJECTS).inNamespace(namespace).create();
        return namespace;
    }

    private static double seconds(ProcessBuilder command, String expected) {
        long start = System.nanoTime();
        Kubectl result = Kubectl.run(command);
        double seconds = (System.nanoTime() - start) / 1e9;
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).contains(expected);
        return seconds;
    }
}
