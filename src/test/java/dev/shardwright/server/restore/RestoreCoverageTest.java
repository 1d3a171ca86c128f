package dev.shardwright.server.restore;

import static dev.shardwright.server.IndicesInUse.DOCUMENTS;
import static dev.shardwright.server.IndicesInUse.SHRUNK;
import static dev.shardwright.server.IndicesInUse.STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.server.NeedsModules;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Restores of data streams, features and the global state. Each one reports all indices that it creates. */
@ServerTest
@WholeCluster
@DisplayName("What a Restore covers")
class RestoreCoverageTest {

    private static Site site;
    private static ServerClient api;

    @BeforeAll
    static void cluster(Site given) {
        site = given;
        site.addIndicesInUse();
        api = site.elastic();
        site.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: es}\nfs: {location: " + site.folder("backups") + "}");
    }

    @Test
    @DisplayName("What a Restore covers: a data stream with a member of any name, with and without the Snapshot")
    void memberOfAnyName() {
        api.index("orders", 3);
        String name = snapshot("stream", "indices: [" + STREAM + ", orders]\nincludeGlobalState: false");
        String byName =
                "repositoryRef: {name: backups}\nsnapshot: " + name + "\ncompareWith: {clusterRef: {name: es}}\n";

        for (var source : Map.of("with", "snapshotRef: {name: stream}\n", "without", byName)
                .entrySet()) {
            String prefix = source.getKey() + "-";
            String spec = source.getValue() + "rename: {pattern: (.+), replacement: " + prefix + "$1}\n";

            assertThat(restore(prefix + "stream", spec + "indices: [" + STREAM + "]", "Verified"))
                    .hasSize(2)
                    .contains(prefix + SHRUNK);
            assertThat(result(prefix + "stream").documents()).isEqualTo(2 * DOCUMENTS);
            assertThat(restore(prefix + "others", spec + "indices: ['*', -" + STREAM + "]", "Verified"))
                    .containsExactly(prefix + "orders");
        }
    }

    @Test
    @DisplayName("What a Restore covers: a data stream in a snapshot that the operator did not take")
    void snapshotOfAnotherClient() {
        site.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified");
        api.send(
                "PUT",
                "/_snapshot/backups/by-hand?wait_for_completion=true",
                "{\"indices\": \"" + STREAM + "\", \"include_global_state\": false}");

        assertThat(restore("by-hand", """
                repositoryRef: {name: backups}
                snapshot: by-hand
                compareWith: {clusterRef: {name: es}}
                rename: {pattern: (.+), replacement: hand-$1}
                """, "Verified")).hasSize(2).contains("hand-" + SHRUNK);
    }

    @Test
    @DisplayName("What a Restore covers: a feature alone, as in the Snapshot before an upgrade of Kibana")
    void featureAlone() {
        snapshot("feature", "indices: ['-*']\nincludeGlobalState: false\nfeatureStates: [security]");
        api.send("DELETE", "/_security/role/shop", null);

        assertThat(restore("feature", "snapshotRef: {name: feature}\nfeatureStates: [security]", "StateRestored"))
                .contains(".security-7");
        site.until("the role", () -> api.get("/_security/role").has("shop"));
    }

    @Test
    @DisplayName("What a Restore covers: a feature whose index no request may name")
    @NeedsModules(NeedsModules.TEST_PLUGIN)
    void featureWithAReservedIndex() {
        snapshot("geoip", "indices: ['-*']");

        assertThat(restore(
                        "geoip",
                        "snapshotRef: {name: geoip}\nindices: ['-*']\nfeatureStates: [geoip]",
                        "StateRestored"))
                .containsExactly(".geoip_databases");
    }

    @Test
    @DisplayName("What a Restore covers: the global state alone")
    void globalStateAlone() {
        api.send("PUT", "/_index_template/lost", "{\"index_patterns\": [\"lost-*\"]}");
        snapshot("global", "indices: [" + STREAM + "]");
        api.send("DELETE", "/_index_template/lost", null);

        assertThat(restore(
                        "global",
                        "snapshotRef: {name: global}\nindices: ['-*']\nincludeGlobalState: true",
                        "StateRestored"))
                .isEmpty();
        assertThat(api.get("/_index_template/lost").findValuesAsText("name")).containsExactly("lost");
        assertThat(api.get("/_cluster/health").path("status").asText()).isNotEqualTo("red");
    }

    /** Takes a Snapshot, and returns its name in the repository. */
    private static String snapshot(String name, String spec) {
        site.apply("Snapshot", name, "repositoryRef: {name: backups}\n" + spec);
        site.await(Snapshot.class, name, "Succeeded", "True", "Completed");
        return site.get(Snapshot.class, name).getStatus().snapshot();
    }

    /** Runs a Restore, and returns the indices that are new. They must be those that were verified or listed. */
    private static List<String> restore(String name, String spec, String reason) {
        Map<String, String> before = indicesByUuid();
        site.apply("Restore", name, spec);
        site.await(Restore.class, name, "Succeeded", "True", reason);
        Map<String, String> created = indicesByUuid();
        created.keySet().removeAll(before.keySet());

        VerificationResult result = result(name);
        List<String> listed = result.notCompared().stream().map(Mismatch::index).toList();
        assertThat(created.values()).hasSize(result.indices() + listed.size());
        assertThat(listed).isSubsetOf(created.values());
        return List.copyOf(created.values());
    }

    private static VerificationResult result(String restore) {
        return site.get(Restore.class, restore).getStatus().verification();
    }

    private static Map<String, String> indicesByUuid() {
        Map<String, String> names = new TreeMap<>();
        api.get("/_cluster/state/metadata?filter_path=metadata.indices.*.settings.index.uuid")
                .at("/metadata/indices")
                .properties()
                .forEach(index ->
                        names.put(index.getValue().at("/settings/index/uuid").asText(), index.getKey()));
        return names;
    }
}
