package dev.shardwright.apiserver.operator;

import static dev.shardwright.apiserver.operator.OperatorTest.SMALL;
import static dev.shardwright.apiserver.operator.OperatorTest.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.AuditLog.Call;
import dev.shardwright.apiserver.DelayingProxy;
import dev.shardwright.apiserver.RunningOperator;
import dev.shardwright.apiserver.SettableClock;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** One operator for several namespaces, with exactly the Roles of {@code deploy/namespace-list}. */
@Execution(ExecutionMode.CONCURRENT)
class NamespaceListTest {
    private static final String ACCOUNT = "shardwright-operator";
    private static final String ROLE = ApiServer.shared()
            .kubectl("kustomize", "deploy/namespace-list/role")
            .output();
    private static final String WITHOUT_CLAIMS = ROLE.replace("- persistentvolumeclaims\n", "- limitranges\n");
    private static final Predicate<Class<?>> CLUSTERS = kind -> kind == ElasticCluster.class;
    private static final Predicate<Class<?>> WITH_USERS =
            CLUSTERS.or(kind -> kind.getSimpleName().equals("ElasticUser"));

    private final ApiServer server = ApiServer.shared();
    private final KubernetesClient client = server.client();
    private final SettableClock clock = new SettableClock();
    private final String own = server.newNamespace();
    private final String first = server.newNamespace();
    private final String second = server.newNamespace();
    private volatile RunningOperator operator;

    @AfterEach
    void stop() {
        if (operator != null) {
            operator.close();
            assertThat(operator.brokenInformers()).isEmpty();
        }
    }

