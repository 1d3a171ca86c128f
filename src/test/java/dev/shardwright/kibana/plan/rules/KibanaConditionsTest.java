package dev.shardwright.kibana.plan.rules;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaStatus;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.fakes.MessageScrambler;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What ends by itself is not Stalled, and no wait is silent. */
class KibanaConditionsTest {
    private static final String CALM = "False NoActionNeeded";
    private static final String CRASH = "{terminated: {exitCode: 1, reason: Error, message: 'FATAL Error: no'}}";

    private final Kibana kibana = Serialization.unmarshal("""
            metadata: {name: kb, namespace: shop, generation: 1}
            spec: {clusterRef: {name: es}, replicas: 2}
            status: {observedGeneration: -1}
            """, Kibana.class);
    private List<ResourceFinding> findings = List.of();
    private Optional<String> refusal = Optional.empty();
    private Optional<ResourceFinding> noAnswer = Optional.empty();

    private static Instant minute(int minute) {
        return NOW.plus(Duration.ofMinutes(minute));
    }

    /** Reconciles with pods that have these statuses, and returns Stalled. */
    private String at(int minute, String... statuses) {
        List<Pod> pods = Stream.of(statuses)
                .map(status -> Serialization.unmarshal(
                        "metadata: {name: kb-1, namespace: shop, creationTimestamp: '" + NOW + "'}\nstatus: {" + status
                                + "}",
                        Pod.class))
                .toList();
        Rollout rollout = Rollout.of(pods, minute(minute));
        KibanaConditions conditions = new KibanaConditions(
                kibana, rollout, rollout.isComplete("", 2), noAnswer, refusal, findings, "", minute(minute));
        kibana.setStatus(new KibanaStatus(
                1L,
                null,
                0,
                0,
                "",
                null,
                conditions.waitingSince(),
                conditions.progress(),
                conditions.all(),
                List.of()));
        return stalled().getStatus() + " " + stalled().getReason();
    }

    private Condition stalled() {
        return Conditions.find(kibana, "Stalled").orElseThrow();
    }

    private static String container(int restarts, String state, String last) {
        return "containerStatuses: [{name: kibana, restartCount: %d, state: %s, lastState: %s}]"
                .formatted(restarts, state, last);
    }

    private static String ready(String status, int minute) {
        return "conditions: [{type: Ready, status: '" + status + "', lastTransitionTime: '" + minute(minute) + "'}]";
    }

