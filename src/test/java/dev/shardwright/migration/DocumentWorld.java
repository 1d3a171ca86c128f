package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSide;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationSpecBuilder;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.ElasticUserStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.fakes.SimulatedResource;
import dev.shardwright.fakes.SimulatedResource.PutBack;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.documents.OperatorPod;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.order.Histories;
import dev.shardwright.migration.documents.order.LayoutRequest;
import dev.shardwright.migration.documents.resources.CopyJob;
import dev.shardwright.simulation.VirtualClock;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A Migration that copies documents, in virtual time. Its pod does each order at once, and again after a restart. */
final class DocumentWorld extends SimulatedResource<Migration, MigrationStatus> {
    final FakeElasticsearch source = new FakeElasticsearch(clock);
    final FakeElasticsearch target;
    final FakeLayouts sourceLayouts = new FakeLayouts(source);
    final FakeLayouts targetLayouts;
    final FakeWorkflowKubernetes kubernetes = new FakeWorkflowKubernetes(operator);
    /** What the pod reports in place of doing an order with indices. */
    Function<CopyOrder, Optional<CopyReport.State>> trouble = order -> Optional.empty();
    /** Called after the pod has done an order. */
    Consumer<CopyOrder> afterOrder = order -> {};

    boolean mayCreateJobs = true;

    final FakeDefinitions sourceDefinitions = new FakeDefinitions();
    final FakeDefinitions targetDefinitions = new FakeDefinitions();
    private final MigrationReferences references =
            new MigrationReferences(kubernetes, new OperatorPod("ns", "operator"));
    /** Those that the pod waits for, by index. */
    private final Map<String, LayoutRequest> requests = new HashMap<>();

    private int begun;
    private int done;

    /** @param spec lines of YAML */
    DocumentWorld(long seed, String... spec) {
        this(seed, migration(spec));
    }

    /** With a Migration as a ClusterContent creates it for copyFrom. */
    static DocumentWorld withinOneCluster(long seed, String old, NewIndex next) {
        Migration migration = migration("cutover: {move: Proceed}", "indexSettings: {refresh_interval: '-1'}");
        migration.setSpec(MigrationSpecBuilder.builder(migration.getSpec())
                .source(migration.getSpec().target())
                .indices(List.of(old))
                .newIndex(next)
                .build());
        return new DocumentWorld(seed, migration);
    }

    private DocumentWorld(long seed, Migration migration) {
        super(new SimulatedOperator(new VirtualClock(), seed), migration);
        target = migration.getSpec().replacesIndex() ? source : new FakeElasticsearch(clock);
        targetLayouts = migration.getSpec().replacesIndex() ? sourceLayouts : new FakeLayouts(target);
        Application.install(sourceDefinitions);
        kubernetes.link = Migrations.SOURCE;
        kubernetes.secondLink = Migrations.TARGET;
        kubernetes.admission = this::admit;
        kubernetes.afterWrite = DocumentWorld::becomeReady;
        kubernetes.onDelete = object ->
                kubernetes.stored(object.getClass()).remove(object.getMetadata().getName());
        kubernetes.add(Serialization.unmarshal(
                "metadata: {name: operator, namespace: ns}\nspec: {containers: [{name: operator, image: 'op:1'}]}",
                Pod.class));
        add("logs");
        add("orders");
        runPod();
    }

    private static Migration migration(String... spec) {
        Migration migration = Migrations.migration(spec);
        migration.setSpec(MigrationSpecBuilder.builder(migration.getSpec())
                .method(MigrationSpec.Method.Documents)
                .repository(null)
                .target(new MigrationSide(new ClusterRef("new"), null, null, null, null))
                .build());
        return migration;
    }

    FakeIndex add(String name) {
        // Within one cluster, the new index would have to declare or drop each of these settings.
        FakeIndex index =
                source.add(new FakeIndex(name, source.newId(), 1, source == target ? Map.of() : Application.SETTINGS));
        List.of("1", "2", "3").forEach(id -> index.write(id, id));
        return index;
    }

    private void admit(HasMetadata object) {
        if (object instanceof Job && !mayCreateJobs) {
            throw new KubernetesClientException("cannot create resource \"jobs\"", 403, null);
        }
    }

    private static void becomeReady(HasMetadata object) {
        object.getMetadata().setGeneration(1L);
        Object status =
                Map.of("conditions", List.of(Map.of("type", "Ready", "status", "True", "observedGeneration", 1)));
        if (object instanceof ElasticUser user) {
            user.setStatus(Json.convert(status, ElasticUserStatus.class));
        } else if (object instanceof ClusterContent content) {
            content.setStatus(Json.convert(status, ClusterContentStatus.class));
        }
    }

    /** As after a recovery in a new Kubernetes, where the Migration is created again. */
    void loseKubernetesAndControlIndex() {
        target.indices.remove(new CopyJob(resource).controlIndex());
        Stream.of(Job.class, ElasticUser.class, ClusterContent.class)
                .forEach(kind -> kubernetes.stored(kind).clear());
        putBack(PutBack.FromGit);
        restartPod();
    }

