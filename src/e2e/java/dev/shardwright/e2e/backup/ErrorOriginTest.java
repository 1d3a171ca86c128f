package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.OLD;
import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Exec;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.S3Keys;
import dev.shardwright.e2e.harness.observe.ShardFiles;
import dev.shardwright.server.HeldRestores;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
@DisplayName("Origin of errors")
class ErrorOriginTest {
    private static final String NODE = "single-node-0";
    private static final String LATEST = "repositoryRef: {name: backups}, snapshot: _latest, ";
    private static final String WORDS = "/usr/share/elasticsearch/config/words.txt";

    private MinioBackups backups;
    private Resources resources;

    @Test
    @DisplayName(
            "a corrupt file on a node, a missing word list and refused keys are named, and only a lost file raises a doubt")
    void onlyTheRepositoryRaisesADoubt(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        backups = MinioBackups.in(namespaces.open("origin"));
        resources = backups.resources();

        corruptFileOnTheNode();
        missingFileOfAnAnalyzer();
        refusedCredentials();
        drillReadsAgain();
        backups.cluster().awaitGreen();
        assertThat(repository().doubt()).isNull();

        backups.loseDataFiles();
        startCopy("lost");
        assertThat(failure("lost")).startsWith("a file of the repository");
        assertThat(repository().doubt().indices()).containsExactly(OLD);
    }

    private void corruptFileOnTheNode() {
        backups.snapshot("first", "");
        backups.elastic().index(OLD, 2_000, number -> "{\"id\": \"" + UUID.randomUUID() + "\"}");
        backups.elastic().send("POST", "/" + OLD + "/_flush", null);
        ShardFiles.of(backups.cluster(), NODE, OLD, 0).corruptSegment();

        resources.apply("Snapshot", "second", "repositoryRef: {name: backups}");
        String message = resources
                .await(Snapshot.class, "second", "Succeeded", "False", "Partial", SOON)
                .getMessage();
        Console.print("  " + message);
        assertThat(message).startsWith("a node has a fault").contains("shard 0 of " + OLD + " on node " + NODE);
        assertThat(repository().doubt()).isNull();

        assertThat(backups.restore("over", "snapshotRef: {name: first}, conflict: Overwrite, indices: [" + OLD + "]"))
                .contains("Verified: 100 documents");
        backups.cluster().awaitGreen();
        backups.snapshot("third", "");
    }

    private void missingFileOfAnAnalyzer() {
        onNode("echo the > " + WORDS);
        backups.elastic().send("PUT", "/no_such_file", """
                {"settings": {"number_of_replicas": 0,
                  "analysis": {"analyzer": {"own": {"type": "standard", "stopwords_path": "words.txt"}}}}}""");
        backups.elastic().index("no_such_file", 10);
        backups.snapshot("words", "");
        backups.elastic().send("DELETE", "/no_such_file", null);
        onNode("rm " + WORDS);

        backups.restore("no-words", LATEST + "indices: [no_such_file]");
        assertThat(failure("no-words"))
                .startsWith("the node cannot use the settings")
                .contains("words.txt");
        assertThat(repository().failedRead()).isNull();

        onNode("echo the > " + WORDS);
        assertThat(backups.restore("words", LATEST + "conflict: Overwrite, indices: [no_such_file]"))
                .contains("Verified: 10 documents");
    }

    private void refusedCredentials() {
        S3Keys keys = backups.minio().keys();
        HeldRestores held = HeldRestores.in(backups.elastic());
        startCopy("refused");
        backups.await("the start of the restore", () -> backups.indices().contains("refused"));
        backups.minio().rotate();
        held.release();
        assertThat(failure("refused")).startsWith("the storage refused the credentials");
        assertThat(repository().failedRead().indices()).containsExactly(OLD);

        backups.elastic().send("DELETE", "/refused", null);
        backups.minio().useKeys(keys);
        backups.awaitVerified();
    }

    private void drillReadsAgain() {
        backups.schedule("retention: {maxCount: 1}");
        assertThat(backups.awaitProtected("False", "ReadFailed")).contains("403", OLD);
        backups.run();
        backups.run();
        // The status counts a run before retention acts, so only a third run shows that the first one has stayed.
        backups.run();
        assertThat(backups.schedule().kept()).as("runs in spite of maxCount").isEqualTo(3);

        backups.schedule("retention: {maxCount: 1}, drill: {schedule: '0 0 1 7 *', scratchIndices: {}}");
        backups.await(
                "a drill, and retention",
                () -> backups.schedule().lastProof() != null
                        && backups.schedule().kept() == 1);
        backups.awaitProtected("True", "LastRunSucceeded");
        assertThat(repository().failedRead()).isNull();
    }

    private void startCopy(String name) {
        resources.apply(
                "Restore",
                name,
                "{%sindices: [%s], rename: {pattern: '.+', replacement: %s}}".formatted(LATEST, OLD, name));
    }

    private String failure(String restore) {
        String message = resources
                .await(Restore.class, restore, "Succeeded", "False", "RestoreFailed", SOON)
                .getMessage();
        Console.print("  " + message);
        return message;
    }

    private SnapshotRepositoryStatus repository() {
        return resources.get(SnapshotRepository.class, "backups").getStatus();
    }

    private void onNode(String script) {
        Exec.shell(backups.namespace().client(), backups.namespace().name(), NODE, "elasticsearch", script);
    }
}
