package dev.shardwright.e2e.upgrade;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Elasticsearch 8 archives a setting of 7.17 that it no longer has, and then refuses every change of cluster settings. */
@EndToEnd
@Tag("full")
@DisplayName("Refused requests")
class RefusedRequestTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String SETTING = "cluster.routing.allocation.disk.include_relocations";
    private static final String REMEDY = "PUT /_cluster/settings '";
    private static final String PARTIAL_RESULTS = "search.default_allow_partial_results";

    @Test
    @DisplayName(
            "an archived setting is named before an upgrade; a refused drain is Stalled, and its command ends that")
    void archivedSetting(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        ClusterManifest one = oneNodeOf7();
        Cluster cluster = withSettingThat8Archives(namespaces.open("refused").apply(one));
        // With the user's own value, the drain is the first change of settings that the operator asks for.
        cluster.elastic().send("PUT", "/_cluster/settings", "{\"persistent\": {\"" + PARTIAL_RESULTS + "\": true}}");

        ClusterManifest next = one.withVersion(AVAILABLE.major(8));
        cluster.namespace().apply(next);
        Condition blocked = cluster.awaitStalledMessage("would archive these settings", SOON);
        assertThat(blocked.getReason()).isEqualTo("UpgradeBlocked");
        assertThat(blocked.getMessage()).contains(SETTING, REMEDY);
        applyAndWait(cluster, next.put("/update/ignoreRules", "[UpgradeBlocked]"), A_FEW_NODES);

        cluster.namespace()
                .apply(next.put("/update/check", AVAILABLE.major(9))
                        .with(m -> m.pools().add(m.pool("node").deepCopy().put("name", "more")))
                        .putInPool("more", "roles", "[data]"));
        assertThat(cluster.await("Upgradeable", "False", A_FEW_NODES).getMessage())
                .contains("archived." + SETTING, REMEDY);
        cluster.elastic().awaitGreen(2, A_FEW_NODES);
        cluster.elastic()
                .send("PUT", "/orders", "{\"settings\": {\"number_of_shards\": 4, \"number_of_replicas\": 0}}");
        cluster.elastic().index("orders", 100);

        cluster.namespace().apply(next);
        cluster.awaitPlan("the refused drain", SOON, node -> String.valueOf(node.message())
                .contains("its drain has not started"));
        Condition refused = cluster.awaitStalledMessage("Draining [single-more-0] failed", SOON);
        assertThat(refused.getStatus() + " " + refused.getReason()).isEqualTo("True RequestRefused");
        assertThat(refused.getMessage()).contains("unknown setting [archived." + SETTING + "]");
        Waiting.during(
                "Stalled stays as it is", Duration.ofSeconds(25), cluster::progress, () -> cluster.condition("Stalled")
                        .equals(Optional.of(refused)));

        followAdvice(cluster, refused);
        cluster.awaitSettled(A_FEW_NODES);
        assertThat(cluster.elastic().nodes()).containsExactly("single-node-0");
        assertThat(cluster.elastic().count("orders")).isEqualTo(100);
        cluster.namespace().delete();
    }

    @Test
    @DisplayName("after a forced upgrade, partial results stay off until the printed command removes what was archived")
    void archivedSettingDuringRestart(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        ClusterManifest one = oneNodeOf7();
        Cluster cluster = withSettingThat8Archives(namespaces.open("archived").apply(one));

        cluster.namespace().apply(one.withVersion(AVAILABLE.major(8)).put("/update/ignoreRules", "[UpgradeBlocked]"));
        Condition refused = cluster.awaitStalledMessage("unknown setting [archived." + SETTING + "]", A_FEW_NODES);
        assertThat(refused.getStatus() + " " + refused.getReason()).isEqualTo("True RequestRefused");
        assertThat(settings(cluster)).contains(PARTIAL_RESULTS);

        followAdvice(cluster, refused);
        cluster.awaitSettled(A_FEW_NODES);
        assertThat(settings(cluster)).doesNotContain(PARTIAL_RESULTS, SETTING);
        cluster.namespace().delete();
    }

    private static ClusterManifest oneNodeOf7() {
        return ClusterManifest.load("single")
                .withVersion(AVAILABLE.major(7))
                .withoutOwnIndices()
                .withoutTrial();
    }

    private static Cluster withSettingThat8Archives(Cluster cluster) {
        cluster.awaitGreen()
                .elastic()
                .send("PUT", "/_cluster/settings", "{\"persistent\": {\"" + SETTING + "\": false}}");
        return cluster;
    }

    private static String settings(Cluster cluster) {
        return cluster.elastic().get("/_cluster/settings?flat_settings").toString();
    }

    private static void followAdvice(Cluster cluster, Condition refused) {
        String message = refused.getMessage();
        cluster.elastic()
                .send(
                        "PUT",
                        "/_cluster/settings",
                        message.substring(message.indexOf(REMEDY) + REMEDY.length(), message.lastIndexOf('}') + 1));
    }
}
