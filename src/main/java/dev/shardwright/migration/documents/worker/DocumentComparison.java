package dev.shardwright.migration.documents.worker;

import dev.shardwright.migration.documents.plan.VectorFields;
import dev.shardwright.migration.documents.worker.client.SourceBytes;
import dev.shardwright.migration.documents.worker.client.SplitSource;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.util.Optional;

/**
 * Compares documents that were read before. It asks for the mappings of the target only if two texts differ. Each page
 * needs a new one, because a document can add a field.
 */
final class DocumentComparison {
    private final IndexSide target;
    private VectorFields vectors;

    DocumentComparison(IndexSide target) {
        this.target = target;
    }

    /** Whether both have the same ID, routing, version and content. */
    boolean areEqual(StoredDocument one, Optional<StoredDocument> other) {
        return other.isPresent() && one.version() == other.get().version() && haveSameContent(one, other);
    }

    /** Whether both have the same ID, routing and content. */
    boolean haveSameContent(StoredDocument one, Optional<StoredDocument> other) {
        if (!GoneDocumentRule.is(one.key(), other)) {
            return false;
        }
        SourceBytes content = other.get().source();
        return one.source().hasTextOf(content) || SplitSource.haveSameContent(one.source(), content, vectors());
    }

    private VectorFields vectors() {
        if (vectors == null) {
            vectors = VectorFields.of(target.ask(api -> api.mappings(target.name())));
        }
        return vectors;
    }
}
