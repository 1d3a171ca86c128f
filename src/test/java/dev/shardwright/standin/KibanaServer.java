package dev.shardwright.standin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.shardwright.standin.SavedObjects.Connector;
import dev.shardwright.standin.StatusAnswer.Caller;
import dev.shardwright.standin.StatusAnswer.Level;
import dev.shardwright.standin.StatusAnswer.State;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The HTTP port: status, and connectors of type {@code .server-log}, whose secrets are encrypted. */
final class KibanaServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PORT = 5601;
    private static final Duration SHUTDOWN = Duration.ofSeconds(30);
    private static final String CONNECTORS = "/api/actions/connector";
    private static final String EXECUTE = "/_execute";
    private static final String CONNECTOR_TYPE = ".server-log";

    private final Version version;
    private final Settings settings;
    private final Elasticsearch elasticsearch;
    private final SavedObjects objects;
    private final Supplier<State> state;
    private final HttpServer server;

    private record Answer(int code, JsonNode body) {
        static Answer error(int code, String error, String message) {
            return new Answer(code, StatusAnswer.error(code, error, message));
        }
    }

    /** @param objects null without an encryption key */
    KibanaServer(
            Version version,
            Settings settings,
            Elasticsearch elasticsearch,
            SavedObjects objects,
            Supplier<State> state)
            throws IOException, GeneralSecurityException {
        this.version = version;
        this.settings = settings;
        this.elasticsearch = elasticsearch;
        this.objects = objects;
        this.state = state;
        InetSocketAddress address = new InetSocketAddress(
                settings.text("server.host").orElse("localhost"), settings.number("server.port", PORT));
        boolean tls = settings.flag("server.ssl.enabled");
        if (tls) {
            HttpsServer secured = HttpsServer.create(address, 0);
            secured.setHttpsConfigurator(new HttpsConfigurator(Pem.server(
                    Path.of(settings.text("server.ssl.certificate").orElseThrow()),
                    Path.of(settings.text("server.ssl.key").orElseThrow()))));
            server = secured;
        } else {
            server = HttpServer.create(address, 0);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::serve);
        server.start();
        KibanaStandIn.log(
                "INFO ", "http.server.Preboot", "http server running at " + (tls ? "https" : "http") + ":/" + address);
    }

    /** Stops accepting connections, and waits for the requests in progress. */
    @Override
    public void close() {
        server.stop((int) settings.duration("server.shutdownTimeout", SHUTDOWN).toSeconds());
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer;
            try {
                answer = answer(exchange);
            } catch (IOException e) {
                KibanaStandIn.log("ERROR", "http", e.getMessage());
                answer = Answer.error(503, "Service Unavailable", String.valueOf(e.getMessage()));
            }
            byte[] body = JSON.writeValueAsBytes(answer.body);
            exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
            exchange.sendResponseHeaders(answer.code, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Answer answer(HttpExchange exchange) throws IOException {
        Optional<String> path = path(exchange.getRequestURI().getPath());
        if (path.isEmpty()) {
            return notFound();
        }
        Optional<String> credentials =
                Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"));
        String query = Optional.ofNullable(exchange.getRequestURI().getQuery()).orElse("");
        if (path.get().equals("/api/status")) {
            State now = state.get();
            StatusAnswer status = StatusAnswer.of(version, settings, now, caller(credentials, now), query);
            return new Answer(status.code(), status.body());
        }
        if (!state.get().isStarted()) {
            // From 8.0 on, pages return 200 during startup: a probe of a page would report Kibana as ready.
            boolean isPage = version.isAtLeast(8, 0) && List.of("/", "/login").contains(path.get());
            return Answer.error(isPage ? 200 : 503, "Service Unavailable", "Kibana server is not ready yet");
        }
        if (!path.get().startsWith(CONNECTORS)) {
            return path.get().equals("/login") || path.get().startsWith("/app/")
                    ? new Answer(200, JsonNodeFactory.instance.textNode("stand-in"))
                    : notFound();
        }
        if (caller(credentials, state.get()) == Caller.ANONYMOUS) {
            return Answer.error(401, "Unauthorized", "Unauthorized");
        }
        boolean isRead = exchange.getRequestMethod().equals("GET");
        if (!isRead && !exchange.getRequestHeaders().containsKey("kbn-xsrf")) {
            return Answer.error(400, "Bad Request", "Request must contain a kbn-xsrf header.");
        }
        if (objects == null) {
            return Answer.error(
                    500,
                    "Internal Server Error",
                    "Unable to create actions client because the Encrypted Saved Objects plugin is missing encryption key."
                            + " Please set xpack.encryptedSavedObjects.encryptionKey in the kibana.yml");
        }
        String rest = path.get().substring(CONNECTORS.length());
        if (isRead) {
            return rest.equals("s") ? all() : notFound();
        }
        JsonNode body = JSON.readTree(exchange.getRequestBody());
        return rest.endsWith(EXECUTE) && rest.startsWith("/")
                ? execute(rest.substring(1, rest.length() - EXECUTE.length()), body)
                : rest.isEmpty() ? create(body) : notFound();
    }

    /** The path below server.basePath. Requests contain the base path only with server.rewriteBasePath. */
    private Optional<String> path(String path) {
        String base = settings.text("server.basePath")
                .filter(b -> settings.flag("server.rewriteBasePath"))
                .orElse("");
        return path.startsWith(base + "/") ? Optional.of(path.substring(base.length())) : Optional.empty();
    }

    private Caller caller(Optional<String> credentials, State now) throws IOException {
        if (credentials.isEmpty() || now.level() != Level.AVAILABLE) {
            return Caller.ANONYMOUS;
        }
        Elasticsearch.Answer answer = elasticsearch.sendAs(
                credentials.get(), "POST", "/_security/user/_has_privileges", Map.of("cluster", List.of("monitor")));
        return !answer.isGood()
                ? Caller.ANONYMOUS
                : answer.body().path("has_all_requested").asBoolean() ? Caller.MONITOR : Caller.USER;
    }

    private Answer all() throws IOException {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        objects.connectors().forEach(connector -> all.add(json(connector)));
        return new Answer(200, all);
    }

    private Answer create(JsonNode body) throws IOException {
        String type = body.path("connector_type_id").asText();
        return type.equals(CONNECTOR_TYPE)
                ? new Answer(200, json(objects.create(type, body.path("name").asText(), body.path("secrets"))))
                : Answer.error(400, "Bad Request", "the stand-in has only connectors of type " + CONNECTOR_TYPE);
    }

    private Answer execute(String id, JsonNode body) throws IOException {
        Optional<Connector> connector = objects.find(id);
        if (connector.isEmpty()) {
            return Answer.error(404, "Not Found", "Saved object [action/" + id + "] not found");
        }
        if (objects.secrets(connector.get()).isEmpty()) {
            KibanaStandIn.log(
                    "ERROR",
                    "plugins.encryptedSavedObjects",
                    "Failed to decrypt \"secrets\" attribute: Unsupported state or unable to authenticate data");
            return Answer.error(500, "Internal Server Error", "Unable to decrypt attribute \"secrets\"");
        }
        KibanaStandIn.log(
                "INFO ",
                "plugins.actions.server-log",
                "Server log: " + body.path("params").path("message").asText());
        return new Answer(
                200, JsonNodeFactory.instance.objectNode().put("status", "ok").put("connector_id", id));
    }

    private static ObjectNode json(Connector connector) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("id", connector.id())
                .put("connector_type_id", connector.type())
                .put("name", connector.name());
    }

    private static Answer notFound() {
        return Answer.error(404, "Not Found", "Not Found");
    }
}
