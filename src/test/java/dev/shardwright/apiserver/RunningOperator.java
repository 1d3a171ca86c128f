package dev.shardwright.apiserver;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.OperatorSettings;
import dev.shardwright.base.kubernetes.reconcile.ReconcileQueue;
import dev.shardwright.base.workflow.WorkflowRunner;
import dev.shardwright.cluster.ElasticClusterReconciler;
import dev.shardwright.content.ClusterContentReconciler;
import dev.shardwright.kibana.KibanaReconciler;
import dev.shardwright.lifecycle.IndexLifecycleReconciler;
import dev.shardwright.migration.MigrationReconciler;
import dev.shardwright.operator.NamespaceList;
import dev.shardwright.operator.metrics.FleetMetrics;
import dev.shardwright.snapshot.backup.LastBackupNotes;
import dev.shardwright.snapshot.backup.SnapshotReconciler;
import dev.shardwright.snapshot.recovery.RecoveryPauseEnd;
import dev.shardwright.snapshot.repository.SnapshotRepositoryReconciler;
import dev.shardwright.snapshot.restore.controller.RestoreReconciler;
import dev.shardwright.snapshot.schedule.SnapshotScheduleReconciler;
import dev.shardwright.user.ElasticUserReconciler;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.config.ResolvedControllerConfiguration;
import io.javaoperatorsdk.operator.api.config.informer.InformerConfiguration;
import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.source.informer.ManagedInformerEventSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The real reconcilers in a real operator, for one namespace or a list. */
public final class RunningOperator implements AutoCloseable {
    private static final Set<String> ZONE_KEYS = Set.of("topology.kubernetes.io/zone");

    private static final OperatorSettings SETTINGS =
            new OperatorSettings("default", "shardwright", false, ElasticClusterSpec.REGISTRY, ZONE_KEYS);

    private final Map<String, Integer> finishedReconciles = new ConcurrentHashMap<>(); // by kind
    private final Map<String, Integer> reconciles = new ConcurrentHashMap<>(); // by kind and name
    private final List<String> brokenInformers = new CopyOnWriteArrayList<>();
    /** Workflows run in virtual threads that the framework does not track. Each is recorded when it reads the clock. */
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    private final KubernetesClient client;
    private final String namespace;
    private final Predicate<Class<?>> kinds;
    private final InstantSource clock;
    private final ConnectionPool connections;
    private final ElasticClusterReconciler reconciler;
    private final SnapshotRepositoryReconciler repositories;
    private final SnapshotReconciler snapshots;
    private final RestoreReconciler restores;
    private final SnapshotScheduleReconciler schedules;
    private final MigrationReconciler migrations;
    private final KibanaReconciler kibanas;
    private final ElasticUserReconciler users;
    private final IndexLifecycleReconciler lifecycles;
    private final ClusterContentReconciler contents;
    private final Operator operator;
    private final NamespaceList list;

    /**
     * Starts the operator with this client. Closing the operator also closes the client.
     *
     * @param kinds whether the controller of a kind runs
     */
    public RunningOperator(KubernetesClient client, String namespace, InstantSource time, Predicate<Class<?>> kinds) {
        this(client, List.of(namespace), time, kinds);
    }

