package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.run.Disturbance;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a user asks for is what the node runs, or the status says why not. */
@EndToEnd
@OwnOperator
@Tag("full")
@DisplayName("What runs")
class WhatRunsTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(15);
    private static final String SET = "statefulset/single-node";

    private static final String CONFIG_MAPS = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: options}
            data:
              o: |
                -Xms400m
                -Xmx400m
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: variables}
            data: {node.attr.hall: hidden}
            """;

    private static final String OVERRIDES = """
            spec:
              volumes: [{name: options, configMap: {name: options}}]
              containers:
              - name: elasticsearch
                env: [{name: node.attr.rack, value: b}, {name: node.attr.Row, value: r1}]
                envFrom: [{configMapRef: {name: variables}}]
                volumeMounts:
                - {name: options, mountPath: /usr/share/elasticsearch/config/jvm.options.d/own.options, subPath: o}
            """;

    @Test
    @DisplayName("an overridden heap or setting and another version are named, and block no change")
    void differencesAreNamed(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("runs");
        namespace.apply(CONFIG_MAPS);
        ClusterManifest plain = ClusterManifest.load("single")
                .putInPool("node", "heap", "384Mi")
                .put(
                        "/config",
                        "{node.attr: {rack: a, hall: one}, search.max_buckets: 1000, path.repo: [/tmp/backup]}");
        Cluster cluster = namespace.apply(plain.putInPool("node", "podTemplate", OVERRIDES));
        assertThat(awaitReconciling(cluster, "DiffersFromSpec", ""))
                .contains("heap is 384Mi, but the heap is 400Mi on single-node-0")
                .contains("sets node.attr.rack to a, but it is b")
                .contains("sets node.attr.hall to one, but it has another value")
                .contains("sets node.attr.Row to r1, but it is not set")
                .doesNotContain("hidden", "path.repo", "max_buckets");
        assertThat(cluster.is("Stalled")).isFalse();

        Pod pod = cluster.pods().getFirst();
        String version = AVAILABLE.newest();
        String later = AVAILABLE.withoutImage();
        Map<String, String> before = cluster.incarnations();
        namespace.apply(plain.withVersion(later)
                .put("/image", pod.getSpec().getContainers().getFirst().getImage()));
        cluster.awaitStalledMessage("is an image of Elasticsearch " + version + ", but spec.version is " + later, SOON);
        assertThat(cluster.incarnations()).isEqualTo(before);

        // The ID of the image shows no version, like a tag of the user.
        ClusterManifest byId = plain.put(
                "/image", pod.getStatus().getContainerStatuses().getFirst().getImageID());
        namespace.apply(byId.withVersion(later));
        cluster.awaitStalledMessage("the image has Elasticsearch " + version + ", but spec.version is " + later, SOON);
        assertThat(cluster.incarnations()).isEqualTo(before);

        namespace.apply(byId.withVersion(later).withoutTrial());
        assertThat(awaitReconciling(cluster, "DiffersFromSpec", "spec.version"))
                .startsWith("spec.version is " + later + ", but Elasticsearch " + version + " runs on single-node-0")
                .doesNotContain("heap", "node.attr");
        assertThat(cluster.condition("Stalled").orElseThrow().getReason()).isEqualTo("VersionDiffers");

        namespace.apply(byId);
        awaitReconciling(cluster, "Done", "");
        cluster.elastic().send("PUT", "/_cluster/settings", "{\"persistent\": {\"search.max_buckets\": 2000}}");
        awaitReconciling(cluster, "DiffersFromSpec", "sets search.max_buckets to 1000, but it is 2000");
        cluster.elastic().send("PUT", "/_cluster/settings", "{\"persistent\": {\"search.max_buckets\": null}}");
        awaitReconciling(cluster, "Done", "");
        cluster.checkClaims();
        namespace.delete();
    }

    @Test
    @DisplayName(
            "kubectl rollout restart restarts a node once, also if the operator is killed; other edits have an event")
    @Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
    void commandsOfKubectl(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("rollout");
        Cluster cluster = namespace
                .apply(ClusterManifest.load("single")
                        .put("/http/service", "{type: NodePort, nodePort: 30920, externalTrafficPolicy: Local}"))
                .awaitSettled(Cluster.FORMATION);
        assertThat(kubectl(
                        namespace, "get", "service/single-http", "-o=jsonpath={..nodePort} {..externalTrafficPolicy}"))
                .isEqualTo("30920 Local");

        // A release up to 581871e7 left the request in the template, and did not have the annotation.
        Map<String, String> first = cluster.incarnations();
        kubectl(namespace, "patch", SET, "-p", """
                {"metadata": {"annotations": {"shardwright.dev/ignored-restart": null}},
                 "spec": {"template": {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}}}}}""");
        staysAsItIs(cluster, first);

        kubectl(namespace, "set", "env", SET, "A=b");
        awaitEvent(cluster, "no pod restarts");

        kubectl(namespace, "rollout", "restart", SET);
        cluster.awaitPlan("the restart", SOON, node -> node.intent() == NodePlanStatus.Intent.Restart);
        operator.killAndAwaitNext();
        Waiting.until(
                "a new pod",
                SOON,
                cluster::progress,
                () -> cluster.pod("single-node-0").isPresent()
                        && !cluster.incarnations().equals(first));
        Map<String, String> second = cluster.incarnations();
        cluster.awaitSettled(SOON);
        staysAsItIs(cluster, second);

        kubectl(namespace, "scale", SET, "--replicas=2");
        awaitEvent(cluster, "was scaled to 2");
        namespace.delete();
    }

    @Test
    @DisplayName("restart NAME POD restarts that node once, and no other")
    void oneNode(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("one-node");
        Cluster cluster = namespace
                .apply(ClusterManifest.load("single").putInPool("node", "replicas", "2"))
                .awaitSettled(Cluster.FORMATION);
        Map<String, String> first = cluster.incarnations();

        assertThat(Command.run(
                        BuiltPlugin.program().toString(),
                        "restart",
                        "single",
                        "single-node-1",
                        "--wait",
                        "-n",
                        namespace.name()))
                .endsWith("single-node-1 has restarted, and is ready.");

        Map<String, String> second = cluster.incarnations();
        assertThat(second.get("single-node-0")).isNotNull().isEqualTo(first.get("single-node-0"));
        assertThat(second.get("single-node-1")).isNotEqualTo(first.get("single-node-1"));
        staysAsItIs(cluster, second);
        namespace.delete();
    }

    private static void staysAsItIs(Cluster cluster, Map<String, String> pods) {
        Waiting.during("no pod restarts", STABLE_PERIOD, cluster::progress, () -> cluster.incarnations()
                .equals(pods));
    }

    private static String kubectl(TestNamespace namespace, String... arguments) {
        return Command.run(Stream.concat(Stream.of("kubectl", "--namespace", namespace.name()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private static void awaitEvent(Cluster cluster, String text) {
        Waiting.until("an event that says " + text, SOON, cluster::progress, () -> kubectl(
                        cluster.namespace(), "get", "events", "--field-selector=reason=WorkloadEdited")
                .contains(text));
    }

    /** Returns the message of Reconciling when it is about the last spec, and has this reason and text. */
    private static String awaitReconciling(Cluster cluster, String reason, String text) {
        Long generation = cluster.resource().get().getMetadata().getGeneration();
        Supplier<Optional<String>> message = () -> cluster.condition("Reconciling")
                .filter(c -> generation.equals(c.getObservedGeneration())
                        && c.getReason().equals(reason))
                .map(Condition::getMessage)
                .filter(found -> found.contains(text));
        Waiting.until(reason + " " + text, Cluster.FORMATION, cluster::progress, () -> message.get()
                .isPresent());
        return message.get().orElseThrow();
    }
}
