package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.CLUSTER_SPEC;
import static dev.shardwright.apiserver.plugin.PluginUser.ago;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which log {@code logs} takes, and how it prints it. No kubelet runs, so a stand-in answers {@code kubectl logs}. */
@Tag(SuiteShare.FULL)
class LogsCommandTest {
    private static final String RUNS = "{name: elasticsearch, ready: true, state: {running: {}}}";

    @TempDir
    private Path folder;

    private PluginUser user;

    @BeforeEach
    void newNamespace() {
        user = new PluginUser(folder);
        user.withStatus("ElasticCluster", "es", CLUSTER_SPEC, "plan: [{node: es-node-1, state: Member, master: true}]");
        user.standIn("kubectl", """
                [ "$2" = logs ] || { real "$@"; exit; }
                echo "${*:3}"
                [ ! -e log ] || cat log
                """);
        pod("es-node-0", "cluster", "containerStatuses: [%s]".formatted(RUNS));
        pod("es-node-1", "cluster", "containerStatuses: [%s]".formatted(RUNS));
    }

    @Test
    void withoutTroubleItTakesTheMasterAlsoIfANodeHasCrashedLongAgo() {
        pod("es-node-2", "cluster", restarted(Duration.ofDays(300)));

        assertThat(user.run("logs", "es")).isEqualTo(new Kubectl(0, """
                No pod is in trouble. es-node-1 is the elected master.
                == es-node-1, container elasticsearch, current run ==
                es-node-1 --container=elasticsearch --tail=100
                """));
    }

    @Test
    void ofTheLatestCrashItShowsBothRuns() {
        pod("es-node-2", "cluster", restarted(Duration.ofHours(9)));
        pod("es-node-3", "cluster", restarted(Duration.ofHours(3)));

        assertThat(user.run("logs", "es", "--tail", "-1").output()).isEqualTo("""
                es-node-3 has restarted.
                == es-node-3, container elasticsearch, previous run, ended 3 hours ago with exit code 137 (OOMKilled) ==
                es-node-3 --container=elasticsearch --tail=-1 --previous
                == es-node-3, container elasticsearch, current run ==
                es-node-3 --container=elasticsearch --tail=-1
                """);
        assertThat(user.run("logs", "es", "node-2", "-p").output())
                .contains("es-node-2", "--previous")
                .doesNotContain("current");
    }

    @Test
    void aFailingInitContainerComesFirstAndIsShownOnce() {
        pod("es-node-2", "cluster", restarted(Duration.ofHours(3)));
        pod("es-node-3", "cluster", """
                initContainerStatuses:
                - {name: prepare, ready: false, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
                containerStatuses: [{name: elasticsearch, ready: false, state: {waiting: {}}}]""");

        assertThat(user.run("logs", "es").output())
                .startsWith("es-node-3 fails.")
                .containsOnlyOnce("--container=prepare");
    }

    @Test
    void aFailedTrialIsTheTrouble() {
        pod(
                "es-node-trial",
                "trial-of",
                "containerStatuses: [{name: elasticsearch, ready: false, state: {terminated: {exitCode: 78}}}]");

        assertThat(user.run("logs", "es").output())
                .startsWith("es-node-trial, the trial of a change, fails.")
                .contains("exit code 78");
    }

    @Test
    void whatHasNoLogIsNamed() {
        pod("es-node-2", "cluster", "phase: Pending");

        assertThat(user.run("logs", "es").output()).startsWith("No log yet from es-node-2. es-node-1 is the elected");
        assertThat(user.run("logs", "es", "pod/es-node-2").output()).contains("es-node-2 has not started");
        assertThat(user.run("logs", "es", "es-node-9").output())
                .contains("no pod es-node-9. It has: es-node-0 es-node-1 es-node-2");
        assertThat(user.run("logs", "es", "es-node-0", "--previous"))
                .satisfies(none -> assertThat(none.output()).contains("has no previous run"))
                .satisfies(none -> assertThat(none.exitCode()).isOne());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--follow", "--follow=false"})
    void entriesAndStackTracesOfAllVersionsAreReadableAndControlNoTerminal(String follow) throws IOException {
        Files.writeString(folder.resolve("log"), """
                {"@timestamp":"T1", "log.level": "INFO", "message":"a \\"message\\":\\"b\\" C:\\\\new caf\\u00e9 \\u001b[2K", "ecs.version": "1"}
                {"@timestamp":"T2", "log.level":"ERROR", "message":"fatal", "error.stack_trace":"X: boom\\n\\tat a.b(C.java:1)\\n"}
                {"type": "server", "timestamp": "T3", "level": "WARN", "message": "of version 7",\s
                "stacktrace": ["Y: boom",
                "at a.c(C.java:2)"] }
                {"@timestamp":"T4","message":"of Kibana","log":{"level":"INFO","logger":"http"}}
                ERROR: no JSON \033[2K\r
                {"@timestamp":"T5","log.level":"WARN","took":"9s"}
                """);

        assertThat(user.run("logs", "es", follow).output()).endsWith("""
                T1 INFO  a "message":"b" C:\\new café \\u001b[2K
                T2 ERROR fatal
                    X: boom
                      at a.b(C.java:1)
                T3 WARN  of version 7
                    Y: boom
                      at a.c(C.java:2)
                T4 INFO  of Kibana
                ERROR: no JSON ?[2K
                {"@timestamp":"T5","log.level":"WARN","took":"9s"}
                """);
    }

    @Test
    void podsAreCompleted() {
        assertThat(user.complete("logs", "-n", user.namespace(), "es", "")).contains("es-node-0\nes-node-1\n:4");
    }

    private static String restarted(Duration before) {
        return "containerStatuses: [%s]"
                .formatted(RUNS.replace(
                        "}}}",
                        "}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled, finishedAt: '%s'}}}"
                                .formatted(ago(before))));
    }

    private void pod(String name, String label, String status) {
        user.createWithStatus("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, labels: {shardwright.dev/%s: es}}
                spec:
                  initContainers: [{name: prepare, image: example.org/es}]
                  containers: [{name: elasticsearch, image: example.org/es}]
                status:
                """.formatted(name, label) + status.indent(2));
    }
}
