package dev.shardwright.migration.plan;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.FailedAttempts;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.kubernetes.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for how long a Migration blocks writes, and how often it tries.
 *
 * @param reserve the last seconds of the limit, which are kept for ending the block
 * @param attempts so many can fail before the user must decide
 * @param field where the user sets the limit
 */
public record BlockLimit(Migration migration, int reserve, int attempts, String field) {
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMinutes(1);
    private static final Duration SHORTEST_CALL = Duration.ofSeconds(1);

    /** The phases of a block that can be ended without data loss until the switch begins. */
    private static final Set<Phase> BEFORE_SWITCH = EnumSet.of(
            Phase.Blocking, Phase.DeltaSnapshotting, Phase.DeltaRestoring, Phase.DeltaCopying, Phase.Switching);

    /** Nobody watches the cutover of copyFrom, and its application gives up soon after the limit. */
    public static BlockLimit of(Migration migration) {
        return migration.getSpec().newIndex() == null
                ? new BlockLimit(migration, 0, 1, "spec.cutover.maxBlockSeconds")
                : new BlockLimit(migration, 5, 3, "the ClusterContent's spec.copyJob.maxBlockSeconds");
    }

    public int seconds() {
        return migration.getSpec().cutover().maxBlockSeconds();
    }

    /**
     * The step after a round. The block must also hold the checks before the switch, which get as much time as its end.
     * With several attempts, none fails while the rounds still get shorter.
     */
    public CatchUp.Step after(long round, Long before) {
        CatchUp.Step step = CatchUp.after(round, before, seconds() - 2 * reserve);
        return step == CatchUp.Step.Wait && attempts > 1 && round < before ? CatchUp.Step.Repeat : step;
    }

    /** How long writes can still be blocked; empty if they are not blocked. It is not positive if the time is over. */
    public Optional<Duration> left(Instant now) {
        return Timestamps.parse(status().blockedAt()).map(since -> Duration.between(now, since.plusSeconds(seconds())));
    }

    /** The time until the cutover is interrupted; empty if writes are not blocked, or the switch has begun. */
    public Optional<Duration> untilInterruption(Instant now) {
        return BEFORE_SWITCH.contains(status().phase()) && status().switchedAt() == null
                ? left(now).map(left -> left.minusSeconds(reserve))
                : Optional.empty();
    }

    /** The time that is left to end the block, while a switch or an interruption does that; empty if it is over. */
    public Optional<Duration> toEndBlock(Instant now) {
        boolean ends = status().phase() == Phase.Reopening
                || (status().phase() == Phase.Switching && status().switchedAt() != null);
        return ends ? left(now).filter(Duration::isPositive) : Optional.empty();
    }

    /**
     * How long a call to a cluster may take; empty if it has its usual limits. One that ends the block leaves time for
     * another try. After the limit, a slow cluster gets all the time that it needs.
     */
    public Optional<Duration> ofCall(Instant now) {
        return untilInterruption(now)
                .or(() -> toEndBlock(now).map(left -> Collections.max(List.of(left.dividedBy(2), SHORTEST_CALL))));
    }

    /** The record with one more failed attempt. */
    FailedAttempts afterFailure(Instant now) {
        return new FailedAttempts(failed().map(FailedAttempts::count).orElse(0) + 1, seconds(), Timestamps.text(now));
    }

    /** When the next attempt begins; empty if it may begin now. */
    public Optional<Instant> nextAttempt(Instant now) {
        return failed().filter(failed -> failed.count() < attempts)
                .flatMap(failed -> Timestamps.parse(failed.lastAt()))
                .map(last -> last.plus(BETWEEN_ATTEMPTS))
                .filter(now::isBefore);
    }

    /** Attempts with another limit do not count. */
    private Optional<FailedAttempts> failed() {
        return Optional.ofNullable(status().failedAttempts()).filter(failed -> failed.maxBlockSeconds() == seconds());
    }

    private MigrationStatus status() {
        return Objects.requireNonNullElseGet(migration.getStatus(), MigrationStatus::none);
    }
}
