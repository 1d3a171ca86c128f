package dev.shardwright.migration.documents.worker.client;

/**
 * What a bulk request has done with one document.
 *
 * @param error the words of the server; empty if it is written
 */
public record WriteResult(Effect effect, String error) {
    public static final WriteResult WRITTEN = new WriteResult(Effect.WRITTEN, "");

    public enum Effect {
        WRITTEN,
        /** The condition of the write does not hold. */
        CONFLICT,
        /** The cause is not the document, but for example a full queue, a block or a missing shard. */
        LATER,
        /** The server has an error. The cause can be the document, or end by itself. */
        FAILED,
        REFUSED
    }
}
