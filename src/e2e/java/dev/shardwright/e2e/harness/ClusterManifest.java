package dev.shardwright.e2e.harness;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.e2e.harness.observe.NodeMemory;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;

/** An ElasticCluster as a YAML document. It does not use the model classes, so tests can also make it invalid. */
public final class ClusterManifest {
    /** The class Serialization would parse a text that begins with a bracket as JSON. */
    private static final YAMLMapper YAML = new YAMLMapper();

    private final ObjectNode root;

    private ClusterManifest(ObjectNode root) {
        this.root = root;
    }

    /** Loads a file from src/e2e/resources/clusters. Its nodes stop without a delay, which saves time. */
    public static ClusterManifest load(String name) {
        return parse(Template.fill(
                        "clusters/" + name + ".yaml",
                        Map.of("VERSION", AVAILABLE.newest(), "MEMORY", NodeMemory.LIMIT)))
                .withStopDelay(Duration.ZERO);
    }

    /** Reads a file that contains one ElasticCluster, and gives it the newest available version. */
    public static ClusterManifest read(Path file) {
        try {
            return parse(NodeMemory.fit(AVAILABLE.withNewest(Files.readString(file))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The name and the spec that a cluster has now. */
    public static ClusterManifest of(Cluster cluster) {
        String path = "/apis/shardwright.dev/v1alpha1/namespaces/%s/elasticclusters/%s"
                .formatted(cluster.namespace().name(), cluster.name());
        ObjectNode root = (ObjectNode) node(cluster.namespace().client().raw(path));
        root.retain("apiVersion", "kind", "spec").putObject("metadata").put("name", cluster.name());
        return new ClusterManifest(root);
    }

    private static ClusterManifest parse(String yaml) {
        return new ClusterManifest((ObjectNode) node(yaml));
    }

    /** Returns a changed copy. */
    public ClusterManifest with(Consumer<ClusterManifest> change) {
        ClusterManifest copy = new ClusterManifest(root.deepCopy());
        change.accept(copy);
        return copy;
    }

    /** Returns a copy with another name. */
    public ClusterManifest named(String name) {
        return with(m -> m.metadata().put("name", name));
    }

    /** Returns a copy with another version of Elasticsearch. */
    public ClusterManifest withVersion(String version) {
        return with(m -> m.spec().put("version", version));
    }

    /** Returns a copy in which a stopping node goes on serving for this time. */
    public ClusterManifest withStopDelay(Duration delay) {
        return put("/update/stopDelaySeconds", String.valueOf(delay.toSeconds()));
    }

    /** Returns a copy whose nodes restart without a trial, so that a mistake reaches them. */
    public ClusterManifest withoutTrial() {
        return put("/update/trial", "Never");
    }

    /**
     * Returns a copy whose nodes create no indices by themselves, like those of the test image. The official image writes
     * two data streams at any time, and 7.17 downloads the geoip databases without a pipeline that needs them.
     */
    public ClusterManifest withoutOwnIndices() {
        if (!ElasticsearchImage.hasRealModules()) {
            return this;
        }
        ClusterManifest quiet = put("/config/cluster.deprecation_indexing.enabled", "false")
                .put("/config/indices.lifecycle.history_index_enabled", "false");
        return spec().path("version").asText().startsWith("7.")
                ? quiet.put("/config/ingest.geoip.downloader.enabled", "false")
                : quiet;
    }

    public String name() {
        return root.path("metadata").path("name").asText();
    }

    public ObjectNode metadata() {
        return root.withObject("/metadata");
    }

    public ObjectNode spec() {
        return root.withObject("/spec");
    }

    public ArrayNode pools() {
        return (ArrayNode) spec().path("nodePools");
    }

    public ObjectNode pool(String name) {
        return (ObjectNode) StreamSupport.stream(pools().spliterator(), false)
                .filter(p -> name.equals(p.path("name").asText()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a copy with this YAML at a path in the spec, such as /kernel. */
    public ClusterManifest put(String pointer, String yaml) {
        return with(m -> {
            int cut = pointer.lastIndexOf('/');
            ObjectNode parent = cut == 0 ? m.spec() : m.spec().withObject(pointer.substring(0, cut));
            parent.set(pointer.substring(cut + 1), node(yaml));
        });
    }

    /** Returns a copy with this YAML in a field of a pool. */
    public ClusterManifest putInPool(String pool, String field, String yaml) {
        return with(m -> m.pool(pool).set(field, node(yaml)));
    }

    /** Returns a copy in which the pods of a pool run on this host. */
    public ClusterManifest onHost(String pool, String host) {
        return putInPool(pool, "podTemplate", "{spec: {nodeSelector: {kubernetes.io/hostname: %s}}}".formatted(host));
    }

    private static JsonNode node(String yaml) {
        try {
            return YAML.readTree(yaml);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(yaml, e);
        }
    }

    public String yaml() {
        return Serialization.asYaml(root);
    }
}
