package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.workflow.StoppedException;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.AgeHoldRule;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.snapshot.verification.DocumentCount;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.Sample;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * One Restore from its creation to its end, in virtual time: the real workflows, operator kills, and users who
 * interfere.
 */
final class RestoreStory extends RestoreWorld {
    /** Faults occur until this time. */
    private static final Duration TROUBLE = Duration.ofMinutes(2);

    private static final Duration END = Duration.ofMinutes(12);

    private static final LinkState NO_CLUSTER =
            new LinkState.Unusable(ConnectionReason.ClusterMissing, "there is no ElasticCluster es");

    private static final String SYSTEM = ".security-7";

    private final Random random;
    /** Indices that were open before the restore, according to the record. */
    private final Set<String> closing = new HashSet<>();

    private final Map<String, Map<String, String>> originalSettings = new TreeMap<>(); // in the snapshot, by index
    private final List<String> trace = new ArrayList<>();
    private boolean gone;
    private boolean interfered;
    /** Whether all requests fail during the deletion. */
    private boolean silent;
    /** Whether the cluster was deleted or the deletion was forced. Then changes may remain. */
    private boolean mayLeaveChanges;

    private boolean pending;
    /** An index that cannot be compared: it was closed, or the snapshot lacks a shard of it. */
    private String uncomparedIndex = "";
    /** Whether the snapshot lacks a shard and spec.partial is false. */
    private boolean refused;

    /** Whether the running workflow must stop, so that the deletion workflow can run. */
    private boolean stopped;
    /** Whether a reconcile is due, even if the resource has finished. */
    private boolean due = true;

    private int changesAtEnd = -1;
    private RestoreStatus ended;

    /** When the resource is lost without its finalizer, if the story has not ended before. */
    private Instant lostAt = Instant.MAX;

    private boolean isPutBack;

    RestoreStory(long seed) {
        super(new CheckedCluster(), seed);
        random = operator.random;
        operator.maxLatencyMillis = 300;
        storesJson = false;
        operator.whenStarted = () -> due = true;
        build();
    }

    /** Runs the story and returns the violations of guarantees. */
    List<String> simulate() {
        play();
        checkEndState();
        return cluster.violations;
    }

    private void play() {
        if (random.nextInt(3) > 0) {
            operator.faults = random.nextDouble() * 0.3;
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            clock.after(random.nextInt(20_000), operator::kill);
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            clock.after(random.nextInt(60_000), () -> change(copy())); // another client adds a label
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            clock.after(500 + random.nextInt(30_000), this::interfere);
        }
        if (random.nextInt(4) == 0) {
            clock.after(random.nextInt(40_000), this::deleteRestore);
        }
        clock.after(TROUBLE, () -> {
            operator.faults = silent ? 1 : 0;
            kubernetes.link = kubernetes.isClusterDeleted ? kubernetes.link : FakeWorkflowKubernetes.FOUND;
            trace("faults end");
        });
        while (!isOver() && !gone) {
            if (operator.isAlive() && due) {
                reconcile();
            } else {
                clock.next(Long.MAX_VALUE);
            }
        }
    }

    /** Runs the story until a random moment, creates the Restore again, and returns the violations of guarantees. */
    List<String> simulatePutBack() {
        lostAt = VirtualClock.START.plusMillis(random.nextInt(60_000));
        play();
        trace("the Restore is put back");
        isPutBack = true;
        putBackAtRandom(this::restore);
        return cluster.violations;
    }

    /** The end of the story: some time after the Restore has finished. Nothing may change in between. */
    private Instant until() {
        return ended == null
                ? VirtualClock.START.plus(END)
                : Instant.parse(ended.finishedAt()).plus(Duration.ofSeconds(90));
    }

    private boolean isOver() {
        return !instant().isBefore(until()) || instant().isAfter(lostAt);
    }

    List<String> trace() {
        return trace;
    }