    /** The same for several namespaces. {@link #cachesAreCurrent} works only with one. */
    public RunningOperator(
            KubernetesClient client, List<String> namespaces, InstantSource time, Predicate<Class<?>> kinds) {
        this.kinds = kinds;
        this.client = client;
        this.namespace = namespaces.getFirst();
        this.clock = () -> {
            if (Thread.currentThread().isVirtual()) {
                threads.add(Thread.currentThread());
            }
            return time.instant();
        };
        ClusterDirectory clusters = new ClusterDirectory();
        list = new NamespaceList(
                namespaces.size() > 1 ? namespaces : List.of(),
                client,
                clusters.heldNamespaces(),
                time,
                Duration.ofMillis(500));
        connections = new ConnectionPool(clock);
        reconciler = new ElasticClusterReconciler(
                client,
                clock,
                clusters,
                SETTINGS,
                new RecoveryPauseEnd(connections),
                new LastBackupNotes(),
                connections);
        repositories = new SnapshotRepositoryReconciler(client, clock, clusters, connections);
        snapshots = new SnapshotReconciler(client, clock, clusters, connections);
        restores = new RestoreReconciler(client, clock, clusters, connections);
        schedules = new SnapshotScheduleReconciler(client, clock, clusters, connections);
        migrations = new MigrationReconciler(client, clock, clusters, connections);
        users = new ElasticUserReconciler(client, clock, clusters);
        kibanas = new KibanaReconciler(client, clock, clusters, SETTINGS);
        lifecycles = new IndexLifecycleReconciler(client, clock, clusters, connections);
        contents = new ClusterContentReconciler(client, clock, clusters, connections);
        operator = new Operator(o -> o.withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .withInformerStoppedHandler(this::informerStopped)
                // A write after the stop would be counted as a write of the next operator.
                .withReconciliationTerminationTimeout(Duration.ofSeconds(30))
                .withMetrics(new AggregatedMetrics(List.of(
                        new Metrics() {
                            @Override
                            public void reconciliationExecutionStarted(
                                    HasMetadata resource, Map<String, Object> metadata) {
                                String name = resource.getMetadata().getName();
                                reconciles.merge(resource.getKind() + " " + name, 1, Integer::sum);
                            }

                            @Override
                            public void finishedReconciliation(HasMetadata resource, Map<String, Object> metadata) {
                                finishedReconciles.merge(resource.getKind(), 1, Integer::sum);
                            }

                            /**
                             * Wraps an Error, as the real operator does: the framework never completes a reconcile that throws
                             * an Error.
                             */
                            @Override
                            public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
                                try {
                                    return execution.execute();
                                } catch (Error e) {
                                    throw new IllegalStateException("the reconcile ended with " + e, e);
                                }
                            }
                        },
                        new ReconcileQueue(() -> {}, clusters.heldNamespaces())))));
        register(ElasticCluster.class, reconciler);
        register(SnapshotRepository.class, repositories);
        register(Snapshot.class, snapshots);
        register(Restore.class, restores);
        register(SnapshotSchedule.class, schedules);
        register(Migration.class, migrations);
        register(ElasticUser.class, users);
        register(Kibana.class, kibanas);
        register(IndexLifecycle.class, lifecycles);
        register(ClusterContent.class, contents);
        reconciler.followReferrers(operator);
        try {
            list.start(operator, operator::start);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private <R extends HasMetadata> void register(Class<R> kind, Reconciler<R> controller) {
        if (!kinds.test(kind)) {
            return;
        }
        if (list.isEmpty()) {
            operator.<R>register(controller, o -> o.settingNamespaces(namespace));
            return;
        }
        ControllerConfiguration<R> usual = ControllerConfigurationOverrider.override(
                        operator.getConfigurationService().getConfigurationFor(controller))
                .settingNamespaces(list.reconciled().keySet())
                .build();
        InformerConfiguration<R> informers = list.informers(usual.getInformerConfig());
        operator.register(controller, new ResolvedControllerConfiguration<R>(usual) {
            @Override
            public InformerConfiguration<R> getInformerConfig() {
                return informers;
            }
        });
    }

    public NamespaceList namespaces() {
        return list;
    }

    /** Records the failure. By default, the framework exits the process when an informer fails. */
    private void informerStopped(SharedIndexInformer<?> informer, Throwable error) {
        if (error != null) {
            brokenInformers.add(informer.getApiTypeClass().getSimpleName() + ": " + error);
        }
    }

    /** Informers that stopped with an error. */
    public List<String> brokenInformers() {
        return brokenInformers;
    }

    /** How often each resource was reconciled so far, by kind and name. */
    public Map<String, Integer> reconciles() {
        return Map.copyOf(reconciles);
    }

    /** Keeps the caches and reconciles nothing, as a replica does that waits for the lease. */
    public void standBy() {
        operator.getRegisteredControllers()
                .forEach(controller ->
                        ((Controller<?>) controller).getEventProcessor().stop());
    }

    /** The metrics in the text format of Prometheus. */
    public String metrics() {
        StringBuilder text = new StringBuilder();
        new FleetMetrics(operator, reconciler, list::reconciled, clock).write(text::append);
        return text.toString();
    }

    /** The number of reconciles that finished without an error. */
    public int finishedReconciles() {
        return finishedReconciles.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The number of reconciles of one kind that finished without an error. */
    public int finishedReconciles(String kind) {
        return finishedReconciles.getOrDefault(kind, 0);
    }

    /** Whether the caches have the same object versions that another client reads from the API server. */
    public boolean cachesAreCurrent(KubernetesClient other) {
        Map<List<Object>, Set<String>> stored = new HashMap<>();
        return informers().allMatch(i -> stored.computeIfAbsent(
                        Arrays.asList(kind(i), selector(i)),
                        key -> versions(other
                                .resources(kind(i))
                                .inNamespace(namespace)
                                .withLabelSelector(selector(i))
                                .list()
                                .getItems()
                                .stream()))
                .equals(versions(i.list(r -> true))));
    }

    /** Whether a reconcile or a workflow step is running. */
    public boolean isWorking() {
        threads.removeIf(thread -> !thread.isAlive());
        return isReconciling() || threads.stream().anyMatch(RunningOperator::isInWorkflowStep);
    }

    private static boolean isInWorkflowStep(Thread thread) {
        List<String> methods = Stream.of(thread.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(WorkflowRunner.class.getName()))
                .map(StackTraceElement::getMethodName)
                .toList();
        boolean isInRound = Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("dev.shardwright.user.ClusterUsers"));
        boolean sleeps = methods.contains("sleep") && thread.getState() != Thread.State.RUNNABLE;
        return isInRound || (!methods.isEmpty() && !sleeps);
    }

    /** Whether a reconcile is running or is about to start. */
    private boolean isReconciling() {
        return controllers().anyMatch(c -> c.getEventSourceManager()
                .getControllerEventSource()
                .keys()
                .anyMatch(c.getEventProcessor()::isUnderProcessing));
    }

    private Stream<Controller<?>> controllers() {
        return operator.getRegisteredControllers().stream().map(c -> (Controller<?>) c);
    }

    /** All informers except those for Events, which use field selectors. No controller writes such Events here. */
    private Stream<ManagedInformerEventSource<?, ?, ?>> informers() {
        return controllers()
                .flatMap(c -> Stream.concat(
                        c.getEventSourceManager().getRegisteredEventSources().stream(),
                        Stream.of(c.getEventSourceManager().getControllerEventSource())))
                .filter(ManagedInformerEventSource.class::isInstance)
                .<ManagedInformerEventSource<?, ?, ?>>map(s -> (ManagedInformerEventSource<?, ?, ?>) s)
                .filter(i -> kind(i) != Event.class);
    }

    private static Class<? extends HasMetadata> kind(ManagedInformerEventSource<?, ?, ?> informer) {
        return informer.configuration().getInformerConfig().getResourceClass();
    }

    private static String selector(ManagedInformerEventSource<?, ?, ?> informer) {
        return informer.configuration().getInformerConfig().getLabelSelector();
    }

    private static Set<String> versions(Stream<? extends HasMetadata> objects) {
        return objects.map(o -> o.getMetadata().getUid() + " " + o.getMetadata().getResourceVersion())
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        list.close();
        operator.stop();
        reconciler.close();
        repositories.close();
        snapshots.close();
        restores.close();
        schedules.close();
        migrations.close();
        users.close();
        kibanas.close();
        lifecycles.close();
        contents.close();
        connections.close();
        client.close();
    }
}
