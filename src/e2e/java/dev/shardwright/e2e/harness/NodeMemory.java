package dev.shardwright.e2e.harness;

/** The memory of nodes in tests. The images of dev/images need less than the official ones, which the samples are for. */
final class NodeMemory {
    /** dev/e2e sets it if the nodes pull their images from the registry. */
    static final boolean OFFICIAL = "official".equals(System.getenv("E2E_ELASTICSEARCH_IMAGE"));

    private static final String OF_SAMPLES = "1536Mi";

    /** The memory limit of a node. */
    static final String LIMIT = OFFICIAL ? OF_SAMPLES : "1Gi";

    private NodeMemory() {}

    /** Returns a sample with the memory that the image of this run needs. */
    static String fit(String sample) {
        return OFFICIAL
                ? sample
                : sample.replace("memory: " + OF_SAMPLES, "memory: " + LIMIT).replace("heap: 512Mi", "heap: 400Mi");
    }
}
