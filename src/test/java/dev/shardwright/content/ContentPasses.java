package dev.shardwright.content;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.content.ContentApi;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.workflow.StoppedException;
import dev.shardwright.content.plan.ContentSpecRule;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.fakes.SimulatedResource;
import dev.shardwright.simulation.VirtualClock;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A ClusterContent whose workflow runs one pass at a time against any cluster, without Kubernetes. Its record stays in
 * memory, which saves two changes of the cluster state in each pass.
 */
public final class ContentPasses extends SimulatedResource<ClusterContent, ClusterContentStatus> {

    /** A move waits for the shards of a new index, and a null can remove what a template has given to it. */
    private static final int MOST_PASSES = 4;

    /** The records of the cluster, by name. */
    public final Map<String, String> records;

    /** The methods of the requests about content in the last pass. */
    public final List<String> requests = new ArrayList<>();

    private final FakeWorkflowKubernetes kubernetes = new FakeWorkflowKubernetes(operator);
    private final DataApi cluster;
    private final ContentApi content;
    private final List<String> writes = new ArrayList<>();

    /**
     * Creates one without a spec.
     *
     * @param all those of the same cluster, by name. This one is added
     */
    public ContentPasses(
            String name,
            DataApi cluster,
            ContentApi content,
            Map<String, String> records,
            Map<String, ContentPasses> all) {
        super(new SimulatedOperator(new VirtualClock(), 0), new ClusterContent());
        this.cluster = cluster;
        this.content = content;
        this.records = records;
        storesJson = false;
        all.put(name, this);
        kubernetes.show(ClusterContent.class, () -> all.values().stream().map(other -> other.resource));
        kubernetes.onEvent = (reason, message) -> writes.add("event " + reason);
        resource.setMetadata(new ObjectMetaBuilder()
                .withNamespace("ns")
                .withName(name)
                .withUid(name)
                .withGeneration(0L)
                .withCreationTimestamp(Timestamps.text(instant()))
                .build());
    }

    public ContentPasses edit(ObjectNode spec) {
        ObjectNode complete = spec.deepCopy();
        complete.putObject("clusterRef").put("name", "es");
        resource.setSpec(Serialization.unmarshal(complete.toString(), ClusterContentSpec.class));
        resource.getMetadata().setGeneration(resource.getMetadata().getGeneration() + 1);
        return this;
    }

    /** Returns the changes that the cluster has accepted, and the writes of records, statuses and events. */
    public List<String> pass() {
        writes.clear();
        requests.clear();
        DataApi connection = proxy(DataApi.class, this::aboutData);
        kubernetes.clusterUuid = Optional.ofNullable(status()).map(ClusterContentStatus::clusterUUID);
        run(run ->
                new ContentWorkflow(run, new ContentReferences(kubernetes), new TargetClusters(where -> connection)));
        return List.copyOf(writes);
    }

    /** Runs passes until no change is open, and returns their writes. */
    public List<String> settle() {
        List<String> all = new ArrayList<>(pass());
        for (int passes = 1; passes < MOST_PASSES && isUnderWay(); passes++) {
            all.addAll(pass());
        }
        if (records.values().stream().anyMatch(record -> record.contains("\"settled\":false"))) {
            // The pass after the move of an alias records the last writes to the index that it has left.
            all.addAll(pass());
        }
        return all;
    }

    private boolean isUnderWay() {
        return !status().changes().isEmpty()
                || status().problems().stream()
                        .anyMatch(problem -> problem.reason().equals("IndexStarting"));
    }

    public ClusterContentStatus status() {
        return resource.getStatus();
    }

    public Condition ready() {
        return Conditions.find(resource, "Ready").orElseThrow();
    }

    private Object aboutData(Object unused, Method method, Object[] arguments) throws ReflectiveOperationException {
        return switch (method.getName()) {
            case "contentApi" -> proxy(ContentApi.class, this::aboutContent);
            case "marks" -> Reply.answer(new Outcome.Accepted<>(Map.copyOf(records)));
            case "putMark" -> record((String) arguments[0], (String) arguments[1]);
            case "operations" ->
                content instanceof FakeContent fake
                        ? fake.operations((List<?>) arguments[0])
                        : method.invoke(cluster, arguments);
            default -> method.invoke(cluster, arguments);
        };
    }

    private Object aboutContent(Object unused, Method method, Object[] arguments) throws ReflectiveOperationException {
        if (method.getName().equals("deleteObject")
                && arguments[0] == ContentKind.ComponentTemplate
                && arguments[1].toString().startsWith(ContentSpecRule.OWN_TEMPLATES)) {
            return record(arguments[1].toString().substring(ContentSpecRule.OWN_TEMPLATES.length()), null);
        }
        requests.add(method.getName());
        Object reply = method.invoke(content, arguments);
        if (reply.equals(Reply.answer(new Outcome.Accepted<>(new Done())))) {
            writes.add(method.getName() + " " + Arrays.toString(arguments));
        }
        return reply;
    }

    private Object record(String name, String text) {
        writes.add("record " + text);
        records.compute(name, (same, before) -> text);
        return Reply.answer(new Outcome.Accepted<>(new Done()));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    protected void afterWrite(ClusterContent before) {
        writes.add("status " + ready().getReason());
    }

    /** Ends the pass. */
    @Override
    public void sleep(Duration time) {
        throw new StoppedException();
    }
}
