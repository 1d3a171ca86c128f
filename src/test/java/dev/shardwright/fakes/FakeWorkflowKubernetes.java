package dev.shardwright.fakes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.Reason;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.connection.directory.IdentitySupport;
import dev.shardwright.base.connection.directory.Realms;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.OptionalPermission;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.cache.CacheIndex;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.cluster.actions.NoKubernetes;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Kubernetes for the workflows of all kinds, with one cluster. Requests to its API server go
 * through the simulated network.
 */
public class FakeWorkflowKubernetes extends NoKubernetes implements WorkflowKubernetes {
    private static final ClusterEndpoint ENDPOINT = new ClusterEndpoint(
            "ns/es", Target.outside(BaseUrl.of("https://es:9200"), new Authentication.None(), new Trust.Public()));
    public static final LinkState FOUND = new LinkState.Usable(ENDPOINT);

    public final SimulatedOperator operator;

    /** The state of the cluster, apart from a recovery. */
    public LinkState link = FOUND;
    /** The state of the other cluster of a resource that has two. */
    public LinkState secondLink = FOUND;

    public boolean isClusterDeleted;
    /** Whether the cluster has an entry, with the fields below. An external one never has. */
    public boolean hasEntry = true;

    public String clusterUid = "uid-of-es";
    public Optional<String> clusterUuid = Optional.of(FakeElasticsearch.UUID);
    public Set<String> members = Set.of();
    public Optional<String> changing = Optional.empty();
    public IdentitySupport identities = new IdentitySupport("9.6.0", false);
    public RecoveryState recovery = RecoveryState.NONE;
    public Optional<String> redObservation = Optional.empty();
    /** The roles.yml of the nodes. */
    public String roles = "{}";

    public Optional<String> home = Optional.of("0123456789abcdef0123");
    public String identity = "here";

    /** What the caches have while they are behind; empty while they are not. */
    public Optional<List<HasMetadata>> outdated = Optional.empty();

    /** Throws if the API server would refuse a new object. */
    public Consumer<HasMetadata> admission = object -> {};
    /** Stores a new object. */
    public Consumer<HasMetadata> onCreate = this::addNew;
    /** Deletes an object. By default, it stays until the test removes it, as it does with a finalizer. */
    public Consumer<HasMetadata> onDelete = this::markDeleted;
    /** Called with a resource and the status that it is about to get. */
    public BiConsumer<HasMetadata, Object> beforeStatus = (resource, status) -> {};
    /**
     * Whether the writer of this status writes it again whenever the stored one differs. {@link StoredMessages} leaves its
     * words alone, because a scrambled copy would differ for ever.
     */
    public Predicate<Object> isKeptUpToDate = status -> false;
    /** Called before the state of the cluster is looked up. */
    public Consumer<HasCluster> beforeLink = cluster -> {};
    /** Called with each object that a request has created or changed. */
    public Consumer<HasMetadata> afterWrite = object -> {};
    /** Called with the reason and the message of each event. */
    public BiConsumer<Reason, String> onEvent = (reason, message) -> {};
    /** The messages of the events that are written only once, by key. */
    public final Map<String, String> keyedEvents = new TreeMap<>();
    /** Changes what the lookups see of an object. {@link #api} still sees it as it is. */
    public UnaryOperator<HasMetadata> view = UnaryOperator.identity();

    private final Map<Class<?>, Map<String, HasMetadata>> stored = new HashMap<>();
    private final Map<Class<?>, List<Supplier<? extends Stream<? extends HasMetadata>>>> shown = new HashMap<>();
    private final List<SimulatedResource<?, ?>> simulated = new ArrayList<>();

    public FakeWorkflowKubernetes(SimulatedOperator operator) {
        this.operator = operator;
    }

    // ---- for tests

    /** Stores an object without a request, in place of one with its name. */
    public <T extends HasMetadata> T add(T object) {
        stored(object.getClass()).put(object.getMetadata().getName(), object);
        return object;
    }

