package dev.shardwright.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.compatibility.LastRelease;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.SharedCluster;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.run.Disturbance;
import dev.shardwright.e2e.harness.run.Figures;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Upgrades the operator from the program of the last release to this one, and then to one that generates different pods. */
@EndToEnd
@Disturbs(Disturbance.OPERATOR)
@Isolated("builds the last release, and replaces the operator")
@DisplayName("Operator upgraded")
@Tag("full")
class OperatorUpgradeTest {
    private static final String NEW_LINE = "# a line that the newer operator has";
    private static final String NEW_IMAGE = "ghcr.io/shardwright/shardwright:newer";
    private static final String[] SCRIPTS = {"prepare.sh", "ready.sh"};
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(45);

    @Test
    @DisplayName("the last release replaced by this build, and then by one with changed scripts: 0 pod restarts")
    void scriptsChanged(
            TestNamespaces namespaces,
            Operator operator,
            LocalKubernetes local,
            SharedCluster shared,
            Figures figures,
            @TempDir Path folder)
            throws IOException {
        local.require();
        operator.awaitReady();
        local.load(newer(folder), NEW_IMAGE);
        String released = local.loadRelease(LastRelease.RECORDED.release());
        // An earlier operator need not understand what this one has stored.
        shared.discard();
        String image = operator.image();
        try {
            operator.use(released);
            upgrade(namespaces.open("new-build"), operator, image, figures);
        } finally {
            operator.use(image);
        }
    }

    private static void upgrade(TestNamespace namespace, Operator operator, String image, Figures figures) {
        Cluster cluster = namespace.apply(ClusterManifest.load("small")).awaitGreen();
        Map<String, Long> generations = generations(cluster);
        Runnable nothingChanges = () -> Waiting.during(
                "nothing of the old cluster changes",
                STABLE_PERIOD,
                cluster::progress,
                () -> cluster.isSettled() && generations(cluster).equals(generations));

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            operator.use(image).exclusively(nothingChanges);
            operator.use(NEW_IMAGE);
            // Check that the new operator runs: a new cluster gets the new scripts. Its node does not have to start.
            namespace.apply(ClusterManifest.load("single").onHost("node", "nowhere"));
            Waiting.until(
                    "a new cluster with the new scripts",
                    STABLE_PERIOD,
                    () -> "",
                    () -> hasNewScripts(namespace, "single"));
            nothingChanges.run();

            assertThat(hasNewScripts(namespace, "small"))
                    .as("the old cluster has new scripts")
                    .isFalse();
            monitor.finishAndVerify(figures, "operator-upgraded")
                    .neverRed()
                    .neverRestarted(pod -> pod.startsWith("small-"));
        }
    }

    private static Map<String, Long> generations(Cluster cluster) {
        return cluster.statefulSets().stream()
                .collect(Collectors.toMap(
                        s -> s.getMetadata().getName(), s -> s.getMetadata().getGeneration()));
    }

    /** The operator's jar with one more line in each script that runs in pods. */
    private static Path newer(Path folder) throws IOException {
        Path jar = folder.resolve("newer-runner.jar");
        Files.copy(LocalKubernetes.operatorJar(), jar, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            for (String script : SCRIPTS) {
                Files.writeString(
                        inside.getPath("dev", "shardwright", "pod", script),
                        NEW_LINE + "\n",
                        StandardOpenOption.APPEND);
            }
        }
        return jar;
    }

    /** Whether a pod template of the cluster contains the new line. */
    private static boolean hasNewScripts(TestNamespace namespace, String cluster) {
        return namespace.client().apps().statefulSets().inNamespace(namespace.name()).list().getItems().stream()
                .filter(s -> s.getMetadata().getName().startsWith(cluster + "-"))
                .map(s -> s.getSpec().getTemplate().getMetadata().getAnnotations())
                .anyMatch(files -> files.toString().contains(NEW_LINE));
    }
}
