package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.simulation.incident.Fault;
import dev.shardwright.simulation.incident.Incident;
import dev.shardwright.simulation.incident.IncidentStory;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.simulation.story.Edit;
import dev.shardwright.simulation.story.Story;
import dev.shardwright.times.SuiteShare;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the real reconcile in many simulated worlds. {@code -Dsimulation.seed=7} runs the story of one seed. {@code
 * -Dsimulation.runs=100000} runs this number of seeds, starting from that seed.
 */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class SimulationTest {
    /** With this number of stories, every edit and every fault occurs. */
    private static final int MANY = 1_200;

    private static final int FEW = 6;
    private static final int COMBINED = 200;

    @Test
    @DisplayName("every guarantee holds in every story, and a full run covers every edit and fault")
    void guaranteesHold() {
        long first = Long.getLong("simulation.seed", 1);
        int usual = SuiteShare.ALL ? MANY : FEW;
        long runs = Long.getLong("simulation.runs", Long.getLong("simulation.seed") == null ? usual : 1);
        Map<Enum<?>, Integer> happened = check(
                LongStream.range(first, first + runs),
                seed -> IncidentStory.has(seed) ? IncidentStory.run(seed, false) : run(seed, Story.of(seed)),
                seed -> IncidentStory.has(seed)
                        ? IncidentStory.run(seed, true).report(seed)
                        : MinimizedStory.of(seed, Story.of(seed)).toString());
        if (runs >= MANY) {
            List<Enum<?>> all = new ArrayList<>(List.of(Edit.values()));
            all.addAll(List.of(Fault.values()));
            all.addAll(List.of(Incident.values()));
            assertThat(happened).containsOnlyKeys(all);
        }
    }

    @Test
    @DisplayName("every guarantee holds if one edit has two changes")
    void combinedChanges() {
        LongStream drainsBehindNewerPrimaries = LongStream.of(100, 950);
        check(
                LongStream.concat(drainsBehindNewerPrimaries, LongStream.rangeClosed(1, SuiteShare.ALL ? COMBINED : 1)),
                seed -> Story.combined(new SeededRandom(seed)));
    }

    @Test
    @DisplayName("seeds that once found a bug succeed, as long and as short stories")
    void regressionSeeds() {
        check(regressions(), seed -> Story.any(new SeededRandom(seed)));
        check(regressions(), seed -> Story.brief(new SeededRandom(seed)));
    }

    @Test
    @DisplayName("incidents that once found a bug succeed")
    void regressionIncidents() {
        check(
                SeedFiles.lines("incident-seeds.txt").stream().mapToLong(Long::parseLong),
                seed -> IncidentStory.run(seed, false),
                seed -> IncidentStory.run(seed, true).report(seed));
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        StoredMessages.assertNotRead(SuiteShare.ALL ? 50 : 1, seed -> {
            Simulation.Result result =
                    IncidentStory.has(seed) ? IncidentStory.run(seed, false) : run(seed, Story.of(seed));
            assertThat(result.failure()).as("seed %d", seed).isEmpty();
        });
    }

    private static LongStream regressions() {
        return SeedFiles.lines("regression-seeds.txt").stream().mapToLong(Long::parseLong);
    }

    private static Simulation.Result run(long seed, Story story) {
        return Simulation.run(seed, story, ReconciliationFactory.REAL, false);
    }

    private static void check(LongStream seeds, LongFunction<Story> stories) {
        check(seeds, seed -> run(seed, stories.apply(seed)), seed -> MinimizedStory.of(seed, stories.apply(seed))
                .toString());
    }

    /** Returns how often each change, fault and incident has occurred. */
    private static Map<Enum<?>, Integer> check(
            LongStream seeds, LongFunction<Simulation.Result> stories, LongFunction<String> report) {
        Map<Enum<?>, Integer> happened = new ConcurrentHashMap<>();
        Optional<Long> failed = seeds.parallel()
                .filter(seed -> {
                    Simulation.Result result = stories.apply(seed);
                    result.world().trace().counts().forEach((what, count) -> happened.merge(what, count, Integer::sum));
                    return result.failure().isPresent();
                })
                .boxed()
                .findFirst();
        failed.ifPresent(seed -> fail(report.apply(seed)));
        return happened;
    }
}
