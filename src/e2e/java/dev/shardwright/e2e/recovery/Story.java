package dev.shardwright.e2e.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.NodeClient;
import dev.shardwright.server.backup.RequestedRuns;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One seed: a cluster gets a past, is saved and lost, and what comes back is compared with it. */
final class Story {
    private static final String CACHE = "cache-1";
    private static final int MOST_LIFTS = 2;

    private final Narration narration;
    private final boolean isEarlierOperator;
    private final Plot plot;
    private final Past past;
    private final Cluster cluster;
    private final Api api;
    private final Manifests git;
    private final Statuses statuses;
    private final Disasters disasters;
    private final Advice advice;
    private final Aging aging;
    private final RunningPolicies policies;
    private final BulkWrites bulks = new BulkWrites();
    private final List<String> findings = new ArrayList<>();

    /** A snapshot by its name in the repository, and what the cluster had at its time. */
    private record Saved(String snapshot, Instant startedAt, Inventory inventory, Set<String> announced) {}

    private record Loss(Saved expected, Optional<String> missingFile) {}

    Story(long seed, TestNamespace namespace, boolean isEarlierOperator) {
        narration = new Narration(seed, Instant.now());
        this.isEarlierOperator = isEarlierOperator;
        plot = Plot.of(new Dice(seed));
        past = new Past(new Dice(seed), this::say);
        cluster = namespace.cluster(Manifests.CLUSTER);
        api = new Api(namespace.client(), namespace.name());
        git = new Manifests(namespace, plot);
        statuses = new Statuses(api);
        disasters = new Disasters(api);
        advice = new Advice(plot, statuses, git, this::say);
        aging = new Aging(api, past);
        policies = new RunningPolicies(
                new Dice(seed), !isLastRestored() || !(plot.limits() || plot.incident()), this::say);
    }

    private boolean isLastRestored() {
        return plot.wayOut() != Plot.WayOut.EARLIER_SNAPSHOT;
    }

    /** Returns the findings. */
    List<String> play() {
        say(plot.toString());
        git.applyFirst();
        try {
            Loss loss = live();
            List<Edit> edits = hasRecoveryPoint() ? advice.edits() : editsWithoutAdvice();
            disasters.loseCluster();
            say("the cluster is lost");
            applyAgain(edits);
            recover(loss);
            checkResources();
            compare(loss.expected());
        } catch (RuntimeException | AssertionError e) {
            findings.add("the story has stopped: " + e);
        }
        findings.forEach(finding -> say("FINDING " + finding));
        say(findings.size() + " findings");
        return findings;
    }

    /** An operator without a recovery point gives no advice. It takes a run with an exclusion only by its schedule. */
    private List<Edit> editsWithoutAdvice() {
        Edit repository = new Edit(Edit.REPOSITORY, Manifests.BACKUPS);
        return plot.backup() == Plot.Backup.MANUAL
                ? List.of(repository)
                : List.of(repository, new Edit(Edit.SCHEDULE, Manifests.SCHEDULE));
    }

    /** Without the edits, the recovery must stop as the recovery point had announced. */
    private void applyAgain(List<Edit> edits) {
        if (plot.commitsAdvice() || advice.edits().isEmpty()) {
            git.applyAfterLoss(edits);
            return;
        }
        git.applyAfterLoss(List.of());
        statuses.awaitReadyOrBlocked();
        if (!cluster.endpoints().isEmpty() || Api.is(api.cluster(), "Ready")) {
            throw new AssertionError("a stop was announced, but the cluster serves: " + statuses.recoveryMessage());
        }
        say("blocked without " + edits + ": " + statuses.recoveryMessage());
        git.restoreFrom(edits);
    }

    private Loss live() {
        statuses.await("elasticclusters", Manifests.CLUSTER, "Ready");
        statuses.await("clustercontents", Manifests.CLUSTER, "Ready");
        statuses.await("snapshotrepositories", git.repository(), "Ready");
        try (NodeClient node = new NodeClient(cluster, Manifests.POD)) {
            node.require("GET /_cluster/health?timeout=100s&wait_for_nodes=" + plot.nodesBefore());
            fill(node);
            Loss loss = plot.wayOut() == Plot.WayOut.NOT_NEEDED
                    ? new Loss(saveLast(node), Optional.empty())
                    : saveTwiceAndDamage(node);
            new Probes(node, loss.expected().inventory()).run();
            return loss;
        }
    }

