package dev.shardwright.e2e.harness.observe;

import dev.shardwright.e2e.harness.versions.ElasticsearchImage;

/** The memory of nodes in tests. The images of dev/images need less than those with Elastic's modules. */
public final class NodeMemory {
    private static final String OF_SAMPLES = "1536Mi";

    /** The memory limit of a node. */
    public static final String LIMIT = ElasticsearchImage.hasRealModules() ? OF_SAMPLES : "1Gi";

    /** The heap of a node that has this limit and does not set one. */
    public static final String DEFAULT_HEAP = ElasticsearchImage.hasRealModules() ? "768m" : "512m";

    /** The resources of a node that does little work. */
    public static final String SMALL = "{requests: {cpu: 50m, memory: %1$s}, limits: {memory: %1$s}}"
            .formatted(ElasticsearchImage.hasRealModules() ? OF_SAMPLES : "900Mi");

    private NodeMemory() {}

    /** Returns a sample with the memory that the image of this run needs. */
    public static String fit(String sample) {
        return ElasticsearchImage.hasRealModules()
                ? sample
                : sample.replace("memory: " + OF_SAMPLES, "memory: " + LIMIT).replace("heap: 512Mi", "heap: 400Mi");
    }
}
