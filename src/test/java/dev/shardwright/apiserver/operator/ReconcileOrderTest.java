package dev.shardwright.apiserver.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.base.kubernetes.reconcile.ChangeSignal;
import dev.shardwright.base.kubernetes.reconcile.ControllerStop;
import dev.shardwright.base.kubernetes.reconcile.HeldNamespaces;
import dev.shardwright.base.kubernetes.reconcile.ReconcileQueue;
import dev.shardwright.base.kubernetes.reconcile.RunningReconciles;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.EventProcessor;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order of the first reconciles after a start, with one thread that the test holds back. */
class ReconcileOrderTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final List<String> NAMES =
            IntStream.range(0, 12).mapToObj(i -> "es-" + i).toList();

    private final KubernetesClient client = ApiServer.shared().client();
    private final String namespace = ApiServer.shared().newNamespace();
    private final Recording reconciler = new Recording();
    private final RunningReconciles reconciles = new RunningReconciles();
    private final Set<String> updated = ConcurrentHashMap.newKeySet();
    private final Metrics updates = new Metrics() {
        @Override
        public void receivedEvent(Event event, Map<String, Object> metadata) {
            if (event instanceof ResourceEvent own && own.getAction() == ResourceAction.UPDATED) {
                updated.add(event.getRelatedCustomResourceID().getName());
            }
        }
    };
    private final Operator operator = new Operator(o -> o.withKubernetesClient(client)
            .withCloseClientOnStop(false)
            .withConcurrentReconciliationThreads(1)
            .withMetrics(new AggregatedMetrics(
                    List.of(reconciles, new ReconcileQueue(() -> {}, new HeldNamespaces()), updates))));

    static final class Recording implements Reconciler<ElasticCluster> {
        final List<String> order = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> goOn = new CompletableFuture<>();
        final ChangeSignal<ElasticCluster> signal = new ChangeSignal<>(gone -> {});

        @Override
        public List<EventSource<?, ElasticCluster>> prepareEventSources(EventSourceContext<ElasticCluster> context) {
            return List.of(signal);
        }

        @Override
        public UpdateControl<ElasticCluster> reconcile(ElasticCluster cluster, Context<ElasticCluster> context) {
            order.add(cluster.getMetadata().getName());
            goOn.join();
            return UpdateControl.noUpdate();
        }
    }

    @BeforeEach
    void createReadyClusters() {
        for (String name : NAMES) {
            client.resource("""
                    apiVersion: shardwright.dev/v1alpha1
                    kind: ElasticCluster
                    metadata: {name: %s}
                    spec:
                      version: 8.19.21
                      nodePools: [{name: all, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]
                    """.formatted(name)).inNamespace(namespace).create();
            setReady(name, "True");
        }
    }

    @AfterEach
    void stop() {
        reconciler.goOn.complete(null);
        operator.stop();
    }

    @Test
    void changesAndEventsOvertakeTheClustersThatAlreadyWait() {
        start();
        List<String> waiting =
                NAMES.stream().filter(name -> !reconciler.order.contains(name)).toList();
        String withEvent = waiting.get(3);
        String changed = waiting.get(7);

        reconciler.signal.changed(new ResourceID(withEvent, namespace));
        change(changed);
        await().dontCatchUncaughtExceptions().atMost(LONG).until(() -> updated.contains(changed));

        assertThat(firstReconciles().subList(1, 3)).containsExactly(changed, withEvent);
    }

    @Test
    void workFromBeforeTheStartComesFirst() {
        setReady("es-3", "False");
        change("es-7");

        start();

        // The first resource that the framework submits finds the thread free.
        List<String> order = firstReconciles();
        assertThat(order.subList(1, 3))
                .startsWith(Stream.of("es-7", "es-3")
                        .filter(name -> !name.equals(order.getFirst()))
                        .toArray(String[]::new));
    }

    @Test
    void noWaitingReconcileStartsAfterTheStop() throws Exception {
        start();
        assertThat(ControllerStop.stop(operator, reconciles, Duration.ZERO)).isFalse();

        reconciler.goOn.complete(null);

        assertThat(ControllerStop.stop(operator, reconciles, LONG)).isTrue();
        operator.stop();
        assertThat(reconciler.order).hasSize(1);
    }

    @Test
    void aTaskThatTheFrameworkHasNotReportedStillRuns() {
        start();
        reconciler.goOn.complete(null);
        Executor threads =
                operator.getConfigurationService().getExecutorServiceManager().reconcileExecutorService();

        assertThat(CompletableFuture.runAsync(() -> {}, threads)).succeedsWithin(LONG);
    }

    private void start() {
        operator.register(reconciler, o -> o.settingNamespaces(namespace));
        operator.start();
        EventProcessor<?> events =
                ((Controller<?>) operator.getRegisteredControllers().iterator().next()).getEventProcessor();
        await().dontCatchUncaughtExceptions()
                .atMost(LONG)
                .until(() -> !reconciler.order.isEmpty()
                        && NAMES.stream().allMatch(name -> events.isUnderProcessing(new ResourceID(name, namespace))));
    }

    /** Lets the reconciles run until each cluster has had one. */
    private List<String> firstReconciles() {
        reconciler.goOn.complete(null);
        await().dontCatchUncaughtExceptions().atMost(LONG).until(() -> reconciler.order.containsAll(NAMES));
        return reconciler.order.stream().distinct().toList();
    }

    private void change(String name) {
        cluster(name).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"paused\": true}}");
    }

    private void setReady(String name, String status) {
        cluster(name).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"conditions": [{"type": "Ready", "status": "%s", "reason": "Test", "message": "",
                  "observedGeneration": 1, "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
                """.formatted(status));
    }

    private Resource<ElasticCluster> cluster(String name) {
        return client.resources(ElasticCluster.class).inNamespace(namespace).withName(name);
    }
}
