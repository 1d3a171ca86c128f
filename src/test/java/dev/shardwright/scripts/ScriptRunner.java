package dev.shardwright.scripts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.fakes.ExecutableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the scripts in dev/ with their own cache and log, and with stand-ins for the programs that they call. */
public final class ScriptRunner {
    /** The variables of the caller that would change what the scripts do. */
    private static final List<String> REMOVED = List.of(
            "CLUSTER",
            "KUBECONFIG",
            "IMAGE",
            "KIND_IMAGE",
            "PRELOAD",
            "WITHOUT",
            "ELASTICSEARCH_VERSIONS",
            "E2E_ELASTICSEARCH_ARCHIVE",
            "MAKEFLAGS",
            "MAKELEVEL");

    private final Path work;
    private final Map<String, String> environment = new HashMap<>();

    /** The exit code, and both output streams. */
    public record Result(int code, String output) {
        /** The lines, without those that announce a step. */
        public List<String> messages() {
            return output.lines().filter(line -> !line.matches(" *\\d+s  .*")).toList();
        }
    }

    public ScriptRunner(Path work) {
        this.work = work;
        set("SHARDWRIGHT_CACHE", work.resolve("cache").toString());
        set("SHARDWRIGHT_LOG", work.resolve("log").toString());
        set("PATH", work.resolve("path") + ":" + System.getenv("PATH"));
    }

    public ScriptRunner set(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Replaces a program in PATH by this shell script. */
    public ScriptRunner program(String name, String text) throws IOException {
        script("path/" + name, text);
        return this;
    }

    /** Leaves only the stand-ins and these programs in PATH. */
    public ScriptRunner onlyPrograms(String... names) throws IOException {
        Path path = Files.createDirectories(work.resolve("path"));
        for (String name : names) {
            Files.createSymbolicLink(path.resolve(name), installed(name));
        }
        return set("PATH", path.toString());
    }

    private static Path installed(String name) {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " is not in PATH"));
    }

    public Path script(String name, String text) throws IOException {
        return ExecutableFile.write(work.resolve(name), "#!/bin/sh\n" + text);
    }

    /** Runs commands after loading these files of dev/, as a script there does. */
    Result runWith(String parts, String commands) throws IOException, InterruptedException {
        return run("/bin/bash", "-c", """
                set -Eeuo pipefail
                DEV=$PWD/dev
                for part in %s; do . "$DEV/$part.sh"; done
                %s""".formatted(parts, commands));
    }

    public Result run(String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(REMOVED);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        System.out.println(output);
        return new Result(process.waitFor(), output);
    }
}
