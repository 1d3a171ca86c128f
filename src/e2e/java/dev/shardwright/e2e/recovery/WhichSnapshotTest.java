package dev.shardwright.e2e.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.recovery.SavedCluster.Schedule;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests share one node, and each has its own repositories. Only those that need a loss start another node. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST)
@DisplayName("Which snapshot a recovery takes")
class WhichSnapshotTest {
    private static SavedCluster shop;

    @BeforeAll
    static void open(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        shop = new SavedCluster(namespaces.open("which"));
    }

    @BeforeEach
    void clear() {
        shop.clear();
    }

    @Test
    @DisplayName("after the backups have moved, a recovery stops, and the second repository has all orders")
    void backupsHaveMoved() {
        String old = runOnce("first");
        moveBackupsTo("second");
        assertAdvisesRepository("second", old);

        shop.loseAndApplyAgain();

        assertThat(shop.awaitRecovery()).contains("second");
        assertThat(shop.cluster().is("Ready")).isFalse();
        assertThat(shop.cluster().endpoints()).isEmpty();
        shop.restoreFrom("second");
        shop.cluster().await("Ready", "True", Cluster.FORMATION);
        assertThat(shop.elastic().count("orders")).isEqualTo(500);
        assertThat(shop.elastic().count("invoices")).isEqualTo(70);
    }

    @Test
    @DisplayName("a read-only old repository does not hide that the backups have moved")
    void oldRepositoryIsReadOnly() {
        String old = runOnce("frozen");
        shop.applyRepository("frozen", "readOnly: true");
        String moved = moveBackupsTo("after-frozen");

        shop.edit(assertAdvisesRepository("after-frozen", old));

        assertRestoresWithoutAction(moved);
    }

    @Test
    @DisplayName("a named schedule does not hide that its own runs have moved")
    void namedScheduleHasMoved() {
        String old = runOnce("named");
        shop.edit(new Edit(Edit.SCHEDULE, "nightly"));
        String moved = moveBackupsTo("after-named");

        shop.edit(assertAdvisesRepository("after-named", old));

        assertRestoresWithoutAction(moved);
    }

    @Test
    @DisplayName("a snapshot of the logs by another tool does not replace the backup, and the orders come back")
    void snapshotOfAnotherTool() {
        shop.applyRepository("shared", "");
        List.of("logs-1", "logs-2", "logs-3", "orders")
                .forEach(index -> shop.elastic().index(index, 20));
        String run = shop.run(shop.applySchedule("nightly", "shared"));
        shop.elastic().send("PUT", "/_snapshot/shared/of-logs?wait_for_completion=true", """
                {"indices": "logs-*", "metadata": {"policy": "logs"}}""");
        // The operator would otherwise notice this snapshot only at its next check of the repository.
        shop.restoreFrom("shared");

        Announcement point = shop.pointAfter("of-logs");
        assertThat(point.snapshot()).isEqualTo(run);
        assertThat(point.outcome()).isEqualTo("Stops");
        shop.edit(adviceOf(point));
        assertRestoresWithoutAction(run);

        shop.loseAndApplyAgain();

        assertThat(shop.awaitRecovery()).contains(run);
        assertThat(shop.elastic().count("orders")).isEqualTo(20);
        assertThat(shop.elastic().count("logs-*")).isEqualTo(60);
    }

    @Test
    @DisplayName("the deletion of the old index after a reindex stops nothing")
    void reindex() {
        Schedule nightly = backUpTo("reindex");
        shop.elastic().index("products-1", 1000);
        shop.elastic().index("products-2", 999);
        shop.run(nightly);
        shop.delete("products-1");

        assertTakesNewest(shop.run(nightly));
    }

    @Test
    @DisplayName("an IndexLifecycle that deletes most documents stops nothing")
    void ownLifecycle() {
        Schedule nightly = backUpTo("monthly");
        DateTimeFormatter name = DateTimeFormatter.ofPattern("'app-'uuuu.MM", Locale.ROOT);
        YearMonth now = YearMonth.now(ZoneOffset.UTC);
        shop.elastic().index(name.format(now.minusMonths(2)), 300);
        shop.elastic().index(name.format(now), 70);
        shop.run(nightly);
        shop.apply("IndexLifecycle", "app", """
                clusterRef: {name: shop}
                indices: ["app-*"]
                age: {pattern: yyyy.MM}
                rules: {deleteAfter: 7d}
                requireSnapshot: {scheduleName: nightly}
                """);
        shop.awaitStatus(
                "indexlifecycles", "app", status -> status.path("deletions").asInt() == 1);

        assertTakesNewest(shop.run(nightly));
    }

    @Test
    @DisplayName("the deletion of the oldest backing index of a data stream stops nothing")
    void oldBackingIndex() {
        Schedule nightly = backUpTo("stream");
        shop.elastic().send("PUT", "/_index_template/traces", """
                {"index_patterns": ["traces"], "data_stream": {}}""");
        addTraces(30);
        String old = shop.elastic()
                .send("POST", "/traces/_rollover", "{}")
                .path("old_index")
                .asText();
        addTraces(10);
        shop.run(nightly);
        shop.delete(old);

        assertTakesNewest(shop.run(nightly));
    }

