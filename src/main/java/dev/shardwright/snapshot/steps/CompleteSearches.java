package dev.shardwright.snapshot.steps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.search.PartialResults;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Turns partial search results off while a swap deletes an index that clients search. A search that is on its way then
 * loses some of its shards, and would succeed with the hits of the others.
 *
 * <p>The settings are transient, so no snapshot has them. Each method can be repeated.
 *
 * @param owner identifies the swap, so that it does not end the protection of another one
 */
public record CompleteSearches(TargetCluster cluster, String owner) {
    /** This setting has the owner. It shows that the value is that of a swap, and not that of a user or of a restart. */
    private static final String MARK = "cluster.metadata.shardwright_swap";

    private static final String OFF = "false";

    /**
     * Turns them off, unless a user or a restart has set a value. It takes over that of another swap, which may have been
     * deleted by force. The swap goes on if the cluster refuses this.
     */
    public void begin() {
        if (cluster.attempt(DataApi::storedSettings)
                .filter(CompleteSearches::isFree)
                .isPresent()) {
            cluster.attempt(api -> api.putTransientSettings(
                    Map.of(PartialResults.SEARCH, Optional.of(OFF), MARK, Optional.of(owner))));
        }
    }

    private static boolean isFree(StoredSettings stored) {
        return !stored.persistent().containsKey(PartialResults.SEARCH)
                && (!stored.temporary().containsKey(PartialResults.SEARCH)
                        || (stored.temporary().containsKey(MARK) && isOff(stored.temporary())));
    }

    private static boolean isOff(Map<String, JsonNode> settings) {
        return TextNode.valueOf(OFF).equals(settings.get(PartialResults.SEARCH));
    }

    /** Removes what {@link #begin} has set. A value that a user has set since then stays. */
    public void end() {
        Map<String, JsonNode> temporary =
                switch (cluster.ask(DataApi::storedSettings)) {
                    case Outcome.Accepted<StoredSettings>(var stored) -> stored.temporary();
                    case Outcome.Refused<StoredSettings> unreadable -> Map.of();
                };
        if (!TextNode.valueOf(owner).equals(temporary.get(MARK))) {
            return;
        }
        Map<String, Optional<String>> removed = new HashMap<>(Map.of(MARK, Optional.empty()));
        if (isOff(temporary)) {
            removed.put(PartialResults.SEARCH, Optional.empty());
        }
        cluster.require(api -> api.putTransientSettings(removed));
    }
}
