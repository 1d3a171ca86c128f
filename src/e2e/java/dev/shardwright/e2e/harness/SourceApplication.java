package dev.shardwright.e2e.harness;

import static dev.shardwright.e2e.harness.ElasticsearchVersions.AVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.takeover.objects.Json;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A writer and a reader in a pod, which use the Service of a {@link Source} and are never reconfigured. */
public final class SourceApplication {
    private static final String WRITTEN = "written ";

    private final TestNamespace namespace;
    private final String index;

    private SourceApplication(TestNamespace namespace, String index) {
        this.namespace = namespace;
        this.index = index;
    }

    /** Returns after its first write. It runs until the namespace is deleted. */
    public static SourceApplication start(TestNamespace namespace, Source source, String index) {
        String authority =
                switch (source) {
                    case ECK -> namespace.secret("shop-es-http-certs-public", "ca.crt");
                    case ELASTIC_CHART -> namespace.secret("elasticsearch-master-certs", "ca.crt");
                    case BITNAMI -> "";
                };
        namespace.apply(Template.fill(
                "parts/takeover-client.yaml",
                Map.of(
                        "IMAGE",
                        AVAILABLE.image(),
                        "URL",
                        (source.hasSecurity() ? "https://" : "http://") + source.service() + ":9200/" + index,
                        "OPTIONS",
                        source.hasSecurity() ? "--cacert /tmp/ca.crt --user elastic:" + SourceCluster.PASSWORD : "",
                        "AUTHORITY",
                        Base64.getEncoder().encodeToString(authority.getBytes(UTF_8)))));
        SourceApplication application = new SourceApplication(namespace, index);
        Waiting.until("the application to start", Duration.ofMinutes(2), () -> "", () -> namespace
                .pod("application")
                .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
                .isPresent());
        application.awaitWrite();
        return application;
    }

    /** Asserts that it still writes, and that no request has failed twice in a row. */
    public void assertAlwaysServed() {
        awaitWrite();
        assertThat(lines()).contains("found").noneMatch(line -> line.startsWith("failed"));
    }

    /** Asserts that the cluster has each document whose write was acknowledged. */
    public void assertNothingLost(Elastic api) {
        List<String> ids = acknowledged();
        JsonNode answer = api.send(
                "POST",
                "/" + index + "/_mget?_source=false",
                Json.of(Map.of("ids", ids)).toString());
        assertThat(answer.path("docs")).hasSize(ids.size()).allMatch(document -> document.path("found")
                .asBoolean());
    }

    private void awaitWrite() {
        int before = acknowledged().size();
        Waiting.until(
                "a write of the application",
                Duration.ofMinutes(2),
                () -> lines().reversed().stream().findFirst().orElse(""),
                () -> acknowledged().size() > before);
    }

    private List<String> acknowledged() {
        return lines().stream()
                .filter(line -> line.startsWith(WRITTEN))
                .map(line -> line.substring(WRITTEN.length()))
                .toList();
    }

    private List<String> lines() {
        return namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .withName("application")
                .getLog()
                .lines()
                .toList();
    }
}
