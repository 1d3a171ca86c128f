package dev.shardwright.simulation;

import dev.shardwright.simulation.story.FaultRates;
import dev.shardwright.simulation.story.User;
import java.util.List;

/** Runs the events of a world, and checks every guarantee after each of them. */
final class EventLoop {
    private static final long LONGEST = 3_600_000;
    private static final long QUIET = 120_000;
    private static final int STEP = 1_000;
    /** How often a user looks at the status. */
    private static final int READS = 60_000;

    private final World world;

    EventLoop(World world) {
        this.world = world;
    }

    /** Lets so many milliseconds pass. */
    void pass(long time) {
        long end = world.clock().now() + time;
        while (world.clock().next(end)) {
            world.guarantees().check();
        }
    }

    /** Lets time pass until all is as it should be. Returns what is not when time is up. */
    List<String> until(long limit) {
        long end = world.clock().now() + limit;
        long readAgain = world.clock().now() + READS;
        List<String> lacks = Convergence.lacks(world);
        while (!lacks.isEmpty() && world.clock().now() < end) {
            pass(STEP);
            lacks = Convergence.lacks(world);
            if (world.clock().now() > readAgain) {
                readAgain = world.clock().now() + READS;
                User.read(world);
            }
        }
        return lacks;
    }

    /** From now on the world is like that. */
    void become(FaultRates faultRates) {
        world.interruptions().become(faultRates.apiErrors(), faultRates.crashes());
        world.api().become(faultRates.failures(), faultRates.gaps());
        world.operator().become(faultRates.lag(), faultRates.hanging());
        if (faultRates.isLate()) {
            world.trace().count(Fault.LATE_EVENTS);
        }
    }

    /** No more faults: all must become as it should be, and stay so. */
    void end() {
        become(FaultRates.NONE);
        world.hosts().down().forEach(world.kubelets()::bringBack);
        settle();
        quiet();
    }

    /** All becomes as it should be. */
    void settle() {
        List<String> lacks = until(LONGEST);
        if (!lacks.isEmpty()) {
            throw new Violation("Convergence", "after an hour without faults: " + lacks);
        }
    }

    /** Where all is as it should be, nothing is written. */
    private void quiet() {
        pass(QUIET / 4);
        int before = world.kubernetes().writes() + world.operator().statusWrites();
        pass(QUIET);
        int after = world.kubernetes().writes() + world.operator().statusWrites();
        if (after != before) {
            throw new Violation("SettledWritesNothing", (after - before) + " writes in a settled cluster");
        }
    }
}
