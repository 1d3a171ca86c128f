package dev.shardwright.migration.documents.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.layout.WriteState;
import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.worker.client.DocumentWrite;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.DocumentsException.Cause;
import dev.shardwright.migration.documents.worker.client.SourceBytes;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import dev.shardwright.migration.documents.worker.client.WriteResult;
import dev.shardwright.migration.documents.worker.client.WriteResult.Effect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster in memory. As in Elasticsearch, an ID is unique only within a shard, a search sees the last refresh, a get sees
 * each write, a refused write takes no sequence number, and a deleted document keeps its version for a while.
 */
final class FakeDocuments implements DocumentsApi {
    private static final int SCROLL_PAGE = 50;

    /** Gets the name of each request and its index first. It can change documents, or throw. */
    volatile BiConsumer<String, String> before = (request, index) -> {};

    /** A result in place of a write. */
    volatile Function<DocumentWrite, Optional<WriteResult>> answer = write -> Optional.empty();

    /** How many operations of each shard not all copies have. */
    volatile int lag;

    /** A larger bulk request gets 429. */
    volatile int mostWrites = Integer.MAX_VALUE;

    /** For how many requests a deleted document keeps its version. This is the clock of index.gc_deletes. */
    volatile int remembersDeletions = 1;

    /** The mappings of each index. */
    volatile String fields = "{}";

    /** What the cluster returns for the content of a bulk request. */
    volatile UnaryOperator<String> rebuilds = UnaryOperator.identity();

    /** Gets each bulk request first, with its index. It can throw. */
    volatile BiConsumer<String, List<DocumentWrite>> beforeBulk = (index, writes) -> {};

    /** Rises with each change of the mappings. */
    final AtomicInteger mappings = new AtomicInteger();

    final AtomicLong requests = new AtomicLong();
    final AtomicLong documentsRead = new AtomicLong();

    private final Map<String, Index> indices = new HashMap<>();
    private final Map<String, KeyPage> scrolls = new HashMap<>();
    private int names;

    private record Tombstone(long version, long request) {}

    private static final class Shard {
        final Map<String, Tombstone> deleted = new HashMap<>();
        final Map<String, StoredDocument> now = new HashMap<>();
        TreeMap<Long, List<StoredDocument>> visible = new TreeMap<>();
        long last = -1;
        String history = "first";

        Stream<StoredDocument> searchable() {
            return visible.values().stream().flatMap(List::stream);
        }
    }

    private record Index(String uuid, List<Shard> shards) {
        Shard of(DocumentKey key) {
            return shards.get(Math.floorMod(key.routing().orElse(key.id()).hashCode(), shards.size()));
        }

        Stream<StoredDocument> visible() {
            return shards.stream().flatMap(Shard::searchable);
        }
    }

    static DocumentKey key(String id) {
        return new DocumentKey(id, Optional.empty());
    }

    static DocumentKey key(String id, String routing) {
        return new DocumentKey(id, Optional.of(routing));
    }

    synchronized void create(String index, int shards) {
        indices.put(
                index,
                new Index(
                        index + "-" + names++,
                        Stream.generate(Shard::new).limit(shards).toList()));
    }

    /** Like the shrink API: the documents of all shards come into one, and keep their sequence numbers. */
    synchronized void shrink(String index) {
        Shard joined = new Shard();
        for (Shard shard : index(index).shards()) {
            joined.now.putAll(shard.now);
            joined.last = Math.max(joined.last, shard.last);
        }
        indices.put(index, new Index(index + "-" + names++, List.of(joined)));
    }

    /** Takes a snapshot, and returns what restores it in place: the index keeps its UUID, and its shards begin a new history. */
    synchronized Runnable snapshot(String index) {
        List<Shard> stored = new ArrayList<>();
        for (Shard shard : index(index).shards()) {
            Shard copy = new Shard();
            copy.now.putAll(shard.now);
            copy.last = shard.last;
            copy.history = "restored-" + names++;
            stored.add(copy);
        }
        return () -> {
            synchronized (this) {
                indices.put(index, new Index(uuidOf(index), stored));
            }
        };
    }

    synchronized String historyOf(String index) {
        return WriteState.historyOf(
                index(index).shards().stream().map(shard -> shard.history).toList());
    }

    synchronized void drop(String index) {
        indices.remove(index);
    }

    synchronized void put(String index, DocumentKey key, String json) {
        Shard shard = index(index).of(key);
        put(index, key, json, versionIn(shard, key).orElse(0) + 1);
    }

    /** Writes a document with an external version, whatever version it has had. */
    synchronized void put(String index, DocumentKey key, String json, long version) {
        store(index(index).of(key), key, SourceBytes.of(json.getBytes(UTF_8)), version);
    }

