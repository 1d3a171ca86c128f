package dev.shardwright.e2e.migration;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.versions.NeedsModules;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Migrates from a cluster without built-in templates to one with them, while ILM runs in both. */
@EndToEnd
@Tag("full")
@NeedsModules({"x-pack-ilm", "x-pack-stack", "x-pack-ccr", "data-streams"})
@Execution(ExecutionMode.SAME_THREAD)
@DisplayName("Migration with built-in templates and ILM")
class MigratedLifecycleTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Pattern COMMAND = Pattern.compile("kubectl shardwright (.+? -n [a-z0-9-]+)");

    private static Resources resources;
    private static Elastic from;
    private static Elastic to;

    @BeforeAll
    static void startClusters(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("lifecycles");
        resources = new Resources(namespace);
        SharedFolder folder = SharedFolder.in(namespace);
        Cluster source =
                namespace.apply(folder.mountedBy(ClusterManifest.load("single").named("old"))
                        .putInPool("node", "config", "{stack.templates.enabled: false}"));
        Cluster target =
                namespace.apply(folder.mountedBy(ClusterManifest.load("single").named("new")));
        from = source.awaitGreen().elastic();
        to = target.awaitGreen().elastic();
        for (Elastic cluster : List.of(from, to)) {
            cluster.send("PUT", "/_cluster/settings", """
                    {"persistent": {"indices.lifecycle.poll_interval": "1s"}}""");
        }
    }

    @Test
    @DisplayName("migration: after the printed advice, the next day's write is accepted, and ILM rolls over")
    void documents() {
        from.send("PUT", "/_template/daily", """
                {"index_patterns": ["metrics-app-*"], "settings": {"number_of_replicas": 0},
                 "mappings": {"properties": {"host": {"type": "keyword"}}}}""");
        from.index("metrics-app-2027.01.07", 10);
        from.send("PUT", "/_ilm/policy/roll", """
                {"policy": {"phases": {"hot": {"actions": {"rollover": {"max_docs": 20}}}}}}""");
        from.send("PUT", "/_index_template/roll", """
                {"index_patterns": ["logs-app-0*"], "template": {"settings":
                  {"number_of_replicas": 0, "lifecycle.name": "roll", "lifecycle.rollover_alias": "app"}}}""");
        from.send("PUT", "/logs-app-000001", "{\"aliases\": {\"app\": {\"is_write_index\": true}}}");
        from.index("app", 10);
        from.send("POST", "/app/_rollover", null);
        awaitStep(from, "logs-app-000001", "complete");
        // This is the state between a rollover by a client and the next poll of ILM.
        from.send("PUT", "/logs-app-000001/_settings", "{\"index.lifecycle.indexing_complete\": null}");
        from.send("PUT", "/_index_template/events", """
                {"index_patterns": ["events"], "data_stream": {},
                 "template": {"settings": {"number_of_replicas": 0}, "lifecycle": {"data_retention": "7d"}}}""");
        from.send("POST", "/events/_doc", "{\"@timestamp\": \"2027-01-07T00:00:00Z\"}");
        from.send("PUT", "/_data_stream/events/_lifecycle", "{\"data_retention\": \"365d\"}");
        String last = beginSeriesWithAnEarlierDate();
        from.send("PUT", "/archive", "{\"settings\": {\"number_of_replicas\": 0, \"lifecycle.name\": \"idle\"}}");
        from.index("archive", 3);
        from.send("PUT", "/archive/_settings", "{\"index.blocks.read_only\": true}");
        long start = System.currentTimeMillis();

        resources.apply("Migration", "documents", """
                source: {clusterRef: {name: old}}
                target: {clusterRef: {name: new}}
                method: Documents
                indices: ["metrics-app-*", "logs-app-*", events, "dated-*", archive]
                cutover: {move: Proceed}
                """);
        resources.await(Migration.class, "documents", "Stalled", "True", "TargetNotPrepared", SOON);
        String advice = resources.get(Migration.class, "documents").getStatus().waitingFor();
        assertThat(advice).contains("IndexTemplate/metrics", "ordinary writes to the next index are refused");
        COMMAND.matcher(advice)
                .results()
                .forEach(command ->
                        Console.print(Command.run("sh", "-c", BuiltPlugin.program() + " " + command.group(1))));
        resources.await(Migration.class, "documents", "Succeeded", "True", "Switched", SOON);

        to.send("PUT", "/metrics-app-2027.01.08/_doc/1", "{\"host\": \"a\"}");
        assertThat(to.get("/metrics-app-2027.01.08/_mapping").findValuesAsText("type"))
                .containsExactly("keyword");
        to.index("app", 20);
        awaitStep(to, "logs-app-000001", "complete");
        awaitStep(to, "logs-app-000002", "complete");
        awaitStep(to, "logs-app-000003", "check-rollover-ready");
        to.send("PUT", "/app/_doc/next", "{}");
        assertThat(to.count("app")).isEqualTo(31);
        assertThat(to.get("/_data_stream/events/_lifecycle").findValuesAsText("data_retention"))
                .containsExactly("365d");
        assertThat(to.get("/migrated-ds-events*/_settings?expand_wildcards=all")
                        .findValue("origination_date")
                        .asLong())
                .isGreaterThan(start);
        assertThat(to.get("/archive/_settings?flat_settings")
                        .findValue("settings")
                        .toString())
                .contains("\"index.blocks.read_only\":\"true\"", "\"index.lifecycle.name\":\"idle\"")
                .doesNotContain("refresh_interval");

        // The former write index has a date that is older than the retention, and must stay all the same.
        awaitStep(to, last, "complete");
        assertThat(to.count(last)).isEqualTo(5);
        to.send("POST", "/dated/_rollover", null);
        assertThat(to.get("/dated/_settings").findValuesAsText("provided_name"))
                .containsExactlyInAnyOrder(last, "<dated-{now/d-30d}-000002>", "<dated-{now/d-30d}-000003>");
    }

    /** Returns the name of its write index, which ILM deletes as soon as it has rolled over. */
    private static String beginSeriesWithAnEarlierDate() {
        from.send("PUT", "/_ilm/policy/idle", "{\"policy\": {\"phases\": {}}}");
        from.send("PUT", "/_ilm/policy/week", """
                {"policy": {"phases": {"hot": {"actions": {"rollover": {"max_docs": 1000}}},
                                       "delete": {"min_age": "7d", "actions": {"delete": {}}}}}}""");
        from.send("PUT", "/_index_template/dated", """
                {"index_patterns": ["dated-*"], "template": {"settings":
                  {"number_of_replicas": 0, "lifecycle.name": "week", "lifecycle.rollover_alias": "dated"}}}""");
        String index = from.send("PUT", "/" + UrlText.of("<dated-{now/d-30d}-000001>"), """
                        {"aliases": {"dated": {"is_write_index": true}},
                         "settings": {"lifecycle.parse_origination_date": true}}""")
                .path("index")
                .asText();
        from.index("dated", 5);
        awaitStep(from, index, "check-rollover-ready");
        return index;
    }

    @Test
    @DisplayName("migration: a data stream keeps its failure store, its options and its own mappings")
    void failureStore() {
        assumeTrue(
                ElasticVersion.parse(AVAILABLE.newest()).orElseThrow().atLeast(9, 2),
                "a data stream has its own mappings from 9.2");
        from.send("PUT", "/_index_template/audit", """
                {"index_patterns": ["audit"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}""");
        from.send("POST", "/audit/_doc", "{\"@timestamp\": \"2027-01-07T00:00:00Z\"}");
        from.send("PUT", "/_data_stream/audit/_options", """
                {"failure_store": {"enabled": true, "lifecycle": {"data_retention": "90d"}}}""");
        from.send("PUT", "/_data_stream/audit/_mappings", "{\"properties\": {\"sku\": {\"type\": \"keyword\"}}}");
        String failure = "{\"@timestamp\": \"no date\"}";
        from.send("POST", "/audit/_doc", failure);

        resources.apply("Migration", "failures", """
                source: {clusterRef: {name: old}}
                target: {clusterRef: {name: new}}
                method: Documents
                indices: [audit]
                cutover: {move: Proceed}
                """);
        resources.await(Migration.class, "failures", "Succeeded", "True", "Switched", SOON);

        to.send("POST", "/audit/_doc?refresh", failure);
        to.send("POST", "/audit/_doc?refresh", "{\"@timestamp\": \"2027-01-08T00:00:00Z\", \"sku\": \"A-1\"}");
        assertThat(to.count("audit")).isEqualTo(2);
        assertThat(to.count("audit::failures")).isEqualTo(2);
        assertThat(to.get("/audit/_mapping/field/sku").findValuesAsText("type")).containsExactly("keyword");
        assertThat(to.get("/_data_stream/audit/_options").findValuesAsText("data_retention"))
                .containsExactly("90d");
    }

    @Test
    @DisplayName("migration: shrinks before, during and after the copy end on the target, and on the source")
    void snapshots() {
        from.send("PUT", "/_ilm/policy/shrink", """
                {"policy": {"phases": {"warm": {"min_age": "1d", "actions": {"shrink": {"number_of_shards": 1}}}}}}""");
        // With the filter, ILM finds no node for the shrink of day-2 and day-3.
        for (String index : List.of("day-1", "day-2", "day-3")) {
            from.send("PUT", "/" + index, """
                    {"settings": {"number_of_shards": 2, "number_of_replicas": 0, "lifecycle.name": "shrink"}}""");
            from.index(index, 10);
        }
        from.send("PUT", "/day-2,day-3/_settings", "{\"index.routing.allocation.require.box\": \"none\"}");
        String spec = """
                source: {clusterRef: {name: old}}
                target: {clusterRef: {name: new}}
                repository: {fs: {location: %s/move}}
                indices: ["day-*"]
                ignoreIndexSettings: [index.routing.allocation.require.box]
                cutover: {move: %s}
                """;
        resources.apply("Migration", "snapshots", spec.formatted(SharedFolder.PATH, "Wait"));
        resources.await(Migration.class, "snapshots", "Succeeded", "Unknown", "Waiting", SOON);

        makeOld(from, "day-1");
        awaitShrunk(from, "day-1");
        makeOld(from, "day-2");
        awaitStep(from, "day-2", "set-single-node-allocation");
        resources.apply("Migration", "snapshots", spec.formatted(SharedFolder.PATH, "Proceed"));
        resources.await(Migration.class, "snapshots", "Succeeded", "True", "Switched", SOON);
        awaitShrunk(to, "day-1");
        awaitShrunk(to, "day-2");
        assertThat(to.count("day-*")).isEqualTo(30);

        makeOld(from, "day-3");
        awaitStep(from, "day-3", "set-single-node-allocation");
        resources.apply("Migration", "snapshots", spec.formatted(SharedFolder.PATH, "RollBack"));
        Waiting.until(
                "the end of the roll-back",
                SOON,
                () -> resources.state(Migration.class, "snapshots", "Succeeded"),
                () -> resources.get(Migration.class, "snapshots").getStatus().switchedAt() == null);
        from.send("PUT", "/day-2,day-3/_settings", "{\"index.routing.allocation.require.box\": null}");
        awaitShrunk(from, "day-3");
    }

    private static void makeOld(Elastic cluster, String index) {
        cluster.send("PUT", "/" + index + "/_settings", "{\"index.lifecycle.origination_date\": 1000}");
    }

    private static void awaitShrunk(Elastic cluster, String index) {
        String explain = "/" + index + "/_ilm/explain";
        Waiting.until(
                "the shrink of " + index,
                SOON,
                () -> cluster.get(explain).toString(),
                () -> cluster.get(explain).findValuesAsText("index").stream()
                        .anyMatch(name -> name.startsWith("shrink-")));
        awaitStep(cluster, index, "complete");
        assertThat(cluster.count(index)).isEqualTo(10);
    }

    /** A step that fails again and again counts too. */
    private static void awaitStep(Elastic cluster, String index, String step) {
        String explain = "/" + index + "*/_ilm/explain?filter_path=*.*.step,*.*.failed_step,*.*.step_info.reason";
        Waiting.until(
                index + " at the step " + step, SOON, () -> cluster.get(explain).toString(), () -> cluster.get(explain)
                        .toString()
                        .contains('"' + step + '"'));
    }
}
