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

    /**
     * The objects with which a client reaches a cluster.
     *
     * @param passwordKey the key in {@code userSecret} that has the password of the user elastic
     * @param certificates a Secret with the key ca.crt
     */
    public record Access(String service, String userSecret, String passwordKey, String certificates) {
        public static Access of(Cluster cluster) {
            String name = cluster.name();
            return new Access(cluster.serviceName(), Names.elasticUser(name), "password", Names.httpCertificates(name));
        }
    }

    /** Returns after its first requests to this index. It runs until it is stopped, or the namespace is deleted. */
    public static ServiceClient start(Cluster cluster, String index) {
        return start(cluster.namespace(), AVAILABLE.image(), Access.of(cluster), index);
    }

    /** The same for a cluster of any operator. The image must have bash and curl. */
    public static ServiceClient start(TestNamespace namespace, String image, Access access, String index) {
        namespace.apply(manifest(image, access, index));
        ServiceClient client = new ServiceClient(namespace);
        client.awaitMoreThan(0);
        return client;
    }

    /** The pod, for a test that applies it together with its cluster. */
    public static String manifest(Cluster cluster, String index) {
        String name = cluster.name();
        Access access =
                new Access(Names.httpService(name), Names.elasticUser(name), "password", Names.httpCertificates(name));
        return manifest(AVAILABLE.image(), access, index);
    }

    private static String manifest(String image, Access access, String index) {
        return Template.fill(
                "parts/service-client.yaml",
                Map.of(
                        "IMAGE",
                        image,
                        "SERVICE",
                        access.service(),
                        "INDEX",
                        index,
                        "USER_SECRET",
                        access.userSecret(),
                        "PASSWORD_KEY",
                        access.passwordKey(),
                        "CERTIFICATES",
                        access.certificates()));
    }

    /** Asserts that it still sends requests, and that none has failed. */
    public void assertNoError() {
        awaitNextResult();
        assertThat(failures(results()))
                .as("failed requests of a client without retries")
                .isEmpty();
    }

    /** Waits for the end of a request that may hang. */
    public void awaitNextResult() {
        awaitMoreThan(results().size());
    }

    public static List<String> failures(List<String> results) {
        return results.stream().filter(result -> !result.equals(OK)).toList();
    }

    public void stop() {
        namespace.client().pods().inNamespace(namespace.name()).withName(POD).delete();
    }

    private void awaitMoreThan(int requests) {
        Waiting.until(
                "requests of the client",
                Duration.ofMinutes(2),
                () -> "",
                () -> results().size() > requests);
    }

    /** One line for each request so far. */
    public List<String> results() {
        return namespace.log(POD);
    }
}
