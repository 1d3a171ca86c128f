package dev.shardwright.migration.documents.worker.client;

import static dev.shardwright.base.elasticsearch.answer.MalformedAnswerException.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.answer.MalformedAnswerException;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.http.ClusterClient;
import dev.shardwright.base.elasticsearch.http.ExactNameClient;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.http.Request;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.worker.client.DocumentAnswers.Search;
import dev.shardwright.migration.documents.worker.client.DocumentsException.Cause;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;

/** Sends the requests of {@link DocumentsApi}. */
public final class HttpDocuments implements DocumentsApi, AutoCloseable {
    private static final Limits LIMITS = new Limits(Duration.ofSeconds(30), Duration.ofSeconds(60));
    private static final int SCROLL_PAGE = 2000;
    /** The default of index.max_result_window. */
    private static final int MOST_HITS = 10_000;

    private static final String KEEP_SCROLL = "10m";

    /**
     * The filter for searches that need only the keys of documents. It is not for answers with a source: with a filter,
     * the server parses the source and writes its numbers anew.
     */
    private static final String WITHOUT_SOURCE =
            "&filter_path=_scroll_id,timed_out,_shards,hits.total," + "hits.hits._id,hits.hits._routing,hits.hits.sort";

    /**
     * The preference that reads from primary shards. Replicas of OpenSearch that copy segments can lag after a refresh.
     * On a server that does not know this preference, no replica lags.
     */
    private static final String PRIMARY = "_primary";

    /**
     * The parameter that is set to false to get a whole source. Since 9.2, Elasticsearch leaves vectors out of a source
     * unless it is asked for them.
     */
    private static final String VECTORS = "_source_exclude_vectors";

    /**
     * The parameter that turns off the default search pipeline of an index of OpenSearch, which can hide or change
     * documents.
     */
    private static final String PIPELINE = "search_pipeline";

    /**
     * The most IDs in one query. A recent server refuses a query with more IDs than {@link #MOST_HITS}, and an ID can
     * have two documents.
     */
    private static final int MOST_IDS = MOST_HITS / 2;

    private static final String STATISTICS =
            "_stats/docs?level=shards&filter_path=indices.*.uuid,indices.*.shards.*.routing,"
                    + "indices.*.shards.*.seq_no,indices.*.shards.*.commit.user_data.history_uuid";

    private final ClusterClient client;
    private final IntConsumer received;
    private final Map<String, Boolean> supported = new ConcurrentHashMap<>();

    /**
     * Creates a client for the documents of one cluster.
     *
     * @param received gets the size of each answer, and may delay the caller
     */
    public HttpDocuments(Target target, IntConsumer received) {
        this.client = new ClusterClient(target, LIMITS);
        this.received = received;
    }

