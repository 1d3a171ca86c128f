package dev.shardwright.cli.takeover.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.cli.takeover.client.ClusterFacts;
import dev.shardwright.cli.takeover.objects.CommandLines;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Namespace;
import dev.shardwright.cli.takeover.objects.Pods;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.cli.takeover.source.NodeSet;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Both sides of a takeover at one moment.
 *
 * @param reply the answer of Elasticsearch, which was asked after Kubernetes
 * @param serialsOf asks a pod for the serial numbers of its certificates
 * @param warningOf asks Kubernetes for the last warning among the events of an object
 */
public record TakeoverState(
        TakeoverRecord record,
        Namespace namespace,
        Reply<ClusterFacts> reply,
        Function<String, Reply<List<String>>> serialsOf,
        Function<HasMetadata, Optional<String>> warningOf,
        CommandLines commands,
        Supplier<Optional<TakeoverStep>> kibanaStep) {

    Side to() {
        return record.to();
    }

    Side from() {
        return record.to().other();
    }

    /** Returns the answer, unless it is from another cluster. */
    Optional<ClusterFacts> facts() {
        return reply.asOptional().filter(facts -> facts.view().clusterUuid().equals(Optional.of(record.clusterUuid())));
    }

    TakeoverStep.Wait waitForAnswer() {
        return new TakeoverStep.Wait(
                "an answer of the cluster " + record.clusterUuid(),
                reply instanceof Reply.Failure<ClusterFacts> failure ? failure.message() : "another cluster answers");
    }

    /** Returns the last warning about an object, or an empty text. */
    String warning(Optional<? extends HasMetadata> object) {
        return object.flatMap(warningOf)
                .map(text -> "the last warning is: " + text)
                .orElse("");
    }

    /** Returns why the operator is stalled, or an empty text. */
    String stalled() {
        return cluster().map(cluster -> cluster.getStatus()).stream()
                .flatMap(status -> status.conditions().stream())
                .filter(condition -> condition.getType().equals("Stalled")
                        && condition.getStatus().equals("True"))
                .map(Condition::getMessage)
                .findFirst()
                .orElse("");
    }

    Optional<ElasticCluster> cluster() {
        return namespace.get(Kind.CLUSTER, record.cluster());
    }

    Optional<StatefulSet> statefulSet(Side side, Node node) {
        return namespace.get(Kind.STATEFUL_SET, node.on(side).statefulSet());
    }

    Optional<Pod> pod(Side side, Node node) {
        return namespace.get(Kind.POD, node.on(side).pod());
    }

    Optional<PersistentVolumeClaim> claim(Side side, Node node) {
        return namespace.get(Kind.CLAIM, node.on(side).claim());
    }

    Optional<PersistentVolume> volume(Node node) {
        return namespace.get(Kind.VOLUME, node.volume());
    }

    /** Returns the number of nodes that a side asks for in the pool of this node. */
    int replicas(Side side, Node node) {
        return side == Side.OLD
                ? statefulSet(side, node)
                        .map(set -> set.getSpec().getReplicas())
                        .orElse(0)
                : cluster()
                        .flatMap(cluster -> cluster.getSpec().pool(node.pool()))
                        .map(NodePool::replicas)
                        .orElse(0);
    }

    boolean isWanted(Side side, Node node) {
        return replicas(side, node) > node.on(side).ordinal();
    }

    /** Whether the node has no pod on this side, and no controller is about to create one. */
    boolean isStopped(Side side, Node node) {
        return !isWanted(side, node)
                && pod(side, node).isEmpty()
                && statefulSet(side, node).stream()
                        .allMatch(set -> Metadata.isObserved(set)
                                && set.getSpec().getReplicas() <= node.on(side).ordinal());
    }

    /** Whether the cluster lists the node under the name that it has on this side. */
    boolean isMember(Side side, Node node) {
        return facts().flatMap(facts -> facts.member(node.on(side).pod()))
                .filter(member -> !node.keepsVolume() || member.id().equals(node.id()))
                .isPresent();
    }

    /** Whether the node is in the cluster, and no controller is about to stop it. */
    boolean runs(Side side, Node node) {
        return isWanted(side, node)
                && statefulSet(side, node)
                        .filter(set -> Metadata.isObserved(set)
                                && set.getSpec().getReplicas() > node.on(side).ordinal())
                        .isPresent()
                && pod(side, node).filter(pod -> !pod.isMarkedForDeletion()).isPresent()
                && isMember(side, node);
    }

    boolean isReady(Side side, Node node) {
        return pod(side, node).filter(Pods::isReady).isPresent();
    }

    /** Returns the side that asks for the node, or the destination if none does. */
    Side sideOf(Node node) {
        return isWanted(from(), node) ? from() : to();
    }

    /** Returns the nodes in the order in which they move in this direction. */
    List<Node> order() {
        return to() == Side.NEW ? record.nodes() : record.nodes().reversed();
    }

    List<NodeSet> oldSets() {
        return OldObjects.sets(record, namespace);
    }
}
