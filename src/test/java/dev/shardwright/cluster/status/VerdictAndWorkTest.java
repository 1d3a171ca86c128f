package dev.shardwright.cluster.status;

import static dev.shardwright.api.Verdict.State.Degraded;
import static dev.shardwright.api.Verdict.State.Healthy;
import static dev.shardwright.api.Verdict.State.NeedsAction;
import static dev.shardwright.api.Verdict.State.Paused;
import static dev.shardwright.api.Verdict.State.Stopped;
import static dev.shardwright.api.Verdict.State.Unavailable;
import static dev.shardwright.api.Verdict.State.Working;
import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.KeptCopy;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth.Status;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.Answer;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.DiskUse;
import dev.shardwright.cluster.observation.DiskUse.Mark;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.verdict.plan.Referrer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The verdict, the work and the facts of nodes, for a cluster without other resources. */
class VerdictAndWorkTest {
    private ElasticClusterStatus status;
    private List<Referrer> referrers = List.of();

    private static Scene three() {
        return Scene.running("all 3 master,data").answers(a -> a.shards("logs/0: es-all-0 es-all-1"));
    }

    private static Scene disk(int percent, Mark passed, Mark near) {
        return three().answers(a -> a.diskUses(Map.of("es-all-1", new DiskUse(percent, passed, near))));
    }

    private static Scene silent(Scene scene) {
        return scene.facts(new ElasticsearchFacts(
                Optional.empty(),
                Optional.of(new PollFailure(FailureKind.UNREACHABLE, "no answer", NOW.minusSeconds(30), NOW))));
    }

    @Test
    void aClusterWithoutBackupsIsHealthyAndStaysTheSame() {
        assertThat(next(three()))
                .isEqualTo(new Verdict(
                        Healthy, "3/3 nodes are ready, and the health is green", null, null, null, null, List.of()));
        ElasticClusterStatus first = status;
        next(three());
        assertThat(status).isEqualTo(first);
        assertThat(status.work()).isEmpty();
    }

    @Test
    void theKeptCopiesAreListedWithTheLargestFirstAndStayWhileTheClusterIsSilent() {
        next(three().answers(a -> a.keptCopies(
                Map.of(".shardwright.kept.1.a.copy", 2_000L, ".shardwright.kept.2.it's%.copy", 2_500_000_000L))));
        List<KeptCopy> listed = status.keptCopies();

        assertThat(listed).extracting(KeptCopy::size).containsExactly("2.5 GB", "2 kB");
        assertThat(listed.getFirst().deleteCommand())
                .startsWith("kubectl shardwright es es DELETE '/.shardwright.kept.2.it%27s%25.copy' -n ");
        assertThat(status.verdict().state()).isEqualTo(Healthy);

        next(silent(three()));
        assertThat(status.keptCopies()).isEqualTo(listed);

        next(three().answers(a -> a.keptCopies(Map.of())));
        assertThat(status.keptCopies()).isEmpty();
    }

    @Test
    void eachNodeHasItsRolesAndRestartsAndOneIsTheMaster() {
        next(three().answers(a -> a.master("es-all-2").without("es-all-0"))
                .pod("es-all-0", pod -> pod.waiting("CrashLoopBackOff", "back-off", 4, "failed")));

        assertThat(status.plan()).extracting(NodePlanStatus::master).containsExactly(null, null, true);
        assertThat(status.plan().getFirst().roles()).containsExactly("data", "master");
        assertThat(status.plan().getFirst().restarts()).isEqualTo(4);
    }

    @Test
    void withoutAnAnswerNeitherTheMasterNorTheDisksAreKnown() {
        next(disk(50, Mark.NONE, Mark.NONE));

        assertThat(next(silent(three())).state()).isEqualTo(Unavailable);
        assertThat(status.verdict().command()).isEqualTo("kubectl shardwright why es -n " + namespace());
        assertThat(status.plan()).allMatch(node -> node.master() == null && node.diskPercent() == null);
    }

    @Test
    void redIsUnavailableAlsoWhilePaused() {
        Verdict verdict = next(three().with("paused: true")
                .answers(a -> a.shards("logs/0: - -").health(Status.RED)));

        assertThat(verdict.state()).isEqualTo(Unavailable);
        assertThat(verdict.cause()).startsWith("some data is not available: ");
    }

