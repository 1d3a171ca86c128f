package dev.shardwright.snapshot.verification;

/**
 * The number of documents of an index at one time.
 *
 * @param uuid the UUID of the index
 * @param documents the number of root documents after a refresh
 * @param operations the number of all writes to the index
 * @param lag how many earlier writes the counted shard copies may have lacked when the count began
 */
public record DocumentCount(String uuid, long documents, long operations, long lag) {
    public DocumentCount(String uuid, long documents, long operations) {
        this(uuid, documents, operations, 0);
    }
}
