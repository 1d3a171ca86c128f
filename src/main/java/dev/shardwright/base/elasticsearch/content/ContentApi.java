package dev.shardwright.base.elasticsearch.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.definition.PolicyWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Requests about what users declare inside a cluster. Bodies are sent unchanged. No request is sent with a name that
 * could select several objects, and none deletes or closes an index.
 */
public interface ContentApi {
    /**
     * The objects with these names, and perhaps others, without the dates that a server adds; empty if the server does not offer this
     * kind. A lifecycle policy is the content of its field {@code policy}.
     */
    Reply<Outcome<Optional<Map<String, JsonNode>>>> objects(ContentKind kind, List<String> names);

    /**
     * Creates or replaces an object.
     *
     * @param isNew whether it must not exist yet. Servers check this only for templates
     */
    Reply<Outcome<Done>> putObject(ContentKind kind, String name, ObjectNode body, boolean isNew);

    /** Stores a synonym set, and reloads the analyzers that use it. It can be stored although the request is refused. */
    Reply<Outcome<Reload>> putSynonyms(String name, ObjectNode body);

    /** The indices that name a synonym set, also closed and hidden ones. */
    Reply<Outcome<List<String>>> indicesWithSynonyms(String name);

    /** The user with whose roles ILM would run a policy for these names and patterns of indices. */
    Reply<Outcome<PolicyWriter.User>> policyUser(List<String> patterns);

    /** Deletes an object, if it exists. */
    Reply<Outcome<Done>> deleteObject(ContentKind kind, String name);

    Reply<Outcome<StoredSettings>> clusterSettings();

    /** Sets all of these persistent settings, or none. A null resets one. */
    Reply<Outcome<Done>> putClusterSettings(Map<String, JsonNode> settings);

    /** The indices with these names that exist, also if they are closed or the user has no privilege for them. */
    Reply<Outcome<Map<String, StoredIndex>>> indices(List<String> names);

    /**
     * These indices without their mappings, which is a cheap request. It leaves out closed indices and those for which
     * the user has no privilege. The request is refused if the metadata of one is blocked.
     */
    Reply<Outcome<Map<String, StoredIndex>>> openIndexSettings(List<String> names);

    /** The settings that an index uses, with the defaults, by flat key. */
    Reply<Outcome<Map<String, JsonNode>>> usedSettings(String index);

    /** All indices of the cluster that lack a started primary shard. */
    Reply<Outcome<Map<String, Primaries>>> indicesWithoutPrimaries();

    /** Waits for a moment for the primary shards of an index. */
    Reply<Outcome<Primaries>> awaitPrimaries(String index);

    /** The definitions of the aliases of these indices, by index and alias. The indices must exist. */
    Reply<Outcome<Map<String, Map<String, JsonNode>>>> aliasesOf(List<String> indices);

    /**
     * The definitions of the aliases of the indices that have one of these names or aliases, by index and alias. It
     * leaves out those for which the user has no privilege. The request is refused if the metadata of one is blocked.
     */
    Reply<Outcome<Map<String, Map<String, JsonNode>>>> visibleAliasesOf(List<String> names);

    /** All indices that have one of these aliases. A node serializes their mappings for it. */
    Reply<Outcome<Map<String, AliasedIndex>>> indicesWith(List<String> aliases);

    /**
     * For each name of an index that was deleted, the UUID of the last one. A cluster remembers 500 deletions. A node
     * serializes all mappings for it.
     */
    Reply<Outcome<Map<String, String>>> deletedIndices();

    /** Creates an index, and does not wait for its shards. The request is refused if it exists. */
    Reply<Outcome<Done>> createIndex(String name, ObjectNode body);

    /** Sets all of these settings, or none. The request is refused for a static setting of an open index. */
    Reply<Outcome<Done>> putIndexSettings(String index, Map<String, JsonNode> settings);

    /** Adds to the mappings of an index. */
    Reply<Outcome<Done>> putMappings(String index, ObjectNode mappings);

    /**
     * Changes an alias on several indices at the same moment, or on none.
     *
     * @param options by the indices that get the alias. They replace the stored ones
     * @param leaving the indices that lose it
     */
    Reply<Outcome<Done>> changeAlias(String alias, Map<String, ObjectNode> options, List<String> leaving);
}
