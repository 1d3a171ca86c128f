package dev.shardwright.kibana.plan.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodStateTest {
    private static final String CRASHED = """
            status:
              conditions: [{type: Ready, status: "False"}]
              containerStatuses:
              - name: kibana
                restartCount: 3
                state: {waiting: {reason: CrashLoopBackOff, message: back-off}}
                lastState: {terminated: {exitCode: %d, reason: %s, message: "%s"}}
            """;
    private static final ElasticVersion V8 = new ElasticVersion(8, 19, 21);
    private static final ElasticVersion V9 = new ElasticVersion(9, 5, 0);

    @Test
    void outOfMemoryHasItsOwnReason() {
        assertThat(pod("8.19.21", CRASHED.formatted(137, "OOMKilled", "")).problem())
                .hasValueSatisfying(why -> {
                    assertThat(why.reason()).isEqualTo(KibanaReason.OOMKilled);
                    assertThat(why.message()).contains("increase resources.limits.memory");
                });
    }

    @Test
    void settingThatKibanaDoesNotKnowIsNamed() {
        String log =
                "[2026-12-22T10:00:00.000+00:00][INFO ][root] stopping\\n FATAL  Error: Unknown configuration key(s):"
                        + " \\\"server.nme\\\". Check for spelling errors and ensure that expected plugins are installed.\\n";
        assertThat(pod("8.19.21", CRASHED.formatted(64, "Error", log)).problem())
                .hasValueSatisfying(why -> {
                    assertThat(why.reason()).isEqualTo(KibanaReason.ConfigRefused);
                    assertThat(why.message())
                            .contains(": Unknown configuration key(s): \"server.nme\"")
                            .doesNotContain("INFO");
                });
    }

    @Test
    void otherFailuresAreQuoted() {
        assertThat(pod("8.19.21", CRASHED.formatted(1, "Error", "no space left"))
                        .problem())
                .hasValueSatisfying(why -> {
                    assertThat(why.reason()).isEqualTo(KibanaReason.PodsFailing);
                    assertThat(why.message()).contains("no space left");
                });
    }

    @Test
    void causeAtTheEndOfALongErrorIsKept() {
        String log = " FATAL  Error: Unable to complete saved object migrations: " + "step ".repeat(150)
                + "the disk is full\\n    at migrate (/usr/share/kibana/migrator.js:12:3)\\n    at async Promise.all (<anonymous>)";
        assertThat(pod("8.19.21", CRASHED.formatted(1, "Error", log)).problem())
                .hasValueSatisfying(why -> assertThat(why.message())
                        .contains(": Unable to complete saved object migrations", "the disk is full. ", "--previous")
                        .doesNotContain("migrator.js"));
    }

    @Test
    void framesAfterAnErrorAreLeftOut() {
        String log = "Error: ENOENT: no such file or directory, open '/certs/ca.pem'"
                + "\\n    at Object.openSync (node:fs:573:18)".repeat(20);
        assertThat(pod("8.19.21", CRASHED.formatted(1, "Error", log)).problem())
                .hasValueSatisfying(why ->
                        assertThat(why.message()).contains("/certs/ca.pem").doesNotContain("openSync"));
    }

    @Test
    void heapOfKibanaIsNamed() {
        String log = "FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory"
                + "\\n 1: 0xb83f50 node::Abort() [node]".repeat(20);
        assertThat(pod("8.19.21", CRASHED.formatted(134, "Error", log)).problem())
                .hasValueSatisfying(why -> assertThat(why.message())
                        .contains("ran out of JavaScript heap. Increase resources.limits.memory")
                        .doesNotContain("0xb83f50"));
    }

    @Test
    void twoVersionsNeverRunAtTheSameTime() {
        PodState old = pod("8.19.21", "status: {}");
        assertThat(rollout().mustStopFirst(V8, Optional.empty()))
                .as("first start")
                .isFalse();
        assertThat(rollout(old).mustStopFirst(V8, Optional.of(V8)))
                .as("same version")
                .isFalse();
        assertThat(rollout(old).mustStopFirst(V9, Optional.of(V8)))
                .as("upgrade")
                .isTrue();
        assertThat(rollout(old).mustStopFirst(V9, Optional.of(V9)))
                .as("an old pod is left")
                .isTrue();
        assertThat(rollout(pod("", "status: {}")).mustStopFirst(V9, Optional.of(V9)))
                .as("a pod of unknown version")
                .isTrue();
    }

    private static Rollout rollout(PodState... pods) {
        return new Rollout(List.of(pods));
    }

    private static PodState pod(String version, String status) {
        return PodState.of(Serialization.unmarshal("""
                metadata: {name: kb-kibana-1, namespace: shop, annotations: {shardwright.dev/version: "%s"}}
                spec: {containers: [{name: kibana}]}
                """.formatted(version) + status, Pod.class), Instant.EPOCH);
    }
}
