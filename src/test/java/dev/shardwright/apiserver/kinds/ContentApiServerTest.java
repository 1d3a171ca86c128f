package dev.shardwright.apiserver.kinds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ClusterContents on a real API server. The cluster is a server that stores component templates as it gets them. */
@Controllers({ClusterContent.class, ElasticCluster.class})
class ContentApiServerTest extends OperatorTest {
    private static final String TEMPLATES = "/_component_template";
    private static final JsonMapper JSON = new JsonMapper();

    private final Map<String, String> templates = new ConcurrentHashMap<>();
    private HttpServer search;

    @BeforeEach
    void search() throws IOException {
        search = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        search.createContext("/", exchange -> {
            try (exchange) {
                byte[] answer = answer(exchange).getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("Warning", warning(exchange));
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        search.start();
    }

    /** The server warns of each request. Only those for the template "old" have the form of Elasticsearch's. */
    private static String warning(HttpExchange exchange) {
        String agent = exchange.getRequestURI().getPath().endsWith("/old") ? "Elasticsearch-8.19.21-1a2b" : "proxy";
        return "299 " + agent + " \"" + exchange.getRequestMethod() + " is deprecated\"";
    }

    private String answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.equals("/")) {
            return "{\"cluster_name\":\"es\",\"cluster_uuid\":\"u\",\"version\":{\"number\":\"8.19.21\"}}";
        }
        if (path.startsWith(TEMPLATES) && exchange.getRequestMethod().equals("GET")) {
            return templates.entrySet().stream()
                    .map(template -> "{\"name\":\"%s\",\"component_template\":%s}"
                            .formatted(template.getKey(), template.getValue()))
                    .collect(Collectors.joining(",", "{\"component_templates\":[", "]}"));
        }
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        templates.compute(
                path.substring(TEMPLATES.length() + 1),
                (name, before) -> exchange.getRequestMethod().equals("PUT") ? body : null);
        return "{\"acknowledged\":true}";
    }

    @AfterEach
    void closeSearch() {
        stop();
        search.stop(0);
    }

    private String external() {
        return "external: {url: 'http://localhost:" + search.getAddress().getPort() + "'}\n";
    }

    private void apply(String name, String spec) {
        client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: ClusterContent\nmetadata: {name: " + name
                        + ", namespace: " + namespace + "}\nspec:\n" + spec.indent(2))
                .forceConflicts()
                .serverSideApply();
    }

    private Resource<ClusterContent> content(String name) {
        return client.resources(ClusterContent.class).inNamespace(namespace).withName(name);
    }

    private void awaitReason(String name, String reason) {
        patiently().until(() -> Conditions.find(content(name).get(), "Ready")
                .filter(ready -> ready.getReason().equals(reason))
                .isPresent());
    }

    private static String many(String field, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "t" + i + ": {}")
                .collect(Collectors.joining(", ", field + ": {", "}\n"));
    }

    @Test
    void aBodyArrivesUnchangedAndARestartWritesNothing() throws IOException {
        String body =
                "{\"template\":{},\"_meta\":{\"big\":9007199254740993,\"half\":0.5,\"list\":[null,{}],\"none\":null%s}}";
        apply("base", external() + "componentTemplates: {base: " + body.formatted("") + "}");
        awaitReason("base", "Applied");
        assertThat(JSON.readTree(templates.get("base")))
                .isEqualTo(JSON.readTree(body.formatted(",\"shardwright_owner\":\"" + namespace + "/base\"")));

        settle();
        String version = content("base").get().getMetadata().getResourceVersion();
        stop();
        templates.remove("base");
        startOperator();
        patiently().until(() -> templates.containsKey("base"));
        settle();
        assertThat(content("base").get().getMetadata().getResourceVersion()).isEqualTo(version);
        assertThat(client.v1().events().inNamespace(namespace).list().getItems())
                .extracting(Event::getReason)
                .contains("ContentChanged", "Applied", "DriftRepaired");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aWarningOfAWriteIsInTheStatusAndInAnEvent() {
        apply("warned", external() + "componentTemplates: {old: {template: {}}, other: {template: {}}}");
        awaitReason("warned", "Applied");
        assertThat(content("warned").get().getStatus().warnings())
                .containsExactly(new ContentFinding(
                        "componentTemplates/old", "ElasticsearchWarning", "PUT is deprecated", null));
        assertThat(client.v1().events().inNamespace(namespace).list().getItems())
                .filteredOn(event -> event.getReason().equals("ElasticsearchWarning"))
                .extracting(Event::getMessage)
                .containsExactly("PUT is deprecated");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theSecondResourceIsRefusedAndOnlyDeleteRemovesObjects() {
        apply("first", external() + many("componentTemplates", 500));
        awaitReason("first", "Applied");
        apply("second", external() + "existing: Adopt\ndeletionPolicy: Delete\n" + many("componentTemplates", 1));
        awaitReason("second", "NameTaken");
        assertThat(Conditions.isTrue(content("second").get(), "Stalled")).isTrue();

        content("first").delete();
        patiently().until(() -> content("first").get() == null);
        assertThat(templates).containsKeys("t0", "t499");
        awaitReason("second", "Applied");
        content("second").delete();
        patiently().until(() -> content("second").get() == null);
        assertThat(templates).doesNotContainKey("t0").containsKey("t1");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void deletionEndsIfTheClusterDoesNotExist() {
        apply("base", "clusterRef: {name: gone}\ndeletionPolicy: Delete\n" + many("roles", 1));
        patiently().until(() -> content("base").get().getFinalizers().contains("shardwright.dev/content"));
        content("base").delete();
        patiently().until(() -> content("base").get() == null);
    }

    @Test
    void theApiServerRefusesWhatItCanCheck() {
        String cluster = "clusterRef: {name: es}\n";
        apply("base", cluster);
        Map.of(
                        "roles: {}",
                        "exactly one of clusterRef and external",
                        "clusterRef: {name: other}",
                        "the cluster cannot change",
                        cluster + "indices: {a: text}",
                        "spec.indices.a",
                        cluster + "existing: Overwrite",
                        "spec.existing",
                        cluster + many("roles", 250) + many("indices", 251),
                        "at most 500 objects")
                .forEach((spec, message) ->
                        assertThatThrownBy(() -> apply("base", spec)).hasMessageContaining(message));
    }
}
