package dev.shardwright.takeover.plan;

import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.takeover.ClusterFacts;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.takeover.source.NodeSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Both sides of a takeover at one moment.
 *
 * @param reply the answer of Elasticsearch, which was asked after Kubernetes
 * @param serialsOf asks a pod for the serial numbers of its certificates
 */
public record Situation(
        TakeoverRecord record,
        Namespace namespace,
        Reply<ClusterFacts> reply,
        Function<String, List<String>> serialsOf) {

    Side to() {
        return record.to();
    }

    Side from() {
        return record.to().other();
    }

    /** The answer, unless it is from another cluster. */
    Optional<ClusterFacts> facts() {
        return reply.asOptional().filter(facts -> facts.view().clusterUuid().equals(Optional.of(record.clusterUuid())));
    }

    Step.Wait waitForAnswer() {
        return new Step.Wait("an answer of the cluster " + record.clusterUuid() + ": "
                + (reply instanceof Reply.Failure<ClusterFacts> failure
                        ? failure.message()
                        : "another cluster answers"));
    }

    Optional<KubeObject> cluster() {
        return namespace.get(Kind.CLUSTER, record.cluster());
    }

    Optional<KubeObject> statefulSet(Side side, Node node) {
        return namespace.get(Kind.STATEFUL_SET, node.on(side).statefulSet());
    }

    Optional<KubeObject> pod(Side side, Node node) {
        return namespace.get(Kind.POD, node.on(side).pod());
    }

    Optional<KubeObject> claim(Side side, Node node) {
        return namespace.get(Kind.CLAIM, node.on(side).claim());
    }

    Optional<KubeObject> volume(Node node) {
        return namespace.get(Kind.VOLUME, node.volume());
    }

    /** The number of nodes that a side asks for in the pool of this node. */
    int replicas(Side side, Node node) {
        return side == Side.OLD
                ? statefulSet(side, node)
                        .map(set -> set.at("/spec/replicas").asInt())
                        .orElse(0)
                : cluster()
                        .map(cluster -> Json.entry(cluster.at("/spec/nodePools"), "name", node.pool())
                                .path("replicas")
                                .asInt())
                        .orElse(0);
    }

    boolean isWanted(Side side, Node node) {
        return replicas(side, node) > node.on(side).ordinal();
    }

    /** Whether it has no pod on this side, and no controller is about to create one. */
    boolean isStopped(Side side, Node node) {
        return !isWanted(side, node)
                && pod(side, node).isEmpty()
                && statefulSet(side, node).stream()
                        .allMatch(set -> set.isObserved()
                                && set.at("/spec/replicas").asInt()
                                        <= node.on(side).ordinal());
    }

    /** Whether the cluster lists the node under the name that it has on this side. */
    boolean isMember(Side side, Node node) {
        return facts().flatMap(facts -> facts.member(node.on(side).pod()))
                .filter(member -> !node.keepsVolume() || member.id().equals(node.id()))
                .isPresent();
    }

    /** Whether it is in the cluster, and no controller is about to stop it. */
    boolean runs(Side side, Node node) {
        return isWanted(side, node)
                && statefulSet(side, node)
                        .filter(set -> set.isObserved()
                                && set.at("/spec/replicas").asInt()
                                        > node.on(side).ordinal())
                        .isPresent()
                && pod(side, node).filter(pod -> !pod.isDeleting()).isPresent()
                && isMember(side, node);
    }

    boolean isReady(Side side, Node node) {
        return pod(side, node).flatMap(pod -> pod.condition("Ready")).isPresent();
    }

    /** The side that asks for it; the destination if none does. */
    Side sideOf(Node node) {
        return isWanted(from(), node) ? from() : to();
    }

    /** The nodes in the order in which they move in this direction. */
    List<Node> order() {
        return to() == Side.NEW ? record.nodes() : record.nodes().reversed();
    }

    /** The old StatefulSets that still exist. */
    public List<NodeSet> oldSets() {
        return record.nodes().stream()
                .map(node -> node.before().statefulSet())
                .distinct()
                .flatMap(name ->
                        namespace.get(Kind.STATEFUL_SET, name).flatMap(set -> NodeSet.of(set, namespace)).stream())
                .toList();
    }
}
