package dev.shardwright.e2e.restore;

import static dev.shardwright.e2e.restore.Shop.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RedIndices;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.observe.ShardFiles;
import dev.shardwright.witness.ApplicationClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A dedicated master and one data node. After each fault, the test does what {@code why} prints. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST)
@DisplayName("Missing shards")
class RedIndicesTest {
    private static final String DATA_NODE = "shop-data-0";
    private static final String NO_REPLICA = "{\"settings\": {\"number_of_replicas\": 0}}";

    @Test
    @DisplayName("the printed advice ends blocked evictions, a damaged backing index, and the loss of all data volumes")
    void adviceLeadsBackToGreen(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Shop shop = shop(namespaces.open("red"));
        replicaHasNoNode(shop);
        oldBackingIndexIsDamaged(shop);
        allDataVolumesAreLost(shop);
    }

    private static Shop shop(TestNamespace namespace) {
        Shop shop = new Shop(namespace, S3Server.minio(namespace).bucket("backups"), 2);
        namespace.apply(shop.minio().keys().credentials("keys"));
        shop.resources()
                .apply("SnapshotRepository", "backups", """
                        clusterRef: {name: shop}
                        s3: {bucket: backups, endpoint: "%s", region: us-east-1, pathStyleAccess: true,
                             credentials: {type: Static, secretName: keys}}
                        """.formatted(
                                shop.minio().endpoint()))
                .apply("ClusterContent", "shop", """
                        clusterRef: {name: shop}
                        roles: {shop: {indices: [{names: [orders, events], privileges: [read]}]}}
                        indexTemplates:
                          events: {index_patterns: [events], data_stream: {}, template: {settings: {number_of_replicas: 0}}}
                        """)
                .apply("ElasticUser", "reader", "{clusterRef: {name: shop}, roles: [shop]}");
        namespace.apply(ClusterManifest.load("small")
                .named(Shop.NAME)
                .withoutTrial()
                .putInPool("data", "replicas", "1")
                .put("/restoreFrom", "{repositoryRef: {name: backups}}"));
        shop.awaitServing();
        return shop;
    }

    private static void replicaHasNoNode(Shop shop) {
        Elastic elastic = shop.cluster().elastic();
        elastic.send("PUT", "/orders", NO_REPLICA.replace('0', '1'));
        elastic.index("orders", 100);

        assertThat(whyAfter(shop, "no pod can be evicted"))
                .contains("orders[0]", "shop-data, shop-master", "lower index.number_of_replicas")
                .doesNotContain("nothing blocks");
        elastic.send("PUT", "/orders/_settings", NO_REPLICA);

        var budget = shop.namespace()
                .client()
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(shop.namespace().name())
                .withName("shop-data");
        shop.await("an allowed eviction", () -> budget.get().getStatus().getDisruptionsAllowed() == 1);
    }

    private static void oldBackingIndexIsDamaged(Shop shop) {
        Elastic elastic = shop.cluster().elastic();
        addEvents(elastic, 20);
        shop.take("first");
        String old = elastic.send("POST", "/events/_rollover", null)
                .path("old_index")
                .asText();
        addEvents(elastic, 30);
        ShardFiles files = ShardFiles.of(shop.cluster(), DATA_NODE, old, 0);
        elastic.send("POST", "/" + old + "/_close?wait_for_active_shards=1", null);
        files.corruptTranslog();
        elastic.send("POST", "/" + old + "/_open?wait_for_active_shards=0", null);

        awaitChoice(shop, old);
        String why = whyAfter(shop, "docs/repair-a-shard.md");
        assertThat(why).contains("ShardsNotAllocated", old + "[0] is damaged on " + DATA_NODE);
        restore(shop, why);

        shop.cluster().awaitGreen();
        assertThat(elastic.count("events")).isEqualTo(50);
        shop.await("the end of the choice", () -> choice(shop).isEmpty());
    }

