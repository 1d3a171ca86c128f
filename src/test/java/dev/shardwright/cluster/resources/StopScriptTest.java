package dev.shardwright.cluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real script against real JVMs. Its /proc is a folder that has only the processes of the test. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the scripts of the pods need the tools of Linux")
@Timeout(120)
class StopScriptTest {
    private static final String SERVER = "org.elasticsearch.server/org.elasticsearch.bootstrap.Elasticsearch";
    private static final String MONITOR = "elasticsearch-cli-monitor-thread";
    private static final String WORKER = "elasticsearch[es-0][generic][T#1]";
    private static final int TERMINATED = 143;

    @TempDir
    private Path root;

    private Path proc;
    private ScriptInFolder script;
    private final List<Process> started = new ArrayList<>();

    /** Has a thread with the name in its first argument, and ends with 0 when its input is closed. */
    static final class Jvm {
        private Jvm() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            CountDownLatch named = new CountDownLatch(1);
            Thread.ofPlatform().daemon().name(arguments[0]).start(() -> {
                named.countDown();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            named.await();
            System.out.println();
            System.exit(System.in.read() + 1);
        }
    }

    @BeforeEach
    void layOut() throws IOException {
        proc = Files.createDirectories(root.resolve("proc"));
        Files.createSymbolicLink(proc.resolve("self"), Path.of("/proc/self"));
        script = new ScriptInFolder(root, "stop.sh");
    }

    @AfterEach
    void endProcesses() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void serverThatWasNeverReadyIsTerminatedAndItsLauncherIsNot() throws Exception {
        Process launcher = inContainer(jvm("main", "org.elasticsearch.launcher.CliToolLauncher"));
        Process server = inContainer(jvm(WORKER, SERVER));
        assertThat(script.run()).isZero();
        assertThat(server.waitFor()).isEqualTo(TERMINATED);
        assertGotNoSignal(launcher);
    }

    @Test
    void serverThatListensToItsLauncherGetsNoSignal() throws Exception {
        Process server = inContainer(jvm(MONITOR, SERVER));
        assertThat(script.run()).isZero();
        assertThat(script.output()).isEmpty();
        assertGotNoSignal(server);
    }

    /** With shareProcessNamespace or hostPID, the script sees the processes of other containers. */
    @Test
    void serverOfAnotherContainerGetsNoSignal() throws Exception {
        Process other = jvm(WORKER, SERVER);
        script.write("proc/" + other.pid() + "/ns/mnt", "another mount namespace");
        script.write("proc/" + other.pid() + "/cmdline", "java\0" + SERVER + "\0");
        Process own = inContainer(jvm(WORKER, SERVER));
        assertThat(script.run()).isZero();
        assertThat(own.waitFor()).isEqualTo(TERMINATED);
        assertGotNoSignal(other);
    }

    /** The launcher can be about to start it. */
    @Test
    void serverThatStartsAfterTheHookIsTerminated() throws Exception {
        assertThat(script.run()).isZero();
        assertThat(inContainer(jvm(WORKER, SERVER)).waitFor()).isEqualTo(TERMINATED);
    }

    @Test
    void hookOfTheUserRunsFirstAndKeepsItsResult() throws Exception {
        Process server = inContainer(jvm(WORKER, SERVER));
        String hook = "kill -0 " + server.pid() + " && echo \"$0\"; exit 7";
        assertThat(script.run("bash", "-c", hook, "two words")).isEqualTo(7);
        assertThat(script.output()).isEqualTo("two words\n");
        assertThat(server.waitFor()).isEqualTo(TERMINATED);
    }

    private static void assertGotNoSignal(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        assertThat(process.waitFor()).isZero();
    }

    private Process inContainer(Process process) throws IOException {
        Files.createSymbolicLink(proc.resolve(String.valueOf(process.pid())), Path.of("/proc/" + process.pid()));
        return process;
    }

    private Process jvm(String thread, String mainClass) throws Exception {
        Path classes = Path.of(
                Jvm.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx16m",
                        "-cp",
                        classes.toString(),
                        Jvm.class.getName(),
                        thread,
                        mainClass)
                .start();
        started.add(process);
        assertThat(process.getInputStream().read()).as("it has started").isEqualTo('\n');
        return process;
    }
}
