package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.workflow.NotKnownYetException;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.cluster.users.StoredRoles;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the roles of the cluster in which an index is copied. The API lists neither those in the files of the nodes,
 * nor those that a ClusterContent has yet to apply or to repair.
 */
public record ClusterRoles(Migration migration, WorkflowKubernetes kubernetes, TargetCluster cluster) {
    /** The definitions by name. A role that is declared and stored occurs twice. */
    List<Map.Entry<String, JsonNode>> read() {
        MigrationSpec spec = migration.getSpec();
        String namespace = migration.getMetadata().getNamespace();
        Map<String, JsonNode> inFiles = kubernetes
                .realm(new ResourceID(spec.target().clusterName(), namespace))
                .flatMap(realm -> StoredRoles.read(realm.roles()))
                .orElseThrow(NotKnownYetException::new);
        Map<String, JsonNode> stored =
                new TreeMap<>(cluster.require(api -> api.contentApi().objects(ContentKind.Role, List.of()))
                        .orElse(Map.of()));
        List<Map.Entry<String, JsonNode>> all = new ArrayList<>();
        for (ClusterContent content : kubernetes.allLive(ClusterContent.class, namespace, Map.of())) {
            // A dry run shows what the checks would find after its own roles were applied.
            boolean isTried = spec.onlyChecks()
                    && content.getMetadata().getName().equals(spec.newIndex().content());
            if (content.getSpec().sharesClusterWith(spec.target())
                    && (isTried || !content.getSpec().dryRun())) {
                all.addAll(Json.tree(content.getSpec().roles()).properties());
            }
            if (isTried) {
                stored.keySet().removeAll(content.getSpec().roles().keySet());
            }
        }
        all.addAll(stored.entrySet());
        // A role in the files takes precedence.
        all.removeIf(role -> inFiles.containsKey(role.getKey()));
        all.addAll(inFiles.entrySet());
        return all;
    }
}