    @Test
    @DisplayName("newer orders in the runs of a second schedule are announced, and one edit ends the stop for good")
    void secondSchedule() {
        Schedule nightly = backUpTo("both");
        Schedule hourly = shop.applySchedule("hourly", "both", "orders");
        shop.elastic().index("catalog", 5000);
        shop.elastic().index("orders", 10);
        String whole = shop.run(nightly);
        shop.elastic().index("orders", 40);

        Announcement point = shop.pointAfter(shop.run(hourly));

        assertThat(point.outcome()).isEqualTo("Stops");
        assertThat(point.snapshot()).isEqualTo(whole);
        shop.edit(adviceOf(point));
        assertRestoresWithoutAction(whole);
        shop.pointAfter(shop.run(hourly));
        assertRestoresWithoutAction(whole);
    }

    @Test
    @DisplayName("a manual Snapshot that has the excluded logs stops nothing")
    void manualSnapshotBesideExclusion() {
        shop.applyRepository("excluding", "");
        shop.restoreFrom("excluding");
        Schedule nightly = shop.applySchedule("nightly", "excluding", "*", "-logs-*");
        shop.elastic().index("logs-1", 5000);
        shop.elastic().index("orders", 10);
        shop.takeSnapshot("before-the-release", "excluding");

        Announcement point = assertTakesNewest(shop.run(nightly));

        assertThat(point.point().at("/excluded/names").toString()).isEqualTo("[\"logs-1\"]");
    }

    @Test
    @DisplayName(
            "a cluster that has started empty stops a recovery at any size, until since or a whole Restore ends that")
    void emptySuccessor() {
        shop.applyRepository("inherited", "");
        Schedule nightly = shop.applySchedule("nightly", "inherited");
        shop.elastic().index("orders", 500);
        String ofLost = shop.run(nightly);
        String lost = shop.cluster().uuid();
        shop.loseAndApplyAgain();
        shop.cluster().awaitStalledMessage("\"succeeds\":\"" + lost, Cluster.FORMATION);
        shop.applyRepository("inherited", "succeeds: \"" + lost + "\"");
        shop.cluster().await("Ready", "True", Cluster.FORMATION);
        shop.restoreFrom("inherited");
        shop.elastic().index("visits", 600);
        String ofSuccessor = shop.run(nightly);

        Announcement point = shop.pointAfter(ofSuccessor);

        assertThat(point.outcome()).isEqualTo("Stops");
        assertThat(point.point().path("kept").toString()).contains(ofLost, ofSuccessor);
        assertThat(adviceOf(point).field()).isEqualTo("since");
        shop.edit(adviceOf(point));
        assertRestoresWithoutAction(ofSuccessor);

        shop.removeRestoreFrom();
        shop.restoreFrom("inherited");
        shop.await("a stop", Announcement::stops);
        shop.restore("whole", """
                repositoryRef: {name: inherited}
                snapshot: %s
                indices: ["*", ".*"]
                """.formatted(ofLost));
        assertThat(shop.elastic().count("orders")).isEqualTo(500);
        assertTakesNewest(shop.run(nightly));
    }

    private static Schedule backUpTo(String repository) {
        shop.applyRepository(repository, "");
        shop.restoreFrom(repository);
        return shop.applySchedule("nightly", repository);
    }

    /** Saves ten orders, and returns the name of the run. */
    private static String runOnce(String repository) {
        Schedule nightly = backUpTo(repository);
        shop.elastic().index("orders", 10);
        String run = shop.run(nightly);
        assertTakesNewest(run);
        return run;
    }

    /** Returns the name of the first run there, which has more data. */
    private static String moveBackupsTo(String repository) {
        shop.applyRepository(repository, "");
        Schedule nightly = shop.applySchedule("nightly", repository);
        shop.elastic().index("orders", 500);
        shop.elastic().index("invoices", 70);
        return shop.run(nightly);
    }

    private static void addTraces(int documents) {
        shop.elastic().send("POST", "/traces/_bulk?refresh=true", """
                {"create": {}}
                {"@timestamp": "2026-01-01"}
                """.repeat(documents));
    }

    private static Edit assertAdvisesRepository(String repository, String oldRun) {
        Announcement point = shop.await("a stop", Announcement::stops);
        assertThat(point.snapshot()).isEqualTo(oldRun);
        assertThat(point.losses()).contains("invoices");
        assertThat(adviceOf(point)).isEqualTo(new Edit(Edit.REPOSITORY, repository));
        return adviceOf(point);
    }

    private static Edit adviceOf(Announcement point) {
        return point.advice().orElseThrow(() -> new AssertionError("the action has no edit: " + point));
    }

    private static Announcement assertTakesNewest(String run) {
        Announcement point = shop.pointAfter(run);
        assertThat(point.restores(run)).as("%s", point).isTrue();
        assertThat(point.action()).isEmpty();
        return point;
    }

    private static void assertRestoresWithoutAction(String run) {
        assertThat(shop.await(run, point -> point.restores(run)).action()).isEmpty();
    }
}
