package dev.shardwright.snapshot.repository;

import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares what snapshots contain. */
final class SnapshotContent {
    /** A snapshot lists a feature only while it has an index, and the indices of these come and go. */
    private static final Set<String> TEMPORARY_FEATURES =
            Set.of("geoip", "async_search", "tasks", "searchable_snapshots");

    private static final Pattern NAME_FROM_ILM = Pattern.compile("[0-9]{4}[.][0-9]{2}[.][0-9]{2}-.+");

    private SnapshotContent() {}

    /** ILM takes a snapshot of one old index in order to mount it. That is no backup, and has no new data. */
    static boolean isOfIlm(SnapshotInfo snapshot) {
        return snapshot.metadata().isEmpty()
                && !snapshot.globalState().orElse(true)
                && snapshot.indices().size() == 1
                && NAME_FROM_ILM.matcher(snapshot.name()).matches();
    }

    /** A partial snapshot has the data of all its other shards. */
    static boolean hasData(SnapshotInfo snapshot) {
        return isComplete(snapshot) || snapshot.state() == SnapshotInfo.State.PARTIAL;
    }

    static boolean isComplete(SnapshotInfo snapshot) {
        return snapshot.state() == SnapshotInfo.State.SUCCESS;
    }

    /** Data streams and indices. Backing indices are left out, because each rollover changes them. */
    static Set<String> names(SnapshotInfo snapshot) {
        Set<String> streams = Set.copyOf(snapshot.dataStreams());
        Set<String> names = new TreeSet<>(streams);
        snapshot.indices().stream()
                .filter(index -> MemberNames.stream(index, streams).isEmpty())
                .forEach(names::add);
        snapshot.featureIndices().forEach(names::remove);
        return names;
    }

    /** The names that one snapshot has, and the other lacks. */
    static Set<String> onlyIn(SnapshotInfo one, SnapshotInfo other) {
        Set<String> names = names(one);
        names.removeAll(names(other));
        return names;
    }

    /** The global state and the features that one snapshot has, and the other lacks, in words. */
    static List<String> stateOnlyIn(SnapshotInfo one, SnapshotInfo other) {
        List<String> lacking = new ArrayList<>();
        if (one.globalState().orElse(false) && !other.globalState().orElse(false)) {
            lacking.add("the global state");
        }
        one.featureStates().stream()
                .filter(feature -> !TEMPORARY_FEATURES.contains(feature)
                        && !other.featureStates().contains(feature))
                .forEach(feature -> lacking.add("the feature " + feature));
        return lacking;
    }

    /** The schedule or the SLM policy that has taken it. */
    static Optional<String> series(SnapshotInfo snapshot) {
        return SnapshotMetadata.schedule(snapshot)
                .or(() -> Optional.ofNullable(snapshot.metadata().get("policy")));
    }

    /** Is equal for snapshots with the same patterns. If they are not recorded, it is equal within a series. */
    static String selection(SnapshotInfo snapshot) {
        return snapshot.metadata()
                .getOrDefault(
                        SnapshotMetadata.SELECTION, "of " + series(snapshot).orElse(snapshot.name()));
    }

    /** The newest snapshot for each combination of series, selection and state. */
    static List<SnapshotInfo> newestOfEach(Stream<SnapshotInfo> newestFirst) {
        Map<List<?>, SnapshotInfo> newest = new LinkedHashMap<>();
        newestFirst.forEachOrdered(snapshot ->
                newest.putIfAbsent(List.of(series(snapshot), selection(snapshot), snapshot.state()), snapshot));
        return List.copyOf(newest.values());
    }
}
