package dev.shardwright.simulation;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.VotingExclusion;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.resources.revision.PodInputs;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.SimElasticsearch;
import dev.shardwright.simulation.guarantee.ForeignStateKept;
import dev.shardwright.simulation.kubernetes.StorageClass;
import dev.shardwright.simulation.operator.SimResource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the differences between the spec and the real state of the simulated world. */
public final class Convergence {
    private final World world;
    private final List<String> differences = new ArrayList<>();

    private Convergence(World world) {
        this.world = world;
    }

    /** Returns one text for each difference. The list is empty when the cluster has converged. */
    static List<String> differences(World world) {
        Convergence convergence = new Convergence(world);
        convergence.operator();
        if (convergence.differences.isEmpty() && world.mayHibernate()) {
            convergence.addIf(!world.store().list(Pod.class).isEmpty(), "a hibernated cluster has pods");
        } else if (convergence.differences.isEmpty()) {
            convergence.nodes();
            convergence.volumes();
            convergence.leftovers();
            convergence.shards();
        }
        return convergence.differences;
    }

    /** The differences of nodes, volumes and primary shards from the spec, whatever the operator reports. */
    public static List<String> fromSpec(World world) {
        Convergence convergence = new Convergence(world);
        if (world.mayHibernate()) {
            convergence.addIf(!world.store().list(Pod.class).isEmpty(), "a hibernated cluster has pods");
        } else {
            convergence.nodes();
            convergence.volumes();
            world.elasticsearch()
                    .routing()
                    .shards()
                    .forEach(s -> convergence.addIf(s.active().findAny().isEmpty(), s + " is missing"));
        }
        return convergence.differences;
    }

    /** Whether the spec has a node with this name. */
    public static boolean isWanted(World world, String node) {
        return wanted(world.resource().sized()).containsKey(node);
    }

    private static Map<String, NodePool> wanted(ElasticClusterSpec spec) {
        Map<String, NodePool> pools = new TreeMap<>();
        for (NodePool pool : spec.nodePools()) {
            for (int i = 0; i < pool.replicas(); i++) {
                pools.put(Names.node(SimResource.NAME, pool.name(), i), pool);
            }
        }
        return pools;
    }

    private void operator() {
        ElasticClusterStatus status = world.resource().live().getStatus();
        boolean settled = world.guarantees()
                .lastReconcile()
                .filter(p -> p.plan().isSettled())
                .isPresent();
        addIf(!settled, "the plan is not settled");
        if (status != null) {
            addIf(
                    !status.observedGeneration()
                            .equals(world.resource().live().getMetadata().getGeneration()),
                    "the status is of an earlier generation");
            status.conditions().stream()
                    .filter(c -> c.getStatus()
                                    .equals(
                                            c.getType().equals("Ready")
                                                            || c.getType().equals("Bootstrapped")
                                                    ? "False"
                                                    : "True")
                            || c.getStatus().equals("Unknown"))
                    .forEach(c -> differences.add(c.getType() + "=" + c.getStatus() + ": " + c.getMessage()));
        }
    }

    private void nodes() {
        ElasticClusterSpec spec = world.resource().sized();
        Map<String, NodePool> wanted = wanted(spec);
        SimElasticsearch es = world.elasticsearch();
        Set<String> members = es.members().stream().map(EsNode::name).collect(Collectors.toCollection(TreeSet::new));
        addIf(!members.equals(wanted.keySet()), "members are " + members + ", wanted " + wanted.keySet());
        addIf(world.stayingMembers().size() < members.size(), "a member has stopped, or is about to");
        ElasticClusterStatus status = world.resource().live().getStatus();
        String version = status == null ? null : status.version();
        addIf(!spec.version().equals(version), "the status has version " + version);
        Set<String> sets = world.store().list(StatefulSet.class).stream()
                .map(s -> s.getMetadata().getName())
                .collect(Collectors.toSet());
        Set<String> pools = spec.nodePools().stream()
                .map(p -> Names.statefulSet(SimResource.NAME, p.name()))
                .collect(Collectors.toSet());
        addIf(!sets.equals(pools), "StatefulSets are " + sets + ", pools " + pools);
        wanted.forEach((node, pool) -> {
            String revision = PodInputs.of(world.resource().live(), pool, OptionalInt.empty())
                    .revision();
            Optional<String> runs = world.store()
                    .get(Pod.class, node)
                    .map(p -> p.getMetadata().getAnnotations().get(Labels.REVISION));
            addIf(!runs.equals(Optional.of(revision)), node + " runs revision " + runs + ", wanted " + revision);
        });
        Set<String> voters = es.votes().config();
        Set<String> masters = es.liveMembers().stream()
                .filter(EsNode::isMasterEligible)
                .map(EsNode::id)
                .collect(Collectors.toSet());
        addIf(
                !masters.containsAll(voters) || voters.size() < masters.size() - 1,
                "voters are " + voters + " of " + masters);
    }

    private void volumes() {
        for (NodePool pool : world.resource().sized().nodePools()) {
            for (int i = 0; i < pool.replicas(); i++) {
                String claim = Names.claim(Names.node(SimResource.NAME, pool.name(), i));
                Optional<Quantity> size =
                        world.store().get(PersistentVolumeClaim.class, claim).flatMap(StorageClass::capacity);
                addIf(
                        !size.equals(Optional.of(world.storage()
                                .capacityFor(new Quantity(pool.storage().size())))),
                        claim + " has " + size + ", wanted " + pool.storage().size());
            }
        }
    }

    private void leftovers() {
        SimElasticsearch es = world.elasticsearch();
        Map<String, String> settings = es.routing().allocation().settings();
        addIf(world.store().list(Pod.class).stream().anyMatch(TrialPod::is), "left over: a trial pod");
        addIf(settings.containsKey(ClusterSettings.DRAIN_KEY), "left over: " + settings);
        addIf(!es.routing().shutdowns().isEmpty(), "left over: " + es.routing().shutdowns());
        addIf(
                !es.routing().allocation().search().all().isEmpty(),
                "left over: " + es.routing().allocation().search().all());
        List<String> exclusions =
                es.votes().exclusions().stream().map(VotingExclusion::nodeName).toList();
        addIf(
                !exclusions.equals(List.of(ForeignStateKept.FOREIGN_NODE)) && !exclusions.isEmpty(),
                "left over: exclusions of " + exclusions);
        addIf(
                world.store()
                        .get(ConfigMap.class, Names.bootstrap(SimResource.NAME))
                        .isPresent(),
                "left over: the bootstrap ConfigMap");
    }

    private void shards() {
        world.elasticsearch()
                .routing()
                .withoutPlaceByTransientAwareness()
                .ifPresent(shard -> differences.add("awareness keeps a replica of " + shard + " unassigned"));
        world.elasticsearch()
                .routing()
                .unsettledShard()
                .ifPresent(shard -> differences.add("not all copies of " + shard + " are started"));
    }

    private void addIf(boolean is, String what) {
        if (is) {
            differences.add(what);
        }
    }
}