    private static String running(int minute) {
        return "{running: {startedAt: '" + minute(minute) + "'}}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            conditions: [{type: PodScheduled, status: 'False', message: cause}]                          | 10 | PodsFailing
            containerStatuses: [{name: kibana, state: {waiting: {reason: ErrImagePull, message: cause}}}]  | 10 | PodsFailing
            initContainerStatuses: [{name: i, state: {waiting: {reason: ImagePullBackOff, message: cause}}}] | 10 | PodsFailing
            containerStatuses: [{name: kibana, state: {waiting: {reason: cause}}}]                       | 15 | NoProgress
            """)
    void aPodThatWaitsIsStalledOnlyAfterSomeTime(String status, int minutes, String reason) {
        assertThat(at(0, status)).isEqualTo(CALM);
        assertThat(at(minutes - 1, status)).isEqualTo(CALM);
        assertThat(at(minutes, status)).isEqualTo("True " + reason);
        assertThat(stalled().getMessage()).contains("kb-1", "cause");
        KibanaStatus written = kibana.getStatus();
        at(minutes + 1, status);
        assertThat(kibana.getStatus()).isEqualTo(written);
    }

    @Test
    void aCommandInTheLogOfAPodOrInAnEventIsNoRemedy() {
        String command = "kubectl delete pvc -l app=x -n other";
        at(0, container(2, CRASH.replace("Error: no", "Error: " + command), "{}"));
        assertThat(stalled().getMessage()).contains(command);
        assertThat(kibana.getStatus().remedies())
                .map(remedy -> remedy.text())
                .containsExactly("kubectl logs kb-1 -c kibana --previous -n shop");

        refusal = Optional.of("To repair it: " + command);
        at(1);
        at(20);
        assertThat(stalled().getMessage()).contains(command);
        assertThat(kibana.getStatus().remedies()).isEmpty();
    }

    @Test
    void runningPodsWaitForAHibernatedClusterWithoutAnEnd() {
        String unready = ready("False", 0) + ", " + container(0, running(0), "{}");
        noAnswer = Optional.of(new ResourceFinding(ConnectionReason.ClusterHibernated, "it is hibernated"));
        assertThat(at(0, unready)).isEqualTo(CALM);
        assertThat(at(600, unready)).isEqualTo(CALM);
        assertThat(Conditions.find(kibana, "Ready").orElseThrow().getReason()).isEqualTo("ClusterHibernated");

        noAnswer = Optional.of(new ResourceFinding(KibanaReason.ElasticsearchUnavailable, "no answer"));
        assertThat(at(601, unready)).isEqualTo(CALM);
        assertThat(at(616, unready)).isEqualTo("True NoProgress");
    }

    @Test
    void anInvalidImageNameIsStalledAtOnceAlsoBesideAPodThatWaits() {
        assertThat(at(
                        0,
                        "conditions: [{type: PodScheduled, status: 'False'}]",
                        container(0, "{waiting: {reason: InvalidImageName}}", "{}")))
                .isEqualTo("True PodsFailing");
    }

    @Test
    void stalledStaysBetweenCrashesUntilThePodIsReady() {
        assertThat(at(0, container(0, running(0), "{}"))).isEqualTo(CALM);
        assertThat(at(1, container(0, CRASH, "{}"))).isEqualTo("True PodsFailing");
        Condition first = stalled();
        for (String state : List.of(running(1), CRASH, "{waiting: {reason: CrashLoopBackOff}}", running(2))) {
            at(2, ready("False", 0) + ", " + container(1, state, CRASH));
            assertThat(stalled()).as(state).isEqualTo(first);
        }
        assertThat(at(3, ready("True", 3) + ", " + container(1, running(2), CRASH)))
                .isEqualTo(CALM);
    }

    @ParameterizedTest
    @CsvSource({"1, Error", "137, OOMKilled"})
    void anOldCrashIsNotBlamedWhenThePodBecomesUnreadyLater(int code, String reason) {
        String crash = "{terminated: {exitCode: " + code + ", reason: " + reason + "}}";
        assertThat(at(60, ready("False", 60) + ", " + container(1, running(2), crash)))
                .isEqualTo(CALM);
    }

    @Test
    void theRestartOfAHostIsNoCrash() {
        assertThat(at(0, container(1, running(0), "{terminated: {exitCode: 255, reason: Unknown}}")))
                .isEqualTo(CALM);
    }

    @Test
    void anEvictedPodThatWasReplacedDoesNotCount() {
        String[] pods = {"phase: Failed, reason: Evicted", ready("True", 0), ready("True", 0)};
        assertThat(at(0, pods)).isEqualTo(CALM);
        assertThat(at(60, pods)).isEqualTo(CALM);
        assertThat(kibana.getStatus().waitingSince()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"WaitingForCluster", "WaitingForVersion", "TakingSnapshot", "Starting"})
    void everyWaitIsStalledAfterFifteenMinutesWithItsCause(KibanaReason reason) {
        findings = List.of(new ResourceFinding(reason, "the cause"));
        assertThat(at(0)).isEqualTo(CALM);
        assertThat(at(14)).isEqualTo(CALM);
        assertThat(at(15)).isEqualTo("True NoProgress");
        assertThat(stalled().getMessage()).contains("the cause");
        assertThat(kibana.getStatus().conditions())
                .extracting(Condition::getType)
                .containsExactly("Ready", "Stalled", "Reconciling");
    }

    @Test
    void podsThatCannotBeCreatedAreReportedWithTheAnswer() {
        refusal = Optional.of("exceeded quota");
        at(0);
        assertThat(at(15)).isEqualTo("True NoProgress");
        assertThat(stalled().getMessage()).contains("exceeded quota");
    }

    @Test
    void otherWordsAreNoProgress() {
        findings = List.of(new ResourceFinding(KibanaReason.TakingSnapshot, "waits").withProgress("Running/5"));
        at(0);
        kibana.setStatus(MessageScrambler.scramble(kibana.getStatus()));
        assertThat(at(15)).isEqualTo("True NoProgress");
    }

    @Test
    void oneProblemDoesNotHideAnother() {
        findings = List.of(
                new ResourceFinding(KibanaReason.SecretMissing, "create the Secret"),
                new ResourceFinding(KibanaReason.NewerThanCluster, "upgrade the cluster"));
        assertThat(at(1, container(0, CRASH, "{}"))).isEqualTo("True SecretMissing");
        assertThat(stalled().getMessage()).contains("create the Secret", "upgrade the cluster", "kb-1");
    }

    @Test
    void progressStartsTheTimeAgain() {
        findings = List.of(new ResourceFinding(KibanaReason.WaitingForVersion, "waits").withProgress("3"));
        at(0);
        findings = List.of(new ResourceFinding(KibanaReason.WaitingForVersion, "waits").withProgress("2"));
        assertThat(at(20)).isEqualTo(CALM);
        findings = List.of();
        assertThat(at(40, "", "")).as("another reason").isEqualTo(CALM);
        assertThat(at(60, ready("True", 50), "")).as("a pod is ready").isEqualTo(CALM);
        assertThat(at(65, ready("True", 50), "")).isEqualTo("True NoProgress");
        kibana.getMetadata().setGeneration(2L);
        assertThat(at(66, ready("True", 50), "")).as("a new spec").isEqualTo(CALM);
    }
}
