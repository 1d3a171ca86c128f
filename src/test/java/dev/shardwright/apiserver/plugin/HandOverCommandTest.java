package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.CLUSTER_SPEC;
import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.HandoverStatus;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandOverCommandTest {
    private static final String READY = conditions("Ready True AllNodesReady all nodes");
    private static final String BLOCKED = conditions("Ready False Handover refuses writes");

    @TempDir
    private Path folder;

    private PluginUser user;

    @BeforeEach
    void newNamespace() {
        user = new PluginUser(folder);
        user.withoutSleep();
    }

    @Test
    void asksAgainAfterAnEarlierHandoverAndPrintsThePromoteOfTheNewBackup() {
        cluster("handover: {number: 1, stage: GivenUp}\n" + READY);
        user.operatorWrites(
                "esc/es",
                "handover: {number: 2, stage: Saving, message: waiting for writes}, " + BLOCKED,
                "handover: {number: 2, stage: Done, snapshot: last}, " + BLOCKED);

        Kubectl command = user.run("hand-over", "es");

        assertThat(command.exitCode()).as(command.output()).isZero();
        assertThat(command.output().strip())
                .contains("waiting for writes", "hand-over es --give-up")
                .endsWith("kubectl shardwright promote es --snapshot last");
        assertThat(annotation(HandoverStatus.REQUEST)).isEqualTo("uuid/2");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void secondRunOnlyWaitsForTheHandoverThatIsUnderWay() {
        cluster("handover: {number: 3, stage: Done, snapshot: last}\n" + BLOCKED);

        assertThat(user.run("hand-over", "es").output()).contains("--snapshot last");
        assertThat(annotation(HandoverStatus.REQUEST)).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void refusalEndsTheCommandWithItsCause() {
        cluster(READY);
        user.operatorWrites("esc/es", "handover: {number: 1, stage: Refused, message: a Restore runs}, " + READY);
        Kubectl refused = user.run("hand-over", "es");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.output()).contains("nothing was changed, because a Restore runs");
    }

    @Test
    void withdrawnBackupGetsNoPromote() {
        cluster("handover: {number: 1, stage: Done}\n" + conditions("Stalled True HandoverBlocked can lack writes"));

        Kubectl withdrawn = user.run("hand-over", "es");

        assertThat(withdrawn.exitCode()).isEqualTo(1);
        assertThat(withdrawn.output()).contains("can lack writes").doesNotContain("promote es");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void clusterThatIsNotReadyGetsNoRequestThatCouldBlockItLater() {
        cluster(conditions("Ready Unknown Unreachable no answer"));

        assertThat(user.run("hand-over", "es").output()).contains("nothing was changed", "no answer");
        assertThat(user.run("hand-over", "es", "--give-up").output()).contains("has no handover to give up");
        assertThat(annotation(HandoverStatus.REQUEST)).isEmpty();
    }

    @Test
    void standbyNamesTheSiteThatMustHandOver() {
        cluster("recovery: {state: Waiting, standby: {stage: Following}}\n"
                + conditions("Ready False Standby follows"));

        assertThat(user.run("hand-over", "es").output())
                .contains("is a standby", "--context")
                .doesNotContain("not ready");
        assertThat(annotation(HandoverStatus.REQUEST)).isEmpty();
    }

    @Test
    void failedBackupEndsTheWaitAndSaysThatWritesStayRefused() {
        cluster(READY);
        user.operatorWrites(
                "esc/es",
                "handover: {number: 1, stage: Saving}, " + conditions("Stalled True HandoverBlocked disk full"));

        Kubectl command = user.run("hand-over", "es");

        assertThat(command.exitCode()).isEqualTo(1);
        assertThat(command.output()).contains("disk full", "can refuse writes", "hand-over es --give-up");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void givingUpWaitsUntilTheClusterAcceptsWrites() {
        cluster("handover: {number: 2, stage: Done, snapshot: last}\n" + BLOCKED);
        user.operatorWrites(
                "esc/es",
                "handover: {number: 2, stage: GivingUp, message: removing the block}, " + BLOCKED,
                "handover: {number: 2, stage: GivenUp}, " + READY);

        Kubectl command = user.run("hand-over", "es", "--give-up");

        assertThat(command.exitCode()).as(command.output()).isZero();
        assertThat(command.output()).containsSubsequence("removing the block", "accepts writes");
        assertThat(annotation(HandoverStatus.GIVE_UP)).isEqualTo("uuid/2");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void printedPromoteRefusesTheSiteThatHandsOver() {
        cluster(
                "handover: {number: 1, stage: Done, snapshot: last}\nrecovery: {state: Restored, standby: {stage: Promoted}}\n"
                        + BLOCKED);

        Kubectl promote = user.run("promote", "es", "--snapshot", "last");

        assertThat(promote.exitCode()).isEqualTo(1);
        assertThat(promote.output()).contains("is the site that hands over");
    }

    private String annotation(String key) {
        return user.get("esc/es").at("/metadata/annotations").path(key).asText();
    }

    private void cluster(String status) {
        user.withStatus("ElasticCluster", "es", CLUSTER_SPEC, "clusterUUID: uuid\n" + status);
    }
}
