package dev.shardwright.cluster.status;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.status.Reports.stalled;
import static dev.shardwright.cluster.status.Reports.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.CertificateStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.security.Credentials;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "No action needed" is a claim, and a step that cannot finish is not started. */
class TrueClaimsTest {
    private static Scene scene() {
        return Scene.running("master 3 master", "data 2 data").answers(a -> a.shards("logs/0: es-data-0 es-data-1"));
    }

    @Test
    void floodStage() {
        Scene scene = scene().answers(a -> a.blocks(new WriteBlocks(List.of("logs"), List.of())));
        assertThat(stalled(scene)).startsWith("True WritesBlocked").contains("flood-stage", "logs", "storage.size");
        assertThat(text(Reports.of(scene), "Ready")).contains("refuses writes");
    }

    @Test
    void readOnlyCluster() {
        Scene scene = scene().answers(a -> a.blocks(new WriteBlocks(List.of(), List.of("cluster.blocks.read_only"))));
        assertThat(stalled(scene)).startsWith("True WritesBlocked").contains("cluster.blocks.read_only");
    }

    @Test
    void endOfACertificateIsADeadline() {
        Instant soon = NOW.plusSeconds(300);
        Instant late = NOW.plus(Duration.ofDays(30));
        List<CertificateStatus> ends = List.of(
                new CertificateStatus("http", null, soon.toString(), null),
                new CertificateStatus("http-ca", null, late.toString(), null));
        assertThat(with(ends, List.of()).deadlines()).contains(soon).doesNotContain(late);
    }

    @Test
    void expiredCertificateNeedsAction() {
        Problem expired = new Problem(ConditionReason.HttpCertificateExpired, "it has expired");
        assertThat(text(with(List.of(), List.of(expired)), "Stalled"))
                .startsWith("False ActionRecommended")
                .contains("it has expired");
    }

    @ParameterizedTest
    @CsvSource({"enable,none", "enable,primaries", "enable,NEW_PRIMARIES", "exclude._name,es-data-*"})
    void restartDoesNotStartIfItsReplicasCannotComeBack(String key, String value) {
        Scene scene = scene().changed().answers(a -> a.setting(key, value));
        assertThat(scene.replaced()).isEmpty();
        assertThat(stalled(scene))
                .startsWith("True ShardsNotAllocated")
                .contains("cluster.routing.allocation." + key + " is " + value, "ignoreRules");
        assertThat(scene.wantsWith("update: {ignoreRules: [ClusterNotHealthy]}").replaced())
                .hasSize(1);
    }

    @Test
    void settingOfAnIndexCountsMoreThanThatOfTheCluster() {
        assertThat(stalled(scene().changed().answers(a -> a.indexSetting("logs", "enable", "none"))))
                .contains("index.routing.allocation.enable of logs is none");
        assertThat(scene().changed()
                        .answers(a -> a.setting("enable", "none").indexSetting("logs", "enable", "all"))
                        .replaced())
                .hasSize(1);
    }

    @Test
    void restartStartsIfNoReplicaIsKeptOut() {
        assertThat(Scene.running("all 1 master,data")
                        .changed()
                        .answers(a -> a.shards("logs/0: es-all-0 -").setting("enable", "none"))
                        .replaced())
                .as("a primary shard starts from its disk")
                .hasSize(1);
        assertThat(Scene.running("master 3 master", "data 3 data")
                        .changed()
                        .answers(a -> a.shards("logs/0: es-data-2 es-data-1").setting("exclude._name", "es-data-2"))
                        .replaced())
                .as("another node can take the copy")
                .containsExactly("es-data-2");
    }

    @Test
    void allocationMayBeEnabledInCapitals() {
        Scene scene = Scene.running("master 3 master", "data 3 data")
                .wants("master 3 master", "data 2 data")
                .answers(a -> a.shards("logs/0: es-data-2 es-data-1").setting("enable", "ALL"));
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.DrainInProgress);
    }

    @Test
    void replicasThatASettingKeepsUnassignedNeedAction() {
        Scene scene = scene().answers(a -> a.health(ClusterHealth.Status.YELLOW)
                .explains(new AllocationExplanation("logs[0]", "no", "", Map.of("enable", "enable=none"))));
        assertThat(stalled(scene)).startsWith("False ActionRecommended").contains("logs[0]", "enable=none");
    }

    @Test
    void shardThatHasAPlaceNeedsNoAction() {
        Scene scene = scene().answers(a -> a.health(ClusterHealth.Status.YELLOW)
                .explains(new AllocationExplanation("logs[0]", "yes", "", Map.of("filter", "one node is drained"))));
        assertThat(stalled(scene)).startsWith("False NoActionNeeded");
    }

    private static ReconcileResult with(List<CertificateStatus> certificates, List<Problem> warnings) {
        Credentials credentials = new Credentials(
                List.of(),
                name -> Optional.empty(),
                "",
                List.of(),
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                certificates,
                false,
                List.of(),
                warnings);
        return Reports.of(scene().wanted(), scene().observe(), credentials, NOW);
    }
}
