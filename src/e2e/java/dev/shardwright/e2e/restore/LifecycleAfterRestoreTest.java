package dev.shardwright.e2e.restore;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.base.elasticsearch.UrlText;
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
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores beside an ILM that runs. The test writes as an application does, and pastes the commands that are printed. */
@EndToEnd
@Tag("full")
@NeedsModules({"x-pack-ilm", "x-pack-ccr", "x-pack-stack", "data-streams"})
@DisplayName("Lifecycles after a restore")
class LifecycleAfterRestoreTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String LOGS = "logs-shop-prod";
    private static final String EVENTS = "events";

    private TestNamespace namespace;
    private Resources resources;
    private Elastic api;

    @Test
    @DisplayName("new documents roll over and expire, restored ones stay until the printed command")
    void story(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        namespace = namespaces.open("lifecycles-after-restore");
        resources = new Resources(namespace)
                .apply(
                        "SnapshotRepository",
                        "backups",
                        "clusterRef: {name: single}\nfs: {location: " + SharedFolder.PATH + "}");
        ClusterManifest manifest =
                ClusterManifest.load("single").withVersion(AVAILABLE.newest()).withoutOwnIndices();
        api = namespace
                .apply(SharedFolder.in(namespace).mountedBy(manifest))
                .awaitGreen()
                .elastic();
        prepare();
        backUp("first");

        assertAll(
                this::streams,
                this::replacedAfterItsRollover,
                this::replacedInADatedSeries,
                this::interruptedAction,
                this::shrunk);
    }

    private void prepare() {
        api.send("PUT", "/_cluster/settings", """
                {"persistent": {"indices.lifecycle.poll_interval": "1s", "data_streams.lifecycle.poll_interval": "1s"}}""");
        rollover("logs-short", "1d");
        rollover("app", "1d");
        api.send("PUT", "/_component_template/logs@custom", """
                {"template": {"settings": {"index.lifecycle.name": "logs-short", "number_of_replicas": 0}}}""");
        api.send("PUT", "/_index_template/events", """
                {"index_patterns": ["events"], "data_stream": {},
                 "template": {"settings": {"number_of_replicas": 0}, "lifecycle": {"data_retention": "1d"}}}""");
        api.send("PUT", "/_index_template/app", """
                {"index_patterns": ["app-*"], "template": {"settings":
                  {"number_of_replicas": 0, "index.lifecycle.name": "app", "index.lifecycle.rollover_alias": "app"}}}""");
        api.send("PUT", "/app-000001", "{\"aliases\": {\"app\": {\"is_write_index\": true}}}");
        write(LOGS, 5);
        until("the first rollover", () -> members(LOGS).size() == 2);
        write(LOGS, 2);
        write(EVENTS, 3);
        write("app", 2);
        api.send("PUT", "/_index_template/dated", """
                {"index_patterns": ["dated-*"], "template": {"settings": {"number_of_replicas": 0, "lifecycle.name": "app",
                  "lifecycle.rollover_alias": "dated", "lifecycle.parse_origination_date": true}}}""");
        api.send(
                "PUT",
                "/" + UrlText.of("<dated-{now/d}-000001>"),
                "{\"aliases\": {\"dated\": {\"is_write_index\": true}}}");
        write("dated", 2);

        // Three shards cannot become two, so the snapshot finds ILM in the middle of this action.
        api.send("PUT", "/_ilm/policy/moving", """
                {"policy": {"phases": {"warm": {"actions": {"shrink": {"number_of_shards": 2}}}}}}""");
        api.send("PUT", "/moved", """
                {"settings": {"number_of_shards": 3, "number_of_replicas": 0, "index.lifecycle.name": "moving"}}""");
        until("the shrink", () -> step("moved").equals("check-target-shards-count"));
        api.send("PUT", "/day-2", "{\"settings\": {\"number_of_replicas\": 0, \"number_of_shards\": 2}}");
        write("day-2", 7);
    }

    private void streams() {
        api.send("DELETE", "/_data_stream/" + LOGS + "," + EVENTS, null);
        rollover("logs-short", "0s");
        String result = restore(LOGS + " " + EVENTS);
        api.send("PUT", "/_data_stream/events/_lifecycle", "{\"data_retention\": \"1s\"}");

        write(LOGS, 20);
        write(EVENTS, 20);
        api.send("POST", "/events/_rollover", null);
        until("only the new documents expire", () -> api.count(LOGS) == 7 && api.count(EVENTS) == 3);

        paste(result);
        until("the restored documents expire", () -> api.count(LOGS) == 0 && api.count(EVENTS) == 0);
    }

    private void replacedAfterItsRollover() {
        write("app", 3);
        until("the rollover of the alias", () -> step("app-000001").equals("complete"));

        paste(restore("app-000001 --replace --snapshot first"));

        until("ILM passes the rollover", () -> step("app-000001").equals("complete"));
        assertThat(api.count("app")).isEqualTo(2);
    }

    private void replacedInADatedSeries() {
        String first = api.get("/dated/_settings").fieldNames().next();

        restore(first + " --replace --snapshot first");

        write("dated", 5);
        until("the next rollover by ILM", () -> api.get("/dated/_settings").size() == 3);
        assertThat(api.get("/dated/_settings").findValuesAsText("provided_name"))
                .containsExactlyInAnyOrder(first, "<dated-{now/d}-000002>", "<dated-{now/d}-000003>");
        assertThat(api.count(first)).isEqualTo(2);
    }

    private void interruptedAction() {
        api.send("DELETE", "/moved", null);
        api.send("PUT", "/_ilm/policy/moving", """
                {"policy": {"phases": {"warm": {"actions": {"set_priority": {"priority": 7}}}}}}""");
        resources.apply("Restore", "moved", """
                snapshotRef: {name: first}
                indices: [moved]
                lifecyclePolicies: Keep""");
        resources.await(Restore.class, "moved", "Succeeded", "True", "Verified", SOON);

        until(
                "the policy begins again",
                () -> step("moved").equals("complete")
                        && api.get("/moved/_settings").findPath("priority").asInt() == 7);
    }

    private void shrunk() {
        write("day-2", 2);
        api.send("PUT", "/_ilm/policy/shrink", """
                {"policy": {"phases": {"warm": {"actions": {"shrink": {"number_of_shards": 1}}}}}}""");
        api.send("PUT", "/day-2/_settings", "{\"index.lifecycle.name\": \"shrink\"}");
        until(
                "the shrink",
                () -> !api.get("/day-2/_settings").has("day-2") && step("day-2").equals("complete"));
        String shrunk = api.get("/day-2/_settings").fieldNames().next();
        backUp("second");
        api.send("DELETE", "/" + shrunk, null);

        assertThatThrownBy(() -> restore("day-2")).hasMessageContaining("name " + shrunk + " in its place");
        restore("'day-*'");

        assertThat(api.count("day-2")).isEqualTo(9);
    }

    private void rollover(String policy, String deleteAfter) {
        api.send("PUT", "/_ilm/policy/" + policy, """
                {"policy": {"phases": {"hot": {"actions": {"rollover": {"max_docs": 5}}},
                  "delete": {"min_age": "%s", "actions": {"delete": {}}}}}}""".formatted(deleteAfter));
    }

    private void backUp(String name) {
        resources.apply("Snapshot", name, "repositoryRef: {name: backups}");
        resources.await(Snapshot.class, name, "Succeeded", "True", "Completed", SOON);
    }

    private void write(String target, int documents) {
        String line = "{\"create\": {}}\n{\"@timestamp\": \"" + Instant.now() + "\"}\n";
        assertThat(api.send("POST", "/" + target + "/_bulk?refresh", line.repeat(documents))
                        .path("errors")
                        .asBoolean())
                .isFalse();
    }

    private List<String> members(String stream) {
        return api.get("/_data_stream/" + stream).findValuesAsText("index_name");
    }

    private String step(String index) {
        return api.get("/" + index + "/_ilm/explain").findPath("step").asText();
    }

    private void until(String what, Callable<Boolean> done) {
        Waiting.until(
                what,
                Duration.ofMinutes(1),
                () -> api.get("/*,.ds-logs*/_ilm/explain?filter_path=indices.*.step,indices.*.step_info.reason")
                        .toString(),
                done);
    }

    private String restore(String words) {
        return run("kubectl shardwright restore single " + words + " -n " + namespace.name());
    }

    /** The steps that resume the lifecycles end a result. Each command has its own line. */
    private static void paste(String result) {
        result.substring(result.indexOf("To resume the lifecycle"))
                .lines()
                .filter(line -> line.startsWith("  kubectl "))
                .forEach(LifecycleAfterRestoreTest::run);
    }

    private static String run(String command) {
        String output = Command.run(
                "sh",
                "-c",
                command.replace("kubectl shardwright", BuiltPlugin.program().toString()) + " 2>&1");
        Console.print(output);
        return output;
    }
}