    /** Stores an object without a request. Fails with 409 if its name is taken. */
    public void addNew(HasMetadata object) {
        if (find(object).isPresent()) {
            throw new KubernetesClientException(Names.withKind(object) + " already exists", 409, null);
        }
        add(object);
    }

    public void markDeleted(HasMetadata object) {
        object.getMetadata().setDeletionTimestamp(Timestamps.text(operator.clock.instant()));
    }

    /** The objects that were added or written, by name. A test can change the map. */
    public Map<String, HasMetadata> stored(Class<?> kind) {
        return stored.computeIfAbsent(kind, first -> new TreeMap<>());
    }

    /** Adds objects that a test keeps in its own fields. They are asked for at each read. */
    public <T extends HasMetadata> void show(Class<T> kind, Supplier<Stream<T>> objects) {
        shown.computeIfAbsent(kind, first -> new ArrayList<>()).add(objects);
    }

    /** Adds a resource that has its own workflow. It also gets the statuses that others write. */
    public <R extends CustomResource<?, ?>> void show(Class<R> kind, SimulatedResource<R, ?> resource) {
        show(kind, () -> Stream.of(resource.resource));
        simulated.add(resource);
    }

    /** The objects of all namespaces, without a request. */
    public <T extends HasMetadata> Stream<T> all(Class<T> kind) {
        return Stream.concat(stored(kind).values().stream(), shown(kind)).map(kind::cast);
    }

    private Stream<HasMetadata> shown(Class<?> kind) {
        return shown.getOrDefault(kind, List.of()).stream().flatMap(Supplier::get);
    }

    private <T extends HasMetadata> Optional<T> find(Class<T> kind, String namespace, String name) {
        return Stream.concat(Stream.ofNullable(stored(kind).get(name)), shown(kind))
                .filter(object -> isNamed(namespace, name, object))
                .map(kind::cast)
                .findFirst();
    }

    @SuppressWarnings("unchecked") // an object has its own class
    private <T extends HasMetadata> Optional<T> find(T like) {
        ObjectMeta metadata = like.getMetadata();
        return find((Class<T>) like.getClass(), metadata.getNamespace(), metadata.getName());
    }

    private static boolean isNamed(String namespace, String name, HasMetadata object) {
        return name.equals(object.getMetadata().getName()) && isIn(namespace, object);
    }

    private static boolean isIn(String namespace, HasMetadata object) {
        return namespace.equals(object.getMetadata().getNamespace());
    }

    // ---- the caches

    @Override
    public <T extends HasMetadata> Optional<T> cached(Class<T> kind, String namespace, String name) {
        Optional<T> found = outdated.isEmpty()
                ? find(kind, namespace, name)
                : inCache(kind)
                        .filter(object -> isNamed(namespace, name, object))
                        .findFirst();
        return found.map(view).map(kind::cast);
    }

    private <T extends HasMetadata> Stream<T> inCache(Class<T> kind) {
        return outdated.isEmpty()
                ? all(kind)
                : outdated.get().stream().filter(kind::isInstance).map(kind::cast);
    }

    @Override
    public <T extends HasMetadata> List<T> allCached(Class<T> kind, String namespace) {
        return inCache(kind)
                .filter(object -> isIn(namespace, object))
                .map(view)
                .map(kind::cast)
                .toList();
    }

    /** None is needed: {@link #allCached} also has the objects that were just created. */
    @Override
    public <T extends HasMetadata> Set<T> cachedFor(Class<T> kind, HasMetadata resource) {
        return Set.of();
    }

    @Override
    public <T extends HasMetadata> Function<List<String>, List<T>> index(
            Class<T> kind, String name, Function<T, List<String>> keys) {
        return wanted -> inCache(kind)
                .filter(object -> CacheIndex.keysOf(object, keys).stream()
                        .anyMatch(key -> key.equals(CacheIndex.EVERY_KEY) || wanted.contains(key)))
                .toList();
    }

