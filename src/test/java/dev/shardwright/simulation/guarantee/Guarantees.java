package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Ordinals;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.guarantee.status.HealthyMeansQuiet;
import dev.shardwright.simulation.guarantee.status.NoFalseAlarm;
import dev.shardwright.simulation.guarantee.status.NoSilentWait;
import dev.shardwright.simulation.guarantee.status.RestartAnnounced;
import dev.shardwright.simulation.guarantee.status.RestartHasReason;
import dev.shardwright.simulation.guarantee.status.SilenceIsNamed;
import dev.shardwright.simulation.guarantee.status.VerdictIsTrue;
import dev.shardwright.simulation.guarantee.status.WaitingHasReason;
import dev.shardwright.simulation.kubernetes.OperatorWrites;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks all guarantees. Derives from the operator's writes which pods will stop. */
public final class Guarantees implements OperatorWrites {
    private final World world;
    private final Downtime downtime = new Downtime();
    private final List<Guarantee> all;
    private Optional<ReconcileResult> last = Optional.empty();

    public Guarantees(World world) {
        this.world = world;
        this.all = List.of(
                new OneBootstrap(),
                new TakeoverOnlyFollows(),
                new QuorumKept(),
                new ExcludedBeforeRemoval(),
                new DrainedBeforeRemoval(),
                new OneIntent(),
                new CopiesKept(downtime),
                new MaxUnavailableRespected(downtime),
                new OneZoneDown(downtime),
                new RoleStaysAvailable(downtime),
                new HealthyBeforeRestart(),
                new RelocationsFinish(),
                new WordListsLoad(),
                new RestartAnnounced(),
                new ShutdownPrepared(),
                new SnapshotsFinish(),
                new ChangedNodesServeFirst(),
                new MastersLast(),
                new ColderTiersFirst(),
                new RestartHasReason(),
                new MistakesStopNoNode(),
                new ReplacedBeforeLeaving(downtime),
                new OneVotingExclusionAtATime(),
                new NoWritesWhilePaused(),
                new WaitingHasReason(),
                new ForeignStateKept(),
                new NothingLost(),
                new OnlyLostVolumesDeleted(world),
                new EvictionsSafe(),
                new AwarenessShutsNobodyOut(),
                new NothingRepeated(),
                new NoSilentWait(),
                new NoFalseAlarm(),
                new VerdictIsTrue(),
                new SilentNodesKept(downtime),
                new SilenceIsNamed(),
                new SearchesComplete(),
                new HealthyMeansQuiet(),
                new DoneMeansGrown());
    }

    /** Call this after each event. */
    public void check() {
        downtime.update(world);
        all.forEach(g -> g.always(world));
    }

    /** Call this after each reconcile. */
    public void reconciled(ReconcileResult result) {
        last = Optional.of(result);
        all.forEach(g -> g.after(world, result));
    }

    /** Call this when Kubernetes has accepted the eviction of a node, before its pod is deleted. */
    public void evicted(String node) {
        all.forEach(g -> g.evicted(world, node));
    }

    public Optional<ReconcileResult> lastReconcile() {
        return last;
    }

    @Override
    public void patches(HasMetadata object) {
        all.forEach(g -> g.writes(world, object));
    }

    @Override
    public void applies(Optional<? extends HasMetadata> before, HasMetadata wanted) {
        all.forEach(g -> g.writes(world, wanted));
        if (wanted instanceof StatefulSet set) {
            String name = set.getMetadata().getName();
            // A new StatefulSet adopts orphaned pods, and deletes those above its replica count.
            int has = before.map(b -> ((StatefulSet) b).getSpec().getReplicas())
                    .or(() -> Ordinals.count(
                            name + "-", world.store().list(Pod.class).stream().map(p -> p.getMetadata()
                                    .getName())))
                    .orElse(0);
            int wants = set.getSpec().getReplicas();
            if (wants < has) {
                takeDown(
                        IntStream.range(wants, has)
                                .mapToObj(i -> name + "-" + i)
                                .toList(),
                        removal());
            }
        }
    }

    @Override
    public void deletes(HasMetadata object, boolean leavesChildren) {
        all.forEach(g -> g.writes(world, object));
        switch (object) {
            case PersistentVolumeClaim claim -> all.forEach(g -> g.deletes(world, claim));
            case StatefulSet set
            when !leavesChildren ->
                takeDown(
                        IntStream.range(0, set.getSpec().getReplicas())
                                .mapToObj(i -> set.getMetadata().getName() + "-" + i)
                                .toList(),
                        removal());
            case Pod pod
            when !TrialPod.is(pod) ->
                takeDown(List.of(pod.getMetadata().getName()), comesBack(pod) ? TakeDown.Kind.RESTART : removal());
            default -> {}
        }
    }

    private void takeDown(List<String> nodes, TakeDown.Kind kind) {
        TakeDown takeDown = new TakeDown(nodes, kind);
        all.forEach(g -> g.before(world, takeDown));
        if (kind == TakeDown.Kind.RESTART) {
            nodes.forEach(n -> world.member(n)
                    .or(() -> world.elasticsearch().pauses().of(n))
                    .ifPresent(downtime::begins));
        }
    }

    private TakeDown.Kind removal() {
        if (world.resource().live().getSpec().takesOver()) {
            return TakeDown.Kind.GO_BACK;
        }
        return world.mayHibernate() ? TakeDown.Kind.HIBERNATE : TakeDown.Kind.REMOVE;
    }

    /**
     * Whether the pod is created again. The operator recreates a deleted StatefulSet if the spec still has its pool.
     */
    private boolean comesBack(Pod pod) {
        String name = pod.getMetadata().getName();
        int dash = name.lastIndexOf('-');
        return world.store()
                .get(StatefulSet.class, name.substring(0, dash))
                .map(set -> set.getSpec().getReplicas())
                .or(() -> world.resource()
                        .live()
                        .getSpec()
                        .pool(pod.getMetadata().getLabels().get(Labels.POOL))
                        .map(NodePool::replicas))
                .filter(replicas -> replicas > Integer.parseInt(name.substring(dash + 1)))
                .isPresent();
    }
}
