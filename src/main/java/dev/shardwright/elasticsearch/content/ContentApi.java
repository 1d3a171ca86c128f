package dev.shardwright.elasticsearch.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.definition.PolicyWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Requests about what users declare inside a cluster. Bodies are sent unchanged. No request is sent with a name that
 * could select several objects, and none deletes or closes an index.
 */
public interface ContentApi {
    /**
     * All objects of a kind by name, without the dates that a server adds; empty if the server does not offer this
     * kind. A lifecycle policy is the content of its field {@code policy}.
     */
    Reply<Outcome<Optional<Map<String, JsonNode>>>> objects(ContentKind kind);

    /**
     * Creates or replaces an object.
     *
     * @param isNew whether it must not exist yet. Servers check this only for templates
     */
    Reply<Outcome<Done>> putObject(ContentKind kind, String name, ObjectNode body, boolean isNew);

    /** The user with whose roles ILM would run a policy for these names and patterns of indices. */
    Reply<Outcome<PolicyWriter.User>> policyUser(List<String> patterns);

    /** Deletes an object, if it exists. */
    Reply<Outcome<Done>> deleteObject(ContentKind kind, String name);

    Reply<Outcome<StoredSettings>> clusterSettings();

    /** Sets all of these persistent settings, or none. A null resets one. */
    Reply<Outcome<Done>> putClusterSettings(Map<String, JsonNode> settings);

    /** Those of these indices that exist, also if they are closed or the user has no privilege for them. */
    Reply<Outcome<Map<String, StoredIndex>>> indices(List<String> names);

    /** The definitions of the aliases of these indices, by index and alias. The indices must exist. */
    Reply<Outcome<Map<String, Map<String, JsonNode>>>> aliasesOf(List<String> indices);

    /** The indices that have one of these aliases, each with all of its aliases. */
    Reply<Outcome<Map<String, List<String>>>> indicesWith(List<String> aliases);

    /** For each name of an index that was deleted, the UUID of the last one. A cluster remembers 500 deletions. */
    Reply<Outcome<Map<String, String>>> deletedIndices();

    /** Creates an index, and does not wait for its shards. Refused if it exists. */
    Reply<Outcome<Done>> createIndex(String name, ObjectNode body);

    /** Sets all of these settings, or none. Refused for a static setting of an open index. */
    Reply<Outcome<Done>> putIndexSettings(String index, Map<String, JsonNode> settings);

    /** Adds to the mappings of an index. */
    Reply<Outcome<Done>> putMappings(String index, ObjectNode mappings);

    /** Adds an alias to an index, or replaces its definition there. */
    Reply<Outcome<Done>> putAlias(String index, String alias, ObjectNode body);
}
