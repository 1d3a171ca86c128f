package dev.shardwright.cluster.resources;

import dev.shardwright.cluster.resources.pod.PodFiles.PodScript;
import dev.shardwright.fakes.ExecutableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A real script of the pods, with its absolute paths in a temporary folder. */
public record ScriptInFolder(Path root, String name) {
    /** Runs it, and returns its exit code. */
    public int run(String... arguments) throws IOException, InterruptedException {
        String text = PodScript.read(name);
        for (String path : List.of("/usr/share/elasticsearch", "/mnt/shardwright", "/dev/termination-log", "/proc")) {
            text = text.replace(path, root + path);
        }
        Files.createDirectories(root.resolve("dev"));
        List<String> command = new ArrayList<>(List.of("bash", "-c", text, name));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment()
                .put("TMPDIR", Files.createDirectories(root.resolve("tmp")).toString());
        builder.environment().merge("PATH", root + "/commands", (path, first) -> first + ":" + path);
        return builder.redirectErrorStream(true)
                .redirectOutput(root.resolve("output").toFile())
                .start()
                .waitFor();
    }

    public String output() throws IOException {
        return Files.readString(root.resolve("output"));
    }

    /** Replaces a command that the script calls. */
    public void command(String command, String body) throws IOException {
        ExecutableFile.write(root.resolve("commands/" + command), "#!/bin/bash\n" + body + "\n");
    }

    /** Writes a file below the folder. */
    public Path write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
