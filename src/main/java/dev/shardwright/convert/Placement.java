package dev.shardwright.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.kubernetes.Labels;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Rules that keep pods apart. They select the old pods by labels that the new ones do not have. */
final class Placement {
    private static final String HOST = "kubernetes.io/hostname";
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    private Placement() {}

    static void convert(ClusterDraft cluster, PoolDraft pool) {
        Field affinity = pool.pod().spec().get("affinity");
        for (Field term : affinity.get("podAntiAffinity", REQUIRED).items()) {
            // The field spread is for the whole cluster. For a rule of one pool, it would need more hosts than before.
            if (isPerHost(term)
                    && selected(cluster, term).size() == cluster.pools().size()) {
                cluster.set("/placement/spread", TextNode.valueOf("Required"), term);
                term.skip();
            }
        }
        for (Field weighted : affinity.get("podAntiAffinity", PREFERRED).items()) {
            Field term = weighted.get("podAffinityTerm");
            if (isPerHost(term) && !selected(cluster, term).isEmpty()) {
                weighted.skip();
            }
        }
        Stream<Field> terms = Stream.of("podAffinity", "podAntiAffinity")
                .map(affinity::get)
                .flatMap(rules -> Stream.concat(
                        rules.get(REQUIRED).items().stream(),
                        rules.get(PREFERRED).items().stream().map(weighted -> weighted.get("podAffinityTerm"))));
        Stream.concat(terms, pool.pod().spec().get("topologySpreadConstraints").items().stream())
                .forEach(term -> {
                    List<PoolDraft> selected = selected(cluster, term);
                    if (!selected.isEmpty()) {
                        term.get("labelSelector").replace(selector(cluster, selected));
                    }
                });
    }

    private static boolean isPerHost(Field term) {
        return term.peek().size() == 2
                && term.peek().path("topologyKey").asText().equals(HOST);
    }

    /** The pools that a rule selects; none if it works as it is, with labels that the new pods have too. */
    private static List<PoolDraft> selected(ClusterDraft cluster, Field term) {
        JsonNode selector = term.peek().path("labelSelector");
        List<String> keys = Stream.concat(
                        selector.path("matchLabels").propertyStream().map(Map.Entry::getKey),
                        selector.path("matchExpressions").findValuesAsText("key").stream())
                .toList();
        List<PoolDraft> pools = cluster.pools().stream()
                .filter(pool -> matches(selector, pool.labels()))
                .toList();
        boolean stillWorks = pools.stream().allMatch(pool -> keys.stream()
                .filter(pool.labels()::containsKey)
                .allMatch(key ->
                        pool.pod().template().get("metadata", "labels", key).hasContent()));
        return stillWorks ? List.of() : pools;
    }

    static boolean matches(JsonNode selector, Map<String, String> labels) {
        return hasAll(labels, selector.path("matchLabels"))
                && selector.path("matchExpressions").valueStream().allMatch(expression -> {
                    String value = labels.get(expression.path("key").asText());
                    boolean listed = value != null
                            && ValueList.of(expression.path("values")).contains(value);
                    return switch (expression.path("operator").asText()) {
                        case "In" -> listed;
                        case "NotIn" -> !listed;
                        case "Exists" -> value != null;
                        default -> value == null;
                    };
                });
    }

    static boolean hasAll(Map<String, String> labels, JsonNode wanted) {
        return wanted.propertyStream()
                .allMatch(label -> label.getValue().asText().equals(labels.get(label.getKey())));
    }

    static ObjectNode selector(ClusterDraft cluster, List<PoolDraft> pools) {
        ObjectNode selector = JsonNodeFactory.instance.objectNode();
        ObjectNode labels = selector.putObject("matchLabels").put(Labels.CLUSTER, cluster.name());
        if (pools.size() == 1) {
            labels.put(Labels.POOL, pools.getFirst().name());
        } else if (pools.size() < cluster.pools().size()) {
            ArrayNode names = selector.putArray("matchExpressions")
                    .addObject()
                    .put("key", Labels.POOL)
                    .put("operator", "In")
                    .putArray("values");
            pools.forEach(pool -> names.add(pool.name()));
        }
        return selector;
    }
}
