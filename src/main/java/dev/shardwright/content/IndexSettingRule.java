package dev.shardwright.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.elasticsearch.content.StoredIndex;
import java.util.Optional;

/** Which declared settings of an existing index are set, and which belong to somebody else by now. */
final class IndexSettingRule {
    static final String POLICY = "index.lifecycle.name";
    static final String SHARDS = "index.number_of_shards";

    private static final String REPLICAS = "index.number_of_replicas";

    private IndexSettingRule() {}

    /**
     * Why a setting keeps the value that it has; empty if it gets the declared one.
     *
     * @param hadPolicy whether the index has had the declared lifecycle policy
     */
    static Optional<String> leftAlone(String key, JsonNode value, StoredIndex index, boolean hadPolicy) {
        boolean hasPolicy =
                index.setting(POLICY).filter(name -> !name.isEmpty()).isPresent();
        if (key.startsWith("index.blocks.")
                && index.setting(key).filter("true"::equals).isPresent()
                && !value.asBoolean()) {
            return Optional.of("a block is never removed, because a Migration or an IndexLifecycle may need it");
        }
        if (key.equals(POLICY) && hadPolicy && !hasPolicy) {
            return Optional.of("the policy was removed, for example by a Restore, and could delete the index");
        }
        if (hasPolicy
                && (key.equals(REPLICAS)
                        || key.equals("index.priority")
                        || key.startsWith("index.routing.allocation."))) {
            return Optional.of("the lifecycle policy of the index may change it");
        }
        return index.setting("index.auto_expand_replicas")
                .filter(range -> key.equals(REPLICAS) && !range.equals("false"))
                .map(range -> "index.auto_expand_replicas changes it");
    }
}
