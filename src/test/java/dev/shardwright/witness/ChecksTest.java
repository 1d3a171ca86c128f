package dev.shardwright.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The checks of users, indices and backups object to what a user would notice. */
class ChecksTest {
    private static final String COUNT = "{\"count\": 5, \"_shards\": {\"total\": 2, \"successful\": 2}}";

    private static final PlainObject CONTENT = object("""
            spec:
              indices:
                shop-1: {aliases: {shop: {}, all: {}}}
                shop-2: {aliases: {all: {}}}
                gone: {aliases: {old: {}}}
            status: {warnings: [{object: indices/gone}]}
            """);

    private static final PlainObject RESTORE = object("""
            spec: {indices: ["shop-*", -shop-old], rename: {pattern: (.+), replacement: copy-$1}}
            status: {verification: {indices: 1, documents: 6}}
            """);

    private final List<String> requests = new ArrayList<>();

    @Test
    void roleWhoseSearchIsRefused() {
        JsonNode role = Json.yaml("indices: [{names: [shop-*], privileges: [read]}]");

        assertThatThrownBy(() -> UserCheck.use(answering("_count", 403, "license"), role))
                .hasMessage("a search of shop-witness gets 403: license");
    }

    @Test
    void roleWhoseWriteIsRefused() {
        JsonNode role = Json.yaml("indices: [{names: orders, privileges: [create_doc]}]");

        assertThatThrownBy(() -> UserCheck.use(answering("_doc", 403, ""), role))
                .hasMessageStartingWith("a write to orders gets 403");
    }

    @Test
    void roleWhoseClusterPrivilegeIsMissing() {
        Http application = answering("_has_privileges", 200, "{\"has_all_requested\": false}");

        assertThatThrownBy(() -> UserCheck.use(application, Json.yaml("cluster: [monitor]")))
                .hasMessageContaining("lacks privileges");
    }

    @Test
    void onlyAliasesWithAWriteIndexAreWritten() {
        IndexChecks.useDeclared(answering("_update", 404, "document_missing_exception"), CONTENT);

        assertThat(requests)
                .map(path -> path.replaceFirst("[?].*", ""))
                .containsExactly(
                        "/shop-1/_count", "/shop-2/_count", "/all/_count", "/shop/_count", "/shop/_update/witness");
    }

    @Test
    void aliasThatRefusesWrites() {
        assertThatThrownBy(() -> IndexChecks.useDeclared(answering("_update", 400, "no write index"), CONTENT))
                .hasMessage("a write through the alias shop gets 400: no write index");
    }

    @Test
    void indexWithAMissingShard() {
        Http elastic = answering("shop-2", 200, COUNT.replace("\"successful\": 2", "\"successful\": 1"));

        assertThatThrownBy(() -> IndexChecks.useDeclared(elastic, CONTENT)).hasMessageContaining("not all shards");
    }

    @Test
    void folderThatIsLostWithThePod() {
        PlainObject pod = object("""
                metadata: {name: node-0}
                spec:
                  containers:
                  - name: elasticsearch
                    volumeMounts: [{name: tmp, mountPath: /tmp}, {name: nfs, mountPath: /tmp/nfs}]
                  volumes: [{name: tmp, emptyDir: {}}, {name: nfs, persistentVolumeClaim: {claimName: nfs}}]
                """);

        assertThatCode(() -> BackupChecks.assertLasts(Path.of("/tmp/nfs/a"), pod))
                .doesNotThrowAnyException();
        for (String folder : List.of("/tmp/backup", "/tmp/nfs2", "/opt")) {
            assertThatThrownBy(() -> BackupChecks.assertLasts(Path.of(folder), pod))
                    .hasMessage(folder + " is lost with the pod node-0");
        }
    }

    @Test
    void scheduleThatCountsAMissingSnapshot() {
        List<PlainObject> snapshots = Stream.of("a", "b", "c")
                .map(name -> object("{metadata: {name: " + name + "}, status: {uuid: " + name + "}}"))
                .toList();
        List<String> stored =
                BackupChecks.stored(snapshots, Json.yaml("[{uuid: a, state: SUCCESS}, {uuid: b, state: PARTIAL}]"));

        assertThatCode(() -> BackupChecks.assertCounted(object("status: {kept: 1, lastSuccess: {name: a}}"), stored))
                .doesNotThrowAnyException();
        assertThatThrownBy(
                        () -> BackupChecks.assertCounted(object("status: {kept: 2, lastSuccess: {name: a}}"), stored))
                .hasMessage("it counts 2 snapshots up to a, and the repository has [a]");
        assertThatThrownBy(
                        () -> BackupChecks.assertCounted(object("status: {kept: 1, lastSuccess: {name: c}}"), stored))
                .hasMessageContaining("up to c");
    }

    @Test
    void restoreWithTooFewDocuments() {
        JsonNode inSnapshot = Json.yaml("[shop-1, shop-old, other, .security-7]");

        assertThatThrownBy(() -> RestoreCheck.search(answering("_count", 200, COUNT), RESTORE, inSnapshot))
                .hasMessage("[copy-shop-1] have 5 documents, not 6");
    }

    /** Gives this answer to the requests with this part in their path, and a count to all others. */
    private Http answering(String part, int status, String answer) {
        return (method, path, body) -> {
            requests.add(path);
            return path.contains(part) ? new Http.Answer(status, answer) : new Http.Answer(200, COUNT);
        };
    }

    private static PlainObject object(String yaml) {
        return new PlainObject(Json.yaml(yaml));
    }
}
