package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.CLUSTER_SPEC;
import static dev.shardwright.apiserver.plugin.PluginUser.ago;
import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code why} prints first, that it says each fact once, and that its commands have their names. */
class WhyCommandTest {
    private static final String READY = "Ready True AllNodesReady all 3 nodes";
    private static final String NO_ACTION = "Stalled False NoActionNeeded no action needed";

    private PluginUser user;

    @BeforeEach
    void newNamespace(@TempDir Path folder) {
        user = new PluginUser(folder);
        user.withOwnLeasesOnly();
    }

    @Test
    void aHealthyClusterTakesOneLine() {
        cluster("verdict: {state: Healthy, cause: 3/3 nodes are ready}", READY, NO_ACTION);

        assertThat(why("es")).isEqualTo("es: Healthy: 3/3 nodes are ready\n");
    }

    @Test
    void theVerdictIsFollowedByOtherResourcesAndRunningWork() {
        cluster("""
                verdict:
                  state: NeedsAction
                  cause: "essched/nightly: the schedule has 4 fields"
                  message: the schedule has 4 fields
                  resource: essched/nightly
                  namespace: shop
                  command: kubectl shardwright why essched/nightly -n shop
                  problems:
                  - {resource: essched/nightly, namespace: shop, reason: InvalidSchedule, message: the schedule has 4 fields}
                  - {resource: esuser/app, namespace: apps, reason: RoleMissing, message: no role writer}
                work: [{resource: esrestore/back, message: "restoring orders, 28 %", percent: 28}]""", READY, NO_ACTION);

        assertThat(why("es")).isEqualTo("""
                es: NeedsAction: essched/nightly: the schedule has 4 fields
                Next: kubectl shardwright why essched/nightly -n shop

                Problems of its other resources:
                  essched/nightly: InvalidSchedule
                  esuser/app: RoleMissing
                    no role writer
                    See: kubectl shardwright why esuser/app -n apps

                Running:
                  esrestore/back: restoring orders, 28 %
                """);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aLongCauseIsPrintedWholeAndOnceWithoutAdviceToWait() {
        String cause = "no bucket " + "with a long name ".repeat(30) + "exists. Create it";
        cluster(
                """
                verdict: {state: NeedsAction, cause: "%s", message: "%2$s", command: kubectl shardwright why es -n %3$s}
                recovery: {state: Waiting, message: "%2$s"}
                plan: [{node: es-node-0, intent: Keep, state: Joining, message: "%2$s"}]
                findings:
                - {check: Recovery, reason: RecoveryBlocked, message: "%2$s"}
                - {check: Setup, reason: ActionRecommended, message: grant a role}
                - {check: Evictions, reason: ActionRecommended, message: add a node}""".formatted(ShortText.of(cause, 300), cause, user.namespace()).replace("…", "\\u2026"),
                "Ready False Recovering a node starts; red: " + cause,
                "Stalled True RecoveryBlocked " + cause);
        user.create("""
                apiVersion: v1
                kind: Event
                metadata: {name: blocked}
                involvedObject: {apiVersion: shardwright.dev/v1alpha1, kind: ElasticCluster, name: es, namespace: %s}
                reason: RecoveryBlocked
                message: "%s"
                """.formatted(user.namespace(), cause));

        assertThat(why("es"))
                .startsWith("es: NeedsAction: " + cause + "\n\nStalled is True")
                .containsSubsequence(
                        "RecoveryBlocked\n  What to do: ",
                        "grant a role",
                        "add a node",
                        "es-node-0, Joining\n",
                        "(see above)")
                .containsOnlyOnce("no bucket")
                .containsOnlyOnce("Create it")
                .doesNotContain("Next:", "What to do: wait", "a node starts");
    }

    @Test
    void aFailingNodeIsExplainedOnceAndAnotherMessageStaysWhole() {
        String log = "To see its log: kubectl logs es-node-%d -n " + user.namespace();
        String finding = "es-node-0, es-node-1: the index is too old. " + log.formatted(0);
        cluster(
                """
                verdict: {state: NeedsAction, cause: "es-node-0, es-node-1: the index is too old", message: "%1$s"}
                plan:
                - {node: es-node-0, intent: Keep, state: Failing, message: "the index is too old. %2$s"}
                - {node: es-node-1, intent: Keep, state: Failing, message: "the index is too old. %3$s"}
                findings:
                - {check: FailingNode, reason: NodesFailing, subject: "es-node-0,es-node-1", message: "%1$s"}
                - {check: Setup, reason: ActionRecommended, message: "a role is missing. Correct it"}
                - {check: Setup, reason: ActionRecommended, message: "a key is old. Correct it"}""".formatted(finding, log.formatted(0), log.formatted(1)),
                "Ready False NodesMissing es-node-0, es-node-1: the index is too old; 1 of 3 nodes are in the cluster",
                "Stalled True NodesFailing " + finding);

        assertThat(why("es"))
                .containsOnlyOnce("too old")
                .contains("a role is missing. Correct it", "a key is old. Correct it");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aRedClusterNamesItsShardAfterTheFailingNode() {
        String log = "kubectl logs es-node-0 -n " + user.namespace();
        String finding = "es-node-0: the index is too old. To see its log: " + log;
        cluster(
                """
                verdict: {state: Unavailable, cause: "es-node-0: the index is too old", message: "%1$s"}
                findings: [{check: FailingNode, reason: NodesFailing, subject: es-node-0, message: "%1$s"}]
                remedies: [{description: To see its log, text: %2$s, command: [%3$s]}]""".formatted(finding, log, log.replace(" ", ", ")),
                "Ready False HealthRed es-node-0: the index is too old; red: no node has logs[0]. To see its log: "
                        + log,
                "Stalled True NodesFailing " + finding);

        assertThat(why("es"))
                .startsWith("es: Unavailable: " + finding + "\n")
                .containsOnlyOnce(
                        "\n    es-node-0: the index is too old; red: no node has logs[0]. To see its log: " + log)
                .containsOnlyOnce(finding);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void adviceIsSaidOnceAndNotUnderStalled() {
        String action = "most data is gone. Restore it";
        cluster("""
                verdict: {state: Healthy, cause: "3/3 nodes are ready. Advice: %1$s", message: 3/3 nodes are ready}
                recoveryPoint: {repository: backups, outcome: Stops, action: %1$s}
                findings: [{check: Backups, reason: ActionRecommended, message: %1$s}]""".formatted(action), READY, "Stalled False ActionRecommended " + action);

        assertThat(why("es"))
                .startsWith("es: Healthy: 3/3 nodes are ready\n\nAdvice:\n    " + action + "\n")
                .containsOnlyOnce("most data")
                .doesNotContain("Stalled", "What to do");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aListIsRepeatedOnlyIfTheMessageLacksSomeOfIt() {
        cluster("""
                recoveryPoint: {repository: backups, outcome: Restores, message: "it goes back. Excluded: cache. Missing: a and 1 more",
                  excluded: {count: 1, names: [cache]}, missing: {count: 2, names: [a, b]}}""", READY);

        assertThat(why("es")).containsOnlyOnce("Excluded: cache").contains("Missing: a, b");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aMissingOrOutdatedStatusIsNoVerdict() {
        user.create("apiVersion: shardwright.dev/v1alpha1\nkind: ElasticCluster\nmetadata: {name: new}\nspec: "
                + CLUSTER_SPEC);
        assertThat(why("new")).contains("has not written a status yet", "Next: kubectl shardwright version");

        cluster("verdict: {state: Healthy, cause: fine}", READY);
        user.operatorSeenAt(Instant.now().minus(Duration.ofHours(3)), "operator-1", "test");
        assertThat(why("es"))
                .startsWith("es: Unknown: the operator has not run for 3 hours")
                .doesNotContain("fine");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aPauseIsNamedBeforeTheOperatorHasReadIt() {
        cluster("verdict: {state: Healthy, cause: fine}", READY);
        user.kubectl("patch", "esc/es", "--type=merge", "-p", "{\"spec\": {\"paused\": true}}");

        assertThat(why("es"))
                .contains("has not read the last change of the spec yet")
                .contains("es is paused", "kubectl shardwright resume es -n " + user.namespace() + "\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aRestoreShowsItsProgress() {
        user.withStatus(
                "Restore",
                "back",
                "{snapshotRef: {name: first}}",
                "percent: 30\neta: 79s\n" + conditions("Succeeded Unknown Restoring 1 of 2 shards are restored"));

        assertThat(why("esrestore/back"))
                .startsWith("back: 30 %, 79s left\n")
                .contains("1 of 2 shards are restored")
                .doesNotContain("wait");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void commandsHaveTheNamesAndTheOptionsOfTheUser() {
        String waiting = conditions("Ready Unknown Unreachable no answer");
        user.withStatus("ElasticUser", "own", "{clusterRef: {name: es}, roles: [viewer]}", waiting);
        user.withStatus("ElasticUser", "guest", "{clusterRef: {name: es, namespace: other}, roles: [viewer]}", waiting);
        user.withStatus(
                "Snapshot",
                "first",
                "{repositoryRef: {name: backups}}",
                conditions("Succeeded Unknown RepositoryNotReady no key"));
        String context =
                "--context=" + user.kubectl("config", "current-context").strip();

        assertThat(why("esuser/own", context))
                .contains("run kubectl shardwright why es -n " + user.namespace() + " " + context + "\n");
        assertThat(why("essnap/first")).contains("run kubectl shardwright why esrepo/backups -n " + user.namespace());
        assertThat(why("esuser/guest"))
                .contains("What to do: make the cluster available")
                .doesNotContain("kubectl", "<");
    }

    @Test
    void aRemedyGetsTheContextOnceAndQuotedCommandsStayAsTheyAre() {
        String quoted =
                "its log says: kubectl delete pod a -n shop. To restart it: kubectl delete pod a -n shop --all. kubectl delete pvc -l app=x -n other";
        String message = quoted + ". To restart it: kubectl delete pod a -n shop";
        cluster("""
                verdict: {state: NeedsAction, cause: '%s', command: kubectl shardwright why es -n %s}
                remedies:
                - {description: To restart it, text: kubectl delete pod a -n shop, command: [kubectl, delete, pod, a, -n, shop]}
                - {description: To see why, text: kubectl shardwright why es -n %2$s, command: [kubectl, shardwright, why, es, -n, %2$s]}""".formatted(message, user.namespace()), READY, "Stalled True NodeUnhealthy " + message);
        String context =
                "--context=" + user.kubectl("config", "current-context").strip();

        assertThat(why("es", context))
                .startsWith("es: NeedsAction: " + message + " " + context + "\n")
                .containsOnlyOnce("its log says")
                .doesNotContain("Next:");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void onlyARecentCrashIsShown() {
        cluster("verdict: {state: Healthy, cause: fine}", READY);
        restartedPod("es-node-0", 137, Duration.ofMinutes(12));
        restartedPod("es-node-1", 137, Duration.ofDays(3));
        restartedPod("es-node-2", 0, Duration.ofMinutes(12));

        assertThat(why("es"))
                .contains("es-node-0 ended 12 minutes ago with exit code 137 (OOMKilled)")
                .contains("kubectl shardwright logs es es-node-0 --previous -n " + user.namespace())
                .doesNotContain("es-node-1", "es-node-2");
    }

    private void restartedPod(String name, int exitCode, Duration age) {
        user.createWithStatus("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, labels: {shardwright.dev/cluster: es}}
                spec: {containers: [{name: elasticsearch, image: es}]}
                status:
                  containerStatuses:
                  - {name: elasticsearch, image: es, imageID: "", ready: true, restartCount: 1, state: {running: {}},
                     lastState: {terminated: {exitCode: %d, reason: OOMKilled, finishedAt: "%s"}}}
                """.formatted(name, exitCode, ago(age)));
    }

    private void cluster(String status, String... conditions) {
        user.withStatus("ElasticCluster", "es", CLUSTER_SPEC, status + "\n" + conditions(conditions));
    }

    private String why(String... arguments) {
        Kubectl why =
                user.run(Stream.concat(Stream.of("why"), Stream.of(arguments)).toArray(String[]::new));
        assertThat(why.exitCode()).as(why.output()).isZero();
        return why.output();
    }
}
