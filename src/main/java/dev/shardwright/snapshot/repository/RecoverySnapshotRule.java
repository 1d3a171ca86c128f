package dev.shardwright.snapshot.repository;

import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.RecoveryChoiceBuilder;
import dev.shardwright.cluster.RecoveryState;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Quantities;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.kubernetes.ShortText;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.SnapshotSizes;
import dev.shardwright.snapshot.SuccessorRule;
import dev.shardwright.snapshot.verification.CarriedCounts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the snapshot for spec.restoreFrom: the newest backup of the cluster, unless another snapshot may be better.
 *
 * @param isCopy whether the repository is read-only
 * @param hidden the hidden data streams of the new cluster
 */
record RecoverySnapshotRule(
        RestoreFrom from, boolean isCopy, List<SnapshotInfo> newestFirst, Set<String> hidden, SnapshotSizes sizes) {
    private static final int SHOWN = 3;
    private static final String CHOOSE = "To choose, set spec.restoreFrom.snapshot to the name of a complete one";

    RecoveryChoice choose(String clusterUuid) {
        return decide().request(RecoveryState.request(clusterUuid, from))
                .snapshots(newestFirst.size())
                .build();
    }

    private RecoveryChoiceBuilder decide() {
        if (newestFirst.isEmpty()) {
            return RecoveryChoiceBuilder.builder();
        }
        List<SnapshotInfo> all = newestFirst.stream()
                .filter(snapshot -> !SnapshotContent.isOfIlm(snapshot))
                .toList();
        return from.snapshot() == null ? newest(all) : byName(all);
    }

    private RecoveryChoiceBuilder newest(List<SnapshotInfo> all) {
        if (from.before() != null && Timestamps.parse(from.before()).isEmpty()) {
            return stop("before: " + from.before() + " is not a time. Use for example 2026-11-22T09:30:00Z");
        }
        List<SnapshotInfo> allowed = all.stream().filter(this::isInTime).toList();
        List<SnapshotInfo> complete = complete(allowed);
        ClusterBackupRule rule = new ClusterBackupRule(complete);
        List<SnapshotInfo> backups = from.schedule() == null
                ? rule.backups()
                : complete.stream().filter(this::isOfWantedSchedule).toList();
        if (backups.isEmpty()) {
            return stop("none of the " + newestFirst.size() + " snapshots is a complete one of "
                    + (from.schedule() == null ? "the whole cluster" : "the schedule " + from.schedule())
                    + (from.before() == null ? "" : " that had ended at " + from.before())
                    + ". The newest of each selection are "
                    + candidates(SnapshotContent.newestOfEach(newestFirst.stream())) + ". " + CHOOSE
                    + ", or set or correct spec.restoreFrom.schedule or before");
        }
        List<SnapshotInfo> newer = allowed.subList(0, allowed.indexOf(backups.getFirst()));
        return objection(backups.getFirst(), newer, rule)
                .or(() -> emptySuccessor(backups, complete))
                .map(RecoverySnapshotRule::stop)
                .orElseGet(() -> take(backups, newer, rule));
    }

    private RecoveryChoiceBuilder byName(List<SnapshotInfo> all) {
        List<SnapshotInfo> complete = complete(all);
        int place = complete.stream().map(SnapshotInfo::name).toList().indexOf(from.snapshot());
        if (place < 0) {
            List<SnapshotInfo> nearest = newestFirst.stream()
                    .sorted(Comparator.comparing(snapshot -> !snapshot.name().startsWith(from.snapshot())))
                    .toList();
            return stop("the repository has no complete backup with the name " + ShortText.of(from.snapshot(), 255)
                    + ". It has " + candidates(nearest) + ". " + CHOOSE);
        }
        SnapshotInfo chosen = complete.get(place);
        ClusterBackupRule rule = new ClusterBackupRule(complete);
        List<SnapshotInfo> ofCluster = rule.backups();
        List<SnapshotInfo> backups = complete.stream()
                .skip(place)
                .filter(other -> SnapshotContent.selection(other).equals(SnapshotContent.selection(chosen))
                        || ofCluster.contains(other))
                .toList();
        return take(backups, all.subList(0, all.indexOf(chosen)), rule);
    }

    private static List<SnapshotInfo> complete(List<SnapshotInfo> snapshots) {
        return snapshots.stream().filter(SnapshotContent::isComplete).toList();
    }

    private Optional<String> objection(SnapshotInfo chosen, List<SnapshotInfo> newer, ClusterBackupRule rule) {
        boolean isScheduleNamed = from.schedule() != null;
        PassedOverRule passedOver = new PassedOverRule(chosen, rule, isScheduleNamed, sizes);
        // A copy replaces no cluster, so it may follow a schedule that runs rarely.
        if (!isCopy || !isScheduleNamed) {
            for (SnapshotInfo other :
                    SnapshotContent.newestOfEach(newer.stream().filter(SnapshotContent::hasData))) {
                Optional<String> advantage = passedOver.forNewer(other);
                if (advantage.isPresent()) {
                    return Optional.of(comparison(chosen, other, advantage.get(), rule));
                }
            }
        }
        for (SnapshotInfo other : rule.withOtherIndices(chosen)) {
            Optional<String> advantage = passedOver.forOtherIndices(other);
            if (advantage.isPresent()) {
                return Optional.of(comparison(chosen, other, advantage.get(), rule));
            }
        }
        return Optional.empty();
    }

    /** The lost cluster may have had another schedule, whose runs are not among the backups. */
    private Optional<String> emptySuccessor(List<SnapshotInfo> backups, List<SnapshotInfo> complete) {
        if (from.before() != null) {
            return Optional.empty();
        }
        return Stream.of(backups, from.schedule() == null ? complete : backups)
                .flatMap(others ->
                        SuccessorRule.objection(backups.getFirst(), others, sizes::total, "spec.restoreFrom.before")
                                .stream())
                .findFirst();
    }

    private String comparison(SnapshotInfo chosen, SnapshotInfo other, String advantage, ClusterBackupRule rule) {
        return "no snapshot is plainly the best one. (1) " + beside(chosen, other) + ". (2) " + beside(other, chosen)
                + ". The second " + advantage
                + elsewhere(rule, chosen, SnapshotContent.names(other))
                        .map(". Both lack "::concat)
                        .orElse("")
                + ". " + CHOOSE + ". To always prefer one schedule, name it in spec.restoreFrom.schedule";
    }

    /** The indices that the chosen snapshot lacks, each with the newest snapshot that has it. */
    private static Optional<String> elsewhere(ClusterBackupRule rule, SnapshotInfo chosen, Set<String> except) {
        Set<String> named = new HashSet<>(except);
        List<String> places = new ArrayList<>();
        for (SnapshotInfo other : rule.withOtherIndices(chosen)) {
            Set<String> names = SnapshotContent.onlyIn(other, chosen);
            names.removeAll(named);
            if (named.addAll(names)) {
                places.add(listed(names) + " (in " + ShortText.of(other.name(), 255) + ")");
            }
        }
        return places.isEmpty() ? Optional.empty() : Optional.of(ShortList.of(places, SHOWN));
    }

    private String beside(SnapshotInfo snapshot, SnapshotInfo other) {
        List<String> lacking = new ArrayList<>(SnapshotContent.stateOnlyIn(other, snapshot));
        lacking.addAll(SnapshotContent.onlyIn(other, snapshot));
        // Elasticsearch records no size for an index that lacks a shard.
        return describe(snapshot)
                + (SnapshotContent.isComplete(snapshot) ? " has " : " has at least ")
                + Quantities.text(sizes.total(snapshot))
                + (lacking.isEmpty() ? "" : ", and lacks " + listed(lacking));
    }

    /** @param backups the chosen snapshot, and those before it */
    private RecoveryChoiceBuilder take(List<SnapshotInfo> backups, List<SnapshotInfo> newer, ClusterBackupRule rule) {
        SnapshotInfo chosen = backups.getFirst();
        List<String> notes = new ArrayList<>();
        if (SnapshotMetadata.hasOnlyExclusions(chosen)) {
            notes.add("The snapshot was taken with exclusions in spec.indices");
        }
        elsewhere(rule, chosen, Set.of()).ifPresent(list -> notes.add("Not in this snapshot: " + list));
        if (!newer.isEmpty()) {
            notes.add("The newer snapshot " + describe(newer.getFirst()) + " was not restored");
        }
        return RecoveryChoiceBuilder.builder()
                .snapshot(chosen.name())
                .globalState(chosen.globalState().orElse(false))
                .featureStates(chosen.featureStates())
                .counted(!CarriedCounts.in(chosen).isEmpty())
                .leftOut(chosen.dataStreams().stream()
                        .filter(hidden::contains)
                        .sorted()
                        .toList())
                .alternatives(backups.stream()
                        .skip(1)
                        .limit(SHOWN)
                        .map(SuccessorRule::withEnd)
                        .toList())
                .message(notes.isEmpty() ? null : String.join(". ", notes));
    }

    private static RecoveryChoiceBuilder stop(String message) {
        return RecoveryChoiceBuilder.builder().message(message);
    }

    private static String candidates(List<SnapshotInfo> snapshots) {
        return ShortList.of(
                snapshots.stream().map(RecoverySnapshotRule::describe).toList(), SHOWN);
    }

    private static String describe(SnapshotInfo snapshot) {
        return ShortText.of(SuccessorRule.withEnd(snapshot), 300)
                + (SnapshotContent.isComplete(snapshot) ? "" : " in the state " + snapshot.state());
    }

    private static String listed(Collection<String> names) {
        return ShortText.of(ShortList.of(names, 5), 250);
    }

    private boolean isInTime(SnapshotInfo snapshot) {
        return Timestamps.parse(from.before())
                .filter(snapshot.end().orElse(Instant.MAX).truncatedTo(ChronoUnit.SECONDS)::isAfter)
                .isEmpty();
    }

    private boolean isOfWantedSchedule(SnapshotInfo snapshot) {
        return SnapshotMetadata.schedule(snapshot).equals(Optional.of(from.schedule()));
    }
}
