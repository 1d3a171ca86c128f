package dev.shardwright.migration.documents.worker.client;

import static dev.shardwright.base.elasticsearch.answer.MalformedAnswerException.require;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.shardwright.base.elasticsearch.answer.PlainText;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.worker.client.DocumentsException.Cause;
import dev.shardwright.migration.documents.worker.client.WriteResult.Effect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the answers of searches, gets and bulk requests token by token, so that a source stays the bytes that were sent. */
final class DocumentAnswers {
    private static final ObjectMapper TREES = new ObjectMapper();

    /**
     * Matches the end of an error message that quotes a value of a document. It is removed, because a user who may read
     * the status of a Migration may not be allowed to read its documents. The causes of an error quote values too, and
     * are left out.
     */
    private static final Pattern QUOTED_VALUE =
            Pattern.compile("(?s)[.]?\\s*(Preview of field's value|The prefix of the first immense term).*");

    private final byte[] body;
    private final JsonParser json;

    private DocumentAnswers(byte[] body) throws IOException {
        this.body = body;
        this.json = SourceBytes.JSON.createParser(body);
        json.nextToken();
    }

    /** The answer of a search in which all shards took part. */
    static final class Search {
        final List<StoredDocument> hits = new ArrayList<>();
        final SortedMap<Long, Integer> buckets = new TreeMap<>();
        long total = -1;
        String scrollId = "";
        boolean hasBuckets;
        private boolean timedOut = true;
        private JsonNode shards = MissingNode.getInstance();
    }

    static Search search(byte[] body, boolean withSource) throws IOException {
        DocumentAnswers in = new DocumentAnswers(body);
        Search search = new Search();
        in.fields(field -> {
            switch (field) {
                case "timed_out" -> search.timedOut = in.json.getBooleanValue();
                case "_scroll_id" -> search.scrollId = in.json.getText();
                case "_shards" -> search.shards = in.tree();
                case "hits" -> in.hits(search, withSource);
                case "aggregations" -> in.fields(name -> in.fields(part -> in.buckets(search)));
                default -> in.json.skipChildren();
            }
        });
        require(!search.timedOut, "the search has timed out");
        requireAllShards(search.shards);
        return search;
    }

    static void requireAllShards(JsonNode shards) {
        requireNoFailure(shards);
        int total = shards.path("total").asInt(0);
        require(total > 0 && shards.path("successful").asInt(0) == total, "not all shards have answered");
    }

    static void requireNoFailure(JsonNode shards) {
        require(shards.path("failed").isInt(), "it does not say whether all shards have answered");
        if (shards.path("failed").intValue() > 0) {
            JsonNode error = shards.path("failures").path(0).path("reason");
            throw new DocumentsException(Cause.OTHER, "A shard has failed: " + words(error));
        }
    }

    private void hits(Search search, boolean withSource) throws IOException {
        fields(field -> {
            switch (field) {
                case "total" -> {
                    JsonNode total = tree();
                    search.total = (total.isObject() ? total.path("value") : total).asLong(-1);
                }
                case "hits" -> elements(() -> search.hits.add(entry().document(withSource)));
                default -> json.skipChildren();
            }
        });
    }

    private void buckets(Search search) throws IOException {
        search.hasBuckets = true;
        elements(() -> {
            long[] bucket = {-1, -1};
            fields(field -> {
                switch (field) {
                    case "key" -> bucket[0] = (long) json.getDoubleValue();
                    case "doc_count" -> bucket[1] = json.getIntValue();
                    default -> json.skipChildren();
                }
            });
            require(bucket[0] >= 0 && bucket[1] >= 0, "a bucket is not complete");
            search.buckets.put(bucket[0], (int) bucket[1]);
        });
    }

