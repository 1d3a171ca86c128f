package dev.shardwright.bench;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.shardwright.kubernetes.Names;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;

/** The HTTP port of a cluster, at one address for all of its nodes. */
final class SimulatedElasticsearch implements AutoCloseable {
    private final InetSocketAddress address;
    private final SSLContext tls;
    private final EsAnswers answers;
    private AutoCloseable server;

    /** How the server handles requests. */
    enum Mode {
        /** Responds to each request. */
        ANSWERS,
        /** Accepts connections, but never sends data. */
        ACCEPTS,
        /** Completes the TLS handshake, but never responds. */
        HANDSHAKES
    }

    private SimulatedElasticsearch(InetSocketAddress address, SSLContext tls, EsAnswers answers) {
        this.address = address;
        this.tls = tls;
        this.answers = answers;
        this.server = answering();
    }

    /** Starts a server that responds to requests. */
    static SimulatedElasticsearch of(String address, SSLContext tls, EsAnswers answers) {
        return new SimulatedElasticsearch(new InetSocketAddress(address, Names.HTTP_PORT), tls, answers);
    }

    /** Switches to this mode and closes existing connections. */
    void setMode(Mode mode) {
        close();
        server = switch (mode) {
            case ANSWERS -> answering();
            case ACCEPTS -> SilentServer.at(address);
            case HANDSHAKES -> hangingAfterHandshake();
        };
    }

    private AutoCloseable answering() {
        return serve(exchange -> respond(answers, exchange), () -> {});
    }

    static void respond(EsAnswers answers, HttpExchange exchange) throws IOException {
        try (exchange) {
            EsAnswers.Answer answer = answers.to(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.getResponseHeaders().add("X-elastic-product", "Elasticsearch");
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private AutoCloseable hangingAfterHandshake() {
        CountDownLatch never = new CountDownLatch(1);
        return serve(
                exchange -> {
                    try (exchange) {
                        never.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                never::countDown);
    }

    private interface Handler {
        void handle(HttpExchange exchange) throws IOException;
    }

    private AutoCloseable serve(Handler handler, Runnable end) {
        try {
            HttpsServer https = HttpsServer.create(address, 0);
            ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
            https.setHttpsConfigurator(new HttpsConfigurator(tls));
            https.setExecutor(workers);
            https.createContext("/", handler::handle);
            https.start();
            return () -> {
                end.run();
                https.stop(0);
                workers.shutdownNow();
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
