package dev.shardwright.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.cluster.CopyCounters;
import dev.shardwright.elasticsearch.cluster.CopyCounters.Copied;
import dev.shardwright.elasticsearch.cluster.CopyCounters.Task;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CopyCountersTest extends OneServerTest {
    private static final Task COPYING = new Task(false, "backups", "a");
    private static final Task COPIED = new Task(false, "spare", "b");
    private static final String STATUS = """
            {"snapshots": [
              {"repository": "backups", "snapshot": "a",
               "stats": {"incremental": {"size_in_bytes": 900}, "processed": {"size_in_bytes": 40}}},
              {"repository": "spare", "snapshot": "b", "stats": {"incremental": {"size_in_bytes": 70}}}]}
            """;

    @Test
    void snapshotHasItsFilesAndTheWaitsOfItsRepositoryOnAllNodes() {
        answers(200, """
                {"nodes": {"n1": {"repositories": {"backups": {"total_write_throttled_time_nanos": 2000000}}},
                           "n2": {"repositories": {"backups": {"total_write_throttled_time_nanos": 3000000}}}}}
                """);
        assertThat(read(COPYING, COPIED).asOptional())
                .contains(new CopyCounters(Map.of(COPYING, new Copied(40, 5), COPIED, new Copied(70, 0))));
        assertThat(server.sent()).hasSize(2);
    }

    @Test
    void versionWithoutStatisticsOfRepositoriesHasOnlyTheFiles() {
        answers(400, """
                {"error": {"type": "illegal_argument_exception", "reason": "unrecognized metric"}, "status": 400}
                """);
        assertThat(read(COPYING).asOptional().orElseThrow().of(COPYING)).contains(new Copied(40, 0));
    }

    @Test
    void failedRequestGivesNoCounters() {
        answers(500, "{}");
        assertThat(read(COPYING)).isInstanceOf(Reply.Failure.class);
    }

    @Test
    void indexThatBlocksItsMetadataDoesNotHideTheCountersOfSnapshots() {
        server.answers(exchange -> {
            boolean isRecovery = exchange.getRequestURI().getPath().endsWith("/_recovery");
            TestServer.send(exchange, isRecovery ? 403 : 200, isRecovery ? """
                    {"error": {"type": "cluster_block_exception", "reason": "index [a] blocked"}, "status": 403}
                    """ : STATUS);
        });
        assertThat(read(COPYING, new Task(true, "backups", "a")).asOptional().flatMap(all -> all.of(COPYING)))
                .contains(new Copied(40, 0));
    }

    @Test
    void restoreHasTheBytesOfItsOwnShards() {
        String restored = """
                {"source": {"repository": "backups", "snapshot": "a"}, "index": {"size": {"recovered_in_bytes": 7}}}""";
        server.answers(200, """
                {"logs-2026.01": {"shards": [%s, {"index": {"size": {"recovered_in_bytes": 1000}}}]},
                 "orders": {"shards": [%s]}}
                """.formatted(restored, restored));
        Task restore = new Task(true, "backups", "a");
        assertThat(read(restore).asOptional()).contains(new CopyCounters(Map.of(restore, new Copied(14, 0))));
        assertThat(server.sent()).singleElement().asString().contains("active_only=true");
    }

    private void answers(int status, String statistics) {
        server.answers(exchange -> {
            boolean isStatus = exchange.getRequestURI().getPath().equals("/_snapshot/_status");
            TestServer.send(exchange, isStatus ? 200 : status, isStatus ? STATUS : statistics);
        });
    }

    private Reply<CopyCounters> read(Task... running) {
        return CopyCounters.read(List.of(running), api::ask);
    }
}
