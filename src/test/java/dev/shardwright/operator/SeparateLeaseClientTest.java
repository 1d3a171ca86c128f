package dev.shardwright.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class SeparateLeaseClientTest {
    private static final String LEASE = """
            {"apiVersion":"coordination.k8s.io/v1","kind":"Lease",
             "metadata":{"name":"leader","namespace":"system","resourceVersion":"1"},
             "spec":{"holderIdentity":"me","leaseDurationSeconds":15,"leaseTransitions":0,
               "acquireTime":"2026-01-01T00:00:00.000000Z","renewTime":"2026-01-01T00:00:00.000000Z"}}
            """;
    private static final String POD = """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"node","namespace":"search"}}
            """;

    private final Vertx shared = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final CompletableFuture<Void> eventsParsed = new CompletableFuture<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private KubernetesClient client;

    @BeforeEach
    void keepTheSharedNetworkThreadBusy() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .withOauthToken("secret")
                .build();
        client = new SeparateLeaseClient(new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new VertxHttpClientFactory(shared))
                .build());
        shared.runOnContext(start -> eventsParsed.join());
    }

    @AfterEach
    void close() {
        eventsParsed.complete(null);
        client.close();
        shared.close();
        server.stop(0);
    }

    @Test
    void theElectorRenewsTheLeaseWithTheSameCredentials() {
        LeaseLock lock = new LeaseLock("system", "leader", "me");
        LeaderElectionRecord held = lock.get(client);
        lock.update(client, held);
        assertThat(requests).containsExactly("GET lease, Bearer secret", "PATCH lease, Bearer secret");
    }

    @Test
    void theWatchdogReadsTheLease() {
        assertThat(client.leases()
                        .inNamespace("system")
                        .withName("leader")
                        .get()
                        .getSpec())
                .hasFieldOrPropertyWithValue("holderIdentity", "me");
    }

    @Test
    void otherRequestsWaitAndDoNotDelayTheLease() throws Exception {
        CompletableFuture<Pod> pod = CompletableFuture.supplyAsync(
                () -> client.resources(Pod.class)
                        .inNamespace("search")
                        .withName("node")
                        .get(),
                Thread::startVirtualThread);
        new LeaseLock("system", "leader", "me").get(client);
        assertThat(requests).containsExactly("GET lease, Bearer secret");

        eventsParsed.complete(null);
        assertThat(pod.get().getMetadata().getName()).isEqualTo("node");
    }

    private void answer(HttpExchange exchange) throws IOException {
        boolean lease = exchange.getRequestURI().getPath().contains("/leases/");
        requests.add("%s %s, %s"
                .formatted(
                        exchange.getRequestMethod(),
                        lease ? "lease" : "pod",
                        exchange.getRequestHeaders().getFirst("Authorization")));
        byte[] body = (lease ? LEASE : POD).getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
