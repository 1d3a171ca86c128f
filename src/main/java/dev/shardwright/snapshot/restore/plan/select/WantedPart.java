package dev.shardwright.snapshot.restore.plan.select;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.base.elasticsearch.selection.Expressions;
import dev.shardwright.snapshot.HiddenData;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.ChoiceText;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.datadrop.Amounts;
import dev.shardwright.snapshot.verification.MemberNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares snapshots with the spec of a Restore. */
public record WantedPart(RestoreSpec spec) {
    /** The most snapshots that a hint looks at. Each of them costs a request. */
    private static final int SEARCHED = 100;

    boolean hasAllIndices() {
        return Features.selectsAllIndices(spec);
    }

    /** The names without a wildcard. */
    Stream<String> plainNames() {
        return new Expressions(spec.indices()).plainNames();
    }

    /** Whether it has all that the spec names, if only under the names that ILM has given. A snapshot of only a feature is not a backup of the indices. */
    public boolean isIn(CatalogEntry snapshot) {
        boolean hasState = snapshot.summary().featureStates().containsAll(Features.of(spec))
                && (!spec.includeGlobalState()
                        || snapshot.summary().globalState().orElse(true));
        if (!hasState || Features.excludesAllIndices(spec)) {
            return hasState;
        }
        Set<String> names = knownNames(snapshot);
        return hasAllIndices()
                ? Features.hasOtherIndices(snapshot.info())
                : plainNames().allMatch(names::contains)
                        && selected(snapshot).findAny().isPresent();
    }

    /** What a snapshot lacks for which {@link #isIn} is false, in words. */
    public String lackedBy(CatalogEntry snapshot) {
        Set<String> names = knownNames(snapshot);
        List<String> lacked = plainNames().filter(name -> !names.contains(name)).toList();
        return lacked.isEmpty() ? "what the Restore selects" : ChoiceText.listed(lacked);
    }

    /** One part for each name without a wildcard. */
    public Stream<WantedPart> eachName() {
        return plainNames()
                .distinct()
                .map(name -> new WantedPart(
                        RestoreSpecBuilder.builder(spec).indices(List.of(name)).build()));
    }

    /** The selected names that one snapshot has, and the other lacks. */
    List<String> onlyIn(CatalogEntry one, CatalogEntry other) {
        Set<String> others = knownNames(other);
        return selected(one).filter(name -> !others.contains(name)).sorted().toList();
    }

    /** The end of a refusal: the snapshot that fits and is nearest by name, schedule and time. */
    public String hint(SnapshotCatalog catalog, String refused) {
        if (catalog.newestFirst().stream().anyMatch(one -> one.name().equals(refused) && hasRenamed(one))) {
            return ""; // The refusal has the new name. A snapshot with the old one would lack the last documents.
        }
        WantedSnapshot wanted = WantedSnapshot.forRestore(spec);
        List<CatalogEntry> others = catalog.newestFirst().stream()
                .filter(snapshot -> snapshot.isComplete() && !snapshot.name().equals(refused))
                .toList();
        Instant time = wanted.time()
                .or(() -> Stream.concat(
                                catalog.newestFirst().stream()
                                        .filter(snapshot -> snapshot.name().equals(refused)),
                                others.stream())
                        .findFirst()
                        .map(CatalogEntry::start))
                .orElse(Instant.EPOCH);
        return others.stream()
                .sorted(Comparator.comparing(
                                (CatalogEntry snapshot) -> !snapshot.name().startsWith(refused))
                        .thenComparing(snapshot -> !wanted.isOfSchedule(snapshot.name()))
                        .thenComparing(snapshot ->
                                Duration.between(snapshot.start(), time).abs()))
                .limit(SEARCHED)
                .filter(this::isIn)
                .findFirst()
                .map(nearest -> "The nearest snapshot that fits is " + nearest.describe())
                .orElse(
                        others.size() > SEARCHED || !catalog.unreadable().isEmpty()
                                ? ". None of the " + Math.min(others.size(), SEARCHED)
                                        + " nearest snapshots that can be read fits"
                                : ". No other snapshot in the repository fits");
    }

    /**
     * The selected indices of a snapshot, with those of selected data streams. The many documents of Kibana must not hide
     * a loss, so names with a dot count only if no other is selected.
     */
    public List<String> indices(CatalogEntry snapshot) {
        Set<String> names = selected(snapshot).collect(Collectors.toSet());
        Set<String> streams = Set.copyOf(snapshot.info().dataStreams());
        boolean hasOnlyDots = !hasAllIndices()
                && spec.indices().stream().allMatch(pattern -> pattern.startsWith(".") || pattern.startsWith("-"));
        return (hasOnlyDots ? snapshot.info().indices() : Amounts.indicesOfApplications(snapshot.info()))
                .stream()
                        .filter(index -> names.contains(index)
                                || MemberNames.stream(index, streams)
                                        .filter(names::contains)
                                        .isPresent())
                        .toList();
    }

    private Stream<String> selected(CatalogEntry snapshot) {
        HiddenData hidden = HiddenData.in(snapshot.summary().metadata());
        Expressions wanted = new Expressions(spec.indices());
        Map<String, List<String>> successors = snapshot.successors();
        return names(snapshot).filter(name -> {
            boolean isHidden = hidden.has(name) && !spec.indices().contains(".*");
            return wanted.selects(name, isHidden || name.startsWith("."))
                    || wanted.selectsEarlier(successors.getOrDefault(name, List.of()), List.of(name), isHidden);
        });
    }

    private boolean hasRenamed(CatalogEntry snapshot) {
        return snapshot.isComplete()
                && isIn(snapshot)
                && !names(snapshot)
                        .collect(Collectors.toSet())
                        .containsAll(plainNames().toList());
    }

    private static Set<String> knownNames(CatalogEntry snapshot) {
        return Stream.concat(
                        names(snapshot), snapshot.successors().values().stream().flatMap(List::stream))
                .collect(Collectors.toSet());
    }

    private static Stream<String> names(CatalogEntry snapshot) {
        return Stream.concat(snapshot.info().indices().stream(), snapshot.info().dataStreams().stream());
    }
}