    @Override
    public void remember(HasMetadata created) {}

    @Override
    public Map<String, Optional<Secret>> secrets(HasMetadata resource, Set<String> names) {
        String namespace = resource.getMetadata().getNamespace();
        return names.stream().collect(Collectors.toMap(name -> name, name -> cached(Secret.class, namespace, name)));
    }

    @Override
    public void stopWatching(ResourceID resource) {}

    // ---- the API server

    @Override
    public <T extends HasMetadata> Optional<T> live(Class<T> kind, String namespace, String name) {
        return operator.kubernetes(() -> find(kind, namespace, name).map(view).map(kind::cast));
    }

    @Override
    public <T extends HasMetadata> List<T> allLive(Class<T> kind, String namespace, Map<String, String> labels) {
        return operator.kubernetes(() -> all(kind)
                .filter(object -> isIn(namespace, object))
                .map(view)
                .map(kind::cast)
                .filter(object -> object.getMetadata().getLabels().entrySet().containsAll(labels.entrySet()))
                .toList());
    }

    @Override
    public KubernetesApi api() {
        return this;
    }

    @Override
    public <T extends HasMetadata> Optional<T> read(T like) {
        return operator.kubernetes(() -> find(like));
    }

    @Override
    public <T extends HasMetadata> List<T> list(Class<T> kind, String namespace) {
        return operator.kubernetes(
                () -> all(kind).filter(object -> isIn(namespace, object)).toList());
    }

    @Override
    public <T extends HasMetadata> T create(T object) {
        return write(object, () -> admission.andThen(onCreate).accept(object));
    }

    @Override
    public <T extends HasMetadata> T dryRunCreation(T object) {
        return operator.kubernetes(() -> {
            admission.accept(object);
            return object;
        });
    }

    @Override
    public <T extends HasMetadata> T applyNew(T object) {
        return create(object);
    }

    @Override
    public <T extends HasMetadata> T apply(T object) {
        return write(object, () -> {
            String seen = object.getMetadata().getResourceVersion();
            if (seen != null) {
                if (find(object)
                        .filter(now -> seen.equals(now.getMetadata().getResourceVersion()))
                        .isEmpty()) {
                    throw new KubernetesClientException(Names.withKind(object) + " was changed", 409, null);
                }
                object.getMetadata().setResourceVersion(seen + "+");
            }
            add(object);
        });
    }

    @Override
    public <T extends HasMetadata> T patchMetadata(
            T object, Map<String, String> labels, Map<String, String> annotations) {
        ObjectMeta metadata = object.getMetadata();
        return write(object, () -> {
            metadata.setLabels(patched(metadata.getLabels(), labels));
            metadata.setAnnotations(patched(metadata.getAnnotations(), annotations));
        });
    }

    /** Replaces whole fields of the spec of a custom resource. */
    @Override
    @SuppressWarnings("unchecked") // the spec keeps its class
    public <T extends HasMetadata> T patchSpec(T object, Map<String, ?> fields) {
        CustomResource<Object, ?> resource = (CustomResource<Object, ?>) object;
        ObjectNode spec = (ObjectNode) Json.tree(resource.getSpec());
        spec.setAll((ObjectNode) Json.tree(fields));
        return write(object, () -> {
            resource.setSpec(Json.convert(spec, resource.getSpec().getClass()));
            add(object);
        });
    }

    private static Map<String, String> patched(Map<String, String> before, Map<String, String> changes) {
        Map<String, String> after = new TreeMap<>(before);
        after.putAll(changes);
        after.values().removeIf(Objects::isNull);
        return after;
    }

    @Override
    public void delete(HasMetadata object) {
        write(object, () -> onDelete.accept(object));
    }

