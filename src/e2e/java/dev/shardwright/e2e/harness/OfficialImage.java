package dev.shardwright.e2e.harness;

import org.junit.jupiter.api.Assumptions;

/** For tests of modules that the images of dev/images do not have. */
public final class OfficialImage {
    private OfficialImage() {}

    /** Skips the test before it starts a cluster, unless the nodes pull the official image. */
    public static void requireFor(String module) {
        Assumptions.assumeTrue(NodeMemory.OFFICIAL, "needs " + module + ", which only the official image has");
    }
}
