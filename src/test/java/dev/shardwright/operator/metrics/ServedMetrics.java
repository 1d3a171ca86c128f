package dev.shardwright.operator.metrics;

import com.sun.net.httpserver.HttpServer;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.elasticsearch.TestClients;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The metrics of an operator with one cluster, as Prometheus receives them. Elasticsearch is a server with fixed answers. */
final class ServedMetrics implements AutoCloseable {
    private static final String CLUSTER = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata: {namespace: prod, name: search}
            spec: {version: 9.5.3}
            status:
              version: 9.5.3
              clusterUUID: pV0f5hJzQ1mXk3bA9tWcUg
              recoveryPoint: {outcome: Restores, startedAt: "2027-05-01T12:00:00Z", missing: {count: 23, names: [orders]}, action: add them}
              plan:
              - {node: search-hot-0, intent: Keep, state: Member}
              - {node: search-hot-1, intent: Restart, state: Member, blockedBy: ClusterNotHealthy}
              autoscaling:
              - {pool: hot, replicas: 2, reason: Steady}
              certificates:
              - {name: http, notBefore: "2027-04-30T12:00:00Z", notAfter: "2027-05-01T12:00:00Z"}
              license: {type: trial, notAfter: "2027-05-01T12:00:00Z"}
              conditions:
              - {type: Ready, status: "True", reason: AllNodesReady, message: 'all "nodes"'}
            """;
    private static final String EDITED = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata: {namespace: test, name: edited}
            spec: {version: 9.5.3}
            status:
              recoveryPoint: {startedAt: once}
              plan: [{intent: Keep}]
              autoscaling: [{pool: hot}]
              certificates: [{name: http, notAfter: soon}]
              license: {notAfter: soon}
              conditions: [{type: Ready}]
            """;
    private static final String STANDBY = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata: {namespace: second, name: standby}
            spec: {version: 9.5.3, restoreFrom: {repositoryRef: {name: backups}, follow: true}}
            status:
              recovery: {state: Restoring, restore: standby-recovery-refresh7}
              conditions: [{type: Stalled, status: "True", reason: RefreshBlocked}]
            """;
    private static final String SCHEDULE = """
            apiVersion: shardwright.dev/v1alpha1
            kind: SnapshotSchedule
            metadata: {namespace: prod, name: nightly}
            status:
              followed: {schedule: 0 2 * * *, since: "2026-11-01T00:00:00Z"}
              followedDrill: {schedule: 0 5 * * 0, since: "2026-11-01T00:00:00Z"}
              lastScheduled: "2026-11-22T02:00:00Z"
              nextRun: "2026-11-23T02:00:00Z"
              lastDrillScheduled: "2026-11-15T05:00:00Z"
              nextDrill: "2026-11-22T05:00:00Z"
              kept: 3
              lastSuccess: {name: a, at: "2026-11-22T02:01:00Z"}
              lastFailure: {name: b, at: "2026-11-20T02:01:00Z"}
              lastMissed: {name: c, at: "2026-11-21T02:00:00Z"}
              lastProof: {name: d, at: "2026-11-15T05:09:00Z"}
              lastProvenRecovery: {name: d, at: "2026-11-15T05:09:00Z", seconds: 540}
            """;
    private static final String CONTENT = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ClusterContent
            metadata: {namespace: prod, name: base}
            status:
              declared: 12
              applied: 11
              problems: [{object: roles/shop-writer, reason: ObjectRefused, message: unknown privilege}]
            """;
    private static final String USER = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticUser
            metadata: {namespace: prod, name: shop}
            spec: {clusterRef: {name: search}, roles: [shop-writer, viewer]}
            status:
              issued: "2026-11-22T02:01:00Z"
              nextRotation: "2027-05-01T12:00:00Z"
              missingRoles: [shop-writer]
              conditions:
              - {type: Ready, status: "False", reason: RoleMissing}
              - {type: Reconciling, status: "False", reason: Done}
              - {type: Stalled, status: "True", reason: RoleMissing}
            """;

    private final HttpServer elasticsearch;
    private final HttpElasticsearch connection;
    private final Vertx vertx = Vertx.vertx();
    private final URI address;

    ServedMetrics() throws IOException {
        elasticsearch = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        answer("/_cluster/health", NodeStats.HEALTH);
        answer("/_cluster/settings", NodeStats.SETTINGS);
        answer("/_nodes/stats/", NodeStats.NODES);
        elasticsearch.start();
        Endpoint node =
                new Endpoint("es", "127.0.0.1", elasticsearch.getAddress().getPort());
        connection = TestClients.elasticsearch(
                new Target(List.of(node), false, "operator", "secret", List.of(), Optional.empty()));
        MetricsEndpoint endpoint = new MetricsEndpoint();
        endpoint.serve(new FleetMetrics(
                () -> Optional.of(resources()),
                () -> Map.of("prod", true),
                id -> connection.statistics(),
                () -> Map.of(new ResourceID("search", "prod"), true, new ResourceID("deleted", "prod"), true),
                cluster -> cluster.getMetadata().getName().equals("search"),
                cluster -> cluster.getMetadata().getName().equals("edited"),
                InstantSource.system(),
                Duration.ofMinutes(1)));
        Router router = Router.router(vertx);
        endpoint.route(router);
        int port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
        address = URI.create("http://127.0.0.1:" + port + "/metrics");
    }

    private static List<CustomResource<?, ?>> resources() {
        return List.of(
                Serialization.unmarshal(EDITED, ElasticCluster.class),
                Serialization.unmarshal(STANDBY, ElasticCluster.class),
                Serialization.unmarshal(CLUSTER, ElasticCluster.class),
                Serialization.unmarshal(SCHEDULE, SnapshotSchedule.class),
                Serialization.unmarshal(CONTENT, ClusterContent.class),
                Serialization.unmarshal(USER, ElasticUser.class),
                named(new ClusterContent(), "without-status"),
                named(new ElasticUser(), "without-status"),
                named(new SnapshotRepository(), "without-status"),
                named(new Kibana(), "without-status"));
    }

    private static <R extends CustomResource<?, ?>> R named(R resource, String name) {
        resource.getMetadata().setNamespace("prod");
        resource.getMetadata().setName(name);
        return resource;
    }

    private void answer(String path, String body) {
        elasticsearch.createContext(path, exchange -> {
            try (exchange) {
                byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        });
    }

    /** The text that Prometheus reads. */
    String text() throws IOException, InterruptedException {
        try (HttpClient prometheus = HttpClient.newHttpClient()) {
            return prometheus
                    .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    @Override
    public void close() {
        connection.close();
        elasticsearch.stop(0);
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