    private void build() {
        boolean samples = random.nextInt(3) == 0;
        boolean overwrite = random.nextBoolean();
        boolean renamed = random.nextInt(3) == 0;
        Map<String, IndexCount> expected = new TreeMap<>();
        for (int i = 0; i < 1 + random.nextInt(4); i++) {
            Map<String, String> settings = new TreeMap<>(Map.of("index.number_of_replicas", "" + random.nextInt(3)));
            if (random.nextBoolean()) {
                settings.put("index.refresh_interval", "5s");
            }
            FakeIndex index = new FakeIndex("i" + i, cluster.newId(), 1 + random.nextInt(3), settings);
            for (int d = random.nextInt(6); d >= 0; d--) {
                index.write("d" + d, "" + d);
            }
            cluster.stored.put(index.name, index);
            originalSettings.put(index.name, settings);
            IndexCount count = IndexCount.exactly(
                            new DocumentCount(index.uuid, index.documents.size(), index.operations))
                    .withSamples(
                            samples
                                    ? index.documents.values().stream()
                                            .map(Sample::of)
                                            .toList()
                                    : null);
            if (i == 1 && random.nextInt(3) == 0) {
                uncomparedIndex = index.name;
                index.lacking = index.shards.size() > 1 && random.nextBoolean();
                count = count.without(index.lacking ? "the snapshot lacks shards of it" : "it is closed");
            }
            expected.put(index.name, count);
            String target = renamed ? "r-" + index.name : index.name;
            if (overwrite && !index.lacking && random.nextBoolean()) {
                FakeIndex before = new FakeIndex(target, cluster.newId(), index.shards.size(), settings);
                before.write("old", "o");
                before.open = random.nextInt(4) > 0;
                cluster.indices.put(target, before);
            }
        }
        Counts counted = new Counts(CheckedCluster.SNAPSHOT, List.copyOf(expected.keySet()), expected);
        if (!overwrite && random.nextBoolean()) {
            counted = withStreams(counted);
        }
        counts = CountsFile.read(CountsFile.of(new ObjectMeta(), counted));
        List<String> spec = new ArrayList<>();
        spec.add("conflict: " + (overwrite ? Conflict.Overwrite : Conflict.Fail));
        spec.add("verification: "
                + (samples
                        ? Verification.CountsAndSamples
                        : random.nextInt(5) == 0 ? Verification.None : Verification.Counts));
        if (cluster.stored.values().stream().anyMatch(i -> i.lacking)) {
            refused = random.nextInt(4) == 0;
            spec.add("partial: " + !refused);
        }
        if (random.nextInt(4) == 0) {
            FakeIndex system = store(SYSTEM, 1);
            system.system = true;
            originalSettings.put(SYSTEM, system.settings);
            spec.add("featureStates: [security]");
        }
        if (!stored().streams.isEmpty()) {
            spec.add("indices: [events]");
        }
        if (renamed) {
            spec.add("rename: {pattern: '(.+)', replacement: 'r-$1'}");
        }
        resource = RestoreResources.restore(spec.toArray(String[]::new));
        trace(String.join(", ", spec) + " " + cluster.indices.keySet() + " of " + cluster.stored.keySet());
    }

    /** All indices become members of a data stream. The counts may not show that, or not of which one. */
    private Counts withStreams(Counts counted) {
        List<String> members = List.copyOf(cluster.stored.keySet());
        stored().streams.add(new DataStreamInfo("events", members, List.of(), false, false, random.nextBoolean()));
        Counts listed = new Counts(counted.snapshot(), List.of("events"), counted.indices(), "2026-05-01T10:59:00Z");
        return switch (random.nextInt(3)) {
            case 0 -> listed.withStreams(Map.of("events", members));
            case 1 -> listed;
            default -> cluster.stored.values().stream().anyMatch(i -> i.lacking) ? listed : counted;
        };
    }

    @Override
    int shardStepMillis() {
        return 200 + operator.random.nextInt(2_000);
    }

    private void reconcile() {
        stopped = false;
        if (resource.getMetadata().getDeletionTimestamp() != null) {
            gone = delete();
        } else {
            due = !restore();
        }
    }

    @Override
    public void check() {
        if (!isPutBack && (stopped || isOver())) {
            throw new StoppedException();
        }
        super.check();
    }

    /** From now on, the indices in the record may be overwritten, if spec.conflict allows it. */
    private void recorded(RestoreRecord record) {
        if (record.made() == null) {
            cluster.replaceable.clear();
            closing.clear();
            if (resource.getSpec().conflict() == Conflict.Overwrite) {
                cluster.replaceable.putAll(record.inTheWay());
                closing.addAll(record.closing());
            }
        }
    }

    @Override
    protected void afterWrite(Restore before) {
        RestoreStatus status = resource.getStatus();
        RestoreRecord.of(status).ifPresent(this::recorded);
        if (isPutBack) {
            return;
        }
        String reason = status.conditions().getFirst().getReason();
        pending |= reason.equals("DeletionPending");
        if (ended != null && !status.equals(ended)) {
            cluster.violations.add("the status of a finished Restore was written again");
        }
        List<Condition> earlier =
                before.getStatus() == null ? List.of() : before.getStatus().conditions();
        if (Conditions.find(earlier, "Succeeded")
                        .filter(c -> c.getStatus().equals("False"))
                        .isPresent()
                && !reason.equals("DeletionPending")
                && !reason.equals(earlier.getFirst().getReason())) {
            cluster.violations.add(
                    "the failure is no longer reported: " + earlier.getFirst().getMessage());
        }
        trace(status.step() + " " + status.conditions().getFirst().getReason() + " "
                + status.conditions().getFirst().getMessage()
                + (status.waitingFor() == null ? "" : " <- " + status.waitingFor()));
        if (status.finishedAt() != null && ended == null) {
            ended = resource.getStatus();
            changesAtEnd = cluster.changes.size();
            clock.after(Duration.ofSeconds(20), operator::kill);
            clock.after(Duration.ofSeconds(60), () -> due = true);
        }
    }

