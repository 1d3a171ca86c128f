package dev.shardwright.cluster.status;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.status.Reports.ago;
import static dev.shardwright.cluster.status.Reports.stalled;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation.StoredCopy;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth.Status;
import dev.shardwright.cluster.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the status says about copies that Elasticsearch does not start. */
class ShardFindingsTest extends ReconciledOverTime {
    private static final String NO_COPY = "no_valid_shard_copy";

    @ParameterizedTest
    @CsvSource({
        "no, max_retry, true, true, is damaged on es-data-0: error, docs/repair-a-shard.md",
        "no, max_retry, true, false, cannot start: error, retry_failed",
        "no, restore_in_progress, true, false, has failed: error, restore the index again",
        "no, disk_threshold, true, false, disk_threshold: refused, ShardsStuck",
        "no_valid_shard_copy, , true, true, is damaged on es-data-0: error, docs/repair-a-shard.md",
        "no_valid_shard_copy, , false, false, only an outdated copy, bring that node back"
    })
    void causeComesBeforeItsStepWhileOtherShardsRecover(
            String decision, String decider, boolean inSync, boolean damaged, String cause, String step) {
        Scene scene = red(
                decision,
                decider == null ? Map.of() : Map.of(decider, "refused"),
                Optional.of(new StoredCopy("es-data-0", inSync, damaged)),
                40);
        assertThat(stalled(scene)).startsWith("True ShardsNotAllocated").containsSubsequence(cause, step);
        assertThat(ShardFindings.recoversPrimaries(Reports.of(scene))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "throttled", "awaiting_info"})
    void shardThatIsOnItsWayIsNoAlarm(String decision) {
        Scene scene = red(decision, Map.of("filter", "one node"), Optional.empty(), 4000);
        assertThat(stalled(scene)).startsWith("False");
        assertThat(ShardFindings.advice(Reports.of(scene))).isEmpty();
        assertThat(ShardFindings.recoversPrimaries(Reports.of(scene))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "shardwright-drill-1a-logs, the copy of a drill",
        ".ds-shardwright-drill-1a-logs-000001, the copy of a drill",
        ".shardwright.drill.1a.logs.copy, the copy of a drill",
        ".shardwright.proof.1a.copy, the copy of a proof",
        "shardwright-proof-1a, the copy of a proof",
        "logs, error; primary shards are missing"
    })
    void redCopyOfATestIsExplainedAtOnce(String index, String words) {
        var why = new AllocationExplanation(index + "[0]", "no", "", Map.of("restore_in_progress", "failed"), "error");
        assertThat(Reports.text(Reports.of(scene(Status.RED, why, index + "/0: -")), "Ready"))
                .contains("HealthRed", words);
    }

    @Test
    void refusalMustLastAMoment() {
        assertThat(stalled(red(NO_COPY, Map.of(), Optional.empty(), 5))).startsWith("False");
    }

    /** Elasticsearch asks each node that joins for its copies, and decides again. */
    @Test
    void lossStaysReportedUntilElasticsearchHasDecidedAgain() {
        Scene unexplained = Scene.running("master 3 master", "data 2 data")
                .answers(a -> a.shards("logs/0: -").health(Status.RED));
        for (Scene undecided : List.of(asking(), unexplained)) {
            reconcile(lost());
            reconcile(undecided);
            assertThat(Reports.text(last, "Stalled")).startsWith("True ShardsNotAllocated");
        }
        reconcile(red("throttled", Map.of(), Optional.empty(), 40));
        assertThat(Reports.text(last, "Stalled")).startsWith("False");
    }

    @Test
    void reportedLossEndsWhileADataNodeIsAway() {
        reconcile(lost());
        reconcile(asking().away("es-data-0"));
        assertThat(ShardFindings.of(last)).isEmpty();
    }

    @Test
    void missingDataNodeComesBeforeAnyRestore() {
        ReconcileResult report = Reports.of(lost().away("es-data-0"));
        assertThat(ShardFindings.of(report)).isEmpty();
        assertThat(ShardFindings.advice(report).map(Finding::message))
                .singleElement()
                .asString()
                .contains("es-data-0", "Do not delete");
        assertThat(ShardFindings.of(Reports.of(lost().away("es-master-2")))).hasSize(1);
    }

    @Test
    void nodeThatHasNeverJoinedHidesNoLoss() {
        assertThat(ShardFindings.of(Reports.of(lost().wants("master 3 master", "data 3 data"))))
                .hasSize(1);
    }

    @Test
    void podWithTheLastCopyStaysIfItsClaimIsBeingDeleted() {
        Scene scene = red(NO_COPY, Map.of(), Optional.of(new StoredCopy("es-data-0", true, false)), 40);
        assertThat(stalled(scene)).contains("then delete the pod");
        assertThat(ShardFindings.of(Reports.of(scene.world(w -> w.deleteClaim("es-data-0"))))
                        .map(Finding::message))
                .singleElement()
                .asString()
                .contains("Do not delete the pod");
    }

    @Test
    void newVolumesAreNamed() {
        Scene scene = lost().with("restoreFrom: {repositoryRef: {name: backups}}")
                .world(w ->
                        w.changeClaim("es-data-0", claim -> claim.getMetadata().setCreationTimestamp(ago(30))));
        assertThat(ShardFindings.of(Reports.of(scene)).map(Finding::message))
                .singleElement()
                .asString()
                .containsSubsequence("a copy of logs[0]", "new volumes: es-data-0.", "spec.restoreFrom does not act");
    }

    @ParameterizedTest
    @ValueSource(strings = {"same_shard", "filter", "disk_threshold", "enable", "max_retry"})
    void replicaWithoutAPlaceBlocksEvictions(String decider) {
        assertThat(stalled(yellow("no", decider)))
                .startsWith("False ActionRecommended")
                .containsOnlyOnce("logs[0]")
                .contains("no pod can be evicted", "es-data, es-master");
        assertThat(stalled(yellow("throttled", decider))).startsWith("False NoActionNeeded");
        assertThat(BlockedEvictions.of(Reports.of(yellow("no", decider).away("es-data-1"))))
                .isEmpty();
    }

    private static Scene yellow(String decision, String decider) {
        return scene(
                Status.YELLOW,
                new AllocationExplanation("logs[0]", decision, "", Map.of(decider, "refused")),
                "logs/0: es-data-0 -");
    }

    private static Scene asking() {
        return red("awaiting_info", Map.of(), Optional.empty(), 40);
    }

    private static Scene lost() {
        return red(NO_COPY, Map.of(), Optional.empty(), 40);
    }

    private static Scene red(String decision, Map<String, String> refusals, Optional<StoredCopy> copy, int seconds) {
        var why = new AllocationExplanation(
                "logs[0]",
                decision,
                "",
                refusals,
                "error",
                copy,
                Optional.of(NOW.minusSeconds(seconds)),
                Optional.empty());
        return scene(Status.RED, why, "logs/0: -", "other/0: ~es-data-1");
    }

    private static Scene scene(Status health, AllocationExplanation why, String... shards) {
        return Scene.running("master 3 master", "data 2 data")
                .answers(a -> a.shards(shards).health(health).explains(why));
    }
}
