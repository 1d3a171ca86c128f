package dev.shardwright.simulation.backups;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.cache.BackgroundReads;
import dev.shardwright.cluster.ReconcileSteps;
import dev.shardwright.cluster.Reconciliation;
import dev.shardwright.cluster.actions.NoKubernetes;
import dev.shardwright.cluster.observation.polls.PollScheduler;
import dev.shardwright.cluster.recovery.ClusterBackups;
import dev.shardwright.cluster.security.LicenseState;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.fakes.SimulatedOperator.Receiver;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.simulation.operator.SimResource;
import dev.shardwright.snapshot.recovery.RecoveryPauseEnd;
import dev.shardwright.snapshot.repository.SimulatedRepository;
import dev.shardwright.snapshot.restore.RecoveryAttempt;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A new namespace with the real controllers of the cluster, its repositories and its Restores. They wake each other as
 * their informers do. The nodes are those of a {@link World}, and their data is in a {@link FakeElasticsearch}.
 */
public final class RecoveryNamespace extends NoKubernetes {
    private static final Set<String> WRITES = Stream.of(DataApi.class.getMethods())
            .filter(method -> method.getGenericReturnType().getTypeName().matches(".*(Done|Deletion|WriteBlock)>+"))
            .map(Method::getName)
            .collect(Collectors.toUnmodifiableSet());

    public final FakeWorkflowKubernetes kubernetes;
    final World world;
    final FakeElasticsearch data;
    final List<Repository> repositories = new ArrayList<>();
    final List<RecoveryAttempt> attempts = new ArrayList<>();
    Supplier<List<PersistentVolume>> volumes = List::of;
    LicenseState license = LicenseState.UNKNOWN;

    private final SimulatedOperator operator;
    private final TargetClusters clusters;
    private final Predicate<String> killsAt;
    private Optional<Entry> directory = Optional.empty();

    private record Entry(Optional<String> uuid, RecoveryState recovery) {}

    /** @param killsAt is asked before and after each write of the operator */
    RecoveryNamespace(ElasticClusterSpec spec, Predicate<String> killsAt) {
        this.killsAt = killsAt;
        world = new World(new SeededRandom(1), spec, true, this::withBackups, false);
        data = new FakeElasticsearch(world.clock());
        operator = new SimulatedOperator(world.clock(), 1);
        kubernetes = new FakeWorkflowKubernetes(operator);
        kubernetes.show(Restore.class, () -> attempts.stream().map(attempt -> attempt.resource));
        publish(Optional.empty());
        DataApi client = operator.clientFor(data);
        clusters = new TargetClusters(endpoint -> client);
        operator.downtime = () -> Duration.ofSeconds(2);
        operator.whenStarted = this::start;
        operator.outcomes = this::outcome;
        world.interruptions().crashAt(moment -> !moment.matches("\\w+ (read|list|dry run) .*") && kills(moment));
    }

    void start() {
        world.operator().start();
        repositories.forEach(Repository::restartOperator);
        repositories.forEach(Repository::wake);
    }

    /** Runs all events until the condition holds, or for this time. */
    void run(Duration longest, BooleanSupplier until) {
        Instant end = world.clock().instant().plus(longest);
        while (!until.getAsBoolean() && world.clock().instant().isBefore(end)) {
            world.clock().advance(Duration.ofMillis(100));
            for (RecoveryAttempt attempt : List.copyOf(attempts)) {
                attempt.end = end;
                boolean hasWork = !attempt.resource.hasFinished() || attempt.resource.isMarkedForDeletion();
                if (hasWork && operator.isAlive() && attempt.reconcile(clusters)) {
                    attempts.remove(attempt);
                    wakeCluster();
                }
            }
        }
    }

    public void wakeCluster() {
        world.operator().wake();
    }

    private RequestOutcome outcome(Receiver receiver) {
        if (receiver == Receiver.Elasticsearch && !WRITES.contains(operator.request)) {
            return RequestOutcome.Answered;
        }
        if (kills("before " + receiver + " " + operator.request)) {
            return RequestOutcome.KilledBefore;
        }
        return kills("after " + receiver + " " + operator.request)
                ? RequestOutcome.KilledAfter
                : RequestOutcome.Answered;
    }

    private boolean kills(String moment) {
        if (killsAt.test(moment)) {
            world.operator().stop();
            operator.kill();
            publish(Optional.empty());
        }
        return !operator.isAlive();
    }