    @Test
    void refusedWritesNeedAnActionAndNameTheNode() {
        Verdict verdict = next(disk(96, Mark.FLOOD_STAGE, Mark.FLOOD_STAGE)
                .answers(a -> a.blocks(new WriteBlocks(List.of("logs"), List.of()))));

        assertThat(verdict.state()).isEqualTo(NeedsAction);
        assertThat(verdict.cause()).contains("refuses writes to logs", "es-all-1");
    }

    @Test
    void aLostNodeDegradesTheClusterAndIsNoWork() {
        next(three());

        assertThat(next(three().away("es-all-2")).state()).isEqualTo(Degraded);
        assertThat(status.work()).isEmpty();
    }

    @Test
    void yellowIsDegradedUnlessCopiesStartOrThereIsOneDataNode() {
        Consumer<Answer> unassigned = a -> a.shards("logs/0: es-all-0 -").health(Status.YELLOW);
        assertThat(next(three().answers(unassigned)).state()).isEqualTo(Degraded);

        assertThat(next(three().answers(a ->
                                a.shards("logs/0: es-all-0 ~es-all-1").health(Status.YELLOW)))
                        .state())
                .isEqualTo(Working);

        status = null;
        assertThat(next(Scene.running("all 1 master,data").answers(unassigned)).state())
                .isEqualTo(Healthy);
    }

    /** Elasticsearch is yellow, and not red, while the primary shards of a restore have not started. */
    @Test
    void yellowDuringARestoreNamesItAndDoesNotClaimThatDataIsAvailable() {
        WorkStatus work = new WorkStatus("esrestore/y2", "restoring orders, 28 %", 28);
        referrers = List.of(new Referrer(
                namespace(),
                work.resource(),
                Working,
                "Restoring",
                Message.of(work.message()),
                false,
                Optional.of(work)));

        Verdict verdict = next(three().answers(
                        a -> a.shards("orders/0: ~es-all-0", "orders/1: -").health(Status.YELLOW)));

        assertThat(Conditions.find(status.conditions(), "Ready").orElseThrow().getMessage())
                .doesNotContain("available", "replica")
                .contains("esrestore/y2");
        assertThat(verdict.cause()).isEqualTo("esrestore/y2: restoring orders, 28 %");
        assertThat(status.work()).contains(work);
    }

    @Test
    void pauseAndHibernationSayHowToEndThem() {
        assertThat(next(three().changed().with("paused: true")).state()).isEqualTo(Paused);
        assertThat(status.verdict().command()).startsWith("kubectl shardwright resume es ");

        Scene stopping = Scene.running("all 1 master,data").with("hibernate: true");
        assertThat(next(stopping).state()).isEqualTo(Working);
        assertThat(next(silent(stopping.podless("es-all-0"))).state()).isEqualTo(Stopped);
        assertThat(status.verdict().command()).startsWith("kubectl shardwright start es ");
    }

    @Test
    void aDiskBetweenTwoStepsKeepsItsStep() {
        assertThat(IntStream.of(42, 43, 42, 43, 44, 42, 41, 13).mapToObj(percent -> {
                    next(disk(percent, Mark.NONE, Mark.NONE));
                    return status.plan().get(1).diskPercent();
                }))
                .containsExactly(40, 40, 40, 40, 45, 45, 40, 15);
    }

    @Test
    void aDiskAboveTheHighWatermarkDegradesTheClusterUntilItIsClearlyBelow() {
        assertThat(next(disk(89, Mark.LOW, Mark.HIGH)).state()).isEqualTo(Healthy);
        assertThat(status.plan().get(1).diskWatermark()).isEqualTo("low");

        assertThat(next(disk(90, Mark.HIGH, Mark.HIGH)).cause())
                .startsWith("the disk of es-all-1 has reached the high watermark");
        assertThat(next(disk(89, Mark.LOW, Mark.HIGH)).state()).isEqualTo(Degraded);
        assertThat(next(disk(88, Mark.LOW, Mark.LOW)).state()).isEqualTo(Healthy);
    }

    @Test
    void anOperatorThatHasNotReadTheDisksYetKeepsThem() {
        next(disk(91, Mark.HIGH, Mark.HIGH));
        ElasticClusterStatus before = status;

        next(three());

        assertThat(status).isEqualTo(before);
    }

