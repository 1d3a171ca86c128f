package dev.shardwright.cluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real script against real JVMs. Its /proc is a folder that has only the processes of the test. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the scripts of the pods need the tools of Linux")
@Timeout(120)
class StopScriptTest {
    private static final int TERMINATED = 143;

    @TempDir
    private Path root;

    private Path proc;
    private ScriptInFolder script;
    private final Map<Process, Integer> ports = new HashMap<>();

    /** Opens a port and prints it. It ends with 0 when its input is closed. Its names are not those of Elasticsearch. */
    static final class Jvm {
        private Jvm() {}

        public static void main(String[] arguments) throws IOException {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                System.out.println(socket.getLocalPort());
                System.exit(System.in.read() + 1);
            }
        }
    }

    @BeforeEach
    void layOut() throws IOException {
        proc = Files.createDirectories(root.resolve("proc"));
        Files.createSymbolicLink(proc.resolve("self"), Path.of("/proc/self"));
        script = new ScriptInFolder(root, "stop.sh");
        script.write("mnt/shardwright/revision/stop.options", "0 es-http\n");
    }

    @AfterEach
    void endProcesses() {
        ports.keySet().forEach(Process::destroyForcibly);
    }

    /** Nothing passes the signal of Kubernetes on. Without a master, a node opens its HTTP port only after 30 seconds. */
    @ParameterizedTest
    @ValueSource(ints = {9200, 9300})
    void serverThatStillListensIsTerminatedAndItsLauncherIsNot(int port) throws Exception {
        Process launcher = inContainer(jvm());
        Process server = inContainer(listening(port, jvm()));
        assertThat(script.run()).isZero();
        assertThat(script.output()).isEmpty();
        assertThat(server.waitFor()).isEqualTo(TERMINATED);
        assertGotNoSignal(launcher);
    }

    @Test
    void launcherHasTimeToStopTheServer() throws Exception {
        Process server = inContainer(listening(9200, jvm()));
        script.command("sleep", "while [ -d " + root + " ]; do /bin/sleep 0.1; done");
        assertThat(script.run()).isZero();
        assertGotNoSignal(server);
    }

    /** With shareProcessNamespace or hostPID, the script sees the processes of other containers. */
    @Test
    void serverWithoutPortsIsTerminatedAndOtherContainersAreNot() throws Exception {
        Process other = jvm();
        script.write("proc/" + other.pid() + "/ns/mnt", "another mount namespace");
        Process own = inContainer(jvm());
        assertThat(script.run()).isZero();
        assertThat(own.waitFor()).isEqualTo(TERMINATED);
        assertGotNoSignal(other);
    }

    /** The launcher can be about to start it. */
    @Test
    void serverThatStartsAfterTheHookIsTerminated() throws Exception {
        Process launcher = inContainer(jvm());
        assertThat(script.run()).isZero();
        assertThat(launcher.waitFor()).isEqualTo(TERMINATED);
        assertThat(inContainer(jvm()).waitFor()).isEqualTo(TERMINATED);
    }

    @Test
    void hookOfTheUserRunsFirstAndKeepsItsResult() throws Exception {
        Process server = inContainer(listening(9200, jvm()));
        String hook = "kill -0 " + server.pid() + " && echo \"$0\"; exit 7";
        assertThat(script.run("bash", "-c", hook, "two words")).isEqualTo(7);
        assertThat(script.output()).isEqualTo("two words\n");
        assertThat(server.waitFor()).isEqualTo(TERMINATED);
    }

    @Test
    void nodeThatServesWaitsForTheDelay() throws Exception {
        serving();
        assertThat(script.run("false")).isOne();
        assertThat(root.resolve("slept")).hasContent("15");
    }

    /** Java 26 shortens the names of threads in another way. The options are those of an earlier operator. */
    @Test
    void delayDependsOnNoNameOfAThreadOrClass() throws Exception {
        serving();
        script.write("mnt/shardwright/revision/stop.options", "15 es-http server\n");
        script.command("getent", "[ \"$2\" = es-http ] || [ \"$2\" = kubernetes.default ]");
        Process server = jvm();
        String folder = "proc/" + server.pid();
        script.write(folder + "/cmdline", "org.elasticsearch.server/org.elasticsearch.bootstrap.Elasticsearch\0");
        script.write(folder + "/task/1/comm", "elastic..thread\n");
        Files.createSymbolicLink(root.resolve(folder + "/ns"), Path.of("/proc/self/ns"));
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).hasContent("15");
    }

    @Test
    void nodeWithoutHttpPortDoesNotWait() throws Exception {
        serving();
        script.write("proc/net/tcp6", socket(9300, 7) + "1: 0100:A000 0200:23F0 01 0:0 0:0 0 1000 0 8 1\n");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).doesNotExist();
    }

    @Test
    void nodeWithoutMasterDoesNotWaitButASlowOneDoes() throws Exception {
        serving();
        script.write("mnt/shardwright/revision/ready.sh", "exit 1");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).doesNotExist();
        script.write("mnt/shardwright/revision/ready.sh", "exit 28");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).hasContent("15");
    }

    @Test
    void delayEndsWhenTheServiceIsDeleted() throws Exception {
        serving();
        script.command("sleep", "[ $1 != 15 ] || exec tail -f /dev/null");
        script.command("getent", "[ \"$2\" = kubernetes.default ] || exit 2");
        assertThat(script.run()).isZero();
    }

    @Test
    void delayGoesOnWhileDnsFails() throws Exception {
        serving();
        Path asked = root.resolve("asked");
        script.command("getent", "echo >>" + asked + "; exit 2");
        script.command(
                "sleep",
                "[ $1 = 15 ] || exit 0; until [ $(wc -l <" + asked + ") -gt 6 ]; do :; done; echo $1 >" + root
                        + "/slept");
        assertThat(script.run()).isZero();
        assertThat(root.resolve("slept")).hasContent("15");
    }

    /** The HTTP port is open, all names exist, and a sleep is only recorded. */
    private void serving() throws IOException {
        script.write("mnt/shardwright/revision/stop.options", "15 es-http\n");
        script.write("proc/net/tcp6", socket(9200, 7));
        script.command("getent", "exit 0");
        script.command("sleep", "[ $1 != 15 ] || echo $1 >" + root + "/slept");
    }

    private static void assertGotNoSignal(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        assertThat(process.waitFor()).isZero();
    }

    private Process inContainer(Process process) throws IOException {
        Files.createSymbolicLink(proc.resolve(String.valueOf(process.pid())), Path.of("/proc/" + process.pid()));
        return process;
    }

    /** Shows the real socket of a process with another port. */
    private Process listening(int port, Process process) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            if (Files.exists(table)) {
                lines.addAll(Files.readAllLines(table));
            }
        }
        String own = ":%04X ".formatted(ports.get(process));
        script.write(
                "proc/net/tcp",
                lines.stream()
                        .filter(line -> line.contains(own))
                        .map(line -> line.replace(own, ":%04X ".formatted(port)) + "\n")
                        .collect(Collectors.joining()));
        return process;
    }

    private static String socket(int port, int inode) {
        return "   0: 00000000:%04X 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000  0 %d 1\n"
                .formatted(port, inode);
    }

    private Process jvm() throws Exception {
        Path classes = Path.of(
                Jvm.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx16m",
                        "-cp",
                        classes.toString(),
                        Jvm.class.getName())
                .start();
        ports.put(
                process,
                Integer.valueOf(process.inputReader(StandardCharsets.UTF_8).readLine()));
        return process;
    }
}
