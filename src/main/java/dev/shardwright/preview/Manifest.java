package dev.shardwright.preview;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * One object in the user's files, of any kind.
 *
 * @param json as it was written, so it can lack the namespace. It must not be changed, because its nodes identify the
 *     lines of the file
 */
public record Manifest(ResourceId id, ObjectNode json) {
    static final String GROUP = HasMetadata.getGroup(ElasticCluster.class);

    /** Whether it is a resource of this operator. */
    public boolean isOurs() {
        return json.path("apiVersion").asText().startsWith(GROUP + "/");
    }

    /** A copy that has the namespace, as kubectl would send it. */
    public ObjectNode inNamespace() {
        ObjectNode copy = json.deepCopy();
        if (!id.namespace().isEmpty()) {
            copy.withObjectProperty("metadata").put("namespace", id.namespace());
        }
        return copy;
    }
}
