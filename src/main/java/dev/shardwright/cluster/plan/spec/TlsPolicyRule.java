package dev.shardwright.cluster.plan.spec;

import static java.util.stream.Collectors.joining;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.pods.TlsPolicy;
import dev.shardwright.base.kubernetes.pods.TlsPolicy.KeyType;
import dev.shardwright.base.kubernetes.pods.TlsPolicy.Port;
import dev.shardwright.base.kubernetes.pods.TlsSpecCheck;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.PodFiles;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Holds TLS versions and ciphers with which the operator, the probe or other nodes could not connect to a node. A trial cannot
 * find them: such a node starts, and only its handshakes fail.
 */
public final class TlsPolicyRule {
    private TlsPolicyRule() {}

    static List<Problem> check(ElasticCluster cluster, Observation seen) {
        List<String> problems = TlsSpecCheck.problems(cluster.getSpec());
        if (problems.isEmpty()) {
            problems = ofRestart(cluster, seen).stream().toList();
        }
        return problems.stream()
                .map(message -> new Problem(ConditionReason.InvalidSpec, message))
                .toList();
    }

    private static Optional<String> ofRestart(ElasticCluster cluster, Observation seen) {
        Map<String, List<TlsPolicy>> existing = existing(seen);
        for (NodePool pool : cluster.getSpec().nodePools()) {
            TlsPolicy wanted = TlsPolicy.of(Port.TRANSPORT, cluster.getSpec(), pool);
            String first = Names.node(cluster.getMetadata().getName(), pool.name(), 0);
            for (var node : existing.entrySet()) {
                // A node never runs beside its own earlier pod.
                if (pool.replicas() == 1 && node.getKey().equals(first)) {
                    continue;
                }
                for (TlsPolicy old : node.getValue()) {
                    if (!wanted.connectsTo(old, KeyType.EC)) {
                        return Optional.of(inTwoSteps(pool, node.getKey(), wanted.widenedFor(old)));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** By node: the policy of its pod, and that of the template from which Kubernetes would create the pod again. */
    private static Map<String, List<TlsPolicy>> existing(Observation seen) {
        Map<String, List<TlsPolicy>> policies = new TreeMap<>();
        seen.pods().forEach(pod -> policies.computeIfAbsent(pod.getMetadata().getName(), name -> new ArrayList<>())
                .add(ofTransport(pod.getMetadata())));
        for (StatefulSet set : seen.statefulSets()) {
            int replicas = set.getSpec().getReplicas();
            if (replicas > 0) {
                // The last node stands for all, because they share the template.
                policies.computeIfAbsent(set.getMetadata().getName() + "-" + (replicas - 1), name -> new ArrayList<>())
                        .add(ofTransport(set.getSpec().getTemplate().getMetadata()));
            }
        }
        return policies;
    }

    /** The transport policies that these pods have. */
    public static List<TlsPolicy> ofTransport(List<Pod> pods) {
        return pods.stream()
                .map(pod -> ofTransport(pod.getMetadata()))
                .distinct()
                .toList();
    }

    /** The transport policy of a pod or a pod template. Releases without the file in an annotation allowed only the default. */
    private static TlsPolicy ofTransport(ObjectMeta pod) {
        Map<String, String> annotations = Objects.requireNonNullElse(pod.getAnnotations(), Map.of());
        String yml = annotations.getOrDefault(Labels.FILE + PodFiles.SETTINGS, "");
        return TlsPolicy.of(
                Port.TRANSPORT,
                annotations.getOrDefault(Labels.VERSION, ""),
                name -> yml.contains(name) ? YmlSettings.read(yml, name, Object.class) : Optional.empty());
    }

    private static String inTwoSteps(NodePool pool, String node, List<String> firstStep) {
        return TlsSpecCheck.placeOfTransport(pool)
                + "with these TLS versions and ciphers for transport, a restarted node could not connect to " + node
                + ", which has the earlier ones. First set "
                + firstStep.stream().map(line -> "`" + line + "`").collect(joining(" and "))
                + ", and make this change when all nodes have restarted";
    }
}
