package dev.shardwright.e2e.harness;

import static dev.shardwright.e2e.harness.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.kubernetes.Names;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An application in a pod, which writes and searches through the Service of a cluster and never retries. */
public final class ServiceClient {
    private static final String POD = "service-client";
    private static final String OK = "ok";

    private final TestNamespace namespace;

    private ServiceClient(TestNamespace namespace) {
        this.namespace = namespace;
    }

    /** Returns after its first requests to this index. It runs until the namespace is deleted. */
    public static ServiceClient start(Cluster cluster, String index) {
        cluster.namespace()
                .apply(Template.fill(
                        "parts/service-client.yaml",
                        Map.of(
                                "IMAGE", AVAILABLE.image(),
                                "SERVICE", cluster.serviceName(),
                                "INDEX", index,
                                "USER_SECRET", Names.elasticUser(cluster.name()),
                                "CERTIFICATES", Names.httpCertificates(cluster.name()))));
        ServiceClient client = new ServiceClient(cluster.namespace());
        client.awaitMoreThan(0);
        return client;
    }

    /** Asserts that it still sends requests, and that none has failed. */
    public void assertNoError() {
        awaitMoreThan(results().size());
        assertThat(results().stream().filter(result -> !result.equals(OK)))
                .as("failed requests of a client without retries")
                .isEmpty();
    }

    private void awaitMoreThan(int requests) {
        Waiting.until(
                "requests of the client",
                Duration.ofMinutes(2),
                () -> "",
                () -> results().size() > requests);
    }

    private List<String> results() {
        return namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .withName(POD)
                .getLog()
                .lines()
                .toList();
    }
}
