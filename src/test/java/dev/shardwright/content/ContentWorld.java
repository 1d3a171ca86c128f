package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.content.ContentApi;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.fakes.SimulatedResource;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A ClusterContent and its cluster, in virtual time. */
public final class ContentWorld extends SimulatedResource<ClusterContent, ClusterContentStatus> {
    /** One object of each section. The answer about the component template differs from its body. */
    static final String ALL = """
            clusterSettings: {search.max_buckets: 20000, action: {auto_create_index: false}}
            lifecyclePolicies: {hot: {policy: {phases: {hot: {actions: {rollover: {max_age: 1d}}}}}}}
            ingestPipelines:
              a-outer: {processors: [{pipeline: {name: z-inner}}]}
              z-inner: {processors: []}
            componentTemplates: {base: {template: {settings: {number_of_replicas: 1}, aliases: {all: {routing: 1}}}}}
            indexTemplates: {logs: {index_patterns: ["logs-*"], composed_of: [base]}}
            indices:
              logs-000001:
                settings: {refresh_interval: 5s}
                aliases: {logs: {is_write_index: true}}
            roles: {reader: {indices: [{names: ["logs-*"], privileges: [read]}]}}
            roleMappings: {readers: {enabled: true, roles: [reader], rules: {field: {groups: readers}}}}
            """;

    public final FakeElasticsearch cluster;
    public final FakeContent content;
    public final List<String> events = new ArrayList<>();
    public final List<Restore> restores = new ArrayList<>();
    final List<Migration> migrations = new ArrayList<>();
    final FakeWorkflowKubernetes kubernetes = new FakeWorkflowKubernetes(operator);
    /** The ClusterContents that exist, by name. */
    final Map<String, ContentWorld> siblings;

    /** The writes to Elasticsearch, also those of records and those that were refused. */
    int sent;

    public ContentWorld(String spec) {
        this(spec, 1);
    }

    ContentWorld(String spec, long seed) {
        this(new FakeElasticsearch(), spec, seed);
    }

    private ContentWorld(FakeElasticsearch cluster, String spec, long seed) {
        this(cluster, new FakeContent(cluster.marks), new HashMap<>(), "first", spec, seed);
    }

    private ContentWorld(
            FakeElasticsearch cluster,
            FakeContent content,
            Map<String, ContentWorld> siblings,
            String name,
            String spec,
            long seed) {
        super(
                new SimulatedOperator(cluster.clock, seed),
                Serialization.unmarshal(
                        """
                apiVersion: shardwright.dev/v1alpha1
                kind: ClusterContent
                metadata: {name: %s, namespace: ns, uid: uid, generation: 1, resourceVersion: "1", creationTimestamp: "%s"}
                """.formatted(name, Timestamps.text(cluster.clock.instant())), ClusterContent.class));
        this.cluster = cluster;
        this.content = content;
        this.siblings = siblings;
        siblings.put(name, this);
        resource.setSpec(spec(spec));
        kubernetes.show(ClusterContent.class, () -> siblings.values().stream().map(world -> world.resource));
        kubernetes.show(Restore.class, restores::stream);
        kubernetes.show(Migration.class, migrations::stream);
        kubernetes.onEvent = (reason, message) -> events.add(reason + " " + message);
        kubernetes.beforeLink =
                link -> assertThat(operator.requests).as("no hot loop").isLessThan(20_000);
    }

    /** Another ClusterContent for the same cluster. */
    public ContentWorld sibling(String name, String spec) {
        return new ContentWorld(cluster, content, siblings, name, spec, 2);
    }

    /** A ClusterContent of the same namespace and name in another Kubernetes cluster. */
    ContentWorld namesake(String spec) {
        ContentWorld other = new ContentWorld(cluster, content, new HashMap<>(), "first", spec, 3);
        other.kubernetes.identity = "elsewhere";
        other.resource.getMetadata().setUid("other");
        return other;
    }

    public ContentWorld namesakeIn(String namespace, String spec) {
        ContentWorld other = namesake(spec);
        other.resource.getMetadata().setNamespace(namespace);
        return other;
    }

