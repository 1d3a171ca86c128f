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
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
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
import org.junit.jupiter.params.provider.EnumSource;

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
            Restoring    | asks, with 0 clients
            Restored     | asks, open
            Cancelled    | asks, open
            StartedEmpty | waits
            """)
    void firstStartOpensThePortWhenItServesDataThatCameBack(RecoveryStatus.State state, String outcome) {
        ElasticCluster cluster = inRecovery(state);

        assertThat(outcome(cluster, World.settled(cluster).observe(), DENY_ALL, ofFirstStart()))
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @EnumSource(RecoveryStatus.State.class)
    void removalOfAnEmptyListNeitherOpensNorWaits(RecoveryStatus.State state) {
        ElasticCluster cluster = inRecovery(state);

        assertThat(outcome(cluster, World.settled(cluster).observe(), DENY_ALL, own("networkPolicy: {httpFrom: []}")))
                .isEqualTo("asks, with 0 clients");
    }

    @Test
    void firstStartWithoutItsStatusWaitsUnlessItsDataCanStillCome() {
        ElasticCluster cluster = Fixtures.clusterWith(RESTORE);
        Observation forming = new World(cluster).claims(Optional.empty()).observe();
        Observation formed =
                new World(cluster).claims(Optional.of(Fixtures.UUID)).observe();

        assertThat(outcome(cluster, forming, DENY_ALL, ofFirstStart())).isEqualTo("asks, with 0 clients");
        assertThat(outcome(cluster, formed, DENY_ALL, ofFirstStart())).isEqualTo("waits");
        formed.claims().forEach(claim -> claim.getMetadata().setAnnotations(Map.of(AwaitedData.ANNOTATION, "true")));
        assertThat(outcome(cluster, formed, DENY_ALL, ofFirstStart())).isEqualTo("asks, with 0 clients");
        assertThat(written(cluster, formed, ofFirstStart())).isEqualTo(ofFirstStart());
    }

    @Test
    void clusterWithoutItsStatusKeepsWhatItsPolicyHas() {
        ElasticCluster cluster = Fixtures.cluster();
        Observation running = World.settled(cluster).observe();

        assertThat(outcome(cluster, running, DENY_ALL, own(""))).isEqualTo("asks, open");
        assertThat(outcome(cluster, running, DENY_ALL, own(SHOP))).isEqualTo("asks, with 1 clients");
        assertThat(outcome(cluster, running, own(SHOP))).isEqualTo("open");
        assertThat(written(cluster, running, own(SHOP))).isEqualTo(own(SHOP));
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
                                .map(from -> "with "
                                        + from.stream()
                                                .filter(peer -> !NodeNetworkPolicy.isOwn(peer))
                                                .count() + " clients")
                                .orElse("open");
    }

    private static ElasticCluster inRecovery(RecoveryStatus.State state) {
        ElasticCluster cluster = Fixtures.formed(Fixtures.clusterWith(RESTORE));
        cluster.setStatus(ElasticClusterStatusBuilder.builder(cluster.getStatus())
                .recovery(new RecoveryStatus(state, null, ""))
                .build());
        return cluster;
    }

    private static NetworkPolicy ofFirstStart() {
        ElasticCluster cluster = Fixtures.clusterWith(RESTORE);
        return written(cluster, new World(cluster).observe(), DENY_ALL);
    }

    private static NetworkPolicy written(ElasticCluster cluster, Observation seen, NetworkPolicy stored) {
        return NodeNetworkPolicy.of(
                HttpAccessRule.decide(cluster, seen, List.of(DENY_ALL, stored)).applyTo(cluster), "operators");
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
