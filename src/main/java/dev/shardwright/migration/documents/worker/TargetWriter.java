package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.client.DocumentWrite;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import dev.shardwright.migration.documents.worker.client.WriteResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Sends the writes to a copy. One that arrives late changes nothing while its document is there with the same or a higher
 * version. For a document that was deleted since, the server has no condition. So a pod sends nothing for an order that
 * has ended, and the operator waits for the requests that were sent before: the next comparison sees all of them.
 */
record TargetWriter(IndexSide target, CopyContext context, WriteSize size) {
    /** Writes documents with their versions. Returns the keys for which the target knows the same or a higher one. */
    List<DocumentKey> write(List<StoredDocument> originals) {
        List<DocumentKey> conflicts = new ArrayList<>();
        for (int from = 0; from < originals.size(); ) {
            List<DocumentWrite> writes = originals.stream()
                    .skip(from)
                    .limit(size.documents())
                    .<DocumentWrite>map(one -> new DocumentWrite.Versioned(one.key(), one.source(), one.version()))
                    .toList();
            long start = context.pauses().nanoTime();
            conflicts.addAll(send(writes, context.tally()::copied));
            size.saw(writes.size(), Duration.ofNanos(context.pauses().nanoTime() - start));
            from += writes.size();
        }
        return conflicts;
    }

    /**
     * Deletes documents that were read from the target. Returns the keys of those that have changed since.
     *
     * @param counter gets how many are deleted
     */
    List<DocumentKey> delete(List<StoredDocument> copies, IntConsumer counter) {
        return send(
                copies.stream()
                        .<DocumentWrite>map(one -> new DocumentWrite.Delete(one.key(), one.seqNo(), one.primaryTerm()))
                        .toList(),
                counter);
    }

    private List<DocumentKey> send(List<DocumentWrite> writes, IntConsumer counter) {
        List<WriteResult> results = target.cluster().write(target.name(), writes, this::requireOrder);
        List<DocumentKey> conflicts = new ArrayList<>();
        CopyProblem refusal = null;
        int written = 0;
        for (int i = 0; i < writes.size(); i++) {
            WriteResult result = results.get(i);
            if (result.effect() == WriteResult.Effect.WRITTEN) {
                written++;
            } else if (result.effect() == WriteResult.Effect.CONFLICT) {
                conflicts.add(writes.get(i).key());
            } else if (refusal == null) {
                refusal = refused(writes.get(i), result);
            }
        }
        counter.accept(written);
        if (refusal != null) {
            throw refusal;
        }
        return conflicts;
    }

    /** Ends the work if there is a later order. A pod that was cut off learns that otherwise only after its write. */
    private void requireOrder(DocumentsApi api) {
        if (context.control()
                .readOnce(api, CopyOrder.ID, CopyOrder.class)
                .filter(now -> now.number() > context.order())
                .isPresent()) {
            throw Pauses.cancelled();
        }
    }

    private CopyProblem refused(DocumentWrite write, WriteResult result) {
        DocumentKey key = write.key();
        String error = ShortText.clause(result.error());
        if (result.effect() == WriteResult.Effect.FAILED) {
            return new CopyProblem(
                    State.Waiting,
                    "Index " + target.name() + " of the target fails to write " + CopyProblem.name(key) + ": " + error
                            + ". Correct that on the target, or delete the document on the source.");
        }
        if (result.effect() == WriteResult.Effect.LATER) {
            return new CopyProblem(
                    State.Refused,
                    "Index " + target.name() + " of the target lacks the memory for " + CopyProblem.name(key)
                            + ", which has "
                            + (write.bytes() >> 20) + " MiB. Raise the heap of its nodes, which can need "
                            + RejectionRule.gibibytesOfHeap(write)
                            + "Gi for this write alone, or make the document smaller on the source, or"
                            + " delete it there. The target says: " + error + ".");
        }
        return new CopyProblem(
                State.Refused,
                "Index " + target.name() + " of the target refuses " + CopyProblem.name(key) + ": " + error
                        + ". Correct or delete the document on the source, or change the mapping on the target.");
    }
}
