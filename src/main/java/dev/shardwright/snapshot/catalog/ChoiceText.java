package dev.shardwright.snapshot.catalog;

import dev.shardwright.elasticsearch.snapshot.ListedSnapshot;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Quantities;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.kubernetes.ShortText;
import dev.shardwright.kubernetes.Timestamps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Puts the findings of the {@link SnapshotChoiceRule} into words. */
record ChoiceText(SnapshotCatalog catalog, WantedSnapshot wanted, ClusterBackupRule backups) {
    static final int SHOWN = 3;

    SnapshotChoice notATime() {
        return new SnapshotChoice.NoneFits(
                wanted.invalidTime().orElseThrow() + " is not a time. Use for example 2026-11-22T09:30:00Z");
    }

    SnapshotChoice noCandidate() {
        return new SnapshotChoice.NoneFits("none of the " + catalog.size() + " snapshots is a complete one of "
                + wanted.schedule().map("the schedule "::concat).orElse("the whole cluster")
                + wanted.since().map(" since "::concat).orElse("")
                + wanted.before().map(" that had ended at "::concat).orElse("")
                + offer("The newest of each selection are ", CatalogEntry.newestOfEach(catalog.newestFirst().stream()))
                + (catalog.newestFirst().isEmpty()
                        ? ""
                        : ", or set or correct spec.restoreFrom.schedule, since or before"));
    }

    SnapshotChoice unknownName(String name) {
        return new SnapshotChoice.NoneFits(
                "the repository has no usable backup with the name " + ShortText.of(name, 255)
                        + offer(
                                "It has ",
                                catalog.newestFirst().stream()
                                        .sorted(Comparator.comparing(
                                                snapshot -> !snapshot.name().startsWith(name)))
                                        .toList()));
    }

    private String offer(String beginning, List<CatalogEntry> snapshots) {
        return skipped().map(". "::concat).orElse("")
                + (snapshots.isEmpty()
                        ? ". Check the files in the storage, and the permission to read them"
                        : ". " + beginning
                                + ShortList.of(
                                        snapshots.stream()
                                                .map(CatalogEntry::describe)
                                                .toList(),
                                        SHOWN) + ". " + choose());
    }

    SnapshotChoice unreadable(CatalogEntry chosen, List<ListedSnapshot> newer) {
        return new SnapshotChoice.Unclear(
                "the best snapshot that can be read is " + chosen.describe()
                        + ". These cannot be read, and may be newer: "
                        + listed(newer.reversed().stream()
                                .map(ListedSnapshot::name)
                                .toList())
                        + ". Put their files back, or choose another one. " + choose(),
                List.of(chosen));
    }

    SnapshotChoice passedOver(CatalogEntry chosen, CatalogEntry other, String advantage) {
        return new SnapshotChoice.Unclear(
                comparison(chosen, other, advantage)
                        + ". To always prefer one schedule, name it in spec.restoreFrom.schedule",
                List.of(chosen, other));
    }

    SnapshotChoice shrunk(CatalogEntry chosen, CatalogEntry larger) {
        return new SnapshotChoice.Unclear(
                comparison(chosen, larger, "is older, but has more than twice as much data"), List.of(chosen, larger));
    }

    SnapshotChoice emptySuccessor(CatalogEntry chosen, CatalogEntry lost) {
        return new SnapshotChoice.Unclear(
                "the newest snapshot, " + chosen.describe()
                        + ", may be of a cluster that started empty: it has less than half the size of "
                        + lost.describe() + ", the last one of an earlier cluster. To choose, set "
                        + (wanted.part().isEmpty() ? "spec.restoreFrom" : "spec.latest")
                        + ".before to one of these times" + ignoring(chosen, lost),
                List.of(chosen, lost));
    }

    private String comparison(CatalogEntry chosen, CatalogEntry other, String advantage) {
        return "no snapshot is plainly the best one. (1) " + beside(chosen, other) + ". (2) " + beside(other, chosen)
                + ". The second " + advantage
                + elsewhere(chosen, backups.withOtherIndices(chosen), other.names())
                        .map(". Both lack "::concat)
                        .orElse("")
                + ". " + choose() + ignoring(chosen, other);
    }

