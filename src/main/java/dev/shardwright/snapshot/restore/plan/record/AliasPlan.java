package dev.shardwright.snapshot.restore.plan.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.Copies;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What a Restore without spec.includeAliases does in a cluster that has aliases. Elasticsearch restores all aliases or
 * none. It restores them only if none is known or suspected to harm. If another client has begun to use one since that
 * check, the indices are at once taken out of it.
 *
 * @param requested whether Elasticsearch restores the aliases
 * @param joining the restored indices that may join an alias in use, by alias
 * @param leftOut the restored indices that are known not to get an alias of the snapshot, by alias
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AliasPlan(boolean requested, Map<String, List<String>> joining, Map<String, List<String>> leftOut) {
    public AliasPlan {
        joining = Collections.unmodifiableMap(new TreeMap<>(Copies.of(joining)));
        leftOut = Collections.unmodifiableMap(new TreeMap<>(Copies.of(leftOut)));
    }

    /**
     * Whether an index whose aliases are not known may have had this one. Each cluster has aliases of the server and of
     * Kibana. They begin with a dot, as their indices do.
     */
    public static boolean mayHaveHad(String index, String alias) {
        return index.startsWith(".") || !alias.startsWith(".");
    }

    public boolean mayJoin(String index, String alias) {
        return joining.getOrDefault(alias, List.of()).contains(index);
    }

    boolean isWhole() {
        return List.of(joining, leftOut).stream()
                .flatMap(indices -> indices.values().stream())
                .allMatch(indices -> indices != null && indices.stream().allMatch(Objects::nonNull));
    }
}
