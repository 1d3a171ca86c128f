package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.Takeover;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The NetworkPolicy of a cluster: the transport port is open only to its own nodes, the HTTP port to the clients of
 * httpFrom or else to all. The readiness port sends no data, and stays open: in a mesh, probes do not have the address of
 * the host.
 */
public final class NodeNetworkPolicy {
    /** The selector of the operator's Deployment, in the manifests and in the chart. */
    private static final Map<String, String> OPERATOR = Map.of(Labels.NAME, "shardwright-operator");

    private static final Map<String, String> COPIES = Map.of(Labels.NAME, "shardwright-copy");
    private static final Map<String, String> KIBANAS = Map.of(Labels.NAME, "kibana", Labels.MANAGED_BY, Names.OPERATOR);

    private NodeNetworkPolicy() {}

    public static NetworkPolicy of(ElasticCluster cluster, String operatorNamespace) {
        List<NetworkPolicyPeer> clients = cluster.getSpec().networkPolicy().httpFrom();
        NetworkPolicyIngressRule transport = rule(nodes(cluster), Names.TRANSPORT_PORT);
        if (clients == null) {
            return of(cluster, List.of(transport, rule(List.of(), Names.HTTP_PORT, Names.READINESS_PORT)));
        }
        // The list does not depend on the Kibanas and Migrations that exist, so their pods never wait for the policy.
        List<NetworkPolicyPeer> admitted = new ArrayList<>(clients);
        admitted.addAll(List.of(operator(operatorNamespace), ownNodes(cluster), pods(KIBANAS), pods(COPIES)));
        return of(cluster, List.of(transport, rule(admitted, Names.HTTP_PORT), rule(List.of(), Names.READINESS_PORT)));
    }

    /** A peer without pods, by which the policy of a first start differs from one for an empty httpFrom. */
    public static NetworkPolicyPeer unnamedClients() {
        return pods(Map.of(Labels.MANAGED_BY, Names.OPERATOR, Labels.UNNAMED_CLIENTS, "true"));
    }

    /** Whether a peer has only pods that the operator runs, and so no application. */
    public static boolean isOwn(NetworkPolicyPeer peer) {
        Map<String, String> labels =
                peer.getPodSelector() == null ? Map.of() : peer.getPodSelector().getMatchLabels();
        return Names.OPERATOR.equals(labels.get(Labels.MANAGED_BY)) || labels.equals(OPERATOR) || labels.equals(COPIES);
    }

    /** Whether a rule of any policy applies to the HTTP port of the nodes. */
    public static boolean coversHttp(NetworkPolicyIngressRule rule) {
        return rule.getPorts().isEmpty() || rule.getPorts().stream().anyMatch(NodeNetworkPolicy::coversHttp);
    }

    private static boolean coversHttp(NetworkPolicyPort port) {
        if (port.getProtocol() != null && !port.getProtocol().equals("TCP")) {
            return false;
        }
        if (port.getPort() == null) {
            return true;
        }
        if (port.getPort().getValue() instanceof Integer first) {
            return first <= Names.HTTP_PORT
                    && Names.HTTP_PORT <= (port.getEndPort() == null ? first : port.getEndPort());
        }
        return "http".equals(port.getPort().getStrVal());
    }

    static NetworkPolicy of(ElasticCluster cluster, List<NetworkPolicyIngressRule> rules) {
        String name = cluster.getMetadata().getName();
        return new NetworkPolicyBuilder()
                .withMetadata(
                        Ownership.metadata(cluster, Names.networkPolicy(name)).build())
                .withNewSpec()
                .withPolicyTypes("Ingress")
                .withPodSelector(selector(Labels.selector(name)))
                .withIngress(rules)
                .endSpec()
                .build();
    }

    /** Without peers it admits all, and without ports it applies to all. */
    static NetworkPolicyIngressRule rule(List<NetworkPolicyPeer> from, Integer... ports) {
        return new NetworkPolicyIngressRule(
                from,
                Stream.of(ports)
                        .map(port -> new NetworkPolicyPort(null, new IntOrString(port), "TCP"))
                        .toList());
    }

    static NetworkPolicyPeer operator(String namespace) {
        return new NetworkPolicyPeer(
                null, selector(Map.of("kubernetes.io/metadata.name", namespace)), selector(OPERATOR));
    }

    static NetworkPolicyPeer ownNodes(ElasticCluster cluster) {
        return pods(Labels.selector(cluster.getMetadata().getName()));
    }

    /** During a takeover, also those of the old owner. A selector without labels would admit all pods. */
    private static List<NetworkPolicyPeer> nodes(ElasticCluster cluster) {
        Stream<NetworkPolicyPeer> ofOldOwner = Stream.ofNullable(
                        cluster.getSpec().takeover())
                .map(Takeover::podLabels)
                .filter(l -> !l.isEmpty())
                .map(NodeNetworkPolicy::pods);
        return Stream.concat(Stream.of(ownNodes(cluster)), ofOldOwner).toList();
    }

    private static NetworkPolicyPeer pods(Map<String, String> labels) {
        return new NetworkPolicyPeer(null, null, selector(labels));
    }

    private static LabelSelector selector(Map<String, String> labels) {
        return new LabelSelector(List.of(), labels);
    }
}
