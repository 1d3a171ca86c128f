package dev.shardwright.apiserver.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands in for Elasticsearch behind a forwarded port, and records its requests. */
final class ForwardedServer implements AutoCloseable {
    @SuppressWarnings("ArrayRecordComponent") // Tests compare only its parts.
    record Request(String line, String login, byte[] body) {
        String text() {
            return new String(body, UTF_8);
        }
    }

    final List<Request> requests = new CopyOnWriteArrayList<>();

    private final HttpServer server;
    private volatile int status = 200;
    private volatile String answer = "{}";

    /** Also creates the cluster es with this status, and its password s3cret. The file arguments gets those of each kubectl. */
    ForwardedServer(PluginUser user, String clusterStatus) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
        user.withStatus(
                "ElasticCluster",
                "es",
                "{http: {tls: {disabled: true}}, " + PluginUser.CLUSTER_SPEC.substring(1),
                clusterStatus);
        user.create("apiVersion: v1\nkind: Secret\nmetadata: {name: es-elastic-user}\nstringData: {password: s3cret}");
        user.standIn("kubectl", """
                echo "$*" >>arguments
                case $* in
                *port-forward*) echo 'Forwarding from 127.0.0.1:%d -> 9200' ;;
                *) real "${@/#-A/--all-namespaces=false}" ;;
                esac
                """.formatted(server.getAddress().getPort()));
    }

    /** With the status 0, the connection ends without an answer. */
    void answer(int code, String body) {
        status = code;
        answer = body;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(new Request(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI(),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    exchange.getRequestBody().readAllBytes()));
            if (status != 0) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(answer.getBytes(UTF_8));
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
