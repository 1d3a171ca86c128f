package dev.shardwright.preview.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.preview.PreviewFinding;
import dev.shardwright.preview.live.ApiServer.DeniedException;
import dev.shardwright.preview.schema.Kinds;
import java.util.ArrayList;
import java.util.List;

/** Checks that the Secrets and the ElasticClusters exist that a resource names. The planner does this for a cluster. */
final class References {
    private final LiveNamespace namespace;
    private final Findings findings;

    private References(LiveNamespace namespace, Findings findings) {
        this.namespace = namespace;
        this.findings = findings;
    }

    static void check(DryRun run, LiveNamespace namespace) {
        run.after().ifPresent(resource -> {
            ObjectNode spec = resource.withObjectProperty("spec").deepCopy();
            if (run.is(ElasticUser.class)) {
                spec.remove("secretName"); // the operator creates this one
            }
            new References(namespace, run.findings())
                    .visit(
                            "spec",
                            spec,
                            Kinds.schema(Kinds.type(run.id().kind()).orElseThrow())
                                    .at("/properties/spec"));
        });
    }

    /** Follows the schema, because free-form parts such as the body of a pipeline can have any field. */
    private void visit(String path, JsonNode value, JsonNode schema) {
        if (value.isArray()) {
            value.forEach(item -> visit(path, item, schema.path("items")));
        }
        value.forEachEntry((field, part) -> {
            JsonNode described = schema.path("properties").path(field);
            if (described.isMissingNode()) {
                return;
            }
            if (field.equals("secretName") || field.endsWith("SecretName")) {
                secret(path + "." + field, part.asText());
            } else if (field.equals("clusterRef")
                    && part.path("namespace").asText(namespace.name()).equals(namespace.name())) {
                cluster(path + "." + field, part.path("name").asText());
            } else {
                visit(path + "." + field, part, described);
            }
        });
    }

    private void secret(String field, String name) {
        try {
            if (!namespace.files().mayChangeSecret(name)
                    && namespace.files().secret(name).isEmpty()) {
                findings.problem(
                        ConditionReason.SecretMissing,
                        field + ": there is no Secret " + name + " in this namespace: create it, or correct the name");
            }
        } catch (DeniedException e) {
            findings.unchecked.add("the Secret " + name + ": " + e.getMessage());
        }
    }

    /**
     * A missing cluster is only a warning, because the resource waits for its cluster, which other files may contain.
     */
    private void cluster(String field, String name) {
        List<String> denied = new ArrayList<>();
        if (namespace.known(ElasticCluster.class, denied::add).stream()
                .anyMatch(run -> run.id().name().equals(name))) {
            return;
        }
        if (denied.isEmpty()) {
            findings.warnings.add(new PreviewFinding(
                    ConnectionReason.ClusterMissing.name(),
                    field + ": there is no ElasticCluster " + name + " in this namespace or in the files"));
        } else {
            findings.unchecked.add("whether the ElasticCluster " + name + " exists: " + denied.getFirst());
        }
    }
}
