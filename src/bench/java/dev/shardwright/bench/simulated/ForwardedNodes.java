package dev.shardwright.bench.simulated;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Answers each request with the full heaps of a cluster's nodes, behind a kubectl whose port-forward needs no pod. */
public final class ForwardedNodes implements AutoCloseable {
    private static final String NODE =
            "\"%1$d\": {\"name\": \"search-%1$d\", \"jvm\": {\"mem\": {\"heap_used_percent\": 95}}}";
    private static final String KUBECTL = """
            #!/bin/sh
            case $* in
            *port-forward*) echo 'Forwarding from 127.0.0.1:%d -> 9200' ;;
            *) PATH=${PATH#*:} exec kubectl "$@" ;;
            esac
            """;

    private final HttpServer server;

    public ForwardedNodes(int nodes) throws IOException {
        byte[] answer = IntStream.rangeClosed(1, nodes)
                .mapToObj(NODE::formatted)
                .collect(Collectors.joining(", ", "{\"nodes\": {", "}}"))
                .getBytes(UTF_8);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        server.start();
    }

    /** Writes that kubectl. Its folder must be the first in PATH. */
    public Path folderOfKubectl() throws IOException {
        Path folder = Files.createDirectories(Path.of("target/bench-forward").toAbsolutePath());
        Path script = Files.writeString(
                folder.resolve("kubectl"), KUBECTL.formatted(server.getAddress().getPort()));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        return folder;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
