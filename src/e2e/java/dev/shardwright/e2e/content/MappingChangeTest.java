package dev.shardwright.e2e.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.run.Disturbance;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes mappings with copyFrom on three nodes, while an application writes and searches. */
@EndToEnd
@OwnOperator
@Tag("full")
@DisplayName("A mapping is changed from Git")
class MappingChangeTest {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final String FIELDS = "kind: {type: keyword}, name: {type: text}, price: {type: %s}";
    private static final String PLAIN = "mappings: {properties: {" + FIELDS + "}}";

    private static TestNamespace namespace;
    private static Resources resources;
    private static Cluster cluster;

    @BeforeAll
    static void startCluster(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        namespace = namespaces.open("mapping-change");
        resources = new Resources(namespace);
        // Applied before its cluster, so that the nodes start with the privileges that it needs.
        declare("shop", "{}");
        SharedFolder folder = SharedFolder.in(namespace);
        cluster =
                namespace.apply(folder.mountedBy(ClusterManifest.load("mixed"))).awaitGreen();
    }

    @Test
    @DisplayName("a type changes with the printed edit, a revert moves nothing, and the way back survives kills")
    @Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
    void thereAndBack(Operator operator) {
        String first = "goods-1: {%s, aliases: {goods: {}}}".formatted(PLAIN);
        change("shop", first.formatted("keyword"), "Applied");
        cluster.elastic().send("PUT", "/goods-1/_alias/chairs", "{\"filter\": {\"match\": {\"name\": \"chair\"}}}");
        try (ProductsClient application = new ProductsClient(cluster, "goods")) {
            ClusterContentStatus status = change("shop", first.formatted("long"), "NeedsNewIndex");

            status = change("shop", status.problems().getFirst().edit(), "Applied");

            application.awaitWrites();
            application.assertNothingIsLost();
            application.assertNoWriteHasFailed();
            assertThat(holders("goods,chairs")).containsExactly("goods-2");
            assertThat(cluster.elastic().count("chairs")).isEqualTo(1500);
            assertThat(cluster.elastic()
                            .get("/goods-*/_mapping")
                            .at("/goods-2/mappings/properties/price/type")
                            .asText())
                    .isEqualTo("long");
            assertThat(cluster.elastic().get("/goods-*/_mapping").has("goods-1"))
                    .isFalse();
            assertThat(status.warnings()).extracting(ContentFinding::reason).containsExactly("OldIndexKept");

            status = change("shop", first.formatted("keyword"), "ReindexNeeded");
            assertThat(holders("goods")).containsExactly("goods-2");

            declare("shop", status.problems().getFirst().edit());
            awaitPhase(Phase.Copying);
            Waiting.until("a pod of the Job", LIMIT, () -> state("shop"), () -> !podsOfJob()
                    .list()
                    .getItems()
                    .isEmpty());
            podsOfJob().withGracePeriod(0).delete();
            awaitPhase(Phase.Blocking);
            operator.killAndAwaitNext();
            await("shop", "Applied");

            application.awaitWrites();
            application.assertNothingIsLost();
            assertThat(holders("goods,chairs")).containsExactly("goods-3");
        }
        awaitNoMigration();
    }

    @Test
    @DisplayName("analyzer and shards change, after a refused document and a revert in each phase")
    void revertedInEachPhase() {
        String current = "items-1: {%s, aliases: {items: {}}}".formatted(PLAIN.formatted("keyword"));
        change("reverts", current, "Applied");
        try (ProductsClient application = new ProductsClient(cluster, "items")) {
            cluster.elastic().send("PUT", "/items/_doc/odd", "{\"price\": \"on request\"}");
            ClusterContentStatus refused = change("reverts", next(1), "CannotCopy");
            assertThat(refused.problems().getFirst().message()).contains("stays on items-1", "odd");
            cluster.elastic().send("DELETE", "/items/_doc/odd", null);

            int number = 1;
            for (Phase phase : List.of(Phase.Copying, Phase.CatchUpCopying, Phase.DeltaCopying)) {
                declare("reverts", next(number));
                awaitPhase(phase);
                declare("reverts", current);
                awaitNoMigration();
                // The last phase is short, so the switch can come first.
                if (!holders("items").contains("items-" + number)) {
                    await("reverts", "ReindexNeeded");
                    current = next(number++);
                }
                change("reverts", current, "Applied");
                application.awaitWrites();
                application.assertNothingIsLost();
            }
            change("reverts", next(number), "Applied");

            application.awaitWrites();
            application.assertNothingIsLost();
            application.assertNoWriteHasFailed();
            JsonNode found = cluster.elastic().get("/items/_search?size=0&q=name:Chair");
            assertThat(found.at("/hits/total/value").asInt()).isEqualTo(1500);
            assertThat(found.at("/_shards/total").asInt()).isEqualTo(3);
            assertThat(cluster.elastic()
                            .get("/items/_count?q=name:chair")
                            .path("count")
                            .asInt())
                    .isZero();
        }
        awaitNoMigration();
    }

