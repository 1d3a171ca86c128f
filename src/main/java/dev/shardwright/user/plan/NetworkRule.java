package dev.shardwright.user.plan;

import dev.shardwright.cluster.resources.NodeNetworkPolicy;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides whether NetworkPolicies keep every pod of a namespace away from the HTTP port of a cluster. The operator knows
 * neither the pods of an application nor the labels of namespaces, so a rule that depends on them may admit it.
 *
 * @param isForCopy whether the application is the Job of a Migration
 */
public record NetworkRule(String clusterNamespace, String userNamespace, boolean isForCopy) {
    private static final String NAME_OF_NAMESPACE = "kubernetes.io/metadata.name";

    /**
     * The names of the policies that do so; none if a pod of the namespace may be able to connect.
     *
     * @param policies those in the namespace of the cluster
     * @param podLabels the labels that pods of the cluster have
     */
    public Set<String> blocking(List<NetworkPolicy> policies, Set<Map<String, String>> podLabels) {
        Set<String> blocking = new TreeSet<>();
        for (Map<String, String> labels : podLabels) {
            List<NetworkPolicy> applying = policies.stream()
                    .filter(policy -> policy.getSpec().getPolicyTypes().contains("Ingress")
                            && selects(policy.getSpec().getPodSelector(), labels, key -> true))
                    .toList();
            if (applying.isEmpty()
                    || applying.stream()
                            .flatMap(policy -> policy.getSpec().getIngress().stream())
                            .anyMatch(this::mayAdmit)) {
                return Set.of();
            }
            applying.forEach(policy -> blocking.add(policy.getMetadata().getName()));
        }
        return blocking;
    }

    private boolean mayAdmit(NetworkPolicyIngressRule rule) {
        return NodeNetworkPolicy.coversHttp(rule)
                && (rule.getFrom().isEmpty() || rule.getFrom().stream().anyMatch(this::mayAdmit));
    }

    private boolean mayAdmit(NetworkPolicyPeer peer) {
        if (peer.getIpBlock() != null) {
            return true;
        }
        if (!isForCopy && NodeNetworkPolicy.isOwn(peer)) {
            return false;
        }
        if (peer.getNamespaceSelector() == null) {
            return userNamespace.equals(clusterNamespace);
        }
        return selects(
                peer.getNamespaceSelector(), Map.of(NAME_OF_NAMESPACE, userNamespace), NAME_OF_NAMESPACE::equals);
    }

    /** @param isKnown whether it is known which value a label has. Requirements for other labels count as met */
    private static boolean selects(LabelSelector selector, Map<String, String> labels, Predicate<String> isKnown) {
        if (selector == null) {
            return true;
        }
        return selector.getMatchLabels().entrySet().stream()
                        .filter(label -> isKnown.test(label.getKey()))
                        .allMatch(labels.entrySet()::contains)
                && selector.getMatchExpressions().stream()
                        .filter(requirement -> isKnown.test(requirement.getKey()))
                        .allMatch(requirement -> holds(requirement, labels.get(requirement.getKey())));
    }

    private static boolean holds(LabelSelectorRequirement requirement, String value) {
        boolean listed = value != null && requirement.getValues().contains(value);
        return switch (requirement.getOperator()) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            case "Exists" -> value != null;
            default -> value == null;
        };
    }
}
