package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.CLUSTER_SPEC;
import static dev.shardwright.apiserver.plugin.PluginUser.ago;
import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.StandbyStatus;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PromoteCommandTest {
    private static final String PROMOTED = "recovery: {state: Restored, message: counted, standby: {stage: Promoted}}, "
            + conditions("Ready True AllNodesReady all nodes");

    @TempDir
    private Path folder;

    private PluginUser user;

    @BeforeEach
    void newNamespace() {
        user = new PluginUser(folder);
        user.withoutSleep();
    }

    @Test
    void saysWhatIsServedAndHowToConfirmTheWriter() {
        standby("snapshot: old");
        repository(
                "recovery: {observedGeneration: 1, snapshot: new, startedAt: \"" + ago(Duration.ofMinutes(5)) + "\"}\n",
                "Ready False SecondWriter confirm the succession");
        user.operatorWrites("esc/es", PROMOTED);

        Kubectl promote = user.run("promote", "es");

        assertThat(promote.output())
                .containsSubsequence(
                        "snapshot new, which began 5 minutes ago",
                        "lack all writes",
                        "es serves clients: counted",
                        "confirm the succession");
        assertThat(promote.exitCode()).isZero();
        assertThat(follows()).isFalse();
        assertThat(user.get("esc/es").at("/metadata/annotations").has(StandbyStatus.PROMOTE_AS_IS))
                .isFalse();
    }

    @Test
    void unreadableBucketChangesNothingUntilAPersonChoosesTheOwnData() {
        standby("snapshot: old, unfinished: new, unusable: [orders]");
        repository("", "Ready False Unreachable no route");

        Kubectl refused = user.run("promote", "es");

        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output())
                .contains(
                        "no route", "snapshot old", "new has not ended", "lack a shard: orders", "promote es --as-is");
        assertThat(follows()).isTrue();

        user.operatorWrites("esc/es", PROMOTED);
        Kubectl asIs = user.run("promote", "es", "--as-is");

        assertThat(asIs.exitCode()).as(asIs.output()).isZero();
        assertThat(asIs.output()).contains("lack a shard: orders", "takes no backups");
        assertThat(user.get("esc/es")
                        .at("/metadata/annotations")
                        .path(StandbyStatus.PROMOTE_AS_IS)
                        .asText())
                .isEqualTo("uuid");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void dryRunChangesNothing() {
        standby("snapshot: old");

        assertThat(user.run("promote", "es", "--as-is", "--dry-run").output())
                .contains("snapshot old")
                .doesNotContain("follow:");
        assertThat(follows()).isTrue();
        assertThat(user.get("esc/es").at("/metadata/annotations").has(StandbyStatus.PROMOTE_AS_IS))
                .isFalse();
    }

    @Test
    void standbyWithoutDataIsRefused() {
        standby("unfinished: first");

        assertThat(user.run("promote", "es", "--as-is").output()).contains("no data to serve");
        assertThat(follows()).isTrue();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void standbyWithoutRestoreFromServesOnlyItsOwnData() {
        user.withStatus(
                "ElasticCluster",
                "es",
                CLUSTER_SPEC,
                "clusterUUID: uuid\nrecovery: {state: Waiting, standby: {stage: Following, snapshot: old}}\n"
                        + conditions("Ready False Recovering it waits"));

        assertThat(user.run("promote", "es").output()).contains("was removed", "promote es --as-is");

        user.operatorWrites("esc/es", PROMOTED);
        Kubectl asIs = user.run("promote", "es", "--as-is");

        assertThat(asIs.exitCode()).as(asIs.output()).isZero();
        assertThat(asIs.output()).contains("serves clients");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void otherClusterIsRefused() {
        user.withStatus("ElasticCluster", "es", CLUSTER_SPEC, conditions("Ready True AllNodesReady all nodes"));

        assertThat(user.run("promote", "es").output()).contains("is no standby");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void fieldThatCameBackBeforeTheOperatorSawItsRemovalIsNoSuccess() {
        standby("snapshot: old");
        repository("recovery: {observedGeneration: 1, snapshot: old}\n", "Ready Unknown ClusterIsStandby only read");
        user.standIn("kubectl", """
                [[ $* != *'"follow":null'* ]] || set -- "${@/null/true}"
                real "$@"
                """);

        Kubectl promote = user.run("promote", "es");

        assertThat(promote.exitCode()).isNotZero();
        assertThat(promote.output()).contains("changed spec.restoreFrom.follow");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void namedSnapshotIsAskedForWithoutAFieldInTheSpec() {
        standby("snapshot: old");
        repository("", "Ready False SecondWriter confirm the succession");
        String promoted = PROMOTED.replace("Promoted", "Promoted, snapshot: last");
        user.operatorWrites("esc/es", promoted, promoted);

        Kubectl promote = user.run("promote", "es", "--snapshot", "last");

        assertThat(promote.exitCode()).as(promote.output()).isZero();
        assertThat(user.get("esc/es")
                        .at("/metadata/annotations")
                        .path(StandbyStatus.PROMOTE_SNAPSHOT)
                        .asText())
                .isEqualTo("uuid/last");
        assertThat(user.get("esc/es").at("/spec/restoreFrom").fieldNames())
                .toIterable()
                .containsExactly("repositoryRef");
        assertThat(user.run("promote", "es", "--snapshot", "later").output())
                .contains("already promoted with snapshot last");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void unknownSnapshotLeavesTheStandbyFollowing() {
        standby("snapshot: old");
        user.operatorWrites("esc/es", conditions("Stalled True RefreshBlocked there is no snapshot typo"));

        Kubectl promote = user.run("promote", "es", "--snapshot", "typo");

        assertThat(promote.exitCode()).isEqualTo(1);
        assertThat(promote.output()).contains("nothing was changed", "no snapshot typo");
        assertThat(follows()).isTrue();
        assertThat(user.get("esc/es").at("/metadata/annotations").has(StandbyStatus.PROMOTE_SNAPSHOT))
                .isFalse();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void statusShowsTheAgeOfTheData() {
        standby("snapshot: old");

        assertThat(user.run("status", "es").output()).contains("snapshot old, which began 3 hours ago");
    }

    private boolean follows() {
        return user.get("esc/es").at("/spec/restoreFrom/follow").asBoolean();
    }

    private void standby(String data) {
        user.withStatus(
                "ElasticCluster",
                "es",
                "{restoreFrom: {repositoryRef: {name: backups}, follow: true}, " + CLUSTER_SPEC.substring(1),
                "clusterUUID: uuid\nrecovery: {state: Waiting, standby: {stage: Following, startedAt: \"%s\", %s}}\n%s"
                        .formatted(ago(Duration.ofHours(3)), data, conditions("Ready False Standby it follows")));
    }

    private void repository(String choice, String ready) {
        user.withStatus(
                "SnapshotRepository",
                "backups",
                "{clusterRef: {name: es}, fs: {location: /backups}}",
                choice + conditions(ready));
    }
}
