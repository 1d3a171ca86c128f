package dev.shardwright.cluster.observation;

import dev.shardwright.cluster.observation.ClusterReadings.Depth;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.observation.ElasticsearchMonitor.PollMode;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.elasticsearch.cluster.Statistics;
import dev.shardwright.elasticsearch.target.Target;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;

/**
 * The polls, steps and facts of one cluster. There is always a next poll while the cluster has an address. Steps run at
 * the beginning of a poll, so the facts that it reads afterwards are valid. If it takes long to read the shards of a
 * large cluster, the next pause is longer. During a change, health checks between polls end a pause if the health has changed.
 */
final class ElasticsearchWatch {
    /** The first poll in STEADY waits up to this long: an operator that starts has to poll all clusters. */
    private static final Duration FIRST_SPREAD = Duration.ofSeconds(3);

    /** Older steps belong to a plan that may be outdated. */
    private static final Duration MAX_AGE_OF_STEPS = Duration.ofSeconds(5);

    /** The minimum time between steps. It limits steps that have no effect and are requested again and again. */
    private static final Duration PAUSE_AFTER_STEPS = Duration.ofSeconds(1);

    /** The time between two health checks. A node that is back, or a cluster that is green again, is noticed within this time. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /** A pause is this many times as long as it took to read the details, up to {@link #LONGEST_PAUSE}. */
    private static final int PAUSE_FACTOR = 5;

    /** With a longer one, facts would become too old for decisions. No pause is shorter than the reading before it. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final ElasticsearchReader reader;
    private final StepRunner runner;
    private final PollScheduler scheduler;
    private final InstantSource clock;
    private final Runnable onChange;
    private volatile ElasticsearchFacts facts = ElasticsearchFacts.NONE;
    private Optional<Target> wanted = Optional.empty();
    private PollMode pollMode = PollMode.STEADY;
    private Optional<Future<?>> next = Optional.empty();
    private Optional<Requested> requested = Optional.empty();
    private boolean awaited; // a plan needs facts from after its steps
    private boolean pausesAfterSteps; // the last poll ran steps, and the next has not begun
    private boolean polling;
    private boolean again;
    private boolean ended;
    private Duration lastDetails = Duration.ZERO; // how long it took to read them
    private Duration restOfPause = Duration.ZERO; // after the next health check; zero if a poll comes next
    private List<ElasticsearchStep> lastSteps = List.of();

    /** @param onChange called when the meaning of the facts has changed; may be slow */
    ElasticsearchWatch(
            ElasticsearchReader reader,
            StepRunner runner,
            PollScheduler scheduler,
            InstantSource clock,
            Runnable onChange) {
        this.reader = reader;
        this.runner = runner;
        this.scheduler = scheduler;
        this.clock = clock;
        this.onChange = onChange;
    }

    private record Requested(List<ElasticsearchStep> steps, Instant at) {}

    /** The input of a poll; {@code steps} is empty if there are none. */
    private record PollInput(ElasticsearchFacts before, List<ElasticsearchStep> steps, Target target, Depth depth) {}

    ElasticsearchFacts facts() {
        return facts;
    }

    /** Uses the connection of the polls, and can run at the same time. */
    Reply<Statistics> statistics() {
        Optional<PollFailure> pollFailure = facts.pollFailure();
        return pollFailure.isPresent()
                ? Reply.failure(pollFailure.get().problem(), pollFailure.get().message())
                : reader.opened().map(ElasticsearchApi.Connection::statistics).orElseGet(ElasticsearchWatch::notPolled);
    }

    static <T> Reply<T> notPolled() {
        return Reply.failure(FailureKind.NO_ENDPOINT, "The cluster was not polled yet.");
    }

    synchronized void configure(Target target, PollMode newMode) {
        boolean first = wanted.isEmpty();
        boolean closer = newMode.compareTo(pollMode) > 0;
        boolean mayBeReachable =
                facts.pollFailure().isPresent() && !wanted.equals(Optional.of(target)); // for example, a new address
        wanted = Optional.of(target);
        pollMode = newMode;
        if (closer || mayBeReachable) {
            again = polling;
            schedule(Duration.ZERO);
        } else if (first) {
            schedule(scheduler.spread(FIRST_SPREAD));
        }
    }

    synchronized void request(List<ElasticsearchStep> steps) {
        requested = Optional.of(new Requested(List.copyOf(steps), clock.instant()));
        awaited = true;
        facts = facts.withoutDetails().with(facts.stepFailure().filter(failure -> failure.isOfOneOf(steps)));
        if (!pausesAfterSteps) {
            schedule(Duration.ZERO);
        }
    }

    synchronized void end() {
        ended = true;
        next.ifPresent(future -> future.cancel(false));
        scheduler.work(reader::close);
    }

    private void schedule(Duration delay) {
        schedule(delay, delay);
    }

