package dev.shardwright.snapshot.verification;

/**
 * The number of documents of an index at one time.
 *
 * @param uuid the UUID of the index
 * @param documents the number of root documents after a refresh
 * @param operations the number of all writes to the index
 */
public record DocumentCount(String uuid, long documents, long operations) {}
