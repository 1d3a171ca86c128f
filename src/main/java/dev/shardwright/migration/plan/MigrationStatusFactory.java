package dev.shardwright.migration.plan;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.CatchUpStatus;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.PendingPolicy;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.snapshot.MigrationStatusBuilder;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Creates the status of a Migration. */
public final class MigrationStatusFactory {
    public static final String SUCCEEDED = "Succeeded";
    static final String COPIED = "Copied";
    /**
     * The condition that is False while the cutover blocks writes to the source. It does not exist before the first
     * block.
     */
    static final String SOURCE_WRITABLE = "SourceWritable";

    private static final String UNKNOWN = "Unknown";
    private static final Set<Phase> FOLLOWED_BY_BLOCK =
            EnumSet.of(Phase.CatchUpSnapshotting, Phase.CatchUpRestoring, Phase.CatchUpCopying, Phase.Blocking);

    private static final Set<Phase> AFTER_BLOCK = EnumSet.of(
            Phase.DeltaSnapshotting,
            Phase.DeltaRestoring,
            Phase.DeltaCopying,
            Phase.Switching,
            Phase.StartingPolicies,
            Phase.Switched);

    private final Migration migration;
    private final MigrationStatus before;
    private final Instant now;
    private final ProgressText words;

    public MigrationStatusFactory(Migration migration, Instant now) {
        this.migration = migration;
        this.before = migration.getStatus();
        this.now = now;
        this.words = new ProgressText(migration);
    }

    /** The Migration waits in its current phase. An earlier failure stays in the condition. */
    public MigrationStatus waiting(Reason reason, Message message) {
        MigrationStatusBuilder waiting = next().waitingFor(message.text()).remedies(message.remedies());
        return failure()
                .map(c -> conditions(waiting, "False", c::getReason, Message.of(c), reason))
                .orElseGet(() -> conditions(waiting, UNKNOWN, reason, message, reason));
    }

    /** The Migration is about to make its first change. */
    public MigrationStatus started(Phase first) {
        return at(next().startedAt(text()), first);
    }

    /** The first copy is complete. The Migration ends here if there is no cutover. */
    public MigrationStatus copied(Restore restore, Message remark) {
        Condition compared = resultOf(restore);
        return copied(compared::getReason, Message.join("", List.of(Message.of(compared), remark)), documents(restore));
    }

    /** The status after the first copy, for either method. The Migration ends here if there is no cutover. */
    public MigrationStatus copied(Reason reason, Message message, Long documents) {
        MigrationStatusBuilder copied = next().documents(documents)
                .pendingPolicies(List.of())
                .conditions(List.of(condition(COPIED, "True", reason, message)));
        return migration.getSpec().cutover() == null
                ? succeeded(copied.phase(Phase.Ended).finishedAt(text()), "True", reason, message)
                : at(copied, Phase.Waiting);
    }

    /** The first copy goes on, because an index is copied again. This is written before its copy is deleted. */
    public MigrationStatus copyingFromStart(String why) {
        return at(notCopied(why), Phase.Copying, MigrationReason.Copying, why);
    }

    /** The Migration waits, and the first copy is no longer complete. */
    public MigrationStatus waitingToCopyAgain(String why, Reason reason, Message message) {
        return conditions(notCopied(why).waitingFor(message.text()), UNKNOWN, reason, message, reason);
    }

    private MigrationStatusBuilder notCopied(String why) {
        return next().conditions(List.of(condition(COPIED, UNKNOWN, MigrationReason.NotYet, why)));
    }

    public static boolean isCopied(Migration migration) {
        return Conditions.isTrue(migration, COPIED);
    }

    /** The next phase, which changes nothing else in the status. */
    public MigrationStatus at(Phase phase) {
        return at(next(), phase);
    }

    // ---- rounds while the source accepts writes

    /** The next round starts. Earlier rounds show how long writes will be blocked. */
    public MigrationStatus catchingUp(Phase phase, CatchUpStatus progress) {
        CatchUpStatus next =
                new CatchUpStatus(progress.round(), text(), progress.bytes(), progress.expectedBlockSeconds(), null);
        return at(next().round(CatchUp.currentRound(migration) + 1).catchUp(next), phase);
    }

