package dev.shardwright.simulation.operator;

import dev.shardwright.cluster.observation.ClusterReadings;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.observation.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.observation.ElasticsearchSteps;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.simulation.Fault;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.Trace;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.simulation.elasticsearch.SimApi;
import dev.shardwright.simulation.kubernetes.Interruptions;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** Runs polls and steps in virtual time like the operator's real monitor: one at a time, and facts have an age. */
final class SimMonitor implements ElasticsearchSteps {
    private static final int TIME_OUT = 5_000;

    private final VirtualClock clock;
    private final SeededRandom random;
    private final Trace trace;
    private final SimApi api;
    private final Interruptions interruptions;
    private final SimOperator operator;
    private final ClusterReadings readings;
    private final Queue<ElasticsearchStep> steps = new ArrayDeque<>();
    private ElasticsearchFacts facts = ElasticsearchFacts.NONE;
    private PollMode interest = PollMode.STEADY;
    private long requestedAt;
    private int requests;
    private int timer;
    private int hanging;
    private boolean watched;
    private boolean busy;

    SimMonitor(
            VirtualClock clock,
            SeededRandom random,
            Trace trace,
            SimApi api,
            Interruptions interruptions,
            SimOperator operator) {
        this.clock = clock;
        this.random = random;
        this.trace = trace;
        this.api = api;
        this.interruptions = interruptions;
        this.operator = operator;
        this.readings = new ClusterReadings(clock);
    }

    /** Sets the percentage of polls that get no response. */
    void hang(int percent) {
        hanging = percent;
    }

    ElasticsearchFacts facts() {
        return facts;
    }

    void watch(List<String> endpoints, PollMode wanted) {
        api.ask(endpoints);
        boolean closer = wanted.compareTo(interest) > 0;
        boolean first = !watched;
        watched = true;
        interest = wanted;
        if (first || closer) {
            schedule(first ? random.between(0, 3_000) : 0);
        }
    }

    @Override
    public void request(ResourceID cluster, List<ElasticsearchStep> wanted) {
        interruptions.between("request " + wanted);
        forgetDetails();
        requests++;
        requestedAt = clock.now();
        steps.clear();
        steps.addAll(wanted);
        schedule(random.between(0, 50));
        interruptions.between("requested " + wanted);
    }

    private void forgetDetails() {
        facts = facts.withoutDetails();
    }

    private void schedule(long delay) {
        if (!busy) {
            int mine = ++timer;
            clock.after(
                    delay,
                    () -> operator.alive(this, () -> {
                        if (timer == mine) {
                            begin();
                        }
                    }));
        }
    }

    private void begin() {
        busy = true;
        if (!steps.isEmpty() && clock.now() - requestedAt > TIME_OUT) {
            steps.clear();
        }
        if (steps.isEmpty()) {
            poll();
        } else {
            take(steps.remove());
        }
    }

    private void take(ElasticsearchStep step) {
        interruptions.between("take " + step);
        if (step.execute(api) instanceof Reply.Failure) {
            steps.clear();
        }
        clock.after(
                random.between(5, 200),
                () -> operator.alive(this, () -> {
                    readings.invalidate();
                    begin();
                }));
    }

    private void poll() {
        int asked = requests;
        if (random.percent(hanging)) {
            trace.count(Fault.HANGING);
            clock.after(
                    TIME_OUT,
                    () -> operator.alive(this, () -> {
                        readings.invalidate();
                        publish(withPollFailure(FailureKind.TIMED_OUT), asked);
                    }));
            return;
        }
        ElasticsearchFacts read = read();
        int latency = random.percent(3) ? random.between(500, 3_000) : random.between(2, 60);
        clock.after(latency, () -> operator.alive(this, () -> publish(read, asked)));
    }

    /** Details from a poll that began before a change was requested are outdated, and are discarded. */
    private void publish(ElasticsearchFacts read, int asked) {
        ElasticsearchFacts before = facts;
        facts = read;
        if (asked != requests) {
            forgetDetails();
        }
        busy = false;
        schedule(steps.isEmpty() ? pause() : 0);
        if (!facts.meansTheSameAs(before)) {
            operator.wake();
        }
    }

    private long pause() {
        int interval = interest == PollMode.STEADY ? 10_000 : 1_000;
        int jitter = random.between(0, interval / 10);
        return (long) interval + jitter;
    }

    private ElasticsearchFacts read() {
        var failure = readings.read(api, interest.depth());
        return failure.isPresent()
                ? withPollFailure(failure.get().problem())
                : new ElasticsearchFacts(readings.known(), Optional.empty());
    }

    private ElasticsearchFacts withPollFailure(FailureKind problem) {
        Instant now = clock.instant();
        Instant since = facts.pollFailure().map(PollFailure::since).orElse(now);
        return new ElasticsearchFacts(facts.known(), Optional.of(new PollFailure(problem, "simulated", since, now)));
    }
}
