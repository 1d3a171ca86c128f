package dev.shardwright.e2e.restore;

import static dev.shardwright.e2e.restore.Shop.NAME;
import static dev.shardwright.e2e.restore.Shop.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.argocd.ArgoCd;
import dev.shardwright.e2e.harness.ClusterChart;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Helm;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.run.Figures;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The real Argo CD runs the chart for clusters at two sites. {@code dev/argocd/test recovery} runs it. */
@EndToEnd
@Tag("full")
@EnabledIfSystemProperty(
        named = "argocd.home",
        matches = ".+",
        disabledReason = "needs Argo CD: run dev/argocd/test recovery")
@DisplayName("Recovery with Argo CD")
class ArgoCdRecoveryTest {
    private static final int ORDERS = 1000;

    @TempDir
    private Path folder;

    private Path git;
    private ArgoCd argo;
    private Shop first;
    private Shop second;

    @Test
    @DisplayName("a lost cluster comes back with no command, and its standby is promoted from Git")
    void comesBackAndFailsOver(TestNamespaces namespaces, Operator operator, Figures figures) throws IOException {
        operator.awaitReady();
        S3Server storage = S3Server.minio(namespaces.open("bucket")).bucket("backups");
        first = new Shop(namespaces.open("first"), storage, 1);
        second = new Shop(namespaces.open("second"), storage, 1);
        createRepository(storage);
        Files.createSymbolicLink(folder.resolve("helm"), Helm.program());
        try (ArgoCd started = new ArgoCd(
                first.namespace().client(),
                System.getenv("KUBECONFIG"),
                Path.of(Command.run("dev/cluster", "bin")),
                namespaces.open("argocd").name(),
                folder,
                "annotation")) {
            argo = started;
            argo.apply("-n", argo.namespace, "-f", "deploy/argocd/argocd-cm.yaml");
            startFirstSite();
            loseItsNamespace(figures);
            startStandby();
            String writer = first.cluster().uuid();
            removeFirstSite();
            promote(writer);
        }
    }

    private void startFirstSite() {
        argo.create("application", git, "application", first.namespace().name(), "");
        setFinalizers("application", "null");
        createSite("first", first);
        awaitServing("first", first);
        assertThat(first.recovery()).startsWith("StartedEmpty");
        first.fill(ORDERS);
        Waiting.until("the application", SOON, first::recovery, () -> clicks(first) > 0);
    }

    private void loseItsNamespace(Figures figures) {
        long clicks = clicks(first);
        ClusterChart.backUp(first.namespace());
        String lost = first.cluster().uuid();
        Instant start = Instant.now();

        first.namespace()
                .client()
                .namespaces()
                .withName(first.namespace().name())
                .delete();

        Waiting.until("a new cluster", SOON, first::recovery, () -> first.cluster()
                .status()
                .map(ElasticClusterStatus::clusterUUID)
                .filter(uuid -> !uuid.equals(lost))
                .isPresent());
        first.cluster().await("Ready", "True", SOON);
        figures.record(
                "recovery-seconds", Duration.between(start, Instant.now()).toSeconds());
        awaitServing("first", first);
        assertThat(first.recovery()).startsWith("Restored").contains("as expected");
        first.assertHas(ORDERS);
        assertThat(clicks(first)).isGreaterThanOrEqualTo(clicks);
    }

    private void startStandby() {
        ClusterChart.backUp(first.namespace());
        second.namespace().apply(second.minio().keys().credentials("keys"));
        createSite("second", second);

        Waiting.until("the data of the standby", SOON, second::recovery, () -> second.cluster()
                .status()
                .map(ElasticClusterStatus::recovery)
                .map(RecoveryStatus::standby)
                .map(StandbyStatus::snapshot)
                .isPresent());
        awaitHealth("second", "Healthy");
        assertThat(second.cluster().endpoints()).isEmpty();
    }

    /** Deleting its Application ends the login, and keeps the cluster with its backups. */
    private void removeFirstSite() {
        argo.application("application").delete();
        setFinalizers("first", "[\"resources-finalizer.argocd.argoproj.io\"]");
        argo.application("first").delete();
        ArgoCd.patiently().until(() -> argo.application("first").get() == null);

        assertThat(first.resources().all(ElasticUser.class)).isEmpty();
        assertThat(first.resources().all(SnapshotRepository.class)).hasSize(1);
        assertThat(first.cluster().resource().require().isMarkedForDeletion()).isFalse();
        first.namespace().close();
    }

    private void promote(String writer) throws IOException {
        commit("second.yaml", "");
        argo.refreshed("second");
        second.cluster().await("Ready", "True", SOON);
        second.assertHas(ORDERS);
        second.resources().await(SnapshotRepository.class, NAME, "Ready", "False", "SecondWriter", SOON);
        awaitHealth("second", "Degraded");

        commit("second.yaml", "repository: {succeeds: '" + writer + "'}");
        argo.refreshed("second");
        awaitServing("second", second);
        ClusterChart.backUp(second.namespace());
    }

    private void createSite(String name, Shop site) {
        argo.createFromChart(name, git, "chart", site.namespace().name(), "/values.yaml", "/" + name + ".yaml");
        // If the test fails, no Argo CD is left to remove it.
        setFinalizers(name, "null");
    }

    private void setFinalizers(String application, String json) {
        argo.application(application)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": " + json + "}}");
    }

    private void awaitServing(String application, Shop site) {
        site.cluster().await("Ready", "True", SOON);
        site.resources().await(SnapshotRepository.class, NAME, "Ready", "True", "Verified", SOON);
        site.resources().await(ElasticUser.class, NAME + "-app", "Ready", "True", "Available", SOON);
        awaitHealth(application, "Healthy");
    }

    private void awaitHealth(String application, String health) {
        Waiting.until(
                application + " " + health,
                SOON,
                () -> argo.status(application, "resources") + argo.status(application, "conditions"),
                () -> argo.status(application, "health", "status").equals(health)
                        && argo.status(application, "sync", "status").equals("Synced"));
    }

    private static long clicks(Shop site) {
        return site.cluster().elastic().count("click*");
    }

    /** The application does not wait for the cluster, so only the operator keeps it from writing too early. */
    private void createRepository(S3Server storage) throws IOException {
        git = folder.resolve("repository");
        Path application = Files.createDirectories(git.resolve("application"));
        Files.writeString(application.resolve("pod.yaml"), first.application().replace("Never", "Always"));
        Files.writeString(
                application.resolve("keys.yaml"),
                Serialization.asYaml(storage.keys().credentials("keys")));
        Command.run("cp", "-r", ClusterChart.FOLDER.toString(), git + "/chart");
        Files.writeString(git.resolve("values.yaml"), ClusterChart.values(storage));
        Files.writeString(git.resolve("first.yaml"), "");
        Command.run("git", "-C", git.toString(), "init", "-qb", "main");
        commit("second.yaml", "cluster: {restoreFrom: {follow: true}}");
    }

    private void commit(String file, String text) throws IOException {
        Files.writeString(git.resolve(file), text);
        Command.run(
                "bash",
                "-c",
                "cd \"$0\" && git add . && git -c user.name=test -c user.email=test@example.org commit -qm shop",
                git.toString());
    }
}