    /** The earlier rounds were short enough to block writes. */
    public MigrationStatus blocking(CatchUpStatus progress) {
        return at(next().catchUp(progress), Phase.Blocking);
    }

    /** Writes would be blocked for too long. */
    public MigrationStatus tooSlow(CatchUpStatus progress) {
        return failedAttempt(progress, Phase.Waiting, blockTooLong(progress));
    }

    /** Records an attempt that does not fit into the limit. After the last one, the user must decide. */
    private MigrationStatus failedAttempt(CatchUpStatus progress, Phase phase, String ifLast) {
        MigrationStatus.FailedAttempts failed = limit().afterFailure(now);
        MigrationStatusBuilder next = next().failedAttempts(failed);
        return failed.count() < limit().attempts()
                ? at(next.catchUp(progress), phase, MigrationReason.CatchUpCopying, betweenAttempts(failed))
                : at(next.catchUp(exceeding(progress)), phase, MigrationReason.BlockTooLong, ifLast);
    }

    public String betweenAttempts() {
        return betweenAttempts(before.failedAttempts());
    }

    private String betweenAttempts(MigrationStatus.FailedAttempts failed) {
        return "the last changes and the switch need more than a write block of " + limit().seconds() + " s, so "
                + words.source() + " stays in use. Attempt " + (failed.count() + 1) + " of " + limit().attempts()
                + " begins a minute after "
                + failed.lastAt();
    }

    /** What the user can do when writes would be blocked, or were blocked, for longer than allowed. */
    public String blockTooLong() {
        return blockTooLong(before.catchUp());
    }

    private String blockTooLong(CatchUpStatus progress) {
        String copying = progress.expectedBlockSeconds() == null
                ? ""
                : " Copying the last changes took " + progress.expectedBlockSeconds() + " s.";
        return "writes to the source must be blocked for longer than " + limit().field() + " allows ("
                + limit().seconds()
                + " s)." + copying + " The source accepts writes now. Reduce the writes to it, or raise this value: the"
                + " Migration continues when you change it";
    }

    // ---- while writes are blocked

    /** Writes to these indices will be blocked. Their names are recorded, so that writes can be allowed again. */
    public MigrationStatus aboutToBlock(List<String> indices) {
        TreeSet<String> all = new TreeSet<>(before.blockedIndices());
        all.addAll(indices);
        String since = Optional.ofNullable(before.blockedAt()).orElse(text());
        return at(next().blockedAt(since).blockedIndices(List.copyOf(all)), Phase.Blocking);
    }

    public MigrationStatus lastRound(Phase phase, int round) {
        return at(next().round(round), phase);
    }

    /** The index was written to since it was counted. So writes to it are blocked, and it is copied again. */
    public MigrationStatus copyingAgain(String index) {
        return at(
                next(),
                Phase.Blocking,
                MigrationReason.Blocking,
                "index " + index + " has changed since it was counted: the last changes are copied again");
    }

    /** Writes to the source are being allowed again, and the Migration waits. */
    public MigrationStatus reopening(Reason reason, Message message) {
        return succeeded(next().phase(Phase.Reopening), UNKNOWN, reason, message);
    }

    public MigrationStatus reopening(Reason reason, String message) {
        return reopening(reason, Message.of(message));
    }

    /** Writes to the source are being allowed again, because they were blocked for the longest allowed time. */
    public MigrationStatus outOfTime() {
        return failedAttempt(
                Optional.ofNullable(before.catchUp()).orElse(CatchUp.NONE),
                Phase.Reopening,
                "the application was not switched within " + limit().seconds() + " s: allowing writes to "
                        + words.source() + " again");
    }

    /** The source accepts writes again. */
    public MigrationStatus reopened() {
        MigrationStatusBuilder open = next().blockedAt(null).blockedIndices(List.of());
        return CatchUp.isStuck(migration)
                ? at(open, Phase.Waiting, MigrationReason.BlockTooLong, blockTooLong())
                : at(open, Phase.Waiting);
    }

    // ---- the switch and the roll-back

    /** All documents are on the target, and the application is being switched. */
    public MigrationStatus switching(Restore restore, List<PendingPolicy> policies) {
        return switching(documents(restore), policies);
    }

