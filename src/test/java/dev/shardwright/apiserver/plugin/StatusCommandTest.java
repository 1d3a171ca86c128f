package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.CLUSTER_SPEC;
import static dev.shardwright.apiserver.plugin.PluginUser.ago;
import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code status} shows what the operator has written, and says when that cannot be trusted. */
class StatusCommandTest {
    private static final String HEALTHY = "verdict: {state: Healthy, cause: all is well}\n";

    @TempDir
    private Path folder;

    private PluginUser user;

    @BeforeEach
    void newNamespace() {
        user = new PluginUser(folder);
        user.withOwnLeasesOnly();
    }

    @Test
    void theFirstScreenHasVerdictLossDrillWorkAndNodes() {
        cluster("""
                version: 9.5.3
                health: green
                nodes: 3/3
                verdict:
                  state: NeedsAction
                  cause: "essched/nightly never runs: a field is missing"
                  message: a field is missing
                  command: kubectl shardwright why essched/nightly -n shop
                  problems:
                  - {resource: essched/nightly, reason: InvalidSpec, message: a field is missing}
                  - {resource: esuser/app, namespace: web, reason: NotGranted, message: "no | \\"grant\\""}
                work:
                - {message: 1 of 3 nodes restarted, percent: 33}
                - {resource: esrestore/back, message: restoring orders, percent: 0}
                - {resource: essnap/now, message: saving}
                recoveryPoint: {repository: backups, outcome: Restores, snapshot: nightly-7, startedAt: "%s"}
                keptCopies:
                - {name: .shardwright.kept.1.a.copy, size: 2.5 GB, deleteCommand: kubectl shardwright es es DELETE /a -n shop}
                plan:
                - {node: es-node-0, intent: Restart, state: Member, roles: [master, data], master: true, restarts: 0,
                   diskPercent: 0, blockedBy: Busy, message: one at a time}
                - {node: es-node-1, intent: Keep, state: Member, roles: [data], restarts: 12, diskPercent: 90,
                   diskWatermark: high, changed: true}
                - {node: es-node-2, intent: Keep, state: Absent}
                """.formatted(ago(Duration.ofMinutes(190))));
        schedule("es", "lastProof: {at: '%s'}".formatted(ago(Duration.ofDays(3))));
        schedule("other", "lastProof: {at: '%s'}".formatted(ago(Duration.ofDays(1))));

        assertThat(user.run("status", "es")).isEqualTo(new Kubectl(0, """
                es: NeedsAction: essched/nightly never runs: a field is missing
                Next: kubectl shardwright why essched/nightly -n shop

                Elasticsearch   9.5.3, health green, 3/3 nodes
                A loss now      costs the writes of the last 3 hours (snapshot nightly-7 in esrepo/backups)
                Last drill      passed 3 days ago

                Problems of its other resources:
                  essched/nightly: InvalidSpec
                  esuser/app -n web: NotGranted: no | "grant"

                Running:
                  [###-------] 1 of 3 nodes restarted
                  [----------] esrestore/back: restoring orders
                  essnap/now: saving

                Kept copies of replaced indices:
                  .shardwright.kept.1.a.copy, 2.5 GB
                    To delete it: kubectl shardwright es es DELETE /a -n shop

                NODE        STATE    ROLES         MASTER    RESTARTS   DISK                      NOTE
                es-node-0   Member   master,data   elected   0          0 %                       Restart, blocked by Busy: one at a time
                es-node-1   Member   data          -         12         90 %, at high watermark   has the change
                es-node-2   Absent   -             -         -          -
                """));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void eachCommandOnTheScreenStaysInTheContextOfTheUser() {
        cluster("""
                verdict:
                  state: NeedsAction
                  cause: "Run: kubectl shardwright start es -n shop"
                  command: kubectl shardwright why es -n shop
                  problems: [{resource: esrestore/a, reason: Some, message: "Run: kubectl shardwright logs es -n shop"}]
                work: [{message: "Run: kubectl shardwright resume es -n shop"}]
                recoveryPoint: {outcome: StartsEmpty, message: "Run: kubectl shardwright backup es -n shop"}
                plan: [{node: es-node-0, intent: Keep, state: Member, message: "Run: kubectl delete pod a -n shop"}]
                remedies:
                - {description: Run, text: kubectl shardwright start es -n shop, command: [kubectl, shardwright, start, es, -n, shop]}
                - {description: Run, text: kubectl shardwright why es -n shop, command: [kubectl, shardwright, why, es, -n, shop]}
                - {description: Run, text: kubectl shardwright logs es -n shop, command: [kubectl, shardwright, logs, es, -n, shop]}
                - {description: Run, text: kubectl shardwright resume es -n shop, command: [kubectl, shardwright, resume, es, -n, shop]}
                - {description: Run, text: kubectl shardwright backup es -n shop, command: [kubectl, shardwright, backup, es, -n, shop]}
                - {description: Run, text: kubectl delete pod a -n shop, command: [kubectl, delete, pod, a, -n, shop]}
                """);
        String context =
                "--context=" + user.kubectl("config", "current-context").strip();

        assertThat(user.run("status", "es", context).output().lines().filter(line -> line.contains("kubectl ")))
                .hasSize(6)
                .allSatisfy(line -> assertThat(line).containsOnlyOnce(context));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theNameOfAPodLeadsToItsCluster() {
        user.kubectl("run", "es-node-0", "--image=none", "--labels=shardwright.dev/cluster=es");

        assertThat(user.run("status", "es-node-0").output())
                .contains("es-node-0 is a pod of the cluster es")
                .doesNotContain("deleted");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aBackupAfterAMassDeletionIsNamed() {
        cluster("recoveryPoint: {repository: backups, outcome: Restores, snapshot: b, fuller: a}");

        assertThat(user.run("status", "es").output())
                .contains("Data shrank     the earlier snapshot a has many more documents");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aMissingBackupAndAFailedDrillAreNotLeftOut() {
        cluster(HEALTHY);
        assertThat(user.run("status", "es").output()).contains("can cost all data", "Last drill      never");

        schedule(
                "es",
                "lastProof: {at: '%s'}\nlastFailedDrill: {at: '%s'}"
                        .formatted(ago(Duration.ofDays(9)), ago(Duration.ofDays(2))));
        assertThat(user.run("status", "es").output())
                .contains("skipped 2 days ago (essched/of-es); one passed 9 days ago");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"StartsEmpty, is not recovered by itself", "Stops, needs your choice", "Unknown, has an unknown cost"})
    void aSnapshotThatNoRecoveryWouldTakeDoesNotPassForProtection(String outcome, String words) {
        cluster(HEALTHY
                + "recoveryPoint: {repository: b, outcome: %s, snapshot: s, startedAt: '%s'}"
                        .formatted(outcome, ago(Duration.ofHours(3))));

        assertThat(user.run("status", "es").output()).contains(words).doesNotContain("costs the writes");
    }

    @ParameterizedTest
    @CsvSource({
        "'stage: Done, snapshot: last', costs no confirmed write",
        "stage: Done, costs the writes of the last 3 hours",
        "'stage: GivingUp, snapshot: last', costs the writes of the last 3 hours"
    })
    void aSiteThatHasHandedOverHasNoWritesToLose(String handover, String words) {
        cluster(HEALTHY
                + "handover: {number: 1, %s}\nrecoveryPoint: {repository: b, outcome: Restores, snapshot: s, startedAt: '%s'}"
                        .formatted(handover, ago(Duration.ofHours(3))));

        assertThat(user.run("status", "es").output()).contains(words);
    }

    @ParameterizedTest
    @CsvSource({"Healthy, 0", "Working, 0", "Stopped, 0", "Paused, 0", "Degraded, 2", "NeedsAction, 3", "Unavailable, 4"
    })
    void theExitCodeFollowsTheState(String state, int code) {
        cluster("verdict: {state: %s, cause: a cause}".formatted(state));

        assertThat(user.run("status", "es", "--exit-code").exitCode()).isEqualTo(code);
    }

    @Test
    void aStatusThatIsOlderThanTheSpecIsNoVerdict() {
        cluster(HEALTHY);
        user.kubectl("patch", "esc/es", "--type=merge", "-p", "spec: {hibernate: true}");

        assertUnknown("the operator has not read the last change", "Last state      Healthy");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aClusterWithoutAStatusIsUnknown() {
        user.create("apiVersion: shardwright.dev/v1alpha1\nkind: ElasticCluster\nmetadata: {name: es}\nspec: "
                + CLUSTER_SPEC);

        assertThat(assertUnknown(
                        "the operator has not written a status",
                        "Next: kubectl shardwright version -n " + user.namespace()))
                .doesNotContain("A loss now");
    }

    @Test
    void theVerdictOfAnOperatorThatNoLongerRunsIsNoVerdict() {
        cluster(HEALTHY);
        user.operatorSeenAt(Instant.now().minus(Duration.ofHours(5)), "pod", "");

        assertUnknown("the operator has not run for 5 hours", "Last state      Healthy");
        assertThat(user.run("status").output()).contains("The operator has not run for 5 hours");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aUserWhoCannotSeeTheOperatorIsToldSo() {
        cluster("verdict: {state: Healthy, cause: fine}");
        user.withoutLeases();

        assertThat(user.run("status", "es").output()).containsPattern("Operator +not checked");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theVerdictOfARunningOperatorCounts() {
        cluster(HEALTHY);
        user.operatorSeenAt(Instant.now(), "pod", "");

        assertThat(user.run("status", "es").output()).startsWith("es: Healthy: all is well\n\n");
    }

    @Test
    void aStatusWithoutAVerdictNeverGivesHealthy() {
        cluster(conditions("Ready True AllNodesReady all 3 nodes"));

        assertUnknown("the status has no verdict", "Next: kubectl shardwright version");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aCopyWithAReadOnlyRepositorySaysThatNoneOfItsWritesIsSaved() {
        cluster("""
                recovery: {state: Restored, message: restored from snapshot nightly-1}
                recoveryPoint: {repository: original, outcome: Restores, snapshot: nightly-7, startedAt: '%s'}
                """.formatted(ago(Duration.ofMinutes(3))));
        user.withStatus(
                "SnapshotRepository", "original", "{clusterRef: {name: es}, fs: {location: /a}, readOnly: true}", "");

        assertThat(user.run("status", "es").output())
                .contains(
                        "costs all writes that no snapshot has, because esrepo/original is read-only",
                        "Its data        restored from snapshot nightly-1")
                .doesNotContain("the writes of the last");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aProblemWithoutAReasonOrAMessageShowsNoPlaceholder() {
        cluster("verdict: {state: Degraded, cause: a drill, problems: [{resource: essched/often}]}");

        assertThat(user.run("status", "es").output() + user.run("why", "es").output())
                .contains("\n  essched/often\n")
                .doesNotContain("null", "no value");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void jsonHasTheVerdictAsItIsWrittenAndACommandForTheSameUser() throws IOException {
        cluster(
                "verdict: {state: Degraded, cause: 'café \"a\" \\ $HOME', command: kubectl shardwright why es -n shop}\n"
                        + "remedies: [{description: To see why, text: kubectl shardwright why es -n shop, command: [kubectl, shardwright, why, es, -n, shop]}]");
        Path config = Files.writeString(folder.resolve("my config"), user.kubectl("config", "view", "--raw"));

        Kubectl status = user.run("status", "es", "-ojson", "--exit-code", "--kubeconfig", config.toString());

        JsonNode json = new ObjectMapper().readTree(status.output());
        assertThat(json.path("state").asText()).isEqualTo("Degraded");
        assertThat(json.path("namespace").asText()).isEqualTo(user.namespace());
        assertThat(json.path("cause").asText()).isEqualTo("café \"a\" \\ $HOME");
        assertThat(json.path("command").asText())
                .isEqualTo("kubectl shardwright why es -n shop '--kubeconfig=" + folder + "/my config'");
        assertThat(json.path("status")).isEqualTo(user.get("esc/es").path("status"));
        assertThat(status.exitCode()).isEqualTo(2);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void watchPrintsEachChangeOnceAndEndsWithTheCluster() {
        cluster(HEALTHY);
        user.standIn("sleep", """
                echo >>slept
                case $(($(wc -l <slept))) in
                2) real -n %1$s patch esc/es --subresource=status --type=merge -p 'status: {verdict: {state: Degraded}}' ;;
                3) real -n %1$s delete esc/es ;;
                esac >/dev/null
                """.formatted(user.namespace()));

        Kubectl watch = user.run("status", "es", "--watch");

        assertThat(watch.output())
                .containsOnlyOnce("Healthy")
                .containsSubsequence("Healthy", "es: Degraded", "There is no ElasticCluster es");
        assertThat(watch.exitCode()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutANameItListsWhatRunsOrHasFailed() {
        String restore = "{repositoryRef: {name: b}, snapshot: s}";
        user.withStatus("Restore", "stuck", restore, conditions("Stalled True IndexConflict orders exists"));
        user.withStatus("Restore", "running", restore, conditions("Succeeded Unknown Restoring 28 percent"));
        user.withStatus("Restore", "finished", restore, conditions("Succeeded True Verified counted"));
        user.withStatus(
                "Snapshot", "broken", "{repositoryRef: {name: b}}", conditions("Succeeded False Failed no bucket"));

        assertThat(user.run("status").output())
                .containsPattern("Restore\nNAME .*\nrunning .*\nstuck ")
                .endsWith("""
                Needs attention:
                  esrestore/stuck: IndexConflict: orders exists

                Ended with a failure:
                  essnap/broken: Failed: no bucket
                """)
                .doesNotContain("finished");
        assertThat(user.run("status", "esrestore/stuck").output()).contains("IndexConflict: orders exists");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aSnapshotIsFoundByItsNameInTheRepository() {
        user.withStatus("Snapshot", "now", "{repositoryRef: {name: b}}", "snapshot: now-d0d8d4f5");

        assertThat(user.run("status", "essnap/now-d0d8d4f5").output()).containsPattern("(?m)^now ");
    }

    private String assertUnknown(String cause, String more) {
        Kubectl status = user.run("status", "es", "--exit-code");
        assertThat(status.output()).startsWith("es: Unknown: " + cause).contains(more);
        assertThat(status.exitCode()).isEqualTo(5);
        return status.output();
    }

    private void cluster(String status) {
        user.withStatus("ElasticCluster", "es", CLUSTER_SPEC, status);
    }

    private void schedule(String cluster, String status) {
        String name = "of-" + cluster;
        user.withStatus(
                "SnapshotRepository", name, "{clusterRef: {name: %s}, s3: {bucket: bucket}}".formatted(cluster), "");
        user.withStatus(
                "SnapshotSchedule",
                name,
                "{schedule: '@daily', template: {spec: {repositoryRef: {name: %s}}}}".formatted(name),
                status);
    }
}
