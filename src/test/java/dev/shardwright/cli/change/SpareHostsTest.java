package dev.shardwright.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpareHostsTest {
    /** The rules of placement: {spread: Required, zoneKey: zone}. */
    private static final String REQUIRED = """
            affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
              {topologyKey: host, labelSelector: {matchLabels: {cluster: es}}}]}},
            topologySpreadConstraints: [
              {topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {cluster: es}}}]
            """;

    private static final List<Node> OLD = List.of(host("a1"), host("b1"), host("c1"));
    private static final List<Pod> PRODUCTION =
            List.of(pod("es-0", "a1", REQUIRED), pod("es-1", "b1", REQUIRED), pod("es-2", "c1", REQUIRED));

    @Test
    void aClusterForProductionNeedsAFreeHostInTheSameZone() {
        assertThat(moveFirst()).contains("b1 has a pod that this one must stay apart from (and 1 more)");
        assertThat(moveFirst(host("b2")).orElseThrow()).contains("b2 would not spread the nodes evenly by zone");
        assertThat(moveFirst(host("b2"), host("a2"))).isEmpty();
    }

    @Test
    void aHostMustAcceptThePod() {
        Node unready = host("a2");
        unready.getStatus().getConditions().getFirst().setStatus("Unknown");

        assertThat(moveFirst(unready).orElseThrow()).contains("a2 is not ready");
        assertThat(moveFirst(host("a2", "unschedulable: true")).orElseThrow()).contains("a2 is cordoned");
        assertThat(moveFirst(host("a2", "taints: [{key: gpu, effect: NoSchedule}]"))
                        .orElseThrow())
                .contains("a2 has the taint gpu");
    }

    @Test
    void withoutTheseRulesNodesShareAHostUntilItIsFull() {
        List<Pod> pods = List.of(pod("es-0", "a1", ""), pod("es-1", "a1", ""), pod("es-2", "b1", ""));
        SpareHosts spare = new SpareHosts(OLD.subList(0, 2), pods);

        assertThat(spare.move(pods.get(0))).isEmpty();
        assertThat(spare.move(pods.get(1)).orElseThrow()).startsWith("b1 has no room for the request memory");
    }

    @Test
    void aClusterOfTheSameNameInAnotherNamespaceIsNoObstacle() {
        Pod other = pod("es-1", "a2", REQUIRED);
        other.getMetadata().setNamespace("other");

        assertThat(new SpareHosts(List.of(host("a1"), host("a2")), List.of(PRODUCTION.getFirst(), other))
                        .move(PRODUCTION.getFirst()))
                .isEmpty();
    }

    @Test
    void aZoneThatThePodCannotUseDoesNotCount() {
        String rules = REQUIRED + ", nodeSelector: {zone: a}";
        List<Pod> pods = List.of(pod("es-0", "a1", rules), pod("es-1", "a2", rules));

        assertThat(new SpareHosts(List.of(host("a1"), host("a2"), host("a3"), host("b1")), pods).move(pods.getFirst()))
                .isEmpty();
    }

    private static Optional<String> moveFirst(Node... added) {
        return new SpareHosts(Stream.concat(OLD.stream(), Stream.of(added)).toList(), PRODUCTION)
                .move(PRODUCTION.getFirst());
    }

    private static Node host(String name) {
        return host(name, "");
    }

    /** The first letter of the name is the zone. It has room for two pods. */
    private static Node host(String name, String spec) {
        return Serialization.unmarshal("""
                metadata: {name: %1$s, labels: {host: %1$s, zone: %2$s}}
                spec: {%3$s}
                status: {allocatable: {memory: 16Gi}, conditions: [{type: Ready, status: "True"}]}
                """.formatted(name, name.charAt(0), spec), Node.class);
    }

    private static Pod pod(String name, String host, String spec) {
        return Serialization.unmarshal("""
                metadata: {name: %1$s, uid: %1$s-%2$s, namespace: shop, labels: {cluster: es}}
                spec: {nodeName: %2$s, containers: [{name: a, resources: {requests: {memory: 8Gi}}}], %3$s}
                """.formatted(name, host, spec.replace("\n", " ")), Pod.class);
    }
}
