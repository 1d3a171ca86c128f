package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.kubernetes.Conditions;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.snapshot.clusters.ClusterResolver;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.snapshot.verification.DocumentCount;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.Sample;
import dev.shardwright.workflow.StoppedException;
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
 * One Restore from its creation to its end, in virtual time: the real workflows, an operator that is killed, and people who
 * interfere.
 */
final class RestoreStory extends RestoreWorld {
    /** Until then, things go wrong. */
    private static final Duration TROUBLE = Duration.ofMinutes(2);

    private static final Duration END = Duration.ofMinutes(12);

    private static final ClusterResolver.Lookup NO_CLUSTER =
            new ClusterResolver.Lookup.Missing(SnapshotReason.ClusterMissing, "there is no ElasticCluster es");

    private final Random chance;
    /** Indices that were open before, as the record says. */
    private final Set<String> closing = new HashSet<>();

    private final Map<String, Map<String, String>> settingsThen = new TreeMap<>(); // in the snapshot, by index
    private final List<String> trace = new ArrayList<>();
    private boolean gone;
    private boolean meddled;
    /** Nothing answers while it is deleted. */
    private boolean silent;
    /** The cluster was deleted for good, or somebody did not want to wait for it: then something may be left changed. */
    private boolean excused;

    private boolean pending;
    /** An index that cannot be compared: it was closed, or the snapshot lacks a shard of it. */
    private String exception = "";
    /** The snapshot lacks a shard, and nobody said that it may. */
    private boolean refused;

    /** The workflow under way has to end, for another one is to run. */
    private boolean stopped;
    /** The operator looks at the resource, finished or not. */
    private boolean due = true;

    private int changesAtEnd = -1;
    private RestoreStatus ended;

    RestoreStory(long seed) {
        super(new CheckedCluster(), seed);
        chance = operator.chance;
        operator.slowest = 300;
        storesJson = false;
        operator.whenStarted = () -> due = true;
        build();
    }

    /** Tells the story; what is wrong with it, in words. */
    List<String> tell() {
        if (chance.nextInt(3) > 0) {
            operator.faults = chance.nextDouble() * 0.3;
        }
        for (int i = chance.nextInt(4); i > 0; i--) {
            clock.after(chance.nextInt(20_000), operator::kill);
        }
        for (int i = chance.nextInt(4); i > 0; i--) {
            clock.after(chance.nextInt(60_000), () -> change(copy())); // another client adds a label
        }
        for (int i = chance.nextInt(3); i > 0; i--) {
            clock.after(500 + chance.nextInt(30_000), this::meddle);
        }
        if (chance.nextInt(4) == 0) {
            clock.after(chance.nextInt(40_000), this::deleted);
        }
        clock.after(TROUBLE, () -> {
            operator.faults = silent ? 1 : 0;
            site = isClusterGone ? site : FOUND;
            trace("quiet");
        });
        while (instant().isBefore(until()) && !gone) {
            if (operator.isAlive() && due) {
                work();
            } else {
                clock.next(Long.MAX_VALUE);
            }
        }
        judge();
        return cluster.wrongs;
    }

    /** A while after the end: nothing is to happen then. */
    private Instant until() {
        return ended == null
                ? VirtualClock.START.plus(END)
                : Instant.parse(ended.finishedAt()).plus(Duration.ofSeconds(90));
    }

    List<String> trace() {
        return trace;
    }

