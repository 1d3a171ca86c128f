package dev.shardwright.simulation;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Without the operator's log: a line a write, in thousands of worlds, would cost more than the worlds. */
final class NoOperatorLog implements BeforeAllCallback, AfterAllCallback {
    // Kept here: a logger that nobody holds forgets its level.
    private static final Logger LOG = Logger.getLogger("dev.shardwright");
    private static final AtomicInteger CLASSES = new AtomicInteger();

    @Override
    public void beforeAll(ExtensionContext context) {
        CLASSES.incrementAndGet();
        LOG.setLevel(Level.OFF);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (CLASSES.decrementAndGet() == 0) {
            LOG.setLevel(null);
        }
    }
}
