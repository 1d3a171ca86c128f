package dev.shardwright.kibana;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.snapshot.RepositoryRef;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSpecBuilder;
import dev.shardwright.cluster.ClusterResources;
import dev.shardwright.elasticsearch.ElasticVersion;
import dev.shardwright.kibana.plan.Finding;
import dev.shardwright.kibana.plan.UpgradeSnapshotRule;
import dev.shardwright.kubernetes.Digest;
import dev.shardwright.kubernetes.errors.ApiErrors;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Snapshot of the saved objects before an upgrade. It has no owner, so it stays when the Kibana is deleted. Upgrades are
 * rare: the API server is asked, and there is no cache.
 *
 * @param rollback identifies the last change to an earlier version; empty if there was none
 */
record UpgradeSnapshot(KubernetesClient client, Kibana kibana, Optional<String> rollback) {

    /** Creates the Snapshot if it is needed. Returns why the upgrade must wait; empty if it can begin. */
    Optional<Finding> require(ElasticVersion from, ElasticVersion to) {
        if (!kibana.getSpec().snapshotBeforeUpgrade()) {
            return Optional.empty();
        }
        String namespace = kibana.getMetadata().getNamespace();
        String name = name(from, to);
        Optional<Snapshot> taken = Optional.ofNullable(client.resources(Snapshot.class)
                .inNamespace(namespace)
                .withName(name)
                .get());
        List<SnapshotRepository> repositories = taken.isPresent()
                ? List.of()
                : ClusterResources.ranked(
                        client.resources(SnapshotRepository.class).inNamespace(namespace).list().getItems().stream()
                                .filter(r -> kibana.getSpec().sharesClusterWith(r.getSpec()))
                                .toList());
        return switch (UpgradeSnapshotRule.decide(name, taken, repositories)) {
            case UpgradeSnapshotRule.Proceed proceed -> Optional.empty();
            case UpgradeSnapshotRule.Hold(Finding why) -> Optional.of(why);
            case UpgradeSnapshotRule.Take(String repository) -> {
                create(name, repository);
                yield Optional.of(new Finding(
                        KibanaReason.TakingSnapshot,
                        "Snapshot " + name + " saves the saved objects of Kibana before the upgrade"));
            }
        };
    }

    /** Another Kibana of the same name has another Snapshot. So has the same upgrade after a rollback. */
    private String name(ElasticVersion from, ElasticVersion to) {
        List<String> upgrade = Stream.concat(
                        Stream.of(kibana.getMetadata().getUid(), from.toString()), rollback.stream())
                .toList();
        return kibana.getMetadata().getName() + "-before-" + to + "-" + Digest.shortOf(upgrade);
    }

    private void create(String name, String repository) {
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
        try {
            client.resource(snapshot).create();
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isConflict(e)) {
                throw e;
            }
        }
    }
}
