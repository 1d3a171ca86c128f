package dev.shardwright.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.Reason;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.ClusterLink;
import dev.shardwright.base.connection.ExternalCluster;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.connection.directory.IdentitySupport;
import dev.shardwright.base.connection.directory.Realms;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.json.ClientJson;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.cli.preview.schema.CrdCheck;
import dev.shardwright.cli.preview.schema.Violation;
import dev.shardwright.cluster.security.realm.OperatorLogins;
import dev.shardwright.cluster.security.realm.OperatorRole;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.simulation.VirtualClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One namespace of Kubernetes in memory, whose ElasticClusters are real servers. Writes follow the API server: the
 * checks and defaults of the CRDs, versions, generations, finalizers and the deletion of what an object owns.
 */
final class SiteKubernetes extends FakeWorkflowKubernetes {
    static final KubernetesSerialization JSON = ClientJson.serialization();

    private final String namespace;
    private final InstantSource clock;
    private final Set<Class<? extends HasMetadata>> kinds = new LinkedHashSet<>();
    private final Map<String, ServerProcess> servers = new TreeMap<>();
    private final List<Site.Event> events = new ArrayList<>();
    private final Set<String> eventKeys = new HashSet<>();
    private long version;

    SiteKubernetes(String namespace, InstantSource clock) {
        super(new SimulatedOperator(new VirtualClock(), 0));
        this.namespace = namespace;
        this.clock = clock;
    }

    /** Grows with each write. */
    long version() {
        return version;
    }

    List<Site.Event> events() {
        return List.copyOf(events);
    }

    Collection<ServerProcess> servers() {
        return servers.values();
    }

    /** Makes a server the ElasticCluster of its name. Returns whether it was none before. */
    boolean connect(ServerProcess server) {
        if (servers.put(server.name(), server) != null) {
            return false;
        }
        NodeObjects.of(namespace, server).forEach(this::store);
        return true;
    }

    // ---- writes

    @Override
    public <T extends HasMetadata> T create(T object) {
        if (read(object).isPresent()) {
            throw new KubernetesClientException(Names.withKind(object) + " already exists", 409, null);
        }
        return store(admitted(object));
    }

    @Override
    public <T extends HasMetadata> T dryRunCreation(T object) {
        return admitted(object);
    }

    @Override
    public void dryRun(HasMetadata object) {
        admitted(object);
    }

    /** Labels, annotations and finalizers that the object does not name stay, as if they had another manager. */
    @Override
    public <T extends HasMetadata> T apply(T object) {
        if (read(object).isEmpty()) {
            return create(object);
        }
        T before = current(object);
        ObjectNode next = tree(object);
        next.set("metadata", tree(before).get("metadata"));
        T stored = replace(before, next);
        ObjectMeta metadata = object.getMetadata();
        return patchMetadata(stored, metadata.getLabels(), metadata.getAnnotations());
    }

    @Override
    public <T extends HasMetadata> T patchSpec(T object, Map<String, ?> fields) {
        T before = read(object).orElseThrow(() -> missing(object));
        ObjectNode next = tree(before);
        merge(next.withObjectProperty("spec"), JSON.convertValue(fields, ObjectNode.class));
        return replace(before, next);
    }

    /** A merge patch of RFC 7386. */
    private static void merge(ObjectNode target, JsonNode patch) {
        patch.forEachEntry((name, value) -> {
            if (value.isNull()) {
                target.remove(name);
            } else if (value.isObject() && target.get(name) instanceof ObjectNode inner) {
                merge(inner, value);
            } else {
                target.set(name, value);
            }
        });
    }

    @Override
    public <T extends HasMetadata> T patchMetadata(
            T object, Map<String, String> labels, Map<String, String> annotations) {
        return change(object, copy -> super.patchMetadata(copy, labels, annotations));
    }

    @Override
    public <R extends CustomResource<?, S>, S> void writeStatus(Supplier<R> fresh, R resource, S status) {
        change(resource, copy -> copy.setStatus(status));
    }

