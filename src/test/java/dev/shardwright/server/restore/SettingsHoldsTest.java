package dev.shardwright.server.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.cluster.security.realm.OperatorRole;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.snapshot.recovery.RecoveryPause;
import dev.shardwright.snapshot.recovery.StandbyPause;
import dev.shardwright.snapshot.steps.CompleteSearches;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ServerTest
@WholeCluster
@Tag(ServerTest.EACH_MAJOR)
@DisplayName("Cluster settings that the operator holds")
class SettingsHoldsTest {
    private static final String STORED = "/_cluster/settings?flat_settings=true";
    private static final String POLL = "data_streams.lifecycle.poll_interval";

    @Test
    @DisplayName("a swap and a restart overlap, a pause ends, and the printed request works")
    void eachIsGivenBack(Site site) {
        ServerClient elastic = site.elastic();
        JsonNode before = elastic.get(STORED);
        Target login = site.operatorLogin(OperatorRole.SNAPSHOTS);
        try (HttpData api = new HttpData(login)) {
            TargetCluster cluster = new TargetClusters(endpoint -> api).at(new ClusterEndpoint("es", login));
            Restore restore = new Restore();
            restore.setMetadata(new ObjectMetaBuilder()
                    .withNamespace("shop")
                    .withName("orders-1.0")
                    .build());

            swapBesideRestart(elastic, cluster, Holder.ofSwap(restore, false));
            assertThat(elastic.get(STORED)).isEqualTo(before);

            forcedDeletion(elastic, cluster, Holder.ofSwap(restore, true));
            assertThat(elastic.get(STORED)).isEqualTo(before);

            pauseOfAStandby(elastic, cluster);
            assertThat(elastic.get(STORED)).isEqualTo(before);
        }
    }

    private static void swapBesideRestart(ServerClient elastic, TargetCluster cluster, Holder holder) {
        JsonNode defaults = elastic.get(STORED + "&include_defaults=true").path("defaults");
        List<String> known =
                PartialResults.SETTINGS.stream().filter(defaults::has).toList();
        SettingsHolds holds = new SettingsHolds(cluster);
        CompleteSearches swap = new CompleteSearches(cluster, holder);

        holds.require(
                settings -> settings.add(Holder.RESTART, Scope.TRANSIENT, Map.of(PartialResults.SEARCH, "false")));
        swap.begin();
        holds.require(settings -> settings.release(Holder.RESTART::equals));

        JsonNode held = elastic.get(STORED).path("transient");
        assertThat(known)
                .contains(PartialResults.SEARCH)
                .allMatch(key -> held.path(key).asText().equals("false"));
        assertThat(held.has(holder.key())).isTrue();
        swap.end();
    }

    private static void forcedDeletion(ServerClient elastic, TargetCluster cluster, Holder holder) {
        new CompleteSearches(cluster, holder).begin();
        assertThat(elastic.get(STORED).path("transient").has(holder.key())).isTrue();

        String advice = HeldSettings.adviceToRelease(holder);
        elastic.send("PUT", "/_cluster/settings", advice.substring(advice.indexOf('{')));
    }

    private static void pauseOfAStandby(ServerClient elastic, TargetCluster cluster) {
        String tasks = "cluster.persistent_tasks.allocation.enable";
        elastic.send("PUT", "/_cluster/settings", "{\"persistent\": {\"" + tasks + "\": \"all\"}}");

        RecoveryPause.begin(cluster, false);
        StandbyPause.hold(cluster, List.of());
        JsonNode paused = elastic.get(STORED);
        assertThat(paused.path("transient")
                        .path("cluster.max_shards_per_node.frozen")
                        .asText())
                .isEqualTo("1000000");
        assertThat(paused.path("persistent").path(tasks).asText()).isEqualTo("none");
        assertThat(paused.path("persistent").has(POLL))
                .isEqualTo(paused.path("transient").has(POLL));

        assertThat(RecoveryPause.end(cluster, List.of(Paused.values()))).isEmpty();
        assertThat(elastic.get(STORED).path("persistent").path(tasks).asText()).isEqualTo("all");
        elastic.send("PUT", "/_cluster/settings", "{\"persistent\": {\"" + tasks + "\": null}}");
    }
}
