package dev.shardwright.takeover.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Selectors;
import dev.shardwright.takeover.plan.TakeoverRecord.Address;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.takeover.plan.TakeoverRecord.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the old Services working. Each selects the side that has more of its nodes. A label for both sides would be
 * lost when an old pod restarts, and adding it to their template would restart all of them.
 */
final class AddressSteps {
    private AddressSteps() {}

    /** Makes sure that no Service depends on a node that is about to stop. */
    static Optional<Step> avoid(Situation s, Node leaving) {
        return s.record().addresses().stream()
                .flatMap(address -> route(s, address, sideWithout(s, address, leaving)).stream())
                .findFirst()
                .or(() -> s.from() == Side.OLD ? withdrawPod(s, leaving) : Optional.empty());
    }

    private static Side sideWithout(Situation s, Address address, Node leaving) {
        List<Node> nodes = s.record().nodes().stream()
                .filter(node -> address.pools().contains(node.pool()))
                .toList();
        if (address.namesPods()) {
            return nodes.stream().anyMatch(node -> s.isWanted(Side.OLD, node)) ? Side.OLD : Side.NEW;
        }
        long staying = nodes.stream()
                .filter(node -> !node.equals(leaving) && s.isWanted(s.from(), node))
                .count();
        long arrived = nodes.stream().filter(node -> s.isWanted(s.to(), node)).count();
        return staying > arrived ? s.from() : s.to();
    }

    /** Before an old pod starts again. */
    static Optional<Step> namePod(Situation s, Node node) {
        return s.record().addresses().stream()
                .filter(address -> s.to() == Side.OLD
                        && address.namesPods()
                        && address.pools().contains(node.pool()))
                .flatMap(address -> route(s, address, Side.OLD).stream())
                .findFirst();
    }

    static Optional<Step> allTo(Situation s, Side side) {
        return s.record().addresses().stream()
                .flatMap(address -> route(s, address, side).stream())
                .findFirst();
    }

    private static Optional<Step> route(Situation s, Address address, Side side) {
        Route route = side == Side.OLD ? address.before() : address.after();
        return s.namespace()
                .get(Kind.SERVICE, address.service())
                .filter(service -> !Json.texts(service.at("/spec/selector")).equals(route.selector()))
                .map(service -> {
                    String text = "Let " + service + " select the " + (side == Side.OLD ? "old" : "new") + " pods";
                    KubeObject changed = service.with(json -> {
                        json.withObject("/spec").set("selector", Json.of(route.selector()));
                        for (JsonNode port : json.at("/spec/ports")) {
                            Optional.ofNullable(route.targetPorts()
                                            .get(port.path("port").asText()))
                                    .ifPresent(target -> ((ObjectNode) port).set("targetPort", target));
                        }
                    });
                    boolean servesClients = !s.record().fullStop()
                            && !service.text("/spec/clusterIP").equals("None");
                    return servesClients ? new Step.Reroute(text, changed) : new Step.Write(text, changed);
                });
    }

    /** The pods of Elastic's chart close their port as soon as they are deleted, while proxies still send requests. */
    private static Optional<Step> withdrawPod(Situation s, Node node) {
        return s.pod(Side.OLD, node).flatMap(pod -> s.record().addresses().stream()
                .filter(address -> address.pools().contains(node.pool()))
                .flatMap(address -> s.namespace().get(Kind.SERVICE, address.service()).stream())
                .map(service -> Json.texts(service.at("/spec/selector")))
                .filter(selector -> Selectors.matches(selector, pod.labels()))
                .flatMap(selector -> spareLabels(s, node).keySet().stream().filter(selector::containsKey))
                .findFirst()
                .map(label -> new Step.Reroute(
                        "Take " + pod + " out of its Service: remove the label " + label,
                        pod.with(json -> json.withObject("/metadata/labels").remove(label)))));
    }

    /** Undoes that for the pods that do not stop after all. */
    static Optional<Step> returnPods(Situation s, Optional<Node> stopping) {
        return s.record().nodes().stream()
                .filter(node -> s.isWanted(Side.OLD, node) && !stopping.equals(Optional.of(node)))
                .flatMap(node -> s
                        .pod(Side.OLD, node)
                        .filter(pod -> !pod.labels()
                                .keySet()
                                .containsAll(spareLabels(s, node).keySet()))
                        .<Step>map(pod -> new Step.Write(
                                "Return " + pod + " to its Service", pod.with(json -> spareLabels(s, node)
                                        .forEach(json.withObject("/metadata/labels")::put))))
                        .stream())
                .findFirst();
    }

    /** Labels that a Service selects, and that neither the StatefulSet nor a NetworkPolicy needs. */
    private static Map<String, String> spareLabels(Situation s, Node node) {
        Map<String, String> spare = new TreeMap<>();
        s.statefulSet(Side.OLD, node).ifPresent(set -> {
            s.record().addresses().stream()
                    .filter(address -> address.pools().contains(node.pool()))
                    .forEach(address -> spare.putAll(address.before().selector()));
            spare.keySet()
                    .removeAll(Json.texts(set.at("/spec/selector/matchLabels")).keySet());
            spare.keySet().removeAll(s.record().podLabels().keySet());
            s.namespace().all(Kind.NETWORK_POLICY).forEach(policy -> policy.at("/spec")
                    .findValues("matchLabels")
                    .forEach(labels ->
                            spare.keySet().removeAll(Json.texts(labels).keySet())));
        });
        return spare;
    }
}
