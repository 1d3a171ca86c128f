package dev.shardwright.apiserver.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.cli.kubeconfig.Kubeconfig;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.kubeconfig.PodPort;
import dev.shardwright.cli.kubectl.ConnectionOptions;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.takeover.access.ClientKubernetes;
import dev.shardwright.cli.takeover.access.KubernetesFailure;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Terminal;
import dev.shardwright.fakes.ExecutableFile;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to the connection of preview and takeover while it lasts, and at its end. */
class KubectlConnectionTest {
    private final ApiServer server = ApiServer.shared();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    Path folder;

    private Logins logins;
    private Map<String, String> environment;

    @BeforeEach
    void prepare() throws IOException {
        logins = new Logins(folder);
        environment = logins.command(folder.resolve("config").toString()).environment();
    }

    @AfterEach
    void stop() throws IOException {
        logins.close();
    }

    @Test
    void onlyTheUserCanReachItAndNothingIsLeft() throws IOException {
        use("token: " + logins.token("ann"));
        ProcessHandle proxy;

        try (KubernetesAccess access = connect()) {
            proxy = proxyOf(ProcessHandle.current());
            assertThat(access.namespace()).isEqualTo(logins.namespace());
            assertThat(privateFolders()).singleElement().satisfies(place -> {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(place)))
                        .isEqualTo("rwx------");
                assertThat(proxy.info().arguments().orElseThrow()).contains("--unix-socket=" + place + "/api");
            });
        }

        assertThat(proxy.isAlive()).isFalse();
        assertThat(privateFolders()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aKilledCommandLeavesNoKubectl() throws IOException, InterruptedException {
        use("token: " + logins.token("ann"));
        ProcessBuilder console = logins.command(folder.resolve("config").toString(), "console", "-A");
        console.command().set(0, BuiltPlugin.program().toString());
        Process command = console.start();
        Path state;
        try {
            assertThat(command.inputReader().readLine()).startsWith("The console is open");
            state = Path.of("/proc/" + proxyOf(command.toHandle()).pid(), "exe");
            assertThat(state).exists();
        } finally {
            command.destroyForcibly().waitFor();
        }

        // A process that has ended has no program, even if nothing has collected its exit code.
        await().dontCatchUncaughtExceptions().atMost(Duration.ofSeconds(30)).until(() -> !Files.exists(state));
    }

    /** The cases share one wait, because the API server accepts a revoked token for ten more seconds. */
    @Test
    void itOutlivesItsTokenIfTheLoginOrTheKubeconfigHasANewOne() throws IOException {
        String old = logins.token("ann");
        try (KubernetesAccess ofLogin = connect("login", logins.program("renewing", "answer " + old));
                KubernetesAccess ofFile = connect("file", "token: " + old);
                KubernetesAccess failing = connect("failing", logins.program("failing", "answer " + old))) {
            String renewed = logins.token("bob");
            logins.program("renewing", "answer " + renewed);
            logins.write("file", logins.cluster(), "token: " + renewed);
            logins.program("failing", "echo 'run corp-login' >&2; exit 1");
            server.client()
                    .serviceAccounts()
                    .inNamespace(logins.namespace())
                    .withName("ann")
                    .delete();

            await().dontCatchUncaughtExceptions()
                    .atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThatThrownBy(() -> secrets(failing))
                            .isInstanceOfSatisfying(KubernetesFailure.class, failure -> assertThat(failure.isRefusal())
                                    .isTrue())
                            .hasMessageContaining("the login has failed"));

            assertThat(secrets(ofLogin)).isEmpty();
            assertThat(secrets(ofFile)).isEmpty();
        }
        assertThat(printed.toString(UTF_8)).contains("run corp-login").doesNotContain("proxying");
        assertThat(privateFolders()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aKubectlThatHasEndedIsReplacedInTheSameContext() throws IOException {
        use("token: " + logins.token("ann"));
        Path other = logins.write("other", logins.cluster(), "token: " + logins.token("bob"));
        environment.put("KUBECONFIG", folder.resolve("config") + ":" + other);

        try (KubernetesAccess access = connect()) {
            assertThat(Kubectl.run(logins.command(environment.get("KUBECONFIG"), "config", "use-context", "other"))
                            .exitCode())
                    .isZero();
            ProcessHandle proxy = proxyOf(ProcessHandle.current());
            proxy.destroy();
            proxy.onExit().join();
            long mark = server.auditLog().mark();

            assertThat(secrets(access)).isEmpty();
            assertThatThrownBy(() -> access.ports().open(pod(), 9200))
                    .isInstanceOf(PodPort.UnreachableException.class)
                    .hasMessageContaining("pods \"node-0\" not found");

            assertThat(server.auditLog().usersSince(mark, logins.namespace())).containsExactly(logins.user("ann"));
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aForwardedPortWorksUntilItsKubectlEnds() throws IOException {
        use("token: " + logins.token("ann"));
        ExecutableFile.write(folder.resolve("kubectl"), """
                #!/bin/bash
                [[ $* == *port-forward*pod/node-0\\ :9200 ]] || PATH=${PATH#*:} exec kubectl "$@"
                echo 'Code: Forwarding from 127.0.0.1:4711 -> 9200'
                exec cat
                """);

        try (KubernetesAccess access = connect()) {
            PodPort port = access.ports().open(pod(), 9200);
            assertThat(port.port()).isEqualTo(4711);
            assertThat(port.works().getAsBoolean()).isTrue();
            port.end().run();
            assertThat(port.works().getAsBoolean()).isFalse();
        }
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {"takeover", "status"})
    void theQuestionOfALoginIsShownAndGetsItsAnswer(String command) throws IOException {
        // Each kubectl runs the login, which asks only once.
        use(logins.program("login", """
                exec 9>lock && flock 9
                [ -s code ] || { printf 'Your code: ' >&2 && read -r code && echo "$code" >code; }
                [ "$(cat code)" = 4711 ] && answer\s""" + logins.token("ann")));
        ProcessBuilder atTerminal = logins.command(folder.resolve("config").toString())
                .command("python3", "-c", """
                        import os, pty, signal, sys
                        signal.alarm(100)
                        def read(terminal):
                            text = os.read(terminal, 1024)
                            if b"Your code: " in text:
                                os.write(terminal, b"4711\\n")
                            return text
                        pty.spawn(sys.argv[1:], read)
                        """, BuiltPlugin.program().toString(), command);
        atTerminal.environment().put("PATH", environment.get("PATH") + ":" + System.getenv("PATH"));
        long mark = server.auditLog().mark();

        assertThat(Kubectl.run(atTerminal).output()).containsOnlyOnce("Your code: 4711");

        assertThat(server.auditLog().usersSince(mark, logins.namespace())).containsExactly(logins.user("ann"));
    }

    @Test
    void aTokenThatKubernetesRefusesOpensNoConnection() throws IOException {
        use("token: expired");

        assertThatThrownBy(this::connect).isInstanceOf(CommandFailure.class).hasMessageContaining("Log in again");
        assertThat(privateFolders()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aTemporaryFolderThatIsTooLongForASocketIsNamed() throws IOException {
        use("token: expired");
        environment.put(
                "TMPDIR", Files.createDirectory(folder.resolve("a".repeat(80))).toString());

        assertThatThrownBy(this::connect).hasMessageContaining("Set TMPDIR to a shorter path");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auth-provider: {name: oidc}       | user.auth-provider
            username: ann, password: secret   | user.username, user.password
            token: a, as: b, as-groups: [c]   | user.as-groups
            token: a, field-of-tomorrow: true | user.field-of-tomorrow
            """)
    void withoutKubectlEachOtherFieldIsRefusedByName(String user, String names) {
        use(user);
        environment.remove("PATH");

        assertThatThrownBy(this::connect).hasMessageContaining("has " + names + ". That needs kubectl");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutKubectlOtherContextsAndEmptyFieldsDoNotCount() throws IOException {
        use("token: " + logins.token("ann") + ", as-user-extra: null, exec: {}, extensions: [{name: minikube}]");
        Path other = logins.write("other", logins.cluster(), logins.program("login", "exit 1"));
        Path empty = Files.createFile(folder.resolve("empty"));
        environment.put("KUBECONFIG", empty + ":" + folder.resolve("config") + ":" + other);
        environment.remove("PATH");

        try (KubernetesAccess access = connect()) {
            assertThat(secrets(access)).isEmpty();
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aKubectlThatCannotStartMakesOnlyThePodUnreachable() throws IOException {
        use("token: " + logins.token("ann"));

        try (KubernetesAccess access = connect()) {
            environment.remove("PATH");

            assertThatThrownBy(() -> access.ports().open(pod(), 9200))
                    .isInstanceOf(PodPort.UnreachableException.class)
                    .hasMessageContaining("no program kubectl");
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutKubectlANewTokenForTheSameClusterIsRead() throws IOException {
        use("token: " + logins.token("ann"));
        environment.remove("PATH");

        try (KubernetesAccess access = connect()) {
            assertThat(usersOf(access)).containsExactly(logins.user("ann"));
            use("token: " + logins.token("bob"));
            assertThat(usersOf(access)).containsExactly(logins.user("bob"));
            logins.write("config", logins.clusterAt("localhost:" + logins.port()), "token: " + logins.token("eve"));
            assertThat(usersOf(access)).containsExactly(logins.user("bob"));
            Files.writeString(folder.resolve("config"), "users: [");
            assertThat(usersOf(access)).containsExactly(logins.user("bob"));
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutKubectlItUsesTheProxyOfTheEnvironment() throws IOException {
        logins.write(
                "config",
                "server: 'https://api.invalid', insecure-skip-tls-verify: true",
                "token: " + logins.token("ann"));
        environment.remove("PATH");

        try (Tunnel proxy = new Tunnel(logins.port())) {
            environment.put("HTTPS_PROXY", "127.0.0.1:" + proxy.port());
            try (KubernetesAccess access = connect()) {
                // Only the proxy may get the name of the server.
                assertThat(access.client().getConfiguration().getHttpsProxy()).isNotNull();
                assertThat(usersOf(access)).containsExactly(logins.user("ann"));
            }
        }
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | ''      | ''    | of-account
            true  | ''      | given | given
            true  | default | given | default
            true  | own     | given | own
            false | ''      | given | default
            """)
    void theNamespaceIsThatOfTheContextOrElseOfThePod(boolean inPod, String ofContext, String variable, String expected)
            throws IOException {
        Path file = logins.write("config", logins.cluster(), "token: " + logins.token("ann"));
        Files.writeString(file, Files.readString(file).replace(logins.namespace(), "'" + ofContext + "'"));
        environment.putAll(podVariables("of-account"));
        environment.put("POD_NAMESPACE", variable);
        if (!inPod) {
            Files.delete(folder.resolve("token"));
        }

        assertThat(UserKubectl.of(computer(), new ConnectionOptions()).currentNamespace())
                .isEqualTo(expected);
        try (KubernetesAccess access = connect()) {
            assertThat(access.namespace()).isEqualTo(expected);
        }
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inAPodWithoutACurrentContextItIsTheServiceAccount(boolean hasKubeconfig) throws IOException {
        Path file = logins.write("config", logins.cluster(), "token: " + logins.token("ann"));
        Files.writeString(file, Files.readString(file).replace("current-context: config", ""));
        ProcessBuilder takeover = logins.command(hasKubeconfig ? file.toString() : "", "takeover");
        takeover.command().set(0, BuiltPlugin.program().toString());
        takeover.environment().putAll(podVariables(logins.namespace()));
        long mark = server.auditLog().mark();

        assertThat(Kubectl.run(takeover).output()).contains(logins.namespace() + " has no running cluster");

        assertThat(server.auditLog().usersSince(mark, logins.namespace())).containsExactly(logins.user("pod"));
    }

    /** Writes the files of a service account, and returns the variables that lead to them. */
    private Map<String, String> podVariables(String namespace) throws IOException {
        Files.writeString(folder.resolve("namespace"), namespace + "\n");
        Path token = Files.writeString(folder.resolve("token"), logins.token("pod"));
        return Map.of(
                "KUBERNETES_SERVICE_HOST", "127.0.0.1",
                "KUBERNETES_SERVICE_PORT", Integer.toString(logins.port()),
                "KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN", token.toString(),
                "KUBERNETES_CERTS_CA_FILE", logins.authority(),
                // If the library configures itself by mistake, this keeps it from its default address.
                "KUBERNETES_MASTER", "https://127.0.0.1:" + logins.port());
    }

    private Collection<String> usersOf(KubernetesAccess access) {
        long mark = server.auditLog().mark();
        secrets(access);
        return server.auditLog().usersSince(mark, logins.namespace());
    }

    private void use(String user) {
        logins.write("config", logins.cluster(), user);
    }

    private KubernetesAccess connect() {
        return connect(new ConnectionOptions());
    }

    private KubernetesAccess connect(String file, String user) {
        ConnectionOptions options = new ConnectionOptions();
        options.file = logins.write(file, logins.cluster(), user);
        return connect(options);
    }

    private KubernetesAccess connect(ConnectionOptions options) {
        return new Kubeconfig(computer(), options).connect("test", new KubernetesSerialization());
    }

    private Computer computer() {
        PrintStream stream = new PrintStream(printed, true, UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), stream, stream);
        return new Computer(terminal, environment, folder, false, false, Computer::sleepFor);
    }

    private static List<?> secrets(KubernetesAccess access) {
        return new ClientKubernetes(access.client(), access.namespace()).list(Kind.SECRET);
    }

    private ObjectMeta pod() {
        return new ObjectMetaBuilder()
                .withNamespace(logins.namespace())
                .withName("node-0")
                .build();
    }

    private ProcessHandle proxyOf(ProcessHandle parent) {
        return parent.children()
                .filter(child -> child.info().commandLine().orElse("").contains("--unix-socket=" + folder))
                .findFirst()
                .orElseThrow();
    }

    private List<Path> privateFolders() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith("shardwright."))
                    .toList();
        }
    }
}
