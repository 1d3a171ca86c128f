package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Makes single documents of the target equal to those of the source. It reads the target first, and then the source. A
 * write can only raise a version, so a document that needs the same or a lower one is deleted first.
 */
record DocumentSync(
        IndexSide source, IndexSide target, TargetWriter writer, LayoutGate gate, PageSize pages, Tally tally) {
    /** The server forgets a deleted document with the next tick of its clock, which comes every 200 ms. */
    private static final Duration UNTIL_FORGOTTEN = Duration.ofMillis(200);

    private static final int MOST_PASSES = 50;

    /**
     * What may be changed.
     *
     * @param copiesUpTo a document with a higher sequence number is left to a later round, because a failover can still
     *     take it back
     * @param verifies whether it counts equal documents as compared, and reads again what it has written
     * @param rewrites whether it also writes a document that is equal on both sides
     */
    record Scope(long copiesUpTo, boolean deletes, boolean verifies, boolean rewrites) {
        static final Scope DELETIONS = new Scope(Long.MIN_VALUE, true, false, false);
        static final Scope EVERYTHING = new Scope(Long.MAX_VALUE, true, true, false);

        static Scope copies(long upTo) {
            return new Scope(upTo, false, false, false);
        }

        /**
         * The scope that also writes equal documents, for those that the source has indexed again. Under a new mapping,
         * the same content has other terms.
         */
        static Scope changes(long upTo) {
            return new Scope(upTo, false, false, true);
        }

        /** Whether the source had this document when the limit was read, and so before its mappings were checked. */
        boolean hasSeen(StoredDocument original) {
            return copiesUpTo != Long.MAX_VALUE && original.seqNo() != StoredDocument.UNKNOWN;
        }
    }

    /**
     * Writes the documents that the target lacks, or has with a lower version. Returns the keys of the others.
     *
     * @param looksFirst whether it reads the target first. Otherwise a document can replace one with the same ID and
     *     another routing, and only a check for missing documents finds that
     */
    List<DocumentKey> offer(List<StoredDocument> originals, boolean looksFirst, int mostBytes) {
        if (!looksFirst) {
            return writer.write(originals);
        }
        List<Optional<StoredDocument>> copies = target.get(keysOf(originals), mostBytes);
        List<StoredDocument> newer = new ArrayList<>();
        List<DocumentKey> others = new ArrayList<>();
        for (int i = 0; i < originals.size(); i++) {
            StoredDocument original = originals.get(i);
            Optional<StoredDocument> copy = copies.get(i);
            if (copy.isEmpty() || (GoneDocumentRule.is(original.key(), copy) && !isInTheWay(copy, original))) {
                newer.add(original);
            } else {
                others.add(original.key());
            }
        }
        others.addAll(writer.write(newer));
        return others;
    }

    private static boolean isInTheWay(Optional<StoredDocument> copy, StoredDocument original) {
        return copy.isPresent() && copy.get().version() >= original.version();
    }

    /**
     * Makes these documents equal on the target, as far as the scope allows. Returns the keys that the source does not
     * have.
     */
    Set<DocumentKey> sync(Collection<DocumentKey> keys, Scope scope) {
        Set<DocumentKey> absent = new HashSet<>();
        List<DocumentKey> open = pass(keys, scope, absent);
        for (int passes = 1; !open.isEmpty(); passes++) {
            if (passes == MOST_PASSES) {
                throw new CopyProblem(
                        State.Waiting,
                        "Index " + target.name() + " of the target refuses the version of "
                                + CopyProblem.name(open.getFirst()) + ", because it remembers a deleted document. Set"
                                + " index.gc_deletes to 0ms there, as the operator does before each round.");
            }
            target.pauses().pause(UNTIL_FORGOTTEN);
            open = pass(open, scope, absent);
        }
        return absent;
    }

    /** Looks at each document once. Returns the keys of those that need another look. */
    private List<DocumentKey> pass(Collection<DocumentKey> keys, Scope scope, Set<DocumentKey> absent) {
        Deque<DocumentKey> open = new ArrayDeque<>(keys);
        List<DocumentKey> again = new ArrayList<>();
        while (!open.isEmpty()) {
            pages.next(
                    open.size(),
                    (size, mostBytes) -> {
                        List<DocumentKey> page = open.stream().limit(size).toList();
                        List<DocumentKey> left = syncPage(page, scope, mostBytes, absent);
                        page.forEach(key -> open.remove());
                        return again.addAll(left);
                    },
                    why -> tooLarge(CopyProblem.name(open.getFirst()), why));
        }
        return again;
    }

    CopyProblem tooLarge(String document, String why) {
        return new CopyProblem(
                State.Refused,
                "Index " + source.name() + ": " + document + " is too large. " + why
                        + " Make it smaller on the source, or delete it there.");
    }

    private List<DocumentKey> syncPage(List<DocumentKey> keys, Scope scope, int mostBytes, Set<DocumentKey> absent) {
        List<Optional<StoredDocument>> copies = target.get(keys, mostBytes);
        List<Optional<StoredDocument>> originals = source.get(keys, mostBytes);
        pages.saw(IntStream.range(0, keys.size())
                .mapToObj(i -> originals.get(i).or(() -> copies.get(i)))
                .flatMap(Optional::stream)
                .toList());
        DocumentComparison comparison = new DocumentComparison(target);
        List<StoredDocument> gone = new ArrayList<>();
        List<StoredDocument> inTheWay = new ArrayList<>();
        List<StoredDocument> written = new ArrayList<>();
        int equal = 0;
        for (int i = 0; i < keys.size(); i++) {
            DocumentKey key = keys.get(i);
            Optional<StoredDocument> copy = copies.get(i);
            if (!GoneDocumentRule.is(key, originals.get(i))) {
                absent.add(key);
                if (scope.deletes() && GoneDocumentRule.mayDelete(key, copy, originals.get(i))) {
                    gone.add(copy.get());
                }
                continue;
            }
            absent.remove(key);
            StoredDocument original = originals.get(i).orElseThrow();
            if (!scope.rewrites() && comparison.areEqual(original, copy)) {
                equal++;
            } else if (original.seqNo() <= scope.copiesUpTo() && hasRoomFor(key, copy, mostBytes)) {
                if (isInTheWay(copy, original)) {
                    inTheWay.add(copy.get());
                }
                written.add(original);
            }
        }
        if (!gone.isEmpty() || !inTheWay.isEmpty()) {
            // An index that was created again lacks all documents, and the target may have their last copy.
            source.requireSameIndex();
        }
        if (!written.stream().allMatch(scope::hasSeen)) {
            gate.pass();
        }
        List<DocumentKey> again = new ArrayList<>(writer.delete(gone, tally::deleted));
        if (!inTheWay.isEmpty()) {
            writer.delete(inTheWay, uncounted -> {});
            target.pauses().pause(UNTIL_FORGOTTEN);
        }
        Set<DocumentKey> conflicts = Set.copyOf(writer.write(written));
        again.addAll(conflicts);
        if (scope.verifies()) {
            written.removeIf(document -> conflicts.contains(document.key()));
            requireStored(written, mostBytes);
            tally.compared(equal + written.size());
        }
        return again;
    }

    /** Whether the target's shard has no other document with this ID that must stay. */
    private boolean hasRoomFor(DocumentKey key, Optional<StoredDocument> copy, int mostBytes) {
        DocumentKey other = copy.map(StoredDocument::key).orElse(key);
        if (other.equals(key) || GoneDocumentRule.mayDelete(other, copy, original(other, mostBytes))) {
            return true;
        }
        if (!GoneDocumentRule.is(key, original(key, mostBytes))) {
            return false;
        }
        throw new CopyProblem(
                State.Refused,
                "Index " + source.name() + ": " + CopyProblem.name(key) + " and " + CopyProblem.name(other)
                        + " have the same ID, and would replace each other in one shard of the target. Delete one of"
                        + " them on the source, or give it another ID.");
    }

    private Optional<StoredDocument> original(DocumentKey key, int mostBytes) {
        return source.get(List.of(key), mostBytes).getFirst();
    }

    static List<DocumentKey> keysOf(List<StoredDocument> documents) {
        return documents.stream().map(StoredDocument::key).toList();
    }

    private void requireStored(List<StoredDocument> written, int mostBytes) {
        List<Optional<StoredDocument>> stored = target.get(keysOf(written), mostBytes);
        DocumentComparison comparison = new DocumentComparison(target);
        for (int i = 0; i < written.size(); i++) {
            if (!comparison.areEqual(written.get(i), stored.get(i))) {
                throw new CopyProblem(
                        State.Differs,
                        "Index " + target.name() + " of the target does not return "
                                + CopyProblem.name(written.get(i).key()) + " as it was written.");
            }
        }
    }
}
