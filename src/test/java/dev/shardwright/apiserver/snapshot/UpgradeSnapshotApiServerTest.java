package dev.shardwright.apiserver.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.UpgradeFixtures;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.spec.UpgradeSnapshots;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The snapshot before an upgrade, with the operator's real role. No Elasticsearch answers, so the test creates it. */
@Controllers(ElasticCluster.class)
class UpgradeSnapshotApiServerTest extends OperatorTest {
    private static final String SERVICE_ACCOUNT = "shardwright-operator";
    private static final String LONGEST_NAME = "e".repeat(50);
    private static final String POOL = LONGEST_NAME + "-a";

    @Override
    @BeforeEach
    public void start() {
        namespace = server.newNamespace();
        assertThat(server.kubectl("apply", "-n", namespace, "-k", "deploy/namespaced")
                        .output())
                .contains("created");
        server.awaitRight(ApiServer.user(namespace, SERVICE_ACCOUNT), "list", ElasticCluster.class, namespace);
        startOperator();
    }

    @Override
    public KubernetesClient operatorClient() {
        return server.clientAs(namespace, SERVICE_ACCOUNT);
    }

    @Test
    void templateWaitsForTheSnapshotWhichTheRefusalOfADowngradeNames() {
        createWithData(spec("8.19.4"));

        update(LONGEST_NAME, spec("8.19.21").replace("replicas: 1", "replicas: 2"));
        patiently().untilAsserted(() -> assertThat(
                        condition(LONGEST_NAME, "Stalled").getMessage())
                .contains("spec.update.snapshotBeforeUpgrade is true", "no writable SnapshotRepository"));
        client.resource("""
                apiVersion: shardwright.dev/v1alpha1
                kind: SnapshotRepository
                metadata: {name: backups}
                spec: {clusterRef: {name: %s}, fs: {location: /backups}}""".formatted(LONGEST_NAME)).inNamespace(namespace).create();
        patiently().untilAsserted(() -> assertThat(
                        condition(LONGEST_NAME, "Stalled").getMessage())
                .contains("set spec.restoreFrom: {repositoryRef: {name: backups}}"));
        client.resource(UpgradeFixtures.schedule("backups", ""))
                .inNamespace(namespace)
                .create();
        update(LONGEST_NAME, spec("8.19.21").replace("replicas: 1", "replicas: 3"));
        patiently().until(() -> status().since() != null);
        Snapshot snapshot =
                new UpgradeSnapshots(List.of(), List.of()).next(live(LONGEST_NAME), Fixtures.UUID, status(), "backups");
        try (KubernetesClient asOperator = operatorClient()) {
            asOperator.resource(snapshot).create();
        }
        patiently().until(() -> status().name() != null);
        assertThat(version()).isEqualTo("8.19.4");

        editStatus(snapshot, running -> UpgradeFixtures.end(running, "Completed", Timestamps.created(running)));
        patiently().until(() -> version().equals("8.19.21") && status().snapshot() != null);

        settle();
        server.kubectl(
                "patch",
                "-n",
                namespace,
                "esc",
                LONGEST_NAME,
                "--subresource=status",
                "--type=merge",
                "-p",
                "{\"status\": {\"version\": \"8.19.21\"}}");
        assertThatThrownBy(() -> update(LONGEST_NAME, spec("8.19.4")))
                .hasMessageContaining("Snapshot " + status().snapshot()
                        + " in SnapshotRepository backups has the data of 8.19.4 from " + status().startedAt()
                        + ". See docs/upgrade-elasticsearch.md");

        editStatus(snapshot, taken -> UpgradeFixtures.end(taken, "SnapshotLost", Timestamps.created(taken)));
        patiently().until(() -> status().message() != null);
        assertThatThrownBy(() -> update(LONGEST_NAME, spec("8.19.4")))
                .hasMessageContaining("It may not be usable: see status.upgradeSnapshot.message");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void heldUpgradeSaysThatItWithholdsACorrectedKey() {
        String keys = "secureSettings: [{secretName: keys}]\n";
        applyKey("wrong");
        createWithData(spec("8.19.4") + keys);
        update(LONGEST_NAME, spec("8.19.21") + keys);
        patiently().untilAsserted(() -> assertThat(
                        condition(LONGEST_NAME, "Stalled").getMessage())
                .contains("Correct this, and the upgrade continues"));

        applyKey("corrected");
        patiently().untilAsserted(() -> assertThat(
                        condition(LONGEST_NAME, "Stalled").getMessage())
                .contains("do not get the changed keys", "spec.version back to 8.19.4")
                .doesNotContain("the upgrade continues"));
    }

    private void applyKey(String value) {
        client.resource(
                        "apiVersion: v1\nkind: Secret\nmetadata: {name: keys}\nstringData: {s3.client.default.secret_key: %s}"
                                .formatted(value))
                .inNamespace(namespace)
                .serverSideApply();
    }

    private void createWithData(String spec) {
        Map<String, String> labels = new HashMap<>(Labels.ofClaim(LONGEST_NAME));
        labels.putAll(Map.of(Labels.POOL, "a", Labels.CLUSTER_UUID, Fixtures.UUID, Labels.MASTER_ELIGIBLE, "true"));
        keepClaim("data-" + POOL + "-0", labels);
        create(LONGEST_NAME, spec);
        patiently().until(() -> statefulSet(POOL) != null);
    }

    private UpgradeSnapshotStatus status() {
        return live(LONGEST_NAME).getStatus().upgradeSnapshot();
    }

    private String version() {
        return Observation.versionOf(statefulSet(POOL).getSpec().getTemplate().getMetadata());
    }

    private static String spec(String version) {
        return """
                version: %s
                update: {snapshotBeforeUpgrade: true, trial: Never}
                nodePools: [{name: a, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]
                """.formatted(version);
    }
}
