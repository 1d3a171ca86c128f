package dev.shardwright.e2e.content;

import static dev.shardwright.content.generated.Server.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.content.generated.Server;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterInUse;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.ElasticsearchVersions;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Indices of a ClusterContent through the operator, in a cluster that is in use. */
@EndToEnd
@Tag("full")
@DisplayName("The indices of a ClusterContent")
class NextIndexTest {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String FIRST = "goods-1: {mappings: {properties: {price: {type: keyword}}}, aliases: {goods: {}}}";
    private static final String SECOND = "goods-2: {mappings: {properties: {price: {type: long}}}, aliases: {%s}}";

    private Resources resources;
    private RealServer server;

    @ParameterizedTest(name = "on Elasticsearch {0}: no write fails on the way to the next index, and each index can be adopted")
    @ValueSource(ints = {7, 8, 9})
    void story(int major, TestNamespaces namespaces, Operator operator) throws Exception {
        ClusterManifest manifest = ClusterManifest.load("single")
                .withVersion(ElasticsearchVersions.AVAILABLE.major(major))
                .put("/http", "tls: {disabled: true}");
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("next-index-" + major);
        resources = new Resources(namespace);
        // Applied before its cluster, so that the node starts with the privileges that it needs.
        declare("shop", FIRST);
        Cluster cluster = namespace.apply(manifest).awaitGreen();
        String password = namespace.secret(Names.elasticUser(cluster.name()), "password");
        try (RealServer node = RealServer.of(namespace, cluster.pods().getFirst(), password)) {
            server = node;
            await("shop", "Applied");
            noWriteFailsOnTheWayToTheNextIndex();
            assertThat(namespace.client().v1().events().inNamespace(namespace.name()).list().getItems())
                    .filteredOn(event -> event.getReason().equals("Applying"))
                    .extracting(Event::getType)
                    .containsOnly("Normal");
            ClusterInUse.fill(cluster);
            eachIndexCanBeAdopted();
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
                declare("shop", FIRST.replace("keyword", "long"));
                await("shop", "NeedsNewIndex");
                declare("shop", FIRST + ", " + SECOND.formatted(""));
                await("shop", "Applied");
                reindex();
                declare("shop", SECOND.formatted("goods: {}"));
                await("shop", "Applied");
                reindex();

                declare("shop", "goods-3: {aliases: {goods: {is_write_index: true}}}");
                await("shop", "Applied");
                int before = written.get();
                Waiting.until("more writes", LIMIT, written::toString, () -> writer.isDone() || written.get() > before + 10);
            } finally {
                isStopped.set(true);
            }
            writer.get();
        }
        server.require("POST", "/goods-*/_refresh", null);
        assertThat(server.get("/_alias/goods").fieldNames()).toIterable().containsExactly("goods-3");
        assertThat(count("goods-1")).isPositive().isLessThan(count("goods-2"));
        assertThat(count("goods-2") + count("goods-3")).isEqualTo(written.get());
    }

    /** What the API for reindexing does, which the test image lacks. */
    private void reindex() {
        server.require("POST", "/goods-1/_refresh", null);
        JsonNode page = server.get("/goods-1/_search?scroll=5m&size=1000&version=true");
        while (!page.at("/hits/hits").isEmpty()) {
            for (JsonNode hit : page.at("/hits/hits")) {
                String path = "/goods-2/_doc/%s?version_type=external&version=%s".formatted(hit.get("_id").asText(), hit.get("_version"));
                assertThat(server.send("PUT", path, hit.get("_source")).status()).isIn(201, 409);
            }
            page = server.require("POST", "/_search/scroll", Server.object().put("scroll", "5m").set("scroll_id", page.get("_scroll_id")));
        }
    }

    private long count(String index) {
        return server.get("/" + index + "/_count").path("count").asLong();
    }

    private void eachIndexCanBeAdopted() {
        String open = "{settings: {refresh_interval: 7s}, mappings: {properties: {added: {type: long}}}}";
        declare("in-use", String.join(", ",
                ClusterInUse.SHRUNK + ": " + open,
                ClusterInUse.HIDDEN + ": {settings: {refresh_interval: 7s}, aliases: {past: {}}}",
                ClusterInUse.CLOSED + ": {settings: {refresh_interval: 7s}, aliases: {archive: {}}}",
                ClusterInUse.LOCKED + ": " + open));
        assertThat(await("in-use", "Applied").warnings())
                .extracting(warning -> warning.reason() + " " + warning.object())
                .containsExactly("LeftAlone indices/" + ClusterInUse.CLOSED, "LeftAlone indices/" + ClusterInUse.LOCKED);
        assertThat(server.get("/" + ClusterInUse.SHRUNK + "," + ClusterInUse.HIDDEN + "/_settings").findValuesAsText("refresh_interval"))
                .containsExactly("7s", "7s");

        declare("others", ClusterInUse.STREAM + ": {}, .security-7: {}");
        assertThat(await("others", "InvalidSpec").problems())
                .extracting(problem -> problem.reason() + " " + problem.object())
                .containsExactly("InvalidSpec indices/.security-7", "ObjectRefused indices/" + ClusterInUse.STREAM);
    }

    private void declare(String name, String indices) {
        resources.apply("ClusterContent", name, "clusterRef: {name: single}\nexisting: Adopt\nindices: {" + indices + "}\n");
    }

    private ClusterContentStatus await(String name, String reason) {
        Waiting.until("the status of the spec", LIMIT, () -> resources.state(ClusterContent.class, name, "Ready"), () -> {
            ClusterContent content = resources.get(ClusterContent.class, name);
            return content.getStatus() != null
                    && content.getMetadata().getGeneration().equals(content.getStatus().observedGeneration());
        });
        resources.await(ClusterContent.class, name, "Ready", reason.equals("Applied") ? "True" : "False", reason, LIMIT);
        return resources.get(ClusterContent.class, name).getStatus();
    }
}
