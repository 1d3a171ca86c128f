package dev.shardwright.simulation.kubernetes;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The Eviction API, with a disruption controller that is never late. */
public final class Evictions {
    private final ObjectStore store;

    public Evictions(ObjectStore store) {
        this.store = store;
    }

    /** Whether the API accepts the eviction of a pod now. */
    public boolean accepts(Pod pod) {
        return ignoresBudgets(pod) || isAllowed(pod);
    }

    private static boolean ignoresBudgets(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null
                || !"Running".equals(pod.getStatus().getPhase());
    }

    private boolean isAllowed(Pod pod) {
        List<PodDisruptionBudget> budgets = store.list(PodDisruptionBudget.class).stream()
                .filter(b -> selects(b, pod))
                .toList();
        if (budgets.size() != 1) {
            return budgets.isEmpty();
        }
        PodDisruptionBudget budget = budgets.getFirst();
        List<Pod> pods =
                store.list(Pod.class).stream().filter(p -> selects(budget, p)).toList();
        long healthy = pods.stream()
                .filter(p -> p.getMetadata().getDeletionTimestamp() == null && PodStatuses.isReady(p))
                .count();
        IntOrString most = budget.getSpec().getMaxUnavailable();
        int expected = most == null ? pods.size() : scale(pods);
        int desired = most == null
                ? budget.getSpec().getMinAvailable().getIntVal()
                : Math.max(0, expected - most.getIntVal());
        boolean spare = "AlwaysAllow".equals(budget.getSpec().getUnhealthyPodEvictionPolicy())
                || (healthy >= desired && desired > 0);
        return (!PodStatuses.isReady(pod) && spare) || (expected > 0 && healthy > desired);
    }

    /** The replicas of the StatefulSets of these pods. A StatefulSet that has none of them does not count. */
    private int scale(List<Pod> pods) {
        Set<String> owners = pods.stream()
                .flatMap(pod -> pod.getMetadata().getOwnerReferences().stream())
                .map(OwnerReference::getUid)
                .collect(Collectors.toSet());
        return store.list(StatefulSet.class).stream()
                .filter(set -> owners.contains(set.getMetadata().getUid()))
                .mapToInt(set -> set.getSpec().getReplicas())
                .sum();
    }

    private static boolean selects(PodDisruptionBudget budget, Pod pod) {
        LabelSelector selector = budget.getSpec().getSelector();
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
                && selector.getMatchExpressions().stream().allMatch(rule -> matches(rule, labels.get(rule.getKey())));
    }

    private static boolean matches(LabelSelectorRequirement rule, String value) {
        return switch (rule.getOperator()) {
            case "In" -> value != null && rule.getValues().contains(value);
            case "NotIn" -> value == null || !rule.getValues().contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> throw new IllegalArgumentException("not an operator: " + rule.getOperator());
        };
    }
}