    private Reconciliation withBackups(ReconcileSteps steps) {
        ClusterBackups backups = new ClusterBackups(
                this,
                cluster -> attempts.stream().map(attempt -> attempt.resource).toList(),
                cluster -> volumes.get(),
                new RecoveryPauseEnd(clusters),
                new BackgroundReads<>(world.clock(), this::soon, failure -> failure, cluster -> wakeCluster()));
        return ReconciliationFactory.REAL.make(new ReconcileSteps(
                steps.clock(),
                steps.observer(),
                steps.labels(),
                cluster -> kubernetes.allCached(SnapshotRepository.class, SimResource.NAMESPACE).stream()
                        .filter(repository -> !repository.isMarkedForDeletion())
                        .toList(),
                steps.upgradeSnapshots(),
                (spec, manager, seen, now) ->
                        steps.credentials().reconcile(spec, manager, seen, now).withLicense(license),
                steps.executor(),
                backups::follow,
                steps.handover(),
                (cluster, result, mode) -> {
                    kubernetes.clusterUid = cluster.getMetadata().getUid();
                    Optional<Entry> next =
                            Optional.of(new Entry(result.plan().bootstrap().uuid(), result.recovery()));
                    if (!next.equals(directory)) {
                        publish(next);
                        repositories.forEach(Repository::wake);
                    }
                    return steps.background().follow(cluster, result, mode);
                },
                steps.schedules(),
                anyCluster -> List.of()));
    }

    /** Tells the workflows what the last reconcile of the cluster has found; empty if this process has had none. */
    private void publish(Optional<Entry> entry) {
        directory = entry;
        kubernetes.hasEntry = entry.isPresent();
        kubernetes.clusterUuid = entry.flatMap(Entry::uuid);
        kubernetes.recovery = entry.map(Entry::recovery).orElse(RecoveryState.NONE);
        if (entry.isEmpty()) {
            kubernetes.link = new LinkState.NotSeenYet();
        } else if (kubernetes.clusterUuid.isEmpty()) {
            kubernetes.link = new LinkState.Unusable(ConnectionReason.ClusterNotFormed, "it has not formed");
        } else {
            kubernetes.link = FakeWorkflowKubernetes.FOUND;
        }
    }

    private void soon(Runnable task) {
        world.clock().after(10, () -> {
            if (operator.isAlive()) {
                task.run();
            }
        });
    }

    @Override
    public <T extends HasMetadata> T patchMetadata(
            T object, Map<String, String> labels, Map<String, String> annotations) {
        return world.kubernetes().patchMetadata(object, labels, annotations);
    }

    @Override
    public <T extends HasMetadata> T create(T object) {
        world.interruptions().before("create Restore");
        add(identified((Restore) object));
        wakeCluster();
        world.interruptions().after("create Restore");
        return object;
    }

    void add(Restore restore) {
        attempts.add(new RecoveryAttempt(this, operator, restore));
    }

    @Override
    public void delete(HasMetadata object) {
        world.interruptions().before("delete Restore");
        markDeleted(object);
        world.interruptions().after("delete Restore");
    }

    void markDeleted(HasMetadata object) {
        object.getMetadata().setDeletionTimestamp(Timestamps.text(world.clock().instant()));
    }

    /** Applies the manifest of this repository. */
    Repository apply(SnapshotRepository original, Optional<String> home) {
        SnapshotRepository resource = new SnapshotRepository();
        resource.getMetadata().setName(original.getMetadata().getName());
        resource.getMetadata().setNamespace(SimResource.NAMESPACE);
        resource.setSpec(original.getSpec());
        kubernetes.home = home;
        repositories.add(new Repository(identified(resource)));
        return repositories.getLast();
    }

    private <T extends HasMetadata> T identified(T object) {
        object.getMetadata().setUid("uid-of-" + data.newId());
        object.getMetadata().setGeneration(1L);
        object.getMetadata().setCreationTimestamp(Timestamps.text(world.clock().instant()));
        return object;
    }

    final class Repository extends SimulatedRepository {

        private PollScheduler.Timer next = () -> {};

        Repository(SnapshotRepository resource) {
            super(RecoveryNamespace.this.kubernetes, data, resource);
            storesJson = false;
        }

        /** A user changes the spec. */
        void edit(Consumer<ObjectNode> change) {
            ObjectNode spec = Serialization.unmarshal(Serialization.asJson(resource.getSpec()), ObjectNode.class);
            change.accept(spec);
            resource.setSpec(Serialization.unmarshal(spec.toString(), SnapshotRepositorySpec.class));
            resource.getMetadata().setGeneration(resource.getMetadata().getGeneration() + 1);
            wake();
            wakeCluster();
        }

        @Override
        public void wake() {
            soon(() -> {
                next.cancel();
                reconcile();
                next = clock.timer(pause, this::wake);
            });
        }

        @Override
        protected void afterWrite(SnapshotRepository before) {
            wakeCluster();
            attempts.forEach(RecoveryAttempt::wake);
        }
    }
}
