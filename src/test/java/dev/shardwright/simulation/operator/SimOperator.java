package dev.shardwright.simulation.operator;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.apply.Applier;
import dev.shardwright.base.kubernetes.status.StatusGate;
import dev.shardwright.cluster.ClusterState;
import dev.shardwright.cluster.EffectiveSpec;
import dev.shardwright.cluster.ReconcileSteps;
import dev.shardwright.cluster.Reconciliation;
import dev.shardwright.cluster.actions.ClaimCheck;
import dev.shardwright.cluster.actions.KubernetesActions;
import dev.shardwright.cluster.actions.LabelRepair;
import dev.shardwright.cluster.actions.PlanExecutor;
import dev.shardwright.cluster.observation.NodeProcess;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.Observer;
import dev.shardwright.cluster.observation.PendingDeletions;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.CredentialsManager;
import dev.shardwright.cluster.status.ClusterStatusFactory;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusAdditions;
import dev.shardwright.cluster.status.publish.StatusPace;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.Trace;
import dev.shardwright.simulation.Violation;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.simulation.elasticsearch.SimApi;
import dev.shardwright.simulation.kubernetes.Informers;
import dev.shardwright.simulation.kubernetes.Infrastructure;
import dev.shardwright.simulation.kubernetes.Interruptions;
import dev.shardwright.simulation.kubernetes.ObjectStore;
import dev.shardwright.simulation.kubernetes.SimKubernetes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The operator's process around the real reconcile: caches, monitor, status, and the state that a crash loses. */
public final class SimOperator {
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            StatefulSet.class,
            ControllerRevision.class,
            Pod.class,
            PersistentVolumeClaim.class,
            ConfigMap.class,
            Secret.class,
            Service.class,
            ServiceAccount.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class);

    private final VirtualClock clock;
    private final SeededRandom random;
    private final Trace trace;
    private final ObjectStore store;
    private final SimKubernetes kubernetes;
    private final Interruptions interruptions;
    private final SimApi elasticsearch;
    private final Infrastructure infrastructure;
    private final SimResource resource;
    private final ReconciliationFactory factory;
    private final Consumer<ReconcileResult> listener;
    private Optional<OperatorProcess> process = Optional.empty();
    private int lag = 200;
    private int hanging;
    private boolean generatesKeys;
    private boolean asksNodes;
    private int reconciles;
    private int statusWrites;

    /** The in-memory state of one process. */
    private final class OperatorProcess implements Reconciliation.Reporting {
        private final Informers informers =
                new Informers(clock, random.split(), store, KINDS, () -> SimOperator.this.wake());
        private final SimMonitor monitor =
                new SimMonitor(clock, random.split(), trace, elasticsearch, interruptions, SimOperator.this);
        private final ClusterState state = ClusterState.empty(resource.live());
        private final Credentials fixed = SimCredentials.of(resource.live(), informers);
        private final Reconciliation reconcile;
        private ElasticCluster seen = resource.live();
        private final long started = clock.now();
        private boolean due;
        private int timer;

        OperatorProcess() {
            PendingDeletions expectations = new PendingDeletions();
            Applier applier = new Applier(kubernetes, informers, (about, from, to) -> {});
            PlanExecutor executor = new PlanExecutor(
                    applier,
                    new KubernetesActions(kubernetes, informers, expectations),
                    new ClaimCheck(kubernetes, informers),
                    monitor,
                    ElasticClusterSpec.REGISTRY,
                    "default");
            reconcile = factory.make(new ReconcileSteps(
                    clock,
                    new Observer(informers, new SimExternalState(infrastructure, clock, monitor::facts), expectations),
                    new LabelRepair(new UnlabelledObjects(store, kubernetes), informers),
                    cluster -> store.list(SnapshotRepository.class),
                    cluster -> store.list(Snapshot.class),
                    this::credentials,
                    executor,
                    (result, repositories) -> StatusAdditions.NONE,
                    (result, repositories) -> Optional.empty(),
                    (cluster, result, mode) -> {
                        listener.accept(result);
                        watch(this, result, mode);
                        return Optional.empty();
                    },
                    cluster -> List.of(),
                    anyCluster -> List.of()));
            informers.lag(lag);
            monitor.hang(hanging);
        }

        /** No story deletes the resource. */
        @Override
        public boolean isGone() {
            return false;
        }

        @Override
        public Optional<Duration> publish(ReconcileResult result, StatusPace pace) {
            ElasticClusterStatus status = StoredMessages.asStored(ClusterStatusFactory.of(result));
            return switch (pace.decide(result.cluster(), status, result.now())) {
                case StatusGate.Decision.Same() -> Optional.empty();
                case StatusGate.Decision.Later(var after) -> Optional.of(after);
                case StatusGate.Decision.Write() -> write(this, status);
            };
        }

        private Credentials credentials(
                EffectiveSpec.Draft spec, CredentialsManager manager, Observation observed, Instant now) {
            if (generatesKeys) {
                return SimCredentials.generated(spec, manager, informers, observed, now);
            }
            return spec.cluster().getSpec().http().tls().secretName() == null ? fixed : SimCredentials.flawed(fixed);
        }
    }

    /** An operator that has not been started. */
    public SimOperator(
            VirtualClock clock,
            SeededRandom random,
            Trace trace,
            ObjectStore store,
            SimKubernetes kubernetes,
            Interruptions interruptions,
            SimApi elasticsearch,
            Infrastructure infrastructure,
            SimResource resource,
            ReconciliationFactory factory,
            Consumer<ReconcileResult> listener) {
        this.clock = clock;
        this.random = random;
        this.trace = trace;
        this.store = store;
        this.kubernetes = kubernetes;
        this.interruptions = interruptions;
        this.elasticsearch = elasticsearch;
        this.infrastructure = infrastructure;
        this.resource = resource;
        this.factory = factory;
        this.listener = listener;
        infrastructure.events().watch(this::wake);
        infrastructure.hosts().watch(() -> {
            if (resource.live().getSpec().placement().zoneKey() != null) {
                wake();
            }
        });
    }

    /** From now on, the operator generates real keys and passwords. That is too slow for thousands of stories. */
    public void generateKeys() {
        generatesKeys = true;
    }

    /** From now on, the operator asks nodes at their own addresses. That matters only if nodes pause or start slowly. */
    public void askNodes() {
        asksNodes = true;
    }

    /** Starts a process. It has only the state from the API server. */
    public void start() {
        process = Optional.of(new OperatorProcess());
        wake();
    }

    /** Stops the process without a restart. */
    public void stop() {
        process.ifPresent(l -> l.informers.close());
        process = Optional.empty();
    }

    /** Stops the process, and starts a new one after a delay. */
    public void crash() {
        if (process.isPresent()) {
            stop();
            clock.after(random.between(500, 30_000), this::start);
        }
    }

    /** Sets the maximum delay of events, in milliseconds, and the percentage of polls that hang. */
    public void setFaultRates(int newLag, int hangingPercent) {
        lag = newLag;
        hanging = hangingPercent;
        process.ifPresent(l -> {
            l.informers.lag(lag);
            l.monitor.hang(hanging);
        });
    }

    /** Delivers the changed spec to the operator after a delay. */
    public void specChanged() {
        clock.after(
                random.between(1, lag),
                () -> process.ifPresent(l -> {
                    l.seen = resource.live();
                    wake();
                }));
    }

    /** For how many milliseconds the current process has run; 0 if there is none. */
    public long uptime() {
        return process.map(l -> clock.now() - l.started).orElse(0L);
    }

    /** The metric shardwright_cluster_progressing. */
    public boolean isProgressing() {
        return process.filter(
                        l -> l.state.progress().isProgressing(resource.live(), l.monitor.facts(), clock.instant()))
                .isPresent();
    }

    /** The metric shardwright_cluster_copies_returning. */
    public boolean areCopiesReturning() {
        return process.filter(
                        l -> l.state.progress().areCopiesReturning(resource.live(), l.monitor.facts(), clock.instant()))
                .isPresent();
    }

    /** The number of reconciles so far. */
    public int reconciles() {
        return reconciles;
    }

    /** How many times the status was written. */
    public int statusWrites() {
        return statusWrites;
    }

    public void wake() {
        process.filter(l -> !l.due).ifPresent(l -> {
            l.due = true;
            clock.after(random.between(1, 250), () -> alive(l.monitor, () -> reconcile(l)));
        });
    }

    /** Runs an action if the process of this monitor is still running. */
    void alive(SimMonitor monitor, Runnable what) {
        if (process.filter(l -> l.monitor == monitor).isEmpty()) {
            return;
        }
        try {
            what.run();
        } catch (Interruptions.OperatorCrash e) {
            crash();
        }
    }

    private void reconcile(OperatorProcess l) {
        if (clock.skipped() > 0) {
            clock.after(clock.skipped(), () -> alive(l.monitor, () -> reconcile(l)));
            return;
        }
        l.due = false;
        reconciles++;
        try {
            l.reconcile.run(l.seen, l.state, l).ifPresent(delay -> later(l, delay));
        } catch (Violation e) {
            throw e;
        } catch (RuntimeException e) {
            throw new Violation("ReconcileSucceeds", "the reconcile threw " + e, e);
        }
    }

    private void watch(OperatorProcess l, ReconcileResult result, PollMode mode) {
        boolean stored = l.informers
                .get(Secret.class, SimResource.NAMESPACE, Names.operatorUser(SimResource.NAME))
                .isPresent();
        if (stored && !result.seen().statefulSets().isEmpty()) {
            l.monitor.watch(
                    RunningNode.toPoll(result.seen()).stream()
                            .map(p -> p.getMetadata().getName())
                            .toList(),
                    mode);
            if (asksNodes && result.uuid().isPresent()) {
                l.monitor.watchNodes(NodeProcess.toAsk(SimResource.NAME, result.seen()));
            }
        }
    }

    /** Returns the time until a failed write is repeated. */
    private Optional<Duration> write(OperatorProcess l, ElasticClusterStatus status) {
        try {
            interruptions.before("status");
            resource.report(StoredMessages.write(status));
            statusWrites++;
            l.seen = resource.live();
            if (trace.isKept()) {
                trace.log("operator", "status: ", SimResource.summary(status));
            }
            interruptions.after("status");
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(Duration.ofSeconds(1));
        }
    }

    private void later(OperatorProcess l, Duration delay) {
        int mine = ++l.timer;
        clock.after(
                delay, () -> process.filter(now -> now == l && l.timer == mine).ifPresent(now -> wake()));
    }
}
