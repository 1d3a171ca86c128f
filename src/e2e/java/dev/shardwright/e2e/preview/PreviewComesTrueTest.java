package dev.shardwright.e2e.preview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.base.kubernetes.json.ClientJson;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.Loss;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.live.LiveCluster;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.HttpTrace;
import dev.shardwright.e2e.harness.clients.Requests;
import dev.shardwright.e2e.harness.observe.AuditLog;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each change of a running cluster is previewed with the rights of a user, and then applied. */
@EndToEnd
@DisplayName("Preview with a cluster")
@Tag("full")
class PreviewComesTrueTest {
    private static final ClusterManifest ONE = ClusterManifest.load("single");
    private static final ClusterManifest TWO = ONE.with(manifest -> {
        ObjectNode extra = manifest.pool("node").deepCopy().put("name", "extra");
        extra.putArray("roles").add("data");
        manifest.pools().add(extra);
    });
    private static final ClusterManifest CHANGED =
            TWO.putInPool("extra", "config", "{thread_pool.write.queue_size: 500}");
    private static final String USERS = """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: %1$s}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: %1$s}
            rules: [{apiGroups: [shardwright.dev], resources: ["*"], verbs: [get, list, create, patch]}%3$s]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: %1$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %1$s}
            subjects: [{kind: ServiceAccount, name: %1$s}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: %1$s-%2$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %2$s}
            subjects: [{kind: ServiceAccount, name: %1$s}]
            """;

    private TestNamespace namespace;
    private Cluster cluster;

    @Test
    @DisplayName("names the nodes that then appear, restart and go, and what blocks them; it only reads")
    void comesTrue(TestNamespaces namespaces, Operator operator, AuditLog audit) {
        audit.require();
        operator.awaitReady();
        Instant began = Instant.now();
        namespace = namespaces.open("preview");
        namespace.apply(USERS.formatted("editor", "edit", ""));
        namespace.apply(USERS.formatted("viewer", "view", ""));
        namespace.apply(
                USERS.formatted("no-forward", "view", ", {apiGroups: [''], resources: [secrets], verbs: [get]}"));
        cluster = namespace.apply(ONE).awaitGreen();

        assertThat(preview("editor", ONE).pools()).isEmpty();
        deletionOfAnIndex();
        applyAsPreviewed(TWO, preview("editor", TWO), "ADD single-extra-0");
        restartOfTheOnlyCopy();
        removal();

        Requests writes = audit.of("system:serviceaccount:" + namespace.name() + ":editor", began, Instant.now())
                .writes();
        assertThat(writes.all()).isNotEmpty().allMatch(Requests.Request::dryRun);
    }

    private void restartOfTheOnlyCopy() {
        cluster.elastic().send("PUT", "/logs", """
                {"settings": {"number_of_replicas": 0, "routing.allocation.require._name": "single-extra-0"}}""");
        cluster.elastic().index("logs", 100);

        ResourceReport blocked = preview("editor", CHANGED);
        assertThat(blocked.blocked())
                .singleElement()
                .asString()
                .contains("single-extra-0 (OnlyCopyOfShard)", "logs[0]");
        assertUnchecked("viewer", "you may not get secrets");
        assertUnchecked("no-forward", "pods/portforward");

        Map<String, String> before = cluster.incarnations();
        namespace.apply(CHANGED);
        cluster.awaitStalledMessage("only started copy of logs[0]", Cluster.FORMATION);
        assertThat(cluster.incarnations()).isEqualTo(before);

        setLogs("{\"number_of_replicas\": 1, \"routing.allocation.require._name\": null}");
        assertHappens(blocked, before, "RESTART single-extra-0");
    }

