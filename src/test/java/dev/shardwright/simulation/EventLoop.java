package dev.shardwright.simulation;

import dev.shardwright.simulation.incident.Fault;
import dev.shardwright.simulation.story.FaultRates;
import dev.shardwright.simulation.story.User;
import java.time.Duration;
import java.util.List;

/** Runs the events of a world, and checks every guarantee after each of them. */
public final class EventLoop {
    private static final long LONGEST = 3_600_000;
    private static final long QUIET = 120_000;
    private static final int STEP = 1_000;
    /** The interval in which the user reads the status, in milliseconds. */
    private static final int READS = 60_000;

    private final World world;

    public EventLoop(World world) {
        this.world = world;
    }

    /** Advances the clock by this number of milliseconds. */
    public void advance(long time) {
        long end = world.clock().now() + time;
        while (world.clock().next(end)) {
            world.guarantees().check();
        }
    }

    /** Advances the clock until the cluster has converged, or until the limit. Returns the remaining differences. */
    public List<String> until(long limit) {
        long end = world.clock().now() + limit;
        long readAgain = world.clock().now() + READS;
        List<String> differences = Convergence.differences(world);
        while (!differences.isEmpty() && world.clock().now() < end) {
            advance(STEP);
            differences = Convergence.differences(world);
            if (world.clock().now() > readAgain) {
                readAgain = world.clock().now() + READS;
                User.read(world);
            }
        }
        return differences;
    }

    public void setFaultRates(FaultRates faultRates) {
        world.interruptions().setFaultRates(faultRates.apiErrors(), faultRates.crashes());
        world.api().setFaultRates(faultRates);
        world.operator().setFaultRates(faultRates.lag(), faultRates.hanging());
        if (faultRates.isLate()) {
            world.trace().count(Fault.LATE_EVENTS);
        }
    }

    /** Stops all faults. The cluster must then converge, and the operator must stop writing. */
    public void end() {
        setFaultRates(FaultRates.NONE);
        world.hosts().down().forEach(world.kubelets()::bringBack);
        settle();
        quiet();
    }

    /** Advances the clock until the cluster has converged. Fails after one hour. */
    public void settle() {
        List<String> differences = until(LONGEST);
        if (!differences.isEmpty()) {
            throw new Violation("Convergence", "after an hour without faults: " + differences);
        }
    }

    /** Checks that the operator writes nothing for a cluster that has converged. */
    private void quiet() {
        advance(QUIET / 4);
        // The last shards have filled the disks after their last reading, and the next one is due within a minute.
        // The reading of the kept copies can take that turn.
        advance(Duration.ofMinutes(2).toMillis());
        if (world.resource().live().getStatus().health().equals("yellow")) {
            // The operator asks about a replica only after it has waited for a while, and then writes its advice.
            advance(QUIET);
        }
        int before = world.kubernetes().writes() + world.operator().statusWrites();
        advance(QUIET);
        int after = world.kubernetes().writes() + world.operator().statusWrites();
        if (after != before) {
            throw new Violation("SettledWritesNothing", (after - before) + " writes in a settled cluster");
        }
    }
}
