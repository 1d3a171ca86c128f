package dev.shardwright.server.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores of backing indices of data streams that have moved on since the snapshot. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Restore in place")
class BackingIndexRestoreTest {
    private static final String IN_PLACE = "conflict: Overwrite\nincludeAliases: false\nlifecyclePolicies: Keep\n";
    private static final String DOCUMENT = "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}";

    private static Site site;
    private static ServerClient api;

    @BeforeAll
    static void cluster(Site given) {
        site = given;
        api = site.elastic();
        site.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: es}\nfs: {location: " + site.folder("backups") + "}");
        api.send("PUT", "/_index_template/events", """
                {"index_patterns": ["events-*"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}
                """);
        write("events-left", 20);
        write("events-again", 20);
        site.apply("Snapshot", "all", "repositoryRef: {name: backups}");
        site.await(Snapshot.class, "all", "Succeeded", "True", "Completed");
    }

    @Test
    @DisplayName("Restore in place: the printed request adds a deleted backing index to its data stream again")
    void indexThatHasLeft() {
        String index = first("events-left");
        api.send("POST", "/events-left/_rollover", null);
        write("events-left", 30);
        assertThat(restore("whole", IN_PLACE + "indices: [events-left]", "False", "IndexConflict"))
                .contains("Overwrite: " + index + ". ");
        api.send("DELETE", "/" + index, null);

        sendPrinted(restore("left", IN_PLACE + "indices: [" + index + "]", "True", "Verified"));

        assertThat(api.count("events-left")).isEqualTo(50);
    }

    @Test
    @DisplayName(
            "Restore in place: a data stream that was created again keeps its documents, and gets the earlier ones")
    void streamThatWasCreatedAgain() {
        String index = first("events-again");
        api.send("DELETE", "/_data_stream/events-again", null);
        write("events-again", 30);
        String indices = "indices: [" + index + "]\n";

        if (first("events-again").equals(index)) {
            String advice = restore("again", IN_PLACE + indices, "False", "IndexConflict");
            restore("beside", indices + "rename: {pattern: .+, replacement: earlier}", "True", "Verified");
            sendPrinted(advice.replace("<new name>", "earlier"));
        } else {
            // After midnight, the new index has another name.
            sendPrinted(restore("again", IN_PLACE + indices, "True", "Verified"));
        }

        assertThat(api.count("events-again")).isEqualTo(50);
    }

    private static void write(String target, int documents) {
        api.send(
                "POST",
                "/" + target + "/_bulk?refresh=true",
                ("{\"create\":{}}\n" + DOCUMENT + "\n").repeat(documents));
    }

    private static String first(String stream) {
        return api.get("/_data_stream/" + stream)
                .at("/data_streams/0/indices/0/index_name")
                .asText();
    }

    private static String restore(String name, String spec, String status, String reason) {
        site.apply("Restore", name, "snapshotRef: {name: all}\n" + spec);
        return site.await(Restore.class, name, "Succeeded", status, reason).getMessage();
    }

    private static void sendPrinted(String message) {
        String[] request = message.substring(message.indexOf("POST "), message.lastIndexOf('}') + 1)
                .split(" ", 3);
        api.send(request[0], request[1], request[2]);
    }
}