    private String ignoring(CatalogEntry chosen, CatalogEntry other) {
        return wanted.part().isEmpty() && other.start().isBefore(chosen.start())
                ? ". If the older data is no longer wanted, set spec.restoreFrom.since to "
                        + Timestamps.text(chosen.start())
                : "";
    }

    private String choose() {
        return "To choose, set " + (wanted.part().isEmpty() ? "spec.restoreFrom" : "spec")
                + ".snapshot to the name of a snapshot";
    }

    private static String beside(CatalogEntry snapshot, CatalogEntry other) {
        List<String> lacking = new ArrayList<>(other.stateNotIn(snapshot));
        lacking.addAll(other.namesNotIn(snapshot));
        OptionalLong documents =
                snapshot.isComplete() ? ShrinkRule.Amount.of(snapshot).documents() : OptionalLong.empty();
        // Elasticsearch records no size for an index that lacks a shard.
        return snapshot.describe()
                + (snapshot.isComplete() ? " has " : " has at least ")
                + Quantities.text(snapshot.bytes())
                + (documents.isPresent() ? " and " + documents.getAsLong() + " documents of applications" : "")
                + (lacking.isEmpty() ? "" : ", and lacks " + listed(lacking));
    }

    List<String> forRecovery(CatalogEntry chosen, Optional<CatalogEntry> newer, Optional<CatalogEntry> previous) {
        List<String> notes = new ArrayList<>();
        if (!chosen.isComplete()) {
            notes.add("The snapshot lacks shards of "
                    + listed(chosen.info().failures().stream()
                            .map(SnapshotInfo.FailedShard::index)
                            .distinct()
                            .toList()));
        }
        if (chosen.hasOnlyExclusions()) {
            notes.add("The snapshot was taken with exclusions in spec.indices");
        }
        List<CatalogEntry> others = Stream.concat(backups.withOtherIndices(chosen).stream(), previous.stream())
                .sorted(Comparator.comparing(CatalogEntry::start).reversed())
                .toList();
        elsewhere(chosen, others, Set.of()).ifPresent(list -> notes.add("Not in this snapshot: " + list));
        newer.ifPresent(other -> notes.add("The newer snapshot " + other.describe() + " was not restored"
                + (other.hasData() && !chosen.stateNotIn(other).isEmpty()
                        ? ": it lacks " + listed(chosen.stateNotIn(other))
                        : "")));
        skipped().ifPresent(notes::add);
        return notes;
    }

    List<String> forRestore(
            CatalogEntry chosen,
            Optional<CatalogEntry> newer,
            List<CatalogEntry> earlier,
            Optional<CatalogEntry> predecessor) {
        WantedSnapshot.Part part = wanted.part().orElseThrow();
        List<String> notes = new ArrayList<>();
        newer.map(other -> "The newer snapshot " + other.describe() + " was not chosen, because it lacks "
                        + listed(part.onlyIn(chosen, other)))
                .or(() -> earlier.stream()
                        .filter(other -> !part.onlyIn(other, chosen).isEmpty())
                        .findFirst()
                        .map(other -> "The earlier snapshot " + other.describe() + " also has "
                                + listed(part.onlyIn(other, chosen))))
                .ifPresent(notes::add);
        predecessor.ifPresent(last -> notes.add("The last snapshot of the cluster before is " + last.describe()));
        skipped().ifPresent(notes::add);
        return notes;
    }

    private Optional<String> skipped() {
        return Optional.of(
                        catalog.unreadable().stream().map(ListedSnapshot::name).toList())
                .filter(names -> !names.isEmpty())
                .map(names -> "Skipped, because they cannot be read: " + listed(names));
    }

    /** The indices that the chosen snapshot lacks, each with the newest snapshot that has it. */
    private static Optional<String> elsewhere(CatalogEntry chosen, List<CatalogEntry> others, Set<String> except) {
        Set<String> named = new HashSet<>(except);
        List<String> places = new ArrayList<>();
        for (CatalogEntry other : others) {
            Set<String> names = other.namesNotIn(chosen);
            names.removeAll(named);
            if (named.addAll(names)) {
                places.add(listed(names) + " (in " + ShortText.of(other.name(), 255) + ")");
            }
        }
        return places.isEmpty() ? Optional.empty() : Optional.of(ShortList.of(places, SHOWN));
    }

    private static String listed(Collection<String> names) {
        return ShortText.of(ShortList.of(names, 5), 250);
    }
}
