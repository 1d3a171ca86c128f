package dev.shardwright.apiserver.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The picture of a cluster's snapshots and drills. */
@Tag(SuiteShare.FULL)
class BackupHistoryTest extends InBrowser {
    @Test
    void threeSnapshotsHaveTheirCountsAndCanBeClicked() throws IOException {
        openCluster("restoring");
        assertThat(each(".chart .count", "e.textContent")).containsExactly("1.8K", "2K", "1");
        assertThat(text(".run"))
                .contains("after-the-release", "1 document", "Far fewer documents than before-the-release");
        assertThat(text(".loss")).containsPattern("Data shrank\\s+before-the-release");

        clickAt(
                "const {x, y} = document.querySelectorAll('.chart .dot')[1].getBoundingClientRect(); return {x, y: y + 20}");
        assertThat(text(".run")).contains("before-the-release", "08:50", "2,001 documents");
        assertNoErrorsOrExternalRequests();
    }

    @Test
    void thePictureShowsWhichSnapshotsHaveDocumentsOfAnIndex() throws IOException {
        openCluster("restoring");
        enterIndex("orders");
        assertThat(each(".chart .count", "e.textContent")).containsExactly("1.5K", "1.5K", "0");
        assertThat(text(".run .badge.warn")).isEqualTo("No documents of orders");
        click("[data-move=earlier]");
        assertThat(text(".which")).contains("before-the-release", "Completed", "1,500 documents");
        browser.evaluate("document.getElementById('history').scrollIntoView()");
        pictures("one-index");

        // logs is a data stream. The index closed was not counted in the first snapshot, which is no count of zero.
        Map.of(
                        "logs", List.of("300", "501", "1"),
                        "orders, log*", List.of("1.8K", "2K", "1"),
                        "* -orders -closed", List.of("300", "501", "1"),
                        "closed", List.<String>of(),
                        "order", List.<String>of())
                .forEach((names, expected) -> {
                    enterIndex(names);
                    assertThat(each(".chart .count", "e.textContent")).as(names).isEqualTo(expected);
                });
        assertNoErrorsOrExternalRequests();

        go("elasticclusters/on-call/stuck", "by-hand");
        assertThat(each("#index", "e.value")).containsExactly("");
    }

    @Test
    void aSnapshotTakenByHandIsABackup() throws IOException {
        openCluster("stuck");
        assertThat(browser.text()).doesNotContain("never");
        assertThat(text("#history")).contains("1 snapshot", "by-hand", "09:40");
    }

    @Test
    void onlyTheRunsOfThisClusterCount() throws IOException {
        browser.open(console("search", "-n", "shop"));
        browser.await("Conditions");
        // The Restore orders-of-monday is no drill.
        assertThat(text("figcaption")).contains("3 snapshots, 1 failed · 1 drill");

        go("elasticclusters/shop/recommendations", "No SnapshotSchedule stores snapshots of this cluster");
        assertThat(text("#history")).isEmpty();
    }

    @Test
    void aScheduleRemembersRunsWithoutAResource() throws IOException {
        openCluster("year");
        assertThat(text("figcaption")).contains("1 snapshot, 1 skipped · 1 drill");
        click("[data-move=earlierFailure]");
        assertThat(text(".run")).contains("Skipped", "Feb 20, 2026", "the run before it had not ended");
    }

    @Test
    void theKeyboardFindsEachFailureAmongThousands() throws IOException {
        openYear();
        browser.evaluate("document.querySelector('[role=slider]').focus()");
        browser.press("Home");
        assertThat(chosen()).contains("Apr 13, 2025");
        browser.press("PageDown");
        assertThat(chosen()).startsWith("Snapshot often-20250824-0500: Failed");
        assertThat(text(".run")).contains("the bucket did not answer").doesNotContain("kubectl");
        browser.press("ArrowRight");
        assertThat(chosen()).startsWith("Drill often-drill-20250824-0500: Count mismatch");

        browser.evaluate("document.querySelector('figcaption b').textContent = 'not read again'");
        refresh();
        browser.await("not read again", false);
        assertThat(chosen()).contains("Count mismatch");

        browser.press("End");
        assertThat(chosen()).contains("often-20260312-0900", "9,100,000 documents");
        browser.press("PageUp");
        assertThat(chosen()).contains("Skipped");
        assertNoErrorsOrExternalRequests();
    }

    @Test
    void oneSmallSnapshotAmongThousandsCanBeClicked() throws IOException {
        openYear();
        clickAt("""
                const line = document.querySelector('.chart .ends');
                const points = line.getAttribute('d').slice(1).split('L').map(point => new DOMPoint(...point.split(' ')));
                const {x, y} = points.reduce((a, b) => (b.y > a.y ? b : a)).matrixTransform(line.getScreenCTM());
                return {x: x + 2, y}""");
        assertThat(text(".run")).contains("910,000 documents");
    }

    @Test
    void onAPhoneNoMarkHidesAFailureAndTheBackupsComeBeforeTheTimeline() throws IOException {
        show(390, 844, "dark");
        openYear();
        assertThat(each(".chart use", "e.href.baseVal"))
                .filteredOn("#bad"::equals)
                .hasSize(3);
        assertThat(browser.evaluate("""
                ['use', 'text'].flatMap(tag => {
                    const boxes = [...document.querySelectorAll(`.chart ${tag}`)].map(e => e.getBoundingClientRect());
                    return boxes.filter(a => boxes.some(b => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom));
                }).length""").asInt(-1))
                .as("marks or labels that overlap")
                .isZero();
        assertThat(each("#history, .timeline", "e.getBoundingClientRect().top").stream()
                        .map(Double::valueOf))
                .hasSize(2)
                .isSorted();

        click("[data-range='24 h']");
        assertThat(text("figcaption")).contains("6 snapshots · 0 drills");
    }

    private void openYear() throws IOException {
        openCluster("year");
        browser.evaluate("addRuns(" + YEAR_OF_BACKUPS + ")");
        refresh();
        browser.await("2,000 snapshots, 4 failed, 1 skipped · 48 drills, 1 failed");
    }

    /** Clicks with the mouse at the x and y that this script returns. */
    private void clickAt(String script) {
        browser.evaluate("document.querySelector('.chart').scrollIntoView({block: 'center'})");
        JsonNode place = browser.evaluate("(() => {" + script + "})()");
        for (String type : List.of("mousePressed", "mouseReleased")) {
            browser.send(
                    "Input.dispatchMouseEvent",
                    Map.of("type", type, "button", "left", "clickCount", 1, "x", place.get("x"), "y", place.get("y")));
        }
    }

    /** What a screen reader says about the element with the focus. */
    private String chosen() {
        return browser.evaluate("document.activeElement.ariaValueText").asText();
    }
}
