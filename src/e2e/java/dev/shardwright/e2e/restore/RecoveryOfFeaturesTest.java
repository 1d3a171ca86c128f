package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lost cluster has an enrich pipeline, an enrich index that a newer one has replaced, and a system data stream. */
@EndToEnd
@Tag("full")
@DisplayName("Features in a recovery")
class RecoveryOfFeaturesTest {
    private static final String STREAM = "/_test/system_stream/.workflows-events";
    private static final int DOCUMENTS = 2000;

    private Shop shop;
    private String git;

    @Test
    @DisplayName("pipelines work afterwards, and neither a cleanup nor a damaged feature blocks it")
    void featuresComeBackAndNeverBlock(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        shop = new Shop(
                namespaces.open("shop"),
                S3Server.minio(namespaces.open("bucket")).bucket("backups"),
                1);
        git = shop.gitWithRareSchedule();
        shop.namespace().apply(git);
        shop.awaitServing();
        assertRoleMayOnlyDeleteTheLogsOfWorkflows();
        fill();
        shop.take("first");

        SoftAssertions.assertSoftly(softly -> {
            String result = recover(shop.manifest(""));
            softly.assertThat(result).doesNotContain("Not restored", "Left out");
            softly.assertThatCode(this::assertEnriches).doesNotThrowAnyException();
            // Only Kibana can write to its streams on the official image.
            if (!ElasticsearchImage.hasRealModules()) {
                softly.assertThat(elastic().get(STREAM).path("count").asInt()).isEqualTo(1);
            }

            // The copy takes several periods of the cleanup.
            result = recover(shop.manifest("")
                    .put("/config", "{enrich.cleanup_period: 1s, indices.recovery.max_bytes_per_sec: 20kb}"));
            softly.assertThat(result).startsWith("Restored").contains("has deleted .enrich-users-");
            softly.assertThat(stalled()).doesNotContain("did not bring back");
        });
        assertEnriches();
        if (!ElasticsearchImage.hasRealModules()) {
            goesOnWithoutADamagedFeature();
        }
    }

    /** The test image deletes data streams with a cluster privilege, so this asks the server about the role itself. */
    private void assertRoleMayOnlyDeleteTheLogsOfWorkflows() {
        String logs = ".workflows-execution-data-stream-logs";
        String password = UUID.randomUUID().toString();
        elastic().send("PUT", "/_security/user/restorer", """
                {"password": "%s", "roles": ["shardwright_snapshots"]}""".formatted(password));
        try (Elastic restorer = shop.cluster().elasticAs("restorer", password)) {
            JsonNode granted = restorer.send("POST", "/_security/user/_has_privileges", """
                    {"index": [{"names": ["%s", ".security-7"], "allow_restricted_indices": true,
                                "privileges": ["indices:admin/data_stream/delete", "read"]}]}""".formatted(logs))
                    .path("index");
            assertThat(granted.path(logs)
                            .path("indices:admin/data_stream/delete")
                            .asBoolean())
                    .isTrue();
            assertThat(granted.path(".security-7")).hasSize(2).noneMatch(JsonNode::asBoolean);
        }
    }

    private void fill() {
        shop.fill(1);
        Elastic elastic = elastic();
        elastic.index("bulky", DOCUMENTS, i -> "{\"text\": \"" + UUID.randomUUID() + "\"}");
        elastic.send("PUT", "/users/_doc/1?refresh", "{\"id\": \"a\", \"name\": \"Anna\"}");
        elastic.send("PUT", "/_enrich/policy/users", """
                {"match": {"indices": "users", "match_field": "id", "enrich_fields": ["name"]}}""");
        elastic.send("POST", "/_enrich/policy/users/_execute", null);
        elastic.send("POST", "/_enrich/policy/users/_execute", null);
        elastic.send("PUT", "/_ingest/pipeline/add-user", """
                {"processors": [{"enrich": {"policy_name": "users", "field": "by", "target_field": "user"}}]}""");
        elastic.send("PUT", "/reviews", "{\"settings\": {\"default_pipeline\": \"add-user\"}}");
        assertEnriches();
        if (!ElasticsearchImage.hasRealModules()) {
            elastic.send("POST", STREAM, null);
        }
    }

    private void goesOnWithoutADamagedFeature() {
        Set<String> before =
                indexFiles().stream().map(RecoveryOfFeaturesTest::folder).collect(Collectors.toSet());
        elastic().send("POST", "/_test/system_stream/.workflows-execution-data-stream-logs", null);
        String snapshot = shop.take("damaged").getStatus().snapshot();
        List<String> ofNewIndex = indexFiles().stream()
                .filter(file -> !before.contains(folder(file)) && file.contains("/0/__"))
                .toList();
        assertThat(ofNewIndex).isNotEmpty();
        ofNewIndex.forEach(file -> shop.minio().delete("backups", file));

        assertThat(recover(shop.manifest(""))).startsWith("Restored").contains(snapshot, "the feature kibana");
        assertEnriches();
        assertThat(elastic().count("bulky")).isEqualTo(DOCUMENTS);
        assertThat(elastic().get(STREAM).path("count").asInt()).isEqualTo(1);
        String restore = shop.cluster().status().orElseThrow().recovery().restore();
        assertThat(shop.cluster()
                        .awaitStalledMessage("the feature kibana", Shop.SOON)
                        .getMessage())
                .contains("delete esrestore " + restore);

        shop.resources().delete(Restore.class, restore, Shop.SOON);
        shop.await("the end of the action", () -> !stalled().contains("did not bring back"));
    }

    /** Loses the cluster, and returns the result of its recovery, or why that is blocked. */
    private String recover(ClusterManifest manifest) {
        shop.namespace().recreate();
        shop.namespace().apply(git.replace(shop.manifest("").yaml(), manifest.yaml()));
        shop.await(
                "the end of the recovery",
                () -> shop.cluster().is("Ready") || shop.recovery().contains("To try again"));
        return shop.recovery();
    }

    private void assertEnriches() {
        elastic().send("PUT", "/reviews/_doc/1", "{\"by\": \"a\"}");
        assertThat(elastic().get("/reviews/_doc/1").at("/_source/user/name").asText())
                .isEqualTo("Anna");
    }

    private List<String> indexFiles() {
        return shop.minio().objects("backups", "indices/");
    }

    private static String folder(String file) {
        return file.split("/", -1)[1];
    }

    private String stalled() {
        return shop.cluster().condition("Stalled").map(Condition::getMessage).orElse("");
    }

    private Elastic elastic() {
        return shop.cluster().elastic();
    }
}
