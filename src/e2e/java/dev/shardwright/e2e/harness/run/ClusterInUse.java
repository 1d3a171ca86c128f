package dev.shardwright.e2e.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import dev.shardwright.server.IndicesInUse;
import java.time.Duration;

/** Gives a cluster on pods the {@link IndicesInUse}, and checks that a change has kept them. */
public final class ClusterInUse extends IndicesInUse {
    /** Only its downloader can create the index of the geoip databases, unless the test plugin does. */
    public static final boolean HAS_GEOIP = ElasticsearchImage.IN_USE != ElasticsearchImage.MODULES;

    private static final Duration SOON = Duration.ofMinutes(3);

    private final Elastic api;

    private ClusterInUse(Elastic api) {
        super(api, (what, done) -> Waiting.until(what, SOON, () -> "", done::getAsBoolean));
        this.api = api;
    }

    /** Shrunk, hidden, closed, blocked and system indices, and data streams. A second call changes nothing. */
    public static ClusterInUse fill(Cluster cluster) {
        ClusterInUse used = new ClusterInUse(cluster.elastic());
        if (!used.indices().has(CLOSED)) {
            used.downloadDatabases();
            used.createAll(!ElasticsearchImage.hasRealModules());
        }
        return used;
    }

    /** Creates only data streams, as a cluster for logs has them. */
    public static void fillWithStreams(Cluster cluster) {
        ClusterInUse used = new ClusterInUse(cluster.elastic());
        used.streams();
        used.awaitCopies();
    }

    /** Asserts that all indices are there with their documents, aliases and states. */
    public void verify() {
        api.close(); // the change may have replaced the authority or the password
        JsonNode indices = indices();
        assertThat(indices.fieldNames()).toIterable().contains(".security-7", SHRUNK, LOCKED);
        assertThat(indices.has(".geoip_databases")).as("the geoip databases").isEqualTo(HAS_GEOIP);
        assertThat(api.count(STREAM)).as("documents of the data stream").isEqualTo(2 * DOCUMENTS);
        assertThat(api.count("past")).as("documents of the hidden index").isEqualTo(DOCUMENTS);
        // The official image adds documents of its own to these.
        OWN_STREAMS.forEach(name -> assertThat(api.count(name)).as(name).isGreaterThanOrEqualTo(DOCUMENTS));
        assertThat(api.get("/_security/role/shop").has("shop")).as("the role").isTrue();
        assertThat(indices.path(CLOSED).path("state").asText()).isEqualTo("close");
        api.send("POST", "/" + CLOSED + "/_open", null);
        awaitCopies();
        assertThat(api.count("archive")).as("documents of the closed index").isEqualTo(DOCUMENTS);
        api.send("POST", "/" + CLOSED + "/_close", null);
        awaitCopies();
    }

    private JsonNode indices() {
        return api.get("/_cluster/state/metadata?filter_path=metadata.indices.*.state")
                .at("/metadata/indices");
    }

    private void downloadDatabases() {
        if (ElasticsearchImage.isOfficial()) {
            // The official image downloads its databases into this index.
            api.send("PUT", "/_ingest/pipeline/places", "{\"processors\": [{\"geoip\": {\"field\": \"ip\"}}]}");
            Waiting.until("the geoip databases", SOON, () -> "the nodes must reach geoip.elastic.co", () -> indices()
                    .has(".geoip_databases"));
        }
    }
}
