package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.elasticsearch.SnapshotInfo;
import dev.shardwright.snapshot.selection.Expressions;
import dev.shardwright.snapshot.selection.Selection;
import dev.shardwright.snapshot.verification.Counts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The indices and data streams that are restored, and their new names. It has no side effects.
 *
 * @param names the indices and data streams, by their names in the snapshot
 * @param targets the new name of each index, by its name in the snapshot, including the indices of data streams
 * @param streams the new names of the data streams
 */
record RestoreTargets(List<String> names, Map<String, String> targets, List<String> streams) {

    /**
     * Selects the indices and data streams. System indices are restored only with their feature state. Problems are
     * added to the obstacles.
     *
     * @param counts the counts of the snapshot; empty if there are none
     */
    static RestoreTargets of(
            RestoreSpec spec, SnapshotInfo snapshot, Optional<Counts> counts, List<Obstacle> obstacles) {
        Expressions wanted = new Expressions(spec.indices().isEmpty() ? List.of("*", ".*") : spec.indices());
        Predicate<String> isOfFeature = spec.indices().isEmpty() ? belongsToFeature(snapshot, counts) : name -> false;
        List<String> streams = snapshot.dataStreams().stream()
                .filter(s -> wanted.selects(s, s.startsWith(".")) && !isOfFeature.test(s))
                .toList();
        List<String> names = new ArrayList<>(streams);
        snapshot.indices().stream()
                .filter(i -> !snapshot.featureIndices().contains(i) && !isOfFeature.test(i))
                .filter(i -> snapshot.dataStreams().stream().noneMatch(s -> Selection.isBackingIndex(s, i)))
                .filter(i -> wanted.selects(i, i.startsWith(".")))
                .forEach(names::add);
        names.sort(null);
        List<String> missing = wanted.plainNames()
                .filter(n -> !snapshot.indices().contains(n)
                        && !snapshot.dataStreams().contains(n))
                .toList();
        if (!missing.isEmpty()) {
            obstacles.add(new Obstacle(
                    SnapshotReason.IndexMissing,
                    "spec.indices: the snapshot does not contain " + String.join(", ", missing)
                            + ": correct the list"));
        }
        if (names.isEmpty()) {
            obstacles.add(new Obstacle(
                    SnapshotReason.NothingToRestore,
                    "spec.indices matches no index and no data stream in the snapshot"));
        }
        IndexRenaming renamed = new IndexRenaming(Optional.ofNullable(spec.rename()), streams);
        Map<String, String> targets = new TreeMap<>();
        snapshot.indices().stream()
                .filter(i -> names.contains(i) || streams.stream().anyMatch(s -> Selection.isBackingIndex(s, i)))
                .forEach(i -> targets.put(i, renamed.of(i)));
        List<String> newStreams = streams.stream().map(renamed::of).toList();
        checkNames(targets, newStreams, obstacles);
        return new RestoreTargets(List.copyOf(names), targets, newStreams);
    }

    /**
     * With the state of a feature, Elasticsearch also stores the hidden indices and data streams that it uses, for
     * example its logs. They were not requested or counted.
     */
    private static Predicate<String> belongsToFeature(SnapshotInfo snapshot, Optional<Counts> counts) {
        return snapshot.featureStates().isEmpty() || counts.isEmpty()
                ? name -> false
                : name -> name.startsWith(".")
                        && !counts.get().names().contains(name)
                        && !counts.get().indices().containsKey(name);
    }

    private static void checkNames(Map<String, String> targets, List<String> streams, List<Obstacle> obstacles) {
        Map<String, String> sources = new HashMap<>();
        targets.forEach((source, target) -> {
            String otherSource = sources.put(target, source);
            if (otherSource != null) {
                obstacles.add(new Obstacle(
                        SnapshotReason.InvalidRename,
                        "spec.rename gives " + otherSource + " and " + source + " the same name " + target));
            }
        });
        streams.stream()
                .filter(s -> targets.containsValue(s) || streams.indexOf(s) != streams.lastIndexOf(s))
                .findFirst()
                .ifPresent(s -> obstacles.add(
                        new Obstacle(SnapshotReason.InvalidRename, "spec.rename gives the name " + s + " twice")));
        targets.values().stream()
                .filter(t -> !isName(t))
                .findFirst()
                .ifPresent(t -> obstacles.add(new Obstacle(
                        SnapshotReason.InvalidRename,
                        "spec.rename gives the name \"" + t + "\", which is not a valid index name")));
    }

    private static boolean isName(String name) {
        return name.matches("[^-_+\\\\/*?\"<>| ,#][^\\\\/*?\"<>| ,#]{0,254}")
                && name.equals(name.toLowerCase(Locale.ROOT))
                && !name.matches("\\.{1,2}");
    }
}
