package dev.shardwright.amazon;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.shardwright.amazon.SignatureCheck.Claim;
import dev.shardwright.amazon.SignatureCheck.Received;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/**
 * A proxy for a cluster that behaves like the front end of an Amazon OpenSearch Service domain. It checks signatures,
 * rejects operations that a domain does not support, hides what a domain hides, and returns errors in Amazon's format.
 * It also simulates the Security Token Service. It uses only the JDK, because the end-to-end tests run it as a source
 * file in a pod.
 */
public final class AmazonDomain implements AutoCloseable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'");
    private static final Duration SKEW = Duration.ofMinutes(5);
    private static final Pattern AUTOMATED = Pattern.compile("/_snapshot/cs-automated(-enc)?(/.*)?");

    /** What follows {@code /_} in the operations that Amazon lists as supported. */
    private static final Set<String> OFFERED = Set.of(
            ("alias aliases all analyze bulk cat cluster count data_stream delete_by_query explain field_caps flush"
                            + " index_template ingest mapping mget msearch mtermvectors nodes rank_eval refresh reindex"
                            + " render resolve rollover scripts search settings snapshot stats status tasks template"
                            + " update_by_query validate")
                    .split(" ", -1));

    private static final Set<String> CLUSTER =
            Set.of("allocation", "health", "pending_tasks", "settings", "state", "stats");

    private final HttpServer server;
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI cluster;
    private final String region;
    private final Map<String, User> users = new ConcurrentHashMap<>();
    private final List<String> accepted = new CopyOnWriteArrayList<>();
    private volatile Duration clockOffset = Duration.ZERO;
    private volatile String password = "";

    /**
     * An AWS user or role.
     *
     * @param token   its session token; empty for a user
     * @param expired whether the token has expired
     * @param actions its allowed actions, such as {@code iam:PassRole}
     */
    public record User(String arn, String secretKey, String token, boolean expired, Set<String> actions) {}

    private record Refusal(int status, String json) {
        static Refusal of(int status, String field, String text) {
            return new Refusal(status, "{\"" + field + "\":\"" + text + "\"}");
        }
    }

    /** @param cluster the URL of the cluster, without a path */
    public AmazonDomain(InetSocketAddress address, URI cluster, String region) throws IOException {
        this.cluster = cluster;
        this.region = region;
        this.server = HttpServer.create(address, 0);
        server.setExecutor(workers);
        server.createContext("/", this::serve);
        server.start();
    }

    /** Arguments: port, URL of the cluster, region, accessKeyId, secretAccessKey, user name, password. */
    public static void main(String[] arguments) throws IOException {
        new AmazonDomain(new InetSocketAddress(Integer.parseInt(arguments[0])), URI.create(arguments[1]), arguments[2])
                .user(
                        arguments[3],
                        new User(
                                "arn:aws:iam::111122223333:user/migration",
                                arguments[4],
                                "",
                                false,
                                Set.of("es:ESHttp", "iam:PassRole")))
                .login(arguments[5], arguments[6]);
    }

    /** Adds a user with this access key. */
    public AmazonDomain user(String accessKeyId, User user) {
        users.put(accessKeyId, user);
        return this;
    }

    /** Allows this user to log in with a password, as a domain with an internal user database does. */
    public AmazonDomain login(String name, String secret) {
        password =
                "Basic " + Base64.getEncoder().encodeToString((name + ":" + secret).getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** Sets its clock ahead. */
    public void ahead(Duration offset) {
        clockOffset = offset;
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** The forwarded requests, each with its sender. */
    public List<String> accepted() {
        return accepted;
    }

    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            URI address = exchange.getRequestURI();
            Received request = new Received(
                    exchange.getRequestMethod(),
                    address.getRawPath(),
                    Optional.ofNullable(address.getRawQuery()).orElse(""),
                    SignatureCheck.lowerCase(exchange.getRequestHeaders()),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            if (request.header("content-type").startsWith("application/x-www-form-urlencoded")) {
                Refusal token = token(request);
                answer(exchange, token.status, token.json);
                return;
            }
            Optional<Refusal> refusal = unauthorized(request, "es").or(() -> unsupported(request));
            if (refusal.isPresent()) {
                answer(exchange, refusal.get().status, refusal.get().json);
                return;
            }
            accepted.add(who(request) + " " + request.method() + " " + request.path());
            HttpResponse<String> response = forward(request);
            answer(exchange, response.statusCode(), response.body());
        }
    }

    private static String who(Received request) {
        return SignatureCheck.isSigned(request)
                ? Claim.of(request.header("authorization")).accessKeyId()
                : "password";
    }

    /** Returns the error response if the caller is not authorized. */
    private Optional<Refusal> unauthorized(Received request, String service) {
        String method =
                request.method().charAt(0) + request.method().substring(1).toLowerCase(Locale.ROOT);
        boolean passesRole = request.body().contains("\"role_arn\"");
        if (!SignatureCheck.isSigned(request)) {
            boolean known =
                    !password.isEmpty() && request.header("authorization").equals(password);
            return known && !passesRole
                    ? Optional.empty()
                    : Optional.of(denied("anonymous", passesRole ? "iam:PassRole" : "es:ESHttp" + method));
        }
        Claim claim = Claim.of(request.header("authorization"));
        User user = users.get(claim.accessKeyId());
        if (user == null || !request.header("x-amz-security-token").equals(user.token)) {
            return Optional.of(Refusal.of(403, "message", "The security token included in the request is invalid."));
        }
        if (user.expired) {
            return Optional.of(Refusal.of(403, "message", "The security token included in the request is expired"));
        }
        if (!claim.scope().get(1).equals(region) || !claim.scope().get(2).equals(service)) {
            return Optional.of(Refusal.of(403, "message", "Credential should be scoped to a valid region."));
        }
        String date = request.header("x-amz-date");
        Instant now = Instant.now().plus(clockOffset);
        if (Duration.between(LocalDateTime.parse(date, TIME).toInstant(ZoneOffset.UTC), now)
                        .abs()
                        .compareTo(SKEW)
                > 0) {
            return Optional.of(
                    Refusal.of(403, "message", "Signature expired: " + date + " is now earlier than " + now));
        }
        if (!claim.signedHeaders().containsAll(List.of("host", "x-amz-date"))
                || !claim.signature().equals(SignatureCheck.signature(request, claim, user.secretKey))) {
            return Optional.of(Refusal.of(
                    403,
                    "message",
                    "The request signature we calculated does not match the signature you provided. Check your AWS"
                            + " Secret Access Key and signing method."));
        }
        if (passesRole && !user.actions.contains("iam:PassRole")) {
            return Optional.of(denied(user.arn, "iam:PassRole"));
        }
        return service.equals("es") && !user.actions.contains("es:ESHttp")
                ? Optional.of(denied(user.arn, "es:ESHttp" + method))
                : Optional.empty();
    }

    private static Refusal denied(String user, String action) {
        return Refusal.of(403, "Message", "User: " + user + " is not authorized to perform: " + action);
    }

    private static Optional<Refusal> unsupported(Received request) {
        String[] path = request.path().split("/", -1);
        boolean offered = path.length < 2
                || !path[1].startsWith("_")
                || (OFFERED.contains(path[1].substring(1))
                        && (!path[1].equals("_cluster") || (path.length > 2 && CLUSTER.contains(path[2]))));
        boolean isChange = !request.method().equals("GET") && !request.method().equals("POST");
        boolean allowed = !(isChange && AUTOMATED.matcher(request.path()).matches())
                && !(isChange && request.path().equals("/_cluster/settings"))
                && !request.path().equals("/_cat/nodeattrs");
        return offered && allowed
                ? Optional.empty()
                : Optional.of(Refusal.of(401, "Message", "Your request: '" + request.path() + "' is not allowed."));
    }

    /** A domain does not show the settings of indices in the cluster state, nor those of its own repositories. */
    private static String hidden(Received request) {
        String filter = request.path().startsWith("/_cluster/state")
                ? "-metadata.indices.*.settings"
                : AUTOMATED.matcher(request.path()).matches() ? "-*.settings" : "";
        if (filter.isEmpty()) {
            return request.query();
        }
        return request.query().contains("filter_path=")
                ? request.query().replace("filter_path=", "filter_path=" + filter + ",")
                : request.query() + (request.query().isEmpty() ? "" : "&") + "filter_path=" + filter;
    }

    private HttpResponse<String> forward(Received request) throws IOException {
        String query = hidden(request);
        HttpRequest.Builder copy = HttpRequest.newBuilder(
                        URI.create(cluster + request.path() + (query.isEmpty() ? "" : "?" + query)))
                .method(request.method(), HttpRequest.BodyPublishers.ofString(request.body()));
        if (!request.body().isEmpty()) {
            copy.header("Content-Type", request.header("content-type"));
        }
        try {
            return client.send(copy.build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("stopped", e);
        }
    }

    /** Returns temporary keys for a role if the signature or the web identity token is valid. */
    private Refusal token(Received request) {
        String form = URLDecoder.decode(request.body(), StandardCharsets.UTF_8);
        String action = form.contains("Action=AssumeRoleWithWebIdentity") ? "AssumeRoleWithWebIdentity" : "AssumeRole";
        boolean trusted = action.equals("AssumeRole")
                ? SignatureCheck.isSigned(request)
                        && unauthorized(request, "sts").isEmpty()
                : form.contains("WebIdentityToken=token-of-the-pod");
        if (!trusted || form.contains("role/stranger")) {
            return new Refusal(403, "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>");
        }
        String role = form.replaceFirst("(?s).*RoleArn=([^&]*).*", "$1");
        String id = "ASIA" + Integer.toHexString(role.hashCode());
        user(id, new User(role, "temporary", "session", false, Set.of("es:ESHttp", "iam:PassRole")));
        return new Refusal(200, """
                <%1$sResponse><%1$sResult><Credentials>
                <AccessKeyId>%2$s</AccessKeyId><SecretAccessKey>temporary</SecretAccessKey>
                <SessionToken>session</SessionToken><Expiration>%3$s</Expiration>
                </Credentials></%1$sResult></%1$sResponse>""".formatted(action, id, Instant.now().plusSeconds(3600)));
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", body.startsWith("<") ? "text/xml" : "application/json");
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }
}
