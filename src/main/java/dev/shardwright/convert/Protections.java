package dev.shardwright.convert;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Names;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns about the documents that limit access to the old pods or protect their data, and do not for the new ones. */
record Protections(OldPods pods) {
    /** The kinds of other projects that have rules for pods, with the place of their selector. */
    private static final Map<String, String> SELECTORS = Map.of(
            "CiliumNetworkPolicy", "endpointSelector",
            "CiliumClusterwideNetworkPolicy", "endpointSelector",
            "AuthorizationPolicy", "selector",
            "PeerAuthentication", "selector",
            "RequestAuthentication", "selector",
            "SecurityGroupPolicy", "podSelector");

    void check(Field document) {
        String kind = document.source().kind();
        if (!document.peek().path("spec").isObject()) {
            return;
        }
        Field spec = document.get("spec");
        switch (kind) {
            case "NetworkPolicy" -> networkPolicy(spec);
            case "PodDisruptionBudget" -> budget(spec);
            case "StackConfigPolicy" -> stackPolicy(spec);
            case "Ingress", "HTTPRoute", "Route", "VirtualService", "IngressRoute", "CronJob" -> oldService(spec);
            default -> {
                if (SELECTORS.containsKey(kind) && pods.areLostBy(spec.peek().path(SELECTORS.get(kind)))) {
                    spec.get(SELECTORS.get(kind))
                            .warn("it does not select the new pods. Write the same rule for " + pods.newLabel());
                }
            }
        }
    }

    private void networkPolicy(Field field) {
        JsonNode spec = field.peek();
        JsonNode selector = spec.path("podSelector");
        List<String> types = ValueList.of(spec.path("policyTypes"));
        // Policies add up, so the operator's own opens the port also where this one selects the new pods.
        boolean isOpened = !pods.isKibana()
                && !pods.resource().at("/spec/networkPolicy/disabled").asBoolean()
                && pods.areSelectedBy(selector);
        boolean limitsIngress = (types.isEmpty() || types.contains("Ingress"))
                && spec.path("ingress").valueStream().noneMatch(this::admitsAllClients);
        if (limitsIngress && (isOpened || pods.areLostBy(selector))) {
            field.get("ingress")
                    .warn(WaysOut.NETWORK_POLICY + " limits who reaches the old pods, and the new ones accept all."
                            + (isOpened ? " Set networkPolicy.disabled, and write" : " Write") + " a policy for "
                            + pods.newLabel());
        }
        boolean limitsEgress = (types.isEmpty() ? !spec.path("egress").isEmpty() : types.contains("Egress"))
                && spec.path("egress")
                        .valueStream()
                        .noneMatch(rule ->
                                rule.path("to").isEmpty() && rule.path("ports").isEmpty());
        if (limitsEgress && pods.areLostBy(selector)) {
            field.get("egress")
                    .warn(WaysOut.NETWORK_POLICY + " limits what the old pods reach, and does not select the new ones."
                            + " Write a policy for " + pods.newLabel());
        }
        boolean isPeer = Stream.of("ingress", "egress")
                .flatMap(rules -> spec.path(rules).findValues("podSelector").stream())
                .anyMatch(pods::areLostBy);
        if (isPeer && !pods.areLostBy(selector)) {
            field.warn(WaysOut.NETWORK_POLICY
                    + " names the old pods as a peer, so it blocks the new ones. Add the peer " + pods.newLabel());
        }
    }

    private boolean admitsAllClients(JsonNode rule) {
        int port = pods.isKibana() ? KibanaNames.PORT : Names.HTTP_PORT;
        return rule.path("from").isEmpty()
                && (rule.path("ports").isEmpty()
                        || rule.path("ports").valueStream().anyMatch(entry -> includes(entry, port)));
    }

    private static boolean includes(JsonNode entry, int port) {
        JsonNode first = entry.path("port");
        return first.asText("").matches("|https?|rest-api")
                || (first.asInt() <= port && port <= entry.path("endPort").asInt(first.asInt()));
    }

    /** The operator's budgets allow one eviction from a healthy cluster. It has none for Kibana. */
    private void budget(Field field) {
        JsonNode spec = field.peek();
        JsonNode selector = spec.path("selector");
        if (!pods.areLostBy(selector)) {
            return;
        }
        JsonNode least = spec.path("minAvailable");
        boolean allowsNone = spec.path("maxUnavailable").asText().matches("0%?")
                || least.asText().equals("100%")
                || (least.isInt() && least.asInt() >= Math.max(1, pods.count(selector)));
        if (pods.isKibana()) {
            field.get("selector").warn("it does not select the new pods. Write the same rule for " + pods.newLabel());
        } else if (allowsNone) {
            field.warn("it allows no eviction of the old pods. The operator's budgets allow one while the cluster is"
                    + " healthy. Prevent drains of these hosts in another way");
        }
    }

    private void stackPolicy(Field field) {
        Map<String, String> labels = new HashMap<>();
        JsonNode source = pods.document().peek();
        source.at("/metadata/labels").forEachEntry((key, value) -> labels.put(key, value.asText()));
        Field part = field.get(pods.isKibana() ? "kibana" : "elasticsearch");
        if (source.path("apiVersion").asText().contains(".k8s.elastic.co/")
                && !part.peek().isEmpty()
                && Placement.matches(field.peek().path("resourceSelector"), labels)) {
            part.warn("only ECK applies it, so its settings, snapshots and role mappings end. Put them into config,"
                    + " secureSettings, a SnapshotRepository, a SnapshotSchedule or a ClusterContent");
        }
    }

    /**
     * Warns about a document that names a Service of the old pods. It can have their only login or their only backup.
     */
    private void oldService(Field spec) {
        String text = spec.peek().toString();
        for (String service : pods.services()) {
            String place = spec.source().kind().equals("CronJob") ? "[\"/@ =]" : "\"(name|serviceName|host)\":\"";
            if (Pattern.compile(place + Pattern.quote(service) + "[\".:/]")
                    .matcher(text)
                    .find()) {
                spec.warn("it names the old Service " + service + ", so it does not reach the new pods. Change it to "
                        + (pods.isKibana() ? KibanaNames.service(pods.name()) : Names.httpService(pods.name())));
            }
        }
    }
}
