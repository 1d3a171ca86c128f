package dev.shardwright.server.content;

import static dev.shardwright.content.generated.Server.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.content.generated.Server;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * An application writes through an alias, without retries, while the operator moves it. {@link KnownInputs} has the move
 * on each major version.
 */
@ServerTest
@WholeCluster
@DisplayName("From one index to the next")
class NextIndexTest {
    private static final String NAME = "shop";
    private static final String FIRST =
            "goods-1: {mappings: {properties: {price: {type: keyword}}}, aliases: {goods: {}}}";
    private static final String SECOND = "goods-2: {mappings: {properties: {price: {type: long}}}, aliases: {%s}}";

    private Site site;
    private RealServer server;

    @Test
    @DisplayName("no write fails on the way to the next index")
    void story(Site given) throws Exception {
        site = given;
        declare(FIRST);
        try (RealServer node = new RealServer(site.elastic())) {
            server = node;
            await("Applied");
            noWriteFailsOnTheWayToTheNextIndex();
            assertThat(site.events())
                    .filteredOn(event -> event.reason().equals("Applying"))
                    .extracting(Site.Event::type)
                    .containsOnly(EventWriter.Type.Normal);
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
                site.until("more writes", () -> writer.isDone() || written.get() > before + 10);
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
        site.apply("ClusterContent", NAME, """
                clusterRef: {name: es}
                indexTemplates: {goods: {index_patterns: [goods-*], template: {settings: {number_of_replicas: 0}}}}
                indices: {%s}
                """.formatted(indices));
    }

    private void await(String reason) {
        Contents.await(site, NAME, reason);
    }
}
