package dev.shardwright.server;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.base.kubernetes.secrets.Passwords;
import dev.shardwright.cluster.security.realm.OperatorLogins;
import dev.shardwright.cluster.security.realm.OperatorRole;
import dev.shardwright.cluster.security.realm.RealmNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One node of Elasticsearch with security, as a plain process. It starts at its first use, and ends with this JVM:
 * the script that runs it stops when its input is closed.
 */
final class ServerProcess {
    private static final Path LOGS = Path.of("target", "server");
    private static final Duration START = Duration.ofMinutes(5);
    private static final Map<String, ServerProcess> STARTED = new TreeMap<>();

    /**
     * The disk of this machine is not the subject of a test, and no node could take a replica. Each update of the
     * cluster's information would remove the blocks read_only_allow_delete that tests have set.
     */
    private static final String SETTINGS = """
            cluster.name: %1$s
            node.name: %1$s-node-0
            path.repo: ["%2$s"]
            cluster.routing.allocation.disk.watermark: {low: 30mb, high: 20mb, flood_stage: 10mb}
            cluster.info.update.interval: 24h
            xpack.security.authc.reserved_realm.enabled: false
            xpack.security.authc.password_hashing.algorithm: bcrypt4
            xpack.security.authc.realms.file.file1.order: -100
            xpack.security.authc.realms.native.native1.order: -99
            """;

    private final String name;
    private final String password = Passwords.generate();
    private final Path repositories;
    private final Process script;
    private final BaseUrl url;
    private final ServerClient client;
    private final String uuid;
    private final JsonNode about;

    /** The server for the ElasticCluster of this name. */
    static synchronized ServerProcess of(String name) {
        try {
            if (!STARTED.containsKey(name)) {
                STARTED.put(name, new ServerProcess(name));
            }
            return STARTED.get(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ServerProcess(String name) throws IOException {
        this.name = name;
        Path home = Distribution.home();
        Path folder = Files.createTempDirectory("shardwright-" + name + "-");
        repositories = name.equals(Site.CLUSTER)
                ? Files.createDirectory(folder.resolve("repositories"))
                : of(Site.CLUSTER).repositories;
        Path config = Files.createDirectory(folder.resolve("config"));
        Files.writeString(
                config.resolve("elasticsearch.yml"), SETTINGS.formatted(name, repositories) + withoutOwnIndices());
        for (Map.Entry<String, String> file : OperatorLogins.files(password).entrySet()) {
            Files.writeString(config.resolve(file.getKey()), file.getValue());
        }
        Path log = Files.createDirectories(LOGS).resolve(name + ".log");
        script = new ProcessBuilder(Distribution.SCRIPT, "run", home.toString(), folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
        Path ports = folder.resolve("logs/http.ports");
        await("the start of Elasticsearch, whose log is " + log)
                .dontCatchUncaughtExceptions()
                .atMost(START)
                .until(() -> Files.exists(ports) || !script.isAlive());
        if (!script.isAlive()) {
            throw new IOException("Elasticsearch has ended:\n" + Files.readString(log));
        }
        String address = "http://" + Files.readAllLines(ports).getFirst();
        url = BaseUrl.of(address);
        client = new ServerClient(address, RealmNames.ELASTIC_USER, password);
        client.get("/_cluster/health?wait_for_status=yellow&wait_for_events=languid&timeout=2m");
        // The server from Maven Central lacks the module that answers GET /.
        uuid = client.get("/_cluster/state/version").path("cluster_uuid").asText();
        about = client.get("/_nodes/_local/os").path("nodes").elements().next();
    }

    /** These modules would write to indices at any moment, which a test could not tell from those of a restore. */
    private static String withoutOwnIndices() {
        return (Distribution.hasModule("x-pack-ilm") ? "indices.lifecycle.history_index_enabled: false\n" : "")
                + (Distribution.hasModule("x-pack-deprecation") ? "cluster.deprecation_indexing.enabled: false\n" : "");
    }

    private void stop() {
        script.destroy();
        script.onExit().join();
    }

    String name() {
        return name;
    }

    String uuid() {
        return uuid;
    }

    String version() {
        return about.path("version").asText();
    }

    String node() {
        return about.path("name").asText();
    }

    /** The folder in path.repo, which all servers share. */
    Path repositories() {
        return repositories;
    }

    ServerClient client() {
        return client;
    }

    /** How the operator connects while it has these further roles. */
    Target forOperator(Set<OperatorRole> roles) {
        return Target.outside(url, new Authentication.Basic(OperatorLogins.user(roles), password), new Trust.Public());
    }
}
