package dev.shardwright.cluster.observation;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.cluster.resources.revision.Revision;
import dev.shardwright.cluster.resources.revision.SecureSettingsChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a cluster at one time. All data comes from caches, and each reconcile reads it only once.
 *
 * @param statefulSets the StatefulSets that this resource owns
 * @param pods the pods of these StatefulSets, and pods whose StatefulSet was deleted without them
 * @param trialPods the trial pods of this resource, and those of an earlier one with its name
 * @param claims the volume claims with the name of this cluster, whoever created them
 * @param terminatingClaims volume claims that are being deleted, or that will be deleted with an earlier resource of this name
 * @param configMaps the ConfigMaps that this resource owns
 * @param revisions the ControllerRevisions of its pools
 * @param userSecrets the Secrets in the spec, by name; empty if a Secret does not exist
 * @param zones the zone of each Kubernetes node; empty if the spec has no zone key
 * @param volumeHosts by the UID of a claim, the host of its volume; only for pods without a host, in pools with
 *     storage.replaceLostVolumeAfter
 * @param elasticsearch the last facts from Elasticsearch
 * @param secureSettings the generation of the secure settings that pods must have; empty if there never were any
 * @param secureSettingsChange the last change of secure settings, if running nodes must reload it
 * @param creationFailures by StatefulSet: why Kubernetes did not create one of its pods
 * @param upgrade what decides about an upgrade; empty if it was not needed or not read yet
 * @param wordLists the last check of the files of analyzers; empty if it was not needed or not made yet
 * @param events by UID of a pod or a volume claim: its last event of each reason
 * @param mayHaveClients whether the Service of the cluster is open, and a pod is ready
 * @param writesBackups whether the cluster has a SnapshotRepository for its own backups
 */
