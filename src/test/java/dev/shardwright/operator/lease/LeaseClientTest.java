package dev.shardwright.operator.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class LeaseClientTest {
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
    private final Queue<Integer> failures = new ConcurrentLinkedQueue<>();
    private HttpServer server;
    private KubernetesClient client;
    private LeaseClient leases;

    @BeforeEach
    void keepTheSharedNetworkThreadBusy() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .withOauthToken("secret")
                .build();
        client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new VertxHttpClientFactory(shared))
                .build();
        leases = new LeaseClient(client, "system");
        shared.runOnContext(start -> eventsParsed.join());
    }

    @AfterEach
    void close() {
        eventsParsed.complete(null);
        leases.close();
        client.close();
        shared.close();
        server.stop(0);
    }

    @Test
    void writesTheLeaseWithOneRequestAndTheSameCredentials() {
        leases.write(leases.read().orElseThrow());

        assertThat(requests).containsExactly("GET lease, Bearer secret", "PUT lease, Bearer secret");
    }

    @Test
    void otherRequestsWaitAndDoNotDelayTheLease() throws Exception {
        CompletableFuture<Pod> pod = CompletableFuture.supplyAsync(
                () -> client.resources(Pod.class)
                        .inNamespace("search")
                        .withName("node")
                        .get(),
                Thread::startVirtualThread);
        assertThat(leases.read()).isPresent();
        assertThat(requests).containsExactly("GET lease, Bearer secret");

        eventsParsed.complete(null);
        assertThat(pod.get().getMetadata().getName()).isEqualTo("node");
    }

    @Test
    void startWaitsWhileTheApiServerIsUnavailable() throws InterruptedException {
        failures.addAll(List.of(503, 429));
        LeaseTimes quick = new LeaseTimes(Duration.ofSeconds(15), Duration.ofSeconds(3), Duration.ZERO);

        new Election(leases, "me", quick, InstantSource.system(), cause -> {}).awaitApiServer();

        assertThat(requests).hasSize(3);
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
            exchange.sendResponseHeaders(
                    Objects.requireNonNullElse(failures.poll(), HttpURLConnection.HTTP_OK), body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
