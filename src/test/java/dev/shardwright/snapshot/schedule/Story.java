package dev.shardwright.snapshot.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Retention;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.index.IndexApi.Deletion;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.fakes.SimulatedOperator.Receiver;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.schedule.plan.DrillRule;
import dev.shardwright.snapshot.schedule.plan.RetentionRule;
import dev.shardwright.snapshot.schedule.plan.RunName;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One story with the real workflow of a schedule. The clock jumps, the operator is killed between requests, users
 * interfere, the cluster sometimes does not answer, and Snapshots and Restores succeed or fail. The guarantees are
 * checked at each change.
 */
final class Story extends ScheduleWorld {
    /** What can happen. */
    enum Event {
        RUN,
        MISSED,
        GOOD,
        BAD,
        DELETED_BY_RETENTION,
        DELETED_BY_A_USER,
        EDITED,
        SUSPENDED,
        KILLED,
        SILENT,
        OUTDATED,
        OPERATOR_DOWN,
        CLOCK_WENT_BACK,
        STATUS_LOST,
        DRILL,
        PROOF,
        DRILL_FAILED,
        RECOVERY_ENDED,
        SCRATCH_DELETED,
        DRILL_RESOURCES_DELETED
    }

    private static final Duration STEP = Duration.ofMinutes(5);
    /** The most iterations until the workflow is idle: status writes and changes, even for a backlog of deletions. */
    private static final int MAX_ITERATIONS = 400;

    private static final List<String> TIMES = List.of("0 * * * *", "*/20 * * * *", "0 */3 * * *", "30 2 * * *");

    private final long seed;
    private final Random random;
    private final Set<Event> events = EnumSet.noneOf(Event.class);
    /** How often the Snapshot of each run was created, as long as the operator could know about the earlier one. */
    private final Map<String, Integer> made = new HashMap<>();

    private final Set<String> settledRuns = new HashSet<>();
    private final Set<String> proven = new HashSet<>();
    private List<HasMetadata> cache = List.of();
    private boolean isOutdated;
    private boolean isCalm;
    /** Whether something has changed since the last reconcile. */
    private boolean isChanged;

    private int iterations;
    private final Set<String> foreign = new TreeSet<>();

    Story(long seed) {
        this(seed, new Random(seed), new Cluster());
    }

    private Story(long seed, Random random, Cluster cluster) {
        super(new Scene(spec(random)), cluster, seed);
        this.seed = seed;
        this.random = random;
        cluster.story = this;
        operator.outcomes = this::outcome;
        kubernetes.onCreate = this::create;
        kubernetes.onDelete = this::delete;
        kubernetes.beforeStatus = this::beforeStatus;
        kubernetes.isKeptUpToDate = status -> status instanceof RestoreStatus report && report.finishedAt() == null;
        kubernetes.beforeLink = this::beforeRequests;
        cluster.add(new FakeIndex("orders-2026", "theirs", 1, Map.of()));
        addForeignSnapshot("orders-by-hand");
        Snapshot labelled = addForeignSnapshot("labelled-by-hand");
        labelled.getMetadata().setLabels(Map.of("shardwright.dev/schedule", "nightly"));
        labelled.getMetadata().setAnnotations(Map.of("shardwright.dev/scheduled-at", "2026-11-01T01:00:00Z"));
        labelled.setStatus(Scene.status(Scene.CREATED.toString(), Scene.condition("Succeeded", "True", "Succeeded")));
        if (random(10)) {
            scene.cluster("nightly-drill");
        }
    }

    /** Runs the story and returns the events that occurred. Fails with the seed if a guarantee is violated. */
    Set<Event> simulate() {
        int steps = 40 + random.nextInt(120);
        for (int i = 0; i < steps; i++) {
            now = now.plus(STEP.multipliedBy(1 + random.nextInt(6)));
            disturb();
            advanceSnapshotsAndRestores();
            reconcileIfDue();
        }
        checkEndState();
        return events;
    }

    private String spec() {
        return spec(random);
    }