    private void build() {
        boolean samples = chance.nextInt(3) == 0;
        boolean overwrite = chance.nextBoolean();
        boolean renamed = chance.nextInt(3) == 0;
        Map<String, IndexCount> expected = new TreeMap<>();
        for (int i = 0; i < 1 + chance.nextInt(4); i++) {
            Map<String, String> settings = new TreeMap<>(Map.of("index.number_of_replicas", "" + chance.nextInt(3)));
            if (chance.nextBoolean()) {
                settings.put("index.refresh_interval", "5s");
            }
            FakeIndex index = new FakeIndex("i" + i, cluster.newId(), 1 + chance.nextInt(3), settings);
            for (int d = chance.nextInt(6); d >= 0; d--) {
                index.write("d" + d, "" + d);
            }
            cluster.stored.put(index.name, index);
            settingsThen.put(index.name, settings);
            IndexCount count = IndexCount.exactly(
                            new DocumentCount(index.uuid, index.documents.size(), index.operations))
                    .remembering(
                            samples
                                    ? index.documents.values().stream()
                                            .map(Sample::of)
                                            .toList()
                                    : null);
            if (i == 1 && chance.nextInt(3) == 0) {
                exception = index.name;
                index.lacking = index.shards.size() > 1 && chance.nextBoolean();
                count = count.without(index.lacking ? "the snapshot lacks shards of it" : "it is closed");
            }
            expected.put(index.name, count);
            String target = renamed ? "r-" + index.name : index.name;
            if (overwrite && !index.lacking && chance.nextBoolean()) {
                FakeIndex before = new FakeIndex(target, cluster.newId(), index.shards.size(), settings);
                before.write("old", "o");
                before.open = chance.nextInt(4) > 0;
                cluster.indices.put(target, before);
            }
        }
        counts = CountsFile.read(
                CountsFile.of(new ObjectMeta(), new Counts(CheckedCluster.SNAPSHOT, List.of(), expected)));
        List<String> spec = new ArrayList<>();
        spec.add("conflict: " + (overwrite ? Conflict.Overwrite : Conflict.Fail));
        spec.add("verification: "
                + (samples
                        ? Verification.CountsAndSamples
                        : chance.nextInt(5) == 0 ? Verification.None : Verification.Counts));
        if (cluster.stored.values().stream().anyMatch(i -> i.lacking)) {
            refused = chance.nextInt(4) == 0;
            spec.add("partial: " + !refused);
        }
        if (renamed) {
            spec.add("rename: {pattern: '(.+)', replacement: 'r-$1'}");
        }
        resource = Views.restore(spec.toArray(String[]::new));
        trace(String.join(", ", spec) + " " + cluster.indices.keySet() + " of " + cluster.stored.keySet());
    }

    @Override
    int stepOfShards() {
        return 200 + operator.chance.nextInt(2_000);
    }

    private void work() {
        stopped = false;
        if (resource.getMetadata().getDeletionTimestamp() != null) {
            gone = delete();
        } else {
            due = !restore();
        }
    }

    @Override
    public void check() {
        if (stopped || !instant().isBefore(until())) {
            throw new StoppedException();
        }
        super.check();
    }

