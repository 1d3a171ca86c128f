package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Keys;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.observe.ElasticsearchState;
import dev.shardwright.server.ElasticRequests;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each failure is reported precisely, ends or recovers, and leaves the cluster unchanged. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST + 2)
@DisplayName("Failures")
class BackupFailuresTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration LATER = Duration.ofMinutes(6);
    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(30);
    private static final int DOCUMENTS = 40_000;
    private static final int MIN_PERCENT = 5;

    private static Offsite offsite;
    private static Elastic api;
    private static Resources resources;
    private ElasticsearchState before;

    @BeforeAll
    static void parts(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        offsite = Offsite.in(namespaces.open("failures"));
        api = offsite.api();
        resources = offsite.resources();
        api.send("PUT", "/logs", "{\"settings\":{\"number_of_shards\":3,\"number_of_replicas\":0}}");
        api.index("logs", DOCUMENTS);
        offsite.repository("sound", "backups", "sound", "");
        offsite.awaitVerified("sound");
        resources.apply("Snapshot", "whole", "repositoryRef: {name: sound}\n");
        awaitResult(Snapshot.class, "whole", "True", "Completed");
    }

    @BeforeEach
    void before() {
        before = ElasticsearchState.of(api);
    }

    @AfterEach
    void nothingIsLeftChanged() {
        assertThat(ElasticsearchState.of(api).items()).isEqualTo(before.items());
    }

    @Test
    @DisplayName("failures: a missing bucket is reported with its error code; Ready when the bucket exists")
    void wrongBucket() {
        offsite.repository("wrong", "no-such-bucket", "failures", "");
        assertThat(awaitNotReady("wrong", "BucketMissing"))
                .isEqualTo("NoSuchBucket: no_such_bucket_exception: The specified bucket does not exist (Service:"
                        + " S3, Status Code: 404). To fix: create it, or correct s3.bucket, gcs.bucket or"
                        + " azure.container");

        offsite.s3().bucket("no-such-bucket");
        offsite.awaitVerified("wrong");
        resources.delete(SnapshotRepository.class, "wrong", DELETION_TIMEOUT);
    }

    @Test
    @DisplayName("failures: an unknown access key is reported as Forbidden; Ready when the server accepts the key")
    void wrongKey() {
        offsite.whileBroken(s3 -> s3.useKeys(S3Keys.random()), () -> {
            offsite.repository("wrong", "backups", "wrong-key", "");
            assertThat(awaitNotReady("wrong", "Forbidden"))
                    .isEqualTo("s3_exception: Forbidden (Service: S3, Status Code: 403). To fix: correct the keys, or"
                            + " allow them to read and write in the bucket: the service does not say which"
                            + " of the two is wrong");
        });
        offsite.awaitVerified("wrong");
        resources.delete(SnapshotRepository.class, "wrong", DELETION_TIMEOUT);
    }

    @Test
    @DisplayName("failures: a wrong secret key is reported with its error code; Ready when the key is correct")
    void wrongSecret() {
        offsite.whileBroken(s3 -> s3.useKeys(s3.keys().withWrongSecret()), () -> {
            offsite.repository("wrong", "backups", "wrong-secret", "");
            assertThat(awaitNotReady("wrong", "WrongKey"))
                    .isEqualTo("SignatureDoesNotMatch: s3_exception: The request signature we calculated does not"
                            + " match the signature you provided. Check your key and signing method."
                            + " (Service: S3, Status Code: 403). To fix: correct the credentials for the"
                            + " storage service");
        });
        offsite.awaitVerified("wrong");
        resources.delete(SnapshotRepository.class, "wrong", DELETION_TIMEOUT);
    }

    @Test
    @DisplayName("failures: an unreachable endpoint is reported; Ready when it is corrected")
    void unreachableEndpoint() {
        String nowhere = "http://nowhere." + offsite.namespace().name() + ".svc";
        offsite.repository("wrong", "backups", "unreachable", ", endpoint: " + nowhere);
        assertThat(awaitNotReady("wrong", "Unreachable"))
                .startsWith("sdk_client_exception: Received an UnknownHostException when attempting to interact with a"
                        + " service.")
                .endsWith(" for too long. To fix: correct the endpoint (s3.endpoint), or allow connections from the"
                        + " nodes to it");

        offsite.repository(
                "wrong", "backups", "unreachable", ", endpoint: " + offsite.s3().endpoint());
        offsite.awaitVerified("wrong");
        resources.delete(SnapshotRepository.class, "wrong", DELETION_TIMEOUT);
    }

    @Test
    @DisplayName("failures: a missing or incomplete Secret is reported by name; Ready when it is corrected")
    void wrongSecretOfTheCluster() {
        resources.apply("SnapshotRepository", "wrong", """
                external: {url: "%s", flavor: OpenSearch, credentialsSecretName: nobody}
                s3: {bucket: backups, basePath: secret}
                settings: {shard_path_type: fixed}
                deletionPolicy: Deregister
                """.formatted(offsite.url()));
        assertThat(awaitNotReady("wrong", "SecretMissing"))
                .isEqualTo("external.credentialsSecretName: there is no Secret nobody in this namespace: create it");

        secret("nobody", Map.of("username", "somebody"));
        assertThat(awaitNotReady("wrong", "CredentialsRefused")).contains("kubectl patch secret nobody");

        secret("nobody", Map.of("username", "somebody", "url", offsite.url()));
        String lacking = "external.credentialsSecretName: Secret nobody: it needs the keys username and password";
        Waiting.until(
                "the message about the missing keys", SOON, () -> "", () -> awaitNotReady("wrong", "SecretMissing")
                        .startsWith(lacking));

        secret("nobody", Map.of("username", "somebody", "password", "something", "url", offsite.url()));
        offsite.awaitVerified("wrong");
        resources.delete(SnapshotRepository.class, "wrong", DELETION_TIMEOUT);
    }

    @Test
    @DisplayName("failures: S3 stops during a snapshot: the status reports it, the Snapshot fails, and the next one"
            + " succeeds")
    void serverDiesDuringSnapshot() {
        offsite.slow("snapshot", false);
        resources.apply("Snapshot", "cut-off", "repositoryRef: {name: slow}\n");
        Waiting.until(
                "progress of the snapshot",
                SOON,
                () -> resources.state(Snapshot.class, "cut-off", ""),
                () -> status("cut-off").percent() > MIN_PERCENT);
        offsite.whileBroken(S3Server::crash, () -> {
            // If the server came back earlier, a repeated upload could still complete the snapshot.
            Waiting.until(
                    "no running snapshot in OpenSearch",
                    SOON,
                    () -> resources.state(Snapshot.class, "cut-off", ""),
                    () -> api.get("/_snapshot/_status").path("snapshots").isEmpty());
            resources.await(Snapshot.class, "cut-off", "Succeeded", "Unknown", "RepositoryUnreadable", SOON);
            Console.print("  while S3 is stopped: " + resources.state(Snapshot.class, "cut-off", ""));
        });
        Waiting.until(
                "the end of the snapshot",
                LATER,
                () -> resources.state(Snapshot.class, "cut-off", ""),
                () -> status("cut-off").finishedAt() != null);
        Console.print("  in the end: " + resources.state(Snapshot.class, "cut-off", ""));
        Condition end =
                resources.condition(Snapshot.class, "cut-off", "Succeeded").orElseThrow();
        assertThat(end.getStatus()).isEqualTo("False");
        assertThat(end.getReason()).isIn("Partial", "Failed", "SnapshotMissing");
        offsite.speedUp("snapshot");
        resources.apply("Snapshot", "next", "repositoryRef: {name: slow}\n");
        awaitResult(Snapshot.class, "next", "True", "Completed");
        resources.delete(Snapshot.class, "cut-off", DELETION_TIMEOUT);
        resources.delete(Snapshot.class, "next", DELETION_TIMEOUT);
        resources.delete(SnapshotRepository.class, "slow", DELETION_TIMEOUT);
    }

    @Test
    @DisplayName(
            "failures: S3 stops during a restore: the Restore fails and names a shard, and the next one" + " succeeds")
    void serverDiesDuringRestore() {
        offsite.slow("sound", true);
        resources.apply("Restore", "cut-off", """
                repositoryRef: {name: slow}
                snapshotRef: {name: whole}
                rename: {pattern: (.+), replacement: half-$1}
                """);
        Waiting.until(
                "progress of the restore",
                SOON,
                () -> resources.state(Restore.class, "cut-off", ""),
                () -> resources.get(Restore.class, "cut-off").getStatus().percent() > MIN_PERCENT);
        offsite.whileBroken(S3Server::stop, () -> {
            Condition failed = resources.await(Restore.class, "cut-off", "Succeeded", "False", "RestoreFailed", LATER);
            Console.print("  " + failed.getMessage());
            assertThat(failed.getMessage()).contains("Elasticsearch could not restore shard ", " of half-logs");
        });

        api.send("DELETE", "/half-logs", null);
        offsite.awaitVerified("slow");
        resources.apply("Restore", "next", """
                snapshotRef: {name: whole}
                rename: {pattern: (.+), replacement: half-$1}
                """);
        awaitResult(Restore.class, "next", "True", "Verified");
        assertThat(api.count("half-logs")).isEqualTo(DOCUMENTS);
        api.send("DELETE", "/half-logs", null);
        resources.delete(Restore.class, "cut-off", DELETION_TIMEOUT);
        resources.delete(Restore.class, "next", DELETION_TIMEOUT);
        resources.delete(SnapshotRepository.class, "slow", DELETION_TIMEOUT);
    }

    @Test
    @DisplayName("failures: a restore that does not fit on the disks does not start, and both sizes are reported")
    void diskTooSmall() {
        api.send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks("100tb", "1mb", "1kb"));
        resources.apply("Restore", "large", """
                snapshotRef: {name: whole}
                rename: {pattern: (.+), replacement: large-$1}
                """);
        assertThat(awaitResult(Restore.class, "large", "False", "DiskTooSmall"))
                .matches(
                        "the snapshot needs [0-9.]+ [KM]iB, and the data nodes have 0 B left below the low disk"
                                + " watermark: enlarge the volumes, add nodes, or restore fewer indices. This Restore has ended.*");

        api.send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks(null, null, null));
        resources.apply("Restore", "fits", """
                snapshotRef: {name: whole}
                rename: {pattern: (.+), replacement: large-$1}
                """);
        awaitResult(Restore.class, "fits", "True", "Verified");
        api.send("DELETE", "/large-logs", null);
        resources.delete(Restore.class, "large", DELETION_TIMEOUT);
        resources.delete(Restore.class, "fits", DELETION_TIMEOUT);
    }

    @Test
    @DisplayName("failures: a name conflict with an index or an alias is reported, and the restore does not start")
    void conflictingIndex() {
        resources.apply("Restore", "taken", "snapshotRef: {name: whole}\n");
        assertThat(awaitResult(Restore.class, "taken", "False", "IndexConflict"))
                .startsWith("these indices already exist: logs. ");

        api.send("POST", "/_aliases", "{\"actions\":[{\"add\":{\"index\":\"logs\",\"alias\":\"all-logs\"}}]}");
        resources.apply("Restore", "aliased", """
                snapshotRef: {name: whole}
                rename: {pattern: (.+), replacement: all-$1}
                """);
        assertThat(awaitResult(Restore.class, "aliased", "False", "IndexConflict"))
                .startsWith(
                        "these aliases already exist: all-logs. Remove them, or restore under other names (spec.rename).");
        api.send("POST", "/_aliases", "{\"actions\":[{\"remove\":{\"index\":\"logs\",\"alias\":\"all-logs\"}}]}");
        resources.delete(Restore.class, "taken", DELETION_TIMEOUT);
        resources.delete(Restore.class, "aliased", DELETION_TIMEOUT);
    }

    private static String awaitNotReady(String repository, String reason) {
        return resources
                .await(SnapshotRepository.class, repository, "Ready", "False", reason, SOON)
                .getMessage();
    }

    private static String awaitResult(
            Class<? extends CustomResource<?, ?>> kind, String name, String status, String reason) {
        return resources.await(kind, name, "Succeeded", status, reason, SOON).getMessage();
    }

    private static SnapshotStatus status(String snapshot) {
        return resources.get(Snapshot.class, snapshot).getStatus();
    }

    private static void secret(String name, Map<String, String> entries) {
        offsite.namespace()
                .apply(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withStringData(entries)
                        .build());
    }
}