    synchronized void delete(String index, DocumentKey key) {
        Shard shard = index(index).of(key);
        shard.deleted.put(key.id(), new Tombstone(versionIn(shard, key).orElse(0) + 1, requests.get()));
        shard.now.remove(key.id());
        shard.last++;
    }

    /** As many operations that leave no document. */
    synchronized void skip(String index, long operations) {
        index(index).shards().forEach(shard -> shard.last += operations);
    }

    /** Removes a document from searches until the next refresh, as a copy that lags does. */
    synchronized void hide(String index, DocumentKey key) {
        index(index)
                .of(key)
                .visible
                .values()
                .forEach(same -> same.removeIf(document -> document.key().equals(key)));
    }

    synchronized Map<DocumentKey, String> content(String index) {
        return index(index).shards().stream()
                .flatMap(shard -> shard.now.values().stream())
                .collect(Collectors.toMap(
                        StoredDocument::key, document -> document.source().text()));
    }

    synchronized Map<DocumentKey, Long> versions(String index) {
        return index(index).shards().stream()
                .flatMap(shard -> shard.now.values().stream())
                .collect(Collectors.toMap(StoredDocument::key, StoredDocument::version));
    }

    synchronized String uuidOf(String index) {
        return index(index).uuid();
    }

    synchronized int shardsOf(String index) {
        return index(index).shards().size();
    }

    synchronized void expireScrolls() {
        scrolls.clear();
    }

    synchronized void show(String index) {
        for (Shard shard : index(index).shards()) {
            shard.visible = new TreeMap<>();
            shard.now.values().forEach(document -> shard.visible
                    .computeIfAbsent(document.seqNo(), first -> new ArrayList<>())
                    .add(document));
        }
    }

    private static void store(Shard shard, DocumentKey key, SourceBytes source, long version) {
        shard.deleted.remove(key.id());
        shard.now.put(key.id(), new StoredDocument(key, ++shard.last, 1, version, source));
    }

    /** The version that decides about the next write of this ID. */
    private OptionalLong versionIn(Shard shard, DocumentKey key) {
        if (shard.now.containsKey(key.id())) {
            return OptionalLong.of(shard.now.get(key.id()).version());
        }
        Tombstone tombstone = shard.deleted.get(key.id());
        return tombstone == null || requests.get() - tombstone.request() > remembersDeletions
                ? OptionalLong.empty()
                : OptionalLong.of(tombstone.version());
    }

    private Index index(String name) {
        if (!indices.containsKey(name)) {
            throw new DocumentsException(Cause.INDEX_GONE, "no such index");
        }
        return indices.get(name);
    }

    private <T> T request(String name, String index, Supplier<T> work) {
        requests.incrementAndGet();
        before.accept(name, index);
        synchronized (this) {
            return work.get();
        }
    }

    @Override
    public String uuid(String index) {
        return request("uuid", index, () -> uuidOf(index));
    }

    @Override
    public String revision(String index) {
        return request("revision", index, mappings::toString);
    }

    @Override
    public JsonNode mappings(String index) {
        return request("mappings", index, () -> Json.parse(fields).orElseThrow());
    }

    @Override
    public List<Checkpoints> checkpoints(String index) {
        return request("checkpoints", index, () -> checkpointsOf(index));
    }

    private List<Checkpoints> checkpointsOf(String index) {
        return index(index).shards().stream()
                .map(shard -> new Checkpoints(shard.last - lag, shard.last, shard.history))
                .toList();
    }

    @Override
    public Map<String, Statistics> statistics(List<String> wanted) {
        return request("statistics", "", () -> wanted.stream()
                .filter(indices::containsKey)
                .collect(Collectors.toMap(
                        index -> index, index -> new Statistics(uuidOf(index), checkpointsOf(index)))));
    }

    @Override
    public void refresh(String index) {
        before.accept("refresh", index);
        show(index);
    }

    @Override
    public long count(String index) {
        return request("count", index, () -> index(index).visible().count());
    }

    @Override
    public long count(String index, Collection<String> ids) {
        return locate(index, OptionalInt.empty(), ids).size();
    }

    private Stream<StoredDocument> within(String index, int shard, List<SeqRange> ranges) {
        TreeMap<Long, List<StoredDocument>> visible = index(index).shards().get(shard).visible;
        return ranges.stream()
                .flatMap(range -> visible.subMap(range.from(), true, range.to(), true).values().stream())
                .flatMap(List::stream);
    }

    @Override
    public SortedMap<Long, Integer> histogram(String index, int shard, List<SeqRange> ranges, int width) {
        return request("histogram", index, () -> {
            SortedMap<Long, Integer> buckets = new TreeMap<>();
            within(index, shard, ranges).forEach(one -> buckets.merge(one.seqNo() / width * width, 1, Integer::sum));
            return buckets;
        });
    }

    @Override
    public List<StoredDocument> read(
            String index, int shard, List<SeqRange> ranges, Set<String> known, int size, int mostBytes) {
        return request(
                "read",
                index,
                () -> sent(without(known, index, shard, ranges).limit(size).toList(), mostBytes));
    }

