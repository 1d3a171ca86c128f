package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.util.Optional;

/**
 * Decides whether a document of the target may be deleted, or be replaced by one with another routing. Only a get can
 * allow that. That a search or a count lacks a document is never enough, and a get without an answer has no result.
 */
final class GoneDocumentRule {
    private GoneDocumentRule() {}

    /**
     * @param onTarget what the target has under the ID, in the shard of this key
     * @param onSource what the source has there, read after the target
     */
    static boolean mayDelete(DocumentKey key, Optional<StoredDocument> onTarget, Optional<StoredDocument> onSource) {
        return is(key, onTarget) && !is(key, onSource);
    }

    /** A get also finds a document with the same ID whose routing leads to the same shard. */
    static boolean is(DocumentKey key, Optional<StoredDocument> found) {
        return found.isPresent() && found.get().key().equals(key);
    }
}