    public static ClusterContentSpec spec(String yaml) {
        String cluster = yaml.startsWith("external:") ? "" : "clusterRef: {name: es}\n";
        return Serialization.unmarshal(cluster + yaml, ClusterContentSpec.class);
    }

    /** A user changes the spec. */
    public ContentWorld edit(String yaml) {
        ClusterContent next = copy();
        next.setSpec(spec(yaml));
        next.getMetadata().setGeneration(next.getMetadata().getGeneration() + 1);
        change(next);
        return this;
    }

    /** Runs the workflow for five minutes, and returns the writes that the cluster has accepted, without records. */
    public List<String> settle() {
        return runFor(Duration.ofMinutes(5));
    }

    List<String> runFor(Duration time) {
        int before = content.writes.size();
        end = instant().plus(time);
        while (instant().isBefore(end)) {
            if (operator.isAlive()) {
                run(run -> new ContentWorkflow(run, new ContentReferences(kubernetes), clusters()));
            } else {
                clock.next(clock.now() + Duration.between(instant(), end).toMillis());
            }
        }
        return List.copyOf(content.writes.subList(before, content.writes.size()));
    }

    /** Runs the workflow for a second, or until the operator is killed. */
    void runOnce() {
        stopAfter(1);
        run(run -> new ContentWorkflow(run, new ContentReferences(kubernetes), clusters()));
    }

    /** A user deletes the resource. Returns how long its finalizer stays. */
    public Duration delete() {
        Instant start = instant();
        resource.getMetadata().setDeletionTimestamp(Timestamps.text(start));
        end = start.plus(Duration.ofHours(1));
        operator.finish(() -> run(run -> new ContentDeletion(run, new ContentReferences(kubernetes), clusters())));
        siblings.remove(resource.getMetadata().getName());
        return Duration.between(start, instant());
    }

    /** The resource is applied again, without its status. */
    public ContentWorld comeBack() {
        putBack(PutBack.FromGit);
        resource.getMetadata().setDeletionTimestamp(null);
        siblings.put(resource.getMetadata().getName(), this);
        return this;
    }

    private TargetClusters clusters() {
        DataApi data = operator.clientFor(cluster);
        ContentApi api = counting(ContentApi.class, operator.clientFor(ContentApi.class, content, cluster), null);
        DataApi connection = counting(DataApi.class, data, api);
        return new TargetClusters(where -> connection);
    }

    private <T> T counting(Class<T> type, T client, ContentApi contentApi) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    sent += method.getName().matches("(put|create|delete|change)[A-Z].*") ? 1 : 0;
                    if (method.getName().equals("operations")) {
                        return content.operations((List<?>) arguments[0]);
                    }
                    return method.getName().equals("contentApi")
                            ? contentApi
                            : Proxy.getInvocationHandler(client).invoke(client, method, arguments);
                }));
    }

    public ClusterContentStatus status() {
        return resource.getStatus();
    }

    /** The conditions, for example {@code Ready=False Stalled NameTaken: the message}. */
    public String state() {
        List<Condition> all = status().conditions();
        Condition ready = all.getFirst();
        return "Ready=" + ready.getStatus()
                + (all.size() > 1 ? " " + all.getLast().getType() : "") + " " + ready.getReason() + ": "
                + ready.getMessage();
    }

    public List<String> problems() {
        return status().problems().stream()
                .map(problem -> problem.reason() + " " + problem.object())
                .toList();
    }

    public List<String> warnings() {
        return status().warnings().stream()
                .map(warning -> warning.reason() + " " + warning.object())
                .toList();
    }

    /** Asserts that ten minutes pass without a write to Elasticsearch or Kubernetes. */
    public void assertIdle() {
        List<Integer> before = List.of(sent, written.size(), events.size());
        assertThat(runFor(Duration.ofMinutes(10))).isEmpty();
        assertThat(List.of(sent, written.size(), events.size()))
                .as("requests, statuses, events: %s", state())
                .isEqualTo(before);
    }

    void setClusterGone(boolean isGone) {
        kubernetes.isClusterDeleted = isGone;
        kubernetes.link = isGone
                ? new LinkState.Unusable(ConnectionReason.ClusterMissing, "no cluster")
                : FakeWorkflowKubernetes.FOUND;
    }
}
