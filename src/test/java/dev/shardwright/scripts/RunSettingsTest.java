package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.KibanaResource;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.TestPlugin;
import dev.shardwright.e2e.harness.run.Disturbance;
import dev.shardwright.e2e.harness.versions.NeedsModules;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** What the environment of a run lets the harness do. Each case runs in its own process, and has no Kubernetes. */
class RunSettingsTest {
    @TempDir
    private Path work;

    private ScriptRunner runner;

    @BeforeEach
    void standIns() throws Exception {
        runner = new ScriptRunner(work).set("E2E_ELASTICSEARCH_IMAGE", "official");
        runner.script("dev/images/build", "exit 1");
    }

    @Test
    void withOfficialImagesNothingIsLoadedAndTestsOfThePluginAreSkipped() throws Exception {
        runner.set("KUBECONFIG", work + "/kind/kubeconfig");

        assertThat(results())
                .contains(
                        "| passed | Cases | images() |",
                        "| skipped | Cases | plugin() | needs a slow node, which only the test plugin has |",
                        "| passed | Cases | ilm() |",
                        "| passed | Cases | machineLearning() |",
                        "| passed | Cases | hosts() |",
                        "| passed | Cases | both() |");
    }

    @Test
    void withTestImagesTestsOfElasticsModulesAreSkipped() throws Exception {
        runner.set("E2E_ELASTICSEARCH_IMAGE", "");

        assertThat(results())
                .contains(
                        "| skipped | Cases | ilm() | needs Elastic's x-pack-ilm, which the image of this run lacks |",
                        "| passed | Cases | plugin() |");
    }

    @Test
    void withAReadyMadeImageItsModulesDecide() throws Exception {
        runner.set("E2E_ELASTICSEARCH_IMAGE", "modules").set("ELASTICSEARCH_VERSIONS", "8.15.1");
        runner.program("kubectl", "[ $2 != logs ] || printf 'x-pack-core\\nx-pack-ilm\\n'");

        assertThat(results())
                .contains(
                        "| passed | Cases | ilm() |",
                        "| skipped | Cases | machineLearning() | needs Elastic's x-pack-ml, which the image",
                        "| skipped | Cases | images() | needs another version than that of the ready-made image |",
                        "| skipped | Cases | plugin() |");
    }

    @Test
    void onAnotherKubernetesNothingIsDisturbedByDefault() throws Exception {
        assertThat(results())
                .contains(
                        "| skipped | Cases | hosts() | touches hosts, which needs HOSTS=yes |",
                        "| skipped | Cases | both() | restarts or changes the operator");
    }

    @Test
    void allowingHostsDoesNotAllowTheOperator() throws Exception {
        runner.set("E2E_DISTURB", "hosts");

        assertThat(results()).contains("| passed | Cases | hosts() |", "| skipped | Cases | both() |");
    }

    private String results() throws Exception {
        Path page = Files.createFile(work.resolve("results.md"));
        runner.set("E2E_RESULTS", page.toString())
                .set("CLASSPATH", System.getProperty("java.class.path"))
                .run(
                        "/bin/sh",
                        "-c",
                        "cd \"$0\" && exec \"$1\"/bin/java -XX:TieredStopAtLevel=1 \"$2\"",
                        work.toString(),
                        System.getProperty("java.home"),
                        Cases.class.getName());
        return Files.readString(page);
    }

    /** Maven does not run nested classes by itself. The page shows whether each method ran to its end. */
    static class Cases {
        public static void main(String[] arguments) {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(selectClass(Cases.class))
                            .build());
        }

        @Test
        void images() {
            LocalKubernetes.provideElasticsearch("8.19.21");
            LocalKubernetes.provide("redis");
            KibanaResource.provideImages("9.5.3");
        }

        @Test
        void plugin() {
            TestPlugin.requireFor("a slow node");
        }

        @Test
        @NeedsModules("x-pack-ilm")
        void ilm() {}

        @Test
        @NeedsModules({"x-pack-ilm", "x-pack-ml"})
        void machineLearning() {}

        @Test
        @Disturbs(Disturbance.HOSTS)
        void hosts() {}

        @Test
        @Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
        void both() {}
    }
}
