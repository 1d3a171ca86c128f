package dev.shardwright.cluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.TrialStatus.State;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialVerdictTest {
    private static final String BOOTED = "{name: elasticsearch, ready: true, state: {running: {}}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            1Gi    |  20 | containerStatuses: [BOOTED]                                                                         | Passed  | has started
            1Gi    |  20 | containerStatuses: [BOOTED, {name: ship, state: {terminated: {exitCode: 128, reason: StartError}}}] | Passed  | has started
            1Gi    |  20 | containerStatuses: [BOOTED, {name: ship, state: {waiting: {reason: ContainerCreating}}}]            | Running | starts in
            1Gi    |  20 | containerStatuses: [BOOTED, {name: ship, state: {waiting: {reason: ErrImagePull, message: not found}}}] | Failed | container ship cannot be pulled
            1Gi    |  20 | containerStatuses: [{name: elasticsearch, state: {waiting: {reason: ErrImagePull, message: timeout}}}] | Running | timeout
            1Gi    |  70 | containerStatuses: [{name: elasticsearch, state: {waiting: {reason: ErrImagePull, message: timeout}}}] | Failed | timeout
            1Gi    |  20 | containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 137, reason: OOMKilled}}}] | Failed  | its limit of 1Gi
            1280Mi |  20 | containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 137, reason: OOMKilled}}}] | Skipped | more memory than a trial pod
            1280Mi |  20 | containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 3}}}]                      | Skipped | more memory than a trial pod
            1Gi    |  20 | containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 3}}}]                      | Failed  | out of Java heap
            1280Mi |  20 | initContainerStatuses: [{name: words, state: {terminated: {exitCode: 137, reason: OOMKilled}}}]     | Failed  | container words needed more
            1Gi    |  20 | containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 0, reason: Completed}}}]   | Failed  | exit code 0
            1Gi    | 590 | containerStatuses: [{name: elasticsearch, state: {running: {}}}]                                    | Running | starts in
            1Gi    | 610 | containerStatuses: [{name: elasticsearch, state: {running: {}}}]                                    | Failed  | within 10 minutes
            1Gi    |  20 | {phase: Failed, reason: OutOfmemory, message: full}                                                 | Skipped | no room
            1Gi    |  20 | {phase: Failed, reason: SysctlForbidden, message: forbidden sysctl}                                 | Failed  | forbidden sysctl
            """)
    void onlyAnObstacleThatANodeWouldNotHaveIsSkipped(
            String limit, int seconds, String status, State expected, String message) {
        String reduced = limit.equals("1280Mi") ? "Heap,prepare,elasticsearch" : "";
        Pod pod = Serialization.unmarshal(
                """
                metadata:
                  name: es-all-trial
                  creationTimestamp: "%s"
                  labels: {shardwright.dev/trial-of: es}
                  annotations: {shardwright.dev/trial-reduced: "%s"}
                spec: {nodeName: host, containers: [{name: elasticsearch, resources: {limits: {memory: %s}}}]}
                status:
                  %s
                """.formatted(Fixtures.NOW, reduced, limit, status.replace("BOOTED", BOOTED)), Pod.class);

        TrialVerdict verdict =
                TrialVerdict.of(pod, new World(Fixtures.cluster()).observe(), Fixtures.NOW.plusSeconds(seconds));

        assertThat(verdict.state()).isEqualTo(expected);
        assertThat(verdict.message()).contains(message).doesNotContain("--previous");
    }
}
