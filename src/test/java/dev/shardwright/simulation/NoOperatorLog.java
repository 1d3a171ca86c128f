package dev.shardwright.simulation;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Turns off the operator's log. Logging each write of thousands of stories would take longer than the stories. */
public final class NoOperatorLog implements BeforeAllCallback, AfterAllCallback {
    // A strong reference: a logger loses its level when it is garbage collected.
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
