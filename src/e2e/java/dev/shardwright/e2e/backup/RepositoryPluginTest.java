package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.S3Keys;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In 7.17, the types of repositories in a cloud are plugins, and a node refuses to start with keys for a missing one. */
@EndToEnd
@Tag("full")
@DisplayName("Repository plugins")
class RepositoryPluginTest {
    @Test
    @DisplayName(
            "Repository plugins: on 7.17 without repository-s3, the repository names the plugin and the node starts")
    void missingPlugin(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        ClusterManifest manifest = ClusterManifest.load("single").withVersion(AVAILABLE.major(7));
        TestNamespace namespace = namespaces.open("plugin");
        namespace.apply(new S3Keys("access", "secret").credentials("keys"));
        Resources resources = new Resources(namespace).apply("SnapshotRepository", "offsite", """
                clusterRef: {name: single}
                readOnly: true
                s3: {bucket: backups, endpoint: "http://127.0.0.1:9", credentials: {type: Static, secretName: keys}}
                """);

        namespace.apply(manifest).awaitSettled(A_FEW_NODES);

        assertThat(resources
                        .await(SnapshotRepository.class, "offsite", "Ready", "False", "MissingPlugin", A_FEW_NODES)
                        .getMessage())
                .contains("repository-s3", "spec.plugins");
    }
}
