package dev.shardwright.migration.documents.worker;

import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.util.List;
import java.util.function.Function;

/** How many documents of an index one request asks for. It follows their size, which is not known before they are read. */
final class PageSize {
    private static final int MOST_DOCUMENTS = 4096;
    private static final int GROWTH = 8;
    private static final int WANTED_BYTES = 3 << 20;

    /** The read of a larger page is given up. Each worker can hold four times this, and all must fit into 512Mi. */
    private static final int MOST_BYTES = 12 << 20;

    /** About what an answer has for each document besides its source. */
    private static final int OVERHEAD = 100;

    interface Page<T> {
        T handle(int documents, int mostBytes);
    }

    private final Workers workers;
    private final ReadRate rate;
    private volatile int documents = GROWTH;

    /** After a page that was too large, the size grows slowly, because more large documents are likely. */
    private volatile int growth = GROWTH;

    PageSize(Workers workers, ReadRate rate) {
        this.workers = workers;
        this.rate = rate;
    }

    /**
     * Handles one page, and repeats that with fewer documents while it is too large.
     *
     * @param left how many documents there are at most
     * @param tooLarge gives the error for a single document that is too large
     */
    <T> T next(int left, Page<T> page, Function<String, CopyProblem> tooLarge) {
        boolean alone = false;
        for (int size = Math.min(left, documents); ; size = Math.max(1, size / GROWTH)) {
            int asked = size;
            int mostBytes = alone ? DocumentsApi.LARGEST_ANSWER : MOST_BYTES;
            try {
                return workers.withPage(alone, () -> page.handle(asked, mostBytes));
            } catch (DocumentsException e) {
                if (alone) {
                    throw tooLarge.apply(e.getMessage());
                }
                alone = size == 1;
                documents = Math.max(1, size / GROWTH);
                growth = 2;
            }
        }
    }

    void saw(List<StoredDocument> page) {
        if (page.isEmpty()) {
            return;
        }
        long bytes =
                page.stream().mapToLong(one -> one.source().length() + OVERHEAD).sum();
        long fitting = Math.min(WANTED_BYTES, rate.bytesPerSecond()) * page.size() / bytes;
        long grown = Math.max(documents, (long) growth * page.size());
        documents = Math.clamp(Math.min(fitting, grown), 1, MOST_DOCUMENTS);
    }
}
