package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command ends when what it waits for needs a person, and not while it is only slow. */
class EndOfWaitTest {
    private static final String READY = conditions("Ready True AllNodesReady all nodes");
    private static final String VERIFIED = conditions("Ready True Verified by all nodes");
    private static final String NO_BUCKET =
            conditions("Ready False BucketMissing no bucket", "Stalled True BucketMissing no bucket");
    private static final String CRASHING =
            conditions("Ready False NoMaster no master", "Stalled True NodesFailing a node crashes");
    private static final String STANDBY = conditions("Ready False Standby it follows", "Reconciling False Done done")
            + ", plan: [{node: es-node-0, intent: Keep, state: Member}]";

    private PluginUser user;

    @BeforeEach
    void newNamespace(@TempDir Path folder) {
        user = new PluginUser(folder);
        afterPolls(40, "kubectl delete essnap,esrestore,eskb --all");
    }

    @Test
    void backupEndsIfItsRepositoryIsStalled() {
        cluster(READY);
        repository(NO_BUCKET);

        Kubectl backup = backup("RepositoryNotReady");

        assertFails(
                backup,
                "esrepo/backups needs your action: no bucket",
                "stays, and the operator continues it when the cause is corrected",
                "What to do: kubectl shardwright why esrepo/backups -n");
        String delete = backup.output()
                .lines()
                .filter(line -> line.contains("kubectl delete"))
                .findFirst()
                .orElseThrow();
        assertThat(user.paste(delete.substring(delete.indexOf("kubectl delete")))
                        .output())
                .contains("deleted");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"NoMaster", "ClusterNotFormed", "RepositoryNotReady"})
    void backupEndsIfItsClusterIsStalled(String reason) {
        cluster(CRASHING);
        repository(conditions("Ready Unknown NoMaster no master"));

        assertFails(backup(reason), "es needs your action: a node crashes", "kubectl shardwright why es -n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void backupEndsIfItsClusterIsStoppedMeanwhile() {
        cluster(READY);
        repository(VERIFIED);
        user.standIn("sleep", """
                echo >>slept
                case $(($(wc -l <slept))) in
                1) real -n %1$s patch esc es --type=merge -p 'spec: {hibernate: true}' ;;
                40) real -n %1$s delete essnap --all ;;
                esac
                """.formatted(user.namespace()));

        assertFails(backup("ClusterHibernated"), "es is stopped", "kubectl shardwright start es -n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void backupEndsOnAStandby() {
        cluster(STANDBY);
        user.kubectl(
                "patch",
                "esc",
                "es",
                "--type=merge",
                "-p",
                "spec: {restoreFrom: {repositoryRef: {name: first}, follow: true}}");
        user.kubectl(
                "patch", "esc", "es", "--subresource=status", "--type=merge", "-p", "status: {observedGeneration: 2}");
        repository(VERIFIED);

        assertFails(backup("ClusterIsStandby"), "es is a standby");
    }

    /** The cluster is Stalled all the time, and so is the repository, whose storage does not last. */
    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"Running, 20", "Overloaded, 20", "RepositoryNotReady, 3"})
    void backupGoesOnBesideProblemsThatDoNotHoldIt(String reason, int polls) {
        cluster(conditions("Ready True AllNodesReady all nodes", "Stalled True InvalidSpec a field is wrong"));
        repository(conditions("Ready False StorageNotDurable emptyDir", "Stalled True StorageNotDurable emptyDir"));
        afterPolls(
                polls,
                "kubectl patch $(real -n %s get essnap -o name) --subresource=status --type=merge -p 'status: {%s}'"
                        .formatted(user.namespace(), conditions("Succeeded True Completed all shards")));

        Kubectl backup = backup(reason);

        assertThat(backup.output()).contains("Complete: all shards");
        assertThat(backup.exitCode()).isZero();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void restoreEndsIfItsRepositoryIsStalledAndLeavesNothing() {
        cluster(READY);
        repository(NO_BUCKET);

        try (ScriptedOperator<Restore> operator = new ScriptedOperator<>(
                Restore.class, user.namespace(), any -> conditions("Succeeded Unknown RepositoryNotReady waits"))) {
            assertFails(
                    user.run("restore", "es", "orders"),
                    "nothing was restored: esrepo/backups needs your action: no bucket",
                    "kubectl shardwright why esrepo/backups -n");
            assertThat(operator.count()).isOne();
        }
        assertThat(user.kubectl("get", "esrestore", "-o", "name")).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void resumeOfAKibanaEndsIfItsClusterIsStalled() {
        cluster(CRASHING);
        user.withStatus(
                "Kibana",
                "kb",
                "{clusterRef: {name: es}}",
                conditions("Ready False WaitingForCluster waits", "Reconciling True WaitingForCluster waits"));

        assertFails(
                user.run("resume", "eskb/kb", "--wait"), "es needs your action: a node crashes", "The request stays");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"start, --dry-run=none", "restart, --wait"})
    void aStandbyIsBackAlthoughItIsNeverReady(String command, String option) {
        cluster(conditions("Ready False NoMaster starting"));
        user.operatorWrites("esc/es", STANDBY, conditions("Stalled True NodesFailing it has waited on"));

        Kubectl result = user.run(command, "es", option);

        assertThat(result.output()).contains("is a standby again");
        assertThat(result.exitCode()).isZero();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void anEarlierProblemIsToleratedWhileTheChangeMakesProgress() {
        cluster(conditions("Bootstrapped True Formed formed", "Stalled True NodesFailing a node crashes"));
        // No request is sent for a poll: the status after 100 polls has new progress, and that after 150 the result.
        user.withoutSleep();
        user.standIn("kubectl", """
                [[ $* == *' get elasticclusters'* && -e patched ]] || { [[ $* != *patch* ]] || touch patched; real "${@/#-A/--all-namespaces=false}"; exit; }
                read -r polls <patched; echo $((++polls)) >patched
                ((polls < 150)) && reason=Hibernating || reason=Hibernated
                echo '{"spec": {"hibernate": true}, "status": {"conditions": [
                    {"type": "Stalled", "status": "True", "reason": "NodesFailing"},
                    {"type": "Ready", "status": "False", "reason": "'$reason'", "message": "step '$((polls / 100))'"}]}}'
                """);

        Kubectl stop = user.run("stop", "es");

        assertThat(stop.output()).contains("step 1", "es is stopped");
        assertThat(stop.exitCode()).isZero();
    }

    private void cluster(String status) {
        user.createWithStatus("""
                apiVersion: shardwright.dev/v1alpha1
                kind: ElasticCluster
                metadata: {name: es}
                spec: %s
                status: {observedGeneration: 1, %s}
                """.formatted(PluginUser.CLUSTER_SPEC, status));
    }

    private void repository(String status) {
        user.withStatus("SnapshotRepository", "backups", "{clusterRef: {name: es}, fs: {location: /backups}}", status);
    }

    /** Runs a command of kubectl once, when the plugin sleeps for this time. So no test waits without an end. */
    private void afterPolls(int polls, String command) {
        user.standIn(
                "sleep",
                "echo >>slept\n(($(wc -l <slept) == %d)) && %s -n %s"
                        .formatted(polls, command.replaceFirst("kubectl", "real"), user.namespace()));
    }

    /** Runs a backup whose Snapshot waits with this reason. */
    private Kubectl backup(String reason) {
        try (ScriptedOperator<Snapshot> operator = new ScriptedOperator<>(
                Snapshot.class, user.namespace(), any -> conditions("Succeeded Unknown " + reason + " it waits"))) {
            Kubectl result = user.run("backup", "es");
            assertThat(operator.count()).isOne();
            return result;
        }
    }

    private static void assertFails(Kubectl result, String... texts) {
        assertThat(result.output()).contains(texts);
        assertThat(result.exitCode()).isOne();
    }
}
