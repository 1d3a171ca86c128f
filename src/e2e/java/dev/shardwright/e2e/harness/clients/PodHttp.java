package dev.shardwright.e2e.harness.clients;

import dev.shardwright.api.HttpTls.ClientAuthentication;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.TlsTrust;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.e2e.harness.Authorities;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestPlugin;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.io.Serial;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.client5.http.ssl.NoopHostnameVerifier;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.ssl.SSLContexts;

/**
 * Sends HTTP or HTTPS requests to single pods through a port-forward, which works from outside the cluster. Verifies
 * the certificate, but not the host name, because every pod is "localhost" here. Keeps connections open only on
 * request: this suits many requests a second, but the first request after a restart of the pod fails.
 */
public final class PodHttp implements AutoCloseable {
    /** Slower requests are printed: they show that the machine is overloaded, before one of them times out. */
    private static final Duration SLOW = Duration.ofSeconds(5);

    /**
     * The timeout for a write that is not tried again. The first bulk request of a new node needs seconds of CPU time
     * on each copy, while other tests use both cores.
     */
    private static final RequestConfig SINGLE_WRITE =
            RequestConfig.custom().setResponseTimeout(2, TimeUnit.MINUTES).build();

    private final TestNamespace namespace;
    private final String scheme;
    private final Optional<String> authorization;
    private final CloseableHttpClient http;
    private final boolean keepsConnections;
    private final Map<String, LocalPortForward> kept = new ConcurrentHashMap<>();
    private boolean triesOnce;

    public PodHttp(TestNamespace namespace, String user, String password, String authority) {
        this(namespace, user, password, authority, false);
    }

    public PodHttp(TestNamespace namespace, String user, String password, String authority, boolean keepsConnections) {
        this(namespace, "https", Optional.of(basic(user, password)), Authorities.trust(authority), keepsConnections);
    }

    /** A client without TLS and without authentication. */
    public static PodHttp plain(TestNamespace namespace) {
        return new PodHttp(namespace, "http", Optional.empty(), SSLContexts.createDefault(), false);
    }

    /** A client without TLS. */
    public static PodHttp plain(TestNamespace namespace, String user, String password) {
        return new PodHttp(namespace, "http", Optional.of(basic(user, password)), SSLContexts.createDefault(), false);
    }

    /**
     * A client of the user elastic for many requests that are not tried again. It keeps its connections, and has a
     * certificate if the cluster asks for one.
     */
    public static PodHttp busy(Cluster cluster) {
        TestNamespace namespace = cluster.namespace();
        String certificate = Names.clientCertificate(cluster.name());
        ClientAuthentication asked =
                cluster.resource().require().getSpec().http().tls().clientAuthentication();
        Optional<IssuedCertificate> client = asked == null || asked == ClientAuthentication.None
                ? Optional.empty()
                : Optional.of(new IssuedCertificate(
                        namespace.secret(certificate, "tls.crt"), namespace.secret(certificate, "tls.key")));
        String authority = namespace.secret(Names.httpCertificates(cluster.name()), "ca.crt");
        String login = basic("elastic", namespace.secret(Names.elasticUser(cluster.name()), "password"));
        try {
            SSLContext tls =
                    TlsTrust.of(List.of(authority), Optional.empty(), client).context();
            PodHttp http = new PodHttp(namespace, "https", Optional.of(login), tls, true);
            http.triesOnce = true;
            return http;
        } catch (TlsTrust.UnreadableCertificateException e) {
            throw new IllegalStateException(e);
        }
    }

