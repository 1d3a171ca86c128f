package dev.shardwright.cli.kubectl;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.PrivateFolder;
import java.io.IOException;
import java.io.Serial;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/**
 * Sends requests to the API server through kubectl proxy, which logs in and renews the login. It listens on a unix
 * socket in a private folder, because each user of the computer could use a port.
 */
public final class KubectlProxy implements AutoCloseable {
    public static final int UNAUTHORIZED = 401;

    /** macOS has 104 bytes for the path of a socket, with its end. */
    private static final int LONGEST_SOCKET_PATH = 103;

    /** kubectl logs each request that has failed. The answer has the same text. */
    private static final Pattern FAILED_REQUEST = Pattern.compile("E\\d{4} .*] Error while proxying request: .*\n");

    private final PrivateFolder folder;
    private final KubectlServer server;
    private final CloseableHttpClient client = HttpClients.custom()
            .setConnectionReuseStrategy((request, response, context) -> false)
            .disableAutomaticRetries()
            .disableRedirectHandling()
            .disableCookieManagement()
            .disableContentCompression()
            .build();

    /** An answer of the API server, or of a gateway in front of it. */
    public record Answer(int status, Map<String, List<String>> headers, String body) {}

    /** kubectl has no valid credentials. What its login program has printed is on the terminal. */
    public static final class LoginException extends IOException {
        @Serial
        private static final long serialVersionUID = 1;

        LoginException(String cause) {
            super("the login has failed: " + cause);
        }
    }

    private KubectlProxy(PrivateFolder folder, KubectlServer server) {
        this.folder = folder;
        this.server = server;
    }

    /**
     * Starts kubectl, and waits until it has logged in. That has no time limit, because a login can wait for the user.
     *
     * @param options further options of kubectl proxy
     * @throws CommandFailure if the login fails, or the API server does not answer
     */
    public static KubectlProxy start(UserKubectl kubectl, String... options) {
        PrivateFolder folder = new PrivateFolder(kubectl.computer());
        KubectlProxy proxy;
        try {
            proxy = new KubectlProxy(folder, serve(kubectl, socket(folder), options));
        } catch (CommandFailure e) {
            folder.close();
            throw e;
        }
        try {
            proxy.awaitLogin();
            return proxy;
        } catch (RuntimeException e) {
            proxy.close();
            throw e;
        }
    }

    private static Path socket(PrivateFolder folder) {
        return folder.file("api");
    }

    private static KubectlServer serve(UserKubectl kubectl, Path socket, String... options) {
        if (socket.toString().getBytes(UTF_8).length > LONGEST_SOCKET_PATH) {
            throw new CommandFailure(socket + " is too long for a socket. Set TMPDIR to a shorter path");
        }
        // Unlike the other commands of kubectl, the proxy leaves out the path of the server's address by default.
        List<String> arguments = new ArrayList<>(List.of("proxy", "--unix-socket=" + socket, "--append-server-path"));
        arguments.addAll(List.of(options));
        return kubectl.serveAloud("Starting to serve on ", FAILED_REQUEST, arguments.toArray(String[]::new));
    }

    private void awaitLogin() {
        if (server.awaitStart().isEmpty()) {
            throw new CommandFailure("kubectl proxy has not started");
        }
        try {
            if (send("GET", "/version", Map.of(), "", Duration.ZERO).status() == UNAUTHORIZED) {
                throw new LoginException("Kubernetes does not accept the credentials. Log in again");
            }
        } catch (LoginException e) {
            throw new CommandFailure(e.getMessage(), e);
        } catch (IOException e) {
            throw new CommandFailure("no answer from Kubernetes: " + e.getMessage(), e);
        }
    }

    /**
     * Sends one request, and returns the whole answer, whatever its status is.
     *
     * @param path with its query, and without the path of the server's address
     * @param limit how long the answer may pause; zero for no limit
     * @throws IOException if kubectl has got no complete answer, or has ended
     */
    public Answer send(String method, String path, Map<String, List<String>> headers, String body, Duration limit)
            throws IOException {
        // The proxy accepts only requests for this host.
        HttpUriRequestBase request = new HttpUriRequestBase(method, URI.create("http://localhost" + path));
        request.setConfig(RequestConfig.custom()
                .setUnixDomainSocket(socket(folder))
                .setProtocolUpgradeEnabled(false)
                .setResponseTimeout(Timeout.of(limit))
                .build());
        headers.forEach((name, values) -> values.forEach(value -> request.addHeader(name, value)));
        if (!body.isEmpty()) {
            request.setEntity(new ByteArrayEntity(body.getBytes(UTF_8), null));
        }
        Answer answer = client.execute(request, KubectlProxy::read);
        // kubectl answers its own errors in plain text, and the API server in JSON.
        if (answer.status() == 500 && !answer.body().startsWith("{")) {
            String cause = answer.body().strip();
            throw cause.startsWith("getting credentials") ? new LoginException(cause) : new IOException(cause);
        }
        return answer;
    }

    private static Answer read(ClassicHttpResponse response) throws IOException, ParseException {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Header header : response.getHeaders()) {
            headers.computeIfAbsent(header.getName(), name -> new ArrayList<>()).add(header.getValue());
        }
        return new Answer(
                response.getCode(),
                headers,
                response.getEntity() == null ? "" : EntityUtils.toString(response.getEntity(), UTF_8));
    }

    public boolean runs() {
        return server.runs();
    }

    /** Returns whether kubectl has ended without an error. */
    public boolean awaitEnd() {
        return server.awaitEnd();
    }

    @Override
    public void close() {
        server.close();
        client.close(CloseMode.IMMEDIATE);
        folder.close();
    }
}
