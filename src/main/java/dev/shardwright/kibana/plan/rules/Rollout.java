package dev.shardwright.kibana.plan.rules;

import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pods of a Kibana.
 *
 * @param pods all pods, also those that are being deleted
 */
public record Rollout(List<PodState> pods) {
    /** Without pods that have ended, for example by an eviction: they are replaced, but can stay for a long time. */
    public static Rollout of(List<Pod> pods, Instant now) {
        return new Rollout(pods.stream()
                .filter(pod -> pod.getStatus() == null
                        || Stream.of("Failed", "Succeeded")
                                .noneMatch(phase -> phase.equals(pod.getStatus().getPhase())))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .map(pod -> PodState.of(pod, now))
                .toList());
    }

    /** How many pods answer requests. */
    public int ready() {
        return (int) pods.stream().filter(PodState::ready).count();
    }

    /** How many pods there are, without those that are being deleted. */
    public int size() {
        return (int) pods.stream().filter(pod -> !pod.leaving()).count();
    }

    /** Whether all wanted pods are ready and have this configuration, and no other pod exists. */
    public boolean isComplete(String revision, int replicas) {
        return pods.size() == replicas
                && pods.stream().allMatch(pod -> pod.ready() && pod.revision().equals(revision));
    }

    /** Whether a pod with this configuration answers requests. */
    public boolean isReady(String revision) {
        return pods.stream().anyMatch(pod -> pod.ready() && pod.revision().equals(revision));
    }

    /** Whether no pod has another configuration. */
    public boolean hasOnly(String revision) {
        return pods.stream().allMatch(pod -> pod.revision().equals(revision));
    }

    /**
     * Whether the pods must be stopped before new ones start. Two versions at the same time can damage the saved objects. With
     * one version, pods are replaced one after the other.
     */
    public boolean mustStopFirst(ElasticVersion next, Optional<ElasticVersion> deployed) {
        return deployed.filter(version -> !version.equals(next)).isPresent()
                || pods.stream().anyMatch(pod -> !pod.version().equals(Optional.of(next)));
    }

    /** The lowest version of a pod. */
    public Optional<ElasticVersion> version() {
        return pods.stream().flatMap(pod -> pod.version().stream()).min(ElasticVersion::compareTo);
    }

    /** When the last pod became ready. */
    Optional<Instant> lastStart() {
        return pods.stream().flatMap(pod -> pod.readySince().stream()).max(Comparator.naturalOrder());
    }

    /** What the first pod that is not ready does. */
    Optional<Message> activity() {
        return pods.stream().filter(pod -> !pod.ready()).map(PodState::activity).findFirst();
    }

    /** Why a pod does not start. Problems that need an action come first. */
    public Optional<ResourceFinding> problem() {
        return pods.stream()
                .flatMap(pod -> pod.problem().stream())
                .min(Comparator.comparing(problem -> !problem.isActionNeeded()));
    }
}
