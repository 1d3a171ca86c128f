package dev.shardwright.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.KeptIndex;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.server.backup.RequestedRuns;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Indices that are old enough for a rule, but that must stay as they are. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Indices that are kept")
class KeptIndicesTest {
    @Test
    @DisplayName("index that is in no snapshot, or has more documents than its snapshot: it is kept, and the status"
            + " explains why")
    void withoutCompleteSnapshot(Site site) {
        OldIndices old = OldIndices.withRepository(site);
        String grown = old.create(400, 1, 10);
        old.takeOneSnapshot();
        old.api().index(grown, 11);
        String missing = old.create(401, 1, 10);
        old.manage();

        site.await(IndexLifecycle.class, "old", "Ready", "False", "DeletionBlocked");
        old.await("both are kept", status -> status.kept().size() == 2);
        assertThat(old.status().kept())
                .extracting(KeptIndex::index, KeptIndex::reason)
                .containsExactlyInAnyOrder(tuple(grown, "AwaitsSnapshot"), tuple(missing, "NotInSnapshot"));
        assertThat(old.status().kept().toString()).contains("it has 11 documents, and Snapshot often-");
        assertThat(old.api().count(grown)).isEqualTo(11);

        new RequestedRuns(site, "often").run("backups");
        old.await("deleted after the next snapshot", status -> status.deletions() == 2);
    }

    @Test
    @DisplayName("aliases can still be searched, and an index that fails their searches is reported")
    void aliases(Site site) {
        OldIndices old = OldIndices.withRepository(site);
        String plain = old.create(60, 1, 10);
        String searched = old.create(61, 1, 10);
        String closed = old.create(62, 1, 10);
        String last = old.create(500, 1, 10);
        for (String index : List.of(searched, closed, last)) {
            old.api().send("PUT", "/" + index + "/_alias/of-" + index, "{\"is_write_index\": false}");
        }
        old.api().send("POST", "/" + closed + "/_close", null);
        site.apply("IndexLifecycle", "old", """
                clusterRef: {name: es}
                indices: ["app-*"]
                rules: {closeAfter: 30d, deleteAfter: 1y}
                allowDeletionWithoutSnapshot: true
                """);

        old.await(
                "all rules applied",
                status -> status.current() == null && old.state(plain).equals("close"));
        assertThat(old.status().kept())
                .extracting(index -> index.reason() + " " + index.index())
                .containsExactly("Closed " + closed, "LastOfAlias " + last, "KeptOpen " + searched);
        assertThat(old.api().count("of-" + searched)).isEqualTo(10);
        assertThat(old.api().count("of-" + last)).isEqualTo(10);
    }
}
