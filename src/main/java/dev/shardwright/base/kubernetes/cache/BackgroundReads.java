package dev.shardwright.base.kubernetes.cache;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads data about resources in the background, so that no reconcile waits for it. Each resource has one request at a time,
 * and its last result stays until there is a new one.
 *
 * @param <T> the result
 */
public final class BackgroundReads<T> {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundReads.class);

    private final InstantSource clock;
    private final Executor workers;
    private final Function<T, ?> meaning;
    private final Consumer<ResourceID> changed;
    private final Map<ResourceID, Entry<T>> entries = new ConcurrentHashMap<>();

    /** @param at when the request has started, or when it has ended */
    private record Entry<T>(Object query, Optional<T> result, Instant at, boolean running) {}

    /**
     * Creates an object without results.
     *
     * @param workers runs the requests, which may take a minute
     * @param meaning the part of a result whose changes are reported
     * @param changed called with each resource whose result has changed; may be slow
     */
    public BackgroundReads(
            InstantSource clock, Executor workers, Function<T, ?> meaning, Consumer<ResourceID> changed) {
        this.clock = clock;
        this.workers = workers;
        this.meaning = meaning;
        this.changed = changed;
    }

    /** A new virtual thread for each request. */
    public static Executor threads(String name) {
        return task -> Thread.ofVirtual().name(name).start(task);
    }

    /**
     * The last result; empty if there is none yet. If it is older than {@code lasts}, the request is sent again.
     *
     * @param query what is asked: a result for another query is not used
     * @param request gets the last result, and returns the new one
     */
    public synchronized Optional<T> read(
            ResourceID resource, Object query, Duration lasts, Function<Optional<T>, T> request) {
        Entry<T> last = entries.get(resource);
        boolean same = last != null && last.query().equals(query);
        if (same && (last.running() || last.at().plus(lasts).isAfter(clock.instant()))) {
            return last.result();
        }
        Entry<T> next = new Entry<>(query, same ? last.result() : Optional.empty(), clock.instant(), true);
        entries.put(resource, next);
        workers.execute(() -> run(resource, next, request));
        return next.result();
    }

    private void run(ResourceID resource, Entry<T> started, Function<Optional<T>, T> request) {
        Optional<T> before = started.result();
        Optional<T> result = before;
        try {
            result = Optional.of(request.apply(before));
        } catch (RuntimeException e) {
            LOG.error("internal error while reading data about {}", resource, e);
        }
        // Otherwise, the resource was deleted, or there is another query.
        boolean wanted =
                entries.replace(resource, started, new Entry<>(started.query(), result, clock.instant(), false));
        if (wanted && !result.map(meaning).equals(before.map(meaning))) {
            changed.accept(resource);
        }
    }

    /** The last result; empty if there is none yet. */
    public Optional<T> last(ResourceID resource) {
        return Optional.ofNullable(entries.get(resource)).flatMap(Entry::result);
    }

    /** Whether there has been a request for the resource, also one that still runs. */
    public boolean wasAsked(ResourceID resource) {
        return entries.containsKey(resource);
    }

    public void forget(ResourceID resource) {
        entries.remove(resource);
    }
}