    private static String spec(Random random) {
        StringBuilder spec = new StringBuilder("schedule: '")
                .append(TIMES.get(random.nextInt(TIMES.size())))
                .append("'\n");
        spec.append("template: {spec: {repositoryRef: {name: backups}}}\n");
        spec.append("concurrencyPolicy: ")
                .append(random.nextBoolean() ? "Forbid" : "Allow")
                .append('\n');
        if (random.nextBoolean()) {
            spec.append("timeZone: Europe/Berlin\n");
        }
        if (random.nextInt(4) == 0) {
            spec.append("startingDeadlineSeconds: 600\n");
        }
        if (random.nextInt(4) > 0) {
            int least = random.nextInt(4);
            spec.append("retention: {minCount: ").append(least);
            spec.append(random.nextBoolean() ? ", maxAge: " + (1 + random.nextInt(12)) + "h" : "");
            spec.append(random.nextBoolean() ? ", maxCount: " + (Math.max(1, least) + random.nextInt(3)) : "")
                    .append("}\n");
        }
        return switch (random.nextInt(4)) {
            case 0 -> spec.toString();
            case 1 -> spec + "drill: {schedule: 45 */4 * * *, scratchIndices: {}}\n";
            case 2 ->
                spec + "drill: {schedule: 45 */4 * * *, indices: [a], throwAwayCluster: {storage: {size: 1Gi}}}\n";
            default -> spec + "drill: {schedule: 45 */4 * * *, throwAwayCluster: {storage: {size: 1Gi}}}\n";
        };
    }

    private void disturb() {
        int what = random.nextInt(40);
        isChanged |= what < 9;
        switch (what) {
            case 0 -> {
                scene.spec(spec());
                events.add(Event.EDITED);
            }
            case 1 -> {
                scene.spec(spec() + "suspend: true\n");
                events.add(Event.SUSPENDED);
            }
            case 2 -> {
                now = now.plus(Duration.ofHours(random.nextInt(30)));
                events.add(Event.OPERATOR_DOWN);
            }
            case 3 -> {
                now = now.minus(Duration.ofMinutes(random.nextInt(200)));
                events.add(Event.CLOCK_WENT_BACK);
            }
            case 4 -> {
                scene.schedule.setStatus(null);
                scene.snapshots.stream().filter(this::isGood).forEach(Story::putBack);
                // Only the status records the time of a deleted Snapshot.
                made.keySet().removeIf(name -> !exists(name));
                settledRuns.clear();
                events.add(Event.STATUS_LOST);
            }
            case 5, 6 -> {
                if (!scene.snapshots.isEmpty()) {
                    Snapshot gone = pick(scene.snapshots);
                    if (!foreign.contains(name(gone))) {
                        scene.snapshots.remove(gone);
                        events.add(Event.DELETED_BY_A_USER);
                    }
                }
            }
            case 7 -> {
                List<Restore> gone =
                        scene.restores.stream().filter(r -> random(3)).toList();
                gone.forEach(this::deleteCopies);
                scene.restores.removeAll(gone);
            }
            case 8 ->
                scene.repository("clusterRef: {name: es}\nfs: {location: /backups}\n", random(2) ? "True" : "False");
            default -> {}
        }
    }

    /** The Snapshot is now a copy that has found its snapshot again. */
    private static void putBack(Snapshot snapshot) {
        snapshot.getMetadata().getAnnotations().putAll(Origin.annotation(snapshot));
        snapshot.getMetadata().setUid(snapshot.getMetadata().getUid() + "-again");
        snapshot.getMetadata()
                .getAnnotations()
                .put(Origin.FOUND_BY, snapshot.getMetadata().getUid());
    }

