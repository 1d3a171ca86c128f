package dev.shardwright.migration.documents.worker.client;

import dev.shardwright.base.elasticsearch.index.DocumentKey;

/**
 * A document as a cluster has it.
 *
 * @param seqNo {@link #UNKNOWN} if the server does not say it, as a get before 6.7
 * @param primaryTerm {@link #UNKNOWN} in a search
 * @param version {@link #UNKNOWN} in a search without the source
 */
public record StoredDocument(DocumentKey key, long seqNo, long primaryTerm, long version, SourceBytes source) {
    public static final long UNKNOWN = -1;
}
