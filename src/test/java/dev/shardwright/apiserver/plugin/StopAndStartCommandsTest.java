package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.CLUSTER_SPEC;
import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code stop} and {@code start}, and what all commands that wait have in common. */
class StopAndStartCommandsTest {
    private static final String FORMED = "Bootstrapped True Formed formed";
    private static final String READY =
            conditions(FORMED, "Ready True AllNodesReady all nodes", "Reconciling False Done done");
    private static final String STOPPING = conditions(FORMED, "Ready False Hibernating pods are stopping");
    private static final String STOPPED = conditions(FORMED, "Ready False Hibernated stopped");
    private static final String BROKEN = conditions(FORMED, "Stalled True NodesFailing a node crashes");

    @TempDir
    private Path folder;

    private PluginUser user;

    @BeforeEach
    void newNamespace() {
        user = new PluginUser(folder);
        user.withoutSleep();
    }

    @Test
    void stopShowsTheProgressAndEndsWhenNoPodIsLeft() {
        cluster("", READY);
        user.operatorWrites("esc/es", STOPPING, STOPPING, STOPPED);

        assertThat(user.run("stop", "es")).isEqualTo(new Kubectl(0, """
                pods are stopping
                es is stopped, and its volumes are kept. To start it: kubectl shardwright start es -n %s
                """.formatted(user.namespace())));
        assertThat(user.get("esc/es").at("/spec/hibernate").asBoolean()).isTrue();
    }

