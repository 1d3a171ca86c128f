package dev.shardwright.snapshot.restore;

import static dev.shardwright.snapshot.SnapshotMetadata.schedule;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.elasticsearch.selection.Expressions;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the snapshots of a repository with the spec of a Restore. It has no side effects. */
record SnapshotSearch(List<SnapshotInfo> snapshots, RestoreSpec spec) {

    /** The complete snapshots, the newest first. */
    Stream<SnapshotInfo> complete() {
        return snapshots.stream()
                .filter(snapshot -> snapshot.state() == SnapshotInfo.State.SUCCESS)
                .sorted(Comparator.comparing(SnapshotSearch::start)
                        .thenComparing(SnapshotInfo::name)
                        .reversed());
    }

    /** Whether it matches spec.latest. People copy times without fractions of a second. */
    boolean isAllowed(SnapshotInfo snapshot) {
        Instant end = snapshot.end().orElse(Instant.MAX).truncatedTo(ChronoUnit.SECONDS);
        return isOfWantedSchedule(snapshot) && before().filter(end::isAfter).isEmpty();
    }

    /** Whether it has all that the spec names. A snapshot of only a feature is not a backup of the indices. */
    boolean fits(SnapshotInfo snapshot) {
        boolean hasState = snapshot.featureStates().containsAll(Features.of(spec))
                && (!spec.includeGlobalState() || snapshot.globalState().orElse(true));
        if (Features.excludesAllIndices(spec)) {
            return hasState;
        }
        Set<String> names = names(snapshot).collect(Collectors.toSet());
        return hasState
                && (spec.indices().isEmpty()
                        ? Features.hasOtherIndices(snapshot)
                        : new Expressions(spec.indices()).plainNames().allMatch(names::contains)
                                && names.stream().anyMatch(this::isSelected));
    }

    /** The selected indices and data streams that one snapshot has, and another one lacks. */
    List<String> onlyIn(SnapshotInfo one, SnapshotInfo other) {
        Set<String> others = names(other).collect(Collectors.toSet());
        return names(one)
                .filter(name -> isSelected(name) && !others.contains(name))
                .sorted()
                .toList();
    }

    /** The end of a refusal: the snapshot that fits and is nearest by name, schedule and time. */
    String hint(String refused) {
        Instant wanted = before().or(() -> snapshots.stream()
                        .filter(snapshot -> snapshot.name().equals(refused))
                        .findFirst()
                        .map(SnapshotSearch::start))
                .or(() -> complete().findFirst().map(SnapshotSearch::start))
                .orElse(Instant.EPOCH);
        return complete()
                .filter(snapshot -> fits(snapshot) && !snapshot.name().equals(refused))
                .min(Comparator.comparing(
                                (SnapshotInfo snapshot) -> !snapshot.name().startsWith(refused))
                        .thenComparing(snapshot -> !isOfWantedSchedule(snapshot))
                        .thenComparing(snapshot ->
                                Duration.between(start(snapshot), wanted).abs()))
                .map(nearest -> ". The nearest snapshot that fits is " + describe(nearest))
                .orElse(". No other snapshot in the repository fits");
    }

    static String describe(SnapshotInfo snapshot) {
        return snapshot.name()
                + snapshot.start().map(start -> " of " + Timestamps.text(start)).orElse("");
    }

    static Instant start(SnapshotInfo snapshot) {
        return snapshot.start().orElse(Instant.EPOCH);
    }

    static boolean isSameSchedule(SnapshotInfo one, SnapshotInfo other) {
        return schedule(one).isPresent() && schedule(one).equals(schedule(other));
    }

    boolean isOfWantedSchedule(SnapshotInfo snapshot) {
        Optional<String> wanted = Optional.ofNullable(spec.latest()).map(RestoreSpec.Latest::scheduleName);
        return wanted.isEmpty() || wanted.equals(schedule(snapshot));
    }

    private Optional<Instant> before() {
        return Optional.ofNullable(spec.latest()).flatMap(latest -> Timestamps.parse(latest.before()));
    }

    private boolean isSelected(String name) {
        return new Expressions(spec.indices()).selects(name, name.startsWith("."));
    }

    private static Stream<String> names(SnapshotInfo snapshot) {
        return Stream.concat(snapshot.indices().stream(), snapshot.dataStreams().stream());
    }
}
