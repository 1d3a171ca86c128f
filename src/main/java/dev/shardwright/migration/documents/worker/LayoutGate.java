package dev.shardwright.migration.documents.worker;

import dev.shardwright.migration.documents.order.CopyOrder.IndexCopy;
import dev.shardwright.migration.documents.order.LayoutRequest;
import java.time.Duration;

/** Keeps a document from the target until that is prepared for the mappings under which the source has indexed it. */
final class LayoutGate {
    private static final Duration POLL = Duration.ofMillis(100);

    private final CopyContext context;
    private final IndexSide source;
    private final boolean keepsMappings;
    private volatile String revision;

    LayoutGate(CopyContext context, IndexSide source, IndexCopy index) {
        this.context = context;
        this.source = source;
        this.keepsMappings = index.keepsMappings();
        this.revision = index.revision();
    }

    /** Whether the mappings of the copy change with those of the source. */
    boolean followsSource() {
        return !keepsMappings;
    }

    /**
     * Waits until the copy is prepared for the present mappings of the source. Afterwards, each document that the source had before
     * this call may be written.
     */
    void pass() {
        if (keepsMappings && revision == null) {
            return;
        }
        String now = source.ask(api -> api.revision(source.name()));
        if (now.equals(revision)) {
            return;
        }
        source.requireSameIndex();
        LayoutRequest request = LayoutRequest.of(source.name());
        context.tally().asks(request);
        try {
            while (context.control().read(request.id(), LayoutRequest.class).isEmpty()) {
                context.pauses().pause(POLL);
            }
        } finally {
            context.tally().asksNoLonger(request);
        }
        revision = now;
    }
}