    private Stream<StoredDocument> without(Set<String> known, String index, int shard, List<SeqRange> ranges) {
        return within(index, shard, ranges)
                .filter(one -> one.seqNo() != ranges.getFirst().from()
                        || !known.contains(one.key().id()));
    }

    @Override
    public Optional<DocumentKey> firstKey(String index, int shard, List<SeqRange> ranges, Set<String> known) {
        return request("firstKey", index, () -> without(known, index, shard, ranges)
                .findFirst()
                .map(StoredDocument::key));
    }

    @Override
    public List<StoredDocument> find(String index, DocumentKey inShardOf, Collection<String> ids, int mostBytes) {
        Set<String> wanted = new HashSet<>(ids);
        return request(
                "find",
                index,
                () -> sent(
                        index(index)
                                .of(inShardOf)
                                .searchable()
                                .filter(one -> wanted.contains(one.key().id()))
                                .map(one -> new StoredDocument(
                                        one.key(),
                                        StoredDocument.UNKNOWN,
                                        StoredDocument.UNKNOWN,
                                        one.version(),
                                        one.source()))
                                .toList(),
                        mostBytes));
    }

    private List<StoredDocument> sent(List<StoredDocument> documents, int mostBytes) {
        if (documents.stream().mapToLong(document -> document.source().length()).sum() >= mostBytes) {
            throw new DocumentsException(Cause.TOO_LARGE, "The answer is too large.");
        }
        documentsRead.addAndGet(documents.size());
        return documents;
    }

    @Override
    public Map<DocumentKey, Long> locate(String index, OptionalInt shard, Collection<String> ids) {
        Set<String> wanted = new HashSet<>(ids);
        return request("locate", index, () -> (shard.isPresent()
                        ? index(index).shards().get(shard.getAsInt()).searchable()
                        : index(index).visible())
                .filter(document -> wanted.contains(document.key().id()))
                .collect(Collectors.toMap(StoredDocument::key, StoredDocument::seqNo)));
    }

    @Override
    public List<Optional<StoredDocument>> get(String index, List<DocumentKey> keys, int mostBytes) {
        return request("get", index, () -> {
            List<Optional<StoredDocument>> found = keys.stream()
                    .map(key -> Optional.ofNullable(index(index).of(key).now.get(key.id())))
                    .toList();
            sent(found.stream().flatMap(Optional::stream).toList(), mostBytes);
            return found;
        });
    }

    @Override
    public List<WriteResult> write(String index, List<DocumentWrite> writes) {
        if (writes.size() > mostWrites) {
            throw new DocumentsException(Cause.BUSY, "es_rejected_execution_exception");
        }
        beforeBulk.accept(index, writes);
        return request("write", index, () -> writes.stream()
                .map(write -> answer.apply(write).orElseGet(() -> write(index, write)))
                .toList());
    }

    private WriteResult write(String index, DocumentWrite write) {
        Shard shard = index(index).of(write.key());
        StoredDocument old = shard.now.get(write.key().id());
        long seqNo = old == null ? -1 : old.seqNo();
        switch (write) {
            case DocumentWrite.Put put -> put(index, put.key(), put.source().text());
            case DocumentWrite.Versioned(var key, var source, long version)
            when versionIn(shard, key).orElse(-1) < version -> put(index, key, rebuilds.apply(source.text()), version);
            case DocumentWrite.Delete delete when delete.seqNo() == seqNo -> delete(index, delete.key());
            default -> {
                return new WriteResult(Effect.CONFLICT, "");
            }
        }
        return WriteResult.WRITTEN;
    }

    @Override
    public KeyPage firstKeys(String index, int slice, int slices) {
        return request("firstKeys", index, () -> {
            List<DocumentKey> keys = index(index)
                    .visible()
                    .map(StoredDocument::key)
                    .filter(key -> Math.floorMod(key.id().hashCode(), slices) == slice)
                    .collect(Collectors.toCollection(ArrayList::new));
            String id = "scroll-" + names++;
            scrolls.put(id, new KeyPage(id, keys.size(), keys));
            return page(id);
        });
    }

    @Override
    public KeyPage nextKeys(String scrollId) {
        return request("nextKeys", "", () -> page(scrollId));
    }

    private KeyPage page(String id) {
        KeyPage rest = scrolls.get(id);
        if (rest == null) {
            throw new DocumentsException(Cause.OTHER, "No search context found.");
        }
        List<DocumentKey> first =
                rest.keys().subList(0, Math.min(SCROLL_PAGE, rest.keys().size()));
        KeyPage page = new KeyPage(id, rest.total(), List.copyOf(first));
        first.clear();
        return page;
    }

    @Override
    public synchronized void endScroll(String scrollId) {
        scrolls.remove(scrollId);
    }
}
