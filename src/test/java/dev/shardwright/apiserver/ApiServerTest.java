package dev.shardwright.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the features of {@link ApiServer} that other tests rely on. */
class ApiServerTest {
    private final ApiServer server = ApiServer.shared();

    @Test
    void auditLogListsReadsAndWritesByUserAgent() {
        String namespace = server.newNamespace();
        long mark = server.auditLog().mark();
        try (KubernetesClient someone = server.client("someone/1.0")) {
            someone.configMaps()
                    .resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName("x")
                            .withNamespace(namespace)
                            .endMetadata()
                            .build())
                    .create();
            someone.configMaps().inNamespace(namespace).withName("x").get();
        }
        assertThat(server.auditLog().since(mark, "someone/1.0"))
                .containsExactly(
                        new AuditLog.Call("someone/1.0", "create", "configmaps", "", namespace, "x", 201),
                        new AuditLog.Call("someone/1.0", "get", "configmaps", "", namespace, "x", 200));
        assertThat(server.auditLog().since(mark, "someone/1.0"))
                .filteredOn(AuditLog.Call::isWrite)
                .hasSize(1);
    }

    @Test
    void aRetriedRequestDoesNotBreakTheRequestsOfOtherTests() {
        KubernetesClient shared = server.client();
        String namespace = server.newNamespace();
        KubernetesClient retriesOnce = shared.newClient(
                        new RequestConfigBuilder(shared.getConfiguration().getRequestConfig())
                                .withRequestRetryBackoffInterval(1)
                                .withRequestRetryBackoffLimit(1)
                                .build())
                .adapt(KubernetesClient.class);
        retriesOnce
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("x")
                        .withNamespace(namespace)
                        .endMetadata()
                        .build())
                .create();
        String unknownField = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\nunknown: 1\n";

        Runnable failsAndReads = () -> IntStream.range(0, 20).forEach(round -> {
            assertThatThrownBy(() -> retriesOnce
                            .configMaps()
                            .inNamespace(namespace)
                            .withName("x")
                            .patch(PatchContext.of(PatchType.SERVER_SIDE_APPLY), unknownField))
                    .isInstanceOfSatisfying(KubernetesClientException.class, error -> assertThat(error.getCode())
                            .as("%s", error.getCause())
                            .isEqualTo(500));
            assertThat(shared.namespaces().withName(namespace).get()).isNotNull();
        });

        try (ExecutorService tests = Executors.newCachedThreadPool()) {
            Stream.generate(() -> CompletableFuture.runAsync(failsAndReads, tests))
                    .limit(8)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    @Test
    void printsTheColumnsOfAnElasticCluster() {
        String namespace = server.newNamespace();
        server.kubectl("apply", "-n", namespace, "-f", "samples/single-node.yaml");
        assertThat(server.kubectl("get", "esc", "-n", namespace).output())
                .containsPattern("NAME +READY +HEALTH +NODES +VERSION +STATE +AGE\n");
        assertThat(server.kubectl("get", "esc", "-n", namespace, "-o", "wide").output())
                .containsPattern(
                        "NAME +READY +HEALTH +NODES +VERSION +STATE +AGE +UUID +RECOVERY +SNAPSHOT +SNAPSHOT AGE +MISSING +OVERDUE AT +WAITING FOR +CAUSE\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void hasAddressesForTheServicesOfAllTests() {
        String namespace = server.newNamespace();
        List<String> addresses = IntStream.range(0, 260)
                .mapToObj(i -> new ServiceBuilder()
                        .withNewMetadata()
                        .withName("s" + i)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewSpec()
                        .addNewPort()
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build())
                .map(service ->
                        server.client().resource(service).create().getSpec().getClusterIP())
                .toList();

        assertThat(addresses).doesNotContainNull().doesNotHaveDuplicates();
    }
}
