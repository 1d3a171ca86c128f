package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.shardwright.checker.MasterView;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Pods;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Polls Kubernetes and the elected master, and keeps the last answers for the time in which they are down. */
final class Observer {

    private static final Duration QUICKLY = Duration.ofSeconds(2);
    private static final Duration CURRENT = Duration.ofSeconds(4);

    private final Api api;
    private final Https https;
    private final History history;
    private final Deque<MasterView> views = new ConcurrentLinkedDeque<>();
    private final Map<String, Instant> lastSeen = new ConcurrentHashMap<>();
    private volatile List<Pod> nodes = List.of();
    private volatile JsonNode cluster = MissingNode.getInstance();
    private volatile Map<String, JsonNode> secrets = Map.of();
    private volatile String service = "";
    private volatile String answering = "";

    Observer(Api api, Https https, History history) {
        this.api = api;
        this.https = https;
        this.history = history;
    }

    void pollNodes() {
        cluster = api.cluster();
        nodes = api.nodes();
        history.state("pods", nodes.stream().map(Observer::inWords).toList().toString());
        logConditions(cluster);
    }

    void pollOtherObjects() {
        secrets = api.list("secrets").stream().collect(Collectors.toMap(Api::name, secret -> secret));
        service = api.get("services", "shop-http").at("/spec/clusterIP").asText();
        Stream.of("snapshotrepositories", "snapshotschedules", "snapshots", "restores", "indexlifecycles")
                .flatMap(plural -> api.list(plural).stream())
                .forEach(this::logConditions);
    }

    /** Asks the next node when one does not answer. */
    void pollMaster() {
        Https.Answer answer = https.send(answering, elastic(), QUICKLY, "GET " + MasterView.REQUEST, "");
        if (answer.isOk()) {
            MasterView view = new MasterView(Instant.now(), answer.json());
            views.add(view);
            view.indices().forEach(index -> lastSeen.put(index, view.at()));
            history.state(
                    "master",
                    "%s %s %s unavailable %s snapshotting %s"
                            .formatted(
                                    view.master(),
                                    view.health(),
                                    new TreeSet<>(view.members()),
                                    view.unavailable(),
                                    new TreeSet<>(view.snapshotting())));
        } else {
            List<String> all = addresses();
            answering = all.isEmpty() ? "" : all.get((all.indexOf(answering) + 1) % all.size());
        }
        history.sample("health", view().map(MasterView::health).orElse("unknown"));
    }

    Optional<MasterView> view() {
        return Optional.ofNullable(views.peekLast())
                .filter(view -> view.at().plus(CURRENT).isAfter(Instant.now()));
    }

    /** Forgets the earlier ones. */
    List<MasterView> viewsSince(Instant from) {
        views.removeIf(view -> view.at().isBefore(from));
        return List.copyOf(views);
    }

    Instant lastSeen(String index) {
        return lastSeen.getOrDefault(index, Instant.MAX);
    }

    boolean sees(Step.Moment moment) {
        return switch (moment) {
            case ANY -> true;
            case SNAPSHOT_RUNS ->
                view().filter(view -> !view.snapshotting().isEmpty()).isPresent();
            case RESTORE_RUNS -> view().filter(MasterView::restores).isPresent();
            case NODE_IS_DOWN ->
                nodes.stream().anyMatch(pod -> pod.isMarkedForDeletion() || !Readiness.isPodReady(pod));
            case TRIAL_HAS_ENDED -> trials().contains("Failed") || trials().contains("Passed");
        };
    }

    /** Whether each pod is ready, and a member. */
    boolean hasAllNodes() {
        List<String> members = view().map(MasterView::members).orElse(List.of());
        return !sees(Step.Moment.NODE_IS_DOWN) && nodes.stream().map(Pods::name).allMatch(members::contains);
    }

    JsonNode cluster() {
        return cluster;
    }

    private List<String> trials() {
        return cluster.at("/status/trials").findValuesAsText("state");
    }

    List<Pod> nodes() {
        return nodes;
    }

    List<String> addresses() {
        return nodes.stream()
                .filter(pod -> Pods.runs(pod, "elasticsearch"))
                .map(pod -> pod.getStatus().getPodIP())
                .filter(Objects::nonNull)
                .toList();
    }

    String service() {
        return service;
    }

    JsonNode secret(String name) {
        return secrets.getOrDefault(name, MissingNode.getInstance());
    }

    Login elastic() {
        return Login.elastic(secret("shop-elastic-user"), secret("shop-http-certs"));
    }

    /** Sends a request as an administrator. Throws unless it succeeds. */
    JsonNode ask(String request, String body) {
        return https.send(answering, elastic(), Duration.ofMinutes(2), request, body)
                .json();
    }

    JsonNode ask(String request) {
        return ask(request, "");
    }

    private void logConditions(JsonNode object) {
        for (String type : List.of("Ready", "Reconciling", "Stalled", "Protected", "Succeeded")) {
            if (!Api.condition(object, type).isEmpty()) {
                history.state(Api.name(object) + " " + type, Api.condition(object, type));
            }
        }
    }

    private static String inWords(Pod pod) {
        return "%s %s on %s%s%s"
                .formatted(
                        Pods.name(pod),
                        Pods.uid(pod).substring(0, 4),
                        Pods.host(pod),
                        Readiness.isPodReady(pod) ? "" : " unready",
                        pod.isMarkedForDeletion() ? " deleted" : "");
    }
}
