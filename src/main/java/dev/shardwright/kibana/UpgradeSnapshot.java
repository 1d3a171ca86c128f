package dev.shardwright.kibana;

import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSpecBuilder;
import dev.shardwright.elasticsearch.ElasticVersion;
import dev.shardwright.kubernetes.Digest;
import dev.shardwright.trust.UpgradeSnapshotRule;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Snapshot of the saved objects before an upgrade. It has no owner, so it stays when the Kibana is deleted.
 *
 * @param taken the Snapshot, if it exists
 * @param repositories those of the cluster, the oldest first. They are read only if the Snapshot does not exist
 */
record UpgradeSnapshot(String name, Optional<Snapshot> taken, List<SnapshotRepository> repositories) {

    /** Another Kibana of the same name has another Snapshot. So has the same upgrade after a rollback. */
    static String name(KibanaView view, ElasticVersion from, ElasticVersion to) {
        Kibana kibana = view.kibana();
        List<String> upgrade = Stream.concat(
                        Stream.of(kibana.getMetadata().getUid(), from.toString()), view.lastRollback().stream())
                .toList();
        return kibana.getMetadata().getName() + "-before-" + to + "-" + Digest.shortOf(upgrade);
    }

    UpgradeSnapshotRule state() {
        return UpgradeSnapshotRule.decide(taken, repositories);
    }

    /** The object that takes it; empty if it exists, or if no repository is ready. */
    Optional<Snapshot> toCreate(Kibana kibana) {
        return state() instanceof UpgradeSnapshotRule.Take(String repository)
                ? Optional.of(in(repository, kibana))
                : Optional.empty();
    }

    private Snapshot in(String repository, Kibana kibana) {
        Snapshot snapshot = new Snapshot();
        snapshot.setMetadata(new ObjectMetaBuilder()
                .withNamespace(kibana.getMetadata().getNamespace())
                .withName(name)
                .build());
        // No index, only what belongs to Kibana.
        snapshot.setSpec(SnapshotSpecBuilder.builder()
                .repositoryRef(new RepositoryRef(repository))
                .indices(List.of("-*"))
                .includeGlobalState(false)
                .featureStates(List.of("kibana"))
                .build());
        return snapshot;
    }
}
