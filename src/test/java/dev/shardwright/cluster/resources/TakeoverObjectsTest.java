package dev.shardwright.cluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The objects of a cluster while spec.takeover is set. */
class TakeoverObjectsTest {
    private static ElasticCluster takeover(String fields) {
        return Fixtures.clusterWith("takeover: {clusterUUID: " + Fixtures.UUID + ", " + fields + "}");
    }

    private static StatefulSet set() {
        return new World(Fixtures.clusterWith("volumeRetention: Delete"))
                .statefulSets()
                .observe()
                .statefulSets()
                .getFirst();
    }

    private static List<Map<String, String>> admitted(ElasticCluster cluster) {
        return NodeNetworkPolicy.of(cluster, "operators").getSpec().getIngress().getFirst().getFrom().stream()
                .map(peer -> peer.getPodSelector().getMatchLabels())
                .toList();
    }

    @Test
    void transportPortAdmitsThePodsOfTheOldOwner() {
        assertThat(admitted(takeover("podLabels: {app: old}")))
                .containsExactly(Labels.selector("es"), Map.of("app", "old"));
    }

    @Test
    void noLabelsAdmitNoOtherPod() {
        assertThat(admitted(takeover("podLabels: {}"))).containsExactly(Labels.selector("es"));
    }

    @Test
    void seedHostsAreLines() {
        assertThat(ConfigMaps.seedHosts(takeover("seedHosts: [a, 'b:9301']")).getData())
                .containsExactly(Map.entry("unicast_hosts.txt", "a\nb:9301"));
    }

    @Test
    void claimsOutliveTheResource() {
        assertThat(TakeoverStatefulSet.during(set(), true)
                        .getSpec()
                        .getPersistentVolumeClaimRetentionPolicy()
                        .getWhenDeleted())
                .isEqualTo("Retain");
    }

    @Test
    void onlyNodesWithStateRefuseAnEmptyVolume() {
        assertThat(variables(TakeoverStatefulSet.during(set(), true))).contains("NEEDS_NODE_STATE");
        assertThat(variables(TakeoverStatefulSet.during(set(), false))).doesNotContain("NEEDS_NODE_STATE");
    }

    @Test
    void additionsAreMadeOnceAndLeaveNothing() {
        StatefulSet during = TakeoverStatefulSet.during(set(), true);

        assertThat(TakeoverStatefulSet.during(during, true)).isEqualTo(during);
        assertThat(TakeoverStatefulSet.after(during).getSpec().getTemplate())
                .isEqualTo(set().getSpec().getTemplate())
                .isNotEqualTo(during.getSpec().getTemplate());
    }

    private static List<String> variables(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getInitContainers().stream()
                .flatMap(container -> container.getEnv().stream())
                .map(EnvVar::getName)
                .toList();
    }
}
