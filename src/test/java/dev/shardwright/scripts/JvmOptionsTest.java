package dev.shardwright.scripts;

import static dev.shardwright.scripts.JdkTools.JAVA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;

/** The class cache that the options of the image create works on other machines than the one that built it. */
@EnabledForJreRange(minVersion = 25, disabledReason = "the options of the image need JDK 25")
@Tag(SuiteShare.FULL)
class JvmOptionsTest {
    private static final String OPTIONS = "@src/main/docker/jvm.options";

    @TempDir
    Path work;

    @Test
    void cacheHasNoMachineCode() throws IOException, InterruptedException {
        Path cache = train("4g");

        // Also a JVM that would load machine code finds none.
        Result start = start(cache, "-XX:+AOTAdapterCaching");

        assertThat(start.output()).contains("Opened AOT cache", "started").doesNotContain("AOT code entries");
    }

    @Test
    void cacheOfALargeHostIsUsedInASmallContainer() throws IOException, InterruptedException {
        Result start = start(train("256g"), "-showversion");

        assertThat(start.output())
                .contains("Using AOT-linked classes: true", "started")
                .doesNotContain("AOT code entries");
        assertThat(start.code()).isZero();
    }

    /** Creates the cache of a small program, on a host with so much memory. */
    private Path train(String memory) throws IOException, InterruptedException {
        Path source = Files.writeString(work.resolve("Small.java"), """
                public class Small {
                    public static void main(String[] arguments) {
                        System.out.println("started");
                    }
                }
                """);
        JdkTools.run("javac", "-proc:none", "-cp", work.toString(), source.toString());
        JdkTools.run("jar", "cfe", jar(), "Small", "-C", work.toString(), "Small.class");
        Path cache = work.resolve("small.aot");
        Result training = new ScriptRunner(work)
                .run(JAVA, OPTIONS, "-XX:MaxRAM=" + memory, "-XX:AOTCacheOutput=" + cache, "-jar", jar());
        assertThat(cache).as(training.output()).exists();
        return cache;
    }

    /** With AOTMode=on, the JVM ends if it cannot use the cache. */
    private Result start(Path cache, String option) throws IOException, InterruptedException {
        return new ScriptRunner(work)
                .run(
                        JAVA,
                        OPTIONS,
                        option,
                        "-XX:MaxRAM=512m",
                        "-XX:AOTMode=on",
                        "-XX:AOTCache=" + cache,
                        "-Xlog:aot,aot+codecache*",
                        "-jar",
                        jar());
    }

    private String jar() {
        return work.resolve("small.jar").toString();
    }
}
