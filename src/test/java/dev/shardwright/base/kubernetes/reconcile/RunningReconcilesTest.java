package dev.shardwright.base.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.shardwright.api.ElasticCluster;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class RunningReconcilesTest {
    private final RunningReconciles reconciles = new RunningReconciles();

    @Test
    void returnsImmediatelyWhenNoReconcileRuns() throws InterruptedException {
        assertThat(reconciles.awaitEnd(Duration.ofMinutes(1))).isTrue();
    }

    @Test
    void waitsForRunningReconciles() throws InterruptedException {
        begin();
        assertThat(reconciles.awaitEnd(Duration.ofMillis(20))).isFalse();
        end();
        assertThat(reconciles.awaitEnd(Duration.ofMinutes(1))).isTrue();
    }

    /** The framework also reports the end of a reconcile that never started because its resource was deleted. */
    @Test
    void endWithoutStartIsIgnored() throws InterruptedException {
        Thread other = Thread.ofPlatform().start(this::end);
        other.join();
        begin();
        assertThat(reconciles.awaitEnd(Duration.ofMillis(20))).isFalse();
    }

    @Test
    void returnsWhenTheLastReconcileEnds() {
        begin();
        FutureTask<Boolean> ended = new FutureTask<>(() -> reconciles.awaitEnd(Duration.ofHours(1)));
        Thread waiting = Thread.ofPlatform().daemon().start(ended);
        await().dontCatchUncaughtExceptions()
                .atMost(Duration.ofMinutes(1))
                .until(() -> waiting.getState() == Thread.State.TIMED_WAITING);
        end();
        assertThat(ended).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(true);
    }

    @Test
    void noReconcileBeginsAfterTheStop() throws InterruptedException {
        reconciles.refuseNew();
        assertThatThrownBy(this::begin).hasMessageContaining("the operator stops");
        assertThat(reconciles.awaitEnd(Duration.ZERO)).isTrue();
    }

    @Test
    void errorIsWrappedInAnExceptionToCauseARetry() {
        Error error = new StackOverflowError();
        assertThatThrownBy(() -> reconciles.timeControllerExecution(execution(() -> {
                    throw error;
                })))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the reconcile ended with java.lang.StackOverflowError")
                .hasCause(error);
    }

    @Test
    void resultsAndExceptionsAreUnchanged() throws Exception {
        assertThat(reconciles.timeControllerExecution(execution(() -> "done"))).isEqualTo("done");
        IllegalArgumentException exception = new IllegalArgumentException();
        assertThatThrownBy(() -> reconciles.timeControllerExecution(execution(() -> {
                    throw exception;
                })))
                .isSameAs(exception);
    }

    private static Metrics.ControllerExecution<String> execution(Callable<String> reconcile) {
        return new Metrics.ControllerExecution<>() {
            @Override
            public String name() {
                return "reconcile";
            }

            @Override
            public String controllerName() {
                return "cluster";
            }

            @Override
            public String successTypeName(String result) {
                return "status";
            }

            @Override
            public ResourceID resourceID() {
                return new ResourceID("es", "ns");
            }

            @Override
            public Map<String, Object> metadata() {
                return Map.of();
            }

            @Override
            public String execute() throws Exception {
                return reconcile.call();
            }
        };
    }

    private void begin() {
        reconciles.reconciliationExecutionStarted(new ElasticCluster(), Map.of());
    }

    private void end() {
        reconciles.reconciliationExecutionFinished(new ElasticCluster(), Map.of());
    }
}
