package dev.shardwright.simulation.backups;

import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.security.LicenseState;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.operator.SimResource;
import dev.shardwright.snapshot.repository.SimulatedRepository;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The manifests of a cluster are applied to an empty namespace, and only its bucket is left. */
final class RecoveryStory {
    private static final OriginalCluster ORIGINAL = OriginalCluster.withSnapshot();
    private static final String NODES = """
            version: 8.19.21
            nodePools: [{name: all, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]
            """;
    private static final String FROM = "restoreFrom: {repositoryRef: {name: backups}}";

    /** A shard takes two of these steps, in milliseconds. */
    private static final int STEP = 250;

    enum Plot {
        Undisturbed(State.Restored, false),
        FirstAttemptFails(State.Restored, true),
        StatusIsLost(State.Restored, false),
        UserRepeatsAFailedAttempt(State.Restored, true),
        RehearsalBesideTheOriginal(State.Restored, false),
        CancelledDuringTheCopy(State.Cancelled, false),
        CancelledAfterAFailure(State.Cancelled, true),
        CancelledWithoutRestoreAndRepositories(State.Cancelled, true),
        BucketIsEmptyAfterAFailure(State.StartedEmpty, true),
        FirstStartIsEmpty(State.StartedEmpty, false),
        HousekeepingFails(State.Restored, false),
        HousekeepingFailsAfterACancel(State.Cancelled, false),
        FeatureIsLeftOut(State.Restored, false);

        private final State end;
        private final boolean failsOnce;

        Plot(State end, boolean failsOnce) {
            this.end = end;
            this.failsOnce = failsOnce;
        }
    }

    /** The moments before and after each write of the operator. */
    final List<String> moments = new ArrayList<>();

    private final Plot plot;
    private final int killAt;
    private final RecoveryNamespace namespace;
    private final World world;
    private final FakeElasticsearch data;
    private boolean hasTurned;
    private boolean hasFailed;
    private boolean hasOpened;
    private Duration handOvers = Duration.ZERO;

    /** @param killAt the number of a moment, from 1; 0 for none */
    RecoveryStory(Plot plot, int killAt) {
        this.plot = plot;
        this.killAt = killAt;
        namespace = new RecoveryNamespace(Fixtures.cluster(NODES + FROM).getSpec(), this::killsAt);
        world = namespace.world;
        data = namespace.data;
    }

    /** Whether a Restore begins within two minutes, while this is known about the license. */
    boolean beginsWith(LicenseState license) {
        data.snapshots.putAll(ORIGINAL.data().snapshots);
        world.clock().advance(Duration.ofSeconds(10));
        ORIGINAL.repositories().forEach(original -> namespace.apply(original, ORIGINAL.home()));
        namespace.license = license;
        namespace.start();
        namespace.run(Duration.ofMinutes(2), () -> !namespace.attempts.isEmpty());
        return !namespace.attempts.isEmpty();
    }

    RecoveryStory simulate() {
        world.clock().advance(Duration.ofSeconds(10));
        if (plot != Plot.FirstStartIsEmpty) {
            data.snapshots.putAll(ORIGINAL.data().snapshots);
        }
        if (plot == Plot.FirstStartIsEmpty || housekeepingFails()) {
            data.failingRequests.addAll(List.of("_ilm/start", "_watcher/_start"));
        }
        if (plot == Plot.FeatureIsLeftOut) {
            data.absentFeatures.add("kibana");
        }
        // If the named repository is read before the other one is registered, it is read again after ten seconds.
        List<SnapshotRepository> all = ORIGINAL.repositories();
        for (SnapshotRepository original : plot == Plot.Undisturbed ? all.reversed() : all) {
            if (plot == Plot.RehearsalBesideTheOriginal) {
                namespace.apply(original, Optional.of("elsewhere")).others.add(original);
            } else {
                namespace.apply(original, ORIGINAL.home());
            }
        }
        namespace.start();
        step();
        namespace.run(Duration.ofMinutes(6), this::hasEnded);
        require(hasEnded(), "the recovery does not end");
        require(hasFailed == plot.failsOnce, "an attempt fails without a cause, or succeeds despite one");
        if (housekeepingFails()) {
            repairHousekeeping();
        } else if (plot == Plot.FeatureIsLeftOut) {
            require(action().contains("the feature kibana"), "no action names the feature");
            deleteRestores();
            namespace.run(Duration.ofSeconds(5), () -> !action().contains("kibana"));
        }
        require(!action().matches(".*(since the recovery|did not bring back).*"), "an action has no cause");
        return this;
    }

