package dev.shardwright.cli.kubeconfig;

import dev.shardwright.base.util.Json;
import dev.shardwright.cli.kubectl.KubectlProxy;
import dev.shardwright.cli.kubectl.KubectlProxy.Answer;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Carries the requests of the client in Java through kubectl proxy. A takeover can last longer than a token, and kubectl
 * reads the kubeconfig only at its start. So after a 401, or if kubectl has ended, a new one gets the request.
 */
final class KubectlTransport implements HttpClient.Factory {
    private final UserKubectl kubectl;
    private volatile KubectlProxy proxy;

    KubectlTransport(UserKubectl kubectl) {
        this.kubectl = kubectl;
        proxy = KubectlProxy.start(kubectl);
    }

    @Override
    public HttpClient.Builder newBuilder() {
        return new KubectlHttpClient.ClientBuilder(this);
    }

    /** A failed login is a 401, because it needs a person, unlike a request without an answer. */
    Answer send(StandardHttpRequest request) throws IOException {
        try {
            KubectlProxy current = proxy;
            if (current.runs()) {
                Answer answer = send(current, request);
                if (answer.status() != KubectlProxy.UNAUTHORIZED) {
                    return answer;
                }
            }
            replace(current);
            return send(proxy, request);
        } catch (KubectlProxy.LoginException e) {
            Status refusal = new StatusBuilder()
                    .withCode(KubectlProxy.UNAUTHORIZED)
                    .withMessage(e.getMessage())
                    .build();
            return new Answer(KubectlProxy.UNAUTHORIZED, Map.of(), Json.text(refusal));
        }
    }

    private static Answer send(KubectlProxy through, StandardHttpRequest request) throws IOException {
        URI uri = request.uri();
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        if (request.getContentType() != null) {
            headers.put("Content-Type", List.of(request.getContentType()));
        }
        return through.send(
                request.method(),
                uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()),
                headers,
                Objects.requireNonNullElse(request.bodyString(), ""),
                Objects.requireNonNullElse(request.getTimeout(), Duration.ZERO));
    }

    private synchronized void replace(KubectlProxy failed) throws IOException {
        if (AtExit.hasBegun()) {
            throw new IOException("interrupted");
        }
        if (proxy.equals(failed)) {
            try {
                proxy = KubectlProxy.start(kubectl);
            } catch (CommandFailure e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getMessage(), e);
            }
            failed.close();
        }
    }

    void close() {
        proxy.close();
    }
}
