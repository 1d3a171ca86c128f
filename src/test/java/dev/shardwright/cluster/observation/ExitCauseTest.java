package dev.shardwright.cluster.observation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.observation.watches.CacheTrimmer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The files in exits/ are from real servers. A termination-log is what the appender of prepare.sh writes. An output has the last
 * 2,048 bytes of the container's output, which Kubernetes reports if there is no such log: before logging is set up, and in pods
 * of an earlier release with their own log4j2.properties.
 */
class ExitCauseTest {
    static final List<String> VERSIONS = List.of("7.17.29", "8.19.21", "9.5.3");

    private static final String LOGS = "kubectl logs es-data-0 -c elasticsearch --previous -n ns";

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void allUnknownSettingsAreNamed(String version) throws IOException {
        assertThat(message(1, real(version, "unknown-settings.termination-log")))
                .startsWith("unknown setting [no.such.setting]; unknown setting [search.max_bucket] (did you mean"
                        + " [search.max_buckets]?). ")
                .contains(". Correct or remove it in spec.config or nodePools[].config")
                .doesNotContain("please check");
    }

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void innermostCauseComesWithItsSetting(String version) throws IOException {
        assertThat(message(1, real(version, "bad-value.termination-log")))
                .isEqualTo("Failed to parse value [many] for setting [thread_pool.write.queue_size]: For input string:"
                        + " \"many\". Correct it in spec.config or nodePools[].config");
    }

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void indexSettingIsNamedWithItsPlace(String version) throws IOException {
        assertThat(message(1, real(version, "index-setting.termination-log")))
                .startsWith("a node does not accept index level settings: index.number_of_replicas. Remove them")
                .contains("index template");
    }

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void bootstrapCheckIsNamed(String version) throws IOException {
        for (String file : List.of("bootstrap-check.termination-log", "bootstrap-check-plain.output")) {
            assertThat(message(78, real(version, file)))
                    .startsWith("a bootstrap check failed: memory locking requested for elasticsearch process but"
                            + " memory is not locked. Remove bootstrap.memory_lock");
        }
    }

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void errorsBeforeLoggingIsSetUpAreNamed(String version) throws IOException {
        assertThat(message(70, real(version, "placeholder.output")))
                .contains("Could not resolve placeholder 'RACK'. Set this variable");
        assertThat(message(70, real(version, "java-option.output")))
                .startsWith("Java does not start: Unrecognized VM option 'UseFastGC'. Correct ES_JAVA_OPTS");
        assertThat(message(1, real(version, "logging.output")))
                .startsWith("log4j2.properties is not valid: No type attribute provided for Appender console. Correct");
    }

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void heapIsNamedWithItsSize(String version) throws IOException {
        assertThat(message(3, real(version, "heap.output")))
                .isEqualTo("Elasticsearch ran out of Java heap (48Mi). Increase nodePools[].heap and the memory limit");
    }

    @Test
    void errorThatTheNodeSurvivedDoesNotHideTheHeap() {
        assertThat(message(3, "uncaught exception in thread [a]\njava.lang.IllegalStateException: long ago\n"))
                .startsWith("Elasticsearch ran out of Java heap");
    }

    @Test
    void otherMemoryOfJavaIsNotCalledHeap() {
        assertThat(message(3, "Terminating due to java.lang.OutOfMemoryError: Metaspace\n"))
                .startsWith("Terminating due to java.lang.OutOfMemoryError: Metaspace. ");
    }

    @Test
    void fileComesWithItsProblem() throws IOException {
        assertThat(message(1, real("7.17.29", "repository.termination-log")))
                .startsWith("Unable to access 'path.repo' (/mnt/backups) (permission denied). Mount it");
    }

    /** What is left of the output depends on the length of the stack trace. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "7.17.29 | unknown-settings-plain | unknown setting [no.such.setting]",
                "8.19.21 | unknown-settings-plain | unknown setting [",
                "9.5.3   | unknown-settings-plain | unknown setting [no.such.setting]",
                "7.17.29 | bad-value-json         | Failed to parse value [many] for setting [thread_pool.write.queue_size]",
                "8.19.21 | bad-value-json         | For input string: \"many\"",
                "9.5.3   | bad-value-json         | For input string: \"many\"",
                "7.17.29 | index-setting-json     | a node does not accept index level settings: index.number_of_replicas",
                "8.19.21 | index-setting-json     | a node does not accept index level settings: index.number_of_replicas",
                "9.5.3   | index-setting-json     | a node does not accept index level settings: index.number_of_replicas"
            })
    void ownLoggingInAPodOfAnEarlierRelease(String version, String file, String beginning) throws IOException {
        assertThat(message(1, real(version, file + ".output"))).startsWith(beginning);
    }

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void noPartOfAnOutputShowsFrames(String version) throws IOException {
        for (String file : List.of("unknown-settings-plain", "bad-value-json", "index-setting-json", "placeholder")) {
            String output = real(version, file + ".output");
            for (int start = 0; start < output.length() - 300; start += 7) {
                assertThat(message(1, output.substring(start)))
                        .as("%s from %d", file, start)
                        .doesNotContain(".java:", ".jar", "(Unknown Source)", "\\n");
            }
        }
    }

    @Test
    void outputWithOnlyFramesLeadsToTheLog() {
        assertThat(message(1, "ode.java:331)\n\tat org.elasticsearch.node.Node.<init>(Node.java:191)\n\t... 11 more\n"))
                .isEqualTo(
                        "Elasticsearch ended with exit code 1, and the end of its log does not say why. To see its log: "
                                + LOGS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fatal exception while booting Elasticsearch: unknown setting [a.b]",
                "Exception: unknown setting [a.b]\\nuncaught exception in thread [main]: java.lang.IllegalArgumentException: unknown setting [a.b]"
            })
    void terminationLogOfAnEarlierRelease(String log) {
        assertThat(message(1, log.replace("\\n", "\n"))).startsWith("unknown setting [a.b]. Correct or remove it");
    }

    @Test
    void longErrorKeepsBothEnds() {
        assertThat(message(1, "java.lang.IllegalStateException: index [logs] " + "x ".repeat(900) + "is too old"))
                .startsWith("index [logs] x")
                .endsWith("is too old. The container ended with exit code 1. To see its log: " + LOGS);
    }

    @Test
    void signalIsNotBlamedOnAnEarlierError() {
        assertThat(message(143, "java.lang.IllegalStateException: long ago"))
                .startsWith("Elasticsearch was stopped by a signal (exit code 143). Check liveness probes");
    }

    private static String real(String version, String file) throws IOException {
        try (InputStream in = ExitCauseTest.class.getResourceAsStream("/exits/" + version + "/" + file)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static String message(int exitCode, String log) {
        Pod pod = new PodBuilder(Pods.of(Fixtures.cluster(), "data", 0)
                        .crashing(exitCode, "Error", log)
                        .build())
                .editMetadata()
                .addToAnnotations(Labels.FILE + "heap.options", "-Xms48m\n-Xmx48m\n")
                .addToAnnotations(
                        Labels.FILE + "elasticsearch.yml", "\"http.port\": 9200\n\"index.number_of_replicas\": 0\n")
                .endMetadata()
                .build();
        new CacheTrimmer().apply(pod);
        return NodeCondition.of(pod).message();
    }
}