    private void fill(NodeClient node) {
        past.fill(node, "goods");
        if (plot.lifecycle() || plot.move() != Plot.Move.NONE) {
            liveFirstMonths(node);
        }
        if (plot.oldRestore()) {
            past.fill(node, "invoices");
            git.applySnapshot(Manifests.OLD_RESTORE);
            statuses.await("snapshots", Manifests.OLD_RESTORE, "Succeeded");
            node.require("DELETE /invoices");
            git.applyOldRestore();
            statuses.await("restores", Manifests.OLD_RESTORE, "Succeeded");
        }
        if (plot.backup() == Plot.Backup.SCHEDULE_WITH_EXCLUSION) {
            past.fill(node, CACHE);
        }
        bulks.write(node);
        past.add(node, "data");
        policies.create(node);
        if (plot.filters()) {
            past.add(node, "allocation");
        }
        past.add(node, "states");
        past.add(node, "settings");
    }

    private void liveFirstMonths(NodeClient node) {
        if (plot.lifecycle()) {
            aging.createIndices(node);
        }
        if (plot.backup() == Plot.Backup.MANUAL) {
            git.applySnapshot("first");
            statuses.await("snapshots", "first", "Succeeded");
        } else {
            git.requestRun();
        }
        if (plot.lifecycle()) {
            aging.rollOver(node);
            git.applyLifecycle();
            aging.awaitDeletion();
            say("the IndexLifecycle has deleted most documents");
        }
        if (plot.move() != Plot.Move.NONE) {
            git.moveBackups();
            statuses.await("snapshotrepositories", git.repository(), "Ready");
            say("the backups have moved");
        }
    }

    private Loss saveTwiceAndDamage(NodeClient node) {
        if (!isLastRestored()) {
            policies.prepareSnapshot(node);
        }
        Saved earlier = save(node, "earlier", !isLastRestored());
        List<String> shared = disasters.dataFiles();
        bulks.write(node);
        past.add(node, "later");
        Saved last = saveLast(node);
        String file = disasters.dataFiles().stream()
                .filter(one -> !shared.contains(one))
                .findFirst()
                .orElseThrow();
        disasters.remove(file);
        return new Loss(isLastRestored() ? last : earlier, Optional.of(file));
    }

    private Saved saveLast(NodeClient node) {
        if (isLastRestored()) {
            policies.prepareSnapshot(node);
        }
        if (plot.limits()) {
            past.add(node, "limits");
        }
        if (plot.incident()) {
            past.add(node, "incident");
        }
        return save(node, "last", isLastRestored());
    }

    private Saved save(NodeClient node, String manualName, boolean isRestored) {
        String name = plot.backup() == Plot.Backup.MANUAL ? manualName : startRun();
        JsonNode snapshot;
        try (Repeatedly writes = Repeatedly.every("bulk writes", Duration.ofMillis(300), () -> bulks.write(node))) {
            if (plot.backup() == Plot.Backup.MANUAL) {
                git.applySnapshot(name);
            }
            if (isRestored) {
                policies.workDuringSnapshot(node);
            }
            snapshot = statuses.await("snapshots", name, "Succeeded");
            say("Snapshot " + name + " has succeeded during " + writes.times() + " bulk requests");
        }
        if (plot.secondSchedule() != Plot.SecondSchedule.NONE) {
            say("Snapshot " + git.requestSecondRun() + " has succeeded");
        }
        Inventory inventory = Inventory.read(node, past.logins(), RunningPolicies::isOthers);
        String stored = snapshot.at("/status/snapshot").asText();
        Set<String> announced = hasRecoveryPoint() ? advice.followUntil(stored) : Set.of(CACHE);
        say("would not come back: " + announced);
        return new Saved(stored, Api.time(snapshot, "/status/startedAt"), inventory, announced);
    }

    private boolean hasRecoveryPoint() {
        return !isEarlierOperator || api.cluster().path("status").has("recoveryPoint");
    }

    private String startRun() {
        List<String> before = runs();
        git.applySchedule("* * * * *");
        Waiting.until(
                "a run in " + api.namespace(),
                Cluster.FORMATION,
                () -> Api.condition(api.schedule(), "Ready"),
                () -> !before.containsAll(runs()));
        git.applySchedule(RequestedRuns.LEAP_DAY);
        Waiting.until(
                "the end of the runs", Cluster.FORMATION, api::namespace, () -> !Api.condition(api.schedule(), "Ready")
                        .isEmpty());
        return runs().stream().filter(run -> !before.contains(run)).toList().getLast();
    }

    private List<String> runs() {
        return api.list("snapshots").stream()
                .map(Api::name)
                .filter(name -> name.startsWith(Manifests.SCHEDULE + "-"))
                .sorted()
                .toList();
    }

    private void recover(Loss loss) {
        boolean isReady = recovers("");
        if (!isReady && loss.missingFile().isPresent()) {
            say("blocked: " + statuses.recoveryMessage());
            JsonNode failed = statuses.attempt();
            if (!cluster.endpoints().isEmpty()) {
                findings.add("the Service is open while the recovery is blocked");
            }
            if (plot.rollsOver()) {
                rollOver();
            }
            takeWayOut(loss, Api.name(failed));
            isReady = recovers(failed.at("/metadata/uid").asText());
        }
        if (!isReady) {
            throw new AssertionError("the recovery is blocked: " + statuses.recoveryMessage());
        }
        say("ready: " + statuses.recoveryMessage());
    }

