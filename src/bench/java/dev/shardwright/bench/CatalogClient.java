package dev.shardwright.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.bench.simulated.HourlySnapshots;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.recovery.choice.OneRecoveryRule;
import dev.shardwright.snapshot.recovery.choice.OtherRepositories;
import dev.shardwright.snapshot.recovery.choice.RecoveryChoiceRule;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision;
import dev.shardwright.snapshot.steps.SnapshotCatalogReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import org.jboss.logmanager.LogContext;

/** Chooses among {@link HourlySnapshots} as a recovery does. As a process, it measures without the heap of the server. */
public final class CatalogClient implements AutoCloseable {
    private static final int WARM_UP = 3;
    private static final int PAIRS = 9;
    public static final double TIMES_A_TENTH = 3;
    private static final WantedSnapshot BEST =
            new WantedSnapshot(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private final String repository;
    private final LinkState link;
    private final HttpData connection;

    public CatalogClient(int port) {
        this(
                new Target(
                        List.of(new Endpoint("es", "127.0.0.1", port)), false, "op", "pw", List.of(), Optional.empty()),
                HourlySnapshots.REPOSITORY);
    }

    public CatalogClient(Target target, String repository) {
        this.repository = repository;
        link = new LinkState.Usable(new ClusterEndpoint("bench/logs", target));
        connection = new HttpData(target);
    }

    /** The arguments are the ports of the large and the small repository, and the file for the lines. */
    public static void main(String[] arguments) throws IOException {
        LogContext.getLogContext().getLogger("").setLevel(Level.WARNING);
        try (CatalogClient large = new CatalogClient(Integer.parseInt(arguments[0]));
                CatalogClient small = new CatalogClient(Integer.parseInt(arguments[1]))) {
            List<Line> lines = new ArrayList<>(firstChoices(large, small)
                    .lines(
                            "",
                            "first choice, with a server that needs no time for a file",
                            "the same with a tenth of the snapshots",
                            TIMES_A_TENTH));
            lines.addAll(large.heap());
            new JsonMapper().writeValue(Path.of(arguments[2]).toFile(), lines);
        }
    }

    public static Pairs firstChoices(CatalogClient large, CatalogClient small) {
        for (int run = 0; run < WARM_UP; run++) {
            large.firstChoice();
        }
        return Pairs.measure(PAIRS, large::firstChoice, small::firstChoice);
    }

    public void choose(SnapshotCatalogReader reader) {
        choose(reader, () -> {});
    }

    private void choose(SnapshotCatalogReader reader, Runnable beforeRequest) {
        TargetCluster cluster = new TargetClusters(any -> {
                    beforeRequest.run();
                    return connection;
                })
                .at(() -> link, () -> {});
        SnapshotCatalog catalog =
                reader.read(cluster, repository, cluster.require(api -> api.listSnapshots(repository)));
        assertThat(catalog.unreadable()).isEmpty();
        RecoveryDecision decision = RecoveryChoiceRule.choose(
                catalog, OtherRepositories.NONE, BEST, OneRecoveryRule.of(catalog, OtherRepositories.NONE, false));
        assertThat(decision.stops()).isEmpty();
        assertThat(decision.snapshot().orElseThrow().name()).isEqualTo(HourlySnapshots.name(0));
    }

    private double firstChoice() {
        return FastWaiting.seconds(() -> choose(new SnapshotCatalogReader()));
    }

    private List<Line> heap() {
        List<Double> during = new ArrayList<>();
        SnapshotCatalogReader reader = new SnapshotCatalogReader();
        choose(reader, () -> during.add(liveHeap()));
        double peak = Collections.max(during);
        double after = liveHeap();
        reader.forget();
        double kept = after - liveHeap();
        return List.of(
                Line.of("heap", "live heap between its requests, peak", peak, "MB"),
                Line.of(
                        "heap-share",
                        "the same against the default heap",
                        peak * 1e6 / Runtime.getRuntime().maxMemory(),
                        "",
                        Goal.atMost(1)),
                Line.of("heap-kept", "heap that the reader keeps afterwards", kept, "MB"));
    }

    private static double liveHeap() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed() / 1e6;
    }

    @Override
    public void close() {
        connection.close();
    }
}