    void restartPod() {
        done = 0;
    }

    private void runPod() {
        clock.after(Duration.ofMillis(700), this::runPod);
        FakeIndex control = target.indices.get(new CopyJob(resource).controlIndex());
        JsonNode stored = control == null ? null : targetLayouts.documents.get(control.uuid + CopyOrder.ID);
        if (stored == null
                || kubernetes.stored(Job.class).isEmpty()
                || stored.get("number").asInt() == done) {
            return;
        }
        CopyOrder order = Json.convert(stored, CopyOrder.class);
        if (begun != order.number()) {
            begun = order.number();
            requests.clear();
        }
        CopyReport.State state = order.indices().isEmpty()
                ? CopyReport.State.Done
                : trouble.apply(order).orElseGet(() -> copy(order, control));
        targetLayouts.documents.put(
                control.uuid + CopyReport.id(0),
                Json.tree(
                        new CopyReport(order.number(), state, 0, 0, 0, "document 7", List.copyOf(requests.values()))));
        if (state == CopyReport.State.Done) {
            done = order.number();
            afterOrder.accept(order);
        }
    }

    private CopyReport.State copy(CopyOrder order, FakeIndex control) {
        String role = Json.text(kubernetes
                .all(ClusterContent.class)
                .map(content -> content.getSpec().roles())
                .toList());
        for (CopyOrder.IndexCopy index : order.indices()) {
            FakeIndex from = source.indices.get(index.source());
            FakeIndex to = target.indices.get(index.target());
            if (from == null
                    || to == null
                    || !from.uuid.equals(index.sourceUuid())
                    || !to.uuid.equals(index.targetUuid())
                    || Histories.differ(index.histories().source(), FakeLayouts.historyOf(from))
                    || Histories.differ(index.histories().target(), FakeLayouts.historyOf(to))) {
                return CopyReport.State.Outdated;
            }
            if (!role.contains('"' + index.target() + '"')) {
                return CopyReport.State.Waiting;
            }
            if ((!index.keepsMappings() || index.revision() != null)
                    && !sourceLayouts.layoutOf(from).revision().equals(index.revision())) {
                LayoutRequest request = requests.computeIfAbsent(from.name, LayoutRequest::of);
                if (!targetLayouts.documents.containsKey(control.uuid + request.id())) {
                    return CopyReport.State.Working;
                }
            }
            assertThat(to.settings).doesNotContainKeys("index.default_pipeline", Application.POLICY);
            if (!index.keepsMappings() && !to.documents.equals(from.documents)) {
                assertThat(targetLayouts.mappingsOf(to).path("properties"))
                        .as("the fields of %s when it gets documents", to.name)
                        .containsAll(sourceLayouts.mappingsOf(from).path("properties"));
            }
            to.documents.clear();
            to.documents.putAll(from.documents);
        }
        return CopyReport.State.Done;
    }

    /** Lets the operator run for this time, also if it is killed. */
    DocumentWorld run(int seconds) {
        stopAfter(seconds);
        while (!instant().isAfter(end)) {
            if (operator.isAlive()) {
                run(this::workflow);
            }
            clock.advance(Duration.ofSeconds(1));
        }
        return this;
    }

    private Workflow<MigrationStatus> workflow(WorkflowRun<Migration, MigrationStatus> run) {
        DataApi old = sourceLayouts.addedTo(sourceDefinitions.clientFor(source, operator), operator);
        DataApi next = targetLayouts.addedTo(targetDefinitions.clientFor(target, operator), operator);
        TargetClusters clusters = new TargetClusters(
                endpoint -> source != target && endpoint.name().contains("old") ? old : next);
        if (run.resource().isMarkedForDeletion()) {
            return new MigrationDeletion(run, references, clusters);
        }
        return MigrationWorkflow.isOver(run.resource())
                ? DocumentCleanup.afterEnd(new MigrationContext(run, references, clusters))
                : new MigrationWorkflow(run, references, clusters);
    }

    DocumentWorld move(Cutover.Move move) {
        change(Migrations.withMove(resource, move));
        return this;
    }

    MigrationStatus status() {
        return resource.getStatus();
    }

    /** The status, the reason and the message of the condition Succeeded. */
    String result() {
        Condition result = Conditions.find(resource, "Succeeded").orElseThrow();
        return result.getStatus() + " " + result.getReason() + " " + result.getMessage();
    }

    void assertCopied(String... names) {
        for (String name : names) {
            assertThat(target.indices.get(name).documents).as(name).isEqualTo(source.indices.get(name).documents);
            assertThat(target.indices.get(name).aliases.keySet())
                    .isEqualTo(source.indices.get(name).aliases.keySet());
        }
    }

    void assertNothingIsLeft() {
        assertThat(target.indices.keySet()).noneMatch(name -> name.startsWith("shardwright"));
        assertThat(targetLayouts.templates).isEmpty();
        Stream.of(Job.class, ElasticUser.class, ClusterContent.class)
                .forEach(kind -> assertThat(kubernetes.stored(kind)).isEmpty());
    }
}
