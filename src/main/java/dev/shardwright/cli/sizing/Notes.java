package dev.shardwright.cli.sizing;

import dev.shardwright.cli.sizing.calculation.ClusterSize;
import dev.shardwright.cli.sizing.calculation.IndexLayout;
import dev.shardwright.cli.sizing.calculation.NodeMemory;
import java.util.ArrayList;
import java.util.List;

/** Where any plan does not keep a rule, and what to do. */
final class Notes {
    private Notes() {}

    static List<String> of(ClusterSize size) {
        List<String> notes = new ArrayList<>();
        IndexLayout indices = size.indices();
        if (indices.replicas() == 0) {
            notes.add("Without replicas, the loss of one node loses data. Use --replicas 1, or keep snapshots.");
        }
        NodeMemory memory = size.nodeMemory();
        if (memory.heap().compareTo(NodeMemory.LARGEST_HEAP) > 0) {
            notes.add("With a heap above " + NodeMemory.LARGEST_HEAP
                    + ", Java needs larger pointers, so that the heap has room for fewer objects. Use --heap 31GB.");
        }
        return notes;
    }
}
