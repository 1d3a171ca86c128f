package dev.shardwright.cluster.plan.spec;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.UpgradeSnapshotStatus.State;
import dev.shardwright.api.UpgradeSnapshotStatusBuilder;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.integrity.UpgradeSnapshotRule;
import dev.shardwright.base.integrity.UpgradeSnapshotScope;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.UpgradeHold;
import dev.shardwright.cluster.plan.rules.SnapshotProgressRule;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Decides whether an upgrade waits for a snapshot. The status has the begin of the wait before a Snapshot is created, and
 * the name of the Snapshot follows from it. So a restarted operator finds the same Snapshot, and a new wait gets a new one.
 */
public final class UpgradeSnapshotPlanner {
    /** The longest wait for a cluster or a repository whose state is not known, unless the cluster is coming up. */
    private static final Duration UNKNOWN = Duration.ofMinutes(10);

    /** If no node has the new version this long after a result, there is a new attempt. */
    private static final Duration VALID = Duration.ofHours(1);

    /** The minutes after each failure. The last value is repeated. */
    private static final List<Integer> PAUSES = List.of(1, 4, 16, 60, 360);

    private static final Duration RECHECK = Duration.ofSeconds(30);

    private final PlanContext s;
    private final UpgradeSnapshots snapshots;
    private final PendingUpgrade upgrade;
    private final Optional<UpgradeSnapshotStatus> stored;
    private final Optional<Instant> since;
    private final List<Snapshot> attempts;

    private UpgradeSnapshotPlanner(PlanContext s, UpgradeSnapshots snapshots, PendingUpgrade upgrade) {
        this.s = s;
        this.snapshots = snapshots;
        this.upgrade = upgrade;
        this.stored = LastUpgrade.stored(s.cluster()).filter(upgrade::isOf);
        Optional<UpgradeSnapshotStatus> current = stored.filter(status -> !isOutdated(status));
        this.since = current.flatMap(status -> Timestamps.parse(status.since()));
        this.attempts =
                current.map(status -> snapshots.attempts(s.cluster(), status)).orElse(List.of());
    }

    /**
     * Decides whether a pending upgrade waits. Without one, it reports the snapshot before the last upgrade.
     *
     * @param startsPod whether a node would get a new pod now, if nothing waited for the snapshot
     */
    public static UpgradeHold plan(PlanContext s, UpgradeSnapshots snapshots, BooleanSupplier startsPod) {
        return PendingUpgrade.of(s.cluster(), s.seen())
                .map(upgrade -> new UpgradeSnapshotPlanner(s, snapshots, upgrade).decide(startsPod))
                .orElseGet(() -> LastUpgrade.of(s, snapshots));
    }

    private boolean isOutdated(UpgradeSnapshotStatus status) {
        Optional<Snapshot> snapshot = snapshots.named(status.name());
        if (snapshot.isEmpty()) {
            boolean wasDeleted = status.name() != null;
            return wasDeleted || (status.state() == State.Skipped && isOld(Timestamps.parse(status.since())));
        }
        return status.state() == State.Skipped && isOld(end(snapshot.get()));
    }

    private UpgradeHold decide(BooleanSupplier startsPod) {
        if (Boolean.FALSE.equals(s.cluster().getSpec().update().snapshotBeforeUpgrade())) {
            return was(State.Taken)
                    ? UpgradeHold.reporting(stored)
                    : withoutClock(skipped("spec.update.snapshotBeforeUpgrade is false"));
        }
        // With that template, each eviction upgrades a node. So the upgrade has begun, and it finishes.
        boolean hasTemplate = s.seen().versions().contains(upgrade.to().toString());
        if (was(State.Skipped) && hasTemplate && !isDemanded()) {
            return UpgradeHold.reporting(stored);
        }
        // An upgrade that another rule blocks for days must not take a snapshot every hour.
        boolean isBlocked = !startsPod.getAsBoolean();
        UpgradeHold result = was(State.Taken) && isBlocked ? UpgradeHold.reporting(stored) : next();
        return isBlocked && !hasTemplate && result.status().orElseThrow().state() == State.Taken
                ? result.untilFirstNode()
                : result;
    }

    private UpgradeHold next() {
        if (attempts.isEmpty()) {
            return start(since.orElse(s.now()));
        }
        Snapshot last = decisiveAttempt();
        String name = Names.withKind(last);
        return switch (snapshots.stateOf(last)) {
            case UpgradeSnapshotRule.Taken() -> isOld(end(last)) ? renewal() : result(status(State.Taken, null));
            case UpgradeSnapshotRule.Failed(String why) -> retry(last, name + " has failed: " + why);
            case UpgradeSnapshotRule.NotTrusted(String why) -> retry(last, name + " may not be usable: " + why);
            default ->
                stuck(last)
                        .map(stuck -> tryOtherRepository(
                                        stuck.since(), name + stuck.why().text())
                                .withRemedies(stuck.why().remedies()))
                        .orElseGet(() -> waiting(name + " saves the cluster"));
        };
    }

