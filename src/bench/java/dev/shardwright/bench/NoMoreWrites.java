package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.Requests;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Waits until the operator has nothing more to do. */
public final class NoMoreWrites {
    /** Each poll reads the audit log. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    private NoMoreWrites() {}

    /**
     * Waits until the operator has written nothing for {@link BenchSetting#QUIET}. Returns the time of its last write,
     * or the time of the call if it wrote nothing.
     */
    public static Instant await(Installation installation) {
        return await(installation, write -> true);
    }

    /** The same, for an operator that never stops some writes. Only those that match count. */
    public static Instant await(Installation installation, Predicate<Requests.Request> counts) {
        Instant from = Instant.now();
        Instant[] last = {from};
        Instant[] polled = {from};
        AtomicInteger writes = new AtomicInteger();
        Waiting.until("no more writes", TIMEOUT, () -> writes + " writes in the last poll", () -> {
            Instant now = Instant.now();
            if (Duration.between(polled[0], now).compareTo(POLL_INTERVAL) < 0) {
                return false;
            }
            var made = installation
                    .requests(polled[0].minusSeconds(1), now)
                    .writes()
                    .where(counts);
            polled[0] = now;
            writes.set(made.size());
            made.all().forEach(r -> last[0] = r.at().isAfter(last[0]) ? r.at() : last[0]);
            return Duration.between(last[0], now).compareTo(BenchSetting.QUIET.seconds()) >= 0;
        });
        return last[0];
    }
}