    private boolean housekeepingFails() {
        return plot == Plot.HousekeepingFails || plot == Plot.HousekeepingFailsAfterACancel;
    }

    /** The requests succeed one after the other, for a new process. A user stops ILM in between. */
    private void repairHousekeeping() {
        require(action().contains("_ilm/start") && action().contains("_watcher/_start"), "no action names the pause");
        world.operator().stop();
        namespace.start();
        data.failingRequests.remove("_ilm/start");
        namespace.run(Duration.ofMinutes(2), () -> !action().contains("_ilm/start"));
        require(data.runsPolicies && action().contains("_watcher/_start"), "ILM is not started again");
        data.runsPolicies = false;
        data.failingRequests.clear();
        namespace.run(Duration.ofMinutes(2), () -> !action().contains("_watcher/_start"));
        require(data.runsWatches && !data.runsPolicies, "Watcher stays stopped, or ILM is started twice");
    }

    private String action() {
        return world.resource()
                .condition("Stalled", "False")
                .map(Condition::getMessage)
                .orElse("");
    }

    /** Whether a new process of the operator starts ILM after a user has stopped it, and has deleted the Restores. */
    boolean startsStoppedLifecycles() {
        data.runsPolicies = false;
        deleteRestores();
        world.operator().stop();
        namespace.start();
        namespace.run(Duration.ofMinutes(1), () -> data.runsPolicies);
        return data.runsPolicies;
    }

    /** For how long the node was ready and no shard was copied, before the Service opened. */
    Duration handOvers() {
        return handOvers;
    }

    private boolean killsAt(String moment) {
        check();
        moments.add(moment);
        return moments.size() == killAt;
    }

    private void step() {
        check();
        boolean isCopying = data.indices.values().stream().anyMatch(index -> !index.allShardsStarted());
        hasFailed |= !hasTurned
                && namespace.attempts.stream()
                        .anyMatch(attempt ->
                                attempt.resource.hasFinished() && !Conditions.isTrue(attempt.resource, "Succeeded"));
        if (!hasTurned && (plot.failsOnce ? hasFailed : isCopying)) {
            hasTurned = true;
            turn();
        }
        // An earlier deletion would start another attempt with the last choice, whose failure stops the recovery.
        if (plot == Plot.BucketIsEmptyAfterAFailure
                && RecoveryChoice.in(namespace.repositories.getFirst().resource)
                        .filter(choice -> choice.snapshot() == null)
                        .isPresent()) {
            deleteRestores();
        }
        if (plot.failsOnce && !hasFailed && data.indices.containsKey("orders")) {
            // An interrupted attempt is repeated, and one with a corrupt file is not.
            data.indices
                    .get("orders")
                    .shards
                    .set(0, plot == Plot.FirstAttemptFails ? FakeIndex.Shard.LOST : FakeIndex.Shard.ALLOCATION_FAILED);
        }
        if (!hasTurned || plot.end == State.Restored) {
            data.copyShards();
        }
        if (!isCopying && !hasOpened && world.store().list(Pod.class).stream().anyMatch(Readiness::isPodReady)) {
            handOvers = handOvers.plusMillis(STEP);
        }
        world.clock().after(STEP, this::step);
    }

