package dev.shardwright.takeover.access;

import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.takeover.ClusterFacts;
import dev.shardwright.elasticsearch.takeover.TakeoverApi;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.source.NodeSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads Kubernetes, and finds a node that answers. */
public record Observer(Kubernetes kubernetes, PodConnections connections) {
    private static final int MOST_PODS = 3;

    /** The answer of a cluster, and the node that gave it. */
    public record Contact(Reply<ClusterFacts> reply, Optional<TakeoverApi> api) {}

    /** @param volumes names the volumes to read */
    public Namespace read(Function<Namespace, Collection<String>> volumes) {
        List<KubeObject> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            // Users of the charts have no right to read ECK's kind.
            if (kind != Kind.VOLUME && (kind != Kind.ECK || all.stream().anyMatch(NodeSet::isOfEck))) {
                all.addAll(kubernetes.list(kind));
            }
        }
        volumes.apply(new Namespace(kubernetes.namespace(), all))
                .forEach(name -> kubernetes.get(Kind.VOLUME, name).ifPresent(all::add));
        return new Namespace(kubernetes.namespace(), all);
    }

    /** Asks ready pods first. */
    public Contact contact(Namespace namespace, Map<String, Login> pods) {
        Contact last = new Contact(Reply.failure(FailureKind.NO_ENDPOINT, "No pod runs."), Optional.empty());
        List<KubeObject> running = pods.keySet().stream()
                .flatMap(name -> namespace.get(Kind.POD, name).stream())
                .filter(pod -> pod.text("/status/phase").equals("Running") && !pod.isDeleting())
                .sorted(Comparator.comparing(pod -> pod.condition("Ready").isEmpty()))
                .limit(MOST_PODS)
                .toList();
        for (KubeObject pod : running) {
            TakeoverApi api = connections.to(pod, pods.get(pod.name()));
            Reply<ClusterFacts> reply = api.facts();
            if (reply instanceof Reply.Failure<ClusterFacts>(var problem, var message)) {
                // The local port changes, and means nothing to the user.
                String text = pod.name() + ": " + message.replaceAll("https?://\\S+ [(][^)]*[)]", "the node");
                last = new Contact(Reply.failure(problem, text), Optional.empty());
            } else {
                return new Contact(reply, Optional.of(api));
            }
        }
        return last;
    }

    /** Empty if the pod does not answer. */
    public List<String> serials(Namespace namespace, String pod, Login login) {
        return namespace
                .get(Kind.POD, pod)
                .flatMap(found ->
                        connections.to(found, login).certificateSerials().asOptional())
                .orElse(List.of());
    }
}
