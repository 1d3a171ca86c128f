package dev.shardwright.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.AuditLog;
import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.apiserver.login.Logins;
import dev.shardwright.apiserver.plugin.PluginRun;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Terminal;
import dev.shardwright.times.SuiteShare;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Runs one table of kubeconfigs through the commands that reach Kubernetes, and reads their user in the audit log. In a
 * {@link SuiteShare}, the commands divide the rows among them.
 */
@Tag(KubeBinaries.TAG)
class SameUserAsKubectlTest {
    private static final String NOTICE = "NOTE: an update is available";
    private static final String EXPIRED = "session expired, run corp-login";
    private static final List<CommandName> ALSO_WITHOUT_KUBECTL = List.of(CommandName.PREVIEW, CommandName.TAKEOVER);
    private static final Map<String, String> OPERANDS = Map.of(
            "NAME", "search",
            "REPOSITORY", "backups",
            "POD", "search-node-0",
            "INDEX...", "logs",
            "METHOD", "GET",
            "PATH", "/",
            "FILE...", Path.of("samples/single-node.yaml").toAbsolutePath().toString());
    private static final List<Row> TABLE = new ArrayList<>();

    @TempDir
    static Path folder;

    private static Logins logins;
    private static Path failingLogin;

    private final AuditLog audit = ApiServer.shared().auditLog();

    /**
     * One way to log in.
     *
     * @param user as the audit log has it
     * @param refused the field that a command refuses if there is no kubectl; empty if it honors all
     */
    record Row(String name, String kubeconfig, List<String> options, String user, String refused) {
        @Override
        public String toString() {
            return name;
        }
    }

    @BeforeAll
    static void writeKubeconfigs() throws IOException {
        logins = new Logins(folder);
        String cluster = logins.cluster();
        String ann = logins.user("ann");
        String bob = logins.user("bob");
        String token = logins.token("ann");
        String asAnn = "token: " + token;
        add("token", cluster, asAnn, ann, "");
        // Other tests use this certificate too, so only the impersonation finds the requests in the audit log.
        add("certificate", cluster, logins.certificate() + ", as: '" + bob + "'", "kubeapitest as " + bob, "");
        add("notice", cluster, logins.program("notice", "echo '" + NOTICE + "' >&2; answer " + token), ann, "exec");
        String withInfo = "case $KUBERNETES_EXEC_INFO in *'\"server\"'*) answer " + token + " ;; *) exit 1 ;; esac";
        add("cluster-info", cluster, logins.program("info", withInfo), ann, "exec");
        add("token-file", cluster, "tokenFile: " + Files.writeString(folder.resolve("t"), token), ann, "tokenFile");
        // The certificate of the API server is not valid for this address.
        String renamed = logins.clusterAt("127.0.0.2:" + logins.port()) + ", tls-server-name: kubernetes";
        add("server-name", renamed, asAnn, ann, "tls-server-name");
        add("path", logins.clusterBelowPath("gateway"), "", logins.user("gateway"), "");
        add("proxy", logins.clusterBehindProxy(), asAnn, ann, "proxy-url");
        add("as", cluster, asAnn + ", as: '" + bob + "'", ann + " as " + bob, "");
        String plain = folder.resolve("token").toString();
        TABLE.add(new Row("--as", plain, List.of("--as=" + bob), ann + " as " + bob, ""));
        Path other = logins.write("other", cluster, "token: " + logins.token("bob"));
        // The first file that has a name counts, and a context can use what another file has.
        Path first = Files.writeString(folder.resolve("first"), """
                current-context: token
                contexts: [{name: token, context: {cluster: token, user: other, namespace: %s}}]
                """.formatted(logins.namespace()));
        TABLE.add(new Row("several files", first + ":" + folder + "/none:" + plain + ":" + other, List.of(), bob, ""));
        TABLE.add(new Row("--context", plain + ":" + other, List.of("--context=other"), bob, ""));
        TABLE.add(new Row("--kubeconfig", plain, List.of("--kubeconfig=" + other), bob, ""));
        failingLogin =
                logins.write("failing", cluster, logins.program("failing", "echo '" + EXPIRED + "' >&2; exit 1"));
    }

    private static void add(String name, String cluster, String login, String user, String refused) {
        TABLE.add(new Row(name, logins.write(name, cluster, login).toString(), List.of(), user, refused));
    }

    @AfterAll
    static void stopGateways() throws IOException {
        logins.close();
    }

    static List<CommandName> commands() {
        return Stream.of(CommandName.values())
                .filter(command -> spec(command).findOption("--kubeconfig") != null)
                .toList();
    }

    static Stream<Arguments> commandsAndRows() {
        return withRows(commands());
    }

    static Stream<Arguments> rowsWithoutKubectl() {
        return withRows(ALSO_WITHOUT_KUBECTL);
    }

    private static Stream<Arguments> withRows(List<CommandName> commands) {
        return commands.stream().flatMap(command -> TABLE.stream()
                .filter(row -> SuiteShare.ALL || isShareOf(command, row))
                .map(row -> arguments(command, row)));
    }

