package dev.shardwright.cluster.verdict.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryPointBuilder;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.Verdict.State;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the other resources of a cluster mean for its verdict. */
class ClusterVerdictRuleTest {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final Map<String, Class<? extends CustomResource<?, ?>>> KINDS = Map.of(
            "esrepo", SnapshotRepository.class,
            "essched", SnapshotSchedule.class,
            "essnap", Snapshot.class,
            "esrestore", Restore.class,
            "esmig", Migration.class,
            "eskb", Kibana.class,
            "esuser", ElasticUser.class,
            "eslife", IndexLifecycle.class,
            "escontent", ClusterContent.class);
    private static final String RAN = "lastSuccess: {name: nightly-1}";
    private static final String ENDED = "finishedAt: '2020-01-01T00:00:00Z'";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NeedsAction | essched   | Ready False InvalidSchedule, Stalled True InvalidSchedule
            NeedsAction | eskb      | Ready False KeysLost, Stalled True KeysLost
            NeedsAction | esrestore | Succeeded Unknown SnapshotMissing, Stalled True SnapshotMissing
            NeedsAction | essnap    | Succeeded Unknown NameInUse, Stalled True NameInUse
            NeedsAction | esrepo    | Ready False Unreachable, Stalled True Unreachable
            NeedsAction | esrepo    | Ready Unknown Refused, Stalled True Refused
            NeedsAction | esmig     | Succeeded Unknown Unreachable, Stalled True Unreachable
            NeedsAction | esuser    | Ready False RoleMissing, Stalled True RoleMissing
            NeedsAction | eslife    | Ready False DeletionBlocked, Stalled True DeletionBlocked
            NeedsAction | escontent | Ready False ObjectRefused, Stalled True ObjectRefused
            Degraded    | esrepo    | Ready Unknown NoMaster, Stalled True NoMaster
            Degraded    | esrepo    | Ready False UnknownClient, Reconciling True UnknownClient
            Degraded    | eskb      | Ready True Available, Reconciling True InternalError
            Working     | esrepo    | Ready Unknown Unauthorized, Reconciling True Unauthorized
            Working     | esrepo    | Ready Unknown Verifying, Reconciling True Verifying
            Working     | eskb      | Ready False Starting, Reconciling True Starting
            Working     | esmig     | Succeeded Unknown Waiting, Reconciling True Waiting
            Working     | esrestore | Succeeded Unknown RepositoryNotReady, Stalled True RepositoryNotReady
            Healthy     | essnap    | Succeeded Unknown Running, Reconciling True Running
            Healthy     | essched   | Ready True Scheduled, Protected False NoRunYet
            Healthy     | essched   | Ready True Scheduled, Protected False RunUnderWay
            Healthy     | essched   | Ready False RepositoryNotReady, Stalled True RepositoryNotReady
            Healthy     | eskb      | Ready False Stopped
            Healthy     | eslife    | Ready True Paused
            """)
    void oneResourceOfAGreenCluster(State expected, String kind, String conditions) {
        Verdict verdict = judged(green(), resource(kind, "", "", conditions)).verdict();

        assertThat(verdict.state()).isEqualTo(expected);
        if (expected == State.NeedsAction || expected == State.Degraded) {
            assertThat(verdict.resource()).isEqualTo(kind + "/x");
            assertThat(verdict.cause()).isEqualTo(kind + "/x: " + verdict.message());
            assertThat(verdict.command()).isEqualTo("kubectl shardwright why " + kind + "/x -n shop");
            assertThat(verdict.problems()).extracting(Verdict.Problem::resource).containsExactly(kind + "/x");
        } else {
            assertThat(verdict.problems()).isEmpty();
            assertThat(verdict.command()).isNull();
        }
    }

    @Test
    void aYearOfHistoryIsNoProblem() {
        String failed = "Succeeded False Failed, Stalled True Failed";
        ElasticClusterStatus status = judged(
                green(),
                resource("essnap", "", ENDED, failed),
                resource("esrestore", "", ENDED, failed),
                resource("esrestore", "dryRun: true", "", failed),
                resource("esmig", "", ENDED, failed),
                resource("essched", "suspend: true", RAN, "Ready True Suspended, Protected False LastRunFailed"));

        assertThat(status).isEqualTo(judged(green()));
        assertThat(status.verdict().state()).isEqualTo(State.Healthy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LastRunFailed", "SnapshotLost", "RunUnderWay"})
    void aFailedBackupDegradesTheClusterAlsoDuringTheNextRun(String reason) {
        assertThat(state(green(), resource("essched", "", RAN, "Ready True Scheduled, Protected False " + reason)))
                .isEqualTo(State.Degraded);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Degraded | drill: {} | lastFailedDrill: {at: '2026-01-02T00:00:00Z'}
            Degraded | drill: {} | lastFailedDrill: {at: '2026-01-02T00:00:00Z'}, lastProof: {at: '2026-01-01T00:00:00Z'}
            Degraded | drill: {} | lastFailedDrill: {at: '2026-01-02T00:00:00Z'}, lastSkippedDrill: {at: '2026-01-03T00:00:00Z'}
            Healthy  | drill: {} | lastFailedDrill: {at: '2026-01-02T00:00:00Z'}, lastProof: {at: '2026-01-03T00:00:00Z'}
            Healthy  | drill: {} | lastFailedDrill: {at: '2026-01-02T00:00:00Z'}, lastSkippedDrill: {at: '2026-01-02T00:00:00Z'}
            Healthy  | suspend: false | lastFailedDrill: {at: '2026-01-02T00:00:00Z'}
            """)
    void aFailedDrillCountsUntilOnePassesAndASkippedOneDoesNot(State expected, String spec, String drills) {
        assertThat(state(green(), resource("essched", spec, RAN + ", " + drills, "Ready True Scheduled")))
                .isEqualTo(expected);
    }

    /** The run of 02:00 has taken longer than an hour, so that of 03:00 was skipped. */
    @ParameterizedTest
    @CsvSource({
        "RunMissed, 01:00, Healthy",
        "RunUnderWay, 01:00, Healthy",
        "RunMissed, 03:20, Degraded",
        "SnapshotLost, 01:00, Degraded"
    })
    void aSkippedRunIsNoFailedBackup(String reason, String failedAt, State expected) {
        String runs = "lastSuccess: {at: '2026-01-01T03:10:00Z'}, lastMissed: {at: '2026-01-01T03:00:00Z'},"
                + " lastFailure: {at: '2026-01-01T" + failedAt + ":00Z'}";

        assertThat(state(green(), resource("essched", "", runs, "Ready True Scheduled, Protected False " + reason)))
                .isEqualTo(expected);
    }

    @Test
    void aRecoveryPointThatCannotBeReadMayComeBackByItself() {
        RecoveryPoint point = RecoveryPointBuilder.builder()
                .outcome(RecoveryPoint.Outcome.Unknown)
                .action("see the repository")
                .build();

        assertThat(state(ElasticClusterStatusBuilder.builder(green())
                        .recoveryPoint(point)
                        .build()))
                .isEqualTo(State.Degraded);
    }

    @Test
    void aStatusOfAnEarlierSpecCountsNeitherAsHealthyNorAsAProblem() {
        for (String conditions : List.of("Ready True Scheduled", "Stalled True InvalidSchedule", "")) {
            CustomResource<?, ?> edited = resource("essched", "", "", conditions);
            edited.getMetadata().setGeneration(2L);
            assertThat(state(green(), edited)).isEqualTo(State.Working);
        }
    }

    @Test
    void aNewSnapshotOfAScheduleLeavesTheClusterHealthy() {
        ElasticClusterStatus status = judged(green(), resource("essnap", "", "", ""));

        assertThat(status.verdict().state()).isEqualTo(State.Healthy);
        assertThat(status.work()).extracting(WorkStatus::resource).containsExactly("essnap/x");
    }

    @Test
    void resourcesThatWaitForTheClusterAreNoSecondProblem() {
        CustomResource<?, ?>[] waiting = {
            resource("esrepo", "", "", "Ready Unknown Unreachable, Stalled True Unreachable"),
            resource("eskb", "", "", "Ready False WaitingForCluster, Stalled True WaitingForCluster"),
            resource("esrestore", "", "", "Succeeded Unknown ClusterHibernated")
        };

        Verdict down =
                judged(cluster("unknown", "Ready Unknown Unreachable"), waiting).verdict();
        assertThat(down.state()).isEqualTo(State.Unavailable);
        assertThat(down.problems()).isEmpty();
        assertThat(state(cluster("unknown", "Ready False PlannedDowntime"), waiting))
                .isEqualTo(State.Working);
        assertThat(state(cluster("unknown", "Ready False Hibernated"), waiting)).isEqualTo(State.Stopped);
    }

    @Test
    void aProblemOfItsOwnCountsWhileTheClusterIsStopped() {
        assertThat(state(
                        cluster("unknown", "Ready False Hibernated"),
                        resource("essched", "", "", "Stalled True InvalidSchedule")))
                .isEqualTo(State.NeedsAction);
    }

    @Test
    void aRestoreNamesItsIndicesAndItsProgress() {
        CustomResource<?, ?> restore = resource(
                "esrestore",
                "",
                "percent: 28, preflight: {indices: 1, first: [orders]}",
                "Succeeded Unknown Restoring");

        assertThat(judged(green(), restore).work())
                .containsExactly(new WorkStatus("esrestore/x", "restoring orders, 28 %", 28));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NeedsAction | green   | Ready True AllNodesReady, Stalled True TrialFailed, Reconciling True ChangesPending
            NeedsAction | green   | Ready True AllNodesReady, CredentialsValid False HttpCertificateExpired
            NeedsAction | unknown | Ready False NotFormed, Stalled True NodesUnschedulable
            Degraded    | green   | Ready True AllNodesReady, Reconciling True InternalError
            Unavailable | unknown | Ready True AllNodesReady
            Working     | red     | Ready False Recovering
            Healthy     | green   | Ready True AllNodesReady, Stalled False ActionRecommended
            """)
    void theClusterItself(State expected, String health, String conditions) {
        assertThat(state(cluster(health, conditions))).isEqualTo(expected);
    }

    @Test
    void aRecoveryPointNeedsAnActionUnlessTheNextRunEndsThat() {
        RecoveryPointBuilder point = RecoveryPointBuilder.builder().action("take a Snapshot");
        ElasticClusterStatusBuilder status = ElasticClusterStatusBuilder.builder(green());

        assertThat(state(status.recoveryPoint(point.build()).build())).isEqualTo(State.NeedsAction);
        assertThat(state(status.recoveryPoint(point.untilNextRun(true).build()).build()))
                .isEqualTo(State.Healthy);
    }

    @Test
    void theMostUrgentOfManyProblemsAreListedAndAnEarlierVerdictIsNoInput() {
        List<CustomResource<?, ?>> all =
                new ArrayList<>(Collections.nCopies(30, resource("esrepo", "", "", "Reconciling True UnknownClient")));
        all.add(resource("esuser", "", "", "Stalled True RoleMissing"));

        ElasticClusterStatus status = judged(green(), all.toArray(CustomResource<?, ?>[]::new));

        assertThat(status.verdict().problems()).hasSize(20);
        assertThat(status.verdict().problems().getFirst().resource()).isEqualTo("esuser/x");
        assertThat(judged(status)).isEqualTo(judged(green()));
    }

    @Test
    void aResourceWhoseSpecCannotBeReadRefersToNothing() {
        for (String kind : KINDS.keySet()) {
            CustomResource<?, ?> unreadable = resource(kind, "", "", "Stalled True Unreadable");
            assertThat(ReferrerTargets.of(unreadable)).isEmpty();
            unreadable.setSpec(null);
            assertThat(ReferrerTargets.of(unreadable)).isEmpty();
            assertThat(ReferrerRule.of(unreadable)).isPresent();
        }
    }

    @Test
    void onlyTheOwnNamespaceAndGrantedOnesCount() {
        ElasticCluster cluster = JSON.unmarshal("""
                metadata: {name: es, namespace: shop}
                spec: {auth: {grants: [{namespace: web, roles: [viewer]}]}}
                """, ElasticCluster.class);

        assertThat(Stream.of("shop", "web", "other").filter(name -> ReferrerTargets.isAdmitted(cluster, name)))
                .containsExactly("shop", "web");
    }

    private static State state(ElasticClusterStatus cluster, CustomResource<?, ?>... others) {
        return judged(cluster, others).verdict().state();
    }

    private static ElasticClusterStatus judged(ElasticClusterStatus cluster, CustomResource<?, ?>... others) {
        return ClusterVerdictRule.judged(
                new ObjectMetaBuilder().withName("es").withNamespace("shop").build(),
                cluster,
                Stream.of(others)
                        .flatMap(other -> ReferrerRule.of(other).stream())
                        .toList());
    }

    private static ElasticClusterStatus green() {
        return cluster("green", "Ready True AllNodesReady");
    }

    private static ElasticClusterStatus cluster(String health, String conditions) {
        return JSON.unmarshal(
                "health: %s\nclusterUUID: u\nnodes: 3/3\nconditions: %s".formatted(health, conditions(conditions)),
                ElasticClusterStatus.class);
    }

    private static CustomResource<?, ?> resource(String kind, String spec, String status, String conditions) {
        return JSON.unmarshal("""
                metadata: {name: x, namespace: shop, generation: 1}
                spec: {%s}
                status: {conditions: %s, %s}
                """.formatted(spec, conditions(conditions), status), KINDS.get(kind));
    }

    /** From a list such as "Ready False KeysLost, Stalled True KeysLost". */
    private static String conditions(String list) {
        return Stream.of(list.split(", ", -1))
                .filter(condition -> !condition.isEmpty())
                .map(condition -> "{type: %s, status: '%s', reason: %s, message: why, observedGeneration: 1}"
                        .formatted((Object[]) condition.split(" ", -1)))
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
