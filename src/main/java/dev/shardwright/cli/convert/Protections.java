package dev.shardwright.cli.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.convert.draft.ClusterDraft;
import dev.shardwright.cli.convert.draft.OldPods;
import dev.shardwright.cli.convert.draft.SelectorRule;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.PodGroup;
import dev.shardwright.cli.convert.source.ValueList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Converts or warns about the documents that limit access to the old pods or protect their data, where another selector would not help.
 *
 * @param all the pods of all converted resources
 */
record Protections(OldPods pods, List<PodGroup> all) {
    void check(Field document) {
        String kind = document.source().kind();
        if (!document.peek().path("spec").isObject()) {
            return;
        }
        Field spec = document.get("spec");
        switch (kind) {
            case "NetworkPolicy" -> networkPolicy(spec);
            case "PodDisruptionBudget" -> budget(spec);
            default -> {}
        }
    }

    /**
     * Sets networkPolicy.httpFrom to the clients that the NetworkPolicies admit to the old pods. Policies add up, so that
     * needs all pods to be selected and no rule for all clients. Without any client, the input probably lacks a policy.
     */
    void keepClients(List<Field> documents) {
        List<JsonNode> rules = new ArrayList<>();
        Set<PodGroup> selected = new HashSet<>();
        for (Field document : documents) {
            JsonNode spec = document.peek().path("spec");
            if (document.source().kind().equals("NetworkPolicy") && spec.isObject() && isForIngress(spec)) {
                List<PodGroup> groups = SelectorRule.of(document.get("spec", "podSelector"), spec, pods.groups())
                        .selected();
                selected.addAll(groups);
                if (!groups.isEmpty()) {
                    spec.path("ingress")
                            .valueStream()
                            .filter(Protections::coversHttp)
                            .forEach(rules::add);
                }
            }
        }
        if (isOpened()
                && selected.containsAll(pods.groups())
                && !rules.isEmpty()
                && rules.stream().noneMatch(Protections::admitsAllClients)) {
            ObjectNode spec = pods.resource().withObjectProperty("spec");
            spec.withArray("/networkPolicy/httpFrom")
                    .addAll(rules.stream()
                            .flatMap(rule -> rule.path("from").valueStream())
                            .distinct()
                            .toList());
            ClusterDraft.sort(spec);
        }
    }

    /**
     * Warns if a NetworkPolicy limits who reaches the old pods, while the operator's own policy admits all. Policies
     * add up, so the operator's own opens the port also where this one selects the new pods.
     */
    private void networkPolicy(Field field) {
        JsonNode spec = field.peek();
        boolean limitsIngress =
                isForIngress(spec) && spec.path("ingress").valueStream().noneMatch(Protections::admitsAllClients);
        List<String> owners =
                SelectorRule.of(field.get("podSelector"), spec, pods.groups()).owners();
        if (limitsIngress && isOpened() && !owners.isEmpty()) {
            field.get("ingress")
                    .warn("this NetworkPolicy limits who reaches the old pods. Name the clients of the new ones in"
                            + " networkPolicy.httpFrom");
        }
    }

    private boolean isOpened() {
        JsonNode policy = pods.resource().at("/spec/networkPolicy");
        return !pods.isKibana() && !policy.path("disabled").asBoolean() && !policy.has("httpFrom");
    }

    private static boolean isForIngress(JsonNode spec) {
        List<String> types = ValueList.of(spec.path("policyTypes"));
        return types.isEmpty() || types.contains("Ingress");
    }

    private static boolean admitsAllClients(JsonNode rule) {
        return rule.path("from").isEmpty() && coversHttp(rule);
    }

    private static boolean coversHttp(JsonNode rule) {
        return rule.path("ports").isEmpty()
                || rule.path("ports").valueStream().anyMatch(entry -> includes(entry, Names.HTTP_PORT));
    }

    private static boolean includes(JsonNode entry, int port) {
        JsonNode first = entry.path("port");
        return first.asText("").matches("|https?|rest-api")
                || (first.asInt() <= port && port <= entry.path("endPort").asInt(first.asInt()));
    }

    /**
     * Warns if a PodDisruptionBudget of the old nodes also selects the new ones, or protects more than the operator's
     * budgets. These select the new nodes, and a pod with two budgets cannot be evicted. A Kibana is not checked,
     * because it gets no budget.
     */
    private void budget(Field field) {
        JsonNode spec = field.peek();
        Field selector = field.get("selector");
        if (pods.isKibana()
                || !selector.exists()
                || SelectorRule.of(selector, spec, pods.groups()).selected().isEmpty()) {
            return;
        }
        selector.skip();
        SelectorRule rule = SelectorRule.of(selector, spec, all);
        int count = rule.selected().stream().mapToInt(PodGroup::replicas).sum();
        JsonNode least = spec.path("minAvailable");
        boolean allowsNone = spec.path("maxUnavailable").asText().matches("0%?")
                || least.asText().equals("100%")
                || (least.isInt() && least.asInt() >= Math.max(1, count));
        if (pods.groups().stream().map(PodGroup::newLabels).anyMatch(rule.old()::matches)) {
            selector.warn(
                    "it selects the new nodes, as the operator's budgets do, and Kubernetes evicts no pod that has"
                            + " two budgets. Delete it when the old pods are gone");
        } else if (rule.owners().size() > 1) {
            selector.warn("it counts the pods of several resources together. The operator's budgets count each cluster"
                    + " alone, and no Kibana. Drain one host at a time");
        } else if (allowsNone) {
            field.warn("it allows no eviction of the old pods. The operator's budgets allow one while the cluster is"
                    + " healthy. Prevent drains of these hosts in another way");
        }
    }
}