    @Override
    public void writeFinalizers(Secret secret, Set<String> finalizers) {
        change(secret, copy -> copy.getMetadata().setFinalizers(List.copyOf(finalizers)));
    }

    @Override
    public void delete(HasMetadata object) {
        if (read(object).filter(found -> !found.isMarkedForDeletion()).isPresent()) {
            change(object, copy -> {
                copy.getMetadata().setDeletionTimestamp(Timestamps.text(clock.instant()));
                copy.getMetadata().setGeneration(copy.getMetadata().getGeneration() + 1);
            });
        }
    }

    /** Changes exactly this version of an object, or any if the object names none. */
    <T extends HasMetadata> T change(T object, Consumer<T> edit) {
        T before = current(object);
        T copy = JSON.clone(before);
        edit.accept(copy);
        return tree(copy).equals(tree(before)) ? before : store(JSON.clone(copy));
    }

    private <T extends HasMetadata> T current(T object) {
        T stored = read(object).orElseThrow(() -> missing(object));
        String seen = object.getMetadata().getResourceVersion();
        if (seen != null && !seen.equals(stored.getMetadata().getResourceVersion())) {
            throw new KubernetesClientException(Names.withKind(object) + " was changed", 409, null);
        }
        return stored;
    }

    private static KubernetesClientException missing(HasMetadata object) {
        return new KubernetesClientException(Names.withKind(object) + " was not found", 404, null);
    }

    /** Replaces everything but the status. */
    private <T extends HasMetadata> T replace(T before, ObjectNode wanted) {
        ObjectNode earlier = tree(before);
        ObjectNode next = admitted(before, wanted);
        if (before instanceof CustomResource) {
            refuse(before, CrdCheck.ofChange(earlier, earlier.path("status"), next));
        }
        next.set("status", earlier.get("status"));
        T after = like(before, next);
        if (tree(after).equals(earlier)) {
            return before;
        }
        after.getMetadata().setGeneration(before.getMetadata().getGeneration() + 1);
        return store(after);
    }

    private static <T extends HasMetadata> T admitted(T object) {
        return like(object, admitted(object, tree(object)));
    }

    static ObjectNode admitted(HasMetadata kind, ObjectNode object) {
        if (!(kind instanceof CustomResource)) {
            return object;
        }
        refuse(kind, CrdCheck.of(object));
        return CrdCheck.stored(object);
    }

    private static void refuse(HasMetadata object, List<Violation> violations) {
        if (!violations.isEmpty()) {
            throw new KubernetesClientException(new StatusBuilder()
                    .withCode(422)
                    .withMessage(object.getKind() + " is invalid: " + violations)
                    .build());
        }
    }

    /** Stores an object as it is. One that is being deleted goes with its last finalizer. */
    <T extends HasMetadata> T store(T object) {
        ObjectMeta metadata = object.getMetadata();
        metadata.setResourceVersion(Long.toString(++version));
        if (metadata.getUid() == null) {
            metadata.setUid(UUID.randomUUID().toString());
            metadata.setGeneration(1L);
            metadata.setCreationTimestamp(Timestamps.text(clock.instant()));
        }
        kinds.add(object.getClass());
        add(object);
        if (object.isMarkedForDeletion() && metadata.getFinalizers().isEmpty()) {
            stored(object.getClass()).remove(metadata.getName());
            objects().stream()
                    .filter(other -> other.hasOwnerReferenceFor(metadata.getUid()))
                    .forEach(this::delete);
        }
        return object;
    }

    List<HasMetadata> objects() {
        return kinds.stream().<HasMetadata>flatMap(this::all).toList();
    }

    static ObjectNode tree(HasMetadata object) {
        return JSON.convertValue(object, ObjectNode.class);
    }

    @SuppressWarnings("unchecked") // an object has its own class
    private static <T extends HasMetadata> T like(T kind, JsonNode json) {
        return (T) JSON.convertValue(json, kind.getClass());
    }

    // ---- clusters

