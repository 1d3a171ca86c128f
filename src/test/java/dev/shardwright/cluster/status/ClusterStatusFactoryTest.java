package dev.shardwright.cluster.status;

import static dev.shardwright.cluster.Fixtures.MASTERS;
import static dev.shardwright.cluster.Fixtures.NODES;
import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.Fixtures.UUID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePlanStatusBuilder;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth.Status;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFacts;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.Answer;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** ECK #3231, #8049, #8654: "stuck", and the reason was not in the status. */
class ClusterStatusFactoryTest {
    private final ElasticCluster cluster = Fixtures.formed(Fixtures.cluster());

    @Test
    void settledClusterIsReady() {
        ElasticClusterStatus status = status(cluster, World.settled(cluster));
        assertCondition(status, "Ready", "True", "AllNodesReady");
        assertCondition(status, "Bootstrapped", "True", "Formed");
        assertCondition(status, "Reconciling", "False", "Done");
        assertCondition(status, "Stalled", "False", "NoActionNeeded");
        assertThat(status.health()).isEqualTo("green");
        assertThat(status.nodes()).isEqualTo("5/5");
        assertThat(status.version()).isEqualTo("8.19.21");
        assertThat(status.clusterUUID()).isEqualTo(UUID);
        assertThat(status.waitingFor()).isNull();
        assertThat(status.bootstrap())
                .isEqualTo(new BootstrapStatus(BootstrapStatus.State.Complete, MASTERS, "2026-04-01T00:00:00Z"));
        assertThat(status.plan())
                .containsOnlyOnce(NodePlanStatusBuilder.builder()
                        .node("es-data-1")
                        .intent(NodePlanStatus.Intent.Keep)
                        .state("Member")
                        .roles(List.of("data", "ingest"))
                        .restarts(0)
                        .build());
    }

    @Test
    void forming() {
        ElasticCluster fresh = Fixtures.cluster();
        World world = new World(fresh)
                .statefulSets()
                .offer(MASTERS)
                .pod(Pods.of(fresh, "master", 0).running().build())
                .facts(new ElasticsearchFacts(
                        Optional.empty(),
                        Fixtures.failedPoll(FailureKind.NO_MASTER).pollFailure()));
        ElasticClusterStatus status = status(fresh, world);
        assertCondition(status, "Ready", "False", "NotFormed");
        assertCondition(status, "Bootstrapped", "False", "Forming");
        assertCondition(status, "Reconciling", "True", "ChangesPending");
        assertThat(condition(status, "Ready").getMessage()).contains("elect", "es-master-0");
        assertThat(status.health()).isEqualTo("unknown");
        assertThat(status.bootstrap()).isEqualTo(new BootstrapStatus(BootstrapStatus.State.Forming, MASTERS, null));
    }

    @Test
    void changeIsDoneWhenNothingOfItIsLeftInElasticsearch() {
        World drained = World.settled(cluster)
                .facts(Answer.of(cluster).draining("es-old-7").facts());
        assertCondition(status(cluster, drained), "Reconciling", "False", "Done");

        cluster.setStatus(status(cluster, World.settledWithout(cluster, "es-data-1")));
        assertCondition(status(cluster, drained), "Reconciling", "True", "ChangesPending");
        assertCondition(
                status(cluster, World.settled(cluster).facts(Answer.of(cluster).facts())),
                "Reconciling",
                "False",
                "Done");
    }

