package dev.shardwright.cli.preview;

import static dev.shardwright.cli.preview.PreviewFiles.cluster;
import static dev.shardwright.cli.preview.PreviewFiles.compare;
import static dev.shardwright.cli.preview.PreviewFiles.resource;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpdateNotesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "'', false, no node is upgraded before a Snapshot of the whole cluster",
        "'', true, no Snapshot is taken first: no writable SnapshotRepository",
        "snapshotBeforeUpgrade: true, false, no node is upgraded before a Snapshot",
        "snapshotBeforeUpgrade: true, true, the upgrade waits",
        "snapshotBeforeUpgrade: false, false, no Snapshot is taken first: spec.update.snapshotBeforeUpgrade is false"
    })
    void saysWhetherAnUpgradeHasASnapshot(String update, boolean readOnly, String expected) {
        String old = cluster("update: {" + update + "}")
                + schedule("")
                + resource(
                        "SnapshotRepository",
                        "r",
                        "clusterRef: {name: search}, gcs: {bucket: abc}, readOnly: " + readOnly);
        assertThat(output(old, "9.5.3", "9.5.4"))
                .contains(expected, "8 of 8 nodes restart", "#go-back-to-the-earlier-version");
        assertThat(output(old, "heap: 4Gi", "heap: 8Gi")).doesNotContain(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "snapshotBeforeUpgrade: true"})
    void repositoryThatComesWithTheUpgradeMayNeverGetReady(String update) {
        String old = cluster("update: {" + update + "}") + schedule("");
        String repository = resource("SnapshotRepository", "r", "clusterRef: {name: search}, gcs: {bucket: abc}");
        String readOnly = repository.replace("gcs:", "readOnly: true, gcs:").replace("{name: r}", "{name: old}");
        for (String before : List.of(old, old + readOnly)) {
            assertThat(compare(folder, before, before.replace("9.5.3", "9.5.4") + repository)
                            .output()
                            .replaceAll("\\s+", " "))
                    .contains("the upgrade stalls", "Apply the repository in an earlier change")
                    .doesNotContain("is taken first");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                      | indices: [catalog]        | what SnapshotSchedule nightly saves
            ''                                      | 'indices: ["*", -logs-*]' | what SnapshotSchedule nightly saves
            ''                                      | includeGlobalState: false | what SnapshotSchedule nightly saves
            restoreFrom: {repositoryRef: {name: r}} | indices: [catalog]        | the whole cluster
            """)
    void saysWhatTheSnapshotSaves(String field, String selection, String expected) {
        String old = (field.isEmpty() ? cluster() : cluster(field))
                + schedule(selection)
                + resource("SnapshotRepository", "r", "clusterRef: {name: search}, gcs: {bucket: abc}");
        assertThat(output(old, "9.5.3", "9.5.4")).contains("before a Snapshot of " + expected);
    }

    @Test
    void saysThatAnUpgradeWaitsIfNothingNamesTheRepository() {
        String old = cluster() + resource("SnapshotRepository", "r", "clusterRef: {name: search}, gcs: {bucket: abc}");
        assertThat(output(old, "9.5.3", "9.5.4"))
                .contains("the upgrade waits", "spec.restoreFrom: {repositoryRef: {name: r}}");
    }

    @Test
    void theRefusalOfADowngradeLeadsToTheWayBack() {
        assertThat(output(cluster(), "9.5.3", "9.5.2")).contains("upgrade-elasticsearch.md");
    }

    @Test
    void addsUpTheWaitsBetweenRestarts() {
        String old = cluster("update: {minReadySeconds: 300}");
        assertThat(output(old, "heap: 4Gi", "heap: 8Gi")).contains("adds up to 20 min");
        assertThat(output(old, "9.5.3", "9.5.4")).contains("adds up to 35 min");
        assertThat(output(old, "replicas: 5", "replicas: 7")).doesNotContain("minReadySeconds");
    }

    private static String schedule(String selection) {
        return resource(
                "SnapshotSchedule",
                "nightly",
                "schedule: '@daily', template: {spec: {repositoryRef: {name: r}, " + selection + "}}");
    }

    private String output(String old, String from, String to) {
        return compare(folder, old, old.replace(from, to)).output().replaceAll("\\s+", " ");
    }
}
