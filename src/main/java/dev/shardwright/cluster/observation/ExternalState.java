package dev.shardwright.cluster.observation;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Data about a cluster that is not in its own objects. The methods do not block. */
public interface ExternalState {

    /** Why Kubernetes did not create a pod, by the name of its StatefulSet. */
    Map<String, Observation.CreationFailure> creationFailures(List<StatefulSet> statefulSets);

    /**
     * The last event of each reason, by the UID of these pods and volume claims. An object without events is left out.
     */
    Map<String, List<ObjectEvent>> events(List<? extends HasMetadata> objects);

    /** The Secrets in the spec, by name; empty if a Secret does not exist. */
    Map<String, Optional<Secret>> userSecrets(ElasticCluster cluster);

    /** The zone of each Kubernetes node; empty if the spec has no zone key. */
    Map<String, String> zones(ElasticCluster cluster);

    /** The host of the volume of each of these claims, by the UID of the claim. */
    Map<String, VolumeHost> volumeHosts(ElasticCluster cluster, List<PersistentVolumeClaim> claims);

    ElasticsearchFacts elasticsearch(ElasticCluster cluster);

    /** The last reading of what decides about an upgrade; empty if there is none. */
    Optional<UpgradeReading> upgrade(ElasticCluster cluster);

    /** The last check of the files that analyzers name; empty if there is none. */
    Optional<WordListReading> wordLists(ElasticCluster cluster);
}
