package dev.shardwright.base.elasticsearch.upgrade;

import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of a cluster that decides whether the next major version can start with it.
 *
 * @param indices all indices, also hidden and closed ones
 * @param capacity the free disk space of the data nodes
 * @param deprecations what Elasticsearch itself reports
 * @param clusterSettings the names of the persistent and transient settings
 */
public record UpgradeFacts(
        List<Index> indices, ClusterCapacity capacity, Deprecations deprecations, Set<String> clusterSettings) {
    /** Whether an earlier upgrade has renamed a setting, because its version did not know it. */
    public static boolean isArchived(String setting) {
        return setting.startsWith("archived.");
    }
    /**
     * An index.
     *
     * @param version the version whose indices it is like: mostly the one that created it, as Elasticsearch numbers it
     * @param system whether it belongs to a feature of Elasticsearch
     * @param readOnly whether it is marked as read-only in the way that the next version requires
     * @param mayBeReadOnly whether it can be marked so: not if it is frozen, or follows an index of another cluster
     * @param archived the names of its archived settings
     */
    public record Index(
            String name, int version, boolean system, boolean readOnly, boolean mayBeReadOnly, List<String> archived) {
        /** Archives are indices that an even older version created. */
        private static final int OLDEST_REGULAR = 7_000_000;

        static Index of(IndexDetails index) {
            Map<String, String> settings = index.settings();
            String compatible = settings.getOrDefault("index.version.compatibility", "");
            boolean archive = index.createdVersion() < OLDEST_REGULAR && !compatible.isEmpty();
            boolean mounted = "snapshot".equals(settings.get("index.store.type"));
            boolean blocked = isTrue(settings, "index.blocks.write") || isTrue(settings, "index.blocks.read_only");
            boolean closed = !index.open() && isTrue(settings, "index.verified_before_close");
            return new Index(
                    index.name(),
                    compatible.matches("[0-9]{7,9}") ? Integer.parseInt(compatible) : index.createdVersion(),
                    index.system().orElse(false),
                    closed || (blocked && (archive || mounted || isTrue(settings, "index.verified_read_only"))),
                    !isTrue(settings, "index.frozen") && !isTrue(settings, "index.xpack.ccr.following_index"),
                    settings.keySet().stream().filter(UpgradeFacts::isArchived).toList());
        }

        private static boolean isTrue(Map<String, String> settings, String key) {
            return "true".equals(settings.get(key));
        }
    }
}
