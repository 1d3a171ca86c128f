package dev.shardwright.cluster.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.kubernetes.DesiredObject;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.UpToDateCache;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What is remembered belongs to one cluster, and goes with it alone. */
class UpToDateCacheTest {
    private final UpToDateCache settled = new UpToDateCache();

    @Test
    void forgettingAClusterLeavesThoseWhoseNamesBeginAlike() {
        for (String cluster : new String[] {"es", "es2", "es-data"}) {
            settled.remember(wanted("ns", cluster), "digest", seen("ns", cluster));
            settled.remember(wanted("other", cluster), "digest", seen("other", cluster));
        }
        settled.forget(new ResourceID("es", "ns"));
        assertThat(isSo("ns", "es")).isFalse();
        assertThat(isSo("ns", "es2")).isTrue();
        assertThat(isSo("ns", "es-data")).isTrue();
        assertThat(isSo("other", "es")).isTrue();
    }

    /** Or every change of the spec would leave something behind. */
    @Test
    void newRevisionOfAPoolTakesThePlaceOfTheOneBefore() {
        ConfigMap first = revision("es-data-1");
        ConfigMap second = revision("es-data-2");
        settled.remember(DesiredObject.of(ConfigMap.class, first), "digest", first);
        assertThat(settled.isUpToDate(DesiredObject.of(ConfigMap.class, first), first))
                .isTrue();
        assertThat(settled.isUpToDate(DesiredObject.of(ConfigMap.class, second), "digest", second))
                .isFalse();
        settled.remember(DesiredObject.of(ConfigMap.class, second), "digest", second);
        assertThat(settled.isUpToDate(DesiredObject.of(ConfigMap.class, second), second))
                .isTrue();
        assertThat(settled.isUpToDate(DesiredObject.of(ConfigMap.class, first), first))
                .isFalse();
    }

    private static ConfigMap revision(String name) {
        return new ConfigMapBuilder(seen("ns", "es"))
                .editMetadata()
                .withName(name)
                .addToLabels(Labels.POOL, "data")
                .endMetadata()
                .build();
    }

    @Test
    void objectWithoutOurLabelIsNeverSettled() {
        ConfigMap bare = seen("ns", "es");
        bare.getMetadata().setLabels(Map.of());
        settled.remember(wanted("ns", "es"), "digest", bare);
        assertThat(settled.isUpToDate(wanted("ns", "es"), bare)).isFalse();
        assertThat(isSo("ns", "es")).isFalse();
    }

    private boolean isSo(String namespace, String cluster) {
        boolean so = settled.isUpToDate(wanted(namespace, cluster), seen(namespace, cluster));
        assertThat(settled.isUpToDate(wanted(namespace, cluster), "digest", seen(namespace, cluster)))
                .isEqualTo(so);
        return so;
    }

    private static DesiredObject<ConfigMap> wanted(String namespace, String cluster) {
        return DesiredObject.of(ConfigMap.class, seen(namespace, cluster));
    }

    private static ConfigMap seen(String namespace, String cluster) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(cluster + "-zones")
                .withUid("uid")
                .withResourceVersion("1")
                .withLabels(Labels.of(cluster))
                .endMetadata()
                .build();
    }
}
