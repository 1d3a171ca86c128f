package dev.shardwright.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.base.workflow.StoppedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.fakes.FakeElasticsearch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TargetClustersTest {
    private static final ClusterEndpoint ENDPOINT = new ClusterEndpoint(
            "ns/es",
            Target.outside(BaseUrl.of("https://search.example.org"), new Authentication.None(), new Trust.Public()));

    private LinkState lookup = new LinkState.Usable(ENDPOINT);
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final TargetClusters clusters = new TargetClusters(endpoint -> new FakeElasticsearch());
    private final TargetCluster cluster = clusters.at(() -> lookup, () -> {
        if (stopped.get()) {
            throw new StoppedException();
        }
    });

    @Test
    void anAnswerIsReturned() {
        String answer = cluster.ask(api -> Reply.answer("a"));
        String value = cluster.require(api -> Reply.answer(new Outcome.Accepted<>("a")));
        assertThat(answer).isEqualTo("a");
        assertThat(value).isEqualTo("a");
    }

    @ParameterizedTest
    @EnumSource(FailureKind.class)
    void withoutAnAnswerTheWorkflowWaits(FailureKind problem) {
        assertThatThrownBy(() -> cluster.ask(api -> Reply.failure(problem, "https://search.example.org is silent")))
                .isInstanceOfSatisfying(
                        WaitingException.class, e -> assertThat(e.reason()).isEqualTo(TargetCluster.reason(problem)))
                .hasMessageEndingWith(" is silent");
    }

    @Test
    void aRefusalIsAnAnswerUnlessTheRequestIsRequired() {
        Outcome<String> refused = new Outcome.Refused<>(new ErrorResponse(400, "type", "reason", List.of(), List.of()));
        Outcome<String> verdict = cluster.ask(api -> Reply.answer(refused));
        assertThat(verdict).isEqualTo(refused);
        assertThatThrownBy(() -> cluster.require(api -> Reply.answer(refused)))
                .isInstanceOf(WaitingException.class)
                .hasMessage("type: reason");
    }

    @Test
    void noRequestIsSentWithoutACluster() {
        lookup = new LinkState.Unusable(ConnectionReason.ClusterMissing, "there is none");
        assertThatThrownBy(() -> cluster.ask(api -> {
                    throw new AssertionError("no request is expected");
                }))
                .isInstanceOf(WaitingException.class)
                .hasMessage("there is none");
    }

    @Test
    void aStoppedWorkflowSendsNoRequest() {
        stopped.set(true);
        assertThatThrownBy(() -> cluster.ask(api -> {
                    throw new AssertionError("no request is expected");
                }))
                .isInstanceOf(StoppedException.class);
    }

    @Test
    void oneClusterGetsFourRequestsAtATime() throws InterruptedException {
        CountDownLatch four = new CountDownLatch(4);
        CountDownLatch release = new CountDownLatch(1);
        AtomicInteger most = new AtomicInteger();
        AtomicInteger now = new AtomicInteger();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            threads.add(Thread.ofVirtual()
                    .start(() -> cluster.ask(api -> {
                        most.accumulateAndGet(now.incrementAndGet(), Math::max);
                        four.countDown();
                        await(release);
                        now.decrementAndGet();
                        return Reply.answer("a");
                    })));
        }
        four.await();
        Awaitility.await("the other requests wait too")
                .dontCatchUncaughtExceptions()
                .atMost(Duration.ofMinutes(1))
                .until(() -> threads.stream().noneMatch(thread -> thread.getState() == Thread.State.RUNNABLE));
        release.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(most).hasValue(4);
    }

    /** If a cluster does not answer, each request takes half a minute. */
    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aStoppedWorkflowLeavesTheRequestQueue() throws InterruptedException {
        CountDownLatch busy = new CountDownLatch(4);
        CountDownLatch release = new CountDownLatch(1);
        for (int i = 0; i < 4; i++) {
            Thread.ofVirtual()
                    .start(() -> cluster.ask(api -> {
                        busy.countDown();
                        await(release);
                        return Reply.answer("a");
                    }));
        }
        busy.await();
        CountDownLatch asks = new CountDownLatch(1);
        TargetCluster fifth = clusters.at(
                () -> {
                    asks.countDown();
                    return lookup;
                },
                () -> {
                    if (stopped.get()) {
                        throw new StoppedException();
                    }
                });
        FutureTask<String> answer = new FutureTask<>(() -> fifth.ask(api -> Reply.answer("a")));
        Thread.ofVirtual().start(answer);
        asks.await();
        stopped.set(true);
        assertThatThrownBy(answer::get).hasCauseInstanceOf(StoppedException.class);
        release.countDown();
    }

    /** While a request waits in the queue, the cluster can be deleted or get another address. */
    @Test
    void theClusterIsLookedUpAgainBeforeTheRequestIsSent() {
        Iterator<LinkState> lookups = List.of(
                        lookup, new LinkState.Unusable(ConnectionReason.ClusterMissing, "it is deleted"))
                .iterator();
        assertThatThrownBy(() -> clusters.at(lookups::next, () -> {}).ask(api -> Reply.answer("a")))
                .isInstanceOf(WaitingException.class)
                .hasMessage("it is deleted");
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
