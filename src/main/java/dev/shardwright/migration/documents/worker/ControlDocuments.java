package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.client.DocumentWrite;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.SourceBytes;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import dev.shardwright.migration.documents.worker.client.WriteResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes records in the control index. */
record ControlDocuments(PatientCluster target, String index) {
    <T> Optional<T> read(String id, Class<T> type) {
        return read(List.of(id), type).getFirst();
    }

    <T> List<Optional<T>> read(List<String> ids, Class<T> type) {
        return target.ask(index, api -> get(api, ids, type));
    }

    /** Reads a record within another request, which is repeated if this fails. */
    <T> Optional<T> readOnce(DocumentsApi api, String id, Class<T> type) {
        return get(api, List.of(id), type).getFirst();
    }

    private <T> List<Optional<T>> get(DocumentsApi api, List<String> ids, Class<T> type) {
        List<DocumentKey> keys = ids.stream().map(ControlDocuments::key).toList();
        return api.get(index, keys, DocumentsApi.LARGEST_ANSWER).stream()
                .map(found -> found.map(document -> parsed(document, type)))
                .toList();
    }

    private <T> T parsed(StoredDocument document, Class<T> type) {
        return Json.read(document.source().text(), type)
                .orElseThrow(() -> new CopyProblem(
                        State.Waiting, target.about(index, CopyProblem.name(document.key()) + " cannot be read.")));
    }

    void write(String id, Object value) {
        write(Map.of(id, value));
    }

    void write(Map<String, ?> values) {
        List<DocumentWrite> writes = values.entrySet().stream()
                .<DocumentWrite>map(value ->
                        new DocumentWrite.Put(key(value.getKey()), SourceBytes.of(Json.bytes(value.getValue()))))
                .toList();
        send(writes);
    }

    /** Stores a record unless it exists, and returns the stored one. All pods get the same. */
    <T> T agreeOn(String id, T proposal, Class<T> type) {
        send(List.of(new DocumentWrite.Versioned(key(id), SourceBytes.of(Json.bytes(proposal)), 1)));
        return read(id, type).orElseThrow(() -> new CopyProblem(State.Waiting, target.about(index, id + " is gone.")));
    }

    private void send(List<DocumentWrite> writes) {
        for (WriteResult result : target.write(index, writes, api -> {})) {
            if (result.effect() != WriteResult.Effect.WRITTEN && result.effect() != WriteResult.Effect.CONFLICT) {
                throw new CopyProblem(State.Waiting, target.about(index, result.error()));
            }
        }
    }

    private static DocumentKey key(String id) {
        return new DocumentKey(id, Optional.empty());
    }
}
