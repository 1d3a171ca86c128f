package dev.shardwright.kubernetes.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds resources in a cache by a key. A scan for each resource would make the work quadratic in their number. */
public final class CacheIndex<R extends HasMetadata> {
    /** A resource with this key is found with every key. */
    public static final String EVERY_KEY = "*";

    private final IndexerResourceCache<R> cache;
    private final String name;

    /**
     * Adds an index to a cache that has not started yet.
     *
     * @param keys depends only on the resource
     */
    public CacheIndex(IndexerResourceCache<R> cache, String name, Function<R, List<String>> keys) {
        this.cache = cache;
        this.name = name;
        cache.addIndexer(name, resource -> keysOrEvery(keys, resource));
    }

    /** The resources in a namespace. Each informer has this index. */
    public static <R extends HasMetadata> Stream<R> inNamespace(IndexerResourceCache<R> cache, String namespace) {
        return cache.byIndex(Cache.NAMESPACE_INDEX, namespace).stream();
    }

    /** A key for a reference to another resource. */
    public static String key(ResourceID resource) {
        return resource.getNamespace().orElse("") + "/" + resource.getName();
    }

    /** The resources with one of these keys; none while the cache does not run. */
    public List<R> find(List<String> keys) {
        if (cache instanceof AbstractEventSource<?, ?> source && !source.isRunning()) {
            return List.of();
        }
        Map<String, R> byUid = new LinkedHashMap<>();
        Stream.concat(keys.stream(), Stream.of(EVERY_KEY))
                .flatMap(key -> cache.byIndex(name, key).stream())
                .forEach(resource -> byUid.put(resource.getMetadata().getUid(), resource));
        return List.copyOf(byUid.values());
    }

    /** An exception would stop the informer, and with it the operator, because of one resource that cannot be read. */
    private static <R> List<String> keysOrEvery(Function<R, List<String>> keys, R resource) {
        try {
            return keys.apply(resource);
        } catch (RuntimeException e) {
            return List.of(EVERY_KEY);
        }
    }
}
