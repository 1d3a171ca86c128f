package dev.shardwright.server.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.times.SuiteShare;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After copyFrom, versions and vectors give the answers of the old index. */
@ServerTest
class CopiedDocumentsTest {
    private static final String VECTORS = """
            {"v": {"type": "dense_vector", "dims": 3},
             "l2": {"type": "dense_vector", "dims": 3, "similarity": "l2_norm"},
             "inner": {"type": "dense_vector", "dims": 3, "similarity": "max_inner_product"},
             "unit": {"type": "dense_vector", "dims": 2, "similarity": "dot_product"},
             "bytes": {"type": "dense_vector", "dims": 2, "element_type": "byte"},
             "bits": {"type": "dense_vector", "dims": 16, "element_type": "bit"},
             "sparse": {"type": "sparse_vector"},
             "a": {"properties": {"v": {"type": "dense_vector", "dims": 3}}},
             "parts": {"type": "nested", "properties": {"v": {"type": "dense_vector", "dims": 3}}}%s}""";
    private static final String HALF =
            ", \"half\": {\"type\": \"dense_vector\", \"dims\": 3, \"element_type\": \"bfloat16\"}";
    private static final String DOCUMENT = """
            {"v": %1$s, "l2": %1$s, "inner": %1$s, "unit": [0.6, 0.8], "bytes": "7f80", "bits": [1, -1], \
            "sparse": {"x.y": 0.3, "z": 7}, "a.v": %1$s, "parts": [{}, {"v": %1$s}]%2$s}""";

    private static void copy(Site site, String name, String definition) {
        site.apply("ClusterContent", name, """
                clusterRef: {name: es}
                indices: {%1$s-2: {copyFrom: %1$s-1, aliases: {%1$s: {}}, %2$s}}""".formatted(name, definition));
        site.await(ClusterContent.class, name, "Ready", "True", "Applied");
        assertThat(site.elastic().get("/_alias/" + name).fieldNames())
                .toIterable()
                .containsExactly(name + "-2");
    }

    private static void create(Site site, String name, String settings, String fields) {
        site.elastic().send("PUT", "/" + name + "-1", """
                {"aliases": {"%s": {}}, "settings": {%s}, "mappings": {"properties": %s}}""".formatted(name, settings, fields));
    }

    private static int write(ServerClient elastic, String index, String id, long version, String type) {
        String path = "/%s/_doc/%s?version=%d&version_type=%s".formatted(index, id, version, type);
        return elastic.exchange("PUT", path, "{\"n\": \"" + type + "\"}").status();
    }

    @Test
    void eachWriteWithAVersionGetsTheAnswerOfTheOldIndex(Site site) {
        ServerClient elastic = site.elastic();
        String name = site.name("feed");
        String old = name + "-1";
        String fields = "{\"n\": {\"type\": \"keyword\"}}";
        create(site, name, "\"gc_deletes\": \"-1\"", fields);
        write(elastic, old, "zero", 0, "external");
        List.of("kept", "same", "lower", "deleted").forEach(id -> write(elastic, old, id, 1000, "external"));
        AtomicBoolean isChanged = new AtomicBoolean();
        site.beforeEachRequest(request -> {
            if (!isChanged.get()
                    && elastic.exchange("GET", "/" + name + "-2/_doc/deleted", null)
                                    .status()
                            == 200) {
                isChanged.set(true);
                assertThat(write(elastic, old, "same", 1000, "external_gte")).isEqualTo(200);
                elastic.send("DELETE", "/" + old + "/_doc/deleted", null);
                elastic.send("DELETE", "/" + old + "/_doc/lower", null);
                assertThat(write(elastic, old, "lower", 5, "external")).isEqualTo(201);
            }
        });

        copy(site, name, "settings: {number_of_shards: 2, gc_deletes: 1h}, mappings: {properties: " + fields + "}");

        assertThat(isChanged).isTrue();
        assertThat(elastic.get("/" + name + "/_source/same").path("n").asText()).isEqualTo("external_gte");
        assertThat(write(elastic, name, "kept", 900, "external")).isEqualTo(409);
        assertThat(write(elastic, name, "kept", 1000, "external")).isEqualTo(409);
        assertThat(write(elastic, name, "same", 1000, "external_gte")).isEqualTo(200);
        assertThat(write(elastic, name, "zero", 0, "external")).isEqualTo(409);
        assertThat(write(elastic, name, "zero", 1, "external")).isEqualTo(200);
        assertThat(write(elastic, name, "lower", 5, "external")).isEqualTo(409);
        assertThat(write(elastic, name, "lower", 6, "external")).isEqualTo(200);
        assertThat(write(elastic, name, "deleted", 0, "external")).isEqualTo(201);
        assertThat(setting(elastic, name, "index.gc_deletes").asText()).isEqualTo("1h");
    }

    @Test
    void vectorsThatTheServerBuildsAgainAreCopiedAndStoredOnce(Site site) {
        String name = site.name("notes");
        String fields = fillWithVectors(site, name, "");
        boolean wereReturned = site.elastic().get("/" + name + "/_source/0").has("v");

        copy(site, name, "settings: {number_of_shards: 2}, mappings: {properties: " + fields + "}");

        assertThat(site.elastic().count(name)).isEqualTo(200);
        assertThat(site.elastic().get("/" + name + "/_source/0").has("v")).isEqualTo(wereReturned);
        assertThat(setting(site.elastic(), name, "index.mapping.exclude_source_vectors")
                        .isMissingNode())
                .isTrue();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void numbersThatBecomeAVectorAreStillReturnedAsTheyWereSent(Site site) {
        String name = site.name("floats");
        create(site, name, "", "{\"v\": {\"type\": \"float\"}}");
        site.elastic().index(name, 1, i -> "{\"v\":[0.123456789012,1,1]}");

        copy(site, name, "mappings: {properties: {v: {type: dense_vector, dims: 3}}}");

        assertThat(site.elastic().get("/" + name + "/_source/0")).hasToString("{\"v\":[0.123456789012,1,1]}");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void exactVectorsCanBeGivenUp(Site site) {
        Assumptions.assumeTrue(isAtLeast(site, 9, 2), "earlier versions always store vectors as they were sent");
        String name = site.name("exact");
        String fields = fillWithVectors(site, name, "\"mapping.exclude_source_vectors\": false");

        copy(site, name, "settings: {mapping.exclude_source_vectors: true}, mappings: {properties: " + fields + "}");

        assertThat(site.elastic().get("/" + name + "/_source/0").has("v")).isFalse();
    }

    /** Creates the old index with each kind of vector that the server has, and returns its fields. */
    private static String fillWithVectors(Site site, String name, String settings) {
        boolean hasHalf = isAtLeast(site, 9, 3);
        String fields = VECTORS.formatted(hasHalf ? HALF : "").replace("\n", "");
        create(site, name, settings, fields);
        Random random = new Random(1);
        site.elastic().index(name, 200, i -> {
            String vector = i == 0
                    ? "[1, 1, 1]"
                    : Arrays.toString(random.doubles(3, -9, 9).toArray());
            return DOCUMENT.formatted(vector, hasHalf ? ", \"half\": " + vector : "");
        });
        return fields;
    }

    private static boolean isAtLeast(Site site, int major, int minor) {
        return ElasticVersion.parse(site.version()).orElseThrow().atLeast(major, minor);
    }

    private static JsonNode setting(ServerClient elastic, String name, String key) {
        return elastic.get("/" + name + "/_settings?flat_settings=true")
                .path(name + "-2")
                .path("settings")
                .path(key);
    }
}
