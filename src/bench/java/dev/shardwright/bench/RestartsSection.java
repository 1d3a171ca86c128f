package dev.shardwright.bench;

import static dev.shardwright.e2e.harness.ElasticsearchVersions.AVAILABLE;

import dev.shardwright.bench.RestartFigures.Run;
import dev.shardwright.e2e.application.Style;
import dev.shardwright.e2e.harness.ApplicationPod;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.TestNamespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntPredicate;

/** What an application sees of rolling restarts, with and without the advice of the manual. It measures no time. */
final class RestartsSection implements Section {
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
        try (Installation installation = Installation.fresh();
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Contender shardwright = new Shardwright(installation, installation.namespace("ours"), AVAILABLE.newest());
            CompletableFuture<List<Line>> ours = CompletableFuture.supplyAsync(
                    () -> RestartFigures.ours(restart(shardwright, done -> done < planned), planned), thread);
            List<Line> lines = new ArrayList<>();
            try {
                if (eck().isPresent()) {
                    // Its stop delay is longer, so it gets as many restarts as begin during ours.
                    lines.addAll(RestartFigures.ofEck(restartWithEck(installation, done -> !ours.isDone())));
                }
            } catch (RuntimeException | AssertionError e) {
                throw new IncompleteException(ours.join(), e);
            }
            lines.addAll(0, ours.join());
            return lines;
        }
    }

    private static Run restartWithEck(Installation installation, IntPredicate goesOn) {
        TestNamespace namespace = installation.namespace("eck");
        try (EckProcess eck = EckProcess.start(eck().orElseThrow(), installation.namespace("eck-lease"), namespace)) {
            return restart(new Eck(eck.process(), namespace, AVAILABLE.newest()), goesOn);
        }
    }

    private static Run restart(Contender contender, IntPredicate goesOn) {
        try (ComparedCluster cluster = new ComparedCluster(contender, "shop")) {
            cluster.change(Contender.Stage.Created);
            ApplicationPod application = cluster.startApplication(Style.values());
            int done = 0;
            do {
                done++;
                cluster.restart(done);
            } while (goesOn.test(done));
            return new Run(done, application.finish());
        }
    }
}
