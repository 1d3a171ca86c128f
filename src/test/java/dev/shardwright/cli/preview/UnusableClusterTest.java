package dev.shardwright.cli.preview;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.shardwright.base.kubernetes.json.ClientJson;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.live.LiveCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The answers that the API server of the other tests cannot give, because all of them share it. */
class UnusableClusterTest {
    @Test
    void saysThatTheCrdsAreNotInstalled() throws IOException {
        ResourceReport report = preview(404, "404 page not found").getFirst();

        assertThat(report.problems()).extracting(PreviewFinding::reason).containsExactly("CrdMissing");
    }

    @Test
    void expiredCredentialsGiveNoPreview() {
        assertThatThrownBy(() -> preview(401, "{\"message\": \"Unauthorized\"}"))
                .isInstanceOf(PreviewFailedException.class)
                .hasMessageContaining("does not accept the credentials");
    }

    @Test
    void aLoginPageGivesNoPreview() {
        assertThatThrownBy(() -> preview(200, "<html>Log in</html>"))
                .isInstanceOf(PreviewFailedException.class)
                .hasMessageContaining("is not JSON");
    }

    @Test
    void aServerErrorIsNotTakenForAMissingObject() {
        assertThatThrownBy(() -> preview(500, "{\"message\": \"etcdserver: request timed out\"}"))
                .isInstanceOf(PreviewFailedException.class)
                .hasMessageContaining("etcdserver: request timed out");
    }

    private static List<ResourceReport> preview(int code, String body) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(code, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
        server.start();
        Config config = Config.empty();
        config.setMasterUrl("http://localhost:" + server.getAddress().getPort() + "/");
        config.setRequestRetryBackoffLimit(0);
        KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(ClientJson.serialization())
                .build();
        try (LiveCluster cluster = new LiveCluster(KubernetesAccess.of(client, "default"), "default")) {
            String yaml = Files.readString(Path.of("samples/single-node.yaml"));
            return cluster.compare(Manifest.allIn(Documents.parse(yaml).list(), "default"));
        } finally {
            server.stop(0);
        }
    }
}
