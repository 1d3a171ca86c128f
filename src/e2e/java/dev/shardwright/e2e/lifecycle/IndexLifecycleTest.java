package dev.shardwright.e2e.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.OpenSearch;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.S3Server;
import dev.shardwright.e2e.harness.SharedFolder;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Indices with past dates: one is merged, one is closed, and one is deleted. */
@EndToEnd
@Order(EndToEnd.SHORT + 18)
@DisplayName("Index lifecycle")
class IndexLifecycleTest {
    private static final int SEGMENTS = 30;
    private static final int DOCUMENTS = 500;

    @Test
    @DisplayName("index lifecycle on a managed cluster: merged and read-only, closed, deleted")
    void managed(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("aging");
        ClusterManifest manifest = SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single"));
        OldIndices old = new OldIndices(
                new Resources(namespace),
                namespace.apply(manifest).awaitGreen().elastic(),
                "clusterRef: {name: single}");
        rulesAreApplied(old, "fs: {location: " + SharedFolder.PATH + "/aging}", index -> {});
    }

    @Test
    @Tag("full")
    @DisplayName(
            "index lifecycle on OpenSearch, which the operator does not run: searches take at most 1.5 times as long after the merge")
    void external(TestNamespaces namespaces, Operator operator, Figures figures) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("aging-os");
        OpenSearch cluster =
                OpenSearch.deploy(namespace, S3Server.deploy(namespace).bucket("backups"));
        OldIndices old = new OldIndices(
                new Resources(namespace),
                cluster.api(),
                "external: {url: \"%s\", flavor: OpenSearch}".formatted(cluster.url()));
        List<Double> times = new ArrayList<>();
        rulesAreApplied(old, "s3: {bucket: backups, basePath: aging}\nsettings: {shard_path_type: fixed}", index -> {
            old.searchTime(index); // fills the caches
            times.add(old.searchTime(index));
        });
        figures.record("search-speedup-after-merge", times.getFirst() / times.getLast());
        assertThat(times.getLast())
                .as("with one segment instead of %s", SEGMENTS)
                .isLessThan(times.getFirst() * 1.5);
    }

    @Test
    @Tag("full")
    @DisplayName("aliases can still be searched, and an index that fails their searches is reported")
    void aliases(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("aliases");
        OldIndices old = new OldIndices(
                new Resources(namespace),
                namespace.apply(ClusterManifest.load("single")).awaitGreen().elastic(),
                "clusterRef: {name: single}");
        String plain = old.create(60, 1, 10);
        String searched = old.create(61, 1, 10);
        String closed = old.create(62, 1, 10);
        String last = old.create(500, 1, 10);
        for (String index : List.of(searched, closed, last)) {
            old.api().send("PUT", "/" + index + "/_alias/of-" + index, "{\"is_write_index\": false}");
        }
        old.api().send("POST", "/" + closed + "/_close", null);
        old.resources().apply("IndexLifecycle", "old", """
                clusterRef: {name: single}
                indices: ["app-*"]
                rules: {closeAfter: 30d, deleteAfter: 1y}
                allowDeletionWithoutSnapshot: true
                """);

        old.await(
                "all rules applied",
                OldIndices.SOON,
                status -> status.current() == null && old.state(plain).equals("close"));
        assertThat(old.status().kept())
                .extracting(index -> index.reason() + " " + index.index())
                .containsExactly("Closed " + closed, "LastOfAlias " + last, "KeptOpen " + searched);
        assertThat(old.api().count("of-" + searched)).isEqualTo(10);
        assertThat(old.api().count("of-" + last)).isEqualTo(10);
    }

    private static void rulesAreApplied(OldIndices old, String location, Consumer<String> beforeAndAfterMerge) {
        String young = old.create(0, 2, 10);
        String merged = old.create(3, SEGMENTS, DOCUMENTS);
        String closed = old.create(60, 2, 10);
        String deleted = old.create(500, 2, 10);
        assertThat(old.segments(merged)).isGreaterThan(5);
        beforeAndAfterMerge.accept(merged);
        old.takeSnapshots(location);
        old.schedule("suspend: true"); // during a snapshot, its indices cannot be deleted
        old.manage();

        old.await("the old index deleted", OldIndices.SOON, status -> status.deletions() == 1);
        old.await(
                "all rules applied",
                OldIndices.SOON,
                status -> status.current() == null && old.state(closed).equals("close") && old.segments(merged) == 1);
        assertThat(old.state(deleted)).isEmpty();
        assertThat(old.status().deleted())
                .singleElement()
                .satisfies(index -> assertThat(index.index()).isEqualTo(deleted))
                .extracting(DeletedIndex::documents)
                .isEqualTo(20L);
        assertThat(old.api().refusal("PUT", "/" + merged + "/_doc/new", "{}")).contains("cluster_block_exception");
        assertThat(old.api().count(merged)).isEqualTo((long) SEGMENTS * DOCUMENTS);
        old.api().index(young, 1);

        beforeAndAfterMerge.accept(merged);
    }
}
