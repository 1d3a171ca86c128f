package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user saves and restores indices with the kubectl plugin alone, and pastes the commands that it prints. */
@EndToEnd
@Tag("full")
@DisplayName("The commands backup and restore")
class BackupAndRestoreCommandsTest {
    private static final String ODD = "주문+(a).$1%s'x";

    private MinioBackups backups;
    private Elastic elastic;
    private Snapshot full;

    @Test
    @DisplayName("one command brings an index back, and each refusal prints one that works")
    void indicesComeBack(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        backups = MinioBackups.in(namespaces.open("commands"));
        elastic = backups.cluster().keptOpen();
        backups.schedule("retention: {maxCount: 1}");
        backups.namespace()
                .apply(MinioBackups.manifest()
                        .put("/restoreFrom", "{repositoryRef: {name: backups}, schedule: often}"));
        fill();
        full = backup();

        assertAll(
                this::deletedIndex,
                this::oddName,
                this::dataStream,
                this::closedAndBlockedIndices,
                this::indexThatWasCreatedAgain,
                this::mistakes,
                this::bothNames,
                this::redIndex);
        Waiting.until(
                "that only Restores with a result remain",
                SOON,
                () -> "",
                () -> backups.resources().all(Restore.class).stream()
                        .allMatch(restore ->
                                restore.hasFinished() && restore.getStatus().verification() != null));
        elastic.close();
    }

    private void fill() {
        backups.index("orders", 2000);
        backups.index("closed", 20);
        backups.index("blocked", 30);
        backups.index(encoded(ODD), 7);
        elastic.send("PUT", "/blocked/_settings", "{\"index.blocks.write\": true}");
        elastic.send("PUT", "/_index_template/events", """
                {"index_patterns": ["events"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}""");
        elastic.send("POST", "/events/_doc?refresh", "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}");
    }

    /** The recovery takes only runs of the schedule, and must count this snapshot as one. */
    private Snapshot backup() {
        String output = succeeds("backup single");
        Snapshot taken = backups.resources().all(Snapshot.class).stream()
                .filter(snapshot -> output.contains(snapshot.getStatus().snapshot()))
                .findFirst()
                .orElseThrow();
        Waiting.until("the recovery point", SOON, () -> point().toString(), () -> point().filter(
                        point -> taken.getStatus().snapshot().equals(point.snapshot()))
                .isPresent());
        return taken;
    }

    private void deletedIndex() {
        elastic.send("DELETE", "/orders", null);
        assertThat(succeeds("restore single orders")).containsPattern(" 2000 +<- chosen");
        assertThat(elastic.count("orders")).isEqualTo(2000);
    }

    private void oddName() {
        succeeds("restore single \"" + ODD.replace("$", "\\$") + "\" --to '$0-100%-é'");
        assertThat(elastic.count(encoded("$0-100%-é"))).isEqualTo(7);
        pasteAll(refused("restore single '주문*'"), 2);
        assertThat(elastic.count(encoded("restored-" + ODD))).isEqualTo(7);
    }

    private void dataStream() {
        pasteAll(refused("restore single events"), 1);
        assertThat(elastic.get("/_data_stream/restored-*-events").path("data_streams"))
                .hasSize(1);
        elastic.send("DELETE", "/_data_stream/events", null);
        succeeds("restore single events");
        assertThat(elastic.count("events,restored-*-events")).isEqualTo(2);
    }

    private void closedAndBlockedIndices() {
        elastic.send("POST", "/closed/_close", null);
        pasteAll(refused("restore single closed"), 3);
        assertThat(elastic.count("closed,restored-closed")).isEqualTo(40);
        pasteAll(refused("restore single blocked"), 2);
        assertThat(elastic.count("restored-blocked")).isEqualTo(30);
    }

    private void indexThatWasCreatedAgain() {
        elastic.send("DELETE", "/orders", null);
        backups.index("orders", 1);
        backup();

        String choice = refused("restore single orders --to look");
        assertThat(choice).containsPattern(" 1 +<- chosen").containsPattern(" 2000 +<- much more data");
        paste(commands(choice).getFirst());
        assertThat(elastic.count("look")).isEqualTo(2000);

        succeeds("restore single orders --to earlier --before "
                + full.getStatus().finishedAt());
        assertThat(elastic.count("earlier")).isEqualTo(2000);

        assertThat(commands(refused("restore single orders")))
                .hasSize(2)
                .first()
                .asString()
                .contains("--replace")
                .as("it asks which snapshot to take")
                .doesNotContain("--snapshot");
        Waiting.until(
                "the advice of the recovery point",
                Duration.ofMinutes(1),
                () -> point().toString(),
                () -> point().filter(point -> point.fuller() != null).isPresent());
        String advice = point().orElseThrow().message();
        String result =
                paste(advice.replaceFirst(".*(kubectl shardwright restore single orders .* -n [a-z0-9-]+).*", "$1"));
        assertThat(elastic.count("orders")).isEqualTo(2000);
        assertThat(commands(result)).hasSize(2);
        // The first one merges the documents with the module reindex, which only the official images have.
        paste(commands(result).getLast());
    }