    /** Lets random Snapshots and Restores start or finish. */
    private void advanceSnapshotsAndRestores() {
        for (Snapshot snapshot : scene.snapshots) {
            if (snapshot.getStatus() == null && random(3) && !foreign.contains(name(snapshot))) {
                boolean good = random(2);
                String reason = good ? "Succeeded" : failureReason();
                snapshot.setStatus(
                        Scene.status(now.toString(), Scene.condition("Succeeded", good ? "True" : "False", reason))
                                .toBuilder()
                                .snapshot(name(snapshot))
                                .build());
                if (!reason.equals("Failed")) {
                    Map<String, String> metadata =
                            Map.of(SnapshotMetadata.UID, snapshot.getMetadata().getUid());
                    cluster.snapshots.put(name(snapshot), new FakeSnapshot(name(snapshot), metadata, now, now));
                }
                events.add(good ? Event.GOOD : Event.BAD);
                isChanged = true;
            }
        }
        for (Restore restore : List.copyOf(scene.restores)) {
            if (restore.onlyRecordsDrill()) {
                advanceRecovery(restore);
            } else if (restore.getStatus() == null && random(4)) {
                Scene.end(restore, now.toString(), null, "Unknown", "Restoring");
                isChanged = true;
                if (restore.getSpec().rename() != null) {
                    restored("a-" + name(restore));
                    restored("b-" + name(restore));
                }
            } else if (restore.getStatus() != null && restore.getStatus().finishedAt() == null && random(3)) {
                boolean proof = random(2);
                end(restore, proof ? "True" : "False", proof ? "Verified" : "CountMismatch");
                if (proof) {
                    proven.add(name(restore));
                }
                events.add(proof ? Event.PROOF : Event.DRILL_FAILED);
                isChanged = true;
            }
        }
    }

    /** Lets the recovery of the temporary cluster end. */
    private void advanceRecovery(Restore drill) {
        ElasticCluster temporary = scene.clusters.getLast();
        if (drill.getStatus() == null || ended(drill) || temporary.getStatus() != null || !random(3)) {
            return;
        }
        boolean proof = random(2);
        String result = proof ? "True" : "False";
        Restore attempt = Scene.end(
                scene.attempt(temporary), now.toString(), now.toString(), result, proof ? "Verified" : "CountMismatch");
        Scene.recovery(temporary, proof ? "Restored" : "Waiting", attempt, result, now.toString());
        if (proof) {
            proven.add(name(drill));
        }
        isChanged = true;
    }

    /** The Restore of a drill has restored an index. */
    private void restored(String name) {
        cluster.add(new FakeIndex(TestCopies.ofDrill("drill-") + name, "u-" + name, 1, Map.of()));
    }

    private void end(Restore restore, String succeeded, String reason) {
        deleteCopies(restore);
        Scene.end(restore, startedAt(restore), now.toString(), succeeded, reason);
    }

    /** A TestRestore deletes its copies before it ends, whatever the result, and before it gives up its finalizer. */
    private void deleteCopies(Restore restore) {
        if (TestCopies.areMadeBy(restore)
                && cluster.indices.keySet().removeIf(index -> index.endsWith(name(restore)))) {
            events.add(Event.SCRATCH_DELETED);
        }
    }

    private String failureReason() {
        return random(2) ? "Failed" : "Partial";
    }

    /** Reconciles until there is nothing to do now, or the operator is killed. Events bring the caches up to date. */
    private void reconcileIfDue() {
        isOutdated = !isCalm && random(5);
        if (isOutdated) {
            events.add(Event.OUTDATED);
            reconcile();
        }
        isOutdated = false;
        if (isChanged || !now.isBefore(due)) {
            reconcile();
        }
    }

    @Override
    void reconcile() {
        isChanged = isOutdated;
        iterations = 0;
        kubernetes.outdated = isOutdated ? Optional.of(cache) : Optional.empty();
        super.reconcile();
        cache = objects();
    }

    private List<HasMetadata> objects() {
        return Stream.of(scene.snapshots, scene.restores, scene.repositories, scene.clusters)
                .<HasMetadata>flatMap(List::stream)
                .toList();
    }

