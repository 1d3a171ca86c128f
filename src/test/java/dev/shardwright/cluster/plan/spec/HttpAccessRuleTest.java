package dev.shardwright.cluster.plan.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.resources.NodeNetworkPolicy;
import dev.shardwright.migration.documents.resources.CopyJob;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who reaches the HTTP port, and when the operator opens it in a namespace that limits all ingress. */
class HttpAccessRuleTest {
    private static final String RESTORE = "restoreFrom: {repositoryRef: {name: backups}}";
    private static final String SHOP = "networkPolicy: {httpFrom: [{podSelector: {matchLabels: {app: shop}}}]}";
    private static final NetworkPolicy DENY_ALL = policy("podSelector: {}, policyTypes: [Ingress]");

    @Test
    void policyAdmitsTheClientsAndThePodsOfTheOperator() {
        Migration migration = Serialization.unmarshal("metadata: {name: any}", Migration.class);
        List<NetworkPolicyPeer> peers = clients(own(SHOP));

        assertThat(List.of(
                        Map.of("app", "shop"),
                        Labels.of("es"),
                        Labels.ofKibana("any"),
                        new CopyJob(migration).selector()))
                .allMatch(pod -> admitsInNamespace(peers, pod));
        assertThat(List.of(Map.of("app", "other"), Labels.of("other"), Map.of(Labels.NAME, "shardwright-operator")))
                .noneMatch(pod -> admitsInNamespace(peers, pod));
        assertThat(peers)
                .filteredOn(peer -> peer.getNamespaceSelector() != null)
                .extracting(peer -> peer.getNamespaceSelector().getMatchLabels())
                .containsExactly(Map.of("kubernetes.io/metadata.name", "operators"));
    }

    @Test
    void emptyListIsNoRuleForAll() {
        assertThat(clients(own("networkPolicy: {httpFrom: []}"))).isNotEmpty().allMatch(NodeNetworkPolicy::isOwn);
        assertThat(clients(own(""))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            policyTypes: [Ingress]                                               | waits
            podSelector: {}, policyTypes: [Ingress, Egress]                      | waits
            policyTypes: [Ingress], ingress: [{from: [{podSelector: {}}]}]       | waits
            policyTypes: [Ingress], ingress: [{ports: [{port: 8080}]}]           | waits
            policyTypes: [Ingress], ingress: [{}]                                | open
            policyTypes: [Ingress], ingress: [{ports: [{port: 9200}]}]           | open
            policyTypes: [Egress]                                                | open
            podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress]        | open
            """)
    void firstStartWaitsOnlyIfItWouldOpenTheNamespace(String spec, String outcome) {
        ElasticCluster cluster = Fixtures.cluster();

        assertThat(outcome(cluster, new World(cluster).observe(), policy(spec))).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            networkPolicy: {httpFrom: []}                 | open
            networkPolicy: {disabled: true}               | open
            restoreFrom: {repositoryRef: {name: backups}} | asks, with 0 clients
            takeover: {clusterUUID: a}                    | asks, open
            """)
    void newClusterDoesNotWaitWithAFieldOrWithDataToCome(String fields, String outcome) {
        ElasticCluster cluster = Fixtures.clusterWith(fields);

        assertThat(outcome(cluster, new World(cluster).observe(), DENY_ALL)).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Waiting      | asks, with 0 clients
            Restoring    | asks, open
            Restored     | asks, open
            StartedEmpty | waits
            Cancelled    | waits
            """)
    void recoveryOpensThePortOnlyForDataThatComesBack(RecoveryStatus.State state, String outcome) {
        ElasticCluster cluster = Fixtures.formed(Fixtures.clusterWith(RESTORE));
        cluster.setStatus(ElasticClusterStatusBuilder.builder(cluster.getStatus())
                .recovery(new RecoveryStatus(state, null, ""))
                .build());

        assertThat(outcome(cluster, World.settled(cluster).observe(), DENY_ALL, own("networkPolicy: {httpFrom: []}")))
                .isEqualTo(outcome);
    }

    @Test
    void clusterWithoutItsStatusKeepsWhatItsPolicyHas() {
        ElasticCluster cluster = Fixtures.cluster();
        Observation running = World.settled(cluster).observe();

        assertThat(outcome(cluster, running, DENY_ALL, own(""))).isEqualTo("asks, open");
        assertThat(outcome(cluster, running, DENY_ALL, own(SHOP))).isEqualTo("asks, with 1 clients");
        assertThat(outcome(cluster, running, own(SHOP))).isEqualTo("open");
        assertThat(NodeNetworkPolicy.of(
                        HttpAccessRule.decide(cluster, running, List.of(DENY_ALL, own(SHOP)))
                                .applyTo(cluster),
                        "operators"))
                .isEqualTo(own(SHOP));
    }

    @Test
    void keptVolumesNeverWait() {
        ElasticCluster cluster = Fixtures.cluster();

        assertThat(outcome(
                        cluster,
                        new World(cluster).claims(Optional.of(Fixtures.UUID)).observe(),
                        DENY_ALL))
                .isEqualTo("asks, open");
    }

    private static String outcome(ElasticCluster cluster, Observation seen, NetworkPolicy... policies) {
        HttpAccessRule.Decision decision = HttpAccessRule.decide(cluster, seen, List.of(policies));
        return decision.problem().isPresent()
                ? "waits"
                : (decision.advice().isPresent() ? "asks, " : "")
                        + decision.clients()
                                .map(from -> "with " + from.size() + " clients")
                                .orElse("open");
    }

    private static NetworkPolicy own(String fields) {
        return NodeNetworkPolicy.of(Fixtures.clusterWith(fields), "operators");
    }

    private static NetworkPolicy policy(String spec) {
        return Serialization.unmarshal("metadata: {name: limit}\nspec: {" + spec + "}", NetworkPolicy.class);
    }

    private static List<NetworkPolicyPeer> clients(NetworkPolicy policy) {
        List<NetworkPolicyIngressRule> rules = policy.getSpec().getIngress().stream()
                .filter(NodeNetworkPolicy::coversHttp)
                .toList();
        assertThat(rules).hasSize(1);
        return rules.getFirst().getFrom();
    }

    private static boolean admitsInNamespace(List<NetworkPolicyPeer> peers, Map<String, String> pod) {
        return peers.stream()
                .filter(peer -> peer.getNamespaceSelector() == null)
                .anyMatch(peer -> pod.entrySet()
                        .containsAll(peer.getPodSelector().getMatchLabels().entrySet()));
    }
}
