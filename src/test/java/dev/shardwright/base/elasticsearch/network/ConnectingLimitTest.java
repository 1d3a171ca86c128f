package dev.shardwright.base.elasticsearch.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConnectingLimitTest {
    private static final Duration NEVER = Duration.ofDays(1);

    private final List<String> begun = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> answers = new CompletableFuture<>();

    @AfterEach
    void answer() {
        answers.complete(null);
    }

    @Test
    void requestsBeyondTheLimitWaitAndBeginInTheirOrder() throws InterruptedException {
        ConnectingLimit limit = new ConnectingLimit(1, NEVER);
        send(limit, "first");
        send(limit, "second");
        send(limit, "third");
        Thread later = blocked(() -> {
            limit.awaitEarlierRequests();
            begun.add("later work");
        });
        assertThat(begun).containsExactly("first");

        answers.complete(null);

        later.join();
        assertThat(begun).containsExactly("first", "second", "third", "later work");
    }

    @Test
    void aServerThatDoesNotAnswerLosesItsTurn() {
        ConnectingLimit limit = new ConnectingLimit(1, Duration.ofMillis(10));
        send(limit, "silent");

        assertThat(limit.inTurn(() -> "answer")).isEqualTo("answer");
    }

    @Test
    void aRequestThatThrowsEndsItsTurn() {
        ConnectingLimit limit = new ConnectingLimit(1, NEVER);
        assertThatThrownBy(() -> limit.inTurn(() -> {
                    throw new IllegalStateException("failed");
                }))
                .hasMessage("failed");

        assertThat(limit.inTurn(() -> "answer")).isEqualTo("answer");
    }

    @Test
    void anInterruptedThreadDoesNotWait() {
        ConnectingLimit limit = new ConnectingLimit(1, NEVER);
        send(limit, "first");
        Thread.currentThread().interrupt();

        assertThat(limit.inTurn(Thread::interrupted)).isTrue();
    }

    private void send(ConnectingLimit limit, String name) {
        blocked(() -> limit.inTurn(() -> {
            begun.add(name);
            return answers.join();
        }));
    }

    private static Thread blocked(Runnable work) {
        Thread thread = Thread.ofVirtual().start(work);
        await().dontCatchUncaughtExceptions().until(() -> thread.getState() == Thread.State.WAITING);
        return thread;
    }
}
