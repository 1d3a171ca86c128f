package dev.shardwright.base.elasticsearch.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import java.util.Map;

/** Requests about the analyzers of indices. They need no privilege for documents. */
public interface AnalysisApi extends AutoCloseable {
    /** The nested content of index.analysis of each open index that has one, without the indices of Elastic's features. */
    Reply<Map<String, JsonNode>> analysisSettings();

    /**
     * Lets a node build an analyzer that belongs to no index. It reads the files that the parts name from its own disk.
     *
     * @param parts the fields tokenizer, char_filter and filter of POST _analyze
     */
    Reply<Outcome<Done>> build(ObjectNode parts);

    @Override
    void close();
}