    // ---- user actions and faults

    private void deleteRestore() {
        if (isPutBack) {
            return;
        }
        trace("the Restore is deleted");
        silent = random.nextInt(3) == 0;
        operator.faults = silent ? 1 : 0;
        mayLeaveChanges = random.nextInt(8) == 0;
        kubernetes.isClusterDeleted = mayLeaveChanges;
        kubernetes.link = mayLeaveChanges ? NO_CLUSTER : FakeWorkflowKubernetes.FOUND;
        Restore next = copy();
        next.getMetadata().setDeletionTimestamp(instant().toString());
        change(next);
        stopped = true;
        due = true;
        if (silent && !mayLeaveChanges) {
            clock.after(Duration.ofSeconds(60), this::endOutage);
        } else {
            checkDeletedSoon(operator.kills());
        }
    }

    /** Checks that the Restore reported its wait. Then the cluster answers again, or a user forces the deletion. */
    private void endOutage() {
        if (isPutBack) {
            return;
        }
        if (!gone && !pending) {
            cluster.violations.add("the deletion waits and does not report why");
        }
        if (!gone && random.nextBoolean()) {
            trace("a user forces the deletion");
            mayLeaveChanges = true;
            resource.getMetadata().setAnnotations(Map.of("shardwright.dev/force-delete", "true"));
        } else {
            trace("the cluster answers again");
            silent = false;
            operator.faults = 0;
        }
        checkDeletedSoon(operator.kills());
    }

    /** Checks that the deletion ends within 30 seconds. An operator kill restarts this period. */
    private void checkDeletedSoon(int kills) {
        clock.after(Duration.ofSeconds(30), () -> {
            if (!gone && !isPutBack && operator.isAlive() && kills == operator.kills()) {
                cluster.violations.add("the deleted Restore still exists after 30 seconds");
            } else if (!gone) {
                checkDeletedSoon(operator.kills());
            }
        });
    }

    private void interfere() {
        interfered = true;
        List<FakeIndex> all =
                cluster.indices.values().stream().filter(i -> !i.system).toList();
        FakeIndex index = all.isEmpty() ? null : all.get(random.nextInt(all.size()));
        int what = random.nextInt(11);
        trace("another client: " + what + " " + (index == null ? "" : index.name));
        switch (what) {
            case 0 ->
                kubernetes.link = resource.getMetadata().getDeletionTimestamp() == null ? NO_CLUSTER : kubernetes.link;
            case 1 -> {
                snapshot = Optional.empty();
                repository = Optional.empty();
            }
            case 2 -> newIndex();
            default -> {
                if (index != null) {
                    interfere(index, what);
                }
            }
        }
    }

    private void interfere(FakeIndex index, int what) {
        boolean mine = cluster.isMade(index);
        switch (what) {
            case 3 -> cluster.indices.remove(index.name);
            case 4 -> {
                cluster.indices.remove(index.name);
                newIndex(index.name);
            }
            case 5 ->
                cluster.indices.values().forEach(i -> {
                    i.remembered = false;
                });
            case 6, 7 -> {
                if (mine) {
                    index.documents.keySet().stream().findFirst().ifPresent(id -> tamper(index, id));
                }
            }
            case 8 -> {
                if (mine) {
                    index.shards.set(0, FakeIndex.Shard.LOST);
                    clock.after(
                            Duration.ofMinutes(1 + random.nextInt(3)),
                            () -> index.shards.set(0, FakeIndex.Shard.STARTED));
                }
            }
            case 9 -> {
                if (mine && index.shards.getFirst() != FakeIndex.Shard.STARTED) {
                    index.shards.set(0, FakeIndex.Shard.ALLOCATION_FAILED);
                }
            }
            default -> {
                if (cluster.isReplaceable(index)) {
                    index.open = true;
                }
            }
        }
    }

    /** Changes or deletes a document. Without samples it only deletes, because counts do not detect changes. */
    private void tamper(FakeIndex index, String id) {
        if (resource.getSpec().verification() == Verification.CountsAndSamples && random.nextBoolean()) {
            index.write(id, "x");
        } else {
            index.delete(id);
        }
    }