    private void deletionOfAnIndex() {
        for (String index : List.of("app-2020.01.01", "app-2999.01.01")) {
            cluster.elastic().send("PUT", "/" + index, "{\"settings\": {\"number_of_replicas\": 0}}");
        }
        String lifecycle = """
                apiVersion: shardwright.dev/v1alpha1
                kind: IndexLifecycle
                metadata: {name: app}
                spec: {clusterRef: {name: single}, indices: [app-*], rules: {deleteAfter: 9d}, allowDeletionWithoutSnapshot: true}
                """;
        namespace.apply(lifecycle.replace("9d", "90y"));
        new Resources(namespace).await(IndexLifecycle.class, "app", "Ready", "True", "Managing", Cluster.FORMATION);
        assertThat(preview("editor", lifecycle).losses()).flatMap(Loss::names).containsExactly("app-2020.01.01");
        namespace.apply(lifecycle);
        Waiting.until("the deletion", Cluster.FORMATION, cluster::progress, () -> !cluster.elastic()
                .get("/app-*")
                .has("app-2020.01.01"));
        assertThat(cluster.elastic().get("/app-*")).hasSize(1);
    }

    private void removal() {
        assertThat(preview("editor", ONE).blocked())
                .singleElement()
                .asString()
                .contains("NoRoomForShards", "index logs has 1 replica,");
        setLogs("{\"number_of_replicas\": 0}");

        HttpTrace trace = HttpTrace.start(cluster);
        Instant from = Instant.now();
        ResourceReport report = preview("editor", ONE);
        Instant to = Instant.now();
        trace.stop();

        assertThat(trace.forwarded(from, to))
                .anyMatch(request -> request.startsWith("GET /_cluster/health"))
                .allMatch(request -> request.startsWith("GET "));
        assertThat(report.pools().getFirst().causes()).anyMatch(cause -> cause.startsWith("drains "));
        applyAsPreviewed(ONE, report, "REMOVE single-extra-0");
        assertThat(cluster.elastic().count("logs")).isEqualTo(100);
    }

    private void assertUnchecked(String user, String cause) {
        ResourceReport report = preview(user, CHANGED);
        assertThat(named(report)).containsExactly("RESTART single-extra-0");
        assertThat(report.blocked()).isEmpty();
        assertThat(report.unchecked()).anyMatch(text -> text.startsWith("whether health") && text.contains(cause));
    }

    private void applyAsPreviewed(ClusterManifest manifest, ResourceReport report, String expected) {
        assertThat(report.blocked()).isEmpty();
        Map<String, String> before = cluster.incarnations();
        namespace.apply(manifest);
        assertHappens(report, before, expected);
    }

    private void assertHappens(ResourceReport report, Map<String, String> before, String expected) {
        assertThat(report.problems()).isEmpty();
        assertThat(report.unchecked()).isEmpty();
        Map<String, String> after = cluster.awaitSettled(Cluster.FORMATION).incarnations();
        List<String> happened = Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(node -> !Objects.equals(before.get(node), after.get(node)))
                .map(node ->
                        (!before.containsKey(node) ? "ADD " : after.containsKey(node) ? "RESTART " : "REMOVE ") + node)
                .toList();
        assertThat(named(report)).isEqualTo(happened).containsExactly(expected);
    }

    private void setLogs(String settings) {
        cluster.elastic().send("PUT", "/logs/_settings", settings);
    }

    private ResourceReport preview(String user, ClusterManifest manifest) {
        return preview(user, manifest.yaml());
    }

    private ResourceReport preview(String user, String yaml) {
        Config admin = namespace.client().getConfiguration();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(admin.getMasterUrl())
                .withCaCertData(admin.getCaCertData())
                .withCaCertFile(admin.getCaCertFile())
                .withOauthToken(namespace
                        .client()
                        .serviceAccounts()
                        .inNamespace(namespace.name())
                        .withName(user)
                        .tokenRequest()
                        .getStatus()
                        .getToken())
                .build();
        KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(ClientJson.serialization())
                .build();
        try (LiveCluster live = new LiveCluster(KubernetesAccess.of(client, namespace.name()), namespace.name())) {
            ResourceReport report = live.compare(
                            Manifest.allIn(Documents.parse(yaml).list(), namespace.name()))
                    .getFirst();
            Console.print("  preview as " + user + ": " + report);
            return report;
        }
    }

    private static List<String> named(ResourceReport report) {
        return report.pools().stream()
                .flatMap(pool -> pool.nodes().stream().map(node -> pool.action() + " " + node))
                .toList();
    }
}