    /**
     * The attempt that decides: the newest that has succeeded, else one that runs, else the last. An attempt that was
     * stalled can still succeed after the next one has begun, and one that runs is never given up.
     */
    private Snapshot decisiveAttempt() {
        return attempts.reversed().stream()
                .filter(attempt -> snapshots.stateOf(attempt) instanceof UpgradeSnapshotRule.Taken)
                .findFirst()
                .or(() -> attempts.stream().filter(this::runs).findFirst())
                .orElse(attempts.getLast());
    }

    private boolean runs(Snapshot attempt) {
        return snapshots.stateOf(attempt) instanceof UpgradeSnapshotRule.Running
                && stuck(attempt).isEmpty();
    }

    /**
     * Since when and why a Snapshot is not expected to get a result.
     *
     * @param why continues a sentence that begins with the name of the Snapshot
     */
    private record Stuck(Instant since, Message why) {}

    /** Why a Snapshot without a result is not expected to get one. */
    private Optional<Stuck> stuck(Snapshot snapshot) {
        if (Conditions.isTrue(snapshot, "Stalled")) {
            Condition stalled = Conditions.find(snapshot, "Stalled").orElseThrow();
            return Optional.of(new Stuck(
                    Timestamps.parse(stalled.getLastTransitionTime()).orElse(s.now()),
                    Message.stored(
                            " is stalled: " + stalled.getMessage(),
                            snapshot.getStatus().remedies())));
        }
        Optional<SnapshotObstacle> obstacle = obstacleToStart(snapshot).filter(SnapshotObstacle::lasts);
        if (obstacle.isPresent()) {
            return Optional.of(new Stuck(
                    Timestamps.created(snapshot),
                    Message.of(" cannot start: " + obstacle.get().message())));
        }
        // A snapshot that has started and no longer runs is about to get its result.
        Optional<Instant> advanced = UpgradeSnapshots.hasStarted(snapshot)
                ? SnapshotProgressRule.of(s).advancedAt(snapshot.getStatus().snapshot())
                : Optional.of(Timestamps.created(snapshot));
        return advanced.filter(at -> !s.now().isBefore(at.plus(SnapshotProgressRule.STANDSTILL)))
                .map(at -> new Stuck(
                        at.plus(SnapshotProgressRule.STANDSTILL),
                        Message.of(
                                " has copied nothing since " + Timestamps.text(at),
                                "Check its repository",
                                s.remedies()
                                        .kubectl(
                                                "To give it up, and start a new one",
                                                "delete",
                                                "essnap",
                                                snapshot.getMetadata().getName()))));
    }

    /**
     * What keeps a Snapshot from starting; empty if it has started. Its condition Stalled is not enough: it is not
     * Stalled while its repository waits for a restart, but this restart waits for the Snapshot.
     */
    private Optional<SnapshotObstacle> obstacleToStart(Snapshot snapshot) {
        if (UpgradeSnapshots.hasStarted(snapshot)) {
            return Optional.empty();
        }
        List<SnapshotRepository> its = snapshots.repositories().stream()
                .filter(repository ->
                        repository.getMetadata().getName().equals(UpgradeSnapshots.repositoryOf(snapshot)))
                .toList();
        return SnapshotObstacle.of(s, snapshots, UpgradeSnapshotRule.place(its, its), its);
    }

    /**
     * Starts an attempt in a ready repository that has had none. The snapshot counts as impossible only when there is
     * no such repository.
     */
    private UpgradeHold tryOtherRepository(Instant due, String why) {
        return snapshots.hasUntried(s.cluster(), attempts) ? start(due) : impossible(why);
    }

    private UpgradeHold retry(Snapshot failed, String why) {
        Instant due = end(failed)
                .orElse(Timestamps.created(failed))
                .plus(Duration.ofMinutes(PAUSES.get(Math.min(attempts.size(), PAUSES.size()) - 1)));
        if (!s.now().isBefore(due)) {
            return start(due);
        }
        String message =
                why + ". The next attempt is at " + Timestamps.text(due) + ", or when you delete this Snapshot";
        return hold(status(State.Pending, message), isRequired(), Optional.empty());
    }

    private UpgradeHold start(Instant due) {
        UpgradeSnapshotRule choice = snapshots.choice(s.cluster(), attempts);
        Optional<SnapshotObstacle> obstacle = SnapshotObstacle.of(s, snapshots, choice, snapshots.allowed(s.cluster()));
        // By default, an obstacle counts only at the turn of the snapshot, because it can end until then.
        if (obstacle.filter(SnapshotObstacle::lasts).isPresent()
                && (isNextStep()
                        || isDemanded()
                        || choice instanceof UpgradeSnapshotRule.NoRepository
                        || choice instanceof UpgradeSnapshotRule.NotAllowed)) {
            return withoutClock(impossible(obstacle.get().message()));
        }
        if (!isNextStep()) {
            return withoutClock(
                    result(status(State.Pending, "it is taken when the nodes run, and the upgrade can start")));
        }
        if (obstacle.isPresent()) {
            boolean isLate = s.now().isAfter(due.plus(UNKNOWN))
                    && !SnapshotObstacle.isUnasked(s)
                    && !SnapshotObstacle.isComingUp(s);
            return isLate
                    ? impossible(obstacle.get().message())
                    : waiting(obstacle.get().message());
        }
        return create(((UpgradeSnapshotRule.Take) choice).repository());
    }