    /** Each reconcile has only the stored status, as after a restart of the operator. */
    @Test
    void aRollingRestartIsCountedAndEstimatedFromItsFinishedNodes() {
        next(three());
        assertThat(at(0, three().changed())).isEqualTo("0 of 3 nodes restarted");
        assertThat(at(1, three().changed().away("es-all-2"))).isEqualTo("0 of 3 nodes restarted");

        assertThat(at(3, restarted(three().changed(), "es-all-2", 1))).isEqualTo("1 of 3 nodes restarted");
        assertThat(status.plan()).extracting(NodePlanStatus::changed).containsExactly(false, false, true);
        assertThat(status.work().getFirst().percent()).isEqualTo(33);

        Supplier<Scene> two = () -> restarted(restarted(three().changed(), "es-all-2", 1), "es-all-1", 7);
        assertThat(at(9, two.get())).isEqualTo("2 of 3 nodes restarted, about 10 min left");
        assertThat(at(20, two.get())).isEqualTo("2 of 3 nodes restarted");

        assertThat(next(three()).state()).isEqualTo(Healthy);
        assertThat(status.plan()).allMatch(node -> node.changed() == null);
    }

    @Test
    void aPauseBetweenTwoNodesIsNoBasisForAnEstimate() {
        at(0, three().changed());
        at(3, restarted(three().changed(), "es-all-2", 1));
        next(restarted(three().changed(), "es-all-2", 1).with("paused: true"));
        at(60, restarted(three().changed(), "es-all-2", 1));

        assertThat(at(63, restarted(restarted(three().changed(), "es-all-2", 1), "es-all-1", 61)))
                .isEqualTo("2 of 3 nodes restarted");
    }

    @Test
    void aSecondChangeCountsFromTheBeginning() {
        at(0, three().changed());
        at(3, restarted(three().changed(), "es-all-2", 1));

        assertThat(at(4, three().changed())).isEqualTo("0 of 3 nodes restarted");
    }

    @Test
    void aNodeWhoseChangeWasRevertedWasNotRestarted() {
        at(0, three().changed());

        assertThat(at(1, three().changed().current("es-all-0"))).isEqualTo("0 of 2 nodes restarted");
    }

    @Test
    void scalingIsWork() {
        next(three());
        assertThat(at(0, three().wants("all 5 master,data"))).isEqualTo("adding nodes, 3 of 5 have joined");

        status = null;
        Scene smaller = Scene.running("master 3 master", "data 3 data")
                .wants("master 3 master", "data 2 data")
                .answers(a -> a.shards("logs/0: es-data-0 es-data-2", "logs/1: es-data-2 es-data-1"));
        assertThat(at(0, smaller)).isEqualTo("removing es-data-2, 2 shard copies left");
    }

    /** One wait for a long snapshot would be multiplied by the number of nodes. */
    @Test
    void theFirstNodesOfALargeClusterGiveNoEstimate() {
        Supplier<Scene> many = () -> Scene.running("all 9 master,data");
        next(many.get());
        at(0, many.get().changed());
        at(3, restarted(many.get().changed(), "es-all-8", 1));

        assertThat(at(125, restarted(restarted(many.get().changed(), "es-all-8", 1), "es-all-7", 123)))
                .isEqualTo("2 of 9 nodes restarted");
    }

    private static Scene restarted(Scene scene, String node, int minute) {
        Instant created = NOW.plusSeconds(60L * minute);
        return scene.current(node).pod(node, pod -> pod.createdAt(created.toString())
                .readySince(created.plusSeconds(60).toString()));
    }

    /** The cause of the verdict Working at this minute. */
    private String at(int minute, Scene scene) {
        Duration age = Duration.ofMinutes(-minute);
        Verdict verdict = next(scene.answers(a -> a.age(age).detailsAge(age)), NOW.minus(age));
        assertThat(verdict.state()).as(verdict.cause()).isEqualTo(Working);
        return verdict.cause();
    }

    private Verdict next(Scene scene) {
        return next(scene, NOW);
    }

    private Verdict next(Scene scene, Instant now) {
        ElasticCluster cluster = scene.wanted();
        if (status != null) {
            cluster.setStatus(status);
        }
        status = ClusterStatusFactory.of(Reports.of(cluster, scene.observe(), Fixtures.noCredentials(), now)
                .withReferrers(referrers));
        return status.verdict();
    }

    private static String namespace() {
        return three().wanted().getMetadata().getNamespace();
    }
}
