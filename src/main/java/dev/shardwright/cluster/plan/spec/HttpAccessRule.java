package dev.shardwright.cluster.plan.spec;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.NetworkPolicySpec;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.DrillNetworkPolicy;
import dev.shardwright.cluster.resources.NodeNetworkPolicy;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;
import java.util.Optional;

/**
 * Policies add up, so a cluster without networkPolicy.httpFrom would open its HTTP port in a namespace that limits all
 * ingress. This rule prevents that, unless clients may rely on the port: the cluster runs with it, or its data has come back.
 */
public final class HttpAccessRule {
    private HttpAccessRule() {}

    /**
     * @param clients whom the policy admits in place of all; empty if it follows the spec
     * @param problem why a first start waits
     * @param advice the request for the field, if nothing waits
     */
    public record Decision(
            Optional<List<NetworkPolicyPeer>> clients, Optional<Problem> problem, Optional<Message> advice) {
        private static final Decision AS_IN_SPEC = new Decision(Optional.empty(), Optional.empty(), Optional.empty());

        public ElasticCluster applyTo(ElasticCluster cluster) {
            return clients.map(from -> cluster.withSpec(ElasticClusterSpecBuilder.builder(cluster.getSpec())
                            .networkPolicy(new NetworkPolicySpec(false, from))
                            .build()))
                    .orElse(cluster);
        }
    }

    /** @param policies the cluster's own policy, and those of users in its namespace */
    public static Decision decide(ElasticCluster cluster, Observation seen, List<NetworkPolicy> policies) {
        NetworkPolicySpec spec = cluster.getSpec().networkPolicy();
        List<NetworkPolicy> limits =
                policies.stream().filter(HttpAccessRule::isForAllPods).toList();
        if (spec.disabled()
                || spec.httpFrom() != null
                || DrillNetworkPolicy.isFor(cluster)
                || limits.isEmpty()
                || limits.stream().anyMatch(HttpAccessRule::admitsAll)) {
            return Decision.AS_IN_SPEC;
        }
        boolean isNew = ClusterSpecRule.isNew(cluster, seen);
        // The stored policy is the record of this rule, so a lost status opens nothing.
        List<NetworkPolicyPeer> unnamed = List.of(NodeNetworkPolicy.unnamedClients());
        Optional<List<NetworkPolicyPeer>> kept = isNew ? Optional.of(unnamed) : storedClients(cluster, policies);
        boolean isFirstStart = kept.equals(Optional.of(unnamed));
        // A standby that is promoted as it is ends as Cancelled.
        boolean hasDataBack = AwaitedData.recorded(cluster)
                .map(RecoveryStatus::state)
                .filter(state -> state == State.Restored || state == State.Cancelled)
                .isPresent();
        if (kept.isEmpty() || (isFirstStart && hasDataBack)) {
            return new Decision(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(request(cluster, limits, "but the policy of this cluster opens its port to all")));
        }
        // With restoreFrom, only the nodes can tell whether there is something to restore.
        boolean waits = isNew
                ? cluster.getSpec().restoreFrom() == null
                : isFirstStart && !mayGetData(cluster, seen) && !seen.mayHaveClients();
        Message request = request(
                cluster,
                limits,
                waits ? "so the new cluster waits" : "so the operator opens the port to no more clients");
        return waits
                ? new Decision(
                        kept, Optional.of(new Problem(ConditionReason.ClientsNotNamed, request)), Optional.empty())
                : new Decision(kept, Optional.empty(), Optional.of(request));
    }

    /** Without a status, the claims show whether the nodes have formed a cluster, and whether its recovery has ended. */
    private static boolean mayGetData(ElasticCluster cluster, Observation seen) {
        return AwaitedData.recorded(cluster)
                .map(recovery -> recovery.state().isOpen())
                .orElseGet(() -> seen.claims().stream().noneMatch(VolumeClaims::isLabelled)
                        || seen.claims().stream().anyMatch(AwaitedData::isMarked));
    }

    /** Whether a policy limits the ingress of all pods of its namespace. */
    public static boolean isForAllPods(NetworkPolicy policy) {
        if (policy.getSpec() == null || !policy.getSpec().getPolicyTypes().contains("Ingress")) {
            return false;
        }
        LabelSelector pods = policy.getSpec().getPodSelector();
        return pods == null
                || (pods.getMatchLabels().isEmpty()
                        && pods.getMatchExpressions().isEmpty());
    }

    /** The clients of the cluster's policy; empty if there is none, or if it admits all. */
    private static Optional<List<NetworkPolicyPeer>> storedClients(
            ElasticCluster cluster, List<NetworkPolicy> policies) {
        String name = Names.networkPolicy(cluster.getMetadata().getName());
        return policies.stream()
                .filter(policy -> policy.getMetadata().getName().equals(name) && Ownership.isOurs(cluster, policy))
                .filter(policy -> policy.getSpec() != null && !admitsAll(policy))
                .findFirst()
                .map(policy -> httpRules(policy).stream()
                        .flatMap(rule -> rule.getFrom().stream())
                        .filter(peer ->
                                !NodeNetworkPolicy.isOwn(peer) || peer.equals(NodeNetworkPolicy.unnamedClients()))
                        .toList());
    }

    private static boolean admitsAll(NetworkPolicy policy) {
        return httpRules(policy).stream().anyMatch(rule -> rule.getFrom().isEmpty());
    }

    private static List<NetworkPolicyIngressRule> httpRules(NetworkPolicy policy) {
        return policy.getSpec().getIngress().stream()
                .filter(NodeNetworkPolicy::coversHttp)
                .toList();
    }

    private static Message request(ElasticCluster cluster, List<NetworkPolicy> limits, String consequence) {
        List<String> names = limits.stream()
                .map(policy -> policy.getMetadata().getName())
                .sorted()
                .toList();
        return Message.of(
                "spec.networkPolicy.httpFrom is not set. NetworkPolicy " + ShortList.of(names)
                        + " limits who reaches the pods of this namespace, " + consequence,
                "Name in that field who may connect to port " + Names.HTTP_PORT + ": docs/pods.md#network-policy",
                Remedies.patch(
                        cluster,
                        "To limit the port to the pods of this namespace, and to those that your own policies admit",
                        "esc",
                        "{\"networkPolicy\":{\"httpFrom\":[{\"podSelector\":{}}]}}"));
    }
}