    private PodHttp(
            TestNamespace namespace,
            String scheme,
            Optional<String> authorization,
            SSLContext trust,
            boolean keepsConnections) {
        this.namespace = namespace;
        this.scheme = scheme;
        this.authorization = authorization;
        this.keepsConnections = keepsConnections;
        this.http = HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setTlsSocketStrategy(new DefaultClientTlsStrategy(
                                trust, HostnameVerificationPolicy.CLIENT, NoopHostnameVerifier.INSTANCE))
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(5, TimeUnit.SECONDS)
                                .setSocketTimeout(20, TimeUnit.SECONDS)
                                .build())
                        .build())
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setResponseTimeout(20, TimeUnit.SECONDS)
                        .build())
                .setConnectionReuseStrategy((request, response, context) -> keepsConnections)
                .disableAutomaticRetries()
                .build();
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    public boolean keepsConnections() {
        return keepsConnections;
    }

    /** The body of a successful answer. */
    public String send(String pod, String method, String path, String body) {
        return send(pod, method, path, body, request -> {
            authorization.ifPresent(a -> request.setHeader("Authorization", a));
            if (triesOnce || (!keepsConnections && !method.equals("GET"))) {
                request.setConfig(SINGLE_WRITE);
            }
        });
    }

    /** Sends a request that is not tried again, with this header Authorization. */
    String sendAs(String login, String pod, String method, String path, String body) {
        return send(pod, method, path, body, request -> {
            request.setHeader("Authorization", login);
            request.setConfig(SINGLE_WRITE);
        });
    }

    private String send(String pod, String method, String path, String body, Consumer<HttpUriRequestBase> prepare) {
        if (path.startsWith(TestPlugin.ROUTES)) {
            TestPlugin.requireFor("the route " + path);
        }
        Instant start = Instant.now();
        try {
            if (keepsConnections) {
                return exchange(kept.computeIfAbsent(pod, this::forward), pod, method, path, body, prepare);
            }
            try (LocalPortForward forward = forward(pod)) {
                return exchange(forward, pod, method, path, body, prepare);
            }
        } catch (IOException | KubernetesClientException e) {
            close(kept.remove(pod));
            throw new Unreachable(pod + ": " + method + " " + path + ": " + e, e);
        } finally {
            Duration took = Duration.between(start, Instant.now());
            if (took.compareTo(SLOW) > 0) {
                Console.print("  slow request: %s %s to %s took %d ms".formatted(method, path, pod, took.toMillis()));
            }
        }
    }

    private LocalPortForward forward(String pod) {
        return namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .withName(pod)
                .portForward(Names.HTTP_PORT);
    }

    private String exchange(
            LocalPortForward forward,
            String pod,
            String method,
            String path,
            String body,
            Consumer<HttpUriRequestBase> prepare)
            throws IOException {
        HttpUriRequestBase request =
                new HttpUriRequestBase(method, URI.create(scheme + "://localhost:" + forward.getLocalPort() + path));
        prepare.accept(request);
        if (body != null) {
            request.setEntity(new StringEntity(body, ContentType.APPLICATION_JSON));
        }
        return http.execute(request, response -> {
            String text = response.getEntity() == null
                    ? ""
                    : EntityUtils.toString(response.getEntity(), StandardCharsets.UTF_8);
            if (response.getCode() >= 300) {
                throw new Refused(
                        response.getCode(),
                        text,
                        pod + ": " + response.getCode() + " to " + method + " " + path + ": " + text);
            }
            return text;
        });
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
        kept.values().forEach(PodHttp::close);
        kept.clear();
    }

    private static void close(LocalPortForward forward) {
        if (forward != null) {
            try {
                forward.close();
            } catch (IOException gone) {
                Console.print("  a port-forward was already closed: " + gone.getMessage());
            }
        }
    }

    /** The pod did not return a successful response. */
    public static class Unreachable extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;

        Unreachable(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** The pod responded with an error status. */
    public static final class Refused extends Unreachable {
        @Serial
        private static final long serialVersionUID = 1L;

        private final int status;
        private final String body;

        Refused(int status, String body, String message) {
            super(message, null);
            this.status = status;
            this.body = body;
        }

        int status() {
            return status;
        }

        String body() {
            return body;
        }

        public boolean isAuthenticated() {
            return status != 401;
        }
    }
}
