package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.ScriptedOperator.condition;
import static dev.shardwright.apiserver.plugin.ScriptedOperator.ended;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreRefusal;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.Json;
import dev.shardwright.snapshot.restore.plan.select.IndexRenaming;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code kubectl shardwright restore}, with a real kubectl and API server. */
class RestoreCommandTest {
    private static final String STARTED = "startedAt: '2026-01-01T00:00:00Z'\n";
    private static final String CANDIDATES = """
            candidates:
            - {snapshot: later, startedAt: '2026-11-23T02:00:00Z', problem: lacks orders}
            - {snapshot: new-1, resource: new, startedAt: '2026-11-22T02:00:00Z', documents: 0, chosen: true}
            - {snapshot: old-2, startedAt: '2026-11-21T02:00:00Z', documents: 123456789}
            """;

    private PluginUser user;
    private ScriptedOperator<Restore> operator;
    private volatile boolean isShrunken;
    private volatile Function<RestoreSpec, Optional<String>> otherAnswer = spec -> Optional.empty();

    @BeforeEach
    void clusterHasARepository(@TempDir Path folder) {
        user = new PluginUser(folder);
        user.withoutSleep();
        user.withStatus("ElasticCluster", "search", PluginUser.CLUSTER_SPEC, "health: green");
        repository("backups");
        operator = new ScriptedOperator<>(Restore.class, user.namespace(), restore -> answer(restore.getSpec()));
    }

    @AfterEach
    void stop() {
        operator.close();
    }

    private void repository(String name) {
        user.withStatus("SnapshotRepository", name, "{clusterRef: {name: search}, fs: {location: /" + name + "}}", "");
    }

    private String answer(RestoreSpec spec) {
        String fuller = isShrunken ? "fuller: {snapshot: old-2, message: old-2 has much more data}\n" : "";
        String choice = spec.snapshot().equals("_latest")
                ? "snapshot: new-1\n" + CANDIDATES + fuller
                : "snapshot: " + spec.snapshot() + "\n";
        return choice
                + otherAnswer
                        .apply(spec)
                        .orElse(
                                spec.dryRun()
                                        ? ended(true, "DryRun", "possible")
                                        : STARTED + ended(true, "Verified", "7 documents"));
    }

    /** The operator refuses a plain restore, with these remedies. */
    private void refusesWith(String cause, Remedy... remedies) {
        otherAnswer = spec -> spec.rename() != null || spec.conflict() != Conflict.Fail
                ? Optional.empty()
                : Optional.of("refusal: " + Json.text(new RestoreRefusal(cause, List.of(remedies))) + "\n"
                        + ended(false, "IndexConflict", "other words"));
    }

    private Remedy remedy(String description, String... words) {
        return new Remedy(
                description,
                new Remedies(user.namespace(), "")
                        .kubectl(
                                description,
                                Stream.concat(Stream.of("shardwright"), Stream.of(words))
                                        .toArray(String[]::new))
                        .command(),
                null);
    }

    private void afterTheCheck(String status) {
        otherAnswer = spec -> spec.dryRun() ? Optional.empty() : Optional.of(status);
    }

    private List<RestoreSpec> restored() {
        return operator.created.stream()
                .map(Restore::getSpec)
                .filter(spec -> !spec.dryRun())
                .toList();
    }

    private String remaining() {
        return user.kubectl("get", "esrestore", "-o", "name");
    }

    private Kubectl refused(String... arguments) {
        Kubectl result = user.run(arguments);
        assertThat(result.exitCode()).as(result.output()).isOne();
        assertThat(remaining()).isEmpty();
        return result;
    }

    private static List<String> commands(Kubectl result) {
        return result.output()
                .lines()
                .filter(line -> line.startsWith("  kubectl shardwright restore "))
                .toList();
    }

    private RestoreSpec pasted(String command) {
        Kubectl result = user.paste(command);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return restored().getLast();
    }

