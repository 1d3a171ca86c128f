package dev.shardwright.cluster.observation.watches;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ExternalState;
import dev.shardwright.cluster.observation.ObjectEvent;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.UpgradeWatch;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.cluster.observation.VolumeHost;
import dev.shardwright.cluster.observation.WordListReading;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The data from watches and polls. */
public record WatchedExternalState(
        CreationFailures failures,
        ObjectEvents objectEvents,
        UserSecrets secrets,
        KubernetesNodes nodes,
        VolumeHostWatch volumeHosts,
        ElasticsearchMonitor monitor,
        UpgradeWatch upgrades,
        Function<ResourceID, Optional<WordListReading>> wordListReadings)
        implements ExternalState {

    @Override
    public Map<String, Observation.CreationFailure> creationFailures(List<StatefulSet> statefulSets) {
        return failures.of(statefulSets);
    }

    @Override
    public Map<String, List<ObjectEvent>> events(List<? extends HasMetadata> objects) {
        return objectEvents.of(objects);
    }

    @Override
    public Map<String, Optional<Secret>> userSecrets(ElasticCluster cluster) {
        return secrets.of(cluster);
    }

    @Override
    public Map<String, String> zones(ElasticCluster cluster) {
        return nodes.zones(cluster);
    }

    @Override
    public Map<String, VolumeHost> volumeHosts(ElasticCluster cluster, List<PersistentVolumeClaim> claims) {
        return volumeHosts.of(cluster, claims);
    }

    @Override
    public ElasticsearchFacts elasticsearch(ElasticCluster cluster) {
        return monitor.facts(ResourceID.fromResource(cluster));
    }

    @Override
    public Optional<UpgradeReading> upgrade(ElasticCluster cluster) {
        return upgrades.reading(ResourceID.fromResource(cluster));
    }

    @Override
    public Optional<WordListReading> wordLists(ElasticCluster cluster) {
        return wordListReadings.apply(ResourceID.fromResource(cluster));
    }
}
