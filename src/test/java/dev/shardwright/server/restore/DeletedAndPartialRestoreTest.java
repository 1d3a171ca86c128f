package dev.shardwright.server.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.server.HeldRestores;
import dev.shardwright.server.IndicesInUse;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A deleted or partial restore leaves no index in an intermediate state. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Restores")
class DeletedAndPartialRestoreTest {
    private static final int DOCUMENTS = 20;
    private static final int LOGS = 1_000;
    private static final String RENAMED = "rename: {pattern: (.+), replacement: %s-$1}\n";

    @Test
    @DisplayName("restores: a Restore that is deleted in the foreground resets the index settings; partial"
            + " snapshots are restored")
    void nothingIsLeftHalfDone(Site site) {
        site.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: es}\nfs: {location: " + site.folder("backups") + "}");
        site.addIndicesInUse();
        ServerClient api = site.elastic();
        api.index("logs", LOGS);
        site.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified");

        deletedInTheForeground(site, api);
        partial(site, api);
    }

    /** Uses foreground deletion, as Argo CD does: owned objects are deleted before their owner. */
    private static void deletedInTheForeground(Site site, ServerClient api) {
        site.apply("Snapshot", "good", "repositoryRef: {name: backups}\n");
        site.await(Snapshot.class, "good", "Succeeded", "True", "Completed");
        HeldRestores held = HeldRestores.in(api);
        site.apply("Restore", "pruned", "snapshotRef: {name: good}\n" + RENAMED.formatted("copy"));
        assertThat(site.await(Restore.class, "pruned", "Succeeded", "Unknown", "Refused")
                        .getMessage())
                .contains("copy-" + IndicesInUse.LOCKED, "index.blocks.metadata");
        api.send("PUT", "/copy-" + IndicesInUse.LOCKED + "/_settings", "{\"index.blocks.metadata\": null}");
        site.await(Restore.class, "pruned", "Succeeded", "Unknown", "Restoring");
        site.until("settings changed", () -> settings(api, "copy-logs").equals("0 -1"));
        site.deleteInForeground(Restore.class, "pruned");
        assertThat(settings(api, "copy-logs")).isEqualTo("1 null");

        held.release();
        site.until("the documents of the deleted Restore", () -> api.count("copy-logs") == LOGS);
        assertThat(settings(api, "copy-logs")).isEqualTo("1 null");
    }

    /** One of two shards is unassigned, so the snapshot does not contain it. */
    private static void partial(Site site, ServerClient api) {
        api.index("whole", 100);
        List<String> written = fillOneOfTwoShards(site, api, "half");
        site.apply("Snapshot", "partial", """
                repositoryRef: {name: backups}
                indices: [half, whole]
                partial: true
                """);
        site.await(Snapshot.class, "partial", "Succeeded", "False", "Partial");

        String from = "snapshotRef: {name: partial}\n";
        site.apply("Restore", "refused", from + RENAMED.formatted("a"));
        assertThat(site.await(Restore.class, "refused", "Succeeded", "False", "SnapshotNotGood")
                        .getMessage())
                .contains("half (shard", "spec.partial");
        site.apply("Restore", "whole", from + "indices: [whole]\n" + RENAMED.formatted("b"));
        site.await(Restore.class, "whole", "Succeeded", "True", "Verified");
        site.apply(
                "Restore",
                "both",
                from + "partial: true\nignoreIndexSettings: [index.routing.allocation.total_shards_per_node]\n"
                        + RENAMED.formatted("c"));
        assertThat(site.await(Restore.class, "both", "Succeeded", "True", "PartlyVerified")
                        .getMessage())
                .contains("100 documents in 1 index", "c-half (the snapshot lacks shard");
        assertThat(api.count("c-half")).isEqualTo(written.size());
        assertThat(api.get("/c-half/_search?size=" + DOCUMENTS).findValuesAsText("_id"))
                .containsExactlyInAnyOrderElementsOf(written);
    }

    /**
     * Returns the ids that were written. The short timeout ends the writes to the unassigned shard. It also limits the
     * wait for the other shard and for a dynamic mapping, so both are there before the write.
     */
    private static List<String> fillOneOfTwoShards(Site site, ServerClient api, String index) {
        api.send("PUT", "/" + index + "?wait_for_active_shards=0", """
                {"settings": {"number_of_shards": 2, "number_of_replicas": 0,
                  "routing.allocation.total_shards_per_node": 1},
                 "mappings": {"properties": {"n": {"type": "long"}}}}""");
        Supplier<JsonNode> health = () -> api.get("/_cluster/health/" + index);
        site.until(
                "one started shard of " + index,
                () -> health.get().path("active_primary_shards").asInt() == 1);
        String documents = IntStream.range(0, DOCUMENTS)
                .mapToObj(i -> "{\"index\":{\"_id\":\"" + i + "\"}}\n{\"n\":" + i + "}\n")
                .collect(Collectors.joining());
        JsonNode answer = api.send("POST", "/" + index + "/_bulk?timeout=1s", documents);
        List<String> written = answer.findParents("result").stream()
                .map(item -> item.path("_id").asText())
                .toList();
        assertThat(written).as("the documents that were written: %s", answer).hasSizeBetween(1, DOCUMENTS - 1);
        return written;
    }

    private static String settings(ServerClient api, String index) {
        JsonNode settings =
                api.get("/" + index + "/_settings").path(index).path("settings").path("index");
        return settings.path("number_of_replicas").asText() + " "
                + settings.path("refresh_interval").asText("null");
    }
}
