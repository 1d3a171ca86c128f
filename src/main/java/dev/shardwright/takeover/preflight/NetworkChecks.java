package dev.shardwright.takeover.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.objects.Selectors;
import dev.shardwright.takeover.plan.TakeoverRecord;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.takeover.source.NodeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Checks the NetworkPolicies of the namespace. Rules for addresses do not count, because those of pods change. */
final class NetworkChecks {
    private NetworkChecks() {}

    static void check(Survey survey, TakeoverRecord record, Findings findings) {
        Namespace namespace = survey.namespace();
        if (survey.isRolling() && record.podLabels().isEmpty()) {
            findings.obstacle(
                    "The old pods have no label in common, so no NetworkPolicy can admit them. Add one with the old owner, or use --full-stop.");
        }
        for (NodeSet set : survey.source().sets()) {
            for (Node node : record.nodes()) {
                Map<String, String> ours =
                        new TreeMap<>(Json.texts(record.resource().at("/spec/metadata/labels")));
                ours.putAll(Labels.of(record.cluster()));
                ours.put(Labels.POOL, node.pool());
                List<KubeObject> closed = new ArrayList<>(closing(namespace, "Egress", ours, ours));
                if (survey.isRolling()) {
                    closed.addAll(closing(namespace, "Ingress", set.podLabels(), ours));
                    closed.addAll(closing(namespace, "Egress", set.podLabels(), ours));
                    closed.addAll(closing(namespace, "Egress", ours, set.podLabels()));
                }
                closed.forEach(policy -> findings.obstacle(policy
                        + " blocks port 9300 from or to the new pods. Add a policy that allows it between the old pods"
                        + " and those with the label " + Labels.CLUSTER + "=" + record.cluster() + "."));
            }
            for (KubeObject policy : namespace.all(Kind.NETWORK_POLICY)) {
                boolean limitsClients = selects(policy, "Ingress", set.podLabels())
                        && policy.at("/spec/ingress")
                                .valueStream()
                                .noneMatch(
                                        rule -> rule.path("from").isEmpty() && hasPort(rule, set.httpPort(), "http"));
                if (limitsClients) {
                    findings.change(
                            policy
                                    + " limits who reaches the old pods, and the operator's policy opens port 9200 to all."
                                    + " To keep the limit, set spec.networkPolicy.disabled and write a policy for the new pods.");
                }
                if (policy.at("/spec/egress").findValues("podSelector").stream()
                        .anyMatch(peer -> Selectors.matches(peer, set.podLabels())
                                && !Selectors.matches(peer, Labels.of(record.cluster())))) {
                    findings.change(policy + " lets clients reach the old pods by their labels. Add the label "
                            + Labels.CLUSTER + "=" + record.cluster() + " as a peer.");
                }
            }
        }
    }

    /** The policies of a pod, if none of them allows the transport port in this direction. */
    private static List<KubeObject> closing(
            Namespace namespace, String direction, Map<String, String> pod, Map<String, String> peer) {
        List<KubeObject> policies = namespace.all(Kind.NETWORK_POLICY).stream()
                .filter(policy -> selects(policy, direction, pod))
                .toList();
        boolean open = policies.stream()
                .flatMap(policy ->
                        policy.at("/spec/" + direction.toLowerCase(Locale.ROOT)).valueStream())
                .filter(rule -> hasPort(rule, Names.TRANSPORT_PORT, "transport"))
                .map(rule -> rule.path(direction.equals("Ingress") ? "from" : "to"))
                .anyMatch(peers -> peers.isEmpty()
                        || peers.valueStream()
                                .anyMatch(one -> !one.has("ipBlock")
                                        && Selectors.matches(
                                                one.path("namespaceSelector"),
                                                Map.of("kubernetes.io/metadata.name", namespace.name()))
                                        && Selectors.matches(one.path("podSelector"), peer)));
        return open ? List.of() : policies;
    }

    private static boolean selects(KubeObject policy, String direction, Map<String, String> pod) {
        return policy.at("/spec/policyTypes").valueStream().anyMatch(type -> type.asText()
                        .equals(direction))
                && Selectors.matches(policy.at("/spec/podSelector"), pod);
    }

    private static boolean hasPort(JsonNode rule, int number, String name) {
        return rule.path("ports").isEmpty()
                || rule.path("ports")
                        .valueStream()
                        .filter(port -> port.path("protocol").asText("TCP").equals("TCP"))
                        .anyMatch(port -> !port.has("port")
                                || port.path("port").asText().equals(name)
                                || (port.path("port").asInt() <= number
                                        && number
                                                <= port.path("endPort")
                                                        .asInt(port.path("port").asInt())));
    }
}
