package dev.shardwright.e2e.harness;

import dev.shardwright.e2e.harness.versions.DevVersions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The real Helm 3. */
public final class Helm {
    private Helm() {}

    public static Path program() {
        String name = "helm-" + DevVersions.get("HELM_3");
        Command.run("dev/cluster", "build", name);
        return Path.of(Command.run("dev/cluster", "bin"), name);
    }

    /**
     * Installs or upgrades a release, without its hooks.
     *
     * @param values YAML texts. A later one wins
     */
    public static void install(TestNamespace namespace, String release, Path chart, String... values) {
        List<String> command = new ArrayList<>(List.of(
                program().toString(),
                "upgrade",
                "--install",
                release,
                chart.toString(),
                "--namespace=" + namespace.name(),
                "--no-hooks"));
        try {
            for (String text : values) {
                Path file = Files.writeString(Files.createTempFile("values", ".yaml"), text);
                file.toFile().deleteOnExit();
                command.add("--values=" + file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Command.run(command);
    }
}