    @Override
    public void sleep(Duration time) {
        assertThat(time).as("seed %s", seed).isPositive();
        if (++iterations > MAX_ITERATIONS) {
            throw new AssertionError(
                    "the workflow does not become idle, seed " + seed + " at " + now + ": " + scene.written());
        }
        if (isOutdated || time.compareTo(Duration.ofSeconds(1)) > 0) {
            if (!isOutdated) {
                assertThat((long) scene.written().kept())
                        .as("kept, seed %s", seed)
                        .isEqualTo(scene.snapshots.stream().filter(this::isGood).count());
            }
        }
        super.sleep(isOutdated ? ScheduleWorkflow.RETRY : time);
    }

    @Override
    protected void afterWrite(SnapshotSchedule before) {
        super.afterWrite(before);
        check(scene.written());
    }

    /**
     * The operator can be killed at each request. A cluster sometimes does not answer, although it has done what was
     * requested.
     */
    private RequestOutcome outcome(Receiver receiver) {
        boolean isKubernetes = receiver == Receiver.Kubernetes;
        if (random(isCalm ? 200 : isKubernetes ? 20 : 60)) {
            events.add(Event.KILLED);
            failures.clear();
            isChanged = true;
            return random(2) ? RequestOutcome.KilledBefore : RequestOutcome.KilledAfter;
        }
        if (isKubernetes || isCalm) {
            return RequestOutcome.Answered;
        }
        now = random(10) ? now.plus(STEP) : now;
        if (random(12)) {
            events.add(Event.SILENT);
            return RequestOutcome.LostAfter;
        }
        return RequestOutcome.Answered;
    }

    @Override
    SnapshotSchedule stored() {
        SnapshotSchedule stored = copy();
        if (random(20)) {
            stored.getMetadata().setResourceVersion("changed");
        }
        return stored;
    }

    private void beforeRequests(HasCluster target) {
        assertThat(target.clusterRef().name()).isEqualTo("es");
        assertThat(Timestamps.parse(scene.written().nextRun()).filter(next -> !now.isBefore(next)))
                .as("requests delay no run, seed %s", seed)
                .isEmpty();
    }

    private void beforeStatus(HasMetadata resource, Object status) {
        if (status instanceof RestoreStatus report) {
            if (report.finishedAt() != null) {
                events.add(Event.RECOVERY_ENDED);
            }
            return;
        }
        Condition expired = ((SnapshotStatus) status).conditions().getLast();
        assertThat(expired.getReason()).as("seed %s", seed).isEqualTo(SnapshotReason.Retention.name());
        assertThat(scene.view().repositoryState().isReady())
                .as("the repository is ready, seed %s", seed)
                .isTrue();
        checkMayDelete((Snapshot) resource);
    }

    private static final class Cluster extends FakeElasticsearch {
        private Story story;

        @Override
        public Reply<Outcome<Done>> deleteSnapshot(String repository, String name) {
            Snapshot gone = story.scene.snapshots.stream()
                    .filter(s -> name(s).equals(name))
                    .findFirst()
                    .orElseThrow();
            assertThat(isExpired(gone))
                    .as("marked as expired first, seed %s", story.seed)
                    .isTrue();
            assertThat(story.scene.view().inUse())
                    .as("a Restore reads it, seed %s", story.seed)
                    .doesNotContain(name);
            assertThat(story.hasFailedBesideEarlierSnapshot(gone))
                    .as("taken for another Snapshot, seed %s", story.seed)
                    .isFalse();
            return super.deleteSnapshot(repository, name);
        }

        @Override
        public Reply<Outcome<Deletion>> deleteIndex(String name) {
            throw new AssertionError("the schedule deletes index " + name + ", seed " + story.seed);
        }
    }