    @Test
    @DisplayName("clusters of the same name in two namespaces keep their own objects, and no request goes elsewhere")
    void eachNamespaceHasItsOwnCaches() {
        String unlisted = server.newNamespace();
        List.of(first, second, unlisted).forEach(namespace -> {
            grant(namespace);
            apply(namespace, "ElasticCluster", "es", SMALL);
        });
        long mark = server.auditLog().mark();
        start(kind -> true, first, second);
        awaitCluster(first, "es");
        awaitCluster(second, "es");

        // With one store for all, the list of the second namespace removes the cluster of the first.
        for (String namespace : List.of(first, second)) {
            String uid = statefulSet(namespace, "es").getMetadata().getUid();
            client.resource(statefulSet(namespace, "es")).delete();
            patiently()
                    .until(() ->
                            !statefulSet(namespace, "es").getMetadata().getUid().equals(uid));
        }
        assertThat(operator.metrics().lines().filter(line -> line.startsWith("shardwright_cluster_progressing{")))
                .hasSize(2);
        assertThat(calls(mark)).allSatisfy(call -> {
            assertThat(call.code()).as(call.toString()).isNotEqualTo(403);
            assertThat(call.namespace()).as(call.toString()).isIn(first, second, "");
        });
        assertThat(statefulSet(unlisted, "es")).isNull();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName(
            "a namespace that is missing, forbidden or half allowed harms no other, and is picked up when it works")
    void eachNamespaceStartsWhenItWorks() {
        String missing = own + "-later";
        String half = server.newNamespace();
        grant(second);
        grant(half, WITHOUT_CLAIMS);
        List.of(first, second, half).forEach(namespace -> apply(namespace, "ElasticCluster", "es", SMALL));
        long mark = server.auditLog().mark();
        start(CLUSTERS, missing, first, half, second);
        awaitCluster(second, "es");
        assertThat(operator.namespaces().reconciled())
                .isEqualTo(Map.of(missing, false, first, false, half, false, second, true));
        assertThat(operator.namespaces().whyNoneWorks()).isEmpty();
        assertThat(operator.metrics())
                .contains(metric(first, 0), metric(missing, 0), metric(half, 0), metric(second, 1));
        assertThat(calls(mark)).allSatisfy(call -> assertThat(call.namespace()).isIn(second, ""));

        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(missing)
                        .endMetadata()
                        .build())
                .create();
        apply(missing, "ElasticCluster", "es", SMALL);
        List.of(missing, first, half).forEach(this::grant);
        List.of(missing, first, half).forEach(namespace -> awaitCluster(namespace, "es"));
        patiently().until(() -> !operator.namespaces().reconciled().containsValue(false));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a namespace that is added later is not reconciled before all its caches are filled")
    void whatExistsIsNotWrittenAgain() {
        grant(first);
        grant(second);
        apply(second, "ElasticCluster", "es", SMALL);
        start(CLUSTERS, first, second);
        awaitCluster(second, "es");
        awaitQuiet();
        operator.close();
        revoke(second);
        start(CLUSTERS, first, second);

        long mark = server.auditLog().mark();
        grant(second);
        patiently().until(() -> operator.finishedReconciles() > 0);
        awaitQuiet();
        assertThat(writes(mark)).isEmpty();
    }

    @Test
    void aNamespaceThatLosesItsRoleWaitsAndTheOthersGoOn() {
        grant(first);
        grant(second);
        start(CLUSTERS, first, second);

        revoke(first);
        awaitReconciled(first, false);
        apply(first, "ElasticCluster", "held", SMALL);
        // The watches are still open, so the operator has the resource.
        patiently().until(() -> operator.metrics().contains("cluster=\"held\""));
        apply(second, "ElasticCluster", "es", SMALL);
        awaitCluster(second, "es");
        assertThat(operator.reconciles()).containsOnlyKeys("ElasticCluster es");

        revoke(second);
        awaitReconciled(second, false);
        patiently().untilAsserted(() -> assertThat(operator.namespaces().whyNoneWorks())
                .hasSize(2)
                .first()
                .asString()
                .contains("namespace " + first, "kubectl apply -n " + first + " -k deploy/namespace-list/role"));

        grant(first);
        awaitCluster(first, "held");
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a watch that is refused holds only its namespace, and one that reconnects holds none")
    void aRefusedWatchHoldsItsNamespaceUntilItIsOpenAgain() throws IOException {
        grant(first);
        grant(second);
        try (DelayingProxy proxy = new DelayingProxy("/persistentvolumeclaims")) {
            proxy.release();
            clock.stop(clock.instant());
            operator = new RunningOperator(
                    server.clientBehind(proxy, own, ACCOUNT), List.of(first, second), clock, CLUSTERS);
            grant(first, WITHOUT_CLAIMS);
            awaitRefusal(first, "persistentvolumeclaims");

            proxy.closeWatches();
            // The second attempt for the first namespace has failed, and the other watch is open again.
            patiently().until(() -> {
                assertThat(operator.namespaces().reconciled()).doesNotContainValue(false);
                return proxy.watchesOpen().size() > 4;
            });
            patiently().until(() -> {
                clock.stop(clock.instant().plusSeconds(10));
                return !operator.namespaces().reconciled().get(first);
            });
            apply(first, "ElasticCluster", "held", SMALL);
            apply(second, "ElasticCluster", "es", SMALL);
            awaitCluster(second, "es");
            assertThat(operator.reconciles()).containsOnlyKeys("ElasticCluster es");

            grant(first);
            awaitCluster(first, "held");
            stop();
            operator = null;
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theStartWaitsUntilOneNamespaceWorks() {
        apply(second, "ElasticCluster", "es", SMALL);
        long mark = server.auditLog().mark();
        CompletableFuture<Void> started = CompletableFuture.runAsync(
                () -> start(CLUSTERS, first, second),
                task -> Thread.ofPlatform().daemon().start(task));
        patiently().until(() -> calls(mark).size() > 4);
        assertThat(started).isNotDone();

        grant(second);
        assertThat(started).succeedsWithin(Duration.ofMinutes(1));
        awaitCluster(second, "es");
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("the logins of a forbidden namespace end and come back, and other users of the cluster are served")
    void usersOfOtherNamespaces() {
        String guest = "{clusterRef: {name: es, namespace: " + first + "}, roles: [viewer]}";
        String local = "{clusterRef: {name: es}, roles: [viewer]}";
        grant(first);
        grant(second);
        apply(
                first,
                "ElasticCluster",
                "es",
                SMALL + "auth: {grants: [{namespace: " + second + ", roles: [viewer]}]}\n");
        apply(first, "ElasticUser", "stays", local);
        apply(first, "ElasticUser", "leaves", local);
        apply(second, "ElasticUser", "guest", guest);
        start(WITH_USERS, first, second);
        patiently().untilAsserted(() -> assertThat(logins()).contains("_stays", "_leaves", "_guest"));

        revoke(second);
        awaitReconciled(second, false);
        server.kubectl("delete", "-n", first, "esuser", "leaves");
        patiently().untilAsserted(() -> assertThat(logins()).contains("_stays").doesNotContain("_leaves", "_guest"));

        grant(second);
        patiently().untilAsserted(() -> {
            clock.set(clock.instant().plusSeconds(1)); // New users are collected for some seconds.
            assertThat(logins()).contains("_stays", "_guest");
        });
    }

    private void start(Predicate<Class<?>> kinds, String... namespaces) {
        operator = new RunningOperator(server.clientAs(own, ACCOUNT), List.of(namespaces), clock, kinds);
    }

    private void grant(String namespace) {
        grant(namespace, ROLE);
    }

    /** Other tests give the service account in shardwright-system rights in all namespaces. */
    private void grant(String namespace, String role) {
        client.resourceList(role.replace("shardwright-system", own))
                .inNamespace(namespace)
                .forceConflicts()
                .serverSideApply();
        server.awaitRight(ApiServer.user(own, ACCOUNT), "list", ElasticCluster.class, namespace);
    }

    private void revoke(String namespace) {
        client.rbac().roleBindings().inNamespace(namespace).withName(ACCOUNT).delete();
        awaitRefusal(namespace, "pods");
    }

    private void awaitRefusal(String namespace, String kind) {
        String user = "--as=" + ApiServer.user(own, ACCOUNT);
        patiently().until(() -> server.kubectl("auth", "can-i", "list", kind, "-n", namespace, user)
                .output()
                .startsWith("no"));
    }

    private void apply(String namespace, String kind, String name, String spec) {
        client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: %s\nmetadata: {name: %s, namespace: %s}\nspec:\n%s"
                        .formatted(kind, name, namespace, spec.indent(2)))
                .create();
    }

    private StatefulSet statefulSet(String namespace, String cluster) {
        return client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(cluster + "-data")
                .get();
    }

    private void awaitCluster(String namespace, String cluster) {
        patiently().until(() -> statefulSet(namespace, cluster) != null);
    }

    private void awaitReconciled(String namespace, boolean expected) {
        patiently().until(() -> operator.namespaces().reconciled().get(namespace) == expected);
    }

    private void awaitQuiet() {
        long[] mark = {server.auditLog().mark()};
        patiently().during(Duration.ofSeconds(2)).until(() -> {
            long now = server.auditLog().mark();
            boolean isQuiet = !operator.isWorking() && writes(mark[0]).isEmpty();
            mark[0] = now;
            return isQuiet;
        });
    }

    private List<Call> calls(long mark) {
        return server.auditLog().since(mark, ACCOUNT + "/" + own);
    }

    /** A question about a permission has no namespace, and stores nothing. */
    private List<Call> writes(long mark) {
        return calls(mark).stream()
                .filter(call -> call.isWrite() && !call.namespace().isEmpty())
                .toList();
    }

    private String logins() {
        return NamedSecrets.text(client.secrets()
                        .inNamespace(first)
                        .withName("es-file-realm")
                        .get())
                .get("users");
    }

    private static String metric(String namespace, int value) {
        return "shardwright_namespace_reconciled{namespace=\"" + namespace + "\"} " + value;
    }
}
