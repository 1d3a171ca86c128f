package dev.shardwright.base.kubernetes.pods;

import dev.shardwright.api.Copies;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Evaluates selectors as Kubernetes does. */
public final class SelectorMatch {
    private SelectorMatch() {}

    public static boolean match(LabelSelector selector, Map<String, String> labels) {
        return labels.entrySet()
                        .containsAll(Copies.of(selector.getMatchLabels()).entrySet())
                && UserContainers.each(selector.getMatchExpressions())
                        .allMatch(rule -> holds(rule.getOperator(), rule.getValues(), labels.get(rule.getKey())));
    }

    /** The labels that a selector asks about. */
    public static List<String> keys(LabelSelector selector) {
        return Stream.concat(
                        Copies.of(selector.getMatchLabels()).keySet().stream(),
                        UserContainers.each(selector.getMatchExpressions()).map(LabelSelectorRequirement::getKey))
                .toList();
    }

    /** The selectors of those that have one. */
    public static Stream<LabelSelector> selectors(List<Service> services, List<PodDisruptionBudget> budgets) {
        return Stream.concat(
                        services.stream()
                                .map(service -> new LabelSelector(
                                        List.of(), service.getSpec().getSelector())),
                        budgets.stream().map(budget -> budget.getSpec().getSelector()))
                .filter(Objects::nonNull);
    }

    /** One of the terms must match. An empty term matches no host. */
    public static boolean match(NodeSelector selector, Node host) {
        return selector.getNodeSelectorTerms().stream()
                .anyMatch(term -> term.getMatchExpressions().size()
                                        + term.getMatchFields().size()
                                > 0
                        && term.getMatchExpressions().stream()
                                .allMatch(rule -> holds(
                                        rule.getOperator(),
                                        rule.getValues(),
                                        host.getMetadata().getLabels().get(rule.getKey())))
                        && term.getMatchFields().stream()
                                .allMatch(rule -> holds(
                                        rule.getOperator(),
                                        rule.getValues(),
                                        host.getMetadata().getName())));
    }

    /** The selector for hosts that match both. */
    public static NodeSelector both(NodeSelector one, NodeSelector other) {
        return new NodeSelector(one.getNodeSelectorTerms().stream()
                .flatMap(first -> other.getNodeSelectorTerms().stream().map(second -> first.edit()
                        .addAllToMatchExpressions(second.getMatchExpressions())
                        .addAllToMatchFields(second.getMatchFields())
                        .build()))
                .toList());
    }

    /** The node affinity without which a pod gets no host. */
    public static Optional<NodeSelector> required(PodSpec pod) {
        return Optional.ofNullable(pod.getAffinity())
                .map(Affinity::getNodeAffinity)
                .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution);
    }

    private static boolean holds(String operator, List<String> values, String value) {
        return switch (String.valueOf(operator)) {
            case "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt", "Lt" ->
                values.size() == 1
                        && (value + " " + values.getFirst()).matches("-?\\d{1,18} -?\\d{1,18}")
                        && Long.compare(Long.parseLong(value), Long.parseLong(values.getFirst()))
                                == (operator.equals("Gt") ? 1 : -1);
            default -> false;
        };
    }
}
