package dev.shardwright.apiserver.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the credentials of a repository are copied from a user's Secret to the keystore Secret of the nodes. */
class RepositoryCredentialsApiServerTest extends BackupTest {
    @Test
    void onlyValidCredentialsReachTheKeystore() {
        create("es", SMALL);
        secret(Map.of("account", "backups"));
        make("SnapshotRepository", "offsite", """
                clusterRef: {name: es}
                azure: {container: snapshots, credentialsSecretName: azure-key}
                """);
        becomes(
                SnapshotRepository.class,
                "offsite",
                "Ready",
                "False SecretMissing",
                "azure.credentialsSecretName: Secret azure-key needs the key account, and either key or sas_token");
        assertThat(secret("es-secure-settings")).isNull();

        secret(Map.of("account", "backups", "sas_token", "sv=1"));
        patiently().untilAsserted(() -> assertThat(secret("es-secure-settings").getData())
                .containsOnlyKeys("azure.client.offsite.account", "azure.client.offsite.sas_token"));
        becomes(SnapshotRepository.class, "offsite", "Ready", "False ClusterNotFormed");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void identitiesReachThePodsIfTheVersionHasThem() {
        create("es", SMALL);
        secret(Map.of("account", "backups"));
        make("SnapshotRepository", "agent", """
                clusterRef: {name: es}
                s3: {bucket: first, credentials: {type: PodIdentity}}
                """);
        make("SnapshotRepository", "irsa", """
                clusterRef: {name: es}
                s3: {bucket: second, region: eu-central-1, credentials: {type: WebIdentity, roleArn: role}}
                """);
        make("SnapshotRepository", "offsite", """
                clusterRef: {name: es}
                azure:
                  container: snapshots
                  credentialsSecretName: azure-key
                  identity: {type: WorkloadIdentity, clientId: client, tenantId: tenant}
                """);

        becomes(SnapshotRepository.class, "agent", "Ready", "False InvalidSpec", "PodIdentity needs Elasticsearch 9.6");
        becomes(SnapshotRepository.class, "irsa", "Ready", "False ClusterNotFormed");
        patiently().untilAsserted(() -> {
            assertThat(client.apps()
                            .statefulSets()
                            .inNamespace(namespace)
                            .list()
                            .getItems())
                    .isNotEmpty()
                    .allSatisfy(set -> assertThat(set.getSpec()
                                    .getTemplate()
                                    .getSpec()
                                    .getContainers()
                                    .getFirst()
                                    .getEnv())
                            .extracting(EnvVar::getName)
                            .contains("AWS_ROLE_ARN", "AWS_REGION", "AZURE_FEDERATED_TOKEN_FILE")
                            .doesNotContain("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"));
            assertThat(secret("es-secure-settings").getData()).containsOnlyKeys("azure.client.offsite.account");
        });
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s3: {bucket: one, credentials: {type: PodIdentity, roleArn: role}}                              | roleArn has no effect with type PodIdentity
            azure: {container: one, identity: {type: ManagedIdentity}}                                      | credentialsSecretName must be set with identity
            azure: {container: one, credentialsSecretName: s, identity: {type: WorkloadIdentity, clientId: a}} | must be set with type WorkloadIdentity
            azure: {container: one, credentialsSecretName: s, identity: {type: ManagedIdentity, clientId: a}}  | and only with it
            """)
    void incompleteIdentityIsRefused(String location, String message) {
        assertThatThrownBy(() -> make("SnapshotRepository", "offsite", "clusterRef: {name: es}\n" + location))
                .hasMessageContaining(message);
    }

    private void secret(Map<String, String> data) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("azure-key")
                        .endMetadata()
                        .withStringData(data)
                        .build())
                .serverSideApply();
    }
}
