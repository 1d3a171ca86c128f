package dev.shardwright.cli.takeover.preflight;

import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Namespace;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.objects.Policies;
import dev.shardwright.cli.takeover.objects.Policies.Direction;
import dev.shardwright.cli.takeover.objects.Selectors;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.cli.takeover.source.NodeSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the NetworkPolicies of the namespace. Rules for addresses do not count, because those of pods change. */
final class NetworkChecks {
    private NetworkChecks() {}

    static void check(SourceFacts facts, TakeoverRecord record, PreflightFindings findings) {
        Namespace namespace = facts.namespace();
        if (facts.isRolling() && record.podLabels().isEmpty()) {
            findings.obstacle(
                    "The old pods have no label in common, so no NetworkPolicy can admit them. Add one with the old owner, or use --full-stop.");
        }
        for (NodeSet set : facts.source().sets()) {
            for (Node node : record.nodes()) {
                Map<String, String> ours =
                        new TreeMap<>(ObjectJson.texts(record.resource().at("/spec/metadata/labels")));
                ours.putAll(Labels.of(record.cluster()));
                ours.put(Labels.POOL, node.pool());
                List<NetworkPolicy> closed = new ArrayList<>(closing(namespace, Direction.Egress, ours, ours));
                if (facts.isRolling()) {
                    closed.addAll(closing(namespace, Direction.Ingress, set.podLabels(), ours));
                    closed.addAll(closing(namespace, Direction.Egress, set.podLabels(), ours));
                    closed.addAll(closing(namespace, Direction.Egress, ours, set.podLabels()));
                }
                closed.forEach(policy -> findings.obstacle(Metadata.title(policy)
                        + " blocks port 9300 from or to the new pods. Add a policy that allows it between the old pods"
                        + " and those with the label " + Labels.CLUSTER + "=" + record.cluster() + "."));
            }
            for (NetworkPolicy policy : namespace.all(Kind.NETWORK_POLICY)) {
                boolean limitsClients = Policies.selects(policy, Direction.Ingress, set.podLabels())
                        && Policies.rules(policy, Direction.Ingress).stream()
                                .noneMatch(rule -> rule.peers().isEmpty() && rule.hasPort(set.httpPort(), "http"));
                if (limitsClients && record.resource().at("/spec/networkPolicy").has("httpFrom")) {
                    findings.note("The new pods admit these clients to port 9200, by spec.networkPolicy.httpFrom: "
                            + record.resource().at("/spec/networkPolicy/httpFrom") + ".");
                } else if (limitsClients) {
                    findings.change(Metadata.title(policy)
                            + " limits who reaches the old pods, and the operator's policy opens port 9200 to all."
                            + " To keep the limit, name the clients in spec.networkPolicy.httpFrom.");
                }
                if (Policies.peers(policy, Direction.Egress).stream()
                        .anyMatch(peer -> Selectors.matches(peer, set.podLabels())
                                && !Selectors.matches(peer, Labels.of(record.cluster())))) {
                    findings.change(
                            Metadata.title(policy) + " lets clients reach the old pods by their labels. Add the label "
                                    + Labels.CLUSTER + "=" + record.cluster() + " as a peer.");
                }
            }
        }
    }

    /** Returns the policies of a pod, if none of them allows the transport port in this direction. */
    private static List<NetworkPolicy> closing(
            Namespace namespace, Direction direction, Map<String, String> pod, Map<String, String> peer) {
        List<NetworkPolicy> policies = namespace.all(Kind.NETWORK_POLICY).stream()
                .filter(policy -> Policies.selects(policy, direction, pod))
                .toList();
        boolean open = policies.stream()
                .flatMap(policy -> Policies.rules(policy, direction).stream())
                .filter(rule -> rule.hasPort(Names.TRANSPORT_PORT, "transport"))
                .anyMatch(rule ->
                        rule.peers().isEmpty() || rule.peers().stream().anyMatch(one -> admits(one, namespace, peer)));
        return open ? List.of() : policies;
    }

    private static boolean admits(NetworkPolicyPeer peer, Namespace namespace, Map<String, String> pod) {
        return peer.getIpBlock() == null
                && Selectors.matches(
                        peer.getNamespaceSelector(), Map.of("kubernetes.io/metadata.name", namespace.name()))
                && Selectors.matches(peer.getPodSelector(), pod);
    }
}