    private void newIndex() {
        List<String> names = cluster.stored.keySet().stream()
                .filter(name -> !name.equals(SYSTEM))
                .toList();
        newIndex((random.nextBoolean() ? "" : "r-") + names.get(random.nextInt(names.size())));
    }

    private void newIndex(String name) {
        if (!cluster.indices.containsKey(name)) {
            FakeIndex index = new FakeIndex(name, cluster.newId(), 1, Map.of("index.number_of_replicas", "2"));
            index.write("mine", "m");
            index.open = random.nextInt(3) > 0;
            cluster.indices.put(name, index);
        }
    }

    // ---- guarantees

    private void checkEndState() {
        List<String> violations = cluster.violations;
        if (operator.requests > 5_000) {
            violations.add("a hot loop: " + operator.requests + " requests");
        }
        if (changesAtEnd >= 0 && cluster.changes.size() != changesAtEnd) {
            violations.add("something was changed after the end");
        }
        RestoreStatus status = resource.getStatus();
        if (!gone && status.finishedAt() == null && status.waitingFor() == null) {
            violations.add("it neither ends nor waits for anything: " + status.conditions());
        }
        boolean over = gone || status.finishedAt() != null;
        if (!interfered
                && !gone
                && !refused
                && !resource.getStatus().conditions().getFirst().getStatus().equals("True")) {
            violations.add("the Restore failed without interference: " + outcome());
        }
        if (over && kubernetes.link == FakeWorkflowKubernetes.FOUND && !mayLeaveChanges) {
            cluster.indices.values().forEach(this::checkIndex);
        }
        if (status != null && status.finishedAt() != null) {
            checkFinalStatus(status);
        }
    }

    private void checkIndex(FakeIndex index) {
        if (cluster.isMade(index)) {
            Map<String, String> settings = new TreeMap<>(index.settings);
            settings.remove(FakeIndex.HISTORY);
            if (cluster.streams.stream().anyMatch(stream -> stream.all().contains(index.name))) {
                settings.remove(PolicyState.AGE_FROM);
            }
            String source = index.source.orElseThrow().index();
            if (!settings.equals(originalSettings.get(source))) {
                cluster.violations.add("index " + index.name + " has the settings " + settings);
            }
        } else if (!index.open && cluster.isReplaceable(index) && wasOpen(index.name)) {
            cluster.violations.add("index " + index.name + " was not overwritten and is still closed");
        }
    }

    private boolean wasOpen(String name) {
        return closing.contains(name);
    }

    private void checkFinalStatus(RestoreStatus status) {
        String succeeded = status.conditions().getFirst().getStatus();
        String reason = status.conditions().getFirst().getReason();
        if (succeeded.equals("Unknown")) {
            cluster.violations.add("the Restore has finished without a result");
        }
        if (succeeded.equals("True") && reason.endsWith("Verified") && !reason.equals("NotVerified")) {
            cluster.matchesSnapshot.remove(uncomparedIndex);
            cluster.matchesSnapshot.remove("r-" + uncomparedIndex);
            int others = (uncomparedIndex.isEmpty() ? 0 : 1) + (cluster.stored.containsKey(SYSTEM) ? 1 : 0);
            int compared = cluster.stored.size() - others;
            if (cluster.streams.stream()
                    .filter(DataStreamInfo::managed)
                    .flatMap(stream -> stream.all().stream())
                    .map(cluster.indices::get)
                    .anyMatch(
                            index -> index != null && cluster.isMade(index) && !AgeHoldRule.isHeld(index.details()))) {
                cluster.violations.add("the lifecycle of a data stream can delete a restored index");
            }
            if (cluster.matchesSnapshot.size() != compared || cluster.matchesSnapshot.containsValue(false)) {
                cluster.violations.add("the Restore is wrongly reported as verified: " + cluster.matchesSnapshot);
            }
            if (reason.equals("PartlyVerified") == (others == 0)
                    || !StoredMessages.readable(status.conditions().getFirst().getMessage())
                            .contains(uncomparedIndex)) {
                cluster.violations.add("the index that was not compared is not reported: " + uncomparedIndex);
            }
        }
        if (reason.equals("CountMismatch")
                && (status.verification() == null
                        || status.verification().mismatches().getFirst().found() == null
                        || status.verification().mismatches().getFirst().expected() == null)) {
            cluster.violations.add("the document counts are missing");
        }
        if (status.record() != null) {
            cluster.violations.add("the Restore has finished and still has a record");
        }
    }

    /** The outcome of the story, in one word. */
    String outcome() {
        return gone
                ? "Deleted"
                : resource.getStatus().finishedAt() == null
                        ? "Waits"
                        : resource.getStatus().conditions().getFirst().getReason();
    }

    private void trace(String what) {
        trace.add(clock.now() + " " + what);
    }
}