    /** Preview and takeover connect in the same way, so each gets half of the rows. Each other command gets one. */
    private static boolean isShareOf(CommandName command, Row row) {
        int number = TABLE.indexOf(row);
        if (ALSO_WITHOUT_KUBECTL.contains(command)) {
            return number % 2 == ALSO_WITHOUT_KUBECTL.indexOf(command);
        }
        return command == CommandName.CONSOLE
                ? row.name().equals("path")
                : number == List.of(CommandName.values()).indexOf(command) % TABLE.size();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @FieldSource("TABLE")
    void kubectlIsTheUserOfTheRow(Row row) {
        ProcessBuilder get = logins.command(row.kubeconfig(), "get", "pods");
        get.command().addAll(row.options());
        long mark = audit.mark();

        Kubectl run = Kubectl.run(get);

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(audit.usersSince(mark, logins.namespace())).containsExactly(row.user());
    }

    @ParameterizedTest
    @MethodSource("commandsAndRows")
    void aCommandIsTheSameUser(CommandName command, Row row) throws Exception {
        long mark = audit.mark();

        Kubectl run = run(line(command, row.kubeconfig(), row.options()));

        assertThat(audit.usersSince(mark, logins.namespace())).as(run.output()).containsExactly(row.user());
        assertHasItsResult(command, run);
        if (row.name().equals("notice")) {
            assertThat(run.output()).contains(NOTICE);
        }
    }

    @ParameterizedTest
    @MethodSource("rowsWithoutKubectl")
    void withoutKubectlItIsTheSameUserOrNamesTheField(CommandName command, Row row) throws Exception {
        ProcessBuilder line = line(command, row.kubeconfig(), row.options());
        line.environment().remove("PATH");
        long mark = audit.mark();

        Kubectl run = run(line);

        if (row.refused().isEmpty()) {
            assertThat(audit.usersSince(mark, logins.namespace()))
                    .as(run.output())
                    .containsExactly(row.user());
            assertHasItsResult(command, run);
        } else {
            assertThat(run.output()).contains(row.refused(), "kubectl");
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(audit.usersSince(mark, logins.namespace())).isEmpty();
        }
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @MethodSource("commands")
    void aFailedLoginEndsWithItsOwnWords(CommandName command) throws Exception {
        long mark = audit.mark();

        Kubectl run = run(line(command, failingLogin.toString(), List.of()));

        assertThat(run.output()).contains(EXPIRED);
        assertThat(run.exitCode()).as(run.output()).isEqualTo(1);
        assertThat(audit.usersSince(mark, logins.namespace())).isEmpty();
    }

    private static void assertHasItsResult(CommandName command, Kubectl run) {
        switch (command) {
            case PREVIEW -> assertThat(run.output()).contains(": new").doesNotContain("you may not");
            case TAKEOVER -> assertThat(run.output()).contains(logins.namespace() + " has no running cluster");
            case CONSOLE -> assertThat(run.output()).contains("\"items\"");
            default -> assertThat(run.output()).doesNotContain("Forbidden", "Unauthorized", "Unable to connect");
        }
    }

    private static CommandSpec spec(CommandName command) {
        return command.parser(Computer.ofProcess(Terminal.ofProcess())).getCommandSpec();
    }

    /** The command with the operands that its synopsis requires. */
    private static ProcessBuilder line(CommandName command, String kubeconfig, List<String> options) {
        ProcessBuilder line = logins.command(kubeconfig, "shardwright", command.word());
        for (String word : spec(command).usageMessage().customSynopsis()[0].split(" ", -1)) {
            if (word.matches("[A-Z]+[.]*")) {
                assertThat(OPERANDS).containsKey(word);
                line.command().add(OPERANDS.get(word));
            }
        }
        line.command().addAll(options);
        return line;
    }

    /** If the command prints the link of a console, this reads a list there, adds it to the output, and ends the command. */
    private static Kubectl run(ProcessBuilder line) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        FutureTask<Integer> exitCode = new FutureTask<>(() -> PluginRun.exitCode(line, output));
        Thread thread = Thread.ofPlatform().start(exitCode);
        try {
            await().dontCatchUncaughtExceptions()
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> exitCode.isDone() || link(output).isPresent());
            if (!exitCode.isDone()) {
                URI list = URI.create(link(output).orElseThrow())
                        .resolve("data/elasticclusters?namespace=" + logins.namespace());
                try (InputStream answer = list.toURL().openStream()) {
                    answer.transferTo(output);
                }
            }
        } finally {
            thread.interrupt();
        }
        return new Kubectl(exitCode.get(), output.toString(UTF_8));
    }

    private static Optional<String> link(ByteArrayOutputStream output) {
        return output.toString(UTF_8)
                .lines()
                .filter(text -> text.startsWith("  http://127.0.0.1"))
                .map(String::strip)
                .findFirst();
    }
}