    public void retarget(Target target) {
        client.retarget(target);
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String uuid(String index) {
        return ask("GET", path(index, "_settings/index.uuid"), null, body -> {
            JsonNode all = tree(body);
            if (!all.isEmpty() && all.elements().next().has("settings") && !all.has(index)) {
                throw new DocumentsException(Cause.INDEX_GONE, index + " is an alias now.");
            }
            JsonNode uuid = all.path(index).path("settings").path("index").path("uuid");
            require(uuid.isTextual(), "index.uuid is missing");
            return uuid.textValue();
        });
    }

    @Override
    public String revision(String index) {
        return ask("GET", "/" + UrlText.of(index) + "?flat_settings=true", null, body -> {
            JsonNode layout = tree(body).path(index);
            return IndexDefinition.revisionOf(layout.path("mappings"), layout.path("settings"));
        });
    }

    @Override
    public JsonNode mappings(String index) {
        return ask("GET", path(index, "_mapping"), null, body -> {
            JsonNode mappings = tree(body).path(index).path("mappings");
            require(mappings.isObject(), "the mappings are missing");
            return mappings;
        });
    }

    @Override
    public List<Checkpoints> checkpoints(String index) {
        return ask(
                "GET",
                path(index, STATISTICS),
                null,
                body -> checkpoints(index, tree(body).path("indices").path(index)));
    }

    @Override
    public Map<String, Statistics> statistics(List<String> indices) {
        Map<String, Statistics> all = new HashMap<>();
        for (List<String> part : ExactNameClient.parts(indices)) {
            String request = "/" + ExactNameClient.encoded(part) + "/" + STATISTICS + "&ignore_unavailable=true";
            JsonNode answer = ask("GET", request, null, HttpDocuments::tree).path("indices");
            for (String index : part) {
                try {
                    all.put(
                            index,
                            new Statistics(
                                    answer.path(index).path("uuid").asText(), checkpoints(index, answer.path(index))));
                } catch (DocumentsException | MalformedAnswerException e) {
                    // A request about this index alone says what is wrong.
                }
            }
        }
        return all;
    }

    private static List<Checkpoints> checkpoints(String index, JsonNode statistics) {
        JsonNode shards = statistics.path("shards");
        require(!shards.isEmpty(), "no shard of index " + index + " has answered");
        List<Checkpoints> all = new ArrayList<>();
        for (int shard = 0; shard < shards.size(); shard++) {
            all.add(ofPrimary(shards.path(String.valueOf(shard)), "shard " + shard + " of index " + index));
        }
        return all;
    }

    private static Checkpoints ofPrimary(JsonNode copies, String shard) {
        for (JsonNode copy : copies) {
            JsonNode global = copy.path("seq_no").path("global_checkpoint");
            JsonNode highest = copy.path("seq_no").path("max_seq_no");
            if (copy.path("routing").path("primary").asBoolean()
                    && Set.of("STARTED", "RELOCATING")
                            .contains(copy.path("routing").path("state").asText())
                    && global.isIntegralNumber()
                    && highest.isIntegralNumber()) {
                return new Checkpoints(
                        global.longValue(),
                        highest.longValue(),
                        copy.at("/commit/user_data/history_uuid").asText());
            }
        }
        throw new DocumentsException(Cause.OTHER, "The primary of " + shard + " is not started.");
    }

    @Override
    public void refresh(String index) {
        // A replica that is not assigned counts in the total, and is refreshed when it starts.
        ask("POST", path(index, "_refresh"), null, body -> {
            JsonNode shards = tree(body).path("_shards");
            DocumentAnswers.requireNoFailure(shards);
            require(shards.path("successful").asInt(0) > 0, "no shard was refreshed");
            return true;
        });
    }

    @Override
    public long count(String index) {
        return count(index, Map.of("match_all", Map.of()));
    }

    @Override
    public long count(String index, Collection<String> ids) {
        return parts(ids).stream()
                .mapToLong(part -> count(index, withIds(part)))
                .sum();
    }

    private long count(String index, Map<String, ?> query) {
        if (!withoutPipeline(index).isEmpty()) {
            // A count runs the pipeline too, and has no parameter against it.
            var search = Map.of("size", 0, "track_total_hits", true, "query", query);
            return ask("POST", search(index, OptionalInt.empty()), Json.bytes(search), body -> {
                Search answer = DocumentAnswers.search(body, false);
                require(answer.total >= 0, "hits.total is missing");
                return answer.total;
            });
        }
        String request = "_count?" + preference(index, OptionalInt.empty());
        return ask("POST", path(index, request), Json.bytes(Map.of("query", query)), body -> {
            JsonNode answer = tree(body);
            DocumentAnswers.requireAllShards(answer.path("_shards"));
            require(answer.path("count").isIntegralNumber(), "count is missing");
            return answer.path("count").longValue();
        });
    }

    @Override
    public SortedMap<Long, Integer> histogram(String index, int shard, List<SeqRange> ranges, int width) {
        var histogram = Map.of("histogram", Map.of("field", "_seq_no", "interval", width, "min_doc_count", 1));
        var search = Map.of("size", 0, "query", within(ranges), "aggs", Map.of("groups", histogram));
        String request = search(index, OptionalInt.of(shard)) + "&request_cache=false";
        return ask("POST", request, Json.bytes(search), body -> {
            Search answer = DocumentAnswers.search(body, false);
            require(answer.hasBuckets || answer.total == 0, "the aggregation is missing");
            return answer.buckets;
        });
    }

    @Override
    public List<StoredDocument> read(
            String index, int shard, List<SeqRange> ranges, Set<String> known, int size, int mostBytes) {
        var search = Map.of("size", size, "query", without(known, ranges), "sort", List.of("_seq_no"), "version", true);
        String request = search(index, OptionalInt.of(shard)) + wholeSource(index);
        return ask("POST", request, Json.bytes(search), mostBytes, body -> {
            Search answer = DocumentAnswers.search(body, true);
            require(answer.total >= 0 && answer.hits.size() == Math.min(size, answer.total), "hits are missing");
            require(answer.hits.stream().allMatch(hit -> hit.seqNo() >= 0), "a hit has no sequence number");
            return answer.hits;
        });
    }

    @Override
    public Optional<DocumentKey> firstKey(String index, int shard, List<SeqRange> ranges, Set<String> known) {
        return keys(index, OptionalInt.of(shard), without(known, ranges), 1).stream()
                .findFirst()
                .map(StoredDocument::key);
    }

    @Override
    public List<StoredDocument> find(String index, DocumentKey inShardOf, Collection<String> ids, int mostBytes) {
        String routing = UrlText.of(inShardOf.routing().orElse(inShardOf.id()));
        String request = search(index, OptionalInt.empty())
                + wholeSource(index)
                + (routing.length() < ExactNameClient.ADDRESS_LIMIT ? "&routing=" + routing : "");
        byte[] search = Json.bytes(Map.of("size", ids.size(), "query", withIds(ids), "version", true));
        return ask("POST", request, search, mostBytes, body -> DocumentAnswers.search(body, true).hits);
    }

    @Override
    public Map<DocumentKey, Long> locate(String index, OptionalInt shard, Collection<String> ids) {
        Map<DocumentKey, Long> found = new HashMap<>();
        for (List<String> part : parts(ids)) {
            keys(index, shard, withIds(part), 2 * part.size()).forEach(hit -> found.put(hit.key(), hit.seqNo()));
        }
        return found;
    }

    private List<StoredDocument> keys(String index, OptionalInt shard, Map<String, ?> query, int size) {
        var search = Map.of("size", size, "query", query, "sort", List.of("_seq_no"), "_source", false);
        return ask("POST", search(index, shard) + WITHOUT_SOURCE, Json.bytes(search), body -> DocumentAnswers.search(
                        body, false)
                .hits);
    }

    private static List<List<String>> parts(Collection<String> ids) {
        List<String> all = List.copyOf(ids);
        List<List<String>> parts = new ArrayList<>();
        for (int from = 0; from < all.size(); from += MOST_IDS) {
            parts.add(all.subList(from, Math.min(all.size(), from + MOST_IDS)));
        }
        return parts;
    }

    @Override
    public List<Optional<StoredDocument>> get(String index, List<DocumentKey> keys, int mostBytes) {
        if (keys.isEmpty()) {
            return List.of();
        }
        List<Map<String, String>> docs = keys.stream()
                .map(key -> key.routing().isPresent()
                        ? Map.of("_id", key.id(), "routing", key.routing().get())
                        : Map.of("_id", key.id()))
                .toList();
        String request = "_mget?" + preference(index, OptionalInt.empty()) + wholeSource(index);
        return ask(
                "POST",
                path(index, request),
                Json.bytes(Map.of("docs", docs)),
                mostBytes,
                body -> DocumentAnswers.gets(body, keys));
    }

    @Override
    public List<WriteResult> write(String index, List<DocumentWrite> writes) {
        String request = "_bulk?pipeline=_none&filter_path=items.*.status,items.*.error";
        return ask(
                "POST", path(index, request), BulkBody.of(writes), body -> DocumentAnswers.writes(body, writes.size()));
    }

    @Override
    public KeyPage firstKeys(String index, int slice, int slices) {
        var search = Map.of(
                "size",
                SCROLL_PAGE,
                "sort",
                List.of("_doc"),
                "_source",
                false,
                "slice",
                Map.of("id", slice, "max", slices));
        String request = search(index, OptionalInt.empty()) + "&scroll=" + KEEP_SCROLL + WITHOUT_SOURCE;
        return ask("POST", request, Json.bytes(search), HttpDocuments::keys);
    }

    @Override
    public KeyPage nextKeys(String scrollId) {
        return ask(
                "POST",
                "/_search/scroll?scroll=" + KEEP_SCROLL + WITHOUT_SOURCE,
                Json.bytes(Map.of("scroll_id", scrollId)),
                HttpDocuments::keys);
    }

    private static KeyPage keys(byte[] body) throws IOException {
        Search answer = DocumentAnswers.search(body, false);
        require(answer.total >= 0, "hits.total is missing");
        return new KeyPage(
                answer.scrollId,
                answer.total,
                answer.hits.stream().map(StoredDocument::key).toList());
    }

    @Override
    public void endScroll(String scrollId) {
        ask("DELETE", "/_search/scroll", Json.bytes(Map.of("scroll_id", List.of(scrollId))), body -> true);
    }

    private static Map<String, ?> withIds(Collection<String> ids) {
        return Map.of("ids", Map.of("values", ids));
    }

    private static Map<String, ?> within(List<SeqRange> ranges) {
        var each = ranges.stream()
                .map(range -> Map.of("range", Map.of("_seq_no", Map.of("gte", range.from(), "lte", range.to()))))
                .toList();
        return Map.of("constant_score", Map.of("filter", Map.of("bool", Map.of("should", each))));
    }

    private static Map<String, ?> without(Set<String> known, List<SeqRange> ranges) {
        if (known.isEmpty()) {
            return within(ranges);
        }
        long first = ranges.getFirst().from();
        var seen = Map.of("filter", List.of(withIds(known), within(List.of(new SeqRange(first, first)))));
        return Map.of("bool", Map.of("filter", within(ranges), "must_not", Map.of("bool", seen)));
    }

    private static String path(String index, String request) {
        return "/" + UrlText.of(index) + "/" + request;
    }

    private String search(String index, OptionalInt shard) {
        return path(index, "_search?" + preference(index, shard) + withoutPipeline(index));
    }

    private String withoutPipeline(String index) {
        return supports(index, PIPELINE, PIPELINE + "=_none") ? "&" + PIPELINE + "=_none" : "";
    }

    /**
     * The parameter preference for a read of one shard or of all, from the primaries if the server offers that.
     * Otherwise a shard gets no fixed copy, because not all versions accept a text of our own after it. Any copy will
     * do, because a refresh reaches all.
     */
    private String preference(String index, OptionalInt shard) {
        boolean hasPrimary = supports(index, PRIMARY, "preference=" + PRIMARY + withoutPipeline(index));
        if (shard.isEmpty()) {
            return "preference=" + (hasPrimary ? PRIMARY : "shardwright");
        }
        return "preference=" + UrlText.of("_shards:" + shard.getAsInt() + (hasPrimary ? "|" + PRIMARY : ""));
    }

    private String wholeSource(String index) {
        return supports(index, VECTORS, VECTORS + "=false" + withoutPipeline(index)) ? "&" + VECTORS + "=false" : "";
    }

    /**
     * Whether the server accepts a search parameter. An empty search tries it once, because the version does not tell:
     * a domain of Amazon can report the version of another product.
     */
    private boolean supports(String index, String word, String parameter) {
        if (!supported.containsKey(word)) {
            byte[] nothing = Json.bytes(Map.of("size", 0, "query", Map.of("match_none", Map.of())));
            Request<Boolean> probe = Request.raw(
                            "POST",
                            path(index, "_search?" + parameter),
                            Optional.of(nothing),
                            body -> body.readAllBytes().length > 0)
                    .accepting(error -> error.isOf("illegal_argument_exception")
                                    && error.reason().contains("[" + word + "]")
                            ? Optional.of(false)
                            : Optional.empty());
            supported.put(word, send(probe, new AtomicBoolean()));
        }
        return supported.get(word);
    }

    private interface Meaning<T> {
        T of(byte[] body) throws IOException;
    }

    private <T> T ask(String method, String path, byte[] json, Meaning<T> meaning) {
        return ask(method, path, json, LARGEST_ANSWER, meaning);
    }

    /**
     * Sends a request, and reads its answer, which must be smaller than {@code mostBytes}.
     *
     * @param json null for a request without a body
     */
    private <T> T ask(String method, String path, byte[] json, int mostBytes, Meaning<T> meaning) {
        AtomicBoolean tooLarge = new AtomicBoolean();
        Request<byte[]> request = Request.raw(method, path, Optional.ofNullable(json), in -> {
            byte[] all = in.readNBytes(mostBytes);
            tooLarge.set(all.length == mostBytes);
            require(!tooLarge.get(), "it is larger than " + (mostBytes >> 20) + " MiB");
            return all;
        });
        byte[] body;
        try {
            body = send(request, tooLarge);
        } catch (DocumentsException e) {
            received.accept(tooLarge.get() ? mostBytes : 0);
            throw e;
        }
        received.accept(body.length);
        try {
            return meaning.of(body);
        } catch (MalformedAnswerException e) {
            throw new DocumentsException(Cause.OTHER, "An answer is not complete: " + e.getMessage() + ".");
        } catch (IOException e) {
            // The message of the parser would quote a document.
            throw new DocumentsException(Cause.OTHER, "An answer is not valid JSON.");
        }
    }

    private <T> T send(Request<T> request, AtomicBoolean tooLarge) {
        AtomicBoolean gone = new AtomicBoolean();
        AtomicBoolean hasSmallWindow = new AtomicBoolean();
        AtomicBoolean hasProxyGivenUp = new AtomicBoolean();
        Reply<T> reply = client.ask(request.accepting(error -> {
            gone.set(error.is(404, "index_not_found_exception"));
            tooLarge.set(error.status() == 413);
            hasProxyGivenUp.set(error.status() == 504);
            hasSmallWindow.set(error.json().toString().contains("[index.max_result_window]"));
            return request.errors().read(error);
        }));
        return switch (reply) {
            case Reply.Answer<T>(T value) -> value;
            case Reply.Failure<T> failure
            when hasSmallWindow.get() ->
                throw new DocumentsException(
                        Cause.OTHER, "index.max_result_window is too small. Set it to " + MOST_HITS + ".");
            case Reply.Failure<T> failure -> {
                Cause other =
                        switch (failure.problem()) {
                            case UNAUTHORIZED, FORBIDDEN, TLS -> Cause.LOGIN;
                            case BUSY, TIMED_OUT -> Cause.BUSY;
                            default -> hasProxyGivenUp.get() ? Cause.BUSY : Cause.OTHER;
                        };
                Cause why = tooLarge.get() ? Cause.TOO_LARGE : other;
                throw new DocumentsException(gone.get() ? Cause.INDEX_GONE : why, failure.message());
            }
        };
    }

    private static JsonNode tree(byte[] body) {
        return Json.parse(new String(body, UTF_8))
                .orElseThrow(() -> new MalformedAnswerException("the body is not JSON"));
    }
}
