package dev.shardwright.content.plan.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.elasticsearch.content.AliasedIndex;
import dev.shardwright.base.elasticsearch.content.StoredIndex;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the cluster has in the sections that a resource uses.
 *
 * @param objects by section and name; for settings, the persistent ones. It lacks a section whose list was refused
 * @param temporary the transient settings
 * @param unavailable why the objects of a section cannot be listed
 * @param fileRoles the roles in the files of the nodes
 */
public record Observed(
        Map<Section, Map<String, JsonNode>> objects,
        Map<String, JsonNode> temporary,
        Indices indices,
        Map<Section, String> unavailable,
        Set<String> fileRoles) {

    /**
     * The declared indices, and those that copyFrom names.
     *
     * @param aliases the options of the aliases of all indices that have a declared one, by index and alias
     * @param aliased more about these indices; read only if an alias may have to move
     * @param tombstones the UUID of the last deleted index of each name; read only if an index may have to be created
     * @param otherNames the values of copyFrom that name an alias or a data stream
     * @param writes see {@link AliasMove}; read only for the indices between which an alias has moved, or may have to
     * @param copies the Migrations for copyFrom in this cluster, read before the indices
     */
    public record Indices(
            Map<String, StoredIndex> existing,
            Map<String, Map<String, JsonNode>> aliases,
            Map<String, AliasedIndex> aliased,
            Map<String, String> tombstones,
            Set<String> otherNames,
            Map<String, String> writes,
            List<Migration> copies) {
        /** What is known before an index is read. */
        public static Indices none(List<Migration> copies) {
            return new Indices(Map.of(), Map.of(), Map.of(), Map.of(), Set.of(), Map.of(), copies);
        }
    }

    public Map<String, JsonNode> in(Section section) {
        return objects.getOrDefault(section, Map.of());
    }

    public Optional<JsonNode> find(ObjectId id) {
        return Optional.ofNullable(in(id.section()).get(id.name()));
    }
}
