package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.backup.SnapshotsInNamespace;
import dev.shardwright.snapshot.repository.SimulatedRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A cluster with two repositories that has taken a snapshot. Stories do not change it.
 *
 * @param repositories the first one is that of spec.restoreFrom
 */
record OriginalCluster(FakeElasticsearch data, List<SnapshotRepository> repositories, Optional<String> home) {
    static OriginalCluster withSnapshot() {
        return withSnapshot(namespace -> {});
    }

    /** @param later what happens after the first snapshot */
    static OriginalCluster withSnapshot(Consumer<BackupNamespace> later) {
        BackupNamespace namespace = new BackupNamespace(1);
        SharedFilesCluster data = namespace.cluster;
        data.snapshotDuration = Duration.ofSeconds(1);
        for (String name : List.of("orders", "customers")) {
            data.write(data.add(new FakeIndex(name, "lost-" + name, 1, Map.of())));
        }
        for (String feature : List.of("security", "kibana")) {
            FakeIndex index = data.add(new FakeIndex("." + feature + "-7", "lost-" + feature, 1, Map.of()));
            index.system = true;
            index.feature = feature;
        }
        SimulatedRepository archive = new SimulatedRepository(
                namespace.kubernetes,
                data,
                namespace.parse(SnapshotRepository.class, "archive", "clusterRef: {name: es}, s3: {bucket: archive}"));
        Stream.of(archive, namespace.repository)
                .forEach(repository -> repository.resource.getMetadata().setNamespace("production"));
        archive.reconcile();
        namespace.repository.reconcile();
        take(namespace, "last");
        later.accept(namespace);
        List<SnapshotRepository> repositories = List.of(namespace.repository(), archive.resource);
        return new OriginalCluster(data, repositories, namespace.kubernetes.home);
    }

    static void take(BackupNamespace namespace, String name) {
        Snapshot snapshot = namespace.add(Snapshot.class, name, "repositoryRef: {name: backups}");
        snapshot.getMetadata().setNamespace("production");
        SnapshotsInNamespace turns = new SnapshotsInNamespace(namespace);
        for (int second = 0; second < 10 && !snapshot.hasFinished(); second++) {
            turns.run(snapshot);
            namespace.cluster.clock.advance(Duration.ofSeconds(1));
        }
        assertThat(Conditions.isTrue(snapshot, "Succeeded")).isTrue();
    }
}
