package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Service behind the address of a login. The tests can run outside of Kubernetes, so this follows the Service to its
 * ready endpoints, as kube-proxy does, and forwards a port to them.
 */
final class Service {
    private static final Pattern IN_KUBERNETES = Pattern.compile("([^.]+)[.]([^.]+)[.]svc([.].*)?");

    private final Kubernetes kubernetes;
    private final ClientLogin login;
    private final List<Endpoint> endpoints;

    private record Endpoint(String namespace, String pod, int port) {}

    private Service(Kubernetes kubernetes, ClientLogin login, List<Endpoint> endpoints) {
        this.kubernetes = kubernetes;
        this.login = login;
        this.endpoints = endpoints;
    }

    /** The Service of a cluster, for the user elastic. */
    static Service of(Kubernetes kubernetes, PlainObject cluster) {
        return of(
                kubernetes, ClientLogin.ofElastic(kubernetes, cluster), cluster.namespace(), cluster.name() + "-http");
    }

    /** The Service in the Secret of an ElasticUser, for its login. */
    static Service ofUser(Kubernetes kubernetes, PlainObject user) {
        PlainObject cluster = kubernetes.clusterOf(user);
        PlainObject secret = kubernetes.get(
                "Secret", user.namespace(), user.at("/spec/secretName").asText(user.name()));
        return of(kubernetes, ClientLogin.ofApplication(secret), cluster.namespace(), cluster.name() + "-http");
    }

    /** A host that is not the full name of a Service is in the user's own DNS, and leads to the given Service. */
    static Service of(Kubernetes kubernetes, ClientLogin login, String namespace, String name) {
        Matcher host = IN_KUBERNETES.matcher(login.url().getHost());
        if (host.matches()) {
            PlainObject service = kubernetes.get("Service", host.group(2), host.group(1));
            return new Service(
                    kubernetes,
                    login,
                    endpoints(kubernetes, service, login.url().getPort()));
        }
        PlainObject service = kubernetes.get("Service", namespace, name);
        int port = service.at("/spec/ports/0/port").asInt();
        return new Service(kubernetes, login, endpoints(kubernetes, service, port));
    }

    /** A client can get any of the endpoints, so each must work. */
    void useEach(Consumer<Http> use) {
        endpoints.forEach(endpoint -> use(endpoint, use));
    }

    void useOne(Consumer<Http> use) {
        use(endpoints.getFirst(), use);
    }

    <T> T ask(Function<Http, T> question) {
        return ask(endpoints.getFirst(), question);
    }

    private void use(Endpoint endpoint, Consumer<Http> use) {
        ask(endpoint, http -> {
            use.accept(http);
            return null;
        });
    }

    private <T> T ask(Endpoint endpoint, Function<Http, T> question) {
        try (LocalPortForward forward = kubernetes.forward(endpoint.namespace(), endpoint.pod(), endpoint.port());
                Connection connection = new Connection(login, forward.getLocalPort())) {
            return question.apply(connection);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Endpoint> endpoints(Kubernetes kubernetes, PlainObject service, int port) {
        String portName = service.at("/spec/ports")
                .valueStream()
                .filter(offered -> offered.path("port").asInt() == port)
                .map(offered -> offered.path("name").asText())
                .findFirst()
                .orElseThrow(() -> Objection.forNow("the Service " + service.name() + " has no port " + port));
        List<Endpoint> ready = new ArrayList<>();
        for (PlainObject slice :
                kubernetes.list("EndpointSlice", service.namespace(), "kubernetes.io/service-name", service.name())) {
            for (JsonNode target : slice.at("/ports")) {
                for (JsonNode endpoint : slice.at("/endpoints")) {
                    if (target.path("name").asText().equals(portName)
                            && endpoint.at("/conditions/ready").asBoolean()) {
                        ready.add(new Endpoint(
                                service.namespace(),
                                endpoint.at("/targetRef/name").asText(),
                                target.path("port").asInt()));
                    }
                }
            }
        }
        if (ready.isEmpty()) {
            throw Objection.forNow("the Service " + service.name() + " has no ready endpoint");
        }
        return ready;
    }
}
