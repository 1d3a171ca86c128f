package dev.shardwright.simulation.operator;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.cluster.DiskPollPolicy;
import dev.shardwright.cluster.Reconciliation;
import dev.shardwright.cluster.RequeuePolicy;
import dev.shardwright.cluster.actions.ClaimCheck;
import dev.shardwright.cluster.actions.KubernetesActions;
import dev.shardwright.cluster.actions.PlanExecutor;
import dev.shardwright.cluster.observation.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.Observer;
import dev.shardwright.cluster.observation.PendingDeletions;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusPublisher;
import dev.shardwright.cluster.status.StatusReport;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.apply.Applier;
import dev.shardwright.kubernetes.status.StatusGate;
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
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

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

    private static final ResourceID ID = new ResourceID(SimResource.NAME, SimResource.NAMESPACE);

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
    private int reconciles;
    private int statusWrites;

    /** The in-memory state of one process. */
    private final class OperatorProcess {
        private final Informers informers =
                new Informers(clock, random.split(), store, KINDS, () -> SimOperator.this.wake());
        private final SimMonitor monitor =
                new SimMonitor(clock, random.split(), trace, elasticsearch, interruptions, SimOperator.this);
        private final StatusGate<ElasticClusterStatus> gate = new StatusGate<>(StatusPublisher::significant);
        private final DiskPollPolicy readings = new DiskPollPolicy();
        private final RequeuePolicy pace = new RequeuePolicy();
        private final Credentials credentials = SimCredentials.of(resource.live(), informers);
        private final Observer observer;
        private final Reconciliation reconcile;
        private ElasticCluster seen = resource.live();
        private final long started = clock.now();
        private boolean due;
        private int timer;

        OperatorProcess() {
            PendingDeletions expectations = new PendingDeletions();
            Applier applier = new Applier(kubernetes, informers);
            PlanExecutor executor = new PlanExecutor(
                    applier,
                    new KubernetesActions(kubernetes, informers, expectations),
                    new ClaimCheck(kubernetes, informers),
                    monitor,
                    ElasticClusterSpec.REGISTRY);
            observer =
                    new Observer(informers, new SimExternalState(infrastructure, clock, monitor::facts), expectations);
            reconcile = factory.make(this::keep, executor);
            informers.lag(lag);
            monitor.hang(hanging);
        }

        private Credentials keep(ElasticCluster cluster, Observation observed, Instant now) {
            return cluster.getSpec().http().tls().secretName() == null
                    ? credentials
                    : SimCredentials.flawed(credentials);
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

    /** The number of reconciles so far. */
    public int reconciles() {
        return reconciles;
    }

    /** How many times the status was written. */
    public int statusWrites() {
        return statusWrites;
    }

    void wake() {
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
        l.due = false;
        reconciles++;
        ReconcileResult result = run(l);
        listener.accept(result);
        Optional<Duration> reading = l.readings.until(ID, result);
        watch(l, result, reading.filter(Duration::isZero).isPresent() ? PollMode.CHANGING : result.pollMode());
        report(l, result, reading.filter(Duration::isPositive));
    }

    private ReconcileResult run(OperatorProcess l) {
        try {
            return l.reconcile.run(l.seen, l.observer.observe(l.seen), clock.instant());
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
                    RunningNode.toAsk(result.seen().pods()).stream()
                            .map(p -> p.getMetadata().getName())
                            .toList(),
                    mode);
        }
    }

    private void report(OperatorProcess l, ReconcileResult report, Optional<Duration> reading) {
        if (report.isTooEarly()) {
            return;
        }
        ElasticClusterStatus status = StatusReport.of(report);
        Optional<ElasticClusterStatus> written =
                Optional.ofNullable(report.cluster().getStatus());
        Optional<Duration> again = Stream.concat(l.pace.after(ID, report).stream(), reading.stream())
                .min(Duration::compareTo);
        switch (l.gate.decide(ID, written, status, report.now())) {
            case StatusGate.Decision.Same() -> again.ifPresent(d -> later(l, d));
            case StatusGate.Decision.Later(var after) ->
                later(l, again.filter(a -> a.compareTo(after) < 0).orElse(after));
            case StatusGate.Decision.Write() -> {
                again.ifPresent(d -> later(l, d));
                write(l, status);
            }
        }
    }

    /** A failed status write is a reconcile error: the framework requeues the resource. */
    private void write(OperatorProcess l, ElasticClusterStatus status) {
        try {
            interruptions.before("status");
            resource.report(status);
            statusWrites++;
            l.seen = resource.live();
            if (trace.isKept()) {
                trace.log("operator", "status: ", SimResource.summary(status));
            }
            interruptions.after("status");
        } catch (KubernetesClientException e) {
            later(l, Duration.ofSeconds(1));
        }
    }

    private void later(OperatorProcess l, Duration delay) {
        int mine = ++l.timer;
        clock.after(
                delay, () -> process.filter(now -> now == l && l.timer == mine).ifPresent(now -> wake()));
    }
}
