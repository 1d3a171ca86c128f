package dev.shardwright.cli.change;

import dev.shardwright.base.kubernetes.pods.HostFit;
import dev.shardwright.base.kubernetes.pods.SelectorMatch;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds other hosts for pods, one after the other, as the scheduler would. A pod that has found one uses its room. */
final class SpareHosts {
    private final List<Node> hosts;
    private final List<Pod> pods;

    /** @param pods all that are known. One that is missing can only hide an obstacle */
    SpareHosts(List<Node> hosts, List<Pod> pods) {
        this.hosts = hosts;
        this.pods = new ArrayList<>(pods);
    }

    /** Moves the pod to another host, or says why none can take it. */
    Optional<String> move(Pod pod) {
        Map<String, List<String>> hostsByObstacle = new TreeMap<>();
        for (Node host : hosts) {
            if (name(host).equals(pod.getSpec().getNodeName())) {
                continue;
            }
            Optional<String> obstacle = obstacles(pod, host).findFirst();
            if (obstacle.isEmpty()) {
                pods.remove(pod);
                pods.add(new PodBuilder(pod)
                        .editSpec()
                        .withNodeName(name(host))
                        .endSpec()
                        .build());
                return Optional.empty();
            }
            hostsByObstacle
                    .computeIfAbsent(obstacle.get(), first -> new ArrayList<>())
                    .add(name(host));
        }
        List<String> causes = new ArrayList<>();
        hostsByObstacle.forEach((obstacle, names) -> causes.add(names.getFirst() + " " + obstacle
                + (names.size() > 1 ? " (and " + (names.size() - 1) + " more)" : "")));
        return Optional.of(causes.isEmpty() ? "there is no other host" : String.join("; ", causes));
    }

    private Stream<String> obstacles(Pod pod, Node host) {
        if (host.getSpec() != null && Boolean.TRUE.equals(host.getSpec().getUnschedulable())) {
            return Stream.of("is cordoned");
        }
        if (!isReady(host)) {
            return Stream.of("is not ready");
        }
        Stream<String> apart = Stream.ofNullable(pod.getSpec().getAffinity())
                .map(Affinity::getPodAntiAffinity)
                .filter(Objects::nonNull)
                .flatMap(rules -> rules.getRequiredDuringSchedulingIgnoredDuringExecution().stream())
                .filter(term -> peers(pod, term.getLabelSelector(), term.getTopologyKey(), host) > 0)
                .map(term -> "has a pod that this one must stay apart from");
        Stream<String> spread = pod.getSpec().getTopologySpreadConstraints().stream()
                .filter(rule -> rule.getWhenUnsatisfiable().equals("DoNotSchedule") && !isEven(pod, rule, host))
                .map(rule -> "would not spread the nodes evenly by " + rule.getTopologyKey());
        return Stream.of(new HostFit(pod.getSpec(), pod, this::podsOn).obstacles(host), apart, spread)
                .flatMap(found -> found);
    }

    /** The zone of a cordoned host still counts, so its node needs another host in that zone. */
    private boolean isEven(Pod pod, TopologySpreadConstraint rule, Node host) {
        String key = rule.getTopologyKey();
        long fewest = hosts.stream()
                .filter(other -> label(other, key) != null && selects(pod, other))
                .mapToLong(other -> peers(pod, rule.getLabelSelector(), key, other))
                .min()
                .orElse(0);
        return label(host, key) != null
                && peers(pod, rule.getLabelSelector(), key, host) + 1 - fewest <= rule.getMaxSkew();
    }

    private static boolean selects(Pod pod, Node host) {
        return SelectorMatch.match(
                        new LabelSelector(List.of(), pod.getSpec().getNodeSelector()),
                        host.getMetadata().getLabels())
                && SelectorMatch.required(pod.getSpec()).stream().allMatch(rule -> SelectorMatch.match(rule, host));
    }

    /** How many other selected pods of the namespace run on hosts that share this label with the host. */
    private long peers(Pod pod, LabelSelector selector, String key, Node host) {
        String place = label(host, key);
        List<String> near = hosts.stream()
                .filter(other -> place != null && place.equals(label(other, key)))
                .map(SpareHosts::name)
                .toList();
        return pods.stream()
                .filter(other -> other.getMetadata()
                                .getNamespace()
                                .equals(pod.getMetadata().getNamespace())
                        && !other.getMetadata()
                                .getName()
                                .equals(pod.getMetadata().getName())
                        && selector != null
                        && SelectorMatch.match(selector, other.getMetadata().getLabels()))
                .filter(other -> near.stream()
                        .anyMatch(name -> name.equals(other.getSpec().getNodeName())))
                .count();
    }

    private List<Pod> podsOn(String host) {
        return pods.stream()
                .filter(pod -> host.equals(pod.getSpec().getNodeName()))
                .toList();
    }

    private static boolean isReady(Node host) {
        return host.getStatus() != null
                && host.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True"));
    }

    private static String label(Node host, String key) {
        return host.getMetadata().getLabels().get(key);
    }

    private static String name(Node host) {
        return host.getMetadata().getName();
    }
}
