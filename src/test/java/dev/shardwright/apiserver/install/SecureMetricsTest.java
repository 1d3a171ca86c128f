package dev.shardwright.apiserver.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.cluster.security.TlsPeer;
import dev.shardwright.operator.metrics.MetricsAccess;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The metrics with TLS and authorization: the reviews of a real API server, and the manifests. */
class SecureMetricsTest {
    private static final CertificateAuthority AUTHORITY =
            CertificateAuthority.create("metrics", Instant.parse("2020-01-01T00:00:00Z"), Duration.ofDays(36_500));
    private static final Vertx VERTX = Vertx.vertx();
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(TlsPeer.anonymous(AUTHORITY.certificatePem()).context())
            .build();
    private static final String TLS = "--set=metrics.tls.secretName=shardwright-metrics-tls";

    private final ApiServer server = ApiServer.shared();

    @TempDir
    private Path folder;

    @AfterAll
    static void stop() {
        HTTP.close();
        join(VERTX.close());
    }

    @Test
    void onlyAUserWithTheRightGetsMetrics() throws IOException {
        String namespace = server.newNamespace();
        String installed = succeed(server.helm(
                4,
                folder,
                "template",
                "deploy/chart",
                TLS,
                "--set=metrics.podMonitor.enabled=true,watchAllNamespaces=false,crds.create=false",
                "--namespace=" + namespace));
        for (JsonNode object : objects(installed)) {
            if (object.at("/metadata/name").asText().startsWith("shardwright-metrics-")) {
                server.client().resource(object.toString()).create();
            }
        }
        succeed(server.kubectl("-n", namespace, "create", "serviceaccount", "other"));
        String reader = token(namespace, "shardwright-metrics-reader");
        String other = token(namespace, "other");

        try (KubernetesClient operator = server.clientAs(namespace, "shardwright-operator")) {
            Ports ports = serve(operator, true);
            await().atMost(Duration.ofMinutes(1)).until(() -> get(ports.tls() + "/metrics", reader) == 200);
            for (String path : List.of("/metrics", "/q/metrics", "/q/health/../metrics", "/q/health/%2e%2e/metrics")) {
                assertThat(get(ports.tls() + path, reader)).as(path).isEqualTo(200);
                assertThat(get(ports.tls() + path, other)).as(path).isEqualTo(403);
                assertThat(get(ports.tls() + path, "no-token")).as(path).isEqualTo(401);
                assertThat(get(ports.tls() + path, null)).as(path).isEqualTo(401);
                assertThat(get(ports.plain() + path, reader)).as(path).isEqualTo(403);
            }
            for (String probe : List.of("started", "live", "ready")) {
                assertThat(get(ports.plain() + "/q/health/" + probe, null)).isEqualTo(200);
            }
            assertThat(get(serve(operator, false).plain() + "/metrics", null)).isEqualTo(200);

            succeed(server.kubectl("delete", "clusterrolebinding", "shardwright-metrics-reader-" + namespace));
            await().atMost(Duration.ofMinutes(1)).until(() -> get(ports.tls() + "/metrics", reader) == 403);
        }
    }

    @Test
    void failedReviewIsNoPermission() {
        String namespace = server.newNamespace();
        succeed(server.kubectl("-n", namespace, "create", "serviceaccount", "reader"));
        String token = token(namespace, "reader");
        try (KubernetesClient withoutRights = server.clientAs(namespace, "shardwright-operator")) {
            assertThat(get(serve(withoutRights, true).tls() + "/metrics", token))
                    .isEqualTo(503);
        }
    }

    @Test
    void chartInstallsTheSameAsKustomize() throws IOException {
        List<JsonNode> expected = new ArrayList<>();
        for (String manifests :
                List.of("deploy/manifests", "deploy/secure-metrics", "deploy/secure-metrics/monitoring")) {
            expected.addAll(kustomized(manifests));
        }
        expected.removeIf(object -> object.get("kind").asText().equals("Namespace"));
        List<JsonNode> actual = objects(succeed(server.helm(
                3,
                folder,
                "template",
                "deploy/chart",
                TLS,
                "--set=metrics.podMonitor.enabled=true,metrics.prometheusRule.enabled=true,metrics.dashboards.enabled=true",
                "--namespace=shardwright-system")));
        // The chart has the settings in the Deployment, and needs no ConfigMap for them.
        assertThat(actual.stream().filter(object -> !expected.contains(object)))
                .containsExactly(only("Deployment", actual));
        assertThat(variables(actual, List.of())).isEqualTo(variables(expected, expected));
        assertThat(only("Deployment", actual).findValuesAsText("secretName"))
                .containsExactly("shardwright-metrics-tls");
        assertThat(actual).hasSize(expected.size() - 1);
    }

