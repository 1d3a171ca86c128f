package dev.shardwright.bench.sections;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;

import dev.shardwright.bench.BenchSetting;
import dev.shardwright.bench.Headline;
import dev.shardwright.bench.Installation;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.RestartFigures;
import dev.shardwright.bench.RestartFigures.Run;
import dev.shardwright.bench.Section;
import dev.shardwright.bench.eck.ComparedCluster;
import dev.shardwright.bench.eck.Contender;
import dev.shardwright.bench.eck.Eck;
import dev.shardwright.bench.eck.EckProcess;
import dev.shardwright.bench.eck.EckProgram;
import dev.shardwright.bench.eck.Shardwright;
import dev.shardwright.e2e.application.Style;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.clients.ApplicationPod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** What an application sees of rolling restarts, with and without the advice of the manual. Neither the cluster nor a request has a setting for partial results. It measures no time. */
public final class RestartsSection implements Section {
    @Override
    public String name() {
        return Headline.RESTARTS;
    }

    @Override
    public String title() {
        return "An application during rolling restarts of 3 nodes";
    }

    @Override
    public void checkSettings() {
        eck().ifPresent(eck -> Console.print("using ECK " + eck.version()));
    }

    @Override
    public String programs() {
        return Section.super.programs()
                + eck().map(eck -> ", ECK " + eck.version()).orElse("");
    }

    private static Optional<EckProgram> eck() {
        return EckProgram.namedIn(System.getenv());
    }

    @Override
    public List<Line> measure() {
        int planned = BenchSetting.RESTARTS.number();
        List<Line> ours = new ArrayList<>();
        List<Line> ofEck = new ArrayList<>();
        try (Installation installation = Installation.fresh();
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Contender shardwright = new Shardwright(installation, installation.namespace("ours"), AVAILABLE.newest());
            Consumer<Run> keepOurs = run -> ours.addAll(RestartFigures.ours(run, planned));
            CompletableFuture<Void> ourRestarts =
                    CompletableFuture.runAsync(() -> restart(shardwright, done -> done < planned, keepOurs), thread);
            if (eck().isPresent()) {
                // Its stop delay is longer, so it gets as many restarts as begin during ours.
                restartWithEck(
                        installation, done -> !ourRestarts.isDone(), run -> ofEck.addAll(RestartFigures.ofEck(run)));
            }
            ourRestarts.join();
        } catch (RuntimeException | AssertionError e) {
            // Closing the executor has waited for our restarts.
            if (ours.isEmpty()) {
                throw e;
            }
            throw new IncompleteException(both(ours, ofEck), e);
        }
        return both(ours, ofEck);
    }

    private static List<Line> both(List<Line> ours, List<Line> ofEck) {
        return Stream.concat(ours.stream(), ofEck.stream()).toList();
    }

    private static void restartWithEck(Installation installation, IntPredicate goesOn, Consumer<Run> result) {
        TestNamespace namespace = installation.namespace("eck");
        try (EckProcess eck = EckProcess.start(eck().orElseThrow(), installation.namespace("eck-lease"), namespace)) {
            restart(new Eck(eck.process(), namespace, AVAILABLE.newest()), goesOn, result);
        }
    }

    /** @param result is also called after a later restart has failed. Its faults count, and the restart does not */
    private static void restart(Contender contender, IntPredicate goesOn, Consumer<Run> result) {
        try (ComparedCluster cluster = new ComparedCluster(contender, "shop")) {
            cluster.change(Contender.Stage.Created);
            ApplicationPod application = cluster.startApplication(Style.values());
            cluster.restart(1);
            int done = 1;
            try {
                for (; goesOn.test(done); done++) {
                    cluster.restart(done + 1);
                }
            } finally {
                Console.print("  %s has completed %d restarts".formatted(contender.name(), done));
                result.accept(new Run(done, application.finish()));
            }
        } catch (RuntimeException | AssertionError e) {
            // The section ends only when the other operator is done.
            Console.print("  the run of %s has failed: %s".formatted(contender.name(), e));
            throw e;
        }
    }
}