    private RestoreSpec printed(String... arguments) {
        Kubectl result = user.run(Stream.concat(Stream.of("restore", "search", "--dry-run"), Stream.of(arguments))
                .toArray(String[]::new));
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(remaining()).isEmpty();
        return Serialization.unmarshal(result.output().substring(result.output().indexOf("apiVersion")), Restore.class)
                .getSpec();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void userWhoMayOnlyReadCanPrintARestore() {
        user.kubectl("create", "role", "reader", "--verb=get,list", "--resource=elasticclusters,snapshotrepositories");
        user.kubectl("create", "rolebinding", "reader", "--role=reader", "--user=ada");
        ApiServer.shared().awaitRight("ada", "get", ElasticCluster.class, user.namespace());

        assertThat(refused("restore", "search", "orders", "--as=ada").output()).contains("add --dry-run");
        assertThat(printed("orders", "--as=ada").indices()).containsExactly("orders");
    }

    @Test
    void snapshotThatWasShownIsRestoredByItsName() {
        Kubectl result = user.run("restore", "search", "orders,users", "logs-*");

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output())
                .containsPattern("later +- +2026-11-23T02:00:00Z +- +lacks orders\n")
                .containsPattern("new-1 +new +2026-11-22T02:00:00Z +0 +<- chosen\n")
                .containsPattern("old-2 +- +2026-11-21T02:00:00Z +123456789\n")
                .endsWith("Restored: 7 documents\n");
        assertThat(restored()).singleElement().satisfies(spec -> {
            assertThat(spec.snapshot()).isEqualTo("new-1");
            assertThat(spec.indices()).containsExactly("orders", "users", "logs-*");
        });
        assertThat(remaining()).contains("search-restore-").doesNotContain("check");
    }

