package dev.shardwright.simulation.backups;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.lifecycle.LifecycleTurns;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.snapshot.backup.SnapshotsInNamespace;
import dev.shardwright.snapshot.restore.RestoreTurns;
import dev.shardwright.snapshot.schedule.ScheduleInNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/** An hour with a schedule, drills, retention, an IndexLifecycle and Restores, in which the storage loses files. */
final class BackupStory {
    /** No copy fits into this many bytes. */
    static final long FREE_WHEN_FULL = 1;

    private final BackupNamespace namespace;
    private final SharedFilesCluster cluster;
    private final Random random;
    private final SnapshotSchedule schedule;
    private final IndexLifecycle lifecycle;
    private final BackupGuarantees guarantees;
    private LifecycleTurns lifecycleTurns;
    private boolean wasInDoubt;

    BackupStory(long seed, boolean withRule) {
        namespace = new BackupNamespace(new SplittableRandom(seed).nextLong());
        namespace.hidesDoubt = !withRule;
        cluster = namespace.cluster;
        random = namespace.operator.random;
        schedule = namespace.add(SnapshotSchedule.class, "often", """
                schedule: "*/6 * * * *", retention: {maxCount: %d}, drill: {schedule: "3-59/10 * * * *", scratchIndices: {}},
                  template: {spec: {repositoryRef: {name: backups}, indices: ["app-*"]}}""".formatted(1 + random.nextInt(3)));
        lifecycle = namespace.add(IndexLifecycle.class, "old", """
                clusterRef: {name: es}, indices: ["app-*"], age: {from: Creation}, rules: {deleteAfter: 1d},
                  requireSnapshot: {scheduleName: often, proof: %s}""".formatted(
                        random.nextBoolean() ? (seed % 2 == 0 ? "true" : "null") : "false"));
        guarantees = new BackupGuarantees(namespace, lifecycle);
        addIndex("app-new", Duration.ofDays(1));
        for (int i = 0; i < 3; i++) {
            addIndex("app-" + i, Duration.ofMinutes(10 + random.nextInt(45)));
        }
        namespace.operator.whenStarted = this::forget;
        forget();
    }

    private void addIndex(String name, Duration untilDeletion) {
        Instant created = VirtualClock.START.minus(Duration.ofDays(1)).plus(untilDeletion);
        cluster.write(cluster.add(
                new FakeIndex(name, cluster.newId(), 1, Map.of("index.creation_date", "" + created.toEpochMilli()))));
    }

    private void forget() {
        lifecycleTurns = new LifecycleTurns(namespace);
        namespace.repository.restartOperator();
    }

    /** Returns the broken guarantees. After the hour, the files come back, and everything must recover by itself. */
    Set<String> simulate() {
        namespace.operator.disturb(random.nextDouble() * 0.05);
        for (int minute = 0; minute < 60; minute++) {
            incident();
            minute();
        }
        namespace.operator.disturb(0);
        cluster.outcome = SnapshotInfo.State.SUCCESS;
        setFreeBytes(1 << 20);
        putFilesBack();
        for (int minute = 0; minute < 150 && !hasRecovered(); minute++) {
            minute();
        }
        if (!hasRecovered()) {
            guarantees
                    .violations()
                    .add("does not recover: " + cluster.indices.keySet() + " " + schedule.getStatus() + " "
                            + lifecycle.getStatus());
        }
        return guarantees.violations();
    }

    boolean wasInDoubt() {
        return wasInDoubt;
    }

    private boolean hasRecovered() {
        return Conditions.isTrue(schedule, "Protected")
                && cluster.indices.keySet().stream()
                        .allMatch(name -> name.equals("app-new") || name.startsWith("copy-"));
    }

    private void minute() {
        List<Runnable> turns = new ArrayList<>(List.of(
                namespace.repository::reconcile,
                () -> new ScheduleInNamespace(namespace).run(schedule),
                () -> lifecycleTurns.run(lifecycle),
                () -> cluster.restoreSome(() -> random.nextInt(4) > 0)));
        namespace
                .all(Snapshot.class)
                .forEach(snapshot -> turns.add(() -> new SnapshotsInNamespace(namespace).run(snapshot)));
        namespace.all(Restore.class).forEach(restore -> turns.add(() -> new RestoreTurns(namespace).run(restore)));
        Collections.shuffle(turns, random);
        for (Runnable turn : turns) {
            turn.run();
            cluster.clock.advance(Duration.ofMinutes(1).dividedBy(turns.size()));
        }
        wasInDoubt |= Doubt.in(namespace.repository.resource).isPresent();
    }

    private void incident() {
        Optional<FakeIndex> index = any(cluster.indices.values().stream()
                .filter(one -> one.name.startsWith("app-"))
                .toList());
        switch (random.nextInt(30)) {
            case 0, 1 -> any(cluster.storedFiles()).ifPresent(cluster.lost::add);
            case 2 -> putFilesBack();
            case 3, 4 -> index.filter(FakeIndex::isWritable).ifPresent(cluster::write);
            case 5, 6, 7 -> index.ifPresent(cluster::mergeFiles);
            case 8, 9 ->
                any(namespace.all(Snapshot.class))
                        .ifPresent(snapshot -> restore(
                                "snapshotRef: {name: " + snapshot.getMetadata().getName() + "}", index));
            case 10 -> restore("repositoryRef: {name: backups}, snapshot: _latest, verification: None", index);
            case 11, 12 -> any(namespace.all(Restore.class)).ifPresent(namespace.kubernetes::markDeleted);
            case 13 -> namespace.operator.kill();
            case 14 -> setFreeBytes(random.nextBoolean() ? FREE_WHEN_FULL : 1 << 20);
            case 15 -> cluster.outcome = random.nextBoolean() ? SnapshotInfo.State.FAILED : SnapshotInfo.State.SUCCESS;
            case 16 -> schedule.setStatus(null);
            case 17 ->
                any(cluster.indices.values().stream()
                                .filter(copy -> copy.source.isPresent())
                                .toList())
                        .ifPresent(copy -> copy.shards.replaceAll(shard -> FakeIndex.Shard.LOST));
            default -> {}
        }
    }

    private void restore(String from, Optional<FakeIndex> index) {
        String name = "copy-" + cluster.newId();
        namespace.add(
                Restore.class,
                name,
                "%s, indices: [%s], rename: {pattern: (.+), replacement: %s-$1}"
                        .formatted(from, random.nextBoolean() ? index.orElseThrow().name : "", name));
    }

    private void putFilesBack() {
        cluster.lost.clear();
        guarantees.filesAreBack();
    }

    private void setFreeBytes(long bytes) {
        cluster.disk = new NodeDisk("n1", 1L << 40, bytes);
    }

    private <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }
}