    /** A folder with the Deployment replaces it as a whole, so the protection must be in other objects. */
    @ParameterizedTest
    @CsvSource({
        "manifests, secure-metrics",
        "secure-settings-reload, secure-metrics",
        "namespace-list, secure-metrics",
        "namespaced, namespaced/secure-metrics"
    })
    void protectionHoldsWithEachInstallation(String installation, String protection) throws IOException {
        List<JsonNode> installed = kustomized("deploy/" + installation);
        List<JsonNode> added = kustomized("deploy/" + protection);

        assertThat(added).noneMatch(object -> isA("Deployment", object));
        assertThat(only("ConfigMap", added).at("/metadata/namespace"))
                .isEqualTo(only("Deployment", installed).at("/metadata/namespace"));
        assertThat(variables(installed, added)).containsEntry("METRICS_AUTHORIZATION", "true");
        assertThat(variables(installed, List.of())).doesNotContainKey("METRICS_AUTHORIZATION");
    }

    /** The variables of the operator that have a text, as the kubelet sets them. */
    private static Map<String, String> variables(List<JsonNode> installed, List<JsonNode> added) {
        Map<String, String> variables = new TreeMap<>();
        for (JsonNode variable : only("Deployment", installed).at("/spec/template/spec/containers/0/env")) {
            JsonNode source = variable.at("/valueFrom/configMapKeyRef");
            JsonNode value = added.stream()
                    .filter(object -> isA("ConfigMap", object)
                            && object.at("/metadata/name").equals(source.path("name")))
                    .map(map -> map.path("data").path(source.path("key").asText()))
                    .findFirst()
                    .orElse(variable.path("value"));
            if (value.isTextual()) {
                variables.put(variable.get("name").asText(), value.asText());
            }
        }
        return variables;
    }

    private List<JsonNode> kustomized(String manifests) throws IOException {
        return objects(succeed(server.kubectl("kustomize", manifests)));
    }

    private static JsonNode only(String kind, List<JsonNode> objects) {
        return objects.stream().filter(object -> isA(kind, object)).findFirst().orElseThrow();
    }

    private static boolean isA(String kind, JsonNode object) {
        return object.get("kind").asText().equals(kind);
    }

    private record Ports(String plain, String tls) {}

    /** Like Quarkus, it has one router for both ports, and its own routes in another one. */
    private static Ports serve(KubernetesClient client, boolean enabled) {
        Router router = Router.router(VERTX);
        Router ofQuarkus = Router.router(VERTX);
        ofQuarkus.get("/metrics").handler(request -> request.end("process"));
        router.route("/q/*").subRouter(ofQuarkus);
        router.get("/metrics").handler(request -> request.end("resources"));
        router.get("/q/health/*").handler(request -> request.end("UP"));
        new MetricsAccess(client, enabled).route(router);
        var leaf = AUTHORITY.issue(LeafRequest.of("metrics", List.of("127.0.0.1")), Instant.now(), Duration.ofDays(1));
        HttpServerOptions tls = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertValue(Buffer.buffer(leaf.certificatePem()))
                        .setKeyValue(Buffer.buffer(leaf.privateKeyPem())));
        return new Ports("http" + listen(new HttpServerOptions(), router), "https" + listen(tls, router));
    }

    private static String listen(HttpServerOptions options, Router router) {
        return "://127.0.0.1:"
                + join(VERTX.createHttpServer(options).requestHandler(router).listen(0, "127.0.0.1"))
                        .actualPort();
    }

    private static int get(String url, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        Optional.ofNullable(token).ifPresent(text -> request.header("Authorization", "Bearer " + text));
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    private String token(String namespace, String account) {
        return succeed(server.kubectl("-n", namespace, "create", "token", account))
                .strip();
    }

    /** Helm begins with a note about the link in the chart. */
    private static List<JsonNode> objects(String yaml) throws IOException {
        String documents = yaml.replaceAll("(?m)^.*found symbolic link in path.*$", "");
        return new YAMLMapper()
                .readerFor(JsonNode.class).<JsonNode>readValues(documents).readAll().stream()
                        .filter(JsonNode::isObject)
                        .toList();
    }

    private static String succeed(Kubectl command) {
        assertThat(command.exitCode()).as(command.output()).isZero();
        return command.output();
    }

    private static <T> T join(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
