package dev.shardwright.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.kubernetes.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The pods of a source, as other documents can refer to them.
 *
 * @param document the resource or the first workload
 * @param labels of each group of pods
 * @param newLabels those that all new pods have
 * @param services the names of the Services that lead to them
 * @param replicas of each group of pods
 */
record OldPods(
        Field document,
        ObjectNode resource,
        List<Map<String, String>> labels,
        List<Integer> replicas,
        Map<String, String> newLabels,
        Set<String> services) {

    static OldPods of(ClusterDraft cluster, Field document) {
        List<Map<String, String>> labels =
                cluster.pools().stream().map(PoolDraft::labels).toList();
        return new OldPods(
                document,
                cluster.resource(),
                labels,
                cluster.pools().stream().map(PoolDraft::replicas).toList(),
                common(cluster.resource(), "/spec/nodePools", Labels.of(cluster.name())),
                services(cluster.input(), document, labels, "-es-http"));
    }

    static OldPods ofKibana(Input input, Field document, ObjectNode resource, Map<String, String> labels) {
        return new OldPods(
                document,
                resource,
                List.of(labels),
                List.of(resource.at("/spec/replicas").asInt()),
                common(
                        resource,
                        "/spec",
                        Labels.ofKibana(resource.at("/metadata/name").asText())),
                services(input, document, List.of(labels), "-kb-http"));
    }

    /** @param templates where the resource has one podTemplate, or a list of pools with one each */
    private static Map<String, String> common(ObjectNode resource, String templates, Map<String, String> own) {
        JsonNode place = resource.at(templates);
        List<JsonNode> all = (place.isArray() ? place.valueStream() : Stream.of(place))
                .map(part -> part.at("/podTemplate/metadata/labels"))
                .toList();
        Map<String, String> labels = new HashMap<>(own);
        resource.at("/spec/metadata/labels").forEachEntry((key, value) -> labels.put(key, value.asText()));
        all.getFirst().forEachEntry((key, value) -> {
            if (all.stream().allMatch(other -> other.path(key).equals(value))) {
                labels.put(key, value.asText());
            }
        });
        return labels;
    }

    private static Set<String> services(
            Input input, Field document, List<Map<String, String>> labels, String suffixOfEck) {
        Set<String> names = new TreeSet<>();
        if (document.peek().path("apiVersion").asText().contains(".k8s.elastic.co/")) {
            names.add(document.source().name() + suffixOfEck);
        }
        input.all("Service", document.source().namespace()).forEach(service -> {
            JsonNode selector = service.peek().at("/spec/selector");
            if (!selector.isEmpty() && labels.stream().anyMatch(pod -> Placement.hasAll(pod, selector))) {
                names.add(service.source().name());
            }
        });
        return names;
    }

    String name() {
        return resource.at("/metadata/name").asText();
    }

    boolean isKibana() {
        return resource.path("kind").asText().equals("Kibana");
    }

    /** The label that selects the new pods, as it is written in a selector. */
    String newLabel() {
        return (isKibana() ? Labels.KIBANA : Labels.CLUSTER) + ": " + name();
    }

    boolean areSelectedBy(JsonNode selector) {
        return labels.stream().anyMatch(pod -> Placement.matches(selector, pod));
    }

    /** Whether a selector is for old pods, and does not hold for the new ones. */
    boolean areLostBy(JsonNode selector) {
        return areSelectedBy(selector) && !Placement.matches(selector, newLabels);
    }

    int count(JsonNode selector) {
        return IntStream.range(0, labels.size())
                .filter(i -> Placement.matches(selector, labels.get(i)))
                .map(replicas::get)
                .sum();
    }
}