    public MigrationStatus switching(Long documents, List<PendingPolicy> policies) {
        return at(next().switchedAt(text()).documents(documents).pendingPolicies(policies), Phase.Switching);
    }

    /** The last check was successful, and the switch begins. The status has its time, so that it is always written. */
    public MigrationStatus checked() {
        return at(
                next().switchedAt(Objects.requireNonNullElse(before.switchedAt(), text())),
                Phase.Switching,
                MigrationReason.Switching,
                words.of(MigrationReason.Switching) + ": at " + text() + ", nothing had been written to "
                        + words.source() + " since the last copy");
    }

    public MigrationStatus switched(Message remark) {
        MigrationStatusBuilder ended =
                next().phase(Phase.Switched).finishedAt(text()).pendingPolicies(List.of());
        return succeeded(
                ended,
                "True",
                MigrationReason.Switched,
                remark.withCause(more -> before.documents()
                        + " documents are on the target as they were on the source when writes were blocked; "
                        + Plural.of(
                                before.blockedIndices().size(),
                                "index of the source stays",
                                "indices of the source stay")
                        + " blocked" + more + removed() + LeftBehindRule.summary(before.leftBehind())));
    }

    /** The end of a message about the copies whose index the source has deleted; empty if there are none. */
    public String removed() {
        return before.removedOnSource().isEmpty()
                ? ""
                : ". The source no longer has these indices, which stay on the target without "
                        + (migration.getSpec().copiesDocuments() ? "lifecycle policies and without " : "") + "aliases: "
                        + ShortList.of(before.removedOnSource())
                        + ". They are hidden from patterns, and can be incomplete: delete those that you do not need"
                        + (before.removedOnSource().stream().anyMatch(name -> name.startsWith(".ds-"))
                                ? ". If the source has deleted their whole data stream, patterns find that until you"
                                        + " send DELETE /_data_stream/<name> to the target"
                                : "");
    }

    /** The Migration has failed, and its changes are being set back, if there are any. */
    public MigrationStatus rollingBack(Reason reason, Message message) {
        return succeeded(next().phase(Phase.RollingBack).finishedAt(null), "False", reason, message);
    }

    /** The source accepts writes again. */
    public MigrationStatus writable(String remark) {
        return stillFailed(next().phase(Phase.RollingBack).blockedAt(null).blockedIndices(List.of()), remark);
    }

    /** All changes were set back. */
    public MigrationStatus rolledBack(String remark) {
        return stillFailed(
                next().phase(Phase.Ended)
                        .finishedAt(text())
                        .switchedAt(null)
                        .pendingPolicies(List.of())
                        .operationsAtSwitch(Map.of()),
                remark);
    }

    // ---- a Migration that was created again

    /** Whether the status is that of {@link #succeededBefore}. Its indices must be checked before they are changed. */
    public static boolean isFromMark(Migration migration) {
        return Conditions.find(migration, COPIED)
                .map(Condition::getReason)
                .filter(reason -> reason.equals(MigrationReason.Switched.name())
                        || reason.equals(MigrationReason.AlreadyRestored.name()))
                .isPresent();
    }

    /** The result of the earlier resource, with all entries of its mark. A switch can still be rolled back. */
    public MigrationStatus succeededBefore(MigrationMark mark) {
        boolean isSwitched = migration.getSpec().cutover() != null;
        MigrationReason reason = isSwitched ? MigrationReason.Switched : MigrationReason.AlreadyRestored;
        String message =
                "a Migration of this name has succeeded at " + mark.at() + ". Nothing was copied or blocked now";
        MigrationStatusBuilder done = recalled(mark)
                .switchedAt(isSwitched ? mark.at() : null)
                .pendingPolicies(mark.policies())
                .conditions(List.of(condition(COPIED, "True", reason, message)));
        if (!mark.policies().isEmpty()) {
            return at(done, Phase.StartingPolicies);
        }
        return succeeded(
                done.phase(isSwitched ? Phase.Switched : Phase.Ended).finishedAt(mark.at()), "True", reason, message);
    }

