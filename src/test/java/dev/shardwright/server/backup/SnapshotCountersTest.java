package dev.shardwright.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.elasticsearch.cluster.CopyCounters.Copied;
import dev.shardwright.base.elasticsearch.cluster.CopyCounters.Task;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.cluster.SnapshotActivity;
import dev.shardwright.cluster.security.realm.OperatorRole;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real server judges the requests that show whether a snapshot or a restore advances. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@Tag(ServerTest.EACH_MAJOR)
@DisplayName("Counters of snapshots")
class SnapshotCountersTest {

    @Test
    void changeWhileDataIsCopied(Site site) {
        site.apply("SnapshotRepository", "backups", """
                clusterRef: {name: es}
                fs: {location: %s}
                settings: {max_snapshot_bytes_per_sec: 10kb, max_restore_bytes_per_sec: 10kb}
                """.formatted(site.folder("backups")));
        site.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified");
        site.elastic().send("PUT", "/app-1.0", "{\"settings\": {\"number_of_replicas\": 0}}");
        site.elastic().index("app-1.0", 3_000, number -> "{\"id\": \"" + UUID.randomUUID() + "\"}");

        try (HttpElasticsearch api = new HttpElasticsearch(site.operatorLogin(OperatorRole.SNAPSHOTS))) {
            site.apply("Snapshot", "slow", "{repositoryRef: {name: backups}, includeGlobalState: false}");
            awaitChange(site, api, false);
            site.await(Snapshot.class, "slow", "Succeeded", "True", "Completed");

            site.elastic().send("DELETE", "/app-1.0", null);
            site.apply("Restore", "slow", "snapshotRef: {name: slow}");
            awaitChange(site, api, true);
        }
    }

    private static void awaitChange(Site site, HttpElasticsearch api, boolean isRestore) {
        Set<Copied> seen = new HashSet<>();
        site.until("two different readings", () -> {
            List<Task> running = api.currentView().asOptional().orElseThrow().snapshots().stream()
                    .filter(activity -> activity.isRestore() == isRestore)
                    .map(SnapshotActivity::task)
                    .toList();
            for (Task task : running) {
                assertThat(task.repository()).isEqualTo("backups");
                api.copied(running).asOptional().orElseThrow().of(task).ifPresent(seen::add);
            }
            return seen.size() > 1;
        });
    }
}
