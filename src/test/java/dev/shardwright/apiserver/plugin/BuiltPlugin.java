package dev.shardwright.apiserver.plugin;

import dev.shardwright.fakes.ExecutableFile;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The launcher of the kubectl plugin, with the classes and the Java of the tests in place of the files of its archive. So it needs no
 * build. Each start takes about a second: where the process is not the subject, use {@link PluginRun}.
 */
public final class BuiltPlugin {
    private static Path program;

    private BuiltPlugin() {}

    /** The program for the completion is in the same folder. */
    public static synchronized Path program() {
        if (program == null) {
            try {
                // Several JVMs can run tests at the same time.
                program = install(Files.createTempDirectory(
                        Files.createDirectories(Path.of("target/test-plugin").toAbsolutePath()), ""));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return program;
    }

    private static Path install(Path folder) throws IOException {
        for (String script : List.of("kubectl-shardwright", "kubectl_complete-shardwright")) {
            ExecutableFile.copy(Path.of("deploy/plugin", script), folder.resolve(script));
        }
        Path java = Files.createDirectories(folder.resolve("runtime/bin")).resolve("java");
        Files.createSymbolicLink(java, Path.of(System.getProperty("java.home"), "bin", "java"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(folder.resolve("shardwright.jar")), manifest).close();
        return folder.resolve("kubectl-shardwright");
    }
}
