package dev.shardwright.cluster.observation.polls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Node;
import dev.shardwright.cluster.observation.ScriptedElasticsearch;
import dev.shardwright.cluster.observation.VirtualScheduler;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.simulation.VirtualClock;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ElasticsearchMonitorTest {
    private static final ResourceID ES = new ResourceID("es", "ns");
    private static final Target TARGET = target("10.0.0.1");
    private static final Target NO_ENDPOINTS = new Target(List.of(), false, "op", "pw", List.of(), Optional.empty());
    private static final Duration STEADY_AGE = Duration.ofSeconds(80);

    private final VirtualClock time = new VirtualClock();
    private VirtualScheduler scheduler;
    private final ScriptedElasticsearch fake = new ScriptedElasticsearch(time);
    private final List<ResourceID> notifications = new CopyOnWriteArrayList<>();
    private double jitter;
    private ElasticsearchMonitor monitor = monitor(() -> jitter);

    @AfterEach
    void close() {
        monitor.close();
    }

    @Test
    void hasNoFactsBeforeTheFirstPoll() {
        assertThat(monitor.facts(ES)).isEqualTo(ElasticsearchFacts.NONE);
        monitor.watch(ES, TARGET, PollMode.STEADY);
        assertThat(monitor.facts(ES)).isEqualTo(ElasticsearchFacts.NONE);
        assertThat(fake.requests).as("watch() sends no request").isEmpty();
    }

    @Test
    void putsTheFactsTogether() {
        monitor.watch(ES, TARGET, PollMode.ACTIVE);
        time.advance(Duration.ZERO);
        Known known = fresh(Duration.ofSeconds(1)).orElseThrow();
        assertThat(known.clusterName()).isEqualTo("es");
        assertThat(known.clusterUuid()).contains("uuid");
        assertThat(known.masterNode()).contains("m-0");
        assertThat(known.nodes())
                .containsExactly(
                        new Node("d-0", "id-d-0", Optional.of("8.19.21"), List.of("data"), Map.of()),
                        new Node("m-0", "id-m-0", Optional.of("8.19.21"), List.of("master"), Map.of()));
        assertThat(known.health().status()).isEqualTo(ClusterHealth.Status.GREEN);
        assertThat(notifications).containsExactly(ES);
    }

    @Test
    void steadyModeSendsSixRequestsPerMinute() {
        settle();
        time.advance(Duration.ofMinutes(60));
        assertThat(fake.mostInAMinute()).isEqualTo(6);
        assertThat(fake.requests).hasSize(60 * 6);
        assertThat(fake.count("view")).isEqualTo(60);
        assertThat(fake.count("versions")).isZero();
        assertThat(fresh(STEADY_AGE)).as("never older than one round").isPresent();
    }

    @Test
    void blockedWritesAreKnownWithinAMinuteWithoutFurtherRequests() {
        settle();
        fake.writeBlocks = new WriteBlocks(List.of("books"), List.of());
        time.advance(Duration.ofMinutes(1));
        assertThat(fresh(STEADY_AGE).orElseThrow().writeBlocks()).isEqualTo(fake.writeBlocks);
        assertThat(notifications).containsExactly(ES, ES);
        assertThat(fake.requests).hasSize(6);
    }

    @Test
    void theDisksAreReadOnceAMinuteAndTheirWatermarksOnlyOnce() {
        settle();

        time.advance(Duration.ofMinutes(10));

        assertThat(fresh(STEADY_AGE)
                        .orElseThrow()
                        .disks()
                        .orElseThrow()
                        .get("d-0")
                        .percent())
                .isEqualTo(60);
        assertThat(fake.count("disks") + fake.count("kept")).isEqualTo(9);
        assertThat(fake.count("kept")).isOne();
        assertThat(fake.count("settings")).isOne();
    }

    @Test
    void theKeptCopiesAreReadAgainWhenTheNumberOfShardsHasChanged() {
        settle();
        time.advance(Duration.ofMinutes(4));
        assertThat(fresh(STEADY_AGE).orElseThrow().keptCopies()).contains(Map.of());

        fake.keptCopies = Map.of(".shardwright.kept.1.a.copy", 5L);
        fake.activeShards++;
        time.advance(Duration.ofMinutes(2));
        assertThat(fresh(STEADY_AGE).orElseThrow().keptCopies()).contains(fake.keptCopies);
        assertThat(fake.count("kept")).isEqualTo(2);

        fake.keptCopies = Map.of();
        time.advance(Duration.ofMinutes(17));
        assertThat(fresh(STEADY_AGE).orElseThrow().keptCopies()).contains(Map.of());
    }

    @Test
    void shardsThatChangeAllTheTimeLeaveEverySecondTurnToTheDisks() {
        settle();
        for (int i = 0; i < 40; i++) {
            fake.activeShards++;
            time.advance(Duration.ofSeconds(15));
        }

        assertThat(fake.count("disks")).isGreaterThanOrEqualTo(fake.count("kept"));
        assertThat(fresh(STEADY_AGE).orElseThrow().disks().orElseThrow()).containsKey("d-0");
    }

    @Test
    void disksThatCannotBeReadDoNotFailThePollAndAreUnknownAfterFiveMinutes() {
        settle();
        time.advance(Duration.ofMinutes(2));
        fake.failures.put("disks", FailureKind.BUSY);

        time.advance(Duration.ofMinutes(2));
        assertThat(fresh(STEADY_AGE).orElseThrow().disks().orElseThrow()).containsKey("d-0");

        time.advance(Duration.ofMinutes(5));
        assertThat(fresh(STEADY_AGE).orElseThrow().disks().orElseThrow()).isEmpty();
    }

    @Test
    void onlyAShardThatWaitsIsExplainedAndOnlyOnceAMinute() {
        monitor.watch(ES, TARGET, PollMode.CHANGING);
        time.advance(Duration.ofMinutes(3));
        assertThat(fake.count("explain")).isZero();

        fake.draining = Set.of("d-0");
        time.advance(Duration.ofSeconds(30));
        Optional<AllocationExplanation> first = fresh(STEADY_AGE).orElseThrow().explanation();
        assertThat(first.orElseThrow().message(new Remedies("shop", "es")).text())
                .contains("books[0]", "filter: no node matches");
        fake.refusals = Map.of("filter", "the same cause with other numbers");
        time.advance(Duration.ofMinutes(2));
        assertThat(fake.count("explain")).isEqualTo(3);
        assertThat(fresh(STEADY_AGE).orElseThrow().explanation()).isEqualTo(first);

        fake.shardsOn = Set.of();
        time.advance(Duration.ofSeconds(2));
        assertThat(fresh(STEADY_AGE).orElseThrow().explanation()).isEmpty();
    }

    @Test
    void explanationThatFailsDoesNotFailThePoll() {
        fake.draining = Set.of("d-0");
        fake.failures.put("explain", FailureKind.UNEXPECTED);
        monitor.watch(ES, TARGET, PollMode.CHANGING);
        time.advance(Duration.ofSeconds(30));
        assertThat(fake.count("explain")).isEqualTo(1);
        assertThat(fresh(Duration.ofSeconds(2)).orElseThrow().explanation()).isEmpty();
    }

    @Test
    void jitterOnlyLengthensTheInterval() {
        jitter = 1;
        settle();
        time.advance(Duration.ofMinutes(60));
        assertThat(fake.mostInAMinute()).isLessThanOrEqualTo(6);
        assertThat(fake.requests.size()).isBetween(320, 330);
    }

    @Test
    void firstPollsAreSpread() {
        monitor.close();
        double[] next = {0};
        monitor = monitor(() -> (next[0] += 0.1) % 1);
        for (int i = 0; i < 9; i++) {
            monitor.watch(new ResourceID("es" + i, "ns"), TARGET, PollMode.STEADY);
        }
        assertThat(scheduler.scheduled()).hasSize(9).doesNotHaveDuplicates();
    }

    @Test
    void repeatedWatchCallsSendNoExtraRequests() {
        settle();
        for (int i = 0; i < 600; i++) {
            monitor.watch(ES, TARGET, PollMode.STEADY);
            time.advance(Duration.ofMillis(100));
        }
        assertThat(fake.requests).hasSize(6);
        assertThat(fake.targets).containsExactly(TARGET);
    }

    @Test
    void activeModePollsEverySecond() {
        monitor.watch(ES, TARGET, PollMode.ACTIVE);
        time.advance(Duration.ZERO);
        fake.requests.clear();
        time.advance(Duration.ofSeconds(10));
        assertThat(fake.count("health")).isEqualTo(10);
        assertThat(fake.count("view")).isEqualTo(10);
        assertThat(fake.count("versions")).isZero();
        assertThat(fresh(Duration.ofSeconds(2))).isPresent();
    }

    @Test
    void activeModePollsImmediatelyAndSteadyModeRestoresTheRate() {
        settle();
        monitor.watch(ES, TARGET, PollMode.ACTIVE);
        time.advance(Duration.ZERO);
        assertThat(fake.names()).containsExactly("health", "view");
        monitor.watch(ES, TARGET, PollMode.STEADY);
        time.advance(Duration.ofSeconds(1));
        fake.requests.clear();
        time.advance(Duration.ofMinutes(1));
        assertThat(fake.requests).hasSize(6);
    }

    @Test
    void readsTheNodesWhenTheHealthChanged() {
        settle();
        fake.nodes = List.of(fake.nodes.get(1));
        time.advance(Duration.ofSeconds(10));
        assertThat(fake.names()).containsExactly("health", "view", "versions");
        assertThat(fresh(STEADY_AGE).orElseThrow().nodes())
                .extracting(Node::name)
                .containsExactly("m-0");
        assertThat(notifications).containsExactly(ES, ES);
    }

    @Test
    void aRestartedNodeIsAskedForItsVersionAgain() {
        settle();
        fake.nodes = List.of(ScriptedElasticsearch.node("d-0", "other-process", "data"), fake.nodes.get(1));
        fake.version = "9.1.0";
        time.advance(Duration.ofMinutes(1));
        assertThat(fake.count("versions")).isEqualTo(1);
        assertThat(fresh(STEADY_AGE).orElseThrow().nodes().getFirst().version()).contains("9.1.0");
    }

    @Test
    void unreportedVersionIsUnknownAndRetriedWithinTheRateLimit() {
        fake.silentNode = Optional.of("d-0");
        settle();
        time.advance(Duration.ofMinutes(10));
        assertThat(fresh(STEADY_AGE).orElseThrow().nodes().getFirst().version()).isEmpty();
        assertThat(fake.mostInAMinute()).isLessThanOrEqualTo(6);
        fake.silentNode = Optional.empty();
        time.advance(Duration.ofMinutes(1));
        assertThat(fresh(STEADY_AGE).orElseThrow().nodes().getFirst().version()).contains("8.19.21");
    }

    @Test
    void failedPollKeepsTheFactsButTheyAreNotFresh() {
        settle();
        Instant before = time.instant();
        fake.failure = Optional.of(FailureKind.TIMED_OUT);
        time.advance(Duration.ofSeconds(10));
        assertThat(fresh(STEADY_AGE)).isEmpty();
        ElasticsearchFacts facts = monitor.facts(ES);
        assertThat(facts.known()).isPresent();
        assertThat(facts.pollFailure().orElseThrow().since()).isEqualTo(before.plusSeconds(10));

        fake.failure = Optional.of(FailureKind.UNREACHABLE);
        time.advance(Duration.ofSeconds(20));
        facts = monitor.facts(ES);
        assertThat(facts.pollFailure().orElseThrow().problem()).isEqualTo(FailureKind.UNREACHABLE);
        assertThat(facts.pollFailure().orElseThrow().since()).isEqualTo(before.plusSeconds(10));
        assertThat(facts.pollFailure().orElseThrow().at()).isEqualTo(before.plusSeconds(30));
        assertThat(fake.requests).as("one try each ten seconds").hasSize(3);

        fake.failure = Optional.empty();
        time.advance(Duration.ofSeconds(10));
        assertThat(fresh(Duration.ofSeconds(1))).as("everything was read again").isPresent();
        assertThat(notifications).as("known, timed out, unreachable, recovered").hasSize(4);
    }

    /** Prometheus asks for all clusters at once, and must not wait for those that do not answer. */
    @Test
    void statisticsAreReadOnlyFromAClusterThatAnswers() {
        assertThat(monitor.statistics(new ResourceID("es", "ns")).asOptional()).isEmpty();
        settle();
        assertThat(monitor.statistics(new ResourceID("es", "ns")).asOptional()).isPresent();
        assertThat(fake.targets).as("the connection of the polls").containsExactly(TARGET);

        fake.failure = Optional.of(FailureKind.TIMED_OUT);
        time.advance(Duration.ofSeconds(10));
        fake.requests.clear();
        assertThat(monitor.statistics(new ResourceID("es", "ns")).asOptional()).isEmpty();
        assertThat(fake.requests).isEmpty();
    }

    @Test
    void newAddressIsTriedImmediatelyAfterAFailure() {
        fake.failure = Optional.of(FailureKind.NO_ENDPOINT);
        settle();
        fake.failure = Optional.empty();
        monitor.watch(ES, target("10.0.0.2"), PollMode.STEADY);
        time.advance(Duration.ZERO);
        assertThat(fresh(Duration.ofSeconds(1))).isPresent();
        assertThat(fake.targets).containsExactly(TARGET, target("10.0.0.2"));
    }

    @Test
    void pollsStopWhileNoNodeRuns() {
        fake.failure = Optional.of(FailureKind.NO_ENDPOINT);
        monitor.watch(ES, NO_ENDPOINTS, PollMode.ACTIVE);
        time.advance(Duration.ZERO);
        assertThat(monitor.facts(ES).pollFailure().orElseThrow().problem()).isEqualTo(FailureKind.NO_ENDPOINT);
        assertThat(notifications).containsExactly(ES);
        fake.requests.clear();
        time.advance(Duration.ofMinutes(5));
        monitor.watch(ES, NO_ENDPOINTS, PollMode.ACTIVE);
        time.advance(Duration.ofMinutes(5));
        assertThat(fake.requests).isEmpty();

        fake.failure = Optional.empty();
        monitor.watch(ES, TARGET, PollMode.ACTIVE);
        time.advance(Duration.ZERO);
        assertThat(fresh(Duration.ofSeconds(1))).as("polled immediately").isPresent();
        fake.requests.clear();
        time.advance(Duration.ofSeconds(3));
        assertThat(fake.count("health")).isEqualTo(3);
    }

    /** After the last node has stopped, one more poll fails and invalidates the facts. Then the polls stop. */
    @Test
    void clusterIsPolledOnceAfterItsLastNodeStops() {
        monitor.watch(ES, TARGET, PollMode.ACTIVE);
        time.advance(Duration.ZERO);
        monitor.watch(ES, NO_ENDPOINTS, PollMode.ACTIVE);
        fake.failure = Optional.of(FailureKind.NO_ENDPOINT);
        time.advance(Duration.ofSeconds(1));
        assertThat(fresh(STEADY_AGE)).isEmpty();
        assertThat(notifications).hasSize(2);
        fake.requests.clear();
        time.advance(Duration.ofMinutes(1));
        assertThat(fake.requests).isEmpty();
    }

    /** An unreachable node may answer the next request. */
    @Test
    void unreachableNodesAreStillPolled() {
        fake.failure = Optional.of(FailureKind.UNREACHABLE);
        monitor.watch(ES, TARGET, PollMode.ACTIVE);
        time.advance(Duration.ofSeconds(5));
        assertThat(fake.count("health")).isEqualTo(6);
    }

    @Test
    void theEndOfAllRecoveriesNotifiesAlthoughTheHealthStays() {
        fake.initializingShards = 3;
        settle();
        time.advance(Duration.ofMinutes(2));
        notifications.clear();

        fake.initializingShards = 0;
        time.advance(Duration.ofMinutes(1));

        assertThat(notifications).containsExactly(ES);
    }

    @Test
    void changedCountersAndTimesDoNotNotify() {
        fake.initializingShards = 3;
        settle();
        time.advance(Duration.ofMinutes(2));
        notifications.clear();

        fake.initializingShards = 7;
        time.advance(Duration.ofMinutes(5));
        assertThat(notifications).isEmpty();
        assertThat(fresh(STEADY_AGE).orElseThrow().health().initializingShards())
                .isEqualTo(7);
    }

    @Test
    void twoClustersAtOneAddressAreAFailure() {
        settle();
        fake.healthName = "another";
        time.advance(Duration.ofSeconds(10));
        assertThat(fresh(STEADY_AGE)).isEmpty();
        assertThat(monitor.facts(ES).pollFailure().orElseThrow().problem()).isEqualTo(FailureKind.UNEXPECTED);
    }

    @Test
    void pollsContinueAfterAnException() {
        settle();
        fake.bug = Optional.of(new IllegalStateException("bug"));
        time.advance(Duration.ofSeconds(20));
        assertThat(monitor.facts(ES).pollFailure().orElseThrow().problem()).isEqualTo(FailureKind.UNEXPECTED);
        fake.bug = Optional.empty();
        time.advance(Duration.ofSeconds(10));
        assertThat(fresh(Duration.ofSeconds(1))).isPresent();
    }

    @Test
    void forgetClosesTheConnectionAndStopsThePolls() {
        settle();
        monitor.forget(ES);
        assertThat(monitor.facts(ES)).isEqualTo(ElasticsearchFacts.NONE);
        assertThat(fake.closed).isTrue();
        time.advance(Duration.ofMinutes(5));
        assertThat(fake.requests).isEmpty();
    }

    @Test
    void aClusterThatHangsAndAListenerThatHangsDelayNoOther() {
        CountDownLatch released = new CountDownLatch(1);
        Set<ResourceID> notified = ConcurrentHashMap.newKeySet();
        Target hanging = new Target(List.of(), false, "hangs", "", List.of(), Optional.empty());
        InstantSource clock = InstantSource.system();
        ElasticsearchMonitor real = new ElasticsearchMonitor(
                clock,
                target -> {
                    ScriptedElasticsearch one = new ScriptedElasticsearch(clock);
                    one.hangs = target.equals(hanging) ? Optional.of(released) : Optional.empty();
                    return one;
                },
                id -> {
                    notified.add(id);
                    ScriptedElasticsearch.hang(released);
                });
        try (real) {
            real.watch(new ResourceID("hangs", "ns"), hanging, PollMode.ACTIVE);
            for (int i = 0; i < 20; i++) {
                real.watch(new ResourceID("good" + i, "ns"), TARGET, PollMode.ACTIVE);
            }
            await().dontCatchUncaughtExceptions().atMost(Duration.ofSeconds(10)).until(() -> notified.size() == 20);
            Instant allNotifiedAt = clock.instant();
            await().dontCatchUncaughtExceptions().atMost(Duration.ofSeconds(10)).until(() -> notified.stream()
                    .allMatch(id -> real.facts(id)
                            .known()
                            .filter(known -> known.at().isAfter(allNotifiedAt))
                            .isPresent()));
            assertThat(real.facts(new ResourceID("hangs", "ns"))).isEqualTo(ElasticsearchFacts.NONE);
        } finally {
            released.countDown();
        }
    }

    private ElasticsearchMonitor monitor(DoubleSupplier random) {
        scheduler = new VirtualScheduler(time, random);
        return new ElasticsearchMonitor(
                time,
                target -> {
                    fake.targets.add(target);
                    return fake;
                },
                notifications::add,
                scheduler);
    }

    /** Watches until the first poll is done, and then clears the recorded requests. */
    private void settle() {
        monitor.watch(ES, TARGET, PollMode.STEADY);
        time.advance(Duration.ofSeconds((long) (3 * jitter)));
        fake.requests.clear();
    }

    private Optional<Known> fresh(Duration maxAge) {
        return monitor.facts(ES).fresh(time.instant(), maxAge);
    }

    private static Target target(String address) {
        return new Target(List.of(new Endpoint("es", address, 9200)), false, "op", "pw", List.of(), Optional.empty());
    }
}
