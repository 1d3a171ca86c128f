package dev.shardwright.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.SnapshotRepository;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
