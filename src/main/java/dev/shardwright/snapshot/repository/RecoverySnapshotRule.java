package dev.shardwright.snapshot.repository;

import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.RecoveryChoiceBuilder;
import dev.shardwright.cluster.RecoveryState;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.SuccessorRule;
import dev.shardwright.snapshot.verification.CarriedCounts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Chooses the snapshot for spec.restoreFrom: the newest complete one of the whole cluster.
 *
 * @param hidden the hidden data streams of the new cluster
 */
record RecoverySnapshotRule(
        RestoreFrom from, List<SnapshotInfo> newestFirst, Set<String> hidden, ToLongFunction<SnapshotInfo> bytes) {
    private static final int ALTERNATIVES = 3;

    RecoveryChoice choose(String clusterUuid) {
        RecoveryChoiceBuilder choice = RecoveryChoiceBuilder.builder()
                .request(RecoveryState.request(clusterUuid, from))
                .snapshots(newestFirst.size());
        if (newestFirst.isEmpty()) {
            return choice.build();
        }
        if (from.before() != null && Timestamps.parse(from.before()).isEmpty()) {
            return choice.message("before: " + from.before() + " is not a time. Use for example 2026-11-22T09:30:00Z")
                    .build();
        }
        List<SnapshotInfo> allowed = newestFirst.stream().filter(this::isInTime).toList();
        List<SnapshotInfo> fitting = allowed.stream()
                .filter(snapshot -> snapshot.state() == SnapshotInfo.State.SUCCESS && isWanted(snapshot))
                .toList();
        if (fitting.isEmpty()) {
            return choice.message("none of the " + newestFirst.size() + " snapshots is a complete one of "
                            + (from.schedule() == null ? "the whole cluster" : "the schedule " + from.schedule())
                            + (from.before() == null ? "" : " that had ended at " + from.before()) + ". The newest are "
                            + String.join(", ", named(newestFirst.stream()))
                            + ". Set or correct spec.restoreFrom.schedule or before")
                    .build();
        }
        SnapshotInfo chosen = fitting.getFirst();
        Optional<String> objection = from.before() == null
                ? SuccessorRule.objection(chosen, fitting, bytes, "spec.restoreFrom.before")
                : Optional.empty();
        if (objection.isPresent()) {
            return choice.message(objection.get()).build();
        }
        List<String> leftOut =
                chosen.dataStreams().stream().filter(hidden::contains).sorted().toList();
        return choice.snapshot(chosen.name())
                .globalState(chosen.globalState().orElse(false))
                .featureStates(chosen.featureStates())
                .counted(!CarriedCounts.in(chosen).isEmpty())
                .leftOut(leftOut)
                .alternatives(named(fitting.stream().skip(1)))
                .message(
                        chosen.equals(allowed.getFirst())
                                ? null
                                : "The newer snapshot " + allowed.getFirst().name()
                                        + " was not chosen: it is not complete, or has another selection")
                .build();
    }

    private static List<String> named(Stream<SnapshotInfo> snapshots) {
        return snapshots.limit(ALTERNATIVES).map(SuccessorRule::withEnd).toList();
    }

    private boolean isInTime(SnapshotInfo snapshot) {
        return Timestamps.parse(from.before())
                .filter(snapshot.end().orElse(Instant.MAX).truncatedTo(ChronoUnit.SECONDS)::isAfter)
                .isEmpty();
    }

    private boolean isWanted(SnapshotInfo snapshot) {
        if (from.schedule() != null) {
            return SnapshotMetadata.schedule(snapshot).equals(Optional.of(from.schedule()));
        }
        return snapshot.metadata().containsKey(SnapshotMetadata.SELECTION)
                ? SnapshotMetadata.isOfCluster(snapshot)
                : !isPartOfEarlier(snapshot);
    }

    /**
     * Snapshots of other clients, and of releases up to 60df3306, do not record their selection. One counts as a part if a
     * snapshot of the week before has twice as many indices, and is not of the same schedule or policy.
     */
    private boolean isPartOfEarlier(SnapshotInfo snapshot) {
        Instant start = Succession.start(snapshot);
        return newestFirst.stream()
                .filter(other -> indices(other) >= Math.max(1, 2 * indices(snapshot))
                        && other.state() == SnapshotInfo.State.SUCCESS)
                .filter(other -> Succession.start(other).isBefore(start)
                        && Succession.start(other).isAfter(start.minus(Duration.ofDays(8))))
                .anyMatch(
                        other -> series(snapshot).isEmpty() || !series(snapshot).equals(series(other)));
    }

    private static int indices(SnapshotInfo snapshot) {
        return snapshot.indices().size() - snapshot.featureIndices().size();
    }

    private static Optional<String> series(SnapshotInfo snapshot) {
        return SnapshotMetadata.schedule(snapshot)
                .or(() -> Optional.ofNullable(snapshot.metadata().get("policy")));
    }
}
