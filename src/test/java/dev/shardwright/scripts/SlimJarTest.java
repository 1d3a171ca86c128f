package dev.shardwright.scripts;

import static dev.shardwright.scripts.JdkTools.JAVA;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;

/** The image's jar loses only what no code can use. */
@EnabledForJreRange(minVersion = 25, disabledReason = "the image is made with JDK 25")
class SlimJarTest {
    private static final String PROGRAM = """
            package io.fabric8;

            import java.util.function.Supplier;

            public class Program {
                public static void main(String[] arguments) throws Exception {
                    PodBuilder builder = new PodBuilder();
                    Supplier<String> reference = builder::byReference;
                    System.out.println(builder.inherited(true) + " " + reference.get() + " " + builder);
                    System.out.println(Program.class.getMethod("by" + "Reflection").invoke(null));
                }

                public static String byReflection() {
                    return new Throwable().getStackTrace()[0].toString();
                }
            }

            class PodBuilder extends PodFluent {}

            class PodFluent {
                String inherited(boolean localName) {
                    Supplier<String> lambda = () -> indirect();
                    return localName ? lambda.get() : "";
                }

                String indirect() { return "indirect"; }
                String byReference() { return "reference"; }
                String neverCalled() { return onlyCalledByDeadCode(); }
                String onlyCalledByDeadCode() { return ""; }
                @Override public String toString() { return "text"; }
            }
            """;

    @TempDir
    Path work;

    @Test
    void removesUnusedMethodsOfBuildersAndNamesOfVariables() throws IOException, InterruptedException {
        String jar = work.resolve("program.jar").toString();
        String classes = work.resolve("classes").toString();
        Path source = Files.writeString(work.resolve("Program.java"), PROGRAM);
        JdkTools.run("javac", "-g", "-proc:none", "-cp", classes, "-d", classes, source.toString());
        JdkTools.run("jar", "cfe", jar, "io.fabric8.Program", "-C", classes, ".");

        Result slimming = new ScriptRunner(work).run(JAVA, "src/main/docker/SlimJar.java", jar);

        assertThat(slimming.code()).as(slimming.output()).isZero();
        assertThat(new ScriptRunner(work).run(JAVA, "-jar", jar).output())
                .contains("indirect reference text", "byReflection(Program.java:14)");
        try (FileSystem files = FileSystems.newFileSystem(Path.of(jar))) {
            assertThat(Files.readString(files.getPath("io/fabric8/PodFluent.class"), ISO_8859_1))
                    .contains("indirect")
                    .doesNotContain("neverCalled", "onlyCalledByDeadCode", "localName");
        }
    }
}
