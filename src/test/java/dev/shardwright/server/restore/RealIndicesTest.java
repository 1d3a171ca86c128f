package dev.shardwright.server.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.ScheduledRun;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Indices as in production: with rollover aliases, allocation filters and blocks, and system indices. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Real indices")
// The tests that move the clock of the operator are the last.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealIndicesTest {

    private static Site site;
    private static ServerClient api;

    @BeforeAll
    static void cluster(Site given) {
        site = given;
        site.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: es}\nfs: {location: " + site.folder("backups") + "}");
        site.addIndicesInUse();
        api = site.elastic();
        site.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified");
    }

    @Test
    @DisplayName(
            "the former write index of a rollover alias is restored without the alias, unless the spec asks for it")
    void rolloverAlias() {
        api.send("PUT", "/app-000001", """
                {"settings": {"number_of_replicas": 0}, "aliases": {"app": {"is_write_index": true}}}""");
        api.send("POST", "/app/_doc?refresh=true", "{\"a\":1}");
        site.apply("Snapshot", "app", "repositoryRef: {name: backups}\nindices: [app-000001]\n");
        site.await(Snapshot.class, "app", "Succeeded", "True", "Completed");
        api.send("POST", "/app/_rollover", null);
        api.send("DELETE", "/app-000001", null);

        site.apply("Restore", "app", "snapshotRef: {name: app}\nincludeAliases: true\n");
        assertThat(awaitResult("app", "False", "AliasConflict"))
                .startsWith("these aliases would have two write indices: app (app-000001 and app-000002).")
                .contains("Set spec.includeAliases to false");

        String name = site.get(Snapshot.class, "app").getStatus().snapshot();
        site.apply("Restore", "app-foreign", """
                repositoryRef: {name: backups}
                snapshot: %s
                verification: None
                includeAliases: true
                """.formatted(name));
        assertThat(awaitResult("app-foreign", "False", "Refused"))
                .contains("alias [app] has more than one write index")
                .endsWith("Set spec.includeAliases to false");

        site.apply("Restore", "app-copy", """
                snapshotRef: {name: app}
                rename: {pattern: (.+), replacement: copy-$1}
                """);
        awaitResult("app-copy", "True", "Verified");
        site.apply("Restore", "app-alone", "snapshotRef: {name: app}\n");
        assertThat(awaitResult("app-alone", "True", "Verified")).contains("app of app-000001");
        api.send("DELETE", "/app-000001", null);
        site.apply("Restore", "app-unknown", "repositoryRef: {name: backups}\nverification: None\nsnapshot: " + name);
        assertThat(awaitResult("app-unknown", "True", "NotVerified")).contains("PUT /app-000001/_alias/<alias>");
        assertThat(api.get("/app-*/_alias/app").fieldNames()).toIterable().containsExactly("app-000002");
    }

    @Test
    @DisplayName("an index stays out of an alias that has moved on, also without a Snapshot resource")
    void aliasHasMoved() {
        api.send("PUT", "/items-1", """
                {"settings": {"number_of_replicas": 0}, "aliases": {"items": {}, "first-items": {"filter": {"term": {"n": 1}}}}}""");
        api.index("items-1", 5);
        api.send("PUT", "/items-1/_block/read_only", null);
        api.send("PUT", "/_snapshot/%s/by-hand?wait_for_completion=true".formatted(repository()), """
                {"indices": "items-1", "include_global_state": false}""");
        api.send("PUT", "/items-1/_settings", "{\"index.blocks.read_only\": null}");
        api.send("DELETE", "/items-1", null);
        api.send("PUT", "/items-2", "{\"settings\": {\"number_of_replicas\": 0}, \"aliases\": {\"items\": {}}}");
        api.index("items-2", 5);

        site.apply("Restore", "items", "repositoryRef: {name: backups}\nsnapshot: by-hand\nverification: None\n");
        String result = awaitResult("items", "True", "NotVerified");

        api.send("POST", "/items/_doc?refresh=true", "{}");
        assertThat(api.count("items")).isEqualTo(6);
        assertThat(api.get("/items-1/_alias").at("/items-1/aliases")).isEmpty();
        assertThat(api.get("/items-1/_settings").findValuesAsText("read_only")).containsExactly("true");
        api.send("PUT", "/items-1/_settings", "{\"index.blocks.read_only\": null}");
        api.send("PUT", result.replaceAll("(?s).* PUT (\\S+)<alias>.*", "$1first-items"), null);
        assertThat(api.count("first-items")).isEqualTo(5);
    }

    @Test
    @DisplayName("indices with blocks are overwritten, and keep them")
    void blockedIndicesAreOverwritten() {
        List<String> blocks = List.of("read_only", "metadata", "read", "write", "read_only_allow_delete");
        for (String block : blocks) {
            api.send("PUT", "/held-" + block, "{\"settings\": {\"number_of_replicas\": 0}}");
            api.index("held-" + block, 3);
        }
        api.send("PUT", "/held-read_only/_block/read_only", null);
        site.apply("Snapshot", "held", "repositoryRef: {name: backups}\nindices: [held-*]\n");
        site.await(Snapshot.class, "held", "Succeeded", "True", "Completed");
        blocks.forEach(
                block -> api.send("PUT", "/held-" + block + "/_settings", "{\"index.blocks." + block + "\": true}"));

        site.apply("Restore", "held", """
                snapshotRef: {name: held}
                conflict: Overwrite
                includeAliases: false
                lifecyclePolicies: Keep
                """);

        // The result is checked by counting, which needs the indices without their blocks.
        site.until(
                "the end of the Restore", () -> site.get(Restore.class, "held").hasFinished());
        for (String block : blocks.subList(0, 3)) {
            String index = "held-" + block;
            assertThat(api.get("/_cluster/state/metadata/" + index)
                            .findValue("blocks")
                            .path(block)
                            .asText())
                    .as(index)
                    .isEqualTo("true");
            api.send("PUT", "/" + index + "/_settings", "{\"index.blocks." + block + "\": null}");
        }
        assertThat(awaitResult("held", "True", "Verified")).startsWith("15 documents in 5 indices");
    }

    @Test
    @DisplayName("a pattern with a dot includes system indices as feature states; closed and"
            + " blocked indices do not fail the snapshot")
    void systemClosedAndBlockedIndices() {
        api.index("web", 10);
        api.send("POST", "/web/_forcemerge?wait_for_completion=false", null);
        site.until("the system index .tasks", () -> api.get(
                        "/_cluster/state/metadata/.tasks?expand_wildcards=all&ignore_unavailable=true"
                                + "&filter_path=metadata.indices.*.system")
                .toString()
                .contains("true"));
        api.index("web-closed", 10);
        api.send("POST", "/web-closed/_close", null);
        api.index("web-blocked", 10);
        api.send("PUT", "/web-blocked/_block/read", null);

        site.apply("Snapshot", "web", "repositoryRef: {name: backups}\nindices: [web*, \".*\"]\n");
        assertThat(site.await(Snapshot.class, "web", "Succeeded", "True", "Completed")
                        .getMessage())
                .contains("web-closed (it is closed)", "web-blocked (cluster_block_exception", "policies", "tasks");
        JsonNode taken = api.get("/_snapshot/backups/"
                        + site.get(Snapshot.class, "web").getStatus().snapshot())
                .path("snapshots")
                .path(0);
        assertThat(taken.path("include_global_state").asBoolean()).isTrue();
        assertThat(taken.path("feature_states").findValuesAsText("feature_name"))
                .contains("tasks");
        api.send("DELETE", "/web,web-closed,web-blocked", null);
    }

    @Test
    @DisplayName("an allocation filter that matches no node is reported before anything changes")
    @Order(Order.DEFAULT + 2)
    void allocationFilter() {
        api.index("geo", 10);
        // A started shard stays on its node if no other one matches.
        api.send("PUT", "/geo/_settings", """
                {"index.number_of_replicas": 0, "index.routing.allocation.require.temp": "hot"}""");
        site.apply("Snapshot", "geo", "repositoryRef: {name: backups}\nindices: [geo]\n");
        site.await(Snapshot.class, "geo", "Succeeded", "True", "Completed");
        api.send("DELETE", "/geo", null);

        String restore = "snapshotRef: {name: geo}\n";
        site.apply("Restore", "geo", restore);
        site.until("the end of its two minutes of waiting for a matching node", () -> {
            if (site.isIdle()) {
                site.skip(Duration.ofSeconds(30));
            }
            return site.get(Restore.class, "geo").hasFinished();
        });
        assertThat(awaitResult("geo", "False", "NoMatchingNode"))
                .startsWith(
                        "no node of the cluster may hold geo, because of index.routing.allocation.require.temp: hot.")
                .contains("spec.ignoreIndexSettings: [index.routing.allocation.require.temp]");
        assertThat(api.refusal("GET", "/geo", null)).contains("index_not_found_exception");

        site.apply(
                "Restore", "geo-anywhere", restore + "ignoreIndexSettings: [index.routing.allocation.require.temp]\n");
        awaitResult("geo-anywhere", "True", "Verified");
        assertThat(api.count("geo")).isEqualTo(10);
    }

    @Test
    @DisplayName("no search finds the copies of a drill, also not those of a data stream")
    @Order(Order.DEFAULT + 1)
    void drillIsHidden() {
        api.send("PUT", "/_index_template/drilled", """
                {"index_patterns": ["drilled-events"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}""");
        api.send("POST", "/drilled-events/_doc?refresh=true", "{\"@timestamp\": \"2026-01-01\"}");
        api.send("PUT", "/drilled-orders", "{\"settings\": {\"number_of_replicas\": 0}}");
        api.index("drilled-orders", 20);
        site.apply("SnapshotSchedule", "drilled", """
                schedule: "* * * * *"
                template: {spec: {repositoryRef: {name: backups}, indices: [drilled-*]}}
                drill: {schedule: "* * * * *", scratchIndices: {}}
                """);
        Supplier<Optional<ScheduledRun>> proof = () -> Optional.ofNullable(
                        site.get(SnapshotSchedule.class, "drilled").getStatus())
                .map(SnapshotScheduleStatus::lastProof);

        site.skip(Duration.ofMinutes(1));
        site.await(SnapshotSchedule.class, "drilled", "Protected", "True", "LastRunSucceeded");
        site.skip(Duration.ofMinutes(1));

        site.until("a drill", () -> {
            JsonNode found = api.get("/*drilled*/_count");
            assertThat(found.path("count").asInt()).isEqualTo(21);
            assertThat(found.at("/_shards/total").asInt()).isEqualTo(2);
            return proof.get().isPresent();
        });

        assertThat(proof.get().orElseThrow().message()).contains("21 documents in 2 indices");
        assertThat(api.get("/_cat/indices/.shardwright.*?expand_wildcards=all&format=json"))
                .isEmpty();
        site.delete(SnapshotSchedule.class, "drilled");
    }

    private static String repository() {
        return api.get("/_snapshot").fieldNames().next();
    }

    private static String awaitResult(String restore, String status, String reason) {
        return site.await(Restore.class, restore, "Succeeded", status, reason).getMessage();
    }
}
