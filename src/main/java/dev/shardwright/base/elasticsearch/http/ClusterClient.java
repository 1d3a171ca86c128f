package dev.shardwright.base.elasticsearch.http;

import dev.shardwright.base.certificates.TlsTrust.UnreadableCertificateException;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.RawError;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Reply.Failure;
import dev.shardwright.base.elasticsearch.aws.AwsSignature;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.base.elasticsearch.network.Connections;
import dev.shardwright.base.elasticsearch.network.HttpProxies;
import dev.shardwright.base.elasticsearch.network.RequestCredentials;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.AwsAuthentication;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.util.CallDeadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.HttpHeaders;

/**
 * Selects the node for each request to a cluster. It stays with the node that answered last, to use its connection again,
 * and goes to the next one after a failure. One call skips at most two nodes that cannot be connected to.
 */
public final class ClusterClient {
    private static final Duration MIN_TIME_FOR_RETRY = Duration.ofMillis(100);
    private static final int ATTEMPTS = 3;

    private final Limits limits;
    private final RunningRequests requests = new RunningRequests();
    private State state;
    /** The next node, while the last request of this client has failed. */
    private Optional<Endpoint> afterFailure = Optional.empty();

    private boolean closed;

    /**
     * Creates a client, and sends nothing yet.
     *
     * @param limits how long calls may take
     */
    public ClusterClient(Target target, Limits limits) {
        this.limits = limits;
        this.state = open(target);
    }

    /**
     * The present target, with its credentials and connections.
     *
     * @param connections empty when the certificates of the trust cannot be read
     */
    private record State(
            Target target, RequestCredentials credentials, Optional<Connections> connections, String error) {}

    private State open(Target target) {
        RequestCredentials credentials = credentials(target.authentication());
        try {
            return new State(target, credentials, Optional.of(Connections.open(target, limits.longest())), "");
        } catch (UnreadableCertificateException e) {
            return new State(
                    target,
                    credentials,
                    Optional.empty(),
                    "The certificates of the nodes cannot be verified: " + e.getMessage() + ".");
        }
    }

    /** Implements {@link ElasticsearchApi.Connection#retarget}. */
    public synchronized void retarget(Target target) {
        if (closed || target.equals(state.target())) {
            return;
        }
        boolean areOutdated = state.connections()
                .filter(connections -> connections.areOutdatedFor(target, limits.longest()))
                .isPresent();
        if (target.sharesConnectionsWith(state.target()) && !areOutdated) {
            RequestCredentials credentials = credentials(target.authentication());
            state = new State(target, credentials, state.connections(), state.error());
            return;
        }
        Optional<Connections> old = state.connections();
        state = open(target);
        old.ifPresent(Connections::release);
    }

    /** Implements {@link ElasticsearchApi.Connection#close}. */
    public synchronized void close() {
        if (!closed) {
            closed = true;
            requests.cancel();
            state.connections().ifPresent(Connections::release);
        }
    }

    /** The endpoint of the target whose host name is that of this pod. */
    public synchronized Optional<Endpoint> endpointOf(String pod) {
        return state.target().endpoints().stream()
                .filter(endpoint -> endpoint.isOf(pod))
                .findFirst();
    }

    /** Sends a request to any node. */
    public <T> Reply<T> ask(Request<T> request) {
        return ask(Optional.empty(), request, limits.patience());
    }

    /** Sends a request to any node, and does not wait beyond its limit. */
    public <T> Reply<T> askBriefly(Request<T> request) {
        return ask(Optional.empty(), request, Duration.ZERO);
    }

    /** Sends a request to this node only. If it answers, it also gets the next requests, so one connection is enough. */
    public <T> Reply<T> askAndStay(Endpoint endpoint, Request<T> request) {
        Reply<T> reply = ask(Optional.of(endpoint), request, limits.patience());
        if (reply instanceof Reply.Answer) {
            answered(endpoint);
        }
        return reply;
    }

    /** Sends a request to this node only, and does not wait beyond its limit. */
    public <T> Reply<T> askOnly(Endpoint endpoint, Request<T> request) {
        return ask(Optional.of(endpoint), request, Duration.ZERO);
    }