    @Test
    void shrunkenSnapshotNeedsAChoice() {
        isShrunken = true;
        Kubectl result = refused("restore", "search", "--", "o*", "-o$1*");

        assertThat(result.output()).contains("<- much more data", "old-2 has much more data");
        assertThat(restored()).isEmpty();
        assertThat(commands(result).stream().map(this::pasted))
                .allSatisfy(spec -> assertThat(spec.indices()).containsExactly("o*", "-o$1*"))
                .extracting(RestoreSpec::snapshot)
                .containsExactly("old-2", "new-1");
        assertThat(pasted("kubectl shardwright restore search orders --yes -n " + user.namespace())
                        .snapshot())
                .isEqualTo("new-1");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"1, old-2", "2, new-1", "y,"})
    void terminalIsAsked(String answer, String snapshot) {
        isShrunken = true;
        // Python has a terminal on each system, and the options of script differ.
        Kubectl result = Kubectl.run(user.command()
                .command(
                        "python3",
                        "-c",
                        """
                        import os, pty, subprocess, sys
                        keyboard, terminal = pty.openpty()
                        os.write(keyboard, (sys.argv[1] + "\\n").encode())
                        sys.exit(subprocess.call(sys.argv[2:], stdin=terminal))
                        """,
                        answer,
                        "kubectl",
                        "shardwright",
                        "restore",
                        "search",
                        "orders",
                        "-n",
                        user.namespace()));

        assertThat(result.output()).contains("1  old-2", "2  new-1");
        assertThat(restored().stream().map(RestoreSpec::snapshot))
                .isEqualTo(Stream.ofNullable(snapshot).toList());
        assertThat(result.exitCode()).isEqualTo(snapshot == null ? 1 : 0);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void refusalShowsTheRemediesOfTheOperatorAndTriesNone() {
        refusesWith(
                "orders exists",
                remedy("To replace it", "restore", "search", "orders", "--replace"),
                remedy("To keep both", "restore", "search", "--to", "it's $(id) *", "--", "o*", "-o\u001b"));

        Kubectl result = refused("restore", "search", "orders");

        assertThat(operator.created).hasSize(1);
        assertThat(result.output())
                .contains("nothing was restored: orders exists\nTo replace it:\n  kubectl ")
                .doesNotContain("other words", "\u001b");
        assertThat(commands(result)).hasSize(2);
        assertThat(pasted(commands(result).getFirst()).conflict()).isEqualTo(Conflict.Replace);
        assertThat(pasted(commands(result).getLast())).satisfies(spec -> {
            assertThat(spec.rename().replacement()).isEqualTo("it's \\$(id) $1");
            assertThat(spec.indices()).containsExactly("o*", "-o\u001b");
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void remedyOfADryRunIsADryRun() {
        refusesWith("orders exists", remedy("To replace it", "restore", "search", "orders", "--replace"));

        assertThat(commands(refused("restore", "search", "orders", "--dry-run")))
                .singleElement()
                .asString()
                .contains("restore search --dry-run orders --replace");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void outputThatCannotBeWrittenIsAFailure() {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream closed = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
        closed.close();

        int exitCode = PluginRun.exitCode(
                user.command("restore", "search", "orders", "--dry-run"), closed, new PrintStream(err, true, UTF_8));

        assertThat(exitCode).isOne();
        assertThat(err.toString(UTF_8)).contains("could not be written");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void remedyStaysInTheContextOfTheUser() {
        refusesWith("orders is closed", remedy("Open it", "es", "search", "POST", "/orders/_open"));
        String context = user.kubectl("config", "current-context").strip();

        assertThat(refused("restore", "search", "orders", "--context", context).output())
                .endsWith("""
                Open it:
                  kubectl shardwright es search POST /orders/_open -n %s --context=%s
                """.formatted(user.namespace(), context));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void dryRunPrintsOnlyTheRestoreToStandardOutputAndFailsIfTheOperatorRefusesIt() {
        refusesWith("orders exists");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();

        int exitCode = PluginRun.exitCode(
                user.command("restore", "search", "orders", "--dry-run"),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8));

        assertThat(exitCode).isOne();
        assertThat(err.toString(UTF_8)).contains("the operator would refuse this Restore: orders exists");
        assertThat(Serialization.unmarshal(out.toString(UTF_8), Restore.class)
                        .getSpec()
                        .dryRun())
                .isFalse();
        assertThat(restored()).isEmpty();
        assertThat(remaining()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void waitingEndsIfTheOperatorHasStopped() {
        user.withOwnLeasesOnly();
        user.operatorSeenAt(Instant.now().minus(Duration.ofHours(1)), "pod-1", "build");
        afterTheCheck(STARTED + "percent: 28\n");

        Kubectl result = user.run("restore", "search", "orders");

        assertThat(result.output()).contains("the operator has not run for 60 minutes");
        assertThat(result.exitCode()).isOne();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void restoreThatIsRefusedAfterItsCheckDoesNotStay() {
        afterTheCheck(ended(false, "IndexMissing", "gone"));
        assertThat(refused("restore", "search", "orders").output()).contains("nothing was restored: gone");
    }

    @ParameterizedTest
    @CsvSource({"false, CountsDiffer", "true, AlreadyRestored"})
    void onlyRestoredDocumentsAreASuccess(boolean succeeded, String reason) {
        afterTheCheck(STARTED + ended(succeeded, reason, "not back"));
        Kubectl result = user.run("restore", "search", "orders");

        assertThat(result.exitCode()).isOne();
        assertThat(result.output()).contains("has failed: not back").doesNotContain("needs an action");
        assertThat(remaining()).contains("search-restore-");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void restoreThatWaitsForAPersonDoesNotStay() {
        otherAnswer = spec -> Optional.of("conditions: [" + condition("Stalled", "True", "X", "no bucket") + "]\n");
        assertThat(refused("restore", "search", "orders").output()).contains("nothing was restored: no bucket");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void unansweredRestoreDoesNotStay() {
        operator.close();
        user.standIn(
                "kubectl",
                "case $* in *'get restores'*'-o json') echo '{\"metadata\": {\"generation\": 1}}' ;; *) real \"$@\" ;; esac");
        Kubectl result = user.run("restore", "search", "orders");

        assertThat(result.output()).contains("nothing was restored: the operator has not reacted");
        assertThat(remaining()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void interruptedCommandLeavesOnlyARestoreThatHasStarted(boolean hasStarted) throws Exception {
        afterTheCheck((hasStarted ? STARTED : "") + "waitingFor: a node\n");
        Process plugin = user.command("restore", "search", "orders")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = plugin.inputReader(UTF_8)) {
            assertThat(output.lines().anyMatch("Waiting: a node"::equals)).isTrue();
            plugin.toHandle().destroy();
            assertThat(String.join("\n", output.lines().toList()).contains("the operator continues"))
                    .isEqualTo(hasStarted);
        }
        assertThat(plugin.waitFor()).isNotZero();
        assertThat(remaining().contains("search-restore-")).isEqualTo(hasStarted);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({
        "orders, copy-$1, orders, copy-$1",
        "a+(b).[c]$, 100%s-주문, a+(b).[c]$, 100%s-주문",
        "events, old, events-2026.11.20-000007, old-2026.11.20-000007",
        "logs-*, $0-*1, logs-a, $0-logs-a1",
        "orders, *-old, orders, orders-old"
    })
    void namesStayText(String index, String to, String stored, String restored) {
        RestoreSpec spec = printed(index, "--to", to);
        assertThat(spec.indices()).containsExactly(index);
        assertThat(new IndexRenaming(Optional.of(spec.rename())).of(stored)).isEqualTo(restored);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({
        "2026-11-22, 2026-11-22T00:00:00Z",
        "2026-11-22 09:30, 2026-11-22T09:30:00Z",
        "2026-11-22T09:30:15+01:00, 2026-11-22T09:30:15+01:00"
    })
    void timeIsCompleted(String given, String time) {
        assertThat(printed("orders", "--before", given).latest().before()).isEqualTo(time);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"090m, PT90M", "24h, P1D", "7d, P7D"})
    void ageCountsBackFromNow(String given, Duration age) {
        Instant start = Instant.now().minusSeconds(1);
        Instant time =
                Instant.parse(printed("orders", "--before", given).latest().before());
        assertThat(time.plus(age)).isBetween(start, Instant.now());
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({
        "search, name the indices",
        "search a b --to c, --to 'c-*'",
        "search a --before yesterday, cannot read",
        "search a --before 2026-02-30, cannot read",
        "search a --before 1d --snapshot s, leave one out",
        "search a --repository other, It has: backups"
    })
    void mistakeWritesNothing(String arguments, String message) {
        assertThat(refused(("restore " + arguments).split(" ", -1)).output()).contains(message);
        assertThat(operator.created).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void oneOfSeveralRepositoriesIsNamedOrHasTheSnapshot() {
        repository("offsite");
        user.withStatus("Snapshot", "release", "{repositoryRef: {name: offsite}}", "snapshot: release-0123abcd");

        assertThat(commands(refused("restore", "search", "orders")).stream().map(this::pasted))
                .extracting(spec -> spec.repositoryRef().name())
                .containsExactly("backups", "offsite");
        user.kubectl("delete", "esrestore", "--all");
        for (String name : List.of("release", "release-0123abcd")) {
            assertThat(printed("orders", "--snapshot", name).repositoryRef().name())
                    .isEqualTo("offsite");
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void stoppedClusterGetsNoRestore() {
        user.kubectl("patch", "esc", "search", "--type=merge", "-p", "{\"spec\": {\"hibernate\": true}}");
        assertThat(refused("restore", "search", "orders").output()).contains("kubectl shardwright start search -n ");
        assertThat(operator.created).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void requestsThatAnEarlierReleaseHasJoinedStayOneCommand() {
        String request = "kubectl shardwright es search PUT /%s/_settings -n " + user.namespace();
        afterTheCheck(STARTED
                + ended(
                        true,
                        "Verified",
                        "7 documents. To resume: " + request.formatted("a") + " && " + request.formatted("b"))
                + "remedies: [%s, %s]\n"
                        .formatted(
                                withoutDescription(request.formatted("a")),
                                withoutDescription(request.formatted("b"))));

        String context = user.kubectl("config", "current-context").strip();
        String pasted = request + " --context=" + context;

        assertThat(user.run("restore", "search", "orders", "--context", context).output())
                .endsWith("To resume:\n  " + pasted.formatted("a") + " && " + pasted.formatted("b") + "\n");
    }

    private static String withoutDescription(String command) {
        return "{text: %s, command: [%s]}".formatted(command, command.replace(" ", ", "));
    }
}
