package dev.shardwright.cluster.plan.nodes;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.bootstrap.BootstrapDecision;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.SuspendedPod;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stops the node in the annotation {@link Labels#SUSPEND}, whatever the health of the cluster. The annotation is a problem
 * of the plan, so the spec is not applied: no restart, removal or replacement of a volume interrupts the user's work.
 */
public final class SuspensionRule {
    private static final int LONGEST_NAME = 100;

    /**
     * What the annotation requires now.
     *
     * @param stop the pod that is deleted, so that its StatefulSet creates a suspended one
     */
    public record Decision(Problem problem, Optional<Pod> stop) {}

    private final ElasticCluster cluster;
    private final Observation seen;
    private final String node;

    private SuspensionRule(ElasticCluster cluster, Observation seen, String node) {
        this.cluster = cluster;
        this.seen = seen;
        this.node = node;
    }

    /** The decision; empty without the annotation. */
    public static Optional<Decision> decide(ElasticCluster cluster, Observation seen, BootstrapDecision bootstrap) {
        return SuspendedPod.requested(cluster).map(node -> new SuspensionRule(cluster, seen, node).decide(bootstrap));
    }

    /** The suspended pods in which Elasticsearch must start. They are not deleted, because their claim may be. */
    public static List<Pod> toResume(ElasticCluster cluster, Observation seen) {
        String requested = SuspendedPod.requested(cluster).orElse("");
        return seen.pods().stream()
                .filter(pod ->
                        SuspendedPod.is(pod) && !pod.getMetadata().getName().equals(requested))
                .toList();
    }

    private Decision decide(BootstrapDecision bootstrap) {
        Optional<StatefulSet> set = seen.statefulSets().stream()
                .filter(candidate -> SuspendedPod.requested(cluster, candidate).isPresent())
                .findFirst();
        if (set.isEmpty()) {
            return report(Message.of("the annotation " + Labels.SUSPEND + " has \"" + ShortText.of(node, LONGEST_NAME)
                    + "\", which is no node of this cluster. Set it to the name of one pod"));
        }
        Optional<Pod> pod = seen.pod(node).filter(p -> NodeCondition.of(p).state() != State.Leaving);
        if (pod.filter(SuspendedPod::is).isPresent()) {
            return report(describe(pod.get()));
        }
        Optional<Message> obstacle = obstacle(bootstrap).map(Message::of).or(() -> pod.flatMap(p -> risk(p, set.get()))
                .map(risk -> toAccept(risk, set.get())));
        if (obstacle.isPresent()) {
            return report(obstacle.get().withCause(why -> node + " is not suspended, because " + why));
        }
        return new Decision(
                problem(Message.of(
                        node + " is being suspended, and waits for its new pod" + creationFailure(set.get()))),
                isPrepared(set.get()) ? pod : Optional.empty());
    }

    private boolean isPrepared(StatefulSet set) {
        return SuspendedPod.in(set).equals(Optional.of(node)) && Observation.isObserved(set);
    }

    private Optional<String> obstacle(BootstrapDecision bootstrap) {
        if (cluster.getSpec().paused()) {
            return Optional.of("spec.paused is true");
        }
        if (cluster.getSpec().takesOver()) {
            return Optional.of("spec.takeover is set");
        }
        if (!bootstrap.isOver() || bootstrap.problem().isPresent()) {
            return Optional.of("the cluster has not formed");
        }
        return seen.claim(node).isEmpty()
                ? Optional.of(
                        "its volume claim is missing or being deleted. Do not delete its pod: see docs/volumes.md#deleted-volume-claims")
                : Optional.empty();
    }

    /** The risk of stopping this pod, which only the user can accept; empty if there is none. */
    private Optional<String> risk(Pod pod, StatefulSet set) {

        if (!Observation.revisionOf(pod).equals(Observation.revisionOf(set))) {
            return Optional.of("its new pod would get the change of the spec that is under way, with version "
                    + Observation.versionOf(set.getSpec().getTemplate().getMetadata()));
        }
        // With one or two master nodes, no wait can keep the majority.
        return masters() > 2 && runs(pod) && isNeededForMajority(pod)
                ? Optional.of(
                        "no majority of the master nodes would be ready, and the whole cluster would stop serving")
                : Optional.empty();
    }

    private Message toAccept(String risk, StatefulSet set) {
        return isPrepared(set)
                ? Message.of(
                        risk, Remedies.kubectl(cluster, "To accept this, and stop the node", "delete", "pod", node))
                : Message.of(risk);
    }

    private Message describe(Pod pod) {
        boolean isReachable = NodeCondition.initContainers(pod, Set.of(SuspendedPod.NAME))
                .anyMatch(
                        status -> status.getState() != null && status.getState().getRunning() != null);
        if (!isReachable) {
            return NodeMessages.join(
                    Message.of(node + " is being suspended, and its new pod is starting"),
                    NodeCondition.of(pod).content());
        }
        return Message.of(
                node + " is suspended. Shards without a copy on another node are unavailable"
                        + (isNeededForMajority(pod) ? ", and no majority of the master nodes is ready" : ""),
                "See docs/repair-a-shard.md",
                Remedies.kubectl(
                        cluster, "To reach its volume", "exec", "-it", node, "-c", SuspendedPod.NAME, "--", "bash"));
    }

    private boolean isNeededForMajority(Pod pod) {
        long others = seen.pods().stream()
                .filter(other ->
                        isMaster(other) && !other.getMetadata().getName().equals(node))
                .filter(other -> NodeCondition.of(other).state() == State.Member)
                .count();
        return isMaster(pod) && 2 * others <= masters();
    }

    private int masters() {
        return seen.statefulSets().stream()
                .filter(set ->
                        set.getSpec().getTemplate().getMetadata().getLabels().containsKey(Labels.MASTER_ELIGIBLE))
                .mapToInt(set -> set.getSpec().getReplicas())
                .sum();
    }

    private static boolean isMaster(Pod pod) {
        return Labels.label(pod, Labels.MASTER_ELIGIBLE).isPresent();
    }

    private static boolean runs(Pod pod) {
        return NodeCondition.elasticsearch(pod)
                .filter(state -> state.getRunning() != null)
                .isPresent();
    }

    private String creationFailure(StatefulSet set) {
        return Optional.ofNullable(seen.creationFailures().get(set.getMetadata().getName()))
                .map(failure -> ": " + failure.message())
                .orElse("");
    }

    private Decision report(Message state) {
        return new Decision(problem(state), Optional.empty());
    }

    private Problem problem(Message state) {
        return new Problem(
                ConditionReason.NodeSuspended,
                state.withRemedy(Remedies.of(cluster)
                        .annotationRemoval(
                                "To end the suspension",
                                "esc",
                                cluster.getMetadata().getName(),
                                Labels.SUSPEND)));
    }
}