    /**
     * Holds the upgrade, and asks for the next Snapshot once the status has the begin of the wait. The status gets the
     * repository and no name, which shows that the creation was tried.
     */
    private UpgradeHold create(String repository) {
        UpgradeSnapshotStatus status = status(State.Pending, "its Snapshot is being created").toBuilder()
                .name(null)
                .repository(repository)
                .build();
        List<String> taken = snapshots.takenNames(s.cluster(), status);
        if (taken.size() >= UpgradeSnapshotScope.MOST_TAKEN_NAMES) {
            String why = "other Snapshots have its name, or something changes it when it is created. Delete "
                    + ShortList.of(taken, 3);
            return hold(status.toBuilder().message(Conditions.shortened(why)).build(), true, Optional.empty());
        }
        if (since.isEmpty()) {
            return hold(status, false, Optional.empty());
        }
        return hold(
                status, false, s.bootstrap().uuid().map(uuid -> snapshots.next(s.cluster(), uuid, status, repository)));
    }

    /**
     * Whether only the snapshot is left before the upgrade starts. It is not taken earlier: the later it is, the fewer
     * writes it lacks.
     */
    private boolean isNextStep() {
        ElasticClusterSpec spec = s.cluster().getSpec();
        return s.problems().isEmpty()
                && !spec.paused()
                && !spec.hibernate()
                && s.trials().havePassed();
    }

    /**
     * Removes the begin of the wait from the status while there is no attempt, so that this time does not count for
     * {@link #UNKNOWN}.
     */
    private UpgradeHold withoutClock(UpgradeHold hold) {
        return attempts.isEmpty()
                ? hold.with(hold.status().orElseThrow().toBuilder().since(null).build())
                : hold;
    }

    private UpgradeHold renewal() {
        UpgradeSnapshotStatus status = status(State.Pending, "a new one is due").toBuilder()
                .since(null)
                .build();
        return hold(status, false, Optional.empty());
    }

    private UpgradeHold impossible(String why) {
        return isRequired() ? hold(status(State.Pending, why), true, Optional.empty()) : skipped(why);
    }

    private UpgradeHold skipped(String why) {
        String earlier = s.bootstrap().uuid().stream()
                .flatMap(snapshots::takenOf)
                .filter(taken -> upgrade.from().toString().equals(taken.from()))
                .findFirst()
                .map(taken -> ". There is only the earlier Snapshot " + taken.name() + " from " + taken.startedAt())
                .orElse("");
        return result(status(State.Skipped, why + earlier));
    }

    private UpgradeHold waiting(String why) {
        return hold(status(State.Pending, why), false, Optional.empty());
    }

    /**
     * Holds the upgrade with this status, and sets the time of the next reconcile. After a new begin of the wait that
     * is at once, because the operator's own write of the status causes no event.
     */
    private UpgradeHold hold(UpgradeSnapshotStatus status, boolean needsUser, Optional<Snapshot> create) {
        Instant again = since.isEmpty() && !needsUser ? s.now() : s.now().plus(RECHECK);
        return new UpgradeHold(
                Optional.of(status), false, needsUser, create, Optional.empty(), Optional.of(again), List.of());
    }

    private static UpgradeHold result(UpgradeSnapshotStatus status) {
        return UpgradeHold.reporting(Optional.of(status));
    }

    private UpgradeSnapshotStatus status(State state, String message) {
        return (attempts.isEmpty()
                        ? UpgradeSnapshotStatusBuilder.builder().state(state)
                        : UpgradeSnapshots.describe(decisiveAttempt(), state))
                .from(upgrade.from().toString())
                .to(upgrade.to().toString())
                .since(Timestamps.text(since.orElse(s.now())))
                .message(message == null ? null : Conditions.shortened(message))
                .build();
    }

    private boolean was(State state) {
        return stored.filter(status -> status.state() == state).isPresent();
    }

    private boolean isRequired() {
        return snapshots.isRequired(s.cluster());
    }

    private boolean isDemanded() {
        return Boolean.TRUE.equals(s.cluster().getSpec().update().snapshotBeforeUpgrade());
    }

    private boolean isOld(Optional<Instant> time) {
        return time.filter(s.now().minus(VALID)::isAfter).isPresent();
    }

    private static Optional<Instant> end(Snapshot snapshot) {
        return Optional.ofNullable(snapshot.getStatus()).flatMap(status -> Timestamps.parse(status.finishedAt()));
    }
}
