package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operator's requests for a copy of documents. A request about an index that does not exist is refused. */
public interface LayoutApi {
    /**
     * Reads the mappings, settings and aliases of an index. It needs the index privilege view_index_metadata, and read
     * if the index has several types.
     */
    Reply<Outcome<IndexDefinition>> layout(String index);

    /** Reads the {@link #layout} of many indices, in their order, with few requests. */
    Reply<Outcome<List<IndexDefinition>>> layouts(List<String> indices);

    /**
     * Lets the server judge the body for {@link #createIndex}, and changes nothing. It simulates a template, so it needs the
     * cluster privilege manage_index_templates. The answer has the settings and mappings that the index would show.
     */
    Reply<Outcome<JsonNode>> tryIndex(ObjectNode body);

    /** The settings, mappings and aliases that the index templates give to a new index of this name. */
    Reply<Outcome<JsonNode>> fromTemplates(String name);

    /** The size of the primary shards of an index, as far as they have answered. */
    Reply<Outcome<Long>> primaryBytes(String index);

    /** Creates an index, and is refused if the name is taken. The server adds what its templates have for this name. */
    Reply<Outcome<Done>> createIndex(String name, ObjectNode body);

    Reply<Outcome<Done>> putMapping(String index, ObjectNode mappings);

    /** Creates a data stream, and is refused if the name is taken, or if no template for data streams matches it. */
    Reply<Outcome<Done>> createDataStream(String name);

    /** A data stream as the server shows it. The fields depend on its version. */
    Reply<Outcome<ObjectNode>> dataStream(String name);

    /** Changes what one data stream has in place of the values of its template. */
    Reply<Outcome<Done>> putStreamPart(String stream, StreamPart part, ObjectNode body);

    /** Like {@link #addBackingIndices}, for the failure store. */
    Reply<Outcome<Done>> addFailureIndices(String stream, List<String> indices);

    /**
     * Puts indices before those that a data stream has. They must have no aliases. It can be repeated.
     *
     * @param indices the oldest first
     */
    Reply<Outcome<Done>> addBackingIndices(String stream, List<String> indices);

    /** Counts the documents of each mapping type in an index of 5.x or 6.x. Types without documents are left out. */
    Reply<Outcome<Map<String, Long>>> documentsByType(String index);

    /**
     * How far the writes to each index have come. An index that is missing or closed is left out, and so is one with a
     * primary shard that is not started.
     */
    Reply<Outcome<Map<String, WriteState>>> writeStates(List<String> indices);

    /** Those of these indices for which a node works on a bulk request, or has one in a queue. */
    Reply<Outcome<List<String>>> beingWritten(List<String> indices);

    /**
     * The write block of versions before 7.9. It does not wait for writes that have begun, so {@link #writeStates} can still
     * change.
     */
    Reply<Outcome<Done>> blockWritesBySetting(List<String> indices);

    /**
     * Counts the documents of all these indices together.
     *
     * @param hasSearchPipeline whether one of them has a default search pipeline of OpenSearch, which could hide some
     */
    Reply<Outcome<Long>> count(List<String> indices, boolean hasSearchPipeline);

    /** The source of a document, also before a refresh; empty if the index does not have it. */
    Reply<Outcome<Optional<JsonNode>>> document(String index, String id);

    /** Creates or replaces a document, without the default pipeline. The server can create a missing index for it. */
    Reply<Outcome<Done>> putDocument(String index, String id, JsonNode source);
}
