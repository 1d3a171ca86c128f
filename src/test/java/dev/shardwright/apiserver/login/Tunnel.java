package dev.shardwright.apiserver.login;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** An HTTP proxy that answers each CONNECT with a tunnel to one port of this computer. */
final class Tunnel implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    Tunnel(int target) throws IOException {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Thread.ofPlatform().daemon().start(() -> serve(client, target));
                }
            } catch (IOException e) {
                // It was closed.
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    private static void serve(Socket client, int target) {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
            if (client.getInputStream().read() != 'C') {
                return;
            }
            BufferedReader request = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
            if (request.lines().anyMatch(String::isEmpty)) {
                client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
                Thread.ofPlatform().daemon().start(() -> copy(server, client));
                copy(client, server);
            }
        } catch (IOException e) {
            // The client sees a closed connection.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
