package dev.shardwright.server;

import dev.shardwright.api.HasConditions;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.workflow.StoppedException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.content.ContentWorkflows;
import dev.shardwright.lifecycle.LifecycleWorkflows;
import dev.shardwright.migration.MigrationWorkflows;
import dev.shardwright.migration.documents.OperatorPod;
import dev.shardwright.snapshot.backup.SnapshotWorkflows;
import dev.shardwright.snapshot.repository.RepositoryWorkflows;
import dev.shardwright.snapshot.restore.RestoreWorkflows;
import dev.shardwright.snapshot.schedule.ScheduleWorkflows;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The operator of a {@link Site}, from its start to its end. It runs one workflow at a time. Each change in the
 * namespace wakes all other workflows, so tests do not show that a reconciler watches the right objects.
 */
final class SiteOperator implements AutoCloseable {
    private static final String FINALIZER = "shardwright.dev/cleanup";

    private final SiteKubernetes kubernetes;
    private final InstantSource clock;
    private final UnaryOperator<Duration> pauses;
    private final Consumer<String> beforeRequest;
    private final ConnectionPool connections = new ConnectionPool(InstantSource.system());
    private final List<KindWorkflows<?, ?>> kinds;
    /** By the UID of the resource, in the order of their next turns. */
    private final SequencedMap<String, WorkflowTask<?, ?>> tasks = new LinkedHashMap<>();

    private final AtomicInteger requestsLeft = new AtomicInteger(Integer.MAX_VALUE);
    private long seenVersion = -1;

    /** @param beforeRequest called with the name of each method of the client for Elasticsearch */
    SiteOperator(
            SiteKubernetes kubernetes,
            OperatorPod pod,
            InstantSource clock,
            UnaryOperator<Duration> pauses,
            Consumer<String> beforeRequest) {
        this.kubernetes = kubernetes;
        this.clock = clock;
        this.pauses = pauses;
        this.beforeRequest = beforeRequest;
        TargetClusters clusters = new TargetClusters(endpoint -> observed(DataApi.class, connections.to(endpoint)));
        kinds = List.of(
                RepositoryWorkflows.of(kubernetes, clusters),
                SnapshotWorkflows.of(kubernetes, clusters, clock),
                ScheduleWorkflows.of(kubernetes, clusters, clock),
                RestoreWorkflows.of(kubernetes, clusters),
                MigrationWorkflows.of(kubernetes, clusters, pod),
                LifecycleWorkflows.of(kubernetes, clusters),
                ContentWorkflows.of(kubernetes, clusters));
    }

    private <T> T observed(Class<T> api, Object client) {
        return api.cast(Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, (proxy, method, values) -> {
            Class<?> result = method.getReturnType();
            try {
                if (result.getSimpleName().endsWith("Api")) {
                    return observed(result, method.invoke(client, values));
                }
                beforeRequest.accept(method.getName());
                Object answer = method.invoke(client, values);
                requestsLeft.decrementAndGet();
                if (isKilled()) {
                    throw new StoppedException();
                }
                return answer;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    void killAfter(int requests) {
        requestsLeft.set(requests);
    }

    boolean isKilled() {
        return requestsLeft.get() <= 0;
    }

    /** The class of a kind that has workflows. */
    Optional<Class<? extends HasMetadata>> kind(String name) {
        return kinds.stream()
                .<Class<? extends HasMetadata>>map(KindWorkflows::kind)
                .filter(kind -> kind.getSimpleName().equals(name))
                .findFirst();
    }

    /** Gives one workflow its turn. Returns false if all of them pause. */
    boolean step() {
        if (seenVersion != kubernetes.version()) {
            tasks.values().forEach(WorkflowTask::wake);
            reconcile();
        }
        Optional<String> next =
                tasks.keySet().stream().filter(uid -> tasks.get(uid).isDue()).findFirst();
        if (next.isEmpty()) {
            reconcile();
            return false;
        }
        WorkflowTask<?, ?> task = tasks.remove(next.get());
        task.resume();
        if (seenVersion != kubernetes.version()) {
            tasks.values().forEach(WorkflowTask::wake);
        }
        tasks.put(next.get(), task);
        if (seenVersion != kubernetes.version() || task.hasEnded()) {
            reconcile();
        }
        return true;
    }

    private void reconcile() {
        seenVersion = kubernetes.version();
        kinds.forEach(this::reconcile);
    }

    private <R extends CustomResource<?, S>, S extends HasConditions> void reconcile(KindWorkflows<R, S> kind) {
        for (R resource : kubernetes.all(kind.kind()).toList()) {
            String uid = resource.getMetadata().getUid();
            WorkflowTask<?, ?> last = tasks.get(uid);
            if (last != null && !last.isFor(resource)) {
                last.stop();
            } else if (last != null && !last.hasEnded()) {
                continue;
            }
            tasks.remove(uid);
            if (!resource.isMarkedForDeletion()) {
                boolean needsFinalizer = kind.deletion().isPresent() && !resource.hasFinalizer(FINALIZER);
                R current =
                        needsFinalizer ? kubernetes.change(resource, copy -> copy.addFinalizer(FINALIZER)) : resource;
                if (!kind.isFinished().test(current)) {
                    start(current, kind.work().get());
                }
            } else if (last != null && last.isFor(resource) && last.hasFinished()) {
                kubernetes.change(resource, copy -> copy.removeFinalizer(FINALIZER));
            } else if (resource.hasFinalizer(FINALIZER)) {
                start(resource, kind.deletion().orElseThrow());
            }
        }
    }

    private <R extends CustomResource<?, S>, S extends HasConditions> void start(
            R resource, Function<WorkflowRun<R, S>, Workflow<S>> workflow) {
        WorkflowTask<R, S> task = new WorkflowTask<>(resource, kubernetes, clock, pauses);
        task.start(workflow);
        tasks.put(resource.getMetadata().getUid(), task);
    }

    @Override
    public void close() {
        tasks.values().forEach(WorkflowTask::stop);
        connections.close();
    }
}