    private void create(HasMetadata object) {
        String name = name(object);
        switch (object) {
            case Snapshot snapshot -> {
                assertThat(exists(name))
                        .as("a second Snapshot %s, seed %s", name, seed)
                        .isFalse();
                assertThat(settledRuns).as("created again, seed %s", seed).doesNotContain(name);
                made.merge(name, 1, Integer::sum);
                scene.snapshots.add(scene.identify(snapshot, name));
                events.add(Event.RUN);
            }
            case Restore restore -> {
                assertThat(scene.restores)
                        .as("one drill at a time, seed %s", seed)
                        .noneMatch(r -> !ended(r));
                String source = restore.getSpec().snapshotRef().name();
                assertThat(newestGood()).as("seed %s", seed).contains(source);
                scene.restores.add(scene.identify(restore, name));
                events.add(Event.DRILL);
            }
            case ElasticCluster cluster -> {
                assertThat(scene.clusters).noneMatch(c -> name(c).equals(name));
                scene.clusters.add(scene.identify(cluster, name));
            }
            case SnapshotRepository repository -> {
                assertThat(scene.repositories).noneMatch(r -> name(r).equals(name));
                scene.repositories.add(scene.identify(repository, name));
            }
            default -> throw new AssertionError(object);
        }
    }

    private void delete(HasMetadata gone) {
        assertThat(foreign).as("belongs to another owner, seed %s", seed).doesNotContain(name(gone));
        switch (gone) {
            case Snapshot snapshot -> {
                if (!hasFailedBesideEarlierSnapshot(snapshot)) {
                    assertThat(cluster.snapshots)
                            .as("deleted from the repository first, seed %s", seed)
                            .doesNotContainKey(name(gone));
                }
                assertThat(isExpired(snapshot)).as("seed %s", seed).isTrue();
                events.add(Event.DELETED_BY_RETENTION);
                assertThat(scene.snapshots.remove(snapshot)).isTrue();
            }
            case Restore restore -> {
                assertThat(ended(restore) || restore.getStatus() == null || restore.onlyRecordsDrill())
                        .as("a drill that has started, seed %s", seed)
                        .isTrue();
                assertThat(scene.restores.remove(restore)).isTrue();
            }
            default -> {
                assertThat(gone.getMetadata().getOwnerReferences())
                        .as("seed %s", seed)
                        .hasSize(1);
                assertThat(scene.restores.stream().filter(r -> r.getSpec().rename() == null))
                        .as("the drill is still running, seed %s", seed)
                        .allMatch(Story::ended);
                events.add(Event.DRILL_RESOURCES_DELETED);
                scene.restores.removeIf(attempt -> Ownership.by(gone, attempt));
                assertThat(
                                gone instanceof ElasticCluster
                                        ? scene.clusters.remove(gone)
                                        : scene.repositories.remove(gone))
                        .isTrue();
            }
        }
    }

    /**
     * If a user deletes a Snapshot and the schedule loses its status, the run is made again under the same name. If it then
     * fails, the snapshot in the repository is still that of the first, and must stay.
     */
    private boolean hasFailedBesideEarlierSnapshot(Snapshot snapshot) {
        FakeSnapshot stored = cluster.snapshots.get(name(snapshot));
        return stored != null
                && snapshot.getStatus().conditions().getFirst().getReason().equals("Failed")
                && !snapshot.getMetadata().getUid().equals(stored.metadata.get(SnapshotMetadata.UID));
    }

    private void checkMayDelete(Snapshot gone) {
        Retention retention = scene.schedule.getSpec().retention();
        assertThat(retention).as("retention is not configured, seed %s", seed).isNotNull();
        assertThat(gone.getStatus()).as("has not ended, seed %s", seed).isNotNull();
        assertThat(newestGood())
                .as("the newest successful snapshot, seed %s", seed)
                .isNotEqualTo(Optional.of(name(gone)));
        assertThat(scene.restores.stream()
                        .filter(r -> !ended(r))
                        .map(r -> r.getSpec().snapshotRef().name()))
                .as("a Restore reads it, seed %s", seed)
                .doesNotContain(name(gone));
        if (isGood(gone)) {
            assertThat(scene.snapshots.stream().filter(this::isGood).count() - 1)
                    .as("at least minCount stay, seed %s", seed)
                    .isGreaterThanOrEqualTo(Math.max(1, retention.minCount()));
        }
    }

