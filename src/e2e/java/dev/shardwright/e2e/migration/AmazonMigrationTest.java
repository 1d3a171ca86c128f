package dev.shardwright.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.AmazonFront;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.OpenSearch;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.S3Server;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs all commands of docs/migrate-from-amazon.md against a domain that checks signatures. Only OpenSearch can read
 * its snapshots, so the target is another OpenSearch.
 */
@EndToEnd
@DisplayName("Amazon")
@Tag("full")
class AmazonMigrationTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String ROLE = "arn:aws:iam::111122223333:role/snapshots";

    @Test
    @DisplayName("Amazon: the guide from the first command to the last, with signed requests")
    void guide(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace here = namespaces.open("from-domain");
        S3Server s3 = S3Server.deploy(here).bucket("migration");
        Elastic source = OpenSearch.deploy(here, s3).api();
        OpenSearch target = OpenSearch.deploy(namespaces.open("to-cluster"), s3);
        AmazonFront domain = AmazonFront.deploy(here);
        source.index("logs-1", 2_000);
        source.index("orders", 1_000);
        Resources resources = new Resources(here);

        here.apply(secret(domain, Map.of("username", AmazonFront.USER, "password", domain.password())));
        resources.apply("SnapshotRepository", "source", repository(domain.url(), "once"));
        assertThat(resources
                        .await(SnapshotRepository.class, "source", "Ready", "Unknown", "Unauthorized", SOON)
                        .getMessage())
                .as("a user with a password cannot pass an IAM role")
                .contains("iam:PassRole", "accessKeyId");

        here.client().secrets().inNamespace(here.name()).withName("domain-keys").delete();
        here.apply(secret(domain, keys(domain)));
        resources.await(SnapshotRepository.class, "source", "Ready", "True", "Verified", SOON);
        assertThat(source.get("/_snapshot/source")
                        .at("/source/settings/role_arn")
                        .asText())
                .isEqualTo(ROLE);
        resources.apply("Snapshot", "once", """
                repositoryRef: {name: source}
                indices: ["logs-*", orders]
                ignoreUnavailable: true
                """);
        resources.await(Snapshot.class, "once", "Succeeded", "True", "Completed", SOON);

        resources.apply("SnapshotRepository", "target", """
                external: {url: "%s", flavor: OpenSearch}
                readOnly: true
                s3: {bucket: migration, basePath: once}
                """.formatted(target.url()));
        resources.await(SnapshotRepository.class, "target", "Ready", "True", "Verified", SOON);
        resources.apply("Restore", "once", "snapshotRef: {name: once}\nrepositoryRef: {name: target}\n");
        resources.await(Restore.class, "once", "Succeeded", "True", "Verified", SOON);
        assertThat(target.api().count("logs-1")).isEqualTo(2_000);

        resources.apply("Migration", "from-amazon", """
                source:
                  external: {url: "%s", credentialsSecretName: domain-keys, flavor: OpenSearch}
                  s3Credentials: {type: InstanceRole, roleArn: "%s"}
                target: {external: {url: "%s", flavor: OpenSearch}}
                repository: {s3: {bucket: migration, basePath: all}}
                indices: [orders]
                rename: {pattern: (.+), replacement: moved-$1}
                """.formatted(domain.url(), ROLE, target.url()));
        resources.await(Migration.class, "from-amazon", "Copied", "True", "Verified", SOON);
        assertThat(target.api().count("moved-orders")).isEqualTo(1_000);
    }

    @Test
    @DisplayName("Amazon: the newest automatic snapshot of a domain is restored into the domain")
    void automaticSnapshots(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("automatic");
        S3Server s3 = S3Server.deploy(namespace).bucket("amazons");
        Elastic cluster = OpenSearch.deploy(namespace, s3).api();
        AmazonFront domain = AmazonFront.deploy(namespace);
        cluster.send("PUT", "/_snapshot/cs-automated-enc", "{\"type\":\"s3\",\"settings\":{\"bucket\":\"amazons\"}}");
        cluster.index("orders", 500);
        cluster.send("PUT", "/_snapshot/cs-automated-enc/2026-01-01t00?wait_for_completion=true", "{}");
        cluster.index("orders", 1_000);
        cluster.send("PUT", "/_snapshot/cs-automated-enc/2026-01-01t01?wait_for_completion=true", "{}");
        cluster.send("DELETE", "/orders", null);
        Resources resources = new Resources(namespace);

        namespace.apply(secret(domain, keys(domain)));
        resources.apply("SnapshotRepository", "cs-automated-enc", """
                external: {url: "%s", credentialsSecretName: domain-keys, flavor: OpenSearch}
                readOnly: true
                """.formatted(domain.url()));
        resources.await(SnapshotRepository.class, "cs-automated-enc", "Ready", "True", "Verified", SOON);
        resources.apply("Restore", "back", """
                repositoryRef: {name: cs-automated-enc}
                snapshot: _latest
                indices: [orders]
                verification: None
                """);
        resources.await(Restore.class, "back", "Succeeded", "True", "NotVerified", SOON);
        assertThat(resources.get(Restore.class, "back").getStatus().snapshot()).isEqualTo("2026-01-01t01");
        assertThat(cluster.count("orders")).isEqualTo(1_000);
    }

    private static String repository(String url, String path) {
        return """
                external: {url: "%s", credentialsSecretName: domain-keys, flavor: OpenSearch}
                s3: {bucket: migration, basePath: %s, credentials: {roleArn: "%s"}}
                """.formatted(url, path, ROLE);
    }

    private static Map<String, String> keys(AmazonFront domain) {
        return Map.of(
                "accessKeyId",
                domain.keys().access(),
                "secretAccessKey",
                domain.keys().secret(),
                "region",
                AmazonFront.REGION);
    }

    private static Secret secret(AmazonFront domain, Map<String, String> credentials) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName("domain-keys")
                .endMetadata()
                .withStringData(credentials)
                .addToStringData("url", domain.url())
                .build();
    }
}