    private <T> Reply<T> ask(Optional<Endpoint> only, Request<T> request, Duration patience) {
        State now;
        synchronized (this) {
            now = state;
            if (closed) {
                return Reply.failure(FailureKind.UNREACHABLE, "The connection to the cluster was closed.");
            }
            if (only.isEmpty() && now.target().endpoints().isEmpty()) {
                return Reply.failure(FailureKind.NO_ENDPOINT, "No node of the cluster has an address yet.");
            }
            if (!now.connections().map(Connections::acquire).orElse(false)) {
                return Reply.failure(FailureKind.TLS, now.error());
            }
        }
        Connections connections = now.connections().orElseThrow();
        try {
            Endpoint first = only.orElseGet(() -> preferred(now.target(), connections));
            // The time limit begins with the turn.
            Reply<T> reply = connections.inTurn(
                    first,
                    () -> only.isPresent()
                            ? ask(now, connections, first, request, limits.of(request.kind()), patience)
                            : askOneAfterTheOther(now, connections, first, request, patience));
            connections.timedOut(reply instanceof Failure<T> failure && failure.problem() == FailureKind.TIMED_OUT);
            return reply;
        } finally {
            connections.closeIdle();
            connections.release();
        }
    }

    private <T> Reply<T> askOneAfterTheOther(
            State now, Connections connections, Endpoint preferred, Request<T> request, Duration patience) {
        long end = System.nanoTime() + limits.of(request.kind()).toNanos();
        List<Endpoint> endpoints = now.target().endpoints();
        int first = endpoints.indexOf(preferred);
        int attempts = Math.min(ATTEMPTS, endpoints.size());
        for (int attempt = 1; ; attempt++) {
            int index = (first + attempt - 1) % endpoints.size();
            Reply<T> reply = ask(now, connections, endpoints.get(index), request, left(end), patience);
            if (!(reply instanceof Failure<T> failure)) {
                answered(endpoints.get(index));
                return reply;
            }
            continueWith(endpoints.get((index + 1) % endpoints.size()));
            boolean again = attempt < attempts
                    && wasNotSent(failure.problem())
                    && CallDeadline.limit(left(end)).compareTo(MIN_TIME_FOR_RETRY) > 0
                    && !Thread.currentThread().isInterrupted();
            if (!again) {
                return reply;
            }
        }
    }

    private <T> Reply<T> ask(
            State now,
            Connections connections,
            Endpoint endpoint,
            Request<T> request,
            Duration limit,
            Duration patience) {
        Target target = now.target();
        String address = endpoint.shown(target.tls(), target.prefix())
                + HttpProxies.current()
                        .to(endpoint, target.tls())
                        .map(proxy -> " (through the proxy " + proxy.host().toHostString() + ")")
                        .orElse("");
        try {
            NodeClient node = new NodeClient(
                    connections.client(),
                    requests,
                    target,
                    now.credentials(),
                    endpoint,
                    limit,
                    patience,
                    request.kind(),
                    NodeClient.IGNORE);
            return Reply.answer(request.call().at(node));
        } catch (RawError.Thrown e) {
            return request.errors()
                    .read(e.error())
                    .map(Reply::answer)
                    .orElseGet(() -> Failures.ofStatus(address, e.error(), request.quotes()));
        } catch (IOException | RuntimeException e) {
            return Failures.ofException(address, e);
        }
    }

    /**
     * Whether the request has not reached the node, so that another one can get it. This holds for a timeout only if
     * there is time left, which the caller checks: then only the connection can have timed out, because an answer may
     * take all of the time.
     */
    private static boolean wasNotSent(FailureKind problem) {
        return problem == FailureKind.UNREACHABLE || problem == FailureKind.TLS || problem == FailureKind.TIMED_OUT;
    }

    private static Duration left(long end) {
        return Duration.ofNanos(Math.max(1, end - System.nanoTime()));
    }

    private synchronized Endpoint preferred(Target target, Connections connections) {
        return afterFailure
                .or(connections::lastAnswered)
                .filter(target.endpoints()::contains)
                .orElse(target.endpoints().getFirst());
    }

    private synchronized void answered(Endpoint endpoint) {
        afterFailure = Optional.empty();
        state.connections().ifPresent(connections -> connections.answered(endpoint));
    }

    private synchronized void continueWith(Endpoint endpoint) {
        afterFailure = Optional.of(endpoint);
    }

    private static RequestCredentials credentials(Authentication authentication) {
        return authentication instanceof AwsAuthentication aws
                ? new AwsSignature(aws)
                : (request, host, body) -> authentication
                        .header()
                        .map(value -> {
                            request.setHeader(HttpHeaders.AUTHORIZATION, value);
                            return List.of(value.substring(value.indexOf(' ') + 1));
                        })
                        .orElse(List.of());
    }
}
