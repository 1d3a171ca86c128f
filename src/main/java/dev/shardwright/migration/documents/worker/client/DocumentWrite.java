package dev.shardwright.migration.documents.worker.client;

import dev.shardwright.base.elasticsearch.index.DocumentKey;

/** One line of a bulk request. All but {@link Put} have a condition. */
public sealed interface DocumentWrite {
    DocumentKey key();

    /** The size of its document. */
    default int bytes() {
        return switch (this) {
            case Versioned versioned -> versioned.source().length();
            case Put put -> put.source().length();
            case Delete delete -> 0;
        };
    }

    /**
     * Writes a document with this version, unless its shard knows the same or a higher one for the ID. A deleted
     * document counts for the time of index.gc_deletes. The server accepts no further condition beside a version.
     */
    record Versioned(DocumentKey key, SourceBytes source, long version) implements DocumentWrite {}

    /** Deletes a document if it has not changed since it was read. */
    record Delete(DocumentKey key, long seqNo, long primaryTerm) implements DocumentWrite {}

    record Put(DocumentKey key, SourceBytes source) implements DocumentWrite {}
}