    @Test
    void startDoesNotTrustAReadyFromBeforeTheChange() {
        cluster("hibernate: true, ", READY);
        user.operatorWrites("esc/es", conditions("Ready False NodesMissing 0 of 3 nodes"), READY);

        assertThat(user.run("start", "es")).isEqualTo(new Kubectl(0, "0 of 3 nodes\nes is ready.\n"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void whatIsAlreadySoIsNotWrittenAgain() {
        cluster("", READY);

        assertThat(user.run("start", "es").exitCode()).isZero();
        assertThat(generation()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {"--dry-run", "--dry-run=client", "--dry-run=server"})
    void aDryRunPrintsTheResourceAndChangesNothing(String option) {
        cluster("", READY);

        Kubectl stop = user.run("stop", "es", option);

        assertThat(stop.output())
                .contains("kind: ElasticCluster", "  hibernate: true")
                .doesNotContain("is stopped", "status:");
        assertThat(stop.exitCode()).isZero();
        assertThat(generation()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"stop, false", "start, true"})
    void aPausedClusterIsRefusedBeforeAnythingIsWritten(String command, boolean hibernate) {
        cluster("paused: true, hibernate: " + hibernate + ", ", hibernate ? STOPPED : READY);

        assertFails(user.run(command, "es"), "First run: kubectl shardwright resume es -n");
        assertThat(generation()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aClusterThatFormsIsNotStopped() {
        cluster("", conditions("Bootstrapped False Forming electing"));

        assertFails(user.run("stop", "es"), "has not formed yet");
        assertThat(generation()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aNewProblemEndsTheWaiting() {
        cluster("", READY);
        user.operatorWrites("esc/es", conditions("Stalled True DataWouldBeLost a claim is deleted"), STOPPED);

        assertFails(
                user.run("stop", "es"),
                "a claim is deleted\nThe request stays, and takes effect when the cause is corrected.\nWhat to do: kubectl shardwright why es -n");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {"TrialFailed", "BackupOverdue"})
    void aProblemThatDoesNotHoldTheStartDoesNotEndTheWaiting(String reason) {
        cluster("hibernate: true, ", STOPPED);
        String stalled = "Stalled True " + reason + " something waits";
        user.operatorWrites(
                "esc/es",
                conditions("Ready False NodesMissing 0 of 3 nodes", stalled) + ", findings: [{reason: " + reason
                        + "}, {reason: ActionRecommended}]",
                conditions("Ready True AllNodesReady all nodes", stalled));

        Kubectl start = user.run("start", "es");

        assertThat(start.output()).contains("es is ready.", "something waits");
        assertThat(start.exitCode()).isZero();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aFailedTrialDoesNotHideAProblemThatHoldsTheStart() {
        cluster("hibernate: true, ", STOPPED);
        user.operatorWrites(
                "esc/es",
                conditions("Stalled True TrialFailed no room")
                        + ", findings: [{reason: TrialFailed}, {reason: NodesFailing}]",
                READY);

        assertFails(user.run("start", "es"), "needs your action");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aBrokenClusterCanBeStopped() {
        cluster("", BROKEN);
        user.operatorWrites("esc/es", BROKEN, STOPPED);

        assertThat(user.run("stop", "es").exitCode()).isZero();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aProblemThatTheChangeDoesNotCureEndsTheWaitingToo() {
        cluster("", BROKEN);
        user.operatorWrites("esc/es", BROKEN);
        user.withFastPolls();

        assertFails(user.run("stop", "es"), "needs your action: a node crashes");
    }

    @Test
    void anOperatorThatDoesNotReactIsNoSuccess() {
        cluster("", READY);
        user.operatorWrites("esc/es");
        user.withFastPolls();

        assertFails(user.run("stop", "es"), "the operator has not reacted for 60 seconds");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void anOperatorThatEndsDuringTheWorkIsNoticed() {
        cluster("", READY);
        user.operatorWrites("esc/es", STOPPING);
        user.operatorSeenAt(Instant.now().minus(Duration.ofHours(3)), "pod", "");
        user.withFastPolls();

        assertFails(user.run("stop", "es"), "the operator has not run for 3 hours");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aChangeThatGitTakesBackIsNoSuccess() {
        cluster("", READY);
        user.standIn("sleep", """
                real -n %1$s patch esc/es --type=merge -p 'spec: {hibernate: false}'
                real -n %1$s patch esc/es --subresource=status --type=merge -p 'status: {observedGeneration: 3}'
                """.formatted(user.namespace()));

        assertFails(user.run("stop", "es"), "somebody has changed spec.hibernate of es back");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void ctrlCSaysHowToFollowTheWork() {
        cluster("", READY);
        // The plugin waits when it reads the cluster after the change.
        user.standIn("kubectl", """
                [ ! -e patched ] || kill -INT $PPID
                [[ $* != *patch* ]] || touch patched
                real "$@"
                """);
        ProcessBuilder stop = user.command("stop", "es");
        // A build that runs in the background ignores this signal, and so do its children.
        stop.command().addAll(0, List.of("perl", "-e", "$SIG{INT} = 'DEFAULT'; exec @ARGV"));

        Kubectl result = Kubectl.run(stop);

        assertThat(result.output()).contains("the operator continues", "status es --watch -n " + user.namespace());
        assertThat(result.exitCode()).isEqualTo(130);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({
        "annotate, argocd.argoproj.io/tracking-id=app, Warning: Argo CD manages es",
        "label, kustomize.toolkit.fluxcd.io/name=apps, Warning: Flux manages es",
        "annotate, meta.helm.sh/release-name=search, Warning: Helm manages es",
        "annotate, note=argocd.argoproj.io/tracking-id, apiVersion"
    })
    void itWarnsIfAToolAppliesTheCluster(String verb, String mark, String beginning) {
        cluster("", READY);
        user.kubectl(verb, "esc/es", mark);

        assertThat(user.run("stop", "es", "--dry-run").output()).startsWith(beginning);
    }

    private int generation() {
        return user.get("esc/es").at("/metadata/generation").asInt();
    }

    private static void assertFails(Kubectl result, String text) {
        assertThat(result.output()).contains(text);
        assertThat(result.exitCode()).isOne();
    }

    private void cluster(String moreSpec, String status) {
        user.withStatus("ElasticCluster", "es", "{" + moreSpec + CLUSTER_SPEC.substring(1), status);
    }
}
