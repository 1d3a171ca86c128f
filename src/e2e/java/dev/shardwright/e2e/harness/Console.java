package dev.shardwright.e2e.harness;

import java.io.PrintStream;

/** Prints the progress of tests. */
public final class Console {
    private static final PrintStream OUT = System.out;
    private static final ThreadLocal<String> CASE = new InheritableThreadLocal<>();

    private Console() {}

    /** Prefixes the output of this thread, and of threads that it starts, with the name of the test class. */
    static void begin(Class<?> test) {
        CASE.set("[%s] ".formatted(test.getSimpleName().replaceFirst("Test$", "")));
    }

    public static void print(String line) {
        OUT.println((CASE.get() == null ? "" : CASE.get()) + line);
        OUT.flush();
    }
}
