package dev.shardwright.migration.documents.worker;

import dev.shardwright.migration.documents.worker.client.DocumentWrite;
import dev.shardwright.migration.documents.worker.client.WriteResult;
import java.util.regex.Pattern;

/** Decides whether a write that the target keeps rejecting says something about its document, or only about the target. */
final class RejectionRule {
    /**
     * How often a write is tried alone before it is given up. These tries take three seconds, in which other requests
     * of the pod end and free their memory.
     */
    private static final int TRIES = 5;

    /**
     * The size in bytes from which a document can be too large for the heap of a node. A node accepts writes with a
     * tenth of its heap, and counts a document up to five times, so less fits each node.
     */
    private static final int LARGE = 1 << 20;

    private static final Pattern OF_MEMORY =
            Pattern.compile("_bytes=|circuit_breaking_exception|Data too large|exceeds the maximum allowed limit");

    private RejectionRule() {}

    /**
     * Whether the pod stops sending these bytes, names the document, and reads it from the source again.
     *
     * @param tries how often in a row the write was rejected as the only one of its request
     */
    static boolean givesUp(DocumentWrite write, WriteResult result, int tries) {
        return tries >= TRIES && (result.effect() == WriteResult.Effect.FAILED || lacksMemory(write, result));
    }

    /** The heap in GiB that a node can need for this write, with a fifth more for the other requests. */
    static long gibibytesOfHeap(DocumentWrite write) {
        return Math.ceilDiv(60L * write.bytes(), 1L << 30);
    }

    private static boolean lacksMemory(DocumentWrite write, WriteResult result) {
        return write.bytes() >= LARGE && OF_MEMORY.matcher(result.error()).find();
    }
}
