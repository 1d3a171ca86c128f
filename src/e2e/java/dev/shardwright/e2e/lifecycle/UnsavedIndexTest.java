package dev.shardwright.e2e.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.KeptIndex;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.SharedFolder;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Indices that are old enough to be deleted, but that no snapshot contains completely. */
@EndToEnd
@DisplayName("Index without a complete snapshot")
@Tag("full")
class UnsavedIndexTest {
    @Test
    @DisplayName("index that is in no snapshot, or has more documents than its snapshot: it is kept, and the status"
            + " explains why")
    void isKept(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("unsaved");
        ClusterManifest manifest = SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single"));
        Resources resources = new Resources(namespace);
        OldIndices old = new OldIndices(
                resources, namespace.apply(manifest).awaitGreen().elastic(), "clusterRef: {name: single}");
        String grown = old.create(400, 1, 10);
        old.takeSnapshots("fs: {location: " + SharedFolder.PATH + "/unsaved}");
        old.schedule("suspend: true");
        old.api().index(grown, 11);
        String missing = old.create(401, 1, 10);
        old.manage();

        resources.await(IndexLifecycle.class, "old", "Ready", "False", "DeletionBlocked", OldIndices.SOON);
        old.await("both are kept", OldIndices.SOON, status -> status.kept().size() == 2);
        assertThat(old.status().kept())
                .extracting(KeptIndex::index, KeptIndex::reason)
                .containsExactlyInAnyOrder(tuple(grown, "AwaitsSnapshot"), tuple(missing, "NotInSnapshot"));
        assertThat(old.status().kept().toString()).contains("it has 11 documents, and Snapshot often-");
        assertThat(old.api().count(grown)).isEqualTo(11);

        old.schedule("suspend: false");
        old.await("deleted after the next snapshot", Duration.ofMinutes(12), status -> status.deletions() == 2);
        namespace.close();
    }
}
