package dev.shardwright.e2e.users;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.cli.takeover.client.ClusterInventory;
import dev.shardwright.cli.takeover.client.ClusterInventory.KeyOwner;
import dev.shardwright.cli.takeover.client.ClusterInventory.License;
import dev.shardwright.cli.takeover.client.HttpTakeover;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
@DisplayName("Owners of API keys")
class KeyOwnersTest {
    private static final String KEYS = "/_security/api_key";

    @Test
    @DisplayName("the file realm can have its default name, and a takeover finds the owners of valid keys")
    void defaultFileRealm(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Cluster cluster = namespaces
                .open("key-owners")
                .apply(ClusterManifest.load("single")
                        .put("/config", "{xpack.security.authc.realms.file.default_file.order: -100}"))
                .awaitGreen();
        assertThat(inventory(cluster).keyOwners()).isEqualTo(Reply.answer(List.of()));
        assertThat(inventory(cluster).license()).isEqualTo(Reply.answer(new License("basic", Optional.empty())));

        Elastic elastic = cluster.elastic();
        elastic.send("POST", KEYS, "{\"name\": \"valid\"}");
        elastic.send("POST", KEYS, "{\"name\": \"later\", \"expiration\": \"1d\"}");
        elastic.send("POST", KEYS, "{\"name\": \"expired\", \"expiration\": \"1ms\"}");
        JsonNode revoked = elastic.send("POST", KEYS, "{\"name\": \"revoked\"}");
        elastic.send("DELETE", KEYS, "{\"owner\": true, \"ids\": [" + revoked.path("id") + "]}");
        elastic.send("POST", "/_license/start_trial?acknowledge=true", "");

        Reply<List<KeyOwner>> expected = Reply.answer(List.of(new KeyOwner("default_file", "elastic", 2)));
        Waiting.until(
                "two valid keys",
                Duration.ofMinutes(1),
                () -> inventory(cluster).keyOwners().toString(),
                () -> inventory(cluster).keyOwners().equals(expected));
        License trial = inventory(cluster).license().asOptional().orElseThrow();
        assertThat(trial.type()).isEqualTo("trial");
        assertThat(trial.end()).isPresent();
    }

    private static ClusterInventory inventory(Cluster cluster) {
        Target target = new Target(
                List.of(Endpoint.named(cluster.pods().getFirst().getStatus().getPodIP(), 9200)),
                true,
                "elastic",
                cluster.namespace().secret("single-elastic-user", "password"),
                List.of(),
                Optional.of(cluster.namespace().secret("single-http-certs", "tls.crt")));
        try (HttpTakeover api = new HttpTakeover(target)) {
            return api.inventory().asOptional().orElseThrow();
        }
    }
}