    @Override
    @SuppressWarnings("unchecked") // it has the class of the resource
    public <R extends CustomResource<?, S>, S> void writeStatus(Supplier<R> fresh, R resource, S status) {
        for (SimulatedResource<?, ?> own : simulated) {
            if (Names.withKind(own.resource).equals(Names.withKind(resource))) {
                ((SimulatedResource<R, S>) own).write(resource, status);
                return;
            }
        }
        write(resource, () -> {
            beforeStatus.accept(resource, status);
            S stored = StoredMessages.write(status);
            resource.setStatus(isKeptUpToDate.test(status) ? status : stored);
        });
    }

    @Override
    public void writeFinalizers(Secret secret, Set<String> finalizers) {
        write(secret, () -> {
            secret.getMetadata().setFinalizers(List.copyOf(finalizers));
            if (finalizers.isEmpty() && secret.isMarkedForDeletion()) {
                stored(Secret.class).remove(secret.getMetadata().getName());
            }
        });
    }

    private <T extends HasMetadata> T write(T object, Runnable change) {
        return operator.kubernetes(() -> {
            change.run();
            afterWrite.accept(object);
            return object;
        });
    }

    @Override
    public boolean isPermitted(HasMetadata resource, OptionalPermission permission) {
        return true;
    }

    @Override
    public String identity() {
        return identity;
    }

    // ---- the cluster

    @Override
    public LinkState cluster(HasMetadata resource, HasCluster cluster) {
        beforeLink.accept(cluster);
        boolean waits = link instanceof LinkState.Usable && cluster.clusterRef() != null && recovery.isOpen();
        return waits ? new LinkState.Unusable(ConnectionReason.ClusterRestoring, "it waits for its data") : link;
    }

    @Override
    public LinkState clusterDuringRecovery(HasMetadata resource, HasCluster cluster) {
        return link;
    }

    @Override
    public LinkState secondCluster(HasMetadata resource, HasCluster cluster) {
        return secondLink;
    }

    @Override
    public Optional<ClusterDirectory.Entry> entry(HasMetadata resource, HasCluster cluster) {
        if (!hasEntry || cluster.clusterRef() == null) {
            return Optional.empty();
        }
        Set<String> readyPods =
                all(Pod.class).map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        return Optional.of(new ClusterDirectory.Entry(
                clusterUid,
                clusterUuid,
                Set.copyOf(members),
                readyPods,
                changing,
                false,
                identities,
                link.is(ConnectionReason.ClusterHibernated),
                recovery,
                Optional.empty(),
                redObservation,
                ENDPOINT.target()));
    }

    @Override
    public Optional<Realms.Realm> realm(ResourceID cluster) {
        return Optional.of(new Realms.Realm(
                clusterUid,
                ENDPOINT.target(),
                Optional.empty(),
                Set.of(),
                false,
                false,
                roles,
                Map.of(),
                Optional.empty()));
    }

    @Override
    public Optional<ElasticCluster> elasticCluster(HasMetadata resource, HasCluster cluster) {
        return cluster.clusterRef() == null
                ? Optional.empty()
                : cached(
                        ElasticCluster.class,
                        resource.getMetadata().getNamespace(),
                        cluster.clusterRef().name());
    }

    @Override
    public Optional<String> home(HasMetadata resource, HasCluster cluster) {
        return cluster.clusterRef() == null ? Optional.empty() : home;
    }

    @Override
    public boolean isClusterDeleted(HasMetadata resource, HasCluster cluster) {
        return operator.kubernetes(() -> isClusterDeleted);
    }

    // ---- events

    @Override
    public void writeEvent(HasMetadata about, EventWriter.Type type, Reason reason, String message) {
        onEvent.accept(reason, message);
    }

    /** The operator can be killed at this request. No event is dropped, so that tests can expect each. */
    @Override
    public void writeEventOnce(HasMetadata about, EventWriter.Type type, Reason reason, String message, String key) {
        Supplier<String> write = () -> {
            if (keyedEvents.putIfAbsent(key, message) == null) {
                onEvent.accept(reason, message);
            }
            return key;
        };
        try {
            operator.kubernetes(write);
        } catch (KubernetesClientException e) {
            String unused = write.get();
        }
    }
}