    @Override
    public LinkState cluster(HasMetadata resource, HasCluster cluster) {
        if (cluster.clusterRef() == null) {
            return ExternalCluster.find(cluster.external(), secrets(resource, ExternalCluster.secrets(cluster)));
        }
        String name = cluster.clusterRef().name();
        return server(name)
                .<LinkState>map(
                        server -> new LinkState.Usable(new ClusterEndpoint(namespace + "/" + name, target(server))))
                .orElseGet(() -> new LinkState.Unusable(
                        ConnectionReason.ClusterMissing, "ElasticCluster " + name + " does not exist"));
    }

    @Override
    public LinkState clusterDuringRecovery(HasMetadata resource, HasCluster cluster) {
        return cluster(resource, cluster);
    }

    @Override
    public LinkState secondCluster(HasMetadata resource, HasCluster cluster) {
        return cluster(resource, cluster);
    }

    @Override
    public Optional<ClusterDirectory.Entry> entry(HasMetadata resource, HasCluster cluster) {
        return Optional.ofNullable(cluster.clusterRef())
                .flatMap(named -> server(named.name()))
                .map(server -> new ClusterDirectory.Entry(
                        uid(ElasticCluster.class, server.name()),
                        Optional.of(server.uuid()),
                        Set.of(server.node()),
                        Set.of(uid(Pod.class, server.node())),
                        Optional.empty(),
                        false,
                        new IdentitySupport(server.version(), false),
                        false,
                        RecoveryState.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        target(server)));
    }

    @Override
    public Optional<Realms.Realm> realm(ResourceID cluster) {
        return server(cluster.getName())
                .map(server -> new Realms.Realm(
                        uid(ElasticCluster.class, server.name()),
                        target(server),
                        Optional.empty(),
                        Set.of(),
                        false,
                        false,
                        OperatorLogins.roles(),
                        Map.of(),
                        Optional.empty()));
    }

    @Override
    public Optional<String> home(HasMetadata resource, HasCluster cluster) {
        return Optional.ofNullable(cluster.clusterRef())
                .map(named -> ClusterLink.home(identity(), namespace, named.name()));
    }

    @Override
    public boolean isClusterDeleted(HasMetadata resource, HasCluster cluster) {
        return cluster.clusterRef() != null
                && server(cluster.clusterRef().name()).isEmpty();
    }

    private Optional<ServerProcess> server(String name) {
        return cached(ElasticCluster.class, namespace, name).map(cluster -> servers.get(name));
    }

    private String uid(Class<? extends HasMetadata> kind, String name) {
        return cached(kind, namespace, name).orElseThrow().getMetadata().getUid();
    }

    /** The operator has a further role only while a resource needs it, as in ClusterCredentials. */
    private Target target(ServerProcess server) {
        Set<OperatorRole> further = EnumSet.noneOf(OperatorRole.class);
        if (Stream.of(SnapshotRepository.class, IndexLifecycle.class, Restore.class)
                .anyMatch(kind -> !stored(kind).isEmpty())) {
            further.add(OperatorRole.SNAPSHOTS);
        }
        if (all(Migration.class).anyMatch(migration -> migration.getSpec().copiesDocuments())) {
            further.addAll(List.of(OperatorRole.SNAPSHOTS, OperatorRole.MIGRATIONS));
        }
        if (!stored(ClusterContent.class).isEmpty()) {
            further.addAll(List.of(OperatorRole.CONTENT, OperatorRole.MIGRATIONS));
        }
        return server.forOperator(further);
    }

    // ---- events

    @Override
    public void writeEvent(HasMetadata about, EventWriter.Type type, Reason reason, String message) {
        events.add(new Site.Event(Names.withKind(about), type, reason.name(), message));
    }

    @Override
    public void writeEventOnce(HasMetadata about, EventWriter.Type type, Reason reason, String message, String key) {
        if (eventKeys.add(about.getMetadata().getUid() + " " + key)) {
            writeEvent(about, type, reason, message);
        }
    }
}