    @Test
    void completionTimeOfTheBootstrapIsKept() {
        ElasticCluster fresh = Fixtures.forming(Fixtures.cluster());
        World world = World.settled(fresh).offer(MASTERS);
        assertThat(status(fresh, world).bootstrap().completedAt()).isEqualTo(NOW.toString());
        fresh.setStatus(status(fresh, world));
        assertThat(status(fresh, world, NOW.plusSeconds(60), List.of())
                        .bootstrap()
                        .completedAt())
                .isEqualTo(NOW.toString());
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "UNREACHABLE, Unreachable, cannot be reached",
        "NO_ENDPOINT, Unreachable, no node is running",
        "TIMED_OUT, TimedOut, does not answer in time",
        "NO_MASTER, NoMaster, no master is elected",
        "TLS, CertificateNotTrusted, TLS",
        "UNAUTHORIZED, Unauthorized, operator's user",
        "FORBIDDEN, Unauthorized, operator's user",
        "BUSY, Overloaded, overloaded",
        "UNAVAILABLE, UnexpectedAnswer, an error or an unexpected answer",
        "SERVER_ERROR, UnexpectedAnswer, an error or an unexpected answer",
        "UNEXPECTED, UnexpectedAnswer, an error or an unexpected answer",
        "MALFORMED, UnexpectedAnswer, an error or an unexpected answer",
    })
    void pollFailuresHaveSpecificReasons(FailureKind problem, String reason, String words) {
        ElasticClusterStatus status = status(cluster, World.settled(cluster).facts(Fixtures.failedPoll(problem)));
        assertCondition(status, "Ready", "Unknown", reason);
        assertThat(condition(status, "Ready").getMessage()).contains(words);
        assertThat(status.waitingFor()).contains(words);
        assertThat(status.health()).isEqualTo("unknown");
        assertThat(status.clusterUUID()).as("the UUID stays in the status").isEqualTo(UUID);
        assertThat(status.version()).isEqualTo("8.19.21");
    }

    /** #1447: an error was read as success. */
    @ParameterizedTest
    @EnumSource(FailureKind.class)
    void failedPollIsNeverReady(FailureKind problem) {
        assertThat(condition(status(cluster, World.settled(cluster).facts(Fixtures.failedPoll(problem))), "Ready")
                        .getStatus())
                .isNotEqualTo("True");
    }

    @Test
    void redIsNotReadyEvenWithAllNodes() {
        ElasticClusterStatus status = withHealth(Status.RED);
        assertCondition(status, "Ready", "False", "HealthRed");
        assertThat(condition(status, "Ready").getMessage())
                .contains("primary shards are missing", "allocation/explain");
        assertThat(status.health()).isEqualTo("red");
    }

    /** Every cluster is red for a moment after it has formed. This must not cause a warning. */
    @Test
    void redWithoutMissingShardsIsStateNotRecovered() {
        Known known = Fixtures.known(UUID, NODES, Status.RED);
        ClusterHealth recovering =
                new ClusterHealth("es", Status.RED, false, NODES.size(), NODES.size(), 0, 0, 0, 0, 0, 0);
        ElasticClusterStatus status = status(
                cluster,
                World.settled(cluster)
                        .facts(Fixtures.facts(new Known(
                                known.at(),
                                known.clusterName(),
                                known.clusterUuid(),
                                known.uuidCommitted(),
                                known.masterNode(),
                                known.nodes(),
                                known.votes(),
                                recovering,
                                known.details(),
                                WriteBlocks.NONE,
                                Optional.empty(),
                                List.of()))));
        assertCondition(status, "Ready", "False", "StateNotRecovered");
        assertThat(condition(status, "Ready").getMessage()).contains("is recovering the cluster state");
        assertThat(Reports.events(List.of(), status.conditions()))
                .extracting(Condition::getReason)
                .doesNotContain("StateNotRecovered", "HealthRed");
    }

    @Test
    void yellowIsReadyAndReportsMissingReplicas() {
        ElasticClusterStatus status = withHealth(Status.YELLOW);
        assertCondition(status, "Ready", "True", "AllNodesReady");
        assertThat(condition(status, "Ready").getMessage()).contains("yellow", "2 shard copies are not assigned");
        assertThat(status.health()).isEqualTo("yellow");
    }

    @Test
    void missingNodeIsNamed() {
        World world = World.settledWithout(cluster, "es-data-1")
                .pod(Pods.of(cluster, "data", 1)
                        .waiting("ImagePullBackOff", "no such image", 0, null)
                        .build())
                .facts(Fixtures.green(NODES.subList(0, 4)));
        ElasticClusterStatus status = status(cluster, world);
        assertCondition(status, "Ready", "False", "NodesMissing");
        assertCondition(status, "Stalled", "True", "NodesFailing");
        assertThat(status.nodes()).isEqualTo("4/5");
        assertThat(status.waitingFor()).contains("es-data-1", "no such image");
    }

    @Test
    void unschedulablePodStallsOnlyAfterAWhile() {
        World just = World.settledWithout(cluster, "es-data-1")
                .pod(Pods.of(cluster, "data", 1)
                        .createdAt(NOW.minusSeconds(599).toString())
                        .unschedulable("no host")
                        .build());
        assertCondition(status(cluster, just), "Stalled", "False", "PodsPending");
        World forLong = World.settledWithout(cluster, "es-data-1")
                .pod(Pods.of(cluster, "data", 1)
                        .createdAt(NOW.minusSeconds(601).toString())
                        .unschedulable("no host")
                        .build());
        assertCondition(status(cluster, forLong), "Stalled", "True", "NodesUnschedulable");
    }

    @Test
    void problemsStallAndReportThatNodesAreNotChanged() {
        ElasticCluster wrong = Fixtures.formed(Fixtures.clusterWith("config: {node.name: x}"));
        ElasticClusterStatus status = status(wrong, World.settled(wrong));
        assertCondition(status, "Stalled", "True", "InvalidSpec");
        assertThat(condition(status, "Stalled").getMessage())
                .contains("node.name", "the operator does not change the nodes");
        assertCondition(status, "Ready", "True", "AllNodesReady");
        assertThat(status.waitingFor()).startsWith("InvalidSpec: ");
    }

    @Test
    void stoppedBootstrapIsNotReady() {
        ElasticCluster fresh = Fixtures.cluster();
        World world = new World(fresh).claim("data", 0, Optional.of(UUID));
        ElasticClusterStatus status = status(fresh, world);
        assertCondition(status, "Ready", "False", "Stopped");
        assertCondition(status, "Stalled", "True", "MastersClaimsMissing");
        assertThat(status.waitingFor()).contains("data-es-data-0");
    }

    @Test
    void applyFailuresAreReported() {
        ApplyFailure refused = new ApplyFailure(ApplyFailure.Kind.Rejected, "Service x", "Service x: no");
        ElasticClusterStatus status = status(cluster, World.settled(cluster), NOW, List.of(refused));
        assertCondition(status, "Stalled", "True", "Rejected");
        ApplyFailure passing = new ApplyFailure(ApplyFailure.Kind.Transient, "Service x", "Service x: busy");
        status = status(cluster, World.settled(cluster), NOW, List.of(passing));
        assertCondition(status, "Stalled", "False", "NoActionNeeded");
        assertCondition(status, "Reconciling", "True", "ChangesPending");
        assertThat(status.waitingFor()).isEqualTo("Service x: busy");
    }

    @Test
    void pauseIsReported() {
        ElasticCluster paused = Fixtures.formed(Fixtures.clusterWith("paused: true"));
        ElasticClusterStatus status = status(paused, World.settled(paused));
        assertCondition(status, "Reconciling", "False", "Paused");
        assertThat(status.waitingFor()).contains("spec.paused");
    }

    @Test
    void transitionTimeIsThatOfTheStatusNotOfTheReason() {
        cluster.setStatus(status(cluster, World.settled(cluster)));
        Instant later = NOW.plusSeconds(60);
        ElasticClusterStatus yellow = status(
                cluster,
                World.settled(cluster)
                        .facts(Fixtures.facts(Fixtures.known(later, "es", UUID, true, NODES, Status.YELLOW))),
                later,
                List.of());
        assertThat(condition(yellow, "Ready").getLastTransitionTime()).isEqualTo(NOW.toString());
        ElasticClusterStatus red = status(
                cluster,
                World.settled(cluster)
                        .facts(Fixtures.facts(Fixtures.known(later, "es", UUID, true, NODES, Status.RED))),
                later,
                List.of());
        assertThat(condition(red, "Ready").getLastTransitionTime()).isEqualTo(later.toString());
    }

    @Test
    void everyConditionHasReasonGenerationAndTime() {
        assertThat(status(cluster, World.settled(cluster)).conditions())
                .extracting(Condition::getType)
                .containsExactly("Ready", "Bootstrapped", "Reconciling", "Stalled");
        assertThat(status(cluster, World.settled(cluster)).conditions()).allSatisfy(c -> {
            assertThat(c.getReason()).matches("[A-Z][A-Za-z]+");
            assertThat(c.getMessage()).isNotBlank();
            assertThat(c.getObservedGeneration()).isEqualTo(1);
            assertThat(c.getLastTransitionTime()).isEqualTo(NOW.toString());
        });
    }

    @Test
    void sameObservationGivesTheSameStatus() {
        ElasticClusterStatus first = status(cluster, World.settled(cluster));
        cluster.setStatus(first);
        assertThat(status(cluster, World.settled(cluster), NOW.plusSeconds(5), List.of()))
                .isEqualTo(first);
    }

    /** ECK #8781 and others: after a restart, the operator has no facts yet, and waits before it writes the status. */
    @Test
    void afterAnOperatorRestartTheStatusWaitsForTheFirstPoll() {
        World unasked = World.settled(cluster).facts(ElasticsearchFacts.NONE);
        assertThat(report(cluster, unasked, NOW, List.of()).isTooEarly()).isTrue();
        assertThat(report(cluster, World.settled(cluster), NOW, List.of()).isTooEarly())
                .isFalse();
        for (FailureKind problem : FailureKind.values()) {
            World failed = World.settled(cluster)
                    .facts(new ElasticsearchFacts(
                            Optional.empty(),
                            Optional.of(new ElasticsearchFacts.PollFailure(problem, "no", NOW, NOW))));
            assertThat(report(cluster, failed, NOW, List.of()).isTooEarly())
                    .as("only a timeout can come from the load of the start")
                    .isEqualTo(problem == FailureKind.TIMED_OUT);
            assertThat(report(cluster, failed, NOW.plusSeconds(15), List.of()).isTooEarly())
                    .isFalse();
        }
        ElasticCluster fresh = Fixtures.cluster();
        assertThat(report(fresh, new World(fresh), NOW, List.of()).isTooEarly()).isFalse();
    }

    /** Elasticsearch 9 with an old index ends after 20 seconds, and Kubernetes starts it again and again. */
    @Test
    void nodeThatCrashesAtEachStartStaysAProblemBetweenTwoCrashes() {
        Pod pod = Pods.of(cluster, "data", 1).running().build();
        ContainerStatus status = pod.getStatus().getContainerStatuses().getFirst();
        status.setLastState(new ContainerStateBuilder()
                .withNewTerminated()
                .withExitCode(1)
                .withStartedAt("2026-05-01T10:59:00Z")
                .withFinishedAt("2026-05-01T10:59:20Z")
                .withMessage("the index [ancient] must be marked as read-only")
                .endTerminated()
                .build());
        World world = World.settledWithout(cluster, "es-data-1").pod(pod).facts(Fixtures.green(NODES.subList(0, 4)));
        assertCondition(status(cluster, world), "Stalled", "True", "NodesFailing");
        assertThat(condition(status(cluster, world), "Stalled").getMessage()).contains("es-data-1", "[ancient]");
    }

    @Test
    void requestedCheckOfAnUpgradeHasItsOwnCondition() {
        ElasticCluster asking = Fixtures.formed(Fixtures.cluster(Fixtures.SPEC + "update: {check: 9.5.3}\n"));
        World world = World.settled(asking);
        ElasticClusterStatus found = status(asking, world);
        assertCondition(found, "Upgradeable", "True", "NoObstacles");
        assertCondition(found, "Stalled", "False", "NoActionNeeded");
        assertThat(Conditions.find(status(cluster, World.settled(cluster)).conditions(), "Upgradeable"))
                .isEmpty();

        // An operator that has just started has not asked yet.
        world.upgrade(Optional.empty());
        assertCondition(status(asking, world), "Upgradeable", "Unknown", "CheckPending");
        asking.setStatus(found);
        assertCondition(status(asking, world), "Upgradeable", "True", "NoObstacles");
    }

    @Test
    void blockedUpgradeStaysKnownWhenTheOperatorStartsAgain() {
        ElasticCluster upgraded = Fixtures.formed(Fixtures.cluster(Fixtures.SPEC.replace("8.19.21", "9.5.3")));
        UpgradeFacts.Index old = new UpgradeFacts.Index("old", 7172999, false, false, true, List.of());
        World world = World.settled(cluster).upgrade(Optional.of(Fixtures.read(NOW, Fixtures.upgradeFacts(old))));
        ElasticClusterStatus blocked = status(upgraded, world);
        assertCondition(blocked, "Stalled", "True", "UpgradeBlocked");

        world.upgrade(Optional.empty());
        assertCondition(status(upgraded, world), "Stalled", "False", "CheckingUpgrade");
        upgraded.setStatus(blocked);
        assertThat(status(upgraded, world)).isEqualTo(blocked);
        world.facts(ElasticsearchFacts.NONE);
        assertThat(report(upgraded, world, NOW, List.of()).isTooEarly()).isTrue();
    }

    private ElasticClusterStatus withHealth(Status health) {
        return status(cluster, World.settled(cluster).facts(Fixtures.facts(Fixtures.known(UUID, NODES, health))));
    }

    private static void assertCondition(ElasticClusterStatus status, String type, String value, String reason) {
        Condition condition = condition(status, type);
        assertThat(condition.getReason()).as("%s", condition).isEqualTo(reason);
        assertThat(condition.getStatus()).as("%s", condition).isEqualTo(value);
    }

    private static Condition condition(ElasticClusterStatus status, String type) {
        return Conditions.find(status.conditions(), type).orElseThrow();
    }

    private static ElasticClusterStatus status(ElasticCluster of, World world) {
        return status(of, world, NOW, List.of());
    }

    private static ElasticClusterStatus status(
            ElasticCluster of, World world, Instant now, List<ApplyFailure> failures) {
        ElasticClusterStatus status = ClusterStatusFactory.of(report(of, world, now, failures));
        assertThat(status.conditions())
                .as("each reason belongs to its condition type")
                .allMatch(c -> ConditionReason.valueOf(c.getReason()).isOf(ConditionType.valueOf(c.getType())));
        return status;
    }

    private static ReconcileResult report(ElasticCluster of, World world, Instant now, List<ApplyFailure> failures) {
        Plan plan = Planner.plan(of, world.observe(), now);
        PollMode mode = plan.nothingLeftBehind() ? PollMode.STEADY : PollMode.ACTIVE;
        return new ReconcileResult(
                of,
                world.observe(),
                plan,
                List.of(),
                Fixtures.noCredentials(),
                failures,
                mode,
                Optional.empty(),
                Map.of(),
                now);
    }
}
