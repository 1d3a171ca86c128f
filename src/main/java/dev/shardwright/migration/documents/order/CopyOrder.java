package dev.shardwright.migration.documents.order;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;

/**
 * The work that the operator asks of the Job. The pods wait for the next order, so that no pod must start while writes are
 * blocked.
 *
 * @param number rises with each order. A pod leaves its work when it sees a higher number
 * @param maxBytesPerSec how fast all pods together may read the source; null for no limit
 * @param indices all indices of this order. They exist on the target
 * @param protocol the {@link JobContract#PROTOCOL} of the operator that gave it
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record CopyOrder(
        int number,
        Task task,
        Long maxBytesPerSec,
        List<IndexCopy> indices,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int protocol) {
    /** The ID of its document in the control index. */
    public static final String ID = "order";

    public CopyOrder {
        indices = List.copyOf(indices);
    }

    public CopyOrder(int number, Task task, Long maxBytesPerSec, List<IndexCopy> indices) {
        this(number, task, maxBytesPerSec, indices, JobContract.PROTOCOL);
    }

    /** Whether pods of another protocol may have done it, so that its result does not count. */
    public boolean hasOtherProtocol() {
        return protocol != JobContract.PROTOCOL;
    }

    /**
     * Each task copies what has changed, deletes on the target what the source has deleted, and compares the ID, routing,
     * version and content of each document of the target that no earlier order has compared.
     */
    public enum Task {
        /** The source accepts writes. The next order judges the documents that differ. */
        Copy,
        /** Also judges those that differ, and checks that none is missing. The source accepts writes. */
        Compare,
        /**
         * The source accepts no writes, so afterwards both clusters have exactly the same documents.
         */
        Finish
    }

    /**
     * One index of the source and its copy. Progress belongs to a pair of UUIDs, so an index that was created again on
     * either side starts anew.
     *
     * @param tracksChanges whether the source finds changed documents by their sequence numbers
     * @param keepsMappings whether the copy has its own mappings and settings, and gets at most the dynamic fields of
     *     the source
     * @param revision that of the source's mappings and settings for which the copy is prepared. If the source has
     *     another one, a pod makes a {@link LayoutRequest}. Null if it is not known, or if the operator never changes the
     *     mappings of the copy
     * @param histories those to which the progress belongs
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record IndexCopy(
            String source,
            String sourceUuid,
            int shards,
            boolean tracksChanges,
            String target,
            String targetUuid,
            boolean keepsMappings,
            String revision,
            Histories histories) {
        public IndexCopy {
            histories = Objects.requireNonNullElse(histories, Histories.UNKNOWN);
        }
    }
}
