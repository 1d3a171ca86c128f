package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.cli.ClusterPreviews;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.preview.ResourceReport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who may connect to the HTTP port, with the policies that a namespace has. */
@Controllers(ElasticCluster.class)
class HttpAccessApiServerTest extends OperatorTest {
    @Test
    void firstStartInAClosedNamespaceWaitsForTheField() {
        denyAll().create();
        catchUp();

        create("es", SMALL);
        patiently().until(() -> condition("es", "Stalled").getReason().equals("ClientsNotNamed"));
        assertThat(children("es")).extracting(HasMetadata::getKind).doesNotContain("StatefulSet", "NetworkPolicy");

        update("es", SMALL + "networkPolicy: {httpFrom: [{namespaceSelector: {}}]}");
        patiently().until(() -> statefulSet("es-data") != null);
        assertThat(clients()).contains(new NetworkPolicyPeer(null, new LabelSelector(), null));

        settle();
        long mark = server.auditLog().mark();
        touch(live("es"), 1);
        catchUp();
        assertThat(writes(mark)).isEmpty();
    }

    @Test
    void runningClusterStaysOpenAndAsksUntilTheNamespaceOpens() {
        create("es", SMALL);
        patiently().until(() -> clients().isEmpty());

        denyAll().create();
        patiently().until(this::asks);
        assertThat(condition("es", "Stalled").getStatus()).isEqualTo("False");
        assertThat(clients()).isEmpty();

        denyAll().delete();
        patiently().until(() -> !asks());
    }

    @Test
    void previewSaysThatAFirstStartWouldWait() {
        denyAll().create();

        assertThat(preview(SMALL).problems()).singleElement().asString().contains("ClientsNotNamed");
        assertThat(preview(SMALL + "networkPolicy: {httpFrom: []}").problems()).isEmpty();
    }

    private ResourceReport preview(String spec) {
        return ClusterPreviews.of(server, namespace, spec);
    }

    private boolean asks() {
        return live("es").getStatus().findings().stream()
                .anyMatch(finding -> finding.message().contains("networkPolicy.httpFrom"));
    }

    private Resource<HasMetadata> denyAll() {
        return client.resource("""
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: deny-all}
                spec: {podSelector: {}}
                """).inNamespace(namespace);
    }

    private List<NetworkPolicyPeer> clients() {
        return client
                .network()
                .v1()
                .networkPolicies()
                .inNamespace(namespace)
                .withName("es-nodes")
                .get()
                .getSpec()
                .getIngress()
                .stream()
                .filter(rule -> rule.getPorts().getFirst().getPort().getIntVal() == Names.HTTP_PORT)
                .findFirst()
                .orElseThrow()
                .getFrom();
    }
}
