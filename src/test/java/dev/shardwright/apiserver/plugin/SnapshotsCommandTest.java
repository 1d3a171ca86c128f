package dev.shardwright.apiserver.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table of {@code snapshots}. */
class SnapshotsCommandTest {
    private static final String TWO = """
            {"snapshots": [
              {"snapshot": "s1", "indices": ["orders", ".ds-logs-1"], "data_streams": ["logs"], "state": "SUCCESS",
               "start_time": "2026-01-01T00:00:00.000Z", "end_time": "2026-01-01T00:01:00.000Z"},
              {"snapshot": "s2", "indices": ["주문-😀", "a\\nb\\u2028", "state\\" : \\"FAILED"], "state": "SUCCESS"}]}""";

    private final PluginUser user;

    SnapshotsCommandTest(@TempDir Path folder) {
        this.user = new PluginUser(folder);
    }

    @Test
    void namesAreReadableAndStayTexts() throws IOException {
        assertThat(list("", TWO))
                .containsPattern("s1 .* 2026-01-01T00:00:00Z +2026-01-01T00:01:00Z +SUCCESS +2 +orders, logs\n")
                .containsPattern("s2 .* SUCCESS +3 +주문-😀, a.u000ab.u2028, state.u0022")
                .doesNotContain("doubt");
    }

    @Test
    void doubtAboutAllSnapshotsIsInEachRow() throws IOException {
        String status = "conditions: [{type: Trusted, status: 'False', reason: SnapshotsInDoubt, message: m,"
                + " lastTransitionTime: '2026-01-01T00:00:00Z'}]";
        assertThat(list(status, TWO)).contains("IN_DOUBT").doesNotContain("SUCCESS");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void doubtAboutEarlierSnapshotsIsSaid() throws IOException {
        assertThat(list("doubt: {readSnapshot: s2, readSnapshotAt: '2026-01-02T00:00:00Z'}", TWO))
                .contains("The snapshots before \"s2\" (2026-01-02T00:00:00Z) are in doubt");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void emptyRepositoryIsNoError() throws IOException {
        assertThat(list("", "{}")).isEqualTo("The repository has no snapshot.\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void answerThatEndsEarlyGivesNoTable() throws IOException {
        assertThat(list("", TWO.substring(0, TWO.indexOf("}") + 1)))
                .contains("incomplete")
                .doesNotContain("s1");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void anUnreadableRepositoryDoesNotHideTheNextOne() throws IOException {
        try (ForwardedServer server = new ForwardedServer(user, "")) {
            server.answer(500, "{\"error\": \"no bucket\"}");
            user.withStatus("SnapshotRepository", "a", "{clusterRef: {name: es}, fs: {location: /a}}", "");
            user.withStatus("SnapshotRepository", "b", "{clusterRef: {name: es}, fs: {location: /b}}", "");

            Kubectl listed = user.run("snapshots", "es");

            assertThat(listed.output()).contains("no bucket", "SnapshotRepository b", "of a, b are not listed");
            assertThat(listed.exitCode()).isOne();
        }
    }

    private String list(String status, String answer) throws IOException {
        try (ForwardedServer server = new ForwardedServer(user, "")) {
            server.answer(200, answer);
            user.withStatus("SnapshotRepository", "b", "{clusterRef: {name: es}, fs: {location: /backups}}", status);
            return user.run("snapshots", "b").output();
        }
    }
}
