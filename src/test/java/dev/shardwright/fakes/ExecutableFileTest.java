package dev.shardwright.fakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExecutableFileTest {
    @Test
    void aScriptRunsAtOnceWhileOtherThreadsStartProcesses(@TempDir Path folder) throws Exception {
        List<Callable<Integer>> runs = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            Path file = folder.resolve("my folder/" + i);
            runs.add(() -> new ProcessBuilder(
                            ExecutableFile.write(file, "#!/bin/sh\nexit 7").toString())
                    .start()
                    .waitFor());
        }

        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (Future<Integer> exitCode : threads.invokeAll(runs)) {
                assertThat(exitCode.get()).isEqualTo(7);
            }
        }
    }
}
