package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** The programs of the JDK that runs the tests. */
final class JdkTools {
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private JdkTools() {}

    /** Runs a tool such as javac in this process. It must succeed. */
    static void run(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .as(name)
                .isZero();
    }
}
