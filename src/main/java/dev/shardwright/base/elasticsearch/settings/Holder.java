package dev.shardwright.base.elasticsearch.settings;

import dev.shardwright.api.Legacy;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * Work that holds cluster settings.
 *
 * @param key the cluster setting that lists them, such as {@code cluster.metadata.shardwright_swap_Restore_orders}
 */
public record Holder(String key) {
    static final String PREFIX = "cluster.metadata.shardwright";

    private static final String SWAP = PREFIX + "_swap_";
    private static final String RATE = PREFIX + "_rate_";
    private static final String EXTERNAL_SWAP = PREFIX + "_external_swap_";

    public static final Holder RESTART = new Holder(PREFIX + "_restart");
    public static final Holder TAKEOVER = new Holder(PREFIX + "_takeover");

    /** All swaps of earlier releases share this key. Its value is no list. */
    @Legacy(upTo = "e9a5979c")
    public static final Holder EARLIER_SWAP = new Holder(PREFIX + "_swap");

    /** @param isExternal whether the resource reaches the cluster by a URL. An ElasticCluster there cannot see it */
    public static Holder ofSwap(HasMetadata resource, boolean isExternal) {
        return of(isExternal ? EXTERNAL_SWAP + resource.getMetadata().getNamespace() + "_" : SWAP, resource);
    }

    public static Holder ofRate(HasMetadata resource) {
        return of(RATE, resource);
    }

    /** The key has no dot of the name, because Elasticsearch takes a key that ends with {@code .0} for a list. */
    private static Holder of(String prefix, HasMetadata resource) {
        return new Holder(prefix + resource.getKind() + "_"
                + resource.getMetadata().getName().replace('.', '_'));
    }

    /** Whether it is a resource in the namespace of the ElasticCluster. */
    public boolean isResource() {
        return key.startsWith(SWAP) || key.startsWith(RATE);
    }

    boolean isExternal() {
        return key.startsWith(EXTERNAL_SWAP);
    }

    public boolean is(HasMetadata resource) {
        return equals(ofSwap(resource, false)) || equals(ofRate(resource));
    }
}
