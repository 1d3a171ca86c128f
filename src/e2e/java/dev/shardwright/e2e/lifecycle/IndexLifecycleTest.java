package dev.shardwright.e2e.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.OpenSearch;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.server.lifecycle.OldIndices;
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
        rulesAreApplied(old, "fs: {location: " + SharedFolder.PATH + "/aging}");
    }

    @Test
    @Tag("full")
    @DisplayName(
            "index lifecycle on OpenSearch, which the operator does not run: merged and read-only, closed, deleted")
    void external(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("aging-os");
        OpenSearch cluster =
                OpenSearch.deploy(namespace, S3Server.deploy(namespace).bucket("backups"));
        OldIndices old = new OldIndices(
                new Resources(namespace),
                cluster.api(),
                "external: {url: \"%s\", flavor: OpenSearch}".formatted(cluster.url()));
        rulesAreApplied(old, "s3: {bucket: backups, basePath: aging}\nsettings: {shard_path_type: fixed}");
    }

    private static void rulesAreApplied(OldIndices old, String location) {
        String young = old.create(0, 2, 10);
        String merged = old.create(3, SEGMENTS, DOCUMENTS);
        String closed = old.create(60, 2, 10);
        String deleted = old.create(500, 2, 10);
        assertThat(old.segments(merged)).isGreaterThan(5);
        old.addRepository(location);
        old.takeOneSnapshot();
        old.manage();

        old.await("the old index deleted", status -> status.deletions() == 1);
        old.await(
                "all rules applied",
                status -> status.current() == null && old.state(closed).equals("close") && old.segments(merged) == 1);
        assertThat(old.state(deleted)).isEmpty();
        assertThat(old.status().deleted())
                .singleElement()
                .satisfies(index -> assertThat(index.index()).isEqualTo(deleted))
                .satisfies(index -> assertThat(index.readBack()).isTrue())
                .extracting(DeletedIndex::documents)
                .isEqualTo(20L);
        assertThat(old.api().refusal("PUT", "/" + merged + "/_doc/new", "{}")).contains("cluster_block_exception");
        assertThat(old.api().count(merged)).isEqualTo((long) SEGMENTS * DOCUMENTS);
        old.api().index(young, 1);
    }
}
