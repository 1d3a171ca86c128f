package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pastes docs/second-site.md. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST)
@DisplayName("A second site")
class SecondSiteTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String BUCKET = "my-backups";
    private static final String EVENT = "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}";

    /** Together, they show the indices, documents, data streams and aliases of the application. */
    private static final List<String> QUESTIONS = List.of(
            "/_cat/indices/app-*,.ds-app-*?expand_wildcards=all&format=json&h=index,status,pri&s=index",
            "/app-*/_search?size=0&track_total_hits=true&filter_path=hits.total",
            "/app-recreated/_search?filter_path=hits.hits._id,hits.hits._source",
            "/_data_stream/app-*?filter_path=data_streams.indices.index_name",
            "/_alias/current,all-events");

    private SecondSitePage page;
    private Cluster first;
    private Cluster second;

    @Test
    @DisplayName(
            "a standby follows changed indices, fails over, and gets the work back: 0 confirmed writes lost in the switch")
    void failoverWayBackAndSwitch(TestNamespaces namespaces, Operator operator, @TempDir Path folder)
            throws IOException {
        operator.awaitReady();
        S3Server minio = S3Server.minio(namespaces.open("bucket")).bucket(BUCKET);
        TestNamespace siteA = namespaces.open("site-a");
        TestNamespace siteB = namespaces.open("site-b");
        Stream.of(siteA, siteB).forEach(site -> site.apply(minio.keys().credentials("backup-keys")));
        first = siteA.cluster("search");
        second = siteB.cluster("search");
        page = SecondSitePage.read(siteA, siteB, minio, folder);

        page.run("apply -f ");
        first.elastic().index("app-orders", 100);
        assertThat(page.run("status search")).contains("Its data");
        followChanges();
        List<JsonNode> saved = answers(first);
        List<String> files = minio.objects(BUCKET, "search/ind");
        first.elastic().send("PUT", "/app-orders/_doc/after-the-backup", "{}");

        // The first site is lost to the second one as soon as it no longer writes to the bucket.
        page.run("patch esrepo backups");
        String promoted = page.run("promote search");
        assertThat(answers(second)).isEqualTo(saved);
        assertThat(second.logIn("anna", "of-production")).isEqualTo("native");
        assertThat(second.elastic().get("/_cluster/settings").toString())
                .doesNotContain("standby", "poll_interval", "persistent_tasks");
        assertThat(minio.objects(BUCKET, "search/ind")).isEqualTo(files);
        confirm(second, promoted);
        backUp(second);

        page.run("kind: Snapshot\n");
        assertThat(minio.objects(BUCKET, "last-writes/")).isNotEmpty();
        page.run("delete pvc");
        switchUnderAWriter();
    }

    private void followChanges() {
        Elastic elastic = first.elastic();
        elastic.index("app-orders", 300);
        Stream.of("app-deleted", "app-split", "app-closed").forEach(index -> elastic.index(index, 5));
        elastic.send("PUT", "/app-recreated/_doc/old", "{\"value\": \"text\"}");
        elastic.send("PUT", "/_index_template/events", "{\"index_patterns\": [\"app-events*\"], \"data_stream\": {}}");
        Stream.of("app-events", "app-events-2").forEach(stream -> elastic.send("POST", "/" + stream + "/_doc", EVENT));
        elastic.send("POST", "/_aliases", """
                {"actions": [{"add": {"index": "app-orders", "alias": "current", "is_write_index": true}},
                  {"add": {"index": "app-events", "alias": "all-events", "is_write_index": true}}]}""");
        elastic.send("PUT", "/app-orders/_block/read_only", null);
        elastic.send("PUT", "/_security/user/anna", "{\"password\": \"of-production\", \"roles\": [\"viewer\"]}");
        backUp(first);
        awaitRefresh(2);

        elastic.send("PUT", "/app-orders/_settings", "{\"index.blocks.read_only\": null}");
        elastic.index("app-orders", 400);
        elastic.send("DELETE", "/app-deleted,app-split,app-recreated", null);
        elastic.send("PUT", "/app-split", "{\"settings\": {\"number_of_shards\": 2}}");
        elastic.send("PUT", "/app-recreated/_doc/new", "{\"value\": 5}");
        elastic.send("POST", "/app-closed/_close", null);
        elastic.send("POST", "/app-events/_rollover", null);
        elastic.send("POST", "/app-events/_doc", EVENT);
        elastic.send("POST", "/_aliases", """
                {"actions": [{"remove": {"index": "app-orders", "alias": "current"}},
                  {"add": {"index": "app-split", "alias": "current", "is_write_index": true}},
                  {"remove": {"index": "app-events", "alias": "all-events"}},
                  {"add": {"index": "app-events-2", "alias": "all-events", "is_write_index": true}}]}""");
        backUp(first);
        awaitRefresh(3);

        Resources resources = new Resources(second.namespace());
        resources.await(ElasticCluster.class, "search", "Ready", "False", "Standby", SOON);
        resources.await(ElasticCluster.class, "search", "Stalled", "False", "NoActionNeeded", SOON);
        resources.await(SnapshotSchedule.class, "often", "Ready", "False", "ClusterIsStandby", SOON);
        assertThat(second.endpoints()).isEmpty();
    }

    private void switchUnderAWriter() {
        Set<String> confirmed = ConcurrentHashMap.newKeySet();
        Elastic writing = second.elastic();
        String promoted;
        try (Repeatedly writer = Repeatedly.every(
                "orders",
                Duration.ofMillis(200),
                () -> confirmed.add(writing.send("POST", "/app-switch/_doc", "{}")
                        .required("_id")
                        .asText()))) {
            Waiting.until("some writes", SOON, second::progress, () -> writer.times() >= 5);
            String printed = page.run("hand-over search");
            promoted = SecondSitePage.shell(
                    page.block("--snapshot").replace("<name>", printed.substring(printed.lastIndexOf(' ') + 1)));
        }

        assertThat(first.elastic()
                        .get("/app-switch/_search?size=10000&filter_path=hits.hits._id")
                        .findValuesAsText("_id"))
                .containsAll(confirmed);
        assertThat(first.elastic().count("app-orders"))
                .isEqualTo(second.elastic().count("app-orders"));
        first.elastic().send("POST", "/app-switch/_doc", "{}");
        confirm(first, promoted);
    }

    private void awaitRefresh(int number) {
        Waiting.until("refresh " + number, SOON, second::progress, () -> second.status()
                .map(ElasticClusterStatus::recovery)
                .map(RecoveryStatus::standby)
                .map(StandbyStatus::refresh)
                .equals(Optional.of(number)));
    }

    private static void backUp(Cluster cluster) {
        SecondSitePage.shell(
                "kubectl shardwright backup search -n " + cluster.namespace().name());
    }

    private static void confirm(Cluster cluster, String promoted) {
        assertThat(promoted).contains("confirm the succession").doesNotContain("lacks");
        SecondSitePage.shell(promoted.substring(promoted.lastIndexOf("kubectl ")));
        new Resources(cluster.namespace())
                .await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
    }

    private static List<JsonNode> answers(Cluster cluster) {
        cluster.elastic().send("POST", "/app-*/_refresh", null);
        return QUESTIONS.stream().map(path -> cluster.elastic().get(path)).toList();
    }
}
