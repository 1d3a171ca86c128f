package dev.shardwright.takeover.source;

import dev.shardwright.kubernetes.Labels;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.objects.Selectors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A cluster of another owner.
 *
 * @param name the name of ECK's resource, or the cluster name of a chart
 */
public record Source(SourceKind kind, String name, List<NodeSet> sets) {
    private static final String ECK_CLUSTER = "elasticsearch.k8s.elastic.co/cluster-name";

    /** The clusters in a namespace that have nodes. */
    public static List<Source> in(Namespace namespace) {
        Map<String, List<NodeSet>> groups = new TreeMap<>();
        for (KubeObject set : namespace.all(Kind.STATEFUL_SET)) {
            NodeSet.of(set, namespace).filter(nodes -> nodes.replicas() > 0).ifPresent(nodes -> groups.computeIfAbsent(
                            nodes.kind() + "/" + name(nodes), key -> new ArrayList<>())
                    .add(nodes));
        }
        return groups.values().stream()
                .map(sets -> new Source(sets.getFirst().kind(), name(sets.getFirst()), sets))
                .toList();
    }

    /** Elastic's chart has one release for each pool. All releases of Bitnami's have the same cluster name by default. */
    private static String name(NodeSet set) {
        return switch (set.kind()) {
            case ECK -> set.statefulSet().labels().getOrDefault(ECK_CLUSTER, set.name());
            case ELASTIC_CHART -> set.setting("cluster.name").orElse(set.name());
            case BITNAMI -> set.podLabels().getOrDefault(Labels.INSTANCE, set.name());
        };
    }

    /** The Services that select pods of this cluster and no others. */
    public List<KubeObject> services(Namespace namespace) {
        return namespace.all(Kind.SERVICE).stream()
                .filter(service -> !selectedBy(service).isEmpty())
                .filter(service -> namespace.all(Kind.POD).stream()
                        .filter(pod -> Selectors.matches(Json.texts(service.at("/spec/selector")), pod.labels()))
                        .allMatch(pod -> sets.stream().anyMatch(set -> set.selects(pod))))
                .toList();
    }

    public List<NodeSet> selectedBy(KubeObject service) {
        Map<String, String> selector = Json.texts(service.at("/spec/selector"));
        return sets.stream()
                .filter(set -> !selector.isEmpty() && Selectors.matches(selector, set.podLabels()))
                .toList();
    }

    /** The nodes whose certificate and password clients know. */
    public NodeSet front(Namespace namespace) {
        return services(namespace).stream()
                .filter(service -> !service.text("/spec/clusterIP").equals("None"))
                .map(service -> selectedBy(service).getFirst())
                .findFirst()
                .orElse(sets.getFirst());
    }

    @Override
    public String toString() {
        return name + " (" + kind + ")";
    }
}