    /** The earlier resource has blocked writes and has not switched the application. They are being allowed again. */
    public MigrationStatus interrupted(MigrationMark mark, MarkedIndicesRule.Accepted<String> accepted) {
        return succeeded(
                recalled(mark).blockedIndices(accepted.own()).phase(Phase.RollingBack),
                "False",
                MigrationReason.PutBack,
                "a Migration of this name was interrupted before the switch, while it blocked writes. The source has the"
                        + " documents, and the block is removed. To migrate, delete the copied indices on the target, and"
                        + " create a Migration with another name" + accepted.remark());
    }

    /** The status of a Migration that was put back, if it is not safe to continue or to set anything back. */
    public MigrationStatus putBack(String message) {
        return succeeded(next().phase(Phase.Ended).finishedAt(text()), "False", MigrationReason.PutBack, message);
    }

    private MigrationStatusBuilder recalled(MigrationMark mark) {
        return next().startedAt(text())
                .blockedAt(mark.blockedAt())
                .blockedIndices(mark.blocked())
                .documents(mark.documents());
    }

    private MigrationStatus stillFailed(MigrationStatusBuilder failed, String remark) {
        Condition why = failure().orElseThrow();
        return succeeded(failed, "False", why::getReason, Message.of(why).withCause(cause -> cause + remark));
    }

    private MigrationStatus at(MigrationStatusBuilder next, Phase phase) {
        CatchUpStatus rounds = next.build().catchUp();
        Long seconds = rounds != null && FOLLOWED_BY_BLOCK.contains(phase) ? rounds.expectedBlockSeconds() : null;
        String expected = seconds == null ? "" : words.expectedBlock(seconds);
        MigrationReason reason = reason(phase);
        return at(next, phase, reason, words.of(reason) + expected);
    }

    /** The reason of the condition for a phase. The phases without one end with another result. */
    public static MigrationReason reason(Phase phase) {
        return switch (phase) {
            case Registering -> MigrationReason.Registering;
            case Snapshotting -> MigrationReason.Snapshotting;
            case Restoring -> MigrationReason.Restoring;
            case Waiting -> MigrationReason.Waiting;
            case CatchUpSnapshotting -> MigrationReason.CatchUpSnapshotting;
            case CatchUpRestoring -> MigrationReason.CatchUpRestoring;
            case Blocking -> MigrationReason.Blocking;
            case DeltaSnapshotting -> MigrationReason.DeltaSnapshotting;
            case DeltaRestoring -> MigrationReason.DeltaRestoring;
            case Copying -> MigrationReason.Copying;
            case CatchUpCopying -> MigrationReason.CatchUpCopying;
            case DeltaCopying -> MigrationReason.DeltaCopying;
            case Switching -> MigrationReason.Switching;
            case StartingPolicies -> MigrationReason.StartingPolicies;
            case Reopening, Switched, RollingBack, Ended ->
                throw new IllegalArgumentException(phase + " has no reason of its own");
        };
    }

    private MigrationStatus at(MigrationStatusBuilder next, Phase phase, Reason reason, String message) {
        return succeeded(next.phase(phase), UNKNOWN, reason, message);
    }

    /** The last status, without what it was waiting for. */
    private MigrationStatusBuilder next() {
        return Optional.ofNullable(before).orElseGet(MigrationStatus::none).toBuilder()
                .observedGeneration(migration.getMetadata().getGeneration())
                .source(migration.getSpec().source().clusterName())
                .target(migration.getSpec().target().clusterName())
                .waitingFor(null);
    }

    private CatchUpStatus exceeding(CatchUpStatus progress) {
        return new CatchUpStatus(
                progress.round(),
                progress.startedAt(),
                progress.bytes(),
                progress.expectedBlockSeconds(),
                limit().seconds());
    }

    private BlockLimit limit() {
        return BlockLimit.of(migration);
    }

    /** The number of compared documents; null if they were not compared. */
    private static Long documents(Restore restore) {
        return Optional.ofNullable(restore.getStatus().verification())
                .map(VerificationResult::documents)
                .orElse(null);
    }

    private MigrationStatus succeeded(MigrationStatusBuilder next, String status, Reason reason, String message) {
        return succeeded(next, status, reason, Message.of(message));
    }

    private MigrationStatus succeeded(MigrationStatusBuilder next, String status, Reason reason, Message message) {
        return conditions(next, status, reason, message, MigrationReason.Blocked);
    }

