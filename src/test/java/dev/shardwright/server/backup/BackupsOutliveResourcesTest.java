package dev.shardwright.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Deleting all resources does not delete backups, or repositories that users registered in Elasticsearch. */
@ServerTest
@WholeCluster
@DisplayName("Backups and repositories of users stay in Elasticsearch")
class BackupsOutliveResourcesTest {

    /** The kinds, in the order of the README's command. */
    private static final List<Class<? extends CustomResource<?, ?>>> KINDS =
            List.of(Migration.class, SnapshotSchedule.class, Restore.class, Snapshot.class, SnapshotRepository.class);

    private static final String BY_HAND = """
            {"type": "fs", "settings": {"location": "%s", "compress": "true"}}""";

    @Test
    @DisplayName("all snapshot-related resources are deleted: scheduled snapshots stay in their repository,"
            + " and a repository that was registered by hand stays as it was")
    void deletedResourcesLeaveBackupsAndRepositoriesOfOthers(Site site) {
        site.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: es}\nfs: {location: " + site.folder("backups") + "}");
        ServerClient api = site.elastic();
        api.index("orders", 500);
        api.send("PUT", "/_snapshot/by-hand", BY_HAND.formatted(site.folder("by-hand")));
        api.send("PUT", "/_snapshot/by-hand/mine?wait_for_completion=true", "{\"indices\":\"orders\"}");
        JsonNode registered = api.get("/_snapshot/by-hand");

        site.apply("SnapshotRepository", "by-hand", """
                clusterRef: {name: es}
                fs: {location: %s}
                deletionPolicy: Deregister
                """.formatted(site.folder("another")));
        site.await(SnapshotRepository.class, "by-hand", "Ready", "False", "NameTaken");
        site.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified");
        site.apply("SnapshotSchedule", "often", """
                schedule: "* * * * *"
                retention: {maxCount: 5}
                template: {spec: {repositoryRef: {name: backups}, deletionPolicy: Delete}}
                """);
        site.skip(Duration.ofMinutes(1));
        site.await(SnapshotSchedule.class, "often", "Protected", "True", "LastRunSucceeded");
        String taken = site.get(SnapshotSchedule.class, "often")
                .getStatus()
                .lastSuccess()
                .name();
        String snapshot = site.get(Snapshot.class, taken).getStatus().snapshot();

        KINDS.forEach(kind -> site.all(kind)
                .forEach(resource ->
                        site.beginDeletion(kind, resource.getMetadata().getName())));
        site.until("everything gone", () -> KINDS.stream()
                .allMatch(kind -> site.all(kind).isEmpty()));

        assertThat(api.get("/_snapshot/backups/_all").findValuesAsText("snapshot"))
                .contains(snapshot);
        assertThat(api.get("/_snapshot/by-hand")).isEqualTo(registered);
        assertThat(api.get("/_snapshot/by-hand/_all").findValuesAsText("snapshot"))
                .containsExactly("mine");
    }
}
