package dev.shardwright.cluster.plan.spec;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotSpec;
import dev.shardwright.api.snapshot.SnapshotSpecBuilder;
import dev.shardwright.base.integrity.UpgradeSnapshotScope;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * What the snapshot before an upgrade saves if no repository may get the whole cluster: the same as a schedule, in the
 * repository of that schedule. So no bucket gets other data than it gets anyway.
 */
record ScheduledSelection(String schedule, SnapshotSpec template) {
    private static final Comparator<ScheduledSelection> WIDEST_FIRST = Comparator.comparing(
                    (ScheduledSelection one) -> !one.beginsWithAllIndices())
            .thenComparing(one -> !one.template.includeGlobalState())
            .thenComparing(one -> !one.template.featureStates().isEmpty())
            .thenComparing(ScheduledSelection::schedule);

    /**
     * The active schedule that saves the most, and those that select the same. One that saves something else is no
     * substitute: an export of one index must not allow an upgrade while the backups fail.
     *
     * @param writable the writable repositories of the cluster
     */
    static List<ScheduledSelection> widest(List<SnapshotSchedule> schedules, List<SnapshotRepository> writable) {
        List<ScheduledSelection> all = schedules.stream()
                .filter(UpgradeSnapshotScope::isActive)
                .map(schedule -> new ScheduledSelection(
                        schedule.getMetadata().getName(),
                        schedule.getSpec().template().spec()))
                .filter(one -> writable.stream().anyMatch(one::writesTo))
                .sorted(WIDEST_FIRST)
                .toList();
        return all.stream()
                .filter(one -> all.getFirst().selectsLike(one.template))
                .toList();
    }

    boolean writesTo(SnapshotRepository repository) {
        return repository().equals(repository.getMetadata().getName());
    }

    String repository() {
        return template.repositoryRef().name();
    }

    /** A way back needs all shards, and must outlive the namespace. */
    SnapshotSpec spec() {
        return SnapshotSpecBuilder.builder(template)
                .partial(false)
                .deletionPolicy(null)
                .build();
    }

    boolean isSavedBy(SnapshotSpec other) {
        return selectsLike(other) && template.repositoryRef().equals(other.repositoryRef());
    }

    private boolean selectsLike(SnapshotSpec other) {
        return template.indices().equals(other.indices())
                && template.includeGlobalState().equals(other.includeGlobalState())
                && Set.copyOf(template.featureStates()).equals(Set.copyOf(other.featureStates()));
    }

    private boolean beginsWithAllIndices() {
        List<String> indices = template.indices();
        return indices.isEmpty() || indices.lastIndexOf("*") > indices.lastIndexOf("-*");
    }
}
