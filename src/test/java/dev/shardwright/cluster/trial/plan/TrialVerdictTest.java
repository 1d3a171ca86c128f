package dev.shardwright.cluster.trial.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.TrialStatus.State;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.ObjectEvent;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.cluster.trial.resources.TrialRecord;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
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
                  namespace: ns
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            3 node(s) didn't match Pod's node affinity/selector                    | Other            | 70  | Failed
            1 node(s) had untolerated taint {a: b}, 2 node(s) didn't match Pod's node affinity/selector | Other | 70 | Failed
            1 Insufficient cpu, 2 node(s) didn't match Pod's node affinity/selector | Other            | 70  | Skipped
            3 node(s) didn't match Pod's node affinity/selector                    | TriggeredScaleUp | 500 | Running
            3 Insufficient memory                                                  | Nominated        | 500 | Running
            3 Insufficient memory                                                  | Nominated        | 700 | Skipped
            """)
    void podWithoutAHost(String obstacles, String event, int seconds, State expected) {
        Pod pod = Serialization.unmarshal("""
        metadata: {name: trial, uid: uid-trial, creationTimestamp: "%s", labels: {shardwright.dev/trial-of: es}}
        spec: {containers: []}
        status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: "0/3 nodes are available: %s. preemption: none"}]}
        """.formatted(Fixtures.NOW, obstacles), Pod.class);
        Observation seen = new World(Fixtures.cluster())
                .pod(pod)
                .podEvent("trial", new ObjectEvent(event, "", false, Fixtures.NOW, Fixtures.NOW))
                .observe();
        assertThat(TrialVerdict.of(pod, seen, Fixtures.NOW.plusSeconds(seconds)).state())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"The node was low on resource: memory., true", "Usage of EmptyDir volume tmp exceeds the limit, false"})
    void onlyAnEvictionBecauseOfTheHostShowsNothing(String message, boolean isDisplaced) {
        assertThat(TrialVerdict.wasDisplaced(new PodBuilder()
                        .withNewStatus()
                        .withReason("Evicted")
                        .withMessage(message)
                        .endStatus()
                        .build()))
                .isEqualTo(isDisplaced);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-05-01T12:00:01Z error: POD is unknown    | words | 1 | 2026-05-01T12:03:44Z error: POD is unknown     | true
            10.1.0.7:41022 failed to connect after 3 ms   | words | 1 | 10.1.2.19:52110 failed to connect after 12 ms  | true
            the server returned error 404                 | words | 1 | the server returned error 403                  | false
            line 3: syntax error                          | words | 1 | line 7: syntax error                           | false
            error                                         | words | 2 | error                                          | false
            error                                         | other | 1 | error                                          | false
            """)
    void controlFailsAlikeOnlyWithTheSameContainerExitCodeAndError(
            String log, String container, int exitCode, String logOfControl, boolean isSame) {
        TrialRecord.Failure ofTrial = failure("es-all-trial", "words", 1, log);
        TrialRecord.Failure ofControl = failure("es-all-trial" + TrialPod.CONTROL, container, exitCode, logOfControl);

        assertThat(ofTrial.isLike(ofControl)).isEqualTo(isSame);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            containerStatuses: [{name: elasticsearch, state: {running: {}}}]                                  | elasticsearch
            containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 0}}}]                    | elasticsearch
            initContainerStatuses: [{name: agent, state: {running: {}}}, {name: wait, state: {running: {}}}]  | wait
            initContainerStatuses: [{name: agent, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}] | agent
            initContainerStatuses: [{name: agent, state: {terminated: {exitCode: 137}}}], containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 1}}}] | elasticsearch
            phase: Failed, reason: Evicted, message: ephemeral local storage                                  | ''
            initContainerStatuses: [{name: prepare, state: {running: {}}}]                                    |
            initContainerStatuses: [{name: prepare, state: {terminated: {exitCode: 1}}}]                      |
            containerStatuses: [{name: elasticsearch, state: {waiting: {reason: ErrImagePull}}}]              |
            containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 78, message: bootstrap check vm.max_map_count}}}] |
            """)
    void eachFailureGetsAControlUnlessANodeWouldHaveItToo(String status, String container) {
        Pod pod = Serialization.unmarshal("""
                metadata: {name: trial, namespace: ns, creationTimestamp: "%s", labels: {shardwright.dev/trial-of: es}}
                spec: {nodeName: host, containers: []}
                status: {%s}
                """.formatted(Fixtures.NOW, status), Pod.class);

        TrialVerdict verdict =
                TrialVerdict.of(pod, new World(Fixtures.cluster()).observe(), Fixtures.NOW.plusSeconds(610));

        assertThat(verdict.state()).isEqualTo(State.Failed);
        assertThat(verdict.unexplained().map(TrialRecord.Failure::container).orElse(null))
                .isEqualTo(container);
    }

    @Test
    void trialWhoseControlHasNothingToCompareWithIsRepeated() {
        TrialRecord stored = Serialization.unmarshal(
                "last: {revision: r, state: Failed, message: m, pod: uid, needsControl: true}", TrialRecord.class);

        assertThat(stored.resultOf("r")).isEmpty();
    }

    private static TrialRecord.Failure failure(String name, String container, int exitCode, String log) {
        Pod pod = Serialization.unmarshal(
                """
                metadata: {name: %s, namespace: ns, creationTimestamp: "%s", labels: {shardwright.dev/trial-of: es}}
                spec: {nodeName: host, containers: []}
                status: {initContainerStatuses: [{name: %s, state: {terminated: {exitCode: %d, message: "%s"}}}]}
                """.formatted(name, Fixtures.NOW, container, exitCode, log.replace("POD", name)), Pod.class);
        return TrialVerdict.of(pod, new World(Fixtures.cluster()).observe(), Fixtures.NOW)
                .unexplained()
                .orElseThrow();
    }
}