    @Test
    @DisplayName("documents keep their versions, and vectors that the server builds again are copied")
    void versionsAndVectors() {
        Elastic elastic = cluster.elastic();
        String rest = "mappings: {properties: {v: {type: dense_vector, dims: 3}}}, aliases: {notes: {}}";
        String write = "/notes/_doc/%s?version_type=external&version=%d";
        String note = "{\"v\": [1, 1, 1]}";
        change("notes", "notes-1: {" + rest + "}", "Applied");
        elastic.send("PUT", write.formatted("late", 1000), note);
        elastic.send("PUT", write.formatted("first", 0), note);
        boolean returnsVectors = elastic.get("/notes/_source/late").has("v");

        change("notes", "notes-2: {copyFrom: notes-1, settings: {number_of_shards: 2}, " + rest + "}", "Applied");

        assertThat(holders("notes")).containsExactly("notes-2");
        assertThat(elastic.get("/notes/_source/late").has("v")).isEqualTo(returnsVectors);
        assertThat(elastic.refusal("PUT", write.formatted("late", 900), note)).contains("version_conflict");
        elastic.send("PUT", write.formatted("first", 1), note);
        assertThat(elastic.get("/notes/_settings").toString()).doesNotContain("gc_deletes");
        awaitNoMigration();
    }

    private static String next(int after) {
        return """
                items-%d:
                  copyFrom: items-%d
                  settings: {number_of_shards: 3, analysis: {analyzer: {default: {tokenizer: standard}}}}
                  %s
                  aliases: {items: {}}
                """.formatted(after + 1, after, PLAIN.formatted("long"));
    }

    @Test
    @DisplayName("the name of an index becomes an alias, also after a restore from the middle of the copy")
    void ownNameAfterRestore() {
        Elastic elastic = cluster.elastic();
        elastic.send(
                "PUT",
                "/_snapshot/middle",
                "{\"type\": \"fs\", \"settings\": {\"location\": \"" + SharedFolder.PATH + "/middle\"}}");
        // With several shards, a search can lose some of them when the index is deleted.
        elastic.send("PUT", "/stock", """
                {"settings": {"number_of_shards": 3}, "mappings": {"properties": {
                  "price": {"type": "keyword"}, "name": {"type": "text", "analyzer": "simple"}}}}""");
        elastic.index(
                "stock", 20, id -> "{\"kind\": \"stable\", \"name\": \"Red Chair\", \"price\": %d}".formatted(id));
        String lacking = "stock-2: {copyFrom: stock, mappings: {properties: {price: {type: long}}}}";
        ContentFinding problem =
                change("stock", lacking, "CannotCopy").problems().getFirst();
        assertThat(problem.message())
                .contains("has no alias", "lacks these entries of stock: mappings.properties.name");

        // The refused document holds the copy while the snapshot is taken and restored.
        elastic.send("PUT", "/stock/_doc/odd", "{\"price\": \"on request\"}");
        declare("stock", problem.edit());
        Waiting.until(
                "the refusal", LIMIT, () -> state("stock"), () -> state("stock").contains("odd"));
        elastic.send(
                "PUT",
                "/_snapshot/middle/one?wait_for_completion=true",
                "{\"indices\": \"stock,stock-2\", \"include_global_state\": false}");
        elastic.send("POST", "/stock,stock-2/_close", null);
        elastic.send(
                "POST", "/_snapshot/middle/one/_restore?wait_for_completion=true", "{\"indices\": \"stock,stock-2\"}");

        try (ProductsClient application = new ProductsClient(cluster, "stock")) {
            elastic.send("DELETE", "/stock/_doc/odd", null);
            await("stock", "Applied");
            application.awaitWrites();
            application.assertNothingIsLost();
            application.assertNoWriteHasFailed();
        }
        assertThat(holders("stock")).containsExactly("stock-2");
        assertThat(elastic.get("/_cluster/settings").get("transient").toString())
                .doesNotContain("partial_results");
        assertThat(elastic.get("/.shardwright.kept.*/_count?expand_wildcards=all&q=kind:stable")
                        .path("count")
                        .asInt())
                .isEqualTo(1500);
        awaitNoMigration();
    }

    private static List<String> holders(String aliases) {
        return cluster.elastic()
                .get("/_alias/" + aliases)
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    private static FilterWatchListDeletable<Pod, PodList, PodResource> podsOfJob() {
        return namespace.client().pods().inNamespace(namespace.name()).withLabel(Labels.MIGRATION);
    }

    /** Waits until the only Migration has reached this phase, or a later one. */
    private static void awaitPhase(Phase phase) {
        Waiting.until(
                "the Migration",
                LIMIT,
                () -> "none",
                () -> resources.all(Migration.class).size() == 1);
        String name = resources.all(Migration.class).getFirst().getMetadata().getName();
        resources.awaitByWatch(
                Migration.class,
                name,
                copy -> copy.getStatus() != null
                        && copy.getStatus().phase() != null
                        && copy.getStatus().phase().compareTo(phase) >= 0,
                LIMIT);
    }

    private static void awaitNoMigration() {
        Waiting.until(
                "the end of the Migration",
                LIMIT,
                () -> resources.all(Migration.class).toString(),
                () -> resources.all(Migration.class).isEmpty()
                        && resources.all(ElasticUser.class).isEmpty());
    }

    private static ClusterContentStatus change(String name, String indices, String reason) {
        declare(name, indices);
        return await(name, reason);
    }

    private static void declare(String name, String indices) {
        resources.apply("ClusterContent", name, "clusterRef: {name: mixed}\nindices:\n" + indices.indent(2));
    }

    private static ClusterContentStatus await(String name, String reason) {
        Waiting.until("the status of the spec", LIMIT, () -> state(name), () -> {
            ClusterContent content = resources.get(ClusterContent.class, name);
            return content.getStatus() != null
                    && content.getMetadata()
                            .getGeneration()
                            .equals(content.getStatus().observedGeneration());
        });
        resources.await(
                ClusterContent.class, name, "Ready", reason.equals("Applied") ? "True" : "False", reason, LIMIT);
        return resources.get(ClusterContent.class, name).getStatus();
    }

    private static String state(String name) {
        return resources.state(ClusterContent.class, name, "Ready");
    }
}
