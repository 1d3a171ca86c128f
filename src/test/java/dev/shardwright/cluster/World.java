package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodePoolBuilder;
import dev.shardwright.api.NodeRole;
import dev.shardwright.api.Storage;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ObjectEvent;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.Observation.CreationFailure;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.cluster.observation.VolumeHost;
import dev.shardwright.cluster.observation.WordListReading;
import dev.shardwright.cluster.resources.ConfigMaps;
import dev.shardwright.cluster.resources.PoolStatefulSet;
import dev.shardwright.cluster.resources.revision.PodInputs;
import dev.shardwright.cluster.resources.revision.Revision;
import dev.shardwright.cluster.resources.revision.SecureSettingsChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The Kubernetes objects and Elasticsearch facts of a cluster. {@link #observe} returns them as an Observation. */
public final class World {
    private final ElasticCluster cluster;
    /** Pod templates by pool and revision: like the operator, tests create each of them once. */
    private static final Map<String, PodTemplateSpec> TEMPLATES = new ConcurrentHashMap<>();

    private final List<StatefulSet> statefulSets = new ArrayList<>();
    private final List<Pod> pods = new ArrayList<>();
    private final List<Pod> trialPods = new ArrayList<>();
    private final List<PersistentVolumeClaim> claims = new ArrayList<>();
    private final List<PersistentVolumeClaim> terminatingClaims = new ArrayList<>();
    private final List<ConfigMap> configMaps = new ArrayList<>();
    private final List<ControllerRevision> revisions = new ArrayList<>();
    private final Map<String, Optional<Secret>> secrets = new HashMap<>();
    private final Map<String, CreationFailure> creationFailures = new HashMap<>();
    private final Map<String, List<ObjectEvent>> events = new HashMap<>();
    private final Map<String, String> zones = new HashMap<>();
    private final Map<String, VolumeHost> volumeHosts = new HashMap<>();
    private ElasticsearchFacts facts = ElasticsearchFacts.NONE;
    private Optional<SecureSettingsChange> change = Optional.empty();
    private Optional<WordListReading> wordLists = Optional.empty();
    private Optional<UpgradeReading> upgrade = Optional.of(Fixtures.read(Fixtures.NOW, Fixtures.upgradeFacts()));

    public World(ElasticCluster cluster) {
        this.cluster = cluster;
    }

    /** A green cluster without changes: all objects exist, all nodes are members, and all claims are labelled. */
    public static World settled(ElasticCluster cluster) {
        return settledWithout(cluster, "nobody");
    }

    /** Like {@link #settled}, without the pod of one node. Elasticsearch still lists the node. */
    public static World settledWithout(ElasticCluster cluster, String podless) {
        World world = new World(cluster).statefulSets();
        List<String> nodes = new ArrayList<>();
        for (NodePool pool : cluster.getSpec().nodePools()) {
            for (int i = 0; i < pool.replicas(); i++) {
                String node = Names.node(cluster.getMetadata().getName(), pool.name(), i);
                if (!node.equals(podless)) {
                    world.pod(Pods.of(cluster, pool.name(), i).ready().build());
                }
                world.claim(pool.name(), i, Optional.of(Fixtures.UUID));
                nodes.add(node);
            }
        }
        return world.facts(Fixtures.green(nodes));
    }

    /** A data pool that is not in the spec. */
    public static NodePool poolNamed(String name) {
        return NodePoolBuilder.builder()
                .name(name)
                .replicas(1)
                .roles(List.of(NodeRole.DATA))
                .storage(new Storage("1Gi", null, null, null, null))
                .build();
    }

    /** Adds the StatefulSets of the spec and their revisions. Their controller has observed them. */
    public World statefulSets() {
        cluster.getSpec().nodePools().forEach(p -> statefulSet(p, p.replicas()));
        return this;
    }

    /** Adds a StatefulSet with the given number of replicas. */
    public World statefulSet(NodePool pool, int replicas) {
        return statefulSet(pool, replicas, s -> {});
    }

    /** Adds a StatefulSet and applies the change to it. */
    public World statefulSet(NodePool pool, int replicas, Consumer<StatefulSet> change) {
        return statefulSet(cluster, pool, replicas, change);
    }

    /** Adds a StatefulSet for the spec of {@code source} and applies the change to it. */
    public World statefulSet(ElasticCluster source, NodePool pool, int replicas, Consumer<StatefulSet> change) {
        Revision revision = Revision.of(
                source,
                pool,
                OptionalInt.empty(),
                ElasticClusterSpec.REGISTRY,
                hash -> Optional.ofNullable(TEMPLATES.get(pool.name() + hash)));
        TEMPLATES.putIfAbsent(pool.name() + revision.hash(), revision.template());
        StatefulSet set = new StatefulSetBuilder(
                        PoolStatefulSet.of(source, pool, revision, replicas, Optional.empty(), Optional.empty()))
                .editMetadata()
                .withUid("uid-" + pool.name())
                .withGeneration(4L)
                .endMetadata()
                .withNewStatus()
                .withObservedGeneration(4L)
                .withReplicas(replicas)
                .endStatus()
                .build();
        change.accept(set);
        statefulSets.add(set);
        revisions.add(revision.asRecord(source, PodInputs.of(source, pool, OptionalInt.empty())));
        return this;
    }

    /** Adds the StatefulSet of a pool with an earlier revision. */
    public World outdatedStatefulSet(NodePool pool, String revision) {
        return statefulSet(
                pool, pool.replicas(), s -> s.getMetadata().setAnnotations(Map.of(Labels.REVISION, revision)));
    }

    public World pod(Pod pod) {
        pods.add(pod);
        return this;
    }

    public World trialPod(Pod pod) {
        trialPods.add(pod);
        return this;
    }

    /** Adds a claim as the StatefulSet of this resource creates it. */
    public World claim(String pool, int ordinal, Optional<String> uuid) {
        boolean master =
                cluster.getSpec().pool(pool).map(NodePool::isMasterEligible).orElse(false);
        return claim(pool, ordinal, uuid, master, cluster.getMetadata().getUid());
    }

    /** Adds a claim of a pool that may no longer be in the spec. */
    public World claim(NodePool pool, int ordinal, Optional<String> uuid) {
        claim(
                pool.name(),
                ordinal,
                uuid,
                pool.isMasterEligible(),
                cluster.getMetadata().getUid());
        if (pool.holdsShards()) {
            claims.getLast().getMetadata().getLabels().put(Labels.HOLDS_SHARDS, "true");
        }
        return this;
    }

    public World annotateClaim(String node, String key, String value) {
        return changeClaim(node, c -> c.getMetadata().setAnnotations(Map.of(key, value)));
    }

    /** Changes the existing claim of a node. */
    public World changeClaim(String node, Consumer<PersistentVolumeClaim> change) {
        claims.stream()
                .filter(c -> c.getMetadata().getName().equals(Names.claim(node)))
                .forEach(change);
        return this;
    }

    /** What is known about the host of a node's volume. */
    public World volumeHost(String node, VolumeHost host) {
        return changeClaim(node, claim -> volumeHosts.put(claim.getMetadata().getUid(), host));
    }

    /** The zone of a Kubernetes node. */
    public World zone(String host, String zone) {
        zones.put(host, zone);
        return this;
    }

    public World claim(String pool, int ordinal, Optional<String> uuid, boolean master, String resourceUid) {
        String name = cluster.getMetadata().getName();
        Map<String, String> labels = new HashMap<>(Labels.ofClaim(name));
        labels.put(Labels.POOL, pool);
        labels.put(Labels.RESOURCE_UID, resourceUid);
        if (master) {
            labels.put(Labels.MASTER_ELIGIBLE, "true");
        }
        uuid.ifPresent(u -> labels.put(Labels.CLUSTER_UUID, Labels.uuidAsLabel(u)));
        claims.add(new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(cluster.getMetadata().getNamespace())
                .withName(Names.claim(Names.node(name, pool, ordinal)))
                .withUid("uid-" + pool + ordinal)
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .withNewResources()
                .addToRequests("storage", new Quantity("1Gi"))
                .endResources()
                .endSpec()
                .withNewStatus()
                .withPhase("Bound")
                .endStatus()
                .build());
        return this;
    }

    /** Claims of all nodes of the spec. */
    public World claims(Optional<String> uuid) {
        cluster.getSpec().nodePools().forEach(p -> {
            for (int i = 0; i < p.replicas(); i++) {
                claim(p.name(), i, uuid);
            }
        });
        return this;
    }

    /** The offer to form a cluster. */
    public World offer(List<String> names) {
        configMaps.add(ConfigMaps.bootstrap(cluster, names));
        return this;
    }

    public World configMap(ConfigMap map) {
        configMaps.add(map);
        return this;
    }

    public World revision(ControllerRevision record) {
        revisions.add(record);
        return this;
    }

    public World facts(ElasticsearchFacts now) {
        facts = now;
        return this;
    }

    /** A Secret that the spec refers to. Empty means that it is missing. */
    public World secret(String name, Optional<Secret> secret) {
        secrets.put(name, secret);
        return this;
    }

    /** The error with which Kubernetes refuses to create the pods of a StatefulSet. */
    public World creationFailure(String statefulSet, Instant since, String message) {
        creationFailures.put(statefulSet, new CreationFailure(since, message));
        return this;
    }

    /** An event about the pod of a node. */
    public World podEvent(String node, ObjectEvent event) {
        events.computeIfAbsent("uid-" + node, uid -> new ArrayList<>()).add(event);
        return this;
    }

    /** An event about the claim of a node. */
    public World claimEvent(String node, ObjectEvent event) {
        return changeClaim(node, c -> events.computeIfAbsent(c.getMetadata().getUid(), uid -> new ArrayList<>())
                .add(event));
    }

    /** Sets the size that the claim of a node requests, and the size that its volume has. */
    public World volume(String node, String requested, String capacity) {
        return changeClaim(node, c -> {
            c.getSpec().getResources().setRequests(Map.of("storage", new Quantity(requested)));
            c.getStatus().setCapacity(Map.of("storage", new Quantity(capacity)));
        });
    }

    /** A change of secure settings that running nodes must reload. */
    public World change(SecureSettingsChange made) {
        change = Optional.of(made);
        return this;
    }

    /** Deletes the claim of a node. Kubernetes keeps it while its pod runs. */
    public World deleteClaim(String node) {
        changeClaim(node, c -> {
            c.getMetadata().setDeletionTimestamp(Fixtures.NOW.toString());
            terminatingClaims.add(c);
        });
        claims.removeAll(terminatingClaims);
        return this;
    }

    /** Sets the reading for the upgrade check. By default, nothing prevents an upgrade. */
    public World upgrade(Optional<UpgradeReading> reading) {
        upgrade = reading;
        return this;
    }

    public World wordLists(WordListReading reading) {
        wordLists = Optional.of(reading);
        return this;
    }

    public Observation observe() {
        return new Observation(
                List.copyOf(statefulSets),
                List.copyOf(pods),
                List.copyOf(trialPods),
                List.copyOf(claims),
                List.copyOf(terminatingClaims),
                List.copyOf(configMaps),
                List.copyOf(revisions),
                Map.copyOf(secrets),
                Map.copyOf(zones),
                Map.copyOf(volumeHosts),
                facts,
                OptionalInt.empty(),
                change,
                Map.copyOf(creationFailures),
                upgrade,
                wordLists,
                Map.copyOf(events),
                false,
                false);
    }
}
