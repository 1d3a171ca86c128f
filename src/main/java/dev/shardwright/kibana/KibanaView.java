package dev.shardwright.kibana;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.SecretRef;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.elasticsearch.ElasticVersion;
import dev.shardwright.kibana.plan.DeployedVersion;
import dev.shardwright.kibana.plan.Finding;
import dev.shardwright.kibana.plan.Rollout;
import dev.shardwright.kibana.resources.KibanaObjects;
import dev.shardwright.kibana.resources.Rendering;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Ownership;
import dev.shardwright.kubernetes.apply.DesiredObject;
import dev.shardwright.kubernetes.errors.ApplyFailure;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A Kibana and its objects at the start of a reconcile.
 *
 * @param secrets the Secrets in the spec, and the one with the encryption keys, which has no owner
 * @param deployed the stored configuration of the pods
 * @param rollout its pods
 */
record KibanaView(
        KibanaContext tools,
        Kibana kibana,
        Map<String, Optional<Secret>> secrets,
        Optional<Rendering> deployed,
        Rollout rollout) {

    static KibanaView of(KibanaContext tools, Kibana kibana, Instant now) {
        String config = KibanaNames.config(kibana.getMetadata().getName());
        return new KibanaView(
                tools,
                kibana,
                tools.secrets().of(ResourceID.fromResource(kibana), named(kibana)),
                own(tools, kibana, Secret.class, config).flatMap(Rendering::read),
                Rollout.of(tools.objects().list(Pod.class, kibana), now));
    }

    private static Set<String> named(Kibana kibana) {
        KibanaSpec spec = kibana.getSpec();
        Set<String> names = new TreeSet<>();
        names.add(keysSecret(kibana));
        spec.secureSettings().stream().map(SecretRef::secretName).forEach(names::add);
        Optional.ofNullable(spec.http().tls().secretName()).ifPresent(names::add);
        names.addAll(ClusterResolver.secrets(spec));
        return names;
    }

    static String keysSecret(Kibana kibana) {
        String named = kibana.getSpec().encryptionKeysSecretName();
        return named != null
                ? named
                : KibanaNames.encryptionKeys(kibana.getMetadata().getName());
    }

    KibanaSpec spec() {
        return kibana.getSpec();
    }

    String name() {
        return kibana.getMetadata().getName();
    }

    String keysSecret() {
        return keysSecret(kibana);
    }

    /** Whether keys may have to be created. */
    boolean mayNeedKeys() {
        return deployed.isEmpty() && secrets.get(keysSecret()).isEmpty();
    }

    /**
     * The stored configuration, if the Deployment was created from it. After a change by another client it is created again:
     * otherwise users who may write Secrets, but not pods, could start any pod.
     */
    Optional<Rendering> unchanged() {
        return deployed.filter(d -> deployment()
                .map(found -> found.getMetadata().getAnnotations())
                .filter(annotations -> d.digest().equals(annotations.get(Labels.CONFIGURATION)))
                .isPresent());
    }

    /** The version that the pods have; empty before the first start. */
    Optional<ElasticVersion> running() {
        return deployment()
                .flatMap(found -> Rendering.version(found.getSpec().getTemplate()))
                .or(() -> deployed.flatMap(Rendering::version));
    }

    DeployedVersion deployedVersion() {
        return DeployedVersion.of(running(), rollout, spec().replicas());
    }

    /** Identifies the last change to an earlier version; empty if there was none. */
    Optional<String> lastRollback() {
        return deployment().flatMap(found -> Labels.annotation(found, KibanaObjects.ROLLBACK));
    }

    /** The same after a change to this version. */
    Optional<String> lastRollback(Optional<ElasticVersion> next) {
        boolean isEarlier = next.flatMap(version -> running().filter(now -> version.compareTo(now) < 0))
                .isPresent();
        return isEarlier
                ? deployment().map(found -> String.valueOf(found.getMetadata().getGeneration()))
                : lastRollback();
    }

    /** Why Kubernetes does not create pods, for example because of a quota. */
    Optional<String> refusal() {
        return deployment().map(Deployment::getStatus).stream()
                .flatMap(status -> status.getConditions().stream())
                .filter(c -> "ReplicaFailure".equals(c.getType()) && "True".equals(c.getStatus()))
                .flatMap(c -> Stream.ofNullable(c.getMessage()))
                .findFirst();
    }

    private Optional<Deployment> deployment() {
        return own(Deployment.class, KibanaNames.deployment(name()));
    }

    /** Whether all pods are ready and have the stored configuration, or cannot start until a user corrects something. */
    boolean isSettled() {
        return deployed.filter(d -> rollout.isComplete(d.revision(), spec().replicas()))
                        .isPresent()
                || rollout.problem().filter(p -> p.reason().isActionNeeded()).isPresent();
    }

    /** An object of this Kibana, with the writes of this reconcile. */
    <T extends HasMetadata> Optional<T> own(Class<T> kind, String object) {
        return own(tools, kibana, kind, object);
    }

    private static <T extends HasMetadata> Optional<T> own(
            KibanaContext tools, Kibana kibana, Class<T> kind, String object) {
        return tools.objects()
                .get(kind, kibana.getMetadata().getNamespace(), object)
                .filter(o -> Ownership.by(kibana, o));
    }

    /** Writes an object, unless the Kibana is paused. Returns why it could not be written. */
    <T extends HasMetadata> Optional<Finding> apply(Class<T> kind, T object) {
        return spec().paused()
                ? Optional.empty()
                : tools.applier().apply(kibana, DesiredObject.of(kind, object)).map(KibanaView::finding);
    }

    private static Finding finding(ApplyFailure failure) {
        KibanaReason reason = failure.reason()
                .map(r -> r == ConditionReason.NameTaken ? KibanaReason.NameTaken : KibanaReason.Rejected)
                .orElse(KibanaReason.Starting);
        return new Finding(reason, failure.message());
    }
}
