package dev.shardwright.simulation;

import dev.shardwright.simulation.elasticsearch.Index;
import dev.shardwright.simulation.guarantee.ForeignThingsSurvive;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.simulation.story.FaultRates;
import dev.shardwright.simulation.story.Story;
import dev.shardwright.simulation.story.User;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One story, told to its end: everything that happens follows from the seed. */
public final class Simulation {
    private static final long PATIENCE = 360_000;
    private static final int ARRIVALS = 30_000;
    private static final int INJECTED_FAULTS = 60_000;
    /** Per cent of changes during which somebody deletes a StatefulSet and leaves its pods behind. */
    private static final int ORPHANS = 10;

    private final World world;
    private final EventLoop loop;
    private final FaultInjector injector;
    private final SeededRandom random;
    private final SeededRandom orphans;
    private final Story story;

    private Simulation(long seed, Story story, ReconciliationFactory factory, boolean traced) {
        this.random = new SeededRandom(seed ^ 0x5eed);
        // Separate random numbers: the other faults of a seed stay the same.
        this.orphans = new SeededRandom(seed ^ 0x0fa4);
        this.story = story;
        this.world = new World(random.apart(), story.first(), random.percent(60), factory, traced);
        this.loop = new EventLoop(world);
        this.injector = new FaultInjector(world);
    }

    /**
     * How a story ended.
     *
     * @param failure what went wrong; empty when nothing did
     * @param trace   what happened, if it was to be kept
     */
    public record Ending(Optional<Throwable> failure, List<String> trace, World world) {
        /** Of a story that is told now. */
        static Ending of(World world, Runnable story) {
            Optional<Throwable> failure = Optional.empty();
            try {
                story.run();
            } catch (RuntimeException e) {
                failure = Optional.of(e);
            }
            return new Ending(failure, world.trace().lines(), world);
        }
    }

    /** Tells a story with the random numbers of a seed. */
    public static Ending run(long seed, Story story, ReconciliationFactory factory, boolean traced) {
        Simulation simulation = new Simulation(seed, story, factory, traced);
        return Ending.of(simulation.world, simulation::tell);
    }

    private void tell() {
        world.trace().say("user", "applies ", story.first().nodePools());
        world.operator().start();
        world.clock().after(random.between(0, ARRIVALS), this::indices);
        for (Story.Chapter chapter : story.chapters()) {
            if (chapter.patient()) {
                loop.until(PATIENCE);
            }
            loop.pass(chapter.pause());
            become(chapter.faultRates());
            world.trace().say("user", chapter.what(), ", faultRates ", chapter.faultRates());
            world.trace().count(chapter.edit());
            world.edit(chapter.spec());
            if (orphans.percent(ORPHANS)) {
                world.clock().after(orphans.between(0, ARRIVALS / 2), this::orphanPods);
            }
        }
        // Until everything that was to befall the world has befallen it.
        loop.pass(story.isCalm() ? ARRIVALS : INJECTED_FAULTS);
        loop.end();
    }

    /** A user's indices, and an administrator's settings. */
    private void indices() {
        int count = random.between(1, 3);
        // What the operator read a moment ago cannot know of them.
        world.disturb(User.NEWS);
        for (int i = 0; i < count; i++) {
            world.elasticsearch()
                    .routing()
                    .create(new Index(
                            "index-" + i,
                            random.between(1, 2),
                            random.between(0, 2),
                            random.percent(20),
                            7_172_999,
                            random.between(1, 60) * 1_000_000L,
                            Map.of()));
        }
        if (random.percent(30)) {
            world.elasticsearch().routing().allocation().settings().put("exclude._name", ForeignThingsSurvive.STRANGER);
        }
        if (random.percent(30)) {
            world.elasticsearch().votes().excludeStranger(ForeignThingsSurvive.STRANGER);
        }
    }

    private void become(FaultRates faultRates) {
        loop.become(faultRates);
        for (int i = 0; i < faultRates.lostHosts(); i++) {
            world.clock().after(random.between(0, INJECTED_FAULTS), this::loseHost);
        }
        for (int i = 0; i < faultRates.deletedPods(); i++) {
            world.clock().after(random.between(0, INJECTED_FAULTS), this::deletePod);
        }
    }

    private void loseHost() {
        String host = random.pick(List.copyOf(world.hosts().zones().keySet()));
        if (world.hosts().isUp(host)) {
            injector.loseHost(host);
            world.clock().after(random.between(20_000, 400_000), () -> {
                if (!world.hosts().isUp(host)) {
                    injector.bringBack(host);
                }
            });
        }
    }

    /** The operator is away in half of the cases. */
    private void orphanPods() {
        List<StatefulSet> sets = world.store().list(StatefulSet.class);
        if (!sets.isEmpty()) {
            if (orphans.percent(50)) {
                world.operator().crash();
            }
            injector.orphanPods(orphans.pick(sets));
        }
    }

    /** Not one that a deleted StatefulSet left behind: if the spec has dropped its pool, only a user can bring it back. */
    private void deletePod() {
        List<Pod> pods = world.store().list(Pod.class).stream()
                .filter(pod -> !pod.getMetadata().getOwnerReferences().isEmpty())
                .toList();
        if (!pods.isEmpty()) {
            injector.deletePod(random.pick(pods));
        }
    }
}
