package dev.shardwright.e2e.content;

import static dev.shardwright.content.generated.Server.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.content.generated.Server;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application writes through an alias, without retries, while the operator moves it. {@link KnownInputs} has the move
 * on each major version.
 */
@EndToEnd
@Tag("full")
@DisplayName("From one index to the next")
class NextIndexTest {
    private static final String NAME = "shop";
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String FIRST =
            "goods-1: {mappings: {properties: {price: {type: keyword}}}, aliases: {goods: {}}}";
    private static final String SECOND = "goods-2: {mappings: {properties: {price: {type: long}}}, aliases: {%s}}";

    private Resources resources;
    private RealServer server;

    @Test
    @DisplayName("no write fails on the way to the next index")
    void story(TestNamespaces namespaces, Operator operator) throws Exception {
        ClusterManifest manifest = ClusterManifest.load("single").put("/http", "tls: {disabled: true}");
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("next-index");
        resources = new Resources(namespace);
        // Applied before its cluster, so that the node starts with the privileges that it needs.
        declare(FIRST);
        Cluster cluster = namespace.apply(manifest).awaitGreen();
        String password = namespace.secret(Names.elasticUser(cluster.name()), "password");
        try (RealServer node = RealServer.of(namespace, cluster.pods().getFirst(), password)) {
            server = node;
            await("Applied");
            noWriteFailsOnTheWayToTheNextIndex();
            assertThat(namespace
                            .client()
                            .v1()
                            .events()
                            .inNamespace(namespace.name())
                            .list()
                            .getItems())
                    .filteredOn(event -> event.getReason().equals("Applying"))
                    .extracting(Event::getType)
                    .containsOnly("Normal");
        }
    }

    /** The steps of the manual. */
    private void noWriteFailsOnTheWayToTheNextIndex() throws Exception {
        AtomicInteger written = new AtomicInteger();
        AtomicBoolean isStopped = new AtomicBoolean();
        try (ExecutorService application = Executors.newSingleThreadExecutor()) {
            Future<?> writer = application.submit(() -> {
                while (!isStopped.get()) {
                    server.require("PUT", "/goods/_doc/" + written.get() + "?require_alias=true", json("price: 1"));
                    written.incrementAndGet();
                }
            });
            try {
                declare(FIRST.replace("keyword", "long"));
                await("NeedsNewIndex");
                declare(FIRST + ", " + SECOND.formatted(""));
                await("Applied");
                reindex();
                declare(SECOND.formatted("goods: {}"));
                await("Applied");
                reindex();

                String third = "goods-3: {aliases: {goods: {is_write_index: true}}}";
                declare(third);
                await("ReindexNeeded");
                assertThat(server.send("GET", "/goods-3", null).status()).isEqualTo(404);
                declare(SECOND.formatted("goods: {}") + ", " + third);
                await("Applied");
                int before = written.get();
                Waiting.until(
                        "more writes", LIMIT, written::toString, () -> writer.isDone() || written.get() > before + 10);
            } finally {
                isStopped.set(true);
            }
            writer.get();
        }
        server.require("POST", "/goods-*/_refresh", null);
        assertThat(server.get("/_alias/goods").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("goods-2", "goods-3");
        assertThat(count("goods-1")).isPositive().isLessThan(count("goods-2"));
        assertThat(count("goods-2") + count("goods-3")).isEqualTo(written.get());
    }

    /** What the API for reindexing does, which the test image lacks. */
    private void reindex() {
        server.require("POST", "/goods-1/_refresh", null);
        JsonNode page = server.get("/goods-1/_search?scroll=5m&size=1000&version=true");
        while (!page.at("/hits/hits").isEmpty()) {
            for (JsonNode hit : page.at("/hits/hits")) {
                String path = "/goods-2/_doc/%s?version_type=external&version=%s"
                        .formatted(hit.get("_id").asText(), hit.get("_version"));
                assertThat(server.send("PUT", path, hit.get("_source")).status())
                        .isIn(201, 409);
            }
            page = server.require(
                    "POST",
                    "/_search/scroll",
                    Server.object().put("scroll", "5m").set("scroll_id", page.get("_scroll_id")));
        }
    }

    private long count(String index) {
        return server.get("/" + index + "/_count").path("count").asLong();
    }

    private void declare(String indices) {
        resources.apply("ClusterContent", NAME, """
                clusterRef: {name: single}
                indexTemplates: {goods: {index_patterns: [goods-*], template: {settings: {number_of_replicas: 0}}}}
                indices: {%s}
                """.formatted(indices));
    }

    private void await(String reason) {
        Waiting.until(
                "the status of the spec", LIMIT, () -> resources.state(ClusterContent.class, NAME, "Ready"), () -> {
                    ClusterContent content = resources.get(ClusterContent.class, NAME);
                    return content.getStatus() != null
                            && content.getMetadata()
                                    .getGeneration()
                                    .equals(content.getStatus().observedGeneration());
                });
        resources.await(
                ClusterContent.class, NAME, "Ready", reason.equals("Applied") ? "True" : "False", reason, LIMIT);
    }
}
