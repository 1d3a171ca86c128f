package dev.shardwright.standin;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.shardwright.standin.StatusAnswer.Level;
import dev.shardwright.standin.StatusAnswer.State;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;

/**
 * Behaves towards Kubernetes, Elasticsearch and an operator as Kibana's documentation and source describe. It has no
 * user interface. The end-to-end tests run it where no Kibana image is available. It has never been compared with a
 * real Kibana.
 */
public final class KibanaStandIn {
    private static final int CHECK_INTERVAL = 2500;

    private final Version version;
    private final Elasticsearch elasticsearch;
    private final SavedObjects objects;
    private volatile State state = new State(false, Level.UNAVAILABLE, "Kibana is starting");

    private KibanaStandIn(Version version, Settings settings) throws IOException, GeneralSecurityException {
        this.version = version;
        this.elasticsearch = new Elasticsearch(settings);
        Encryption encryption = new Encryption(settings);
        this.objects = new SavedObjects(elasticsearch, version, encryption);
        KibanaServer server =
                new KibanaServer(version, settings, elasticsearch, encryption.hasKey() ? objects : null, () -> state);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            log("INFO ", "root", "Kibana is shutting down");
            server.close();
        }));
    }

    /** The working directory is the home of Kibana, with package.json and config/kibana.yml. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException, InterruptedException {
        try {
            Version version = Version.parse(new ObjectMapper()
                    .readTree(Path.of("package.json").toFile())
                    .path("version")
                    .asText());
            log("INFO ", "root", "This is not Kibana. It is a stand-in for tests that behaves as Kibana " + version);
            new KibanaStandIn(version, Settings.read(Path.of("config", "kibana.yml"), System.getenv(), version))
                    .run(CHECK_INTERVAL);
        } catch (Fatal e) {
            log("FATAL", "root", "Error: " + e.getMessage());
            System.err.println("\n FATAL  Error: " + e.getMessage() + "\n");
            Runtime.getRuntime().halt(e.exitCode());
        }
    }

    private void run(int interval) throws InterruptedException {
        log(
                "INFO ",
                "savedobjects-service",
                "Waiting until all Elasticsearch nodes are compatible with Kibana before"
                        + " starting saved objects migrations...");
        while (true) {
            State now = checkElasticsearch();
            if (now.level() != state.level() || !now.summary().equals(state.summary())) {
                log(now.level() == Level.AVAILABLE ? "INFO " : "ERROR", "status", now.summary());
            }
            state = now;
            Thread.sleep(interval);
        }
    }

    private State checkElasticsearch() {
        boolean isStarted = state.isStarted();
        try {
            Elasticsearch.Answer nodes = elasticsearch.send(
                    "GET", "/_nodes?filter_path=nodes.*.version,nodes.*.http.publish_address,nodes.*.ip", null);
            if (!nodes.isGood()) {
                throw new IOException(nodes.error());
            }
            String incompatible = nodes.body()
                    .path("nodes")
                    .valueStream()
                    .filter(node -> !version.worksWith(
                            Version.parse(node.path("version").asText())))
                    .map(node -> "v%s @ %s (%s)"
                            .formatted(
                                    node.path("version").asText(),
                                    node.path("http").path("publish_address").asText(),
                                    node.path("ip").asText()))
                    .sorted()
                    .collect(Collectors.joining(", "));
            if (!incompatible.isEmpty()) {
                return new State(
                        isStarted,
                        Level.CRITICAL,
                        "This version of Kibana (v" + version
                                + ") is incompatible with the following Elasticsearch nodes in your cluster: "
                                + incompatible);
            }
            if (!isStarted) {
                objects.migrate();
            }
            return new State(true, Level.AVAILABLE, "Kibana is now available");
        } catch (IOException e) {
            return new State(
                    isStarted,
                    Level.CRITICAL,
                    "Unable to retrieve version information from Elasticsearch nodes. " + e.getMessage());
        }
    }

    static void log(String level, String logger, String message) {
        System.out.printf("[%s][%s][%s] %s%n", Instant.now().truncatedTo(ChronoUnit.MILLIS), level, logger, message);
    }
}