public record Observation(
        List<StatefulSet> statefulSets,
        List<Pod> pods,
        List<Pod> trialPods,
        List<PersistentVolumeClaim> claims,
        List<PersistentVolumeClaim> terminatingClaims,
        List<ConfigMap> configMaps,
        List<ControllerRevision> revisions,
        Map<String, Optional<Secret>> userSecrets,
        Map<String, String> zones,
        Map<String, VolumeHost> volumeHosts,
        ElasticsearchFacts elasticsearch,
        OptionalInt secureSettings,
        Optional<SecureSettingsChange> secureSettingsChange,
        Map<String, CreationFailure> creationFailures,
        Optional<UpgradeReading> upgrade,
        Optional<WordListReading> wordLists,
        Map<String, List<ObjectEvent>> events,
        boolean mayHaveClients,
        boolean writesBackups) {

    /** An observation without trial pods, without events and without hosts of volumes. */
    public Observation(
            List<StatefulSet> statefulSets,
            List<Pod> pods,
            List<PersistentVolumeClaim> claims,
            List<PersistentVolumeClaim> terminatingClaims,
            List<ConfigMap> configMaps,
            List<ControllerRevision> revisions,
            Map<String, Optional<Secret>> userSecrets,
            Map<String, String> zones,
            ElasticsearchFacts elasticsearch,
            OptionalInt secureSettings,
            Optional<SecureSettingsChange> secureSettingsChange,
            Map<String, CreationFailure> creationFailures,
            Optional<UpgradeReading> upgrade) {
        this(
                statefulSets,
                pods,
                List.of(),
                claims,
                terminatingClaims,
                configMaps,
                revisions,
                userSecrets,
                zones,
                Map.of(),
                elasticsearch,
                secureSettings,
                secureSettingsChange,
                creationFailures,
                upgrade,
                Optional.empty(),
                Map.of(),
                false,
                false);
    }

    /**
     * A failure to create a pod.
     *
     * @param since when the failure was first seen
     * @param message the message of Kubernetes
     */
    public record CreationFailure(Instant since, String message) {}

    public Observation with(OptionalInt generation, Optional<SecureSettingsChange> change) {
        return with(elasticsearch, generation, change, writesBackups);
    }

    /** A copy of this observation with other facts from Elasticsearch. */
    public Observation with(ElasticsearchFacts facts) {
        return with(facts, secureSettings, secureSettingsChange, writesBackups);
    }

    public Observation withBackups(boolean writes) {
        return with(elasticsearch, secureSettings, secureSettingsChange, writes);
    }

    private Observation with(
            ElasticsearchFacts facts, OptionalInt generation, Optional<SecureSettingsChange> change, boolean writes) {
        return new Observation(
                statefulSets,
                pods,
                trialPods,
                claims,
                terminatingClaims,
                configMaps,
                revisions,
                userSecrets,
                zones,
                volumeHosts,
                facts,
                generation,
                change,
                creationFailures,
                upgrade,
                wordLists,
                events,
                mayHaveClients,
                writes);
    }

    /** The last event of each reason about a pod or a volume claim. */
    public List<ObjectEvent> eventsOf(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getUid())
                .map(events::get)
                .orElse(List.of());
    }

    /** The pool of a StatefulSet, from its selector: users can change the labels, but not the selector. */
    public static String poolOf(StatefulSet set) {
        return set.getSpec().getSelector().getMatchLabels().getOrDefault(Labels.POOL, "");
    }

    /** The revision from which a pod or a StatefulSet was created; an empty string if it is unknown. */
    public static String revisionOf(HasMetadata object) {
        return Labels.annotation(object, Labels.REVISION).orElse("");
    }

    /**
     * The recorded pod template of a revision; empty if it must be created. Without a record, the template of the
     * StatefulSet with this revision is used, so that its pods do not change.
     */
    public Optional<PodTemplateSpec> frozenTemplate(ElasticCluster cluster, String pool, String revision) {
        String record = Revision.nameOf(cluster, pool, revision);
        return revisions.stream()
                .filter(r -> record.equals(r.getMetadata().getName()))
                .findFirst()
                .flatMap(Revision::template)
                .or(() -> statefulSet(pool)
                        .map(set -> set.getSpec().getTemplate())
                        .filter(t -> t.getMetadata().getAnnotations() != null
                                && revision.equals(
                                        t.getMetadata().getAnnotations().get(Labels.REVISION))));
    }

    /** The version in the metadata of a pod or pod template; an empty string if it is unknown. */
    public static String versionOf(ObjectMeta metadata) {
        return metadata == null || metadata.getAnnotations() == null
                ? ""
                : metadata.getAnnotations().getOrDefault(Labels.VERSION, "");
    }

    /** The versions that pods run or will run; an empty string stands for an unknown one. */
    public Set<String> versions() {
        return Stream.concat(
                        pods.stream().map(Pod::getMetadata),
                        statefulSets.stream().map(s -> s.getSpec().getTemplate().getMetadata()))
                .map(Observation::versionOf)
                .collect(Collectors.toSet());
    }

    /** Whether Kubernetes has processed the current spec of a StatefulSet. Only then its status is about this spec. */
    public static boolean isObserved(StatefulSet set) {
        return set.getStatus() != null
                && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration());
    }

    public Optional<StatefulSet> statefulSet(String pool) {
        return statefulSets.stream().filter(s -> poolOf(s).equals(pool)).findFirst();
    }

    public Optional<Pod> pod(String node) {
        return pods.stream().filter(p -> node.equals(p.getMetadata().getName())).findFirst();
    }

    public Optional<PersistentVolumeClaim> claim(String node) {
        return claim(node, claims.stream());
    }

    /** The volume claim of a node if it was deleted. Kubernetes keeps it, and the volume, until the pod stops. */
    public Optional<PersistentVolumeClaim> deletedClaim(String node) {
        return claim(node, terminatingClaims.stream().filter(VolumeClaims::isDeleted));
    }

    private static Optional<PersistentVolumeClaim> claim(String node, Stream<PersistentVolumeClaim> claims) {
        String name = Names.claim(node);
        return claims.filter(c -> name.equals(c.getMetadata().getName())).findFirst();
    }

    public Optional<ConfigMap> configMap(String name) {
        return configMaps.stream()
                .filter(c -> name.equals(c.getMetadata().getName()))
                .findFirst();
    }
}