    private void check(SnapshotScheduleStatus status) {
        if (status.lastScheduled() != null) {
            made.keySet().stream()
                    .filter(name ->
                            !RunName.due("nightly", name).orElseThrow().isAfter(Scene.at(status.lastScheduled())))
                    .forEach(settledRuns::add);
        }
        if (status.lastMissed() != null) {
            events.add(Event.MISSED);
        }
        Optional.ofNullable(status.lastProof())
                .ifPresent(proof -> assertThat(proven).as("seed %s", seed).contains(proof.name()));
    }

    /** Ends all faults, lets everything finish, and checks that the resources match the spec. */
    private void checkEndState() {
        isCalm = true;
        isChanged = true;
        failures.clear();
        scene.spec(spec());
        scene.repository("clusterRef: {name: es}\nfs: {location: /backups}\n", "True");
        now = now.plus(Duration.ofHours(6));
        Instant latest = scene.snapshots.stream()
                .filter(s -> !foreign.contains(name(s)))
                .map(s -> RunName.due("nightly", name(s)).orElseThrow())
                .max(Instant::compareTo)
                .orElse(now);
        now = now.isAfter(latest) ? now : latest.plusSeconds(1);
        for (int i = 0; i < 40; i++) {
            advanceSnapshotsAndRestores();
            reconcileIfDue();
        }
        scene.snapshots.stream()
                .filter(s -> s.getStatus() == null && !foreign.contains(name(s)))
                .forEach(s ->
                        s.setStatus(Scene.status(now.toString(), Scene.condition("Succeeded", "False", "Failed"))));
        isChanged = true;
        scene.restores.stream().filter(r -> !ended(r)).forEach(r -> end(r, "False", "Failed"));
        for (int i = 0; i < 40; i++) {
            reconcileIfDue();
        }
        Retention retention = scene.schedule.getSpec().retention();
        long good = scene.snapshots.stream().filter(this::isGood).count();
        if (retention != null && retention.maxCount() != null) {
            assertThat(good).as("maxCount in the end, seed %s", seed).isLessThanOrEqualTo(retention.maxCount());
        }
        if (retention != null) {
            assertThat(scene.snapshots.stream().filter(s -> !foreign.contains(name(s)) && !isGood(s)))
                    .as("failed ones in the end, seed %s", seed)
                    .hasSizeLessThanOrEqualTo(RetentionRule.FAILED + 1);
        }
        assertThat(scene.restores).as("seed %s", seed).hasSizeLessThanOrEqualTo(DrillRule.KEPT);
        assertThat(scene.clusters.stream()
                        .filter(c -> !c.getMetadata().getOwnerReferences().isEmpty()))
                .as("throw-away clusters in the end, seed %s", seed)
                .isEmpty();
        assertThat(cluster.indices).as("indices in the end, seed %s", seed).containsOnlyKeys("orders-2026");
    }

    private Snapshot addForeignSnapshot(String name) {
        Snapshot snapshot = scene.identify(new Snapshot(), name);
        snapshot.setSpec(scene.schedule.getSpec().template().spec());
        scene.snapshots.add(snapshot);
        foreign.add(name);
        foreign.add("es");
        foreign.add("backups");
        return snapshot;
    }

    private Optional<String> newestGood() {
        return scene.snapshots.stream().filter(this::isGood).map(Story::name).max(String::compareTo);
    }

    private boolean exists(String name) {
        return scene.snapshots.stream().anyMatch(s -> name(s).equals(name));
    }

    private boolean isGood(Snapshot snapshot) {
        return !foreign.contains(name(snapshot))
                && snapshot.getStatus() != null
                && !isExpired(snapshot)
                && "True".equals(snapshot.getStatus().conditions().getFirst().getStatus());
    }

    private static boolean isExpired(Snapshot snapshot) {
        return snapshot.getStatus() != null && snapshot.getStatus().conditions().size() > 1;
    }

    private static boolean ended(Restore restore) {
        return restore.getStatus() != null && restore.getStatus().finishedAt() != null;
    }

    private static String startedAt(Restore restore) {
        return restore.getStatus() == null ? null : restore.getStatus().startedAt();
    }

    private static String name(HasMetadata object) {
        return object.getMetadata().getName();
    }

    private boolean random(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