    /** Schedules a poll, or a health check if the pause is longer than the time until that. */
    private void schedule(Duration pause, Duration untilCheck) {
        if (!polling && !ended && scheduler.isRunning()) {
            Duration delay = shorter(pause, untilCheck);
            restOfPause = pause.minus(delay);
            next.ifPresent(future -> future.cancel(false));
            next = Optional.of(scheduler.schedule(delay, this::start));
        }
    }

    private void start() {
        Optional<Target> toCheck;
        synchronized (this) {
            if (polling || ended) {
                return;
            }
            polling = true;
            // Only steps that are repeated must wait for the end of the pause.
            boolean newSteps =
                    requested.filter(r -> !r.steps().equals(lastSteps)).isPresent();
            toCheck = wanted.filter(
                    target -> restOfPause.isPositive() && pollMode.depth().hasDetails() && !newSteps);
        }
        scheduler.work(() -> toCheck.ifPresentOrElse(this::checkHealth, this::poll));
    }

    private void checkHealth(Target target) {
        Instant began = clock.instant();
        boolean changed = true;
        try {
            changed = reader.healthChanged(target);
        } finally {
            afterCheck(changed, Duration.between(began, clock.instant()).abs());
        }
    }

    private synchronized void afterCheck(boolean changed, Duration took) {
        polling = false;
        Duration rest = restOfPause.minus(took);
        boolean now = changed || again || !rest.isPositive() || (requested.isPresent() && !pausesAfterSteps);
        again = false;
        schedule(now ? Duration.ZERO : rest, longer(CHECK_INTERVAL, took.multipliedBy(PAUSE_FACTOR)));
    }

    private void poll() {
        PollInput input = begin();
        ElasticsearchFacts after = input.before();
        boolean changed;
        try {
            after = reader.read(afterSteps(input), input.target(), input.depth());
        } finally {
            changed = finish(after, !input.steps().isEmpty(), reader.detailsTook());
        }
        if (changed) {
            onChange.run();
        }
    }

    private synchronized PollInput begin() {
        Instant oldest = clock.instant().minus(MAX_AGE_OF_STEPS);
        List<ElasticsearchStep> steps = requested
                .filter(request -> !ended && !request.at().isBefore(oldest))
                .map(Requested::steps)
                .orElse(List.of());
        requested = Optional.empty();
        pausesAfterSteps = false;
        lastSteps = steps;
        Depth depth = pollMode.depth();
        return new PollInput(
                facts,
                steps,
                wanted.orElseThrow(),
                depth == Depth.BUDGET && !steps.isEmpty()
                        ? Depth.MEMBERS
                        : depth); // the voting configuration may have changed
    }

    private ElasticsearchFacts afterSteps(PollInput input) {
        ElasticsearchFacts before = input.before();
        if (input.steps().isEmpty()) {
            // A plan that has steps asks for details, so the step that failed is no longer needed.
            return input.depth().hasDetails() ? before : before.with(Optional.empty());
        }
        return before.with(runner.run(input.steps(), () -> reader.connection(input.target())));
    }

    /** Stores the result of a poll. Returns whether its meaning has changed, or a plan waits for it. */
    private synchronized boolean finish(ElasticsearchFacts read, boolean tookSteps, Duration detailsTook) {
        polling = false;
        lastDetails = detailsTook;
        if (ended) {
            return false;
        }
        ElasticsearchFacts before = facts;
        facts = requested.isPresent() ? read.withoutDetails() : read;
        boolean holds = requested.isEmpty() && read.pollFailure().isEmpty();
        boolean changed = (awaited && holds) || !facts.meansTheSameAs(before);
        awaited &= !holds;
        pausesAfterSteps = tookSteps;
        if (!hasNothingToPoll(tookSteps)) {
            Duration pause = pause();
            boolean checks = pollMode.depth().hasDetails() && read.pollFailure().isEmpty();
            schedule(pause, checks ? longer(CHECK_INTERVAL, lastDetails) : pause);
        }
        again = false;
        return changed;
    }

    /** Without an address there is nothing to poll, until the target changes or steps are requested. */
    private boolean hasNothingToPoll(boolean tookSteps) {
        boolean unreachable = facts.pollFailure()
                .filter(t -> t.problem() == FailureKind.NO_ENDPOINT)
                .isPresent();
        return unreachable
                && !tookSteps
                && requested.isEmpty()
                && wanted.orElseThrow().endpoints().isEmpty();
    }

    private Duration pause() {
        Duration forDetails = longer(lastDetails, shorter(lastDetails.multipliedBy(PAUSE_FACTOR), LONGEST_PAUSE));
        Duration regular = scheduler.lengthened(longer(forDetails, pollMode.interval()));
        if (pausesAfterSteps) {
            return shorter(scheduler.lengthened(PAUSE_AFTER_STEPS), regular);
        }
        return again || requested.isPresent() ? Duration.ZERO : regular;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
