package dev.shardwright.apiserver.install;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.argocd.ArgoCd;
import dev.shardwright.fakes.ExecutableFile;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real Argo CD syncs our manifests and samples from Git. {@code dev/argocd/test} runs it. */
@Execution(ExecutionMode.SAME_THREAD)
@EnabledIfSystemProperty(named = "argocd.home", matches = ".+", disabledReason = "needs Argo CD: run dev/argocd/test")
class ArgoCdSyncTest extends OperatorTest {
    private static final String SERVER_SIDE = "argocd.argoproj.io/compare-options: ServerSideDiff=true";

    @TempDir
    private Path folder;

    private Path repository;

    @ParameterizedTest
    @ValueSource(strings = {"annotation", "label"})
    @DisplayName("with the real Argo CD, everything stays Synced and no volume is lost")
    void allIsSyncedAndNoVolumeIsLost(String tracking) throws Exception {
        createRepository();
        String kubeconfig = server.command(Path.of("x")).environment().get("KUBECONFIG");
        try (ArgoCd argo = new ArgoCd(
                server.client(), kubeconfig, KubeBinaries.folder(), server.newNamespace(), folder, tracking)) {
            argo.startKubernetesControllers();
            // One run installs with kustomize, the other with Helm. Both install the same objects.
            String operator = tracking.equals("label") ? "deploy/chart" : "deploy/manifests";
            argo.create("shardwright", repository, operator, "shardwright-system", "");
            argo.create("samples", repository, "samples", server.newNamespace(), "");
            argo.create("one", repository, "one", namespace, "");
            argo.create("two", repository, "two", namespace, SERVER_SIDE);
            List<String> applications = List.of("shardwright", "samples", "one", "two");
            ArgoCd.patiently().untilAsserted(() -> assertThat(applications).allSatisfy(name -> {
                assertThat(argo.status(name, "operationState", "phase")).isEqualTo("Succeeded");
                assertThat(argo.status(name, "sync", "status")).isEqualTo("Synced");
            }));

            ArgoCd.patiently()
                    .until(() -> claims("one").size() == 3 && claims("two").size() == 3);
            assertThat(applications)
                    .allSatisfy(name -> assertThat(argo.refreshed(name)).isEqualTo("Synced"));
            assertThat(live("one").getMetadata().getGeneration()).isEqualTo(1);

            // Without the health script, Argo CD reports all our kinds as healthy. No scheduler runs here.
            assertThat(argo.status("one", "health", "status")).isEqualTo("Healthy");
            argo.apply("-n", argo.namespace, "-f", "deploy/argocd/argocd-cm.yaml");
            ArgoCd.patiently()
                    .until(() -> argo.status("one", "health", "status").equals("Degraded"));

            // Control case: Argo CD deletes a volume claim that it tracks.
            keepClaim("control", Map.of("app.kubernetes.io/instance", "two"));
            Set<String> kept =
                    Stream.of("one", "two").flatMap(c -> claims(c).stream()).collect(toSet());
            argo.application("one").delete();
            Files.delete(repository.resolve("two/cluster.yaml"));
            Files.delete(repository.resolve("two/backups.yaml"));
            git("add", "-A");
            git("commit", "-qm", "without the cluster");
            argo.refreshed("two");
            ArgoCd.patiently().until(() -> argo.application("one").get() == null && live("one") == null);
            ArgoCd.patiently()
                    .until(() -> live("two") == null && argo.refreshed("two").equals("Synced"));
            ArgoCd.patiently().until(() -> statefulSet("one-all") == null && statefulSet("two-all") == null);
            ArgoCd.patiently().until(() -> claims("").contains("control") == tracking.equals("annotation"));
            argo.refreshed("two");
            assertThat(claims("")).containsAll(kept);
        }
    }

    /** The names of a cluster's volume claims that are not being deleted. An empty name selects all claims. */
    private Set<String> claims(String cluster) {
        return client.persistentVolumeClaims().inNamespace(namespace).list().getItems().stream()
                .filter(claim -> claim.getMetadata().getDeletionTimestamp() == null)
                .map((PersistentVolumeClaim claim) -> claim.getMetadata().getName())
                .filter(name -> cluster.isEmpty() || name.startsWith("data-" + cluster + "-"))
                .collect(toSet());
    }

    /** The manifests, the samples, and the sample for Argo CD under two names. */
    private void createRepository() throws Exception {
        repository = Files.createDirectories(folder.resolve("repository"));
        run("cp", "-r", Path.of("deploy").toAbsolutePath().toString(), ".");
        Files.createDirectories(repository.resolve("samples"));
        try (Stream<Path> samples = SamplesTest.samples()) {
            for (Path sample : samples.toList()) {
                // Skips a sample whose Secret name another sample also uses, and one that has its own namespace.
                if (!Set.of("amazon-opensearch-source.yaml", "restricted.yaml")
                        .contains(sample.getFileName().toString())) {
                    Files.copy(sample, repository.resolve("samples").resolve(sample.getFileName()));
                }
            }
        }
        for (String name : List.of("one", "two")) {
            Path target = Files.createDirectories(repository.resolve(name));
            for (String file : List.of("cluster.yaml", "backups.yaml")) {
                Files.writeString(
                        target.resolve(file),
                        Files.readString(Path.of("samples/argocd/search", file))
                                .replace("search", name)
                                .replace("name: backups", "name: backups-" + name)
                                .replace("name: nightly", "name: nightly-" + name)
                                .replace("Prune=false", "Validate=true"));
            }
            Files.writeString(
                    target.resolve("other.yaml"),
                    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other-" + name + "}\n");
        }
        ExecutableFile.write(folder.resolve("kustomize"), """
                #!/bin/sh
                # Argo CD calls kustomize, and kubectl contains it.
                [ "$1" = version ] && echo v5.7.1 && exit
                shift
                exec kubectl kustomize "$@"
                """);
        Files.createSymbolicLink(folder.resolve("helm"), KubeBinaries.versioned("helm-v3"));
        git("init", "-q", "-b", "main");
        git("config", "user.email", "test@example.org");
        git("config", "user.name", "Test");
        git("add", "-A");
        git("commit", "-qm", "all");
    }

    private void git(String... arguments) throws Exception {
        run(Stream.concat(Stream.of("git"), Stream.of(arguments)).toArray(String[]::new));
    }

    private void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(repository.toFile())
                .inheritIO()
                .start();
        assertThat(process.waitFor()).isZero();
    }
}
