package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.ScriptedOperator.ended;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotDeletion;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kubectl shardwright backup}, with a real kubectl and API server. */
class BackupCommandTest {
    private PluginUser user;
    private ScriptedOperator<Snapshot> operator;
    private volatile String result = ended(true, "Completed", "all shards");

    @BeforeEach
    void clusterRuns(@TempDir Path folder) {
        user = new PluginUser(folder);
        user.withoutSleep();
        user.withStatus("ElasticCluster", "search", PluginUser.CLUSTER_SPEC, "");
        operator = new ScriptedOperator<>(Snapshot.class, user.namespace(), any -> "snapshot: stored-1\n" + result);
    }

    @AfterEach
    void stop() {
        operator.close();
    }

    private void repository(String name, String cluster, String more) {
        user.withStatus(
                "SnapshotRepository",
                name,
                "{clusterRef: {name: %s}, fs: {location: /%s}, %s}".formatted(cluster, name, more),
                "");
    }

    private void schedule(String name, String repository) {
        user.withStatus(
                "SnapshotSchedule",
                name,
                "{schedule: '@daily', template: {spec: {repositoryRef: {name: %s}}}}".formatted(repository),
                "");
    }

    private void editCluster(String spec) {
        user.kubectl("patch", "esc", "search", "--type=merge", "-p", "spec: " + spec);
    }

    private String succeeds(Kubectl run) {
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }

    private String refused(String... arguments) {
        Kubectl run = user.run(arguments);
        assertThat(run.exitCode()).as(run.output()).isOne();
        assertThat(user.kubectl("get", "essnap", "-o", "name")).isEmpty();
        return run.output();
    }

    private List<String> paste(String output) {
        return output.lines()
                .filter(line -> line.startsWith("  kubectl "))
                .map(line -> succeeds(user.paste(line)))
                .toList();
    }

    @Test
    void snapshotHasTheTemplateAndTheNameOfARunButNotItsLabel() {
        repository("backups", "search", "");
        repository("foreign", "other", "");
        schedule("of-other", "foreign");
        user.withStatus("SnapshotSchedule", "nightly", """
                schedule: '@daily'
                template:
                  labels: {team: shop}
                  annotations: {note: "a\\n\\"b\\" %s"}
                  spec: {repositoryRef: {name: backups}, indices: ['*', '-주문-*'], samples: 5, deletionPolicy: Delete}
                """, "");

        String output = succeeds(user.run("backup", "search"));

        Snapshot snapshot = operator.created.getFirst();
        assertThat(SnapshotMetadata.schedule(snapshot.getMetadata().getName() + "-0123abcd"))
                .contains("nightly");
        assertThat(snapshot.getMetadata().getLabels()).isEqualTo(Map.of("team", "shop"));
        assertThat(snapshot.getMetadata().getAnnotations()).isEqualTo(Map.of("note", "a\n\"b\" %s"));
        assertThat(snapshot.getSpec().indices()).containsExactly("*", "-주문-*");
        assertThat(snapshot.getSpec().samples()).isEqualTo(5);
        assertThat(snapshot.getSpec().deletionPolicy()).isNotEqualTo(SnapshotDeletion.Delete);
        assertThat(output).contains("Complete: all shards", "stored-1", "It stays until you delete it");
        assertThat(paste(output)).hasSize(2).last().asString().contains("deleted");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutAScheduleTheWholeClusterIsSaved() {
        repository("backups", "search", "");
        repository("original", "search", "readOnly: true");
        assertThat(succeeds(user.run("backup", "search", "--dry-run"))).contains("kind: Snapshot", "backups");
        assertThat(user.kubectl("get", "essnap", "-o", "name")).isEmpty();

        assertThat(succeeds(user.run("backup", "search"))).contains("saves the whole cluster");
        assertThat(operator.created.getFirst().getSpec().repositoryRef().name()).isEqualTo("backups");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void severalRepositoriesNeedAChoice() {
        repository("backups", "search", "");
        repository("offsite", "search", "");
        assertThat(paste(refused("backup", "search"))).hasSize(2);
        assertThat(operator.created)
                .extracting(snapshot -> snapshot.getSpec().repositoryRef().name())
                .containsExactly("backups", "offsite");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void severalSchedulesNeedAChoiceUnlessTheRecoveryNamesOne() {
        repository("backups", "search", "");
        schedule("hourly", "backups");
        schedule("nightly", "backups");
        assertThat(refused("backup", "search", "--schedule", "daily")).contains("no SnapshotSchedule daily");
        String choice = refused("backup", "search");

        editCluster("{restoreFrom: {repositoryRef: {name: backups}, schedule: nightly}}");
        assertThat(succeeds(user.run("backup", "search", "--dry-run"))).contains("name: nightly-");
        assertThat(paste(choice))
                .map(output -> output.contains("A recovery does not take this snapshot"))
                .containsExactly(true, false);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void clusterThatCannotSaveGetsNoSnapshot() {
        assertThat(refused("backup", "search")).contains("search has no SnapshotRepository", "docs/backups.md");
        repository("original", "search", "readOnly: true");
        assertThat(refused("backup", "search")).contains("is read-only");
        editCluster("{hibernate: true}");
        assertThat(refused("backup", "search")).contains("kubectl shardwright start search -n ");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void bothNamesFindASnapshotAndItsOwnComesFirst() {
        operator.close();
        String spec = "{repositoryRef: {name: backups}}";
        user.withStatus(
                "Snapshot", "release", spec, "snapshot: release-0123abcd\n" + ended(false, "Partial", "of the first"));
        assertThat(user.run("why", "essnap/release-0123abcd").output()).contains("of the first");

        user.withStatus("Snapshot", "release-0123abcd", spec, ended(false, "Partial", "of the second"));
        assertThat(user.run("why", "essnap/release-0123abcd").output()).contains("of the second");
    }

    @Test
    void partialSnapshotIsAFailure() {
        repository("backups", "search", "");
        result = ended(false, "Partial", "lacks a shard");
        Kubectl run = user.run("backup", "search");
        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).contains("has failed: lacks a shard", "kubectl delete essnap search-backup-");
    }
}