    /** What is written down may be overwritten from now on, if that was asked for. */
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
        String reason = status.conditions().getFirst().getReason();
        pending |= reason.equals("DeletionPending");
        if (ended != null && !status.equals(ended)) {
            cluster.wrongs.add("a finished one was written again");
        }
        List<Condition> earlier =
                before.getStatus() == null ? List.of() : before.getStatus().conditions();
        if (Conditions.find(earlier, "Succeeded")
                        .filter(c -> c.getStatus().equals("False"))
                        .isPresent()
                && !reason.equals("DeletionPending")
                && !reason.equals(earlier.getFirst().getReason())) {
            cluster.wrongs.add("what went wrong is not said any more: "
                    + earlier.getFirst().getMessage());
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

    // ---- people and accidents

    private void deleted() {
        trace("the Restore is deleted");
        silent = chance.nextInt(3) == 0;
        operator.faults = silent ? 1 : 0;
        excused = chance.nextInt(8) == 0;
        isClusterGone = excused;
        site = excused ? NO_CLUSTER : FOUND;
        Restore next = copy();
        next.getMetadata().setDeletionTimestamp(instant().toString());
        change(next);
        stopped = true;
        due = true;
        if (silent && !excused) {
            clock.after(Duration.ofSeconds(60), this::endSilence);
        } else {
            soonGone(operator.kills());
        }
    }

    /** It has waited and said so; now the cluster answers again, or somebody does not want to wait any more. */
    private void endSilence() {
        if (!gone && !pending) {
            cluster.wrongs.add("it waits and does not say for what");
        }
        if (!gone && chance.nextBoolean()) {
            trace("somebody does not want to wait");
            excused = true;
            resource.getMetadata().setAnnotations(Map.of("shardwright.dev/force-delete", "true"));
        } else {
            trace("the cluster answers again");
            silent = false;
            operator.faults = 0;
        }
        soonGone(operator.kills());
    }

    /** Within 30 seconds of one operator: one that dies leaves it to the next. */
    private void soonGone(int kills) {
        clock.after(Duration.ofSeconds(30), () -> {
            if (!gone && operator.isAlive() && kills == operator.kills()) {
                cluster.wrongs.add("it is not gone after 30 seconds");
            } else if (!gone) {
                soonGone(operator.kills());
            }
        });
    }

    private void meddle() {
        meddled = true;
        List<FakeIndex> all = List.copyOf(cluster.indices.values());
        FakeIndex index = all.isEmpty() ? null : all.get(chance.nextInt(all.size()));
        int what = chance.nextInt(11);
        trace("somebody: " + what + " " + (index == null ? "" : index.name));
        switch (what) {
            case 0 -> site = resource.getMetadata().getDeletionTimestamp() == null ? NO_CLUSTER : site;
            case 1 -> {
                snapshot = Optional.empty();
                repository = Optional.empty();
            }
            case 2 -> newIndex();
            default -> {
                if (index != null) {
                    meddle(index, what);
                }
            }
        }
    }

    private void meddle(FakeIndex index, int what) {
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
                            Duration.ofMinutes(1 + chance.nextInt(3)),
                            () -> index.shards.set(0, FakeIndex.Shard.STARTED));
                }
            }
            case 9 -> {
                if (mine && index.shards.getFirst() != FakeIndex.Shard.STARTED) {
                    index.shards.set(0, FakeIndex.Shard.GIVEN_UP);
                }
            }
            default -> {
                if (cluster.isReplaceable(index)) {
                    index.open = true;
                }
            }
        }
    }

    /** Numbers tell of a deletion alone. */
    private void tamper(FakeIndex index, String id) {
        if (resource.getSpec().verification() == Verification.CountsAndSamples && chance.nextBoolean()) {
            index.write(id, "x");
        } else {
            index.delete(id);
        }
    }

    private void newIndex() {
        List<String> names = List.copyOf(cluster.stored.keySet());
        newIndex((chance.nextBoolean() ? "" : "r-") + names.get(chance.nextInt(names.size())));
    }

    private void newIndex(String name) {
        if (!cluster.indices.containsKey(name)) {
            FakeIndex index = new FakeIndex(name, cluster.newId(), 1, Map.of("index.number_of_replicas", "2"));
            index.write("mine", "m");
            index.open = chance.nextInt(3) > 0;
            cluster.indices.put(name, index);
        }
    }

    // ---- what must hold

    private void judge() {
        List<String> wrongs = cluster.wrongs;
        if (operator.requests > 5_000) {
            wrongs.add("a hot loop: " + operator.requests + " requests");
        }
        if (changesAtEnd >= 0 && cluster.changes.size() != changesAtEnd) {
            wrongs.add("something was changed after the end");
        }
        RestoreStatus status = resource.getStatus();
        if (!gone && status.finishedAt() == null && status.waitingFor() == null) {
            wrongs.add("it neither ends nor waits for anything: " + status.conditions());
        }
        boolean over = gone || status.finishedAt() != null;
        if (!meddled
                && !gone
                && !refused
                && !resource.getStatus().conditions().getFirst().getStatus().equals("True")) {
            wrongs.add("nobody interfered, and it did not succeed: " + ending());
        }
        if (over && site == FOUND && !excused) {
            cluster.indices.values().forEach(this::judge);
        }
        if (status != null && status.finishedAt() != null) {
            judge(status);
        }
    }

    private void judge(FakeIndex index) {
        if (cluster.isMade(index)) {
            Map<String, String> settings = new TreeMap<>(index.settings);
            settings.remove(FakeIndex.HISTORY);
            String source = index.source.orElseThrow().index();
            if (!settings.equals(settingsThen.get(source))) {
                cluster.wrongs.add("index " + index.name + " has the settings " + settings);
            }
        } else if (!index.open && cluster.isReplaceable(index) && wasOpen(index.name)) {
            cluster.wrongs.add("index " + index.name + " was closed for nothing and is still");
        }
    }

    private boolean wasOpen(String name) {
        return closing.contains(name);
    }

    private void judge(RestoreStatus status) {
        String succeeded = status.conditions().getFirst().getStatus();
        String reason = status.conditions().getFirst().getReason();
        if (succeeded.equals("Unknown")) {
            cluster.wrongs.add("it ended and does not say how");
        }
        if (succeeded.equals("True") && reason.endsWith("Verified") && !reason.equals("NotVerified")) {
            cluster.right.remove(exception);
            cluster.right.remove("r-" + exception);
            int compared = cluster.stored.size() - (exception.isEmpty() ? 0 : 1);
            if (cluster.right.size() != compared || cluster.right.containsValue(false)) {
                cluster.wrongs.add("it is called verified: " + cluster.right);
            }
            if (reason.equals("PartlyVerified") == exception.isEmpty()
                    || !status.conditions().getFirst().getMessage().contains(exception)) {
                cluster.wrongs.add("what was not compared is not named: " + exception);
            }
        }
        if (reason.equals("CountMismatch")
                && (status.verification() == null
                        || status.verification().mismatches().getFirst().found() == null
                        || status.verification().mismatches().getFirst().expected() == null)) {
            cluster.wrongs.add("the numbers are missing");
        }
        if (status.record() != null) {
            cluster.wrongs.add("it ended and still has something to put back");
        }
    }

    /** How it ended, in one word. */
    String ending() {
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
