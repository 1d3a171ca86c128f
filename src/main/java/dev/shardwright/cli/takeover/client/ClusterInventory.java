package dev.shardwright.cli.takeover.client;

import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a cluster consists of.
 *
 * @param versions the version of each node that has answered, by its name
 * @param plugins the plugins of all nodes
 * @param transientSettings their names
 * @param keyOwners the users that have valid API keys
 */
public record ClusterInventory(
        Map<String, String> versions,
        Set<String> plugins,
        List<IndexInfo> indices,
        Set<String> transientSettings,
        Reply<License> license,
        Reply<List<KeyOwner>> keyOwners) {

    /** @param end empty if it does not expire */
    public record License(String type, Optional<Instant> end) {}

    /** @param realm the name that the user's realm had when the keys were created */
    public record KeyOwner(String realm, String user, long keys) {}
}