    /** What happens during the first attempt, or after its failure. */
    private void turn() {
        switch (plot) {
            case StatusIsLost -> {
                world.resource().replace(world.resource().live().getSpec());
                world.operator().specChanged();
            }
            case UserRepeatsAFailedAttempt -> deleteRestores();
            case CancelledWithoutRestoreAndRepositories -> {
                deleteRestores();
                namespace.repositories.forEach(repository -> repository.stopAfter(0));
                namespace.repositories.forEach(repository -> namespace.markDeleted(repository.resource));
                namespace.repositories.clear();
            }
            case BucketIsEmptyAfterAFailure -> {
                data.snapshots.clear();
                namespace.repositories.forEach(SimulatedRepository::wake);
            }
            default -> {}
        }
        if (plot.end == State.Cancelled) {
            world.edit(Fixtures.cluster(NODES).getSpec());
            namespace.repositories.forEach(repository -> repository.edit(spec -> spec.put("readOnly", true)));
        }
    }

    private void deleteRestores() {
        namespace.attempts.forEach(attempt -> namespace.markDeleted(attempt.resource));
    }

    private void check() {
        boolean isOpen = world.store()
                .get(Service.class, Names.httpService(SimResource.NAME))
                .filter(service -> !service.getSpec().getSelector().containsKey(Names.GROUP + "/restored"))
                .isPresent();
        boolean mayEnd = plot.end == State.Restored ? hasAllData() : (hasTurned || plot == Plot.FirstStartIsEmpty);
        if (isOpen && !hasOpened) {
            require(mayEnd, "the Service opens without the data");
            require(
                    namespace.attempts.stream().allMatch(attempt -> attempt.resource.hasFinished()),
                    "the Service opens while a Restore runs");
            require(
                    (data.runsPolicies || housekeepingFails()) && data.transientSettings.isEmpty(),
                    "the pause outlasts the recovery");
            hasOpened = true;
        }
        require(isOpen == hasOpened, "the Service closes again");
        require(mayEnd || !hasOpened, "data is missing");
        require(writers() == 0 || (mayWrite() && mayEnd), "a second or an empty cluster writes to the bucket");
        if (!mayEnd && !data.indices.isEmpty()) {
            require(!data.runsPolicies, "lifecycles run before the end");
            require(data.repositories.containsKey("archive"), "mounted indices would not find their repository");
        }
    }

    private boolean hasAllData() {
        return ORIGINAL.data().indices.values().stream()
                .filter(lost -> !data.absentFeatures.contains(lost.feature))
                .allMatch(lost -> {
                    FakeIndex index = data.indices.get(lost.name);
                    return index != null
                            && index.open
                            && index.allShardsStarted()
                            && index.documents.equals(lost.documents);
                });
    }

    private boolean mayWrite() {
        return plot.end != State.Cancelled && plot != Plot.RehearsalBesideTheOriginal;
    }

    private long writers() {
        return data.repositories.values().stream()
                .filter(registered -> !registered.settings().containsKey("readonly"))
                .count();
    }

    private boolean hasEnded() {
        return hasOpened
                && status().map(RecoveryStatus::state).equals(Optional.of(plot.end))
                && world.resource().condition("Ready", "True").isPresent()
                && world.store().list(PersistentVolumeClaim.class).stream().noneMatch(AwaitedData::isMarked)
                && namespace.repositories.stream().allMatch(repository -> repository
                        .ready()
                        .getReason()
                        .equals(plot == Plot.RehearsalBesideTheOriginal ? "SecondWriter" : "Verified"));
    }

    private Optional<RecoveryStatus> status() {
        return AwaitedData.recorded(world.resource().live());
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError("%s: %s, killed at moment %d (%s), %s"
                    .formatted(
                            otherwise,
                            plot,
                            killAt,
                            killAt > 0 && killAt <= moments.size() ? moments.get(killAt - 1) : "none",
                            status()));
        }
    }
}
