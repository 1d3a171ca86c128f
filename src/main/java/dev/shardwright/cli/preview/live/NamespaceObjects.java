package dev.shardwright.cli.preview.live;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.cli.kubeconfig.JsonRequests;
import dev.shardwright.cluster.observation.watches.ChildCaches;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The objects of one namespace, in place of the operator's caches. Each is read once, when it is needed. */
final class NamespaceObjects implements Children {
    private final ApiServer api;
    private final String namespace;
    private final Map<Class<?>, List<? extends HasMetadata>> lists = new HashMap<>();
    private final Map<List<Object>, Optional<ObjectNode>> named = new HashMap<>();

    NamespaceObjects(ApiServer api, String namespace) {
        this.api = api;
        this.namespace = namespace;
    }

    /** Can throw a DeniedException, like the other reads. */
    @Override
    public <T extends HasMetadata> List<T> list(Class<T> kind, ElasticCluster cluster) {
        Optional<String> name = Optional.of(cluster.getMetadata().getName());
        return lists.computeIfAbsent(kind, unread -> api.objects(kind, namespace, ChildCaches.selector(kind))).stream()
                .filter(object -> Labels.cluster(object).equals(name))
                .map(kind::cast)
                .toList();
    }

    @Override
    public <T extends HasMetadata> Optional<T> get(Class<T> kind, String ofNamespace, String name) {
        return json(kind, name).map(json -> api.typed(json, kind));
    }

    Optional<ObjectNode> json(Class<? extends HasMetadata> kind, String name) {
        return named.computeIfAbsent(
                List.of(kind, name), unread -> api.get(JsonRequests.Resources.of(kind, namespace), name));
    }

    @Override
    public <T extends HasMetadata> void remember(Class<T> kind, T written, Optional<T> before) {
        throw new UnsupportedOperationException("a preview writes nothing");
    }
}