    /**
     * Builds the status with all its conditions, of which Succeeded gets these values.
     *
     * @param stalledReason the reason why writes to the source cannot be allowed, if the Migration waits for that
     */
    private MigrationStatus conditions(
            MigrationStatusBuilder next, String status, Reason reason, Message message, Reason stalledReason) {
        MigrationStatus plain = next.build();
        List<Condition> all = new ArrayList<>();
        all.add(Conditions.find(plain.conditions(), COPIED)
                .orElseGet(() ->
                        condition(COPIED, UNKNOWN, MigrationReason.NotYet, "the first copy is not complete yet")));
        all.add(condition(SUCCEEDED, status, reason, message));
        writable(plain, stalledReason).ifPresent(all::add);
        return next.conditions(StalledRule.with(migration, now, all)).build();
    }

    /** The condition that says whether the source accepts writes; empty if this Migration has never blocked them. */
    private Optional<Condition> writable(MigrationStatus next, Reason stalledReason) {
        if (next.blockedIndices().isEmpty()) {
            return Conditions.find(migration, SOURCE_WRITABLE)
                    .map(c -> condition(
                            SOURCE_WRITABLE, "True", MigrationReason.Unblocked, "the source accepts writes again"));
        }
        boolean isConfirmed = isBlockConfirmed(next);
        String status = isConfirmed ? "False" : UNKNOWN;
        Reason reason = isConfirmed ? MigrationReason.Blocked : MigrationReason.Blocking;
        String blocked = "writes to " + Plural.of(next.blockedIndices().size(), "index", "indices") + " of the source "
                + (isConfirmed ? "are blocked since " + next.blockedAt() : "may be blocked, which it has not confirmed")
                + ": " + ShortList.of(next.blockedIndices());
        if (next.phase() == Phase.Switched || next.phase() == Phase.StartingPolicies) {
            return Optional.of(condition(
                    SOURCE_WRITABLE,
                    "False",
                    MigrationReason.Blocked,
                    blocked + ". They stay blocked: the application uses the target"));
        }
        boolean deleted = migration.isMarkedForDeletion();
        boolean opening = deleted || next.phase() == Phase.RollingBack || next.phase() == Phase.Reopening;
        if (!opening || next.waitingFor() == null) {
            return Optional.of(condition(SOURCE_WRITABLE, status, reason, blocked));
        }
        Message why = Message.stored(blocked + ". They cannot be opened yet: " + next.waitingFor(), next.remedies());
        if (deleted) {
            why = why.withAdvice("The Migration is kept until they accept writes")
                    .withRemedy(Remedies.forcedDeletion(
                            migration, "To delete it now, and get an event that says how to open them"));
        }
        return Optional.of(condition(SOURCE_WRITABLE, status, stalledReason, why));
    }

    public static boolean isBlockConfirmed(Migration migration) {
        return Conditions.find(migration, SOURCE_WRITABLE)
                .filter(c -> c.getStatus().equals("False"))
                .isPresent();
    }

    /**
     * Whether the source has confirmed the block of all recorded indices. The names are recorded before the request, so
     * only the next phase shows that.
     */
    private boolean isBlockConfirmed(MigrationStatus next) {
        if (AFTER_BLOCK.contains(next.phase())) {
            return true;
        }
        boolean wasConfirmed = Conditions.find(migration, SOURCE_WRITABLE)
                .map(c -> c.getStatus().equals("False"))
                .orElseGet(() -> before != null && AFTER_BLOCK.contains(before.phase()));
        return wasConfirmed && before.blockedIndices().containsAll(next.blockedIndices());
    }

    private Condition condition(String type, String status, Reason reason, String message) {
        return condition(type, status, reason, Message.of(message));
    }

    private Condition condition(String type, String status, Reason reason, Message message) {
        return Conditions.of(migration, now, type, status, reason, message);
    }

    private Optional<Condition> failure() {
        return Conditions.find(migration, SUCCEEDED).filter(c -> c.getStatus().equals("False"));
    }

    private String text() {
        return Timestamps.text(now);
    }

    public static Condition resultOf(Restore restore) {
        return Conditions.find(restore, SUCCEEDED).orElseThrow();
    }
}