    /** Whether the cluster becomes ready. A block in the way is a finding, and is lifted so that it hides no other. */
    private boolean recovers(String failedBefore) {
        JsonNode now = statuses.awaitRecovery(failedBefore);
        for (int lifted = 0; lifted < MOST_LIFTS && statuses.isRefusedByBlock(); lifted++) {
            findings.add("a block holds up the recovery: " + statuses.recoveryMessage());
            try (NodeClient node = new NodeClient(cluster, Manifests.POD)) {
                new Blocks(node).liftAll();
            }
            Waiting.within(Duration.ofMinutes(1), () -> !statuses.isRefusedByBlock());
            now = statuses.awaitRecovery(failedBefore);
        }
        if (!Api.is(now, "Ready") && !Api.is(now, "Stalled")) {
            throw new AssertionError("the recovery stands still, and is not Stalled: " + statuses.recoveryMessage());
        }
        return Api.is(now, "Ready");
    }

    /** Does what a lifecycle would do. The seed or the failed attempt may not have created these names. */
    private void rollOver() {
        try (NodeClient node = new NodeClient(cluster, Manifests.POD)) {
            for (String name : List.of("past-events", "past-audit", "past-series")) {
                String request = "POST /" + name + "/_rollover?wait_for_active_shards=0";
                say(request + ": " + node.send(request, null).outcome());
            }
        }
    }

    private void takeWayOut(Loss loss, String failedRestore) {
        String message = statuses.recoveryMessage();
        Matcher offer = Pattern.compile(Pattern.quote(loss.expected().snapshot()) + " \\(([0-9T:.-]+Z)\\)")
                .matcher(message);
        if (plot.wayOut() == Plot.WayOut.FILE_PUT_BACK && !failedRestore.isEmpty()) {
            disasters.putBack(loss.missingFile().orElseThrow());
            api.delete("restores", failedRestore);
        } else if (plot.wayOut() == Plot.WayOut.EARLIER_SNAPSHOT && offer.find()) {
            git.restoreFrom(List.of(new Edit("before", offer.group(1))));
        } else {
            throw new AssertionError("the status does not offer the way out: " + message);
        }
    }

    private void checkResources() {
        JsonNode content = statuses.settled("clustercontents", Manifests.CLUSTER, "Ready");
        String wanted = plot.movesAlias() ? "Stalled" : "Ready";
        if (!Api.is(content, wanted)) {
            findings.add("the ClusterContent is not " + wanted + ": Ready is " + Api.condition(content, "Ready"));
        }
        if (plot.lifecycle()) {
            aging.changeOfPlan().ifPresent(findings::add);
        }
        if (plot.oldRestore()) {
            String result =
                    Api.condition(statuses.settled("restores", Manifests.OLD_RESTORE, "Succeeded"), "Succeeded");
            if (!result.contains("AlreadyRestored")) {
                findings.add("the old Restore has Succeeded " + result);
            }
        }
    }

    private void compare(Saved saved) {
        Inventory before = saved.inventory();
        List<String> overridden = statuses.attempt()
                .at("/status/overridden")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        Allowances allowances = new Allowances(before, saved.announced(), overridden);
        try (NodeClient node = new NodeClient(cluster, Manifests.POD)) {
            Inventory after = Inventory.read(node, past.logins(), RunningPolicies::isOthers);
            checkResult(saved, after);
            git.accountForEdits(before, after);
            // A login that is newer than the snapshot must be refused.
            past.logins().keySet().stream()
                    .map(name -> new Subject(Subject.LOGIN, name))
                    .filter(login -> before.about(login).isEmpty())
                    .forEach(login -> before.put(login, "answer", "401 security_exception"));
            bulks.lossBefore(saved.startedAt(), node).ifPresent(findings::add);
            new Probes(node, after).run();
            for (Difference difference : before.differencesTo(after)) {
                if (allowances.cover(difference)) {
                    say("allowed: " + difference.inWords());
                } else {
                    findings.add(difference.inWords());
                }
            }
            say("compared " + before.size() + " objects");
            findings.addAll(policies.judge(node));
        }
    }

    private void checkResult(Saved saved, Inventory after) {
        String result = statuses.recoveryMessage();
        if (!result.contains(saved.snapshot())) {
            findings.add("the result does not name the announced snapshot " + saved.snapshot() + ": " + result);
        }
        after.withDocuments().stream()
                .filter(back ->
                        result.matches("(?s).*Not restored:( .*,)? " + Pattern.quote(back.name()) + "([ ,].*)?"))
                .forEach(back -> findings.add(back.name() + " is back, but the result says: " + result));
    }

    private void say(String line) {
        narration.say(line);
    }
}