    private static void allDataVolumesAreLost(Shop shop) {
        Cluster cluster = shop.cluster();
        String snapshot = shop.take("second").getStatus().snapshot();
        shop.await(
                "the recovery point",
                () -> snapshot.equals(
                        cluster.status().orElseThrow().recoveryPoint().snapshot()));
        shop.resources().delete(Snapshot.class, "second", SOON);
        cluster.elastic().send("PUT", "/unsaved", NO_REPLICA);
        String claim = "data-" + DATA_NODE;
        String uid = cluster.claimUids().get(claim);
        Command.run(
                "kubectl", "-n", shop.namespace().name(), "delete", "--wait=false", "pvc/" + claim, "pod/" + DATA_NODE);
        cluster.awaitNewClaim(claim, uid, SOON);
        shop.await("the new node", () -> cluster.elastic().nodes().contains(DATA_NODE));

        awaitChoice(shop, "orders");
        String why = whyAfter(shop, "spec.restoreFrom does not act");
        assertThat(cluster.condition("Stalled").orElseThrow().getMessage())
                .contains("new volumes: " + DATA_NODE, snapshot);
        assertThat(why).contains("\n  unsaved").doesNotContain("has no snapshot", "The heap was not checked");
        assertThat(plugin(shop, "snapshots", "backups")).containsPattern(snapshot + " .* SUCCESS .*orders");
        restore(shop, why);

        // The operator searches again each time that an index turns green.
        AtomicReference<String> last = new AtomicReference<>();
        shop.await("advice without the restored indices", () -> {
            last.set(why(shop));
            return last.get().contains("No usable snapshot") && !last.get().contains("kind: Restore");
        });
        String rest = last.get();
        rest.substring(rest.indexOf("No usable snapshot")).lines().skip(1).forEach(index -> cluster.elastic()
                .send("POST", "/_cluster/reroute", """
                        {"commands": [{"allocate_empty_primary": {"index": "%s", "shard": 0, "node": "%s", "accept_data_loss": true}}]}
                        """.formatted(index.strip(), DATA_NODE)));

        cluster.awaitGreen();
        shop.resources().await(ElasticUser.class, "reader", "Ready", "True", "Available", SOON);
        var reader = new ApplicationClient(
                shop.namespace().client(), shop.namespace().name(), "reader");
        addEvents(cluster.elastic(), 1);
        assertThat(reader.send("GET", "/orders/_count", "").path("count").asInt())
                .isEqualTo(100);
        assertThat(reader.send("GET", "/events/_count", "").path("count").asInt())
                .isEqualTo(51);
    }

    private static Optional<RedIndices> choice(Shop shop) {
        return shop.cluster().status().map(ElasticClusterStatus::redIndices);
    }

    private static void awaitChoice(Shop shop, String index) {
        shop.await("a snapshot for " + index, () -> choice(shop).stream()
                .flatMap(choice -> choice.restores().stream())
                .flatMap(source -> source.indices().stream())
                .anyMatch(red -> red.name().equals(index)));
    }

    private static void addEvents(Elastic elastic, int number) {
        for (int i = 1; i <= number; i++) {
            elastic.send("POST", "/events/_doc?refresh=" + (i == number), "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}");
        }
    }

    private static String whyAfter(Shop shop, String cause) {
        Instant start = Instant.now();
        shop.cluster().awaitStalledMessage(cause, Duration.ofMinutes(2));
        Console.print("  the status has the cause after "
                + Duration.between(start, Instant.now()).toSeconds() + " s");
        return why(shop);
    }

    private static String why(Shop shop) {
        return plugin(shop, "why", Shop.NAME);
    }

    private static String plugin(Shop shop, String command, String name) {
        String output = Command.run(
                BuiltPlugin.program().toString(),
                command,
                name,
                "-n",
                shop.namespace().name());
        Console.print(output);
        return output;
    }

    private static void restore(Shop shop, String why) {
        Command.run("sh", "-c", why.substring(why.indexOf("\nkubectl "), why.indexOf("\nEND") + 4));
        for (Restore restore : shop.resources().all(Restore.class)) {
            String name = restore.getMetadata().getName();
            shop.resources().awaitByWatch(Restore.class, name, Restore::hasFinished, SOON);
            var result =
                    shop.resources().condition(Restore.class, name, "Succeeded").orElseThrow();
            Console.print("  " + result.getReason() + ": " + result.getMessage());
            assertThat(result.getStatus()).as(result.getMessage()).isEqualTo("True");
        }
    }
}
