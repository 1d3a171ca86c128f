package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.e2e.harness.Changes;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Exec;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.external.TokenService;
import dev.shardwright.e2e.harness.versions.NeedsModules;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes start whatever repositories are created and deleted. All addresses of clouds lead to an S3 server of the test, which
 * refuses the requests. Only the official image has the modules that could stop a node.
 */
@EndToEnd
@Tag("full")
@DisplayName("No repository stops a node")
class RepositoryStopsNoNodeTest {
    private static final String ROLE = "arn:aws:iam::111122223333:role/backups";

    private static ClusterManifest identityManifest;
    private static Cluster withIdentity;

    @BeforeAll
    static void nodeWithWebIdentity(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("identity");
        S3Server s3 = S3Server.deploy(namespace);
        new Resources(namespace).apply("SnapshotRepository", "backups", """
                clusterRef: {name: single}
                readOnly: true
                s3:
                  bucket: backups
                  region: eu-central-1
                  endpoint: %s
                  pathStyleAccess: true
                  credentials: {type: WebIdentity, roleArn: "%s"}
                """.formatted(s3.endpoint(), ROLE));
        identityManifest = ClusterManifest.load("single")
                .putInPool("node", "podTemplate", TokenService.podTemplateFor(s3.endpoint()));
        withIdentity = namespace.apply(identityManifest).awaitSettled(Cluster.FORMATION);
    }

    @Test
    @DisplayName("No repository stops a node: with WebIdentity it has role, token and region, and starts")
    void webIdentity() {
        TestNamespace namespace = withIdentity.namespace();

        assertThat(Exec.shell(
                        namespace.client(),
                        namespace.name(),
                        "single-node-0",
                        Names.CONTAINER,
                        "test -s \"$AWS_WEB_IDENTITY_TOKEN_FILE\" && echo \"$AWS_ROLE_ARN $AWS_REGION\""))
                .contains(ROLE + " eu-central-1");
    }

    @Test
    @DisplayName("No repository stops a node: a setting of an Azure client without its account restarts nothing")
    void azureSettingWithoutAccount() {
        TestNamespace namespace = withIdentity.namespace();
        Map<String, String> before = withIdentity.incarnations();

        namespace.apply(identityManifest.put("/config", "{azure.client.backups.max_retries: 1}"));
        assertThat(new Resources(namespace)
                        .await(ElasticCluster.class, "single", "Stalled", "True", "InvalidSpec", Changes.A_FEW_NODES)
                        .getMessage())
                .contains("azure.client.backups.account");

        Changes.applyAndWait(withIdentity, identityManifest, Changes.A_FEW_NODES);
        assertThat(withIdentity.incarnations()).isEqualTo(before);
    }

    @Test
    @DisplayName("No repository stops a node: it restarts after the Azure repository of its settings was deleted")
    @NeedsModules("repository-azure")
    void azureRepositoryDeleted(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("azure-deleted");
        Cluster cluster = namespace.apply(ClusterManifest.load("single")).awaitGreen();
        ClusterManifest manifest = ClusterManifest.load("single")
                .put(
                        "/config",
                        "{azure.client.backups.endpoint: '%s/account'}"
                                .formatted(S3Server.deploy(namespace).endpoint()));
        Resources resources = new Resources(namespace);
        namespace.apply(manifest);
        resources.await(ElasticCluster.class, "single", "Stalled", "True", "InvalidSpec", Changes.A_FEW_NODES);
        namespace.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: keys}
                stringData: {account: account, sas_token: sig=none}
                """);
        resources.apply("SnapshotRepository", "backups", """
                clusterRef: {name: single}
                azure: {container: backups, credentialsSecretName: keys}
                """);
        Waiting.until(
                "the spec to be applied",
                Changes.A_FEW_NODES,
                () -> resources.state(ElasticCluster.class, "single", "Stalled"),
                () -> !resources
                        .state(ElasticCluster.class, "single", "Stalled")
                        .contains("InvalidSpec"));
        Map<String, String> before = cluster.awaitSettled(Changes.A_FEW_NODES).incarnations();

        resources.delete(SnapshotRepository.class, "backups", Changes.A_FEW_NODES);
        Changes.applyAndWait(cluster, Changes.restarted(manifest), Changes.A_FEW_NODES);
        assertThat(cluster.incarnations()).isNotEqualTo(before);
    }
}
