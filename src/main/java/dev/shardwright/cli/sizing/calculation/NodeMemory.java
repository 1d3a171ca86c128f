package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;

/**
 * The memory of a data node.
 *
 * @param total the memory of the pod
 * @param heap the part for Java; the file system cache uses the rest
 */
public record NodeMemory(ByteSize total, ByteSize heap) {
    /** With a larger heap, Java needs larger pointers, so that the heap has room for fewer objects. */
    public static final ByteSize LARGEST_HEAP = ByteSize.GB.times(31);

    /** A pod requests one CPU for this much memory, which is the ratio of general-purpose hosts. */
    public static final int GB_PER_CPU = 4;

    private static final ByteSize SMALLEST_HEAP = ByteSize.GB.times(2);

    public NodeMemory {
        if (heap.times(2).compareTo(total) > 0) {
            throw new InvalidInputException("a heap of " + heap + " is more than half of " + total
                    + " of memory, so the node can be killed for lack of memory. It works with --node-memory "
                    + heap.times(2).asOption());
        }
    }

    /** The CPUs that a pod with this memory requests, in quarters. */
    public static double cpus(ByteSize memory) {
        return (double) memory.partsOf(ByteSize.GB) / GB_PER_CPU;
    }

    /** Half of the memory is heap. */
    public static NodeMemory of(ByteSize total) {
        return new NodeMemory(total, smaller(new ByteSize(total.bytes() / 2), LARGEST_HEAP));
    }

    /** The memory of a node that needs this heap, as far as a heap can grow. */
    static NodeMemory forHeap(ByteSize heap) {
        ByteSize possible = smaller(heap.compareTo(SMALLEST_HEAP) < 0 ? SMALLEST_HEAP : heap, LARGEST_HEAP);
        return new NodeMemory(possible.times(2), possible);
    }

    private static ByteSize smaller(ByteSize one, ByteSize other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
