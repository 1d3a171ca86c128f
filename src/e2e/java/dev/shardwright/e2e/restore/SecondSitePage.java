package dev.shardwright.e2e.restore;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.observe.NodeMemory;
import dev.shardwright.server.backup.RequestedRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The code blocks of docs/second-site.md, with a namespace for each site, one small node, and a schedule that is never due. */
record SecondSitePage(List<String> blocks) {
    private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");

    /** @param folder gets the manifest of the page */
    static SecondSitePage read(TestNamespace first, TestNamespace second, S3Server storage, Path folder)
            throws IOException {
        Path manifest = folder.resolve("search.yaml");
        String text = Files.readString(Path.of("docs/second-site.md"))
                .replaceAll("version: 9[.0-9]+", "version: " + AVAILABLE.newest() + "\n  update: {trial: Never}")
                .replace(
                        "region: eu-central-1",
                        "endpoint: '" + storage.endpoint() + "', region: us-east-1, pathStyleAccess: true")
                .replace("replicas: 3", "replicas: 1, resources: " + NodeMemory.SMALL)
                .replace("10Gi", "1Gi")
                .replace("*/15 * * * *", RequestedRuns.LEAP_DAY)
                .replaceAll("--timeout=\\w+", "--timeout=8m")
                .replace("--context site-a", "-n " + first.name())
                .replace("--context site-b", "-n " + second.name())
                .replace("search.yaml", manifest.toString());
        SecondSitePage page = new SecondSitePage(
                BLOCK.matcher(text).results().map(block -> block.group(1)).toList());
        Files.writeString(manifest, page.block("kind: SnapshotSchedule"));
        return page;
    }

    /** The first block that contains this text. */
    String block(String text) {
        List<String> found =
                blocks.stream().filter(block -> block.contains(text)).toList();
        assertThat(found).as("the blocks with " + text).isNotEmpty();
        return found.getFirst();
    }

    String run(String text) {
        return shell(block(text));
    }

    static String shell(String commands) {
        String output = Command.run(
                "bash",
                "-ec",
                "exec 2>&1\n"
                        + commands.replace(
                                "kubectl shardwright", BuiltPlugin.program().toString()));
        Console.print(output.indent(2).stripTrailing());
        return output;
    }
}
