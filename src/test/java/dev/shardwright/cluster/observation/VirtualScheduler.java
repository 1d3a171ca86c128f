package dev.shardwright.cluster.observation;

import dev.shardwright.simulation.VirtualClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs its tasks as events of a virtual clock. */
final class VirtualScheduler extends ScheduledThreadPoolExecutor {
    private final List<Instant> scheduled = new ArrayList<>();
    private final VirtualClock clock;

    VirtualScheduler(VirtualClock clock) {
        super(0);
        this.clock = clock;
    }

    /** The times of all tasks so far. */
    List<Instant> scheduled() {
        return scheduled;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
        Task task = new Task(command);
        scheduled.add(clock.instant().plusMillis(unit.toMillis(delay)));
        clock.after(unit.toMillis(delay), task);
        return task;
    }

    /** The event of a cancelled task does nothing. */
    private static final class Task extends FutureTask<Void> implements ScheduledFuture<Void> {
        Task(Runnable command) {
            super(command, null);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return 0;
        }

        @Override
        public int compareTo(Delayed other) {
            return 0;
        }
    }
}
