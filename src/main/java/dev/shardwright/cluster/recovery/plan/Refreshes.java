package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.StandbyStatus.Stage;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.kubernetes.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the Restores of a standby show about its data. Refreshes are numbered, and the status remembers what deleted ones
 * have done. It has no side effects.
 *
 * @param restores all that the cluster owns
 */
record Refreshes(List<Restore> restores, Optional<StandbyStatus> recorded) {
    private static final String NAME = "refresh";
    private static final Pattern NUMBER = Pattern.compile(".*-" + NAME + "([0-9]{1,9})");

    /** The pause after a failure. It doubles, up to about four hours, because each attempt can read much data. */
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

    private static final int MOST_DOUBLINGS = 8;

    Stream<Restore> all() {
        return restores.stream().filter(AttemptKind::isRefresh);
    }

    /** The attempts of the promotion. */
    List<Restore> others() {
        return restores.stream()
                .filter(restore -> !AttemptKind.isRefresh(restore))
                .toList();
    }

    Optional<Restore> last() {
        return all().max(Comparator.comparing(Refreshes::number));
    }

    Optional<Restore> running() {
        return all().filter(restore -> !restore.hasFinished()).findFirst();
    }

    private Optional<Restore> lastSuccess() {
        return all().filter(RecoveryRule::hasSucceeded).max(Comparator.comparing(Refreshes::number));
    }

    private int recordedNumber() {
        return recorded.map(StandbyStatus::refresh).orElse(0);
    }

    private int numberOfLastSuccess() {
        return Math.max(recordedNumber(), lastSuccess().map(Refreshes::number).orElse(0));
    }

    /** How many have failed since the last success. */
    int failures() {
        return Math.max(0, lastFailure().map(Refreshes::number).orElse(0) - numberOfLastSuccess());
    }

    Optional<Restore> lastFailure() {
        return all().filter(restore -> restore.hasFinished() && number(restore) > numberOfLastSuccess())
                .max(Comparator.comparing(Refreshes::number));
    }

    /** When the snapshot of this failed refresh is tried again. */
    Instant retryAt(Restore failed) {
        return Timestamps.parse(failed.getStatus().finishedAt())
                .orElse(Instant.EPOCH)
                .plus(FIRST_PAUSE.multipliedBy(1L << Math.clamp(failures() - 1L, 0, MOST_DOUBLINGS)));
    }

    String nextName(String cluster) {
        return Restore.recoveryPrefix(cluster)
                + NAME
                + (Math.max(recordedNumber(), last().map(Refreshes::number).orElse(0)) + 1);
    }

    /** The refreshes that have ended, except the last success and the last failure. */
    Stream<Restore> superseded() {
        List<Restore> needed = Stream.of(lastSuccess(), lastFailure())
                .flatMap(Optional::stream)
                .toList();
        return all().filter(restore -> restore.hasFinished() && !needed.contains(restore));
    }

    /** All refreshes, except one that owns the ConfigMap which the status of the promotion names. */
    Stream<Restore> unneededAfterPromotion() {
        List<String> named = others().stream().flatMap(Refreshes::configMap).toList();
        return all().filter(refresh -> configMap(refresh).noneMatch(named::contains));
    }

    private static Stream<String> configMap(Restore restore) {
        return Stream.ofNullable(restore.getStatus())
                .flatMap(status -> Stream.ofNullable(status.verification()))
                .flatMap(result -> Stream.ofNullable(result.mismatchesConfigMap()));
    }

    /** The status of the standby. A restore that has begun stays unfinished until a later success, also if it is deleted. */
    StandbyStatus status(Stage stage) {
        Optional<Restore> promotion =
                others().stream().filter(RecoveryRule::hasSucceeded).findFirst();
        Optional<Restore> success =
                promotion.or(() -> lastSuccess().filter(restore -> number(restore) > recordedNumber()));
        Optional<String> unfinished = Stream.concat(
                        others().stream(), last().filter(restore -> number(restore) > numberOfLastSuccess()).stream())
                .findFirst()
                .map(restore -> restore.getSpec().snapshot())
                .or(() -> recorded.filter(before -> success.isEmpty()).map(StandbyStatus::unfinished))
                .filter(snapshot -> promotion.isEmpty());
        return new StandbyStatus(
                stage,
                success.map(restore -> restore.getSpec().snapshot())
                        .or(() -> recorded.map(StandbyStatus::snapshot))
                        .orElse(null),
                success.isPresent()
                        ? success.get().getStatus().snapshotTime()
                        : recorded.map(StandbyStatus::startedAt).orElse(null),
                numberOfLastSuccess() == 0 ? null : numberOfLastSuccess(),
                unfinished.orElse(null),
                List.of());
    }

    private static int number(Restore refresh) {
        Matcher name = NUMBER.matcher(refresh.getMetadata().getName());
        return name.matches() ? Integer.parseInt(name.group(1)) : 0;
    }
}
