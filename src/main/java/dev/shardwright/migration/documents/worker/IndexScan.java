package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.DocumentSync.Scope;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.KeyPage;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import java.util.Iterator;
import java.util.List;

/**
 * Looks at each document of one side, by scrolls over slices. This needs no sequence numbers on the source. A killed pod
 * or an expired scroll repeats one slice.
 *
 * @param id names the progress of this scan and this pod
 */
record IndexScan(CopyContext context, DocumentSync sync, IndexSide index, String id) {
    /**
     * How many slices a scan has for each shard. For each slice, a shard reads all of its IDs, so more slices would
     * cost more than a repetition.
     */
    private static final int SLICES_PER_SHARD = 8;

    /** The default of index.max_slices_per_scroll. */
    private static final int MOST_SLICES = 1024;

    record Scanned(int slices) {}

    void run(Scope scope) {
        int slices = Math.min(
                MOST_SLICES,
                SLICES_PER_SHARD
                        * Math.max(sync.source().shards(), context.share().pods()));
        index.refresh();
        int first =
                context.control().read(id, Scanned.class).map(Scanned::slices).orElse(0);
        for (int slice = first; slice < slices; slice++) {
            if (context.share().has(index.uuid(), slice)) {
                int part = slice;
                CopyProblem.within(id, () -> scan(part, slices, scope));
                context.control().write(id, new Scanned(slice + 1));
                context.tally().advanced(id);
            }
        }
    }

    private boolean scan(int slice, int slices, Scope scope) {
        try (Scroll scroll = new Scroll(slice, slices)) {
            Workers.inOrder(() -> scroll, keys -> sync.sync(keys, scope), (keys, absent) -> {});
            return true;
        }
    }

    private final class Scroll implements Iterator<List<DocumentKey>>, AutoCloseable {
        private final KeyPage first;
        private String scrollId;
        private long read;

        Scroll(int slice, int slices) {
            first = index.ask(api -> api.firstKeys(index.name(), slice, slices));
            scrollId = first.scrollId();
        }

        @Override
        public boolean hasNext() {
            return read < first.total();
        }

        @Override
        public List<DocumentKey> next() {
            try {
                KeyPage page = read == 0 ? first : index.cluster().once(api -> api.nextKeys(scrollId));
                if (page.keys().isEmpty()) {
                    throw lost("It has ended after " + read + " of " + first.total() + " documents.");
                }
                scrollId = page.scrollId();
                read += page.keys().size();
                return page.keys();
            } catch (DocumentsException e) {
                throw lost(e.getMessage());
            }
        }

        private CopyProblem lost(String why) {
            return new CopyProblem(State.Waiting, index.cluster().about(index.name(), "a scroll is repeated. " + why));
        }

        @Override
        public void close() {
            try {
                index.cluster().once(api -> {
                    api.endScroll(scrollId);
                    return true;
                });
            } catch (DocumentsException e) {
                // It expires by itself, and some logins may not end it.
            }
        }
    }
}
