package dev.shardwright.e2e.harness;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;

import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.observe.NodeMemory;
import dev.shardwright.server.backup.RequestedRuns;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;

/** The chart for clusters, with one small node. */
public final class ClusterChart {
    public static final Path FOLDER = Path.of("deploy", "cluster-chart");

    /** The name of the cluster, and of its repository, schedule and content. */
    public static final String NAME = "shop";

    private ClusterChart() {}

    /** The values for the bucket backups of this server. The namespace needs its keys in the Secret keys. */
    public static String values(S3Server storage) {
        return Template.fill(
                "parts/cluster-values.yaml",
                Map.of(
                        "VERSION", AVAILABLE.newest(),
                        "TOMORROW", LocalDate.now(ZoneOffset.UTC).plusDays(1).toString(),
                        "MEMORY", NodeMemory.LIMIT,
                        "ENDPOINT", storage.endpoint(),
                        "NEVER", RequestedRuns.LEAP_DAY));
    }

    public static void backUp(TestNamespace namespace) {
        Console.print(Command.run(BuiltPlugin.program().toString(), "-n", namespace.name(), "backup", NAME));
    }
}
