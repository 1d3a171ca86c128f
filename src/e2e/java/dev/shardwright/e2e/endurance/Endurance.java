package dev.shardwright.e2e.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.observe.AuditLog;
import dev.shardwright.e2e.harness.run.Disturbance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Random actions and faults against one installation: see dev/endurance.md. Only make endurance runs it. */
@EndToEnd
@Tag("full")
@Isolated("disturbs everything")
@Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
class Endurance {

    private static final long SEED = Long.getLong("endurance.seed", 1);
    private static final long MINUTES = Long.getLong("endurance.minutes", 30);
    private static final String RELEASE = System.getProperty("endurance.release", "");
    private static final String COMMAND = "make endurance SEED=%d MINUTES=%d%s"
            .formatted(SEED, MINUTES, RELEASE.isEmpty() ? "" : " RELEASE=" + RELEASE);

    @Test
    void guaranteesHold(TestNamespaces namespaces, Operator operator, LocalKubernetes local, AuditLog audit)
            throws IOException {
        local.requireOneHost();
        if (!RELEASE.isEmpty()) {
            operator.use(local.loadRelease(RELEASE));
        }
        operator.scaleWithoutWaiting(2);
        Path folder = Path.of("target", "endurance", SEED + (RELEASE.isEmpty() ? "" : "-" + RELEASE));
        try (History history = new History(folder);
                Https https = Https.withKeptConnections();
                Cleanup cleanup = new Cleanup()) {
            Bucket bucket = Bucket.in(namespaces.open("bucket"), cleanup);
            Git git = new Git(namespaces.open("endurance"), bucket.server(), Layout.of(SEED), RELEASE);
            Installation shop = Installation.in(git, bucket, operator, https, history);
            try {
                run(shop, local, audit, cleanup);
            } catch (RuntimeException | AssertionError e) {
                history.finding("the run has stopped: " + e);
            }
            history.count("writes confirmed", shop.ledger().confirmed());
            Path page =
                    Files.writeString(folder.resolve("index.html"), new Report(COMMAND, history, Instant.now()).html());
            history.say(history.counts() + ". Results: " + page);
            assertThat(history.findings())
                    .withFailMessage(
                            "%s has found:%n%s%n%nafter these actions:%n%s",
                            COMMAND, String.join("\n", history.findings()), String.join("\n", history.actions()))
                    .isEmpty();
            assertThat(shop.ledger().confirmed()).as("confirmed writes").isPositive();
        }
    }

    private static void run(Installation shop, LocalKubernetes local, AuditLog audit, Cleanup cleanup) {
        Backups backups = new Backups(shop);
        Mistakes mistakes = new Mistakes(shop);
        Team team = new Team(shop, mistakes, new BlockedUpgrade(shop));
        Access access = new Access(shop);
        LastingData lasting = new LastingData(shop, SEED);
        RoundChecks checks = new RoundChecks(shop, backups, team, access, lasting, audit);
        shop.git().sync();
        every(500, "poll of the master", shop.observer()::pollMaster, cleanup);
        every(
                1500,
                "poll of the nodes",
                () -> {
                    shop.observer().pollNodes();
                    mistakes.watch();
                    new ClientOutages(shop).watch();
                },
                cleanup);
        every(
                4000,
                "poll of other objects",
                () -> {
                    shop.observer().pollOtherObjects();
                    access.watch();
                    backups.watch();
                    backups.watchDoubt();
                },
                cleanup);
        Https searches = Https.withNewConnections();
        cleanup.add(searches::close);
        for (String user : List.of("web", "batch")) {
            Waiting.until(
                    "the Secret of " + user,
                    Cluster.FORMATION,
                    () -> Api.condition(shop.observer().cluster(), "Ready"),
                    () -> !shop.observer().secret(user).isMissingNode());
            Client client = new Client(user, shop, SEED + user.hashCode());
            every(500, "writes of " + user, client::write, cleanup);
            every(2000, "searches of " + user, () -> client.search(searches), cleanup);
        }
        lasting.create();
        checks.judge(shop.history().began(), Instant.now());

        Script script = new Script(SEED);
        Instant end = Instant.now().plus(Duration.ofMinutes(MINUTES));
        for (int round = 1;
                Instant.now().isBefore(end) && shop.history().findings().isEmpty();
                round++) {
            Instant began = Instant.now();
            shop.history().say("round " + round);
            backups.addIndices(round);
            new Round(
                            shop,
                            new Edits(shop, Layout.of(SEED), round),
                            mistakes,
                            new Faults(shop, local, cleanup),
                            new Losses(shop, local, cleanup, backups),
                            new PausesInChange(shop, cleanup, audit, round),
                            new NodeSicknesses(shop, cleanup),
                            new CorruptFiles(shop, backups, "archive-" + round))
                    .play(script.nextRound(), checks);
            checks.judge(began, Instant.now());
            shop.history().count("rounds", 1);
        }
    }

    private static void every(int milliseconds, String what, Runnable action, Cleanup cleanup) {
        cleanup.add(Repeatedly.every(what, Duration.ofMillis(milliseconds), action)::close);
    }
}
