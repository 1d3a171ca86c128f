package dev.shardwright.bench.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.util.Json;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.OperatorProcess;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyOrder.IndexCopy;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.order.JobContract;
import dev.shardwright.migration.documents.resources.CopyJob;
import dev.shardwright.migration.documents.resources.CopyLogins;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** A pod as the Job of a Migration has it. The benchmark gives it the orders, so that it can time each one. */
final class OrderedPod implements AutoCloseable {
    private static final String MIGRATION = """
            {"metadata": {"name": "%1$s", "namespace": "%2$s", "uid": "%1$s"},
             "spec": {"method": "Documents", "source": {"external": {"url": "%3$s"}},
                      "target": {"clusterRef": {"name": "%4$s"}}, "indices": ["%1$s"]}}""";

    private final TestNamespace namespace;
    private final LoadedServer target;
    private final String control;
    private final Pod pod;
    private int order;
    private Instant ordered = Instant.EPOCH;
    private CopyReport report;

    OrderedPod(String name, String image, String sourceUrl, Cluster cluster, LoadedServer target) {
        this.namespace = cluster.namespace();
        this.target = target;
        Migration migration = namespace
                .client()
                .getKubernetesSerialization()
                .unmarshal(MIGRATION.formatted(name, namespace.name(), sourceUrl, cluster.name()), Migration.class);
        CopyJob job = new CopyJob(migration);
        control = job.controlIndex();
        target.send(
                "PUT",
                "/" + control,
                "{\"settings\": {\"hidden\": true, \"number_of_replicas\": 0}, \"mappings\": {\"dynamic\": false}}");
        namespace.applySecret(
                new CopyLogins(migration, CopyLogins.Side.Target).name(),
                Map.of(
                        "url",
                        "https://" + Names.httpService(cluster.name()) + "." + namespace.name() + ".svc:9200",
                        "username",
                        "elastic",
                        "password",
                        namespace.secret(Names.elasticUser(cluster.name()), "password"),
                        "ca.crt",
                        namespace.secret(Names.httpCertificates(cluster.name()), "ca.crt")));
        PodSpec spec = job.of(image, Map.of()).getSpec().getTemplate().getSpec();
        spec.getContainers().getFirst().getEnv().add(new EnvVar(JobContract.POD, "0", null));
        pod = namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(job.name())
                        .endMetadata()
                        .withSpec(spec)
                        .build())
                .create();
        order(Task.Copy, List.of());
        secondsUntilDone();
    }

    void order(Task task, List<IndexCopy> indices) {
        ordered = Instant.now();
        target.bulk(
                control,
                "{\"index\":{\"_id\":\"" + CopyOrder.ID + "\"}}\n"
                        + Json.text(new CopyOrder(++order, task, null, indices)) + "\n");
    }

    double secondsUntilDone() {
        return secondsUntil(seen -> seen.state() == State.Done);
    }

    /** The time from the last order until a report about it. */
    double secondsUntil(Predicate<CopyReport> reached) {
        Awaitility.await("a report of " + pod.getMetadata().getName())
                .atMost(Duration.ofHours(1))
                .pollInterval(Duration.ofMillis(100))
                .pollInSameThread()
                .until(() -> readReport() && reached.test(report));
        return FastWaiting.seconds(ordered, Instant.now());
    }

    private boolean readReport() {
        JsonNode found = target.json("POST", "/" + control + "/_mget", "{\"ids\":[\"" + CopyReport.id(0) + "\"]}")
                .at("/docs/0/_source");
        if (found.path("order").asInt() != order) {
            return false;
        }
        report = Json.convert(found, CopyReport.class);
        assertThat(report.state()).as(report.toString()).isIn(State.Working, State.Waiting, State.Done);
        return true;
    }

    CopyReport report() {
        return report;
    }

    /** In millions of bytes. */
    double memoryPeak() {
        Pod now = namespace.pod(pod.getMetadata().getName()).orElseThrow();
        assertThat(now.getStatus().getContainerStatuses().getFirst().getRestartCount())
                .as("restarts of the container")
                .isZero();
        return OperatorProcess.in(now).orElseThrow().memoryPeak();
    }

    @Override
    public void close() {
        namespace.client().resource(pod).delete();
    }
}