    private void mistakes() {
        assertThat(refused("restore single orders --dry-run")).contains("kind: Restore", "would refuse", "--replace");
        assertThat(succeeds("restore single orders --to unused --dry-run"))
                .contains("kind: Restore", "is possible now");
        assertThat(
                        refused(
                                "es single POST '/_bulk?filter_path=items.*.error' '{\"delete\": {\"_index\": \"none\", \"_id\": \"1\"}}'"))
                .contains("index_not_found_exception");
        assertThat(refused("restore single order"))
                .contains("does not contain order", "kubectl shardwright snapshots esrepo/")
                .doesNotContain("This Restore");
        assertThat(refused("restore single orders --before 7d")).contains("that fits is " + stored());
    }

    private void bothNames() {
        String resource = full.getMetadata().getName();
        assertThat(succeeds("snapshots single --index orders")).containsPattern(stored() + " +" + resource + " ");
        succeeds("restore single orders --to by-resource --snapshot " + resource);
        assertThat(elastic.count("by-resource")).isEqualTo(2000);
        assertThat(backups.restore(
                        "by-stored-name",
                        "snapshotRef: {name: " + stored()
                                + "}, indices: [orders], rename: {pattern: .+, replacement: by-name}"))
                .contains("Verified: 2000 documents");
    }

    private void redIndex() {
        elastic.send("DELETE", "/" + MinioBackups.OLD, null);
        elastic.send("PUT", "/" + MinioBackups.OLD + "?wait_for_active_shards=0", """
                {"settings": {"number_of_replicas": 0, "index.routing.allocation.require._name": "none"}}""");
        backups.await(
                "the red health",
                () -> backups.cluster().status().orElseThrow().health().equals("red"));
        String refusal = refused("restore single " + MinioBackups.OLD + " --replace");
        assertThat(refusal).contains("kubectl shardwright why single");
        pasteAll(refusal, 1);
        assertThat(elastic.count("restored-" + MinioBackups.OLD)).isEqualTo(100);
        elastic.send("DELETE", "/" + MinioBackups.OLD, null);
    }

    private String stored() {
        return full.getStatus().snapshot();
    }

    private Optional<RecoveryPoint> point() {
        return backups.cluster().status().map(ElasticClusterStatus::recoveryPoint);
    }

    private static String encoded(String index) {
        return URLEncoder.encode(index, StandardCharsets.UTF_8);
    }

    private static List<String> commands(String output) {
        return output.lines()
                .filter(line -> line.startsWith("  kubectl shardwright "))
                .toList();
    }

    private void pasteAll(String refusal, int atLeast) {
        assertThat(commands(refusal))
                .as(refusal)
                .hasSizeGreaterThanOrEqualTo(atLeast)
                .allSatisfy(this::paste);
    }

    private String succeeds(String arguments) {
        return paste(withNamespace(arguments));
    }

    private String refused(String arguments) {
        return shell(withNamespace(arguments), 1);
    }

    private String paste(String command) {
        return shell(command, 0);
    }

    private String withNamespace(String arguments) {
        return "kubectl shardwright " + arguments + " -n " + backups.namespace().name();
    }

    /** The command is written as bytes, because the arguments of a process depend on the locale of the JVM. */
    private static String shell(String command, int exitCode) {
        String bytes = HexFormat.of().withPrefix("\\x").formatHex(command.getBytes(StandardCharsets.UTF_8));
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", "eval $'" + bytes + "'");
        shell.environment()
                .merge("PATH", BuiltPlugin.program().getParent().toString(), (rest, own) -> own + ":" + rest);
        Kubectl result = Kubectl.run(shell);
        System.out.println("$ " + command + "\n" + result.output());
        assertThat(result.exitCode()).as(command + "\n" + result.output()).isEqualTo(exitCode);
        return result.output();
    }
}
