package dev.shardwright.e2e.harness;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Map;

/** A cluster that is not ours: one node of OpenSearch with repository-s3, over plain HTTP, without users. */
public final class OpenSearch {

    private final TestNamespace namespace;

    private OpenSearch(TestNamespace namespace) {
        this.namespace = namespace;
    }

    /** Puts one into the namespace, whose client "default" goes to that server with its present keys; waits for it. */
    public static OpenSearch deploy(TestNamespace namespace, S3Server s3) {
        OpenSearch cluster = new OpenSearch(namespace);
        String image = TestImage.OPENSEARCH.onNodes();
        namespace.apply(Template.fill(
                "parts/opensearch.yaml",
                Map.of(
                        "IMAGE", image,
                        "ENDPOINT", s3.endpoint(),
                        "ACCESS_KEY", s3.keys().access(),
                        "SECRET_KEY", s3.keys().secret())));
        Waiting.until(
                "OpenSearch", Cluster.FORMATION, () -> cluster.pods().size() + " pods", () -> cluster.pods().stream()
                        .anyMatch(Readiness::isPodReady));
        return cluster;
    }

    /** Where pods of any namespace reach it. */
    public String url() {
        return "http://opensearch." + namespace.name() + ".svc:9200";
    }

    /** The door to its API. */
    public Elastic api() {
        return Elastic.of(this::pods, () -> PodHttp.plain(namespace));
    }

    private List<Pod> pods() {
        return namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .withLabel("app", "opensearch")
                .list()
                .getItems();
    }
}
