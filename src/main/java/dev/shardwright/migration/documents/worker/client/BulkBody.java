package dev.shardwright.migration.documents.worker.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import java.util.ArrayList;
import java.util.List;

/** Writes the body of a bulk request. It copies each source once, because a source can be large. */
final class BulkBody {
    private BulkBody() {}

    static byte[] of(List<DocumentWrite> writes) {
        List<SourceBytes> lines = new ArrayList<>();
        for (DocumentWrite write : writes) {
            lines.addAll(
                    switch (write) {
                        case DocumentWrite.Put(var key, var source) ->
                            List.of(action("index", key, ""), source.inOneLine());
                        case DocumentWrite.Versioned(var key, var source, long version) ->
                            List.of(action("index", key, external(version)), source.inOneLine());
                        case DocumentWrite.Delete(var key, long seqNo, long term) ->
                            List.of(action("delete", key, condition(seqNo, term)));
                    });
        }
        byte[] body =
                new byte[lines.stream().mapToInt(line -> line.length() + 1).sum()];
        int position = 0;
        for (SourceBytes line : lines) {
            position = line.copyTo(body, position);
            body[position++] = '\n';
        }
        return body;
    }

    private static String external(long version) {
        return ",\"version\":" + version + ",\"version_type\":\"external\"";
    }

    private static String condition(long seqNo, long primaryTerm) {
        return ",\"if_seq_no\":" + seqNo + ",\"if_primary_term\":" + primaryTerm;
    }

    private static SourceBytes action(String name, DocumentKey key, String condition) {
        StringBuilder line = new StringBuilder(64).append("{\"").append(name).append("\":{\"_id\":\"");
        JsonStringEncoder.getInstance().quoteAsString(key.id(), line);
        if (key.routing().isPresent()) {
            JsonStringEncoder.getInstance().quoteAsString(key.routing().get(), line.append("\",\"routing\":\""));
        }
        return SourceBytes.of(
                line.append('"').append(condition).append("}}").toString().getBytes(UTF_8));
    }
}
