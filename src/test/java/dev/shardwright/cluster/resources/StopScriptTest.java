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
        script.write("mnt/shardwright/revision/stop.options", "0 es-http server\n");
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

    @Test
    void nodeThatServesWaitsForTheDelay() throws Exception {
        Process server = inContainer(jvm(MONITOR, SERVER));
        serving("server");
        assertThat(script.run("false")).isOne();
        assertThat(root.resolve("slept")).hasContent("15");
        assertGotNoSignal(server);
    }

    /** Their servers do not have the thread, although they listen to the launcher. */
    @Test
    void earlierVersionsWaitAndGetNoSignal() throws Exception {
        Process server = inContainer(jvm(WORKER, SERVER));
        serving("launcher");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).hasContent("15");
        assertGotNoSignal(server);
    }

    @Test
    void nodeThatWasNeverReadyDoesNotWait() throws Exception {
        Process server = inContainer(jvm(WORKER, SERVER));
        serving("server");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).doesNotExist();
        assertThat(server.waitFor()).isEqualTo(TERMINATED);
    }

    @Test
    void nodeWithoutHttpPortDoesNotWait() throws Exception {
        serving("launcher");
        script.write("proc/net/tcp6", "0: 0000:2454 0000:0000 0A 0\n1: 0100:A000 0200:23F0 01 0\n");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).doesNotExist();
    }

    @Test
    void nodeWithoutMasterDoesNotWaitButASlowOneDoes() throws Exception {
        serving("launcher");
        script.write("mnt/shardwright/revision/ready.sh", "exit 1");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).doesNotExist();
        script.write("mnt/shardwright/revision/ready.sh", "exit 28");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).hasContent("15");
    }

    @Test
    void delayEndsWhenTheServiceIsDeleted() throws Exception {
        serving("launcher");
        script.command("sleep", "exec tail -f /dev/null");
        script.command("getent", "[ \"$2\" = kubernetes.default ] || exit 2");
        assertThat(script.run()).isZero();
    }

    @Test
    void delayGoesOnWhileDnsFails() throws Exception {
        serving("launcher");
        Path asked = root.resolve("asked");
        script.command("getent", "echo >>" + asked + "; exit 2");
        script.command(
                "sleep",
                "[ $1 != 1 ] || exit 0; until [ $(wc -l <" + asked + ") -gt 6 ]; do :; done; echo $1 >" + root
                        + "/slept");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).hasContent("15");
    }

    /** The HTTP port is open, all names exist, and a sleep is only recorded. */
    private void serving(String stoppedBy) throws IOException {
        script.write("mnt/shardwright/revision/stop.options", "15 es-http " + stoppedBy + "\n");
        script.write("proc/net/tcp6", "   0: 00000000:23F0 00000000:0000 0A 00000000:00000000\n");
        script.command("getent", "exit 0");
        script.command("sleep", "[ $1 = 1 ] || echo $1 >" + root + "/slept");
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
