package dev.shardwright.server;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.HasConditions;
import dev.shardwright.apiserver.SettableClock;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.cluster.security.realm.OperatorRole;
import dev.shardwright.migration.documents.OperatorPod;
import dev.shardwright.witness.ServerWitness;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A namespace with an operator, as its user sees it. Its ElasticCluster {@value #CLUSTER} is a real server.
 *
 * <p>Workflows run only while the test waits, and the awaited condition is checked after each write of a status. So
 * a test can stop them in any phase. The pods of Jobs run all the time.
 */
public final class Site implements UserResources, AutoCloseable {
    public static final String CLUSTER = "es";
    /** The ElasticCluster of {@link #other}. */
    public static final String OTHER = "other";

    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("server.limit", 240));
    private static final Duration IDLE = Duration.ofMillis(50);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);
    private static final int SPEED = 20;
    private static final AtomicInteger SITES = new AtomicInteger();

    private final String namespace = "site%03d".formatted(SITES.incrementAndGet());
    private final boolean hasWholeCluster;
    private final SettableClock clock = new SettableClock();
    private final SiteKubernetes kubernetes = new SiteKubernetes(namespace, clock);
    private final UserLogins users = new UserLogins(kubernetes, clock);
    private final JobPods pods = new JobPods(kubernetes, clock);
    private final Map<String, Runnable> beforeRequests = new ConcurrentHashMap<>();
    private Consumer<String> beforeEachRequest = method -> {};
    private SiteOperator operator;
    private boolean hasRealPauses;
    private boolean isIdle;
    private int kills;

    /** @param about the kind and the name of its object */
    public record Event(String about, EventWriter.Type type, String reason, String message) {}

    Site(boolean hasWholeCluster) {
        this.hasWholeCluster = hasWholeCluster;
        connect(CLUSTER);
        kubernetes.create(new PodBuilder()
                .withMetadata(metadata("operator"))
                .withNewSpec()
                .addNewContainer()
                .withName("operator")
                .withImage("shardwright")
                .endContainer()
                .endSpec()
                .build());
        startOperator();
    }

    // ---- Elasticsearch

    /** A name that no other test has on the server. */
    public String name(String name) {
        return namespace + "-" + name;
    }

    public String namespace() {
        return namespace;
    }

    /** The superuser of {@value #CLUSTER}. */
    public ServerClient elastic() {
        return connect(CLUSTER);
    }

    /** Creates the {@link IndicesInUse}. Only with our plugin does the cluster get the index of the geoip databases. */
    public void addIndicesInUse() {
        new IndicesInUse(elastic(), this::until).createAll(Distribution.hasModule(NeedsModules.TEST_PLUGIN));
    }

    /** The superuser of a second server. The first call starts it, and makes it the ElasticCluster {@value #OTHER}. */
    public ServerClient other() {
        return connect(OTHER);
    }

    /** The version of the servers, such as 9.5.3. */
    public String version() {
        return ServerProcess.of(CLUSTER).version();
    }

    /** A place for a repository of the type fs, which both servers can use. */
    public Path folder(String name) {
        return ServerProcess.of(CLUSTER).repositories().resolve(name(name));
    }

    private synchronized ServerClient connect(String cluster) {
        ServerProcess server = ServerProcess.of(cluster);
        if (kubernetes.connect(server) && hasWholeCluster) {
            new Leftovers(server.client()).removeAll();
        }
        return server.client();
    }

    // ---- resources

    /** Creates a resource with this spec in YAML, or replaces its spec. Throws what the CRD refuses. */
    @Override
    public Site apply(String kind, String name, String spec) {
        return apply("apiVersion: shardwright.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec:\n%s"
                .formatted(kind, name, spec.indent(2)));
    }

    /** The same for a whole manifest. */
    @Override
    public Site apply(String manifest) {
        ObjectNode json = SiteKubernetes.JSON.unmarshal(manifest, ObjectNode.class);
        json.withObjectProperty("metadata").put("namespace", namespace);
        Class<? extends HasMetadata> kind =
                operator.kind(json.path("kind").asText()).orElseThrow();
        // The classes would drop an unknown field.
        ObjectNode admitted = SiteKubernetes.admitted(SiteKubernetes.JSON.convertValue(Map.of(), kind), json);
        kubernetes.apply(SiteKubernetes.JSON.convertValue(admitted, kind));
        return this;
    }

    public void applySecret(String name, Map<String, String> texts) {
        SecretBuilder secret = new SecretBuilder().withMetadata(metadata(name));
        texts.forEach((key, text) ->
                secret.addToData(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        kubernetes.apply(secret.build());
    }

    /** Changes a spec with a merge patch in YAML. */
    public void patch(Class<? extends CustomResource<?, ?>> kind, String name, String fields) {
        kubernetes.patchSpec(
                get(kind, name), SiteKubernetes.JSON.unmarshal(fields, new TypeReference<Map<String, Object>>() {}));
    }

    public void annotate(Class<? extends HasMetadata> kind, String name, String key, String value) {
        kubernetes.patchMetadata(get(kind, name), Map.of(), Collections.singletonMap(key, value));
    }

    @Override
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return kubernetes.cached(kind, namespace, name);
    }

    @Override
    public <T extends HasMetadata> List<T> all(Class<T> kind) {
        return kubernetes.allCached(kind, namespace);
    }

    /** Deletes an object, and waits until it is gone. */
    @Override
    public void delete(Class<? extends CustomResource<?, ?>> kind, String name) {
        String uid = get(kind, name).getMetadata().getUid();
        beginDeletion(kind, name);
        until(kind.getSimpleName() + " " + name + " gone", () -> find(kind, name)
                .filter(found -> found.getMetadata().getUid().equals(uid))
                .isEmpty());
    }

    public void beginDeletion(Class<? extends HasMetadata> kind, String name) {
        kubernetes.delete(get(kind, name));
    }

    /** Deletes what the resource owns at once, as a deletion in the foreground does. */
    public void deleteInForeground(Class<? extends CustomResource<?, ?>> kind, String name) {
        HasMetadata owner = get(kind, name);
        kubernetes.objects().stream()
                .filter(object -> object.hasOwnerReferenceFor(owner))
                .forEach(kubernetes::delete);
        delete(kind, name);
    }

    /** The condition, if the status has it for the current spec. */
    public Optional<Condition> condition(
            Class<? extends CustomResource<?, ? extends HasConditions>> kind, String name, String type) {
        return find(kind, name).flatMap(resource -> Conditions.find(resource, type)
                .filter(found -> resource.getMetadata().getGeneration().equals(found.getObservedGeneration())));
    }

    public List<Event> events() {
        return kubernetes.events();
    }

    private ObjectMeta metadata(String name) {
        return new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    }

    // ---- waits

    /** Waits until a condition has this status and reason for the current spec. The witness checks a green one. */
    @Override
    public Condition await(
            Class<? extends CustomResource<?, ? extends HasConditions>> kind,
            String name,
            String type,
            String status,
            String reason) {
        until("%s %s %s=%s %s".formatted(kind.getSimpleName(), name, type, status, reason), () -> condition(
                        kind, name, type)
                .filter(found ->
                        found.getStatus().equals(status) && found.getReason().equals(reason))
                .isPresent());
        Condition found = condition(kind, name, type).orElseThrow();
        if (status.equals("True")) {
            checkClaims(kind, name);
        }
        return found;
    }

    /** Lets the witness check the status. Call it after a wait of your own for a green status. */
    public void checkClaims(Class<? extends HasMetadata> kind, String name) {
        new ServerWitness(
                        () -> kubernetes.objects().stream()
                                .<JsonNode>map(SiteKubernetes::tree)
                                .toList(),
                        cluster -> (method, path, body) -> {
                            ServerClient.Response response = connect(cluster).exchange(method, path, body);
                            return Map.entry(response.status(), response.body());
                        })
                .check(SiteKubernetes.tree(get(kind, name)));
    }

    /** Runs the operator until the condition is true. An exception of the condition counts as false. */
    @Override
    public void until(String what, BooleanSupplier condition) {
        Instant end = Instant.now().plus(LIMIT);
        RuntimeException last = null;
        isIdle = false;
        while (Instant.now().isBefore(end)) {
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
                last = null;
            } catch (RuntimeException e) {
                last = e;
            }
            if (operator.isKilled()) {
                kills++;
                restartOperator();
                continue;
            }
            users.reconcile();
            pods.reconcile();
            isIdle = !operator.step();
            if (isIdle) {
                LockSupport.parkNanos(IDLE.toNanos());
            }
        }
        throw new AssertionError("timed out waiting for " + what + "\n" + state(), last);
    }

    /** The conditions of all resources. */
    public String state() {
        return kubernetes.objects().stream()
                .filter(CustomResource.class::isInstance)
                .flatMap(object -> SiteKubernetes.tree(object)
                        .at("/status/conditions")
                        .valueStream()
                        .map(condition -> "%s %s=%s %s: %s"
                                .formatted(
                                        Names.withKind(object),
                                        condition.path("type").asText(),
                                        condition.path("status").asText(),
                                        condition.path("reason").asText(),
                                        condition.path("message").asText())))
                .collect(Collectors.joining("\n"));
    }

    // ---- the operator

    /** The time of the operator. */
    @Override
    public Instant now() {
        return clock.instant();
    }

    /** Moves the clock of the operator forward. That of the server stays. */
    public void skip(Duration time) {
        clock.set(now().plus(time));
        isIdle = false;
    }

    /** For the condition of a wait: whether all workflows pause, and have seen each change. */
    public boolean isIdle() {
        return isIdle;
    }

    /** From now on, each pause of a workflow takes its whole time. */
    public void realPauses() {
        hasRealPauses = true;
    }

    /** Kills the operator where it is, and starts another one. */
    public void restartOperator() {
        operator.close();
        startOperator();
    }

    /** Kills the operator when Elasticsearch has carried out this number of further requests, and starts another one. */
    public void killOperatorAfter(int requests) {
        operator.killAfter(requests);
    }

    /** How often {@link #killOperatorAfter} has killed it. */
    public int kills() {
        return kills;
    }

    /** The address of {@value #CLUSTER}, and the login that the operator has there with these further roles. */
    public Target operatorLogin(OperatorRole... roles) {
        return ServerProcess.of(CLUSTER).forOperator(Set.of(roles));
    }

    /**
     * Runs the action before each call of this method of the operator's client, such as {@code deleteIndex}, in place
     * of an earlier action. It must not wait for the operator. With a StoppedException, the workflow begins again.
     */
    public void beforeRequest(String method, Runnable action) {
        beforeRequests.put(method, action);
    }

    /** The same for all methods. The action gets the name. */
    public void beforeEachRequest(Consumer<String> action) {
        beforeEachRequest = action;
    }

    /** Ends the pods of all Jobs, or lets new ones start. */
    public void suspendJobs(boolean suspended) {
        pods.suspend(suspended);
    }

    private void startOperator() {
        operator = new SiteOperator(
                kubernetes, new OperatorPod(namespace, "operator"), clock, this::shortened, this::announce);
    }

    private void announce(String method) {
        beforeEachRequest.accept(method);
        Optional.ofNullable(beforeRequests.get(method)).ifPresent(Runnable::run);
    }

    /** A workflow must expect that a pause ends early, as it does after each change. */
    private Duration shortened(Duration pause) {
        if (hasRealPauses || pause.compareTo(SHORTEST_PAUSE) < 0) {
            return pause;
        }
        return Duration.ofMillis(
                Math.clamp(pause.toMillis() / SPEED, SHORTEST_PAUSE.toMillis(), LONGEST_PAUSE.toMillis()));
    }

    @Override
    public void close() {
        try (pods) {
            operator.close();
        }
        for (ServerProcess server : kubernetes.servers()) {
            Leftovers leftovers = new Leftovers(server.client());
            if (hasWholeCluster) {
                leftovers.removeAll();
            } else {
                leftovers.removeIndices(name(""));
            }
        }
    }
}
