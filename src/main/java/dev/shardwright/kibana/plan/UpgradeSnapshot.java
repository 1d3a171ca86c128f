package dev.shardwright.kibana.plan;

import dev.shardwright.api.Legacy;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.integrity.UpgradeSnapshotRule;
import dev.shardwright.base.integrity.UpgradeSnapshotScope;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The Snapshot of the saved objects before an upgrade. It has no owner, so it stays when the Kibana is deleted.
 *
 * @param name the first name that no other Snapshot has taken
 */
public record UpgradeSnapshot(String name, UpgradeSnapshotRule state) {

    /** Another Kibana of the same name has another Snapshot. So has the same upgrade after a rollback. */
    public static String name(KibanaView view, ElasticVersion from, ElasticVersion to) {
        Kibana kibana = view.kibana();
        List<String> upgrade = Stream.concat(
                        Stream.of(kibana.getMetadata().getUid(), from.toString()), view.lastRollback().stream())
                .toList();
        return kibana.getMetadata().getName() + "-before-" + to + "-" + Digest.shortOf(upgrade);
    }

    /**
     * @param first the result of {@link #name(KibanaView, ElasticVersion, ElasticVersion)}
     * @param existing gives the Snapshot with a name
     * @param repositories those of the cluster
     * @param allowed those of them that may get the saved objects, the preferred one first
     */
    public static UpgradeSnapshot find(
            String first,
            Function<String, Optional<Snapshot>> existing,
            List<SnapshotRepository> repositories,
            List<SnapshotRepository> allowed) {
        List<String> taken = new ArrayList<>();
        while (taken.size() < UpgradeSnapshotScope.MOST_TAKEN_NAMES) {
            String name = taken.isEmpty() ? first : first + "-" + (taken.size() + 1);
            Optional<Snapshot> found = existing.apply(name);
            if (found.isEmpty()) {
                return new UpgradeSnapshot(name, UpgradeSnapshotRule.place(repositories, allowed));
            }
            if (isAttempt(found.get(), repositories, allowed)) {
                return new UpgradeSnapshot(name, UpgradeSnapshotRule.decide(found, repositories));
            }
            taken.add(name);
        }
        return new UpgradeSnapshot(
                first,
                new UpgradeSnapshotRule.Unusable("other Snapshots have the name of its Snapshot, or something changes"
                        + " it when it is created: " + ShortList.of(taken, 3)));
    }

    /** Earlier releases used any repository. What they have begun to write there is a way back. */
    @Legacy(upTo = "629cba45", partly = true)
    private static boolean isAttempt(
            Snapshot snapshot, List<SnapshotRepository> repositories, List<SnapshotRepository> allowed) {
        boolean isWriting = !snapshot.hasFinished()
                && snapshot.getStatus() != null
                && snapshot.getStatus().uuid() != null;
        boolean hasWritten = isWriting || Conditions.isTrue(snapshot, "Succeeded");
        return UpgradeSnapshotScope.isNewAndLasting(snapshot)
                && UpgradeSnapshotScope.KIBANA.isSavedBy(snapshot, hasWritten ? repositories : allowed);
    }

    /** The object that takes it; empty if it exists, or if no repository is ready. */
    Optional<Snapshot> toCreate(Kibana kibana) {
        return state instanceof UpgradeSnapshotRule.Take(String repository)
                ? Optional.of(in(repository, kibana))
                : Optional.empty();
    }

    private Snapshot in(String repository, Kibana kibana) {
        Snapshot snapshot = new Snapshot();
        snapshot.setMetadata(
                Ownership.unowned(kibana, kibana.getSpec().metadata(), name).build());
        snapshot.setSpec(UpgradeSnapshotScope.KIBANA.spec(repository));
        return snapshot;
    }
}
