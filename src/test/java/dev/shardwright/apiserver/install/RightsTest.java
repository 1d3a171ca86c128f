package dev.shardwright.apiserver.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.AuditLog.Call;
import dev.shardwright.apiserver.FakeSearch;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.apiserver.RawResources;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The operator with exactly the rights that the manifests give it, in a namespace of its own. */
class RightsTest extends OperatorTest {
    private static final String SERVICE_ACCOUNT = "shardwright-operator";
    private static final String ZONES = "placement: {zoneKey: topology.kubernetes.io/zone}\n";

    @Override
    @BeforeEach
    public void start() {
        namespace = server.newNamespace();
        kubectl("apply", "-n", namespace, "-k", "deploy/namespaced");
        server.awaitRight(ApiServer.user(namespace, SERVICE_ACCOUNT), "list", ElasticCluster.class, namespace);
        startOperator();
    }

    @Override
    public KubernetesClient operatorClient() {
        return server.clientAs(namespace, SERVICE_ACCOUNT);
    }

    @Test
    @DisplayName("in one namespace the operator needs no right outside of it, and no request is forbidden")
    void oneNamespaceIsEnough() throws Exception {
        assertThat(server.kubectl("kustomize", "deploy/namespaced").output())
                .contains("kind: Role\n", "QUARKUS_OPERATOR_SDK_NAMESPACES")
                .doesNotContain("ClusterRole", "CustomResourceDefinition", "kind: Namespace");
        long mark = server.auditLog().mark();
        try (FakeSearch search = new FakeSearch()) {
            create("es", SMALL);
            apply("SnapshotRepository", "backups", "{external: {url: '" + search.url() + "'}, fs: {location: /snap}}");
            apply("Snapshot", "first", "{repositoryRef: {name: backups}}");
            apply("IndexLifecycle", "old", """
                    external: {url: "%s"}
                    indices: [logs]
                    rules: {deleteAfter: 1h}
                    age: {from: Creation}
                    requireSnapshot: {scheduleName: nightly}
                    """.formatted(search.url()));
            apply("ClusterContent", "base", "{clusterRef: {name: es}, roles: {reader: {}}}");
            apply("ElasticUser", "shop", "{clusterRef: {name: es}, roles: [reader]}");
            RawResources raw = new RawResources(client, namespace);
            patiently()
                    .until(() -> raw.get("ClusterContent", "base")
                                    .path("status")
                                    .has("conditions")
                            && raw.get("ElasticUser", "shop").path("status").has("conditions"));
            patiently().until(() -> statefulSet("es-master") != null && statefulSet("es-data") != null);
            patiently()
                    .until(() -> client.resources(Snapshot.class)
                                    .inNamespace(namespace)
                                    .withName("first")
                                    .get()
                                    .getStatus()
                                    .finishedAt()
                            != null);
            patiently().until(() -> Serialization.asJson(client.resources(IndexLifecycle.class)
                            .inNamespace(namespace)
                            .withName("old")
                            .get())
                    .contains("DeletionBlocked"));
        }
        List<Call> calls = server.auditLog().since(mark, SERVICE_ACCOUNT + "/" + namespace);
        assertThat(calls).isNotEmpty().allSatisfy(call -> {
            assertThat(call.code()).as(call.toString()).isNotEqualTo(403);
            // Every client may read the version of the API server.
            assertThat(call.namespace())
                    .as(call.toString())
                    .isEqualTo(call.resource().equals("/version") ? "" : namespace);
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    @ResourceLock(ManifestsTest.RIGHTS)
    @DisplayName("zones: without the right to read nodes the status names the manifests that give it")
    void zonesNeedAnAdditionalRight() {
        clock.stop(clock.instant());
        long mark = server.auditLog().mark();
        create("zoned", ZONES + SMALL);
        create("plain", SMALL);
        patiently().untilAsserted(() -> assertThat(stalled("zoned").getReason()).isEqualTo("NotAllowed"));
        assertThat(stalled("zoned").getMessage()).contains("kubectl apply -k deploy/zones");
        patiently().until(() -> statefulSet("plain-data") != null);
        for (int i = 0; i < 3; i++) {
            change("zoned", i);
            catchUp();
        }
        assertThat(statefulSet("zoned-data")).isNull();
        assertThat(server.auditLog().since(mark, SERVICE_ACCOUNT + "/" + namespace))
                .filteredOn(call -> call.resource().equals("nodes"))
                .as("nodes are requested at most once a minute")
                .hasSize(1);

        try {
            kubectl("apply", "-k", "deploy/zones");
            kubectl(
                    "create",
                    "clusterrolebinding",
                    "zones-" + namespace,
                    "--clusterrole=shardwright-zones",
                    "--serviceaccount=" + namespace + ":" + SERVICE_ACCOUNT);
            server.awaitRight(ApiServer.user(namespace, SERVICE_ACCOUNT), "list", Node.class, "");
            clock.set(clock.instant().plus(Duration.ofMinutes(1)));
            change("zoned", 9);
            patiently().until(() -> statefulSet("zoned-data") != null);
        } finally {
            kubectl("delete", "clusterrolebinding", "zones-" + namespace);
            kubectl("delete", "-k", "deploy/zones");
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("drills: without the right to create clusters the status names the manifests that give it")
    void drillClustersNeedAnAdditionalRight() {
        apply("SnapshotSchedule", "nightly", """
                schedule: 0 2 * * *
                template: {spec: {repositoryRef: {name: backups}}}
                drill: {schedule: 0 5 * * *, throwAwayCluster: {storage: {size: 1Gi}}}
                """);
        patiently().untilAsserted(() -> assertThat(scheduled()).contains("kubectl apply -k deploy/drill-clusters"));
        try (KubernetesClient granted = operatorClient()) {
            assertThatThrownBy(() -> granted.resource(resource("drill", SMALL)).create())
                    .isInstanceOfSatisfying(KubernetesClientException.class, e -> assertThat(e.getCode())
                            .isEqualTo(403));

            kubectl("apply", "-n", namespace, "-k", "deploy/namespaced/drill-clusters");
            patiently().until(() -> granted.resource(resource("drill", SMALL)).create() != null);
            granted.resource(resource("drill", SMALL)).delete();
        }
        clock.set(clock.instant().plus(Duration.ofMinutes(1)));
        patiently()
                .until(() -> client.resources(SnapshotSchedule.class)
                                .inNamespace(namespace)
                                .withName("nightly")
                                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"schedule\":\"0 3 * * *\"}}")
                        != null);
        patiently().untilAsserted(() -> assertThat(scheduled()).isNotEmpty().doesNotContain("deploy/drill-clusters"));
    }

    @Test
    @DisplayName("admission policy: a user who cannot read Secrets cannot use the kinds that expose them")
    void admissionPolicyRequiresTheRightToReadSecrets() {
        String repository = """
                apiVersion: shardwright.dev/v1alpha1
                kind: SnapshotRepository
                metadata: {name: %s, namespace: %s}
                spec: {clusterRef: {name: es}, s3: {bucket: mine}}
                """;
        kubectl(
                "create",
                "role",
                "intern",
                "-n",
                namespace,
                "--verb=*",
                "--resource=snapshotrepositories.shardwright.dev,snapshotschedules.shardwright.dev");
        kubectl(
                "create",
                "rolebinding",
                "intern",
                "-n",
                namespace,
                "--role=intern",
                "--serviceaccount=" + namespace + ":intern");
        try (KubernetesClient intern = server.clientAs(namespace, "intern")) {
            patiently()
                    .until(() -> intern.resource(repository.formatted("before", namespace))
                                    .create()
                            != null);
            kubectl("apply", "-k", "deploy/admission-policy");
            int[] tried = {0};
            patiently().untilAsserted(() -> assertThatThrownBy(
                            () -> intern.resource(repository.formatted("r" + tried[0]++, namespace))
                                    .create())
                    .hasMessageContaining("only users who may get Secrets there can create or change it"));
            String schedule = """
                    apiVersion: shardwright.dev/v1alpha1
                    kind: SnapshotSchedule
                    metadata: {name: %s, namespace: %s}
                    spec: {schedule: 0 2 * * *, template: {spec: {repositoryRef: {name: before}}}, %s}
                    """;
            intern.resource(schedule.formatted("plain", namespace, "")).create();
            assertThatThrownBy(() -> intern.resource(schedule.formatted(
                                    "drilled", namespace, "drill: {schedule: 0 5 * * *, scratchIndices: {}}"))
                            .create())
                    .hasMessageContaining("only users who may get Secrets");
            // The operator still reconciles existing resources. Users who can read Secrets are not affected.
            create("es", SMALL);
            patiently()
                    .until(() -> client.resource(repository.formatted("before", namespace))
                                    .get()
                                    .getMetadata()
                                    .getFinalizers()
                                    .size()
                            == 1);
            kubectl("create", "role", "reader", "-n", namespace, "--verb=get", "--resource=secrets");
            kubectl(
                    "create",
                    "rolebinding",
                    "reader",
                    "-n",
                    namespace,
                    "--role=reader",
                    "--serviceaccount=" + namespace + ":intern");
            patiently()
                    .until(() -> intern.resource(repository.formatted("after", namespace))
                                    .create()
                            != null);
        } finally {
            kubectl("delete", "-k", "deploy/admission-policy");
        }
    }

    private void change(String cluster, int number) {
        update(cluster, ZONES + "config: {node.attr.number: " + number + "}\n" + SMALL);
    }

    private void kubectl(String... arguments) {
        Kubectl result = server.kubectl(arguments);
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    private void apply(String kind, String name, String spec) {
        client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: " + kind + "\nmetadata: {name: " + name
                        + ", namespace: " + namespace + "}\nspec:\n" + spec.indent(2))
                .create();
    }

    private Condition stalled(String cluster) {
        ElasticCluster live = live(cluster);
        return Conditions.find(live.getStatus().conditions(), "Stalled").orElseThrow();
    }

    private String scheduled() {
        return Conditions.find(
                        client.resources(SnapshotSchedule.class)
                                .inNamespace(namespace)
                                .withName("nightly")
                                .get()
                                .getStatus()
                                .conditions(),
                        "Ready")
                .orElseThrow()
                .getMessage();
    }
}
