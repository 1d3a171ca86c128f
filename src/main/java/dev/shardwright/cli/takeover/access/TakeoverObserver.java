package dev.shardwright.cli.takeover.access;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.cli.kubeconfig.PodLogin;
import dev.shardwright.cli.kubeconfig.PodPort;
import dev.shardwright.cli.kubeconfig.PortForwards;
import dev.shardwright.cli.takeover.client.ClusterFacts;
import dev.shardwright.cli.takeover.client.TakeoverApi;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Namespace;
import dev.shardwright.cli.takeover.objects.Pods;
import dev.shardwright.cli.takeover.source.NodeSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads Kubernetes, and finds a node that answers. */
public record TakeoverObserver(Kubernetes kubernetes, PodConnections connections) {
    private static final int MOST_PODS = 3;

    /** The answer of a cluster, and the node that gave it. */
    public record Contact(Reply<ClusterFacts> reply, Optional<TakeoverApi> api) {}

    /**
     * Reads what a step depends on.
     *
     * @param volumes names the volumes to read
     */
    public Namespace read(Function<Namespace, Collection<String>> volumes) {
        return read(Kind.OF_STEPS, volumes);
    }

    /** Reads also the kinds of {@link Kind#SURROUNDINGS}. */
    public Namespace readAll(Function<Namespace, Collection<String>> volumes) {
        return read(Kind.ALL, volumes);
    }

    private Namespace read(List<Kind<?>> kinds, Function<Namespace, Collection<String>> volumes) {
        List<HasMetadata> all = new ArrayList<>();
        List<Kind<?>> forbidden = new ArrayList<>();
        for (Kind<?> kind : kinds) {
            // Users of the charts have no right to read ECK's kind.
            if (kind == Kind.VOLUME || (kind == Kind.ECK && all.stream().noneMatch(NodeSet::isOfEck))) {
                continue;
            }
            try {
                all.addAll(kubernetes.list(kind));
            } catch (KubernetesFailure e) {
                if (!e.isForbidden() || Kind.OF_STEPS.contains(kind)) {
                    throw e;
                }
                forbidden.add(kind);
            }
        }
        for (String name : volumes.apply(new Namespace(kubernetes.namespace(), all, forbidden))) {
            kubernetes.get(Kind.VOLUME, name).ifPresent(all::add);
        }
        return new Namespace(kubernetes.namespace(), all, forbidden);
    }

    /**
     * Asks ready pods first.
     *
     * @param pods the logins of each pod, of which the next is tried if the pod refuses one
     */
    public Contact contact(Namespace namespace, Map<String, List<PodLogin>> pods) {
        Reply<ClusterFacts> last = Reply.failure(FailureKind.NO_ENDPOINT, "No pod runs.");
        List<String> running = pods.keySet().stream()
                .flatMap(name -> namespace.get(Kind.POD, name).stream())
                .filter(Pods::isRunning)
                .sorted(Comparator.comparing(pod -> !Pods.isReady(pod)))
                .limit(MOST_PODS)
                .map(Metadata::name)
                .toList();
        for (String pod : running) {
            switch (ask(namespace, pod, pods.get(pod), TakeoverObserver::contact)) {
                case Reply.Answer<Contact>(var contact) -> {
                    connections.keep(namespace.get(Kind.POD, pod).orElseThrow());
                    return contact;
                }
                case Reply.Failure<Contact> failure -> last = failure.withMessage(pod + ": " + failure.message());
            }
        }
        return new Contact(last, Optional.empty());
    }

    private static Reply<Contact> contact(TakeoverApi api) {
        return api.facts().then(facts -> Reply.answer(new Contact(Reply.answer(facts), Optional.of(api))));
    }

    /** Sends a request to one pod, with the first login that it does not refuse. */
    public <T> Reply<T> ask(
            Namespace namespace, String pod, List<PodLogin> logins, Function<TakeoverApi, Reply<T>> question) {
        Optional<Pod> running = namespace.get(Kind.POD, pod).filter(Pods::isRunning);
        Reply<T> last = Reply.failure(FailureKind.NO_ENDPOINT, "The pod does not run.");
        for (PodLogin login : running.isPresent() ? logins : List.<PodLogin>of()) {
            Reply<T> reply;
            try {
                reply = question.apply(connections.to(running.get(), login));
            } catch (PodPort.UnreachableException e) {
                return Reply.failure(FailureKind.UNREACHABLE, e.getMessage());
            }
            if (!(reply instanceof Reply.Failure<T> failure)) {
                return reply;
            }
            last = failure.withMessage(PortForwards.withoutAddress(failure.message()));
            if (failure.problem() != FailureKind.UNAUTHORIZED) {
                break;
            }
        }
        return last;
    }
}
