package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.e2e.harness.Changes;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Permissions;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.clients.IdlePod;
import dev.shardwright.e2e.harness.run.Disturbance;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The NetworkPolicies of the operator, while a real controller enforces them. Traffic from the host of the test is always allowed. */
@EndToEnd
@Isolated
@Disturbs(Disturbance.HOSTS)
@Tag("full")
@DisplayName("Network policy")
class EnforcedNetworkPolicyTest {
    private static final String CLIENT = "client";
    private static final int HTTP = 9200;
    private static final int TRANSPORT = 9300;

    private TestNamespace namespace;
    private MinioBackups backups;

    @Test
    @DisplayName("a change, a snapshot and a drill work under the policies, and other pods reach only what they may")
    void workGoesOnAndOthersAreKeptOut(TestNamespaces namespaces, Operator operator, LocalKubernetes local) {
        operator.awaitReady();
        local.enforcingPolicies(() -> {
            namespace = namespaces.open("network-policy");
            new Permissions(operator, namespace).grant("drill-clusters");
            backups = MinioBackups.in(namespace);
            IdlePod.start(namespace, CLIENT);
            limitClients(change());
            backups.schedule("");
            backups.run();
            backups.awaitProtected("True", "LastRunSucceeded");
            drill();
        });
    }

    /** A second node joins by the transport port, and the first one restarts with a new address. */
    private ClusterManifest change() {
        ClusterManifest changed = Changes.restarted(MinioBackups.manifest())
                .with(manifest ->
                        manifest.pools().add(manifest.pool("node").deepCopy().put("name", "data")))
                .putInPool("data", "roles", "[data]");
        String before = Pods.uid(namespace.pod("single-node-0").orElseThrow());
        Changes.applyAndWait(backups.cluster(), changed, Changes.A_FEW_NODES);

        assertThat(Pods.uid(namespace.pod("single-node-0").orElseThrow())).isNotEqualTo(before);
        assertThat(backups.elastic().nodes()).hasSize(2);
        assertThat(backups.elastic().count(MinioBackups.OLD)).isEqualTo(100);
        for (Pod node : backups.cluster().pods()) {
            assertThat(connects(CLIENT, node, HTTP)).isTrue();
            assertThat(connects(CLIENT, node, TRANSPORT)).isFalse();
            assertThat(connects("single-data-0", node, TRANSPORT)).isTrue();
        }
        return changed;
    }

    /** The snapshot and the drill that follow show that the operator still connects. */
    private void limitClients(ClusterManifest running) {
        Pod node = namespace.pod("single-node-0").orElseThrow();
        namespace.apply(running.put("/networkPolicy", "httpFrom: [{podSelector: {matchLabels: {app: shop}}}]"));
        backups.await("the closed port", () -> !connects(CLIENT, node, HTTP));
        assertThat(connects("single-data-0", node, HTTP)).isTrue();

        namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .withName(CLIENT)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"labels\":{\"app\":\"shop\"}}}");
        backups.await("the port for the named client", () -> connects(CLIENT, node, HTTP));
        assertThat(connects(CLIENT, node, TRANSPORT)).isFalse();
        assertThat(Pods.uid(namespace.pod("single-node-0").orElseThrow())).isEqualTo(Pods.uid(node));
    }

    private void drill() {
        schedule("* * * * *");
        backups.await("the temporary cluster", () -> temporary().isPresent());
        schedule("0 0 29 2 *");
        String node = temporary().orElseThrow().getMetadata().getName() + "-drill-0";
        List<Restore> drills = backups.resources().all(Restore.class).stream()
                .filter(Restore::onlyRecordsDrill)
                .toList();
        assertThat(drills).hasSize(1);

        // Its own connection shows that the port is open, so only the policy can refuse the others.
        backups.await("its open port", () -> namespace
                .pod(node)
                .filter(pod -> Pods.runs(pod, "elasticsearch"))
                .filter(pod -> connects(node, pod, HTTP))
                .isPresent());
        Pod copy = namespace.pod(node).orElseThrow();
        assertThat(connects(CLIENT, copy, HTTP)).isFalse();
        assertThat(connects("single-node-0", copy, TRANSPORT)).isFalse();

        String name = drills.getFirst().getMetadata().getName();
        backups.resources().awaitByWatch(Restore.class, name, Restore::hasFinished, SOON.multipliedBy(2));
        Restore result = backups.resources().get(Restore.class, name);
        assertThat(Conditions.isTrue(result, "Succeeded"))
                .as("%s", result.getStatus())
                .isTrue();
    }

    private void schedule(String drills) {
        backups.schedule("drill: {schedule: '%s', throwAwayCluster: {resources: %s, storage: {size: 1Gi}}}"
                .formatted(drills, MinioBackups.manifest().pool("node").get("resources")));
    }

    private Optional<ElasticCluster> temporary() {
        return backups.resources().all(ElasticCluster.class).stream()
                .filter(cluster -> cluster.getMetadata().getName().endsWith("-drill"))
                .findFirst();
    }

    private boolean connects(String from, Pod to, int port) {
        return IdlePod.connects(namespace, from, to, port);
    }
}
