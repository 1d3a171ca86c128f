package dev.shardwright.base.elasticsearch.settings;

import dev.shardwright.api.Legacy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.regex.Pattern;

/**
 * Work that holds cluster settings.
 *
 * @param key the cluster setting that lists them, such as {@code cluster.metadata.shardwright_swap_Restore_orders}
 */
public record Holder(String key) {
    static final String PREFIX = "cluster.metadata.shardwright";

    public static final Holder RESTART = new Holder(PREFIX + "_restart");
    public static final Holder TAKEOVER = new Holder(PREFIX + "_takeover");
    public static final Holder RECOVERY = new Holder(PREFIX + "_recovery");
    public static final Holder ATTEMPT = new Holder(PREFIX + "_recovery_attempt");
    public static final Holder STANDBY = new Holder(PREFIX + ".standby");

    /** All swaps of earlier releases share this key. Its value is no list. */
    @Legacy(upTo = "e9a5979c")
    public static final Holder EARLIER_SWAP = new Holder(PREFIX + "_swap");

    /** Matches the end {@code _rate_Restore_orders}, and not {@code _rate_external_Restore_shop_orders}. */
    private static final Pattern OF_RESOURCE = Pattern.compile(Pattern.quote(PREFIX) + "_(swap|rate)_[A-Z].*");

    /** @param isExternal whether the resource reaches the cluster by a URL. An ElasticCluster there cannot see it */
    public static Holder ofSwap(HasMetadata resource, boolean isExternal) {
        return of("swap", resource, isExternal);
    }

    public static Holder ofRate(HasMetadata resource, boolean isExternal) {
        return of("rate", resource, isExternal);
    }

    /** The key has no dot of the name, because Elasticsearch takes a key that ends with {@code .0} for a list. */
    private static Holder of(String purpose, HasMetadata resource, boolean isExternal) {
        String kind = isExternal
                ? "external_" + resource.getKind() + "_"
                        + resource.getMetadata().getNamespace()
                : resource.getKind();
        return new Holder(String.join(
                "_", PREFIX, purpose, kind, resource.getMetadata().getName().replace('.', '_')));
    }

    /** Whether it is a resource in the namespace of the ElasticCluster. */
    public boolean isResource() {
        return OF_RESOURCE.matcher(key).matches();
    }

    public boolean is(HasMetadata resource) {
        return equals(ofSwap(resource, false)) || equals(ofRate(resource, false));
    }
}
