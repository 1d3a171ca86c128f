package dev.shardwright.preview.live;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.kubernetes.references.Reference;
import dev.shardwright.kubernetes.references.Reference.Use;
import dev.shardwright.preview.Manifest;
import dev.shardwright.preview.PreviewFinding;
import dev.shardwright.preview.ResourceReportBuilder;
import dev.shardwright.preview.live.ApiServer.DeniedException;
import java.util.ArrayList;
import java.util.List;

/** Checks that the Secrets and the ElasticClusters exist that a resource names. The planner does this for a cluster. */
record References(LiveNamespace namespace, ResourceReportBuilder findings) {
    static void check(DryRun run, LiveNamespace namespace) {
        References check = new References(namespace, run.findings());
        run.after().ifPresent(resource -> Manifest.of(resource, namespace.name()).references().forEach(check::visit));
    }

    private void visit(Reference reference) {
        if (reference.kind().equals("Secret") && reference.use() != Use.POD) {
            secret(reference.field(), reference.name());
        } else if (reference.kind().equals("ElasticCluster")
                && reference.namespaceOr(namespace.name()).equals(namespace.name())) {
            cluster(reference.field(), reference.name());
        }
    }

    private void secret(String field, String name) {
        try {
            if (!namespace.files().mayChangeSecret(name)
                    && namespace.files().secret(name).isEmpty()) {
                findings.addProblems(PreviewFinding.of(
                        ConditionReason.SecretMissing,
                        field + ": there is no Secret " + name + " in this namespace: create it, or correct the name"));
            }
        } catch (DeniedException e) {
            findings.addUnchecked("the Secret " + name + ": " + e.getMessage());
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
            findings.addWarnings(new PreviewFinding(
                    ConnectionReason.ClusterMissing.name(),
                    field + ": there is no ElasticCluster " + name + " in this namespace or in the files"));
        } else {
            findings.addUnchecked("whether the ElasticCluster " + name + " exists: " + denied.getFirst());
        }
    }
}
