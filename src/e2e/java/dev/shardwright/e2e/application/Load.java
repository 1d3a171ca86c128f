package dev.shardwright.e2e.application;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The program of the pod. Its arguments are the styles, each of which gets its own client and threads. */
public final class Load {
    /** The line in the log from which on the cluster may be disturbed. */
    public static final String STARTED = "started";

    /** The load ends when this file exists. The last line in the log then has the tallies. */
    public static final String STOP_FILE = "/application/stop";

    private static final int THREADS = 2;
    private static final Duration SEARCH_PAUSE = Duration.ofMillis(500);
    private static final Duration BULK_PAUSE = Duration.ofSeconds(2);
    private static final Duration PAGE_PAUSE = Duration.ofSeconds(1);

    private Load() {}

    private interface Step {
        void run() throws InterruptedException;
    }

    public static void main(String[] styles) throws IOException, GeneralSecurityException, InterruptedException {
        // A thread that has died would count no more faults.
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        Server setup = connect();
        recreate(setup, Products.INDEX);
        setup.send("POST", "/" + Products.INDEX + "/_bulk?refresh=true", Products.all());

        List<Tally> tallies = new ArrayList<>();
        List<Orders> written = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        for (String style : styles) {
            Tally tally = Tally.empty(Style.valueOf(style));
            recreate(setup, Orders.index(tally.style()));
            Server server = connect();
            Orders orders = new Orders(server, tally);
            tallies.add(tally);
            written.add(orders);
            threads.addAll(threads(new Products(server, tally), orders));
        }
        threads.forEach(Thread::start);
        System.out.println(STARTED);

        for (Thread thread : threads) {
            thread.join();
        }
        for (Orders orders : written) {
            orders.readBack();
        }
        System.out.println(new ObjectMapper().writeValueAsString(tallies));
        System.exit(0);
    }

    private static Server connect() throws IOException, GeneralSecurityException {
        return OfficialClient.of(URI.create(System.getenv("URL")), System.getenv("PASSWORD"), Path.of("/certs/ca.crt"));
    }

    private static void recreate(Server server, String index) throws IOException {
        server.send("DELETE", "/" + index + "?ignore_unavailable=true", "");
        server.send("PUT", "/" + index + "?wait_for_active_shards=all", """
                {"settings": {"number_of_shards": 3, "number_of_replicas": 1},
                 "mappings": {"properties": {"number": {"type": "integer"}}}}""");
    }

    private static List<Thread> threads(Products products, Orders orders) {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            threads.add(repeating(
                    SEARCH_PAUSE,
                    () -> products.search(ThreadLocalRandom.current().nextInt(Products.DOCUMENTS - Products.HITS))));
            threads.add(repeating(BULK_PAUSE, orders::write));
        }
        threads.add(repeating(PAGE_PAUSE, () -> products.export(PAGE_PAUSE)));
        return threads;
    }

    /** The pauses are random, so that the threads do not send their requests at the same moments. */
    private static Thread repeating(Duration meanPause, Step step) {
        return new Thread(() -> {
            try {
                do {
                    step.run();
                    Thread.sleep(ThreadLocalRandom.current().nextLong(2 * meanPause.toMillis()));
                } while (!Files.exists(Path.of(STOP_FILE)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        });
    }
}
