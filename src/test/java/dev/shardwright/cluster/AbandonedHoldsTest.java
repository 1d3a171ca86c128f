package dev.shardwright.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.snapshot.FakeMarks;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AbandonedHoldsTest {
    private static final HasMetadata RESTORE = named(new Restore(), "orders.0");
    private static final HasMetadata MIGRATION = named(new Migration(), "orders.0");

    private final FakeElasticsearch server = new FakeElasticsearch();
    private final TargetCluster cluster = FakeMarks.in(server);

    private static HasMetadata named(HasMetadata resource, String name) {
        resource.setMetadata(
                new ObjectMetaBuilder().withNamespace("shop").withName(name).build());
        return resource;
    }

    private void hold(Holder holder) {
        new SettingsHolds(cluster)
                .require(settings -> settings.add(holder, Scope.TRANSIENT, Map.of(PartialResults.SEARCH, "false")));
    }

    private void release(HasMetadata... unfinished) {
        assertThat(AbandonedHolds.release(cluster, false, () -> List.of(unfinished)))
                .isTrue();
    }

    @Test
    void theHoldOfAResourceGoesWithIt() {
        hold(Holder.ofSwap(RESTORE, false));
        hold(Holder.ofRate(RESTORE));
        hold(Holder.ofSwap(MIGRATION, false));

        release(RESTORE, MIGRATION);
        assertThat(server.transientSettings).hasSize(5);

        release(MIGRATION, named(new Restore(), "other"));
        assertThat(server.transientSettings)
                .hasSize(3)
                .containsKeys(PartialResults.SEARCH, "cluster.metadata.shardwright_swap_Migration_orders_0");

        release();
        assertThat(server.transientSettings).isEmpty();
    }

    static List<Holder> others() {
        return List.of(Holder.RESTART, Holder.ofSwap(RESTORE, true));
    }

    @ParameterizedTest
    @MethodSource("others")
    void aHoldThatAnotherPartReleasesStays(Holder holder) {
        hold(holder);
        release();
        assertThat(server.transientSettings).containsKeys(PartialResults.SEARCH, holder.key());
    }

    @Test
    void theHoldOfATakeoverStaysOnlyDuringIt() {
        server.persistentSettings.put(PartialResults.SEARCH, new TextNode("false"));
        server.persistentSettings.put(Holder.TAKEOVER.key(), new TextNode(PartialResults.SEARCH));

        AbandonedHolds.release(cluster, true, List::of);
        assertThat(server.persistentSettings).hasSize(2);

        release();
        assertThat(server.persistentSettings).isEmpty();
    }

    @Test
    void theHoldOfAnEarlierSwapStaysWhileAnyResourceCanBeItsHolder() {
        server.transientSettings.put(PartialResults.SEARCH, new TextNode("false"));
        server.transientSettings.put("cluster.metadata.shardwright_swap", new TextNode("goods-2"));

        release(MIGRATION);
        assertThat(server.transientSettings).hasSize(2);

        release();
        assertThat(server.transientSettings).isEmpty();
    }

    @Test
    void nothingIsReleasedWhileTheResourcesAreUnknown() {
        hold(Holder.ofSwap(RESTORE, false));

        assertThat(AbandonedHolds.release(cluster, false, () -> {
                    throw new KubernetesClientException("no answer");
                }))
                .isFalse();
        assertThat(server.transientSettings).hasSize(3);
    }
}
