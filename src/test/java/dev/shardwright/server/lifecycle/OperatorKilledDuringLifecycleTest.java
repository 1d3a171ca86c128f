package dev.shardwright.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator is killed at random moments while it processes many old indices. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Index lifecycle, operator killed")
class OperatorKilledDuringLifecycleTest {
    /** Each is read back first, so these deletions last through all kills. */
    private static final int DELETED = 8;

    @Test
    @DisplayName("index lifecycle, operator killed: nothing is done twice, and nothing is skipped")
    void eachIndexOnce(Site site) {
        OldIndices old = OldIndices.withRepository(site);
        List<String> gone = IntStream.range(0, DELETED)
                .mapToObj(i -> old.create(400 + i, 1, 1 + i))
                .toList();
        String closed = old.create(60, 1, 5);
        String merged = old.create(3, 8, 50);
        old.takeOneSnapshot();
        old.manage();

        // The merge is the last change, so a later kill would interrupt nothing.
        for (int kill = 0; kill < 8 && old.segments(merged) != 1; kill++) {
            int before = site.kills();
            int requests = ThreadLocalRandom.current().nextInt(1, 60);
            System.out.println("the operator is killed after " + requests + " requests");
            site.killOperatorAfter(requests);
            site.until("the kill", () -> site.kills() > before);
        }
        old.await("all deleted", status -> status.deletions() >= DELETED);
        old.await(
                "the others closed and merged",
                status -> old.state(closed).equals("close") && old.segments(merged) == 1);

        assertThat(old.status().deleted()).extracting(DeletedIndex::index).containsExactlyInAnyOrderElementsOf(gone);
        assertThat(site.events())
                .filteredOn(event -> "IndexDeleted".equals(event.reason()))
                .extracting(Site.Event::message)
                .hasSize(DELETED)
                .doesNotHaveDuplicates();
    }
}
