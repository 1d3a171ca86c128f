package dev.shardwright.base.elasticsearch.documents;

import dev.shardwright.base.elasticsearch.index.DocumentKey;

/** One line of a bulk request. All but {@link Put} have a condition, so they do nothing if they arrive late. */
public sealed interface DocumentWrite {
    DocumentKey key();

    /** The size of its document. */
    default int bytes() {
        return switch (this) {
            case Create create -> create.source().length();
            case Replace replace -> replace.source().length();
            case Put put -> put.source().length();
            case Delete delete -> 0;
        };
    }

    /** Writes a document if its shard has none with this ID. */
    record Create(DocumentKey key, SourceBytes source) implements DocumentWrite {}

    /** Writes a document if the one that was read is still there. */
    record Replace(DocumentKey key, SourceBytes source, long seqNo, long primaryTerm) implements DocumentWrite {}

    /** Deletes a document if it has not changed since it was read. */
    record Delete(DocumentKey key, long seqNo, long primaryTerm) implements DocumentWrite {}

    record Put(DocumentKey key, SourceBytes source) implements DocumentWrite {}
}
