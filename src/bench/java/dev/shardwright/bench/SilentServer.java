package dev.shardwright.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Accepts connections, and neither reads nor writes. */
final class SilentServer implements AutoCloseable {
    private final ServerSocket endpoint;
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();

    private SilentServer(ServerSocket endpoint) {
        this.endpoint = endpoint;
    }

    static SilentServer at(InetSocketAddress address) {
        try {
            ServerSocket endpoint = new ServerSocket();
            endpoint.setReuseAddress(true);
            endpoint.bind(address);
            SilentServer server = new SilentServer(endpoint);
            server.thread.execute(server::accept);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept() {
        while (!endpoint.isClosed()) {
            try {
                open.add(endpoint.accept());
            } catch (IOException closed) {
                return;
            }
        }
    }

    /** Also waits until accept() has returned, because the address is in use until then. */
    @Override
    public void close() throws IOException {
        endpoint.close();
        thread.close();
        for (Socket socket : open) {
            socket.close();
        }
    }
}