    static List<Optional<StoredDocument>> gets(byte[] body, List<DocumentKey> keys) throws IOException {
        List<Entry> entries = new ArrayList<>();
        DocumentAnswers in = new DocumentAnswers(body);
        in.list("docs", () -> entries.add(in.entry()));
        require(entries.size() == keys.size(), "it does not have one entry for each document");
        List<Optional<StoredDocument>> documents = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Entry entry = entries.get(i);
            if (!entry.error.isMissingNode()) {
                Cause why =
                        switch (entry.error.path("type").asText()) {
                            case "index_not_found_exception" -> Cause.INDEX_GONE;
                            case "routing_missing_exception" -> Cause.REFUSED;
                            default -> Cause.OTHER;
                        };
                throw new DocumentsException(why, "A document cannot be read: " + words(entry.error));
            }
            require(keys.get(i).id().equals(entry.id), "it has another document than the request");
            require(entry.found != null, "it does not say whether a document exists");
            documents.add(entry.found ? Optional.of(entry.document(true)) : Optional.empty());
        }
        return documents;
    }

    static List<WriteResult> writes(byte[] body, int expected) throws IOException {
        List<WriteResult> results = new ArrayList<>();
        DocumentAnswers in = new DocumentAnswers(body);
        in.list("items", () -> in.fields(action -> results.add(in.entry().result())));
        require(results.size() == expected, "it does not have one result for each document");
        return results;
    }

    /** A hit, a result of a get, or a result of a write. */
    private static final class Entry {
        String id;
        String routing;
        Boolean found;
        SourceBytes source;
        long seqNo = StoredDocument.UNKNOWN;
        long primaryTerm = StoredDocument.UNKNOWN;
        long version = StoredDocument.UNKNOWN;
        int status;
        JsonNode error = MissingNode.getInstance();

        StoredDocument document(boolean withSource) {
            require(id != null, "a document has no _id");
            require(source != null || !withSource, "a document has no _source");
            require(version >= 0 || !withSource, "a document has no _version");
            Optional<String> used = routing == null || routing.isEmpty() ? Optional.empty() : Optional.of(routing);
            return new StoredDocument(new DocumentKey(id, used), seqNo, primaryTerm, version, source);
        }

        WriteResult result() {
            require(status > 0, "a result has no status");
            if (error.isMissingNode() && (status == 200 || status == 201)) {
                return WriteResult.WRITTEN;
            }
            if (error.path("type").asText().equals("index_not_found_exception")) {
                throw new DocumentsException(Cause.INDEX_GONE, words(error));
            }
            Effect effect =
                    switch (status) {
                        case 409 -> Effect.CONFLICT;
                        case 400 ->
                            error.path("type").asText().equals("index_closed_exception")
                                    ? Effect.LATER
                                    : Effect.REFUSED;
                        case 404, 500 -> Effect.FAILED;
                        default -> Effect.LATER;
                    };
            return new WriteResult(effect, effect == Effect.CONFLICT ? "" : words(error));
        }
    }

    private Entry entry() throws IOException {
        Entry entry = new Entry();
        fields(field -> {
            switch (field) {
                case "_id" -> entry.id = json.getValueAsString();
                case "_routing" -> entry.routing = json.getValueAsString();
                case "found" -> entry.found = json.getBooleanValue();
                case "_seq_no" -> entry.seqNo = json.getLongValue();
                case "sort" -> elements(() -> entry.seqNo = json.getLongValue());
                case "_primary_term" -> entry.primaryTerm = json.getLongValue();
                case "_version" -> entry.version = json.getLongValue();
                case "status" -> entry.status = json.getIntValue();
                case "error" -> entry.error = tree();
                case "_source" -> entry.source = source();
                default -> json.skipChildren();
            }
        });
        return entry;
    }

    private SourceBytes source() throws IOException {
        require(json.hasToken(JsonToken.START_OBJECT), "a _source is not an object");
        int from = (int) json.currentTokenLocation().getByteOffset();
        json.skipChildren();
        return new SourceBytes(body, from, (int) json.currentTokenLocation().getByteOffset() + 1);
    }

    private static String words(JsonNode error) {
        String reason = error.path("reason").asText("no reason given");
        return PlainText.of(error.path("type").asText("error") + ": "
                + QUOTED_VALUE.matcher(reason).replaceFirst(""));
    }

    private JsonNode tree() throws IOException {
        return TREES.readTree(json);
    }

    private interface Field {
        void read(String name) throws IOException;
    }

    private interface Element {
        void read() throws IOException;
    }

    private void list(String name, Element element) throws IOException {
        fields(field -> {
            if (field.equals(name)) {
                elements(element);
            } else {
                json.skipChildren();
            }
        });
    }

    private void fields(Field field) throws IOException {
        require(json.hasToken(JsonToken.START_OBJECT), "an object is missing");
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            field.read(name);
        }
    }

    private void elements(Element element) throws IOException {
        require(json.hasToken(JsonToken.START_ARRAY), "a list is missing");
        while (json.nextToken() != JsonToken.END_ARRAY) {
            element.read();
        }
    }
}
