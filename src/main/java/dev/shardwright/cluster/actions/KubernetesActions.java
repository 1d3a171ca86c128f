package dev.shardwright.cluster.actions;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.Legacy;
import dev.shardwright.base.kubernetes.DecisionLog;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.PendingDeletions;
import dev.shardwright.cluster.observation.SizeAdvice;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import dev.shardwright.cluster.resources.revision.RestartRequest;
import dev.shardwright.cluster.trial.Admission;
import dev.shardwright.cluster.trial.TrialRunner;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Does the steps that do not apply a desired object. Each step is idempotent. */
public final class KubernetesActions {
    private static final String UNUSED = "the cluster no longer needs it";

    private final KubernetesApi api;
    private final Children caches;
    private final PendingDeletions expectations;

    /** Writes to the API, and records the result in the caches and the expectations. */
    public KubernetesActions(KubernetesApi api, Children caches, PendingDeletions expectations) {
        this.api = api;
        this.caches = caches;
        this.expectations = expectations;
    }

    List<ApplyFailure> execute(ElasticCluster cluster, List<KubernetesAction> actions) {
        List<ApplyFailure> failures = new ArrayList<>();
        for (KubernetesAction action : actions) {
            failures.addAll(
                    switch (action) {
                        case KubernetesAction.UntrackClaim(var claim) -> untrack(claim);
                        case KubernetesAction.UpdateClaim(var before, var desired) ->
                            updateClaim(cluster, before, desired);
                        case KubernetesAction.ChangeAttributesClass(var claim, var name) ->
                            changeAttributesClass(claim, name);
                        case KubernetesAction.ChangeMetadata(var object, var change) ->
                            patch(object, change.labels(), change.annotations());
                        case KubernetesAction.ReplacePod(var pod, var why, var gracePeriod) ->
                            replace(pod, why, gracePeriod);
                        case KubernetesAction.ReplaceVolume(var claim, var pod) -> replaceVolume(claim, pod);
                        case KubernetesAction.WithdrawOffer() ->
                            delete(
                                    cluster,
                                    ConfigMap.class,
                                    Names.bootstrap(cluster.getMetadata().getName()));
                        case KubernetesAction.DropRevision(var name) -> dropRevision(cluster, name);
                        case KubernetesAction.DropStatefulSet(var set) ->
                            delete(set, "its pool was removed from the spec, and has no nodes left");
                        case KubernetesAction.CreateSnapshot(var snapshot) -> create(snapshot);
                        case KubernetesAction.CancelSnapshot(var snapshot) ->
                            delete(snapshot, "it has not started, and the upgrade no longer waits for it");
                    });
        }
        return failures;
    }

    /** Why Kubernetes would refuse a pod; empty if it accepts it. */
    Optional<String> refusal(Pod pod) {
        return new Admission(api).dryRun(pod);
    }

    /** Does the steps of the trials, with the revisions that the spec requires. */
    List<ApplyFailure> runTrials(ElasticCluster cluster, Observation seen, Trials trials, PoolObjects pools) {
        return new TrialRunner(api, caches, cluster, seen, pools::revision).run(trials);
    }

    /** Deletes one of the operator's own objects, if it exists in the version that the cache has. */
    <T extends HasMetadata> List<ApplyFailure> delete(ElasticCluster cluster, Class<T> kind, String name) {
        return caches.own(kind, cluster, name).map(own -> delete(own, UNUSED)).orElse(List.of());
    }

    /**
     * Gives a Secret of the cluster to the user: it keeps its content, and loses the operator's labels and its owner. The
     * version is a precondition, because the user may change the content at the same moment.
     */
    List<ApplyFailure> release(ElasticCluster cluster, String secret) {
        Optional<Secret> own = caches.own(Secret.class, cluster, secret).filter(s -> Ownership.by(cluster, s));
        try {
            own.ifPresent(stored -> api.apply(new SecretBuilder()
                    .withNewMetadata()
                    .withNamespace(stored.getMetadata().getNamespace())
                    .withName(secret)
                    .withResourceVersion(stored.getMetadata().getResourceVersion())
                    .endMetadata()
                    .withType(stored.getType())
                    .withData(stored.getData())
                    .build()));
            return List.of();
        } catch (KubernetesClientException e) {
            return List.of(ApiErrors.failure("Secret " + secret, e));
        }
    }

    /** The operator's own objects of a kind, from the cache. */
    <T extends HasMetadata> List<T> own(ElasticCluster cluster, Class<T> kind) {
        return caches.list(kind, cluster).stream()
                .filter(o -> Ownership.by(cluster, o))
                .toList();
    }

    /** Changes labels of a pod. A null removes one. */
    List<ApplyFailure> label(Pod pod, Map<String, String> labels) {
        return patch(pod, labels, Map.of());
    }

    /**
     * Marks a StatefulSet from an earlier release while the spec is not applied, so that a restart that is
     * requested in the meantime counts. After an error, the next reconcile tries again.
     */
    @Legacy(upTo = "581871e7")
    void markIgnoredRestart(StatefulSet set) {
        if (Labels.annotation(set, Labels.IGNORED_RESTART).isEmpty()) {
            patch(set, Map.of(), Map.of(Labels.IGNORED_RESTART, RestartRequest.ignored(set)));
        }
    }

    /** The versions of those of the desired Secrets that exist, by name. */
    Map<String, String> secretVersions(ElasticCluster cluster, List<Secret> desired) {
        Map<String, String> versions = new TreeMap<>();
        desired.stream()
                .flatMap(secret ->
                        caches.own(Secret.class, cluster, secret.getMetadata().getName()).stream())
                .map(Secret::getMetadata)
                .forEach(stored -> versions.put(stored.getName(), stored.getResourceVersion()));
        return versions;
    }

    /**
     * If a Secret has changed, changes an annotation of the pods. Kubernetes then updates the mounted files at
     * once, and otherwise within 90 s, so an error is no failure.
     *
     * @param before the earlier versions of the Secrets, by name
     * @param after their versions now
     */
    void refreshSecrets(List<Pod> pods, Map<String, String> before, Map<String, String> after) {
        Map<String, String> changed = new TreeMap<>(after);
        changed.entrySet().removeAll(before.entrySet());
        if (!changed.isEmpty()) {
            String versions = String.join(",", changed.values());
            pods.stream()
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .forEach(pod -> patch(pod, Map.of(), Map.of(Labels.SECRETS_CHANGED, versions)));
        }
    }

    private List<ApplyFailure> create(HasMetadata object) {
        try {
            api.create(object);
            return List.of();
        } catch (KubernetesClientException e) {
            return List.of(ApiErrors.failure(Names.withKind(object), e));
        }
    }

    /** Deletes a revision, and then its ConfigMap: a pod template of an earlier release may mount that. */
    @Legacy(upTo = "e168811", partly = true)
    private List<ApplyFailure> dropRevision(ElasticCluster cluster, String name) {
        List<ApplyFailure> failures = delete(cluster, ControllerRevision.class, name);
        return failures.isEmpty() ? delete(cluster, ConfigMap.class, name) : failures;
    }

    /** Deletes the operator's own objects of a kind, except those with the given names. */
    <T extends HasMetadata> List<ApplyFailure> deleteOthers(ElasticCluster cluster, Class<T> kind, Set<String> keep) {
        return caches.list(kind, cluster).stream()
                .filter(o -> Ownership.by(cluster, o)
                        && !keep.contains(o.getMetadata().getName()))
                .flatMap(o -> delete(o, UNUSED).stream())
                .toList();
    }

    private <T extends HasMetadata> List<ApplyFailure> delete(T existing, String why) {
        return delete(existing, why, () -> api.delete(existing));
    }

    private <T extends HasMetadata> List<ApplyFailure> delete(T existing, String why, Runnable request) {
        if (existing.getMetadata().getDeletionTimestamp() != null || !expectations.deleted(existing)) {
            return List.of();
        }
        String object = Names.withKind(existing);
        try {
            // The resourceVersion is a precondition: only the version of the object that the plan used is deleted.
            request.run();
            DecisionLog.deleted(object, why);
            return List.of();
        } catch (KubernetesClientException e) {
            expectations.notDeleted(existing);
            return ApiErrors.isNotFound(e) ? List.of() : List.of(ApiErrors.failure(object, e));
        }
    }

    private List<ApplyFailure> replace(Pod pod, String why, Optional<Duration> gracePeriod) {
        return gracePeriod.isEmpty()
                ? delete(pod, why)
                : delete(pod, why, () -> api.deleteWithin(pod, gracePeriod.get()));
    }

    /** If the operator stops between the two, the StatefulSet controller creates the claim for the pod that waits. */
    private List<ApplyFailure> replaceVolume(PersistentVolumeClaim claim, Pod pod) {
        String why = "the host of its volume is gone";
        List<ApplyFailure> failures = delete(claim, why);
        return failures.isEmpty() ? replace(pod, why, Optional.empty()) : failures;
    }

    private List<ApplyFailure> untrack(PersistentVolumeClaim claim) {
        Map<String, String> labels = new HashMap<>();
        labels.put(Labels.INSTANCE, null);
        return patch(claim, labels, Map.of(Labels.INSTANCE_REMOVED, "true"));
    }

    @SuppressWarnings("unchecked") // The class of an object is the kind under which it is stored.
    private <T extends HasMetadata> List<ApplyFailure> patch(
            T object, Map<String, String> labels, Map<String, String> annotations) {
        try {
            T patched = api.patchMetadata(object, labels, annotations);
            caches.remember((Class<T>) object.getClass(), patched, Optional.of(object));
            return List.of();
        } catch (KubernetesClientException e) {
            return List.of(ApiErrors.failure(Names.withKind(object), e));
        }
    }

    /** Without the feature gate, the API server drops or refuses the field. The claim records that, so it is sent once. */
    private List<ApplyFailure> changeAttributesClass(PersistentVolumeClaim claim, String name) {
        Map<String, String> unsupported = Map.of(Labels.UNSUPPORTED_ATTRIBUTES_CLASS, name);
        try {
            PersistentVolumeClaim patched = api.patchSpec(claim, Map.of("volumeAttributesClassName", name));
            caches.remember(PersistentVolumeClaim.class, patched, Optional.of(claim));
            return patched.getSpec().getVolumeAttributesClassName() == null
                    ? patch(patched, Map.of(), unsupported)
                    : List.of();
        } catch (KubernetesClientException e) {
            return Rejection.isOfFeatureGate(e)
                    ? patch(claim, Map.of(), unsupported)
                    : List.of(ApiErrors.failure(Names.withKind(claim), e));
        }
    }

    private List<ApplyFailure> updateClaim(
            ElasticCluster cluster, PersistentVolumeClaim before, PersistentVolumeClaim desired) {
        try {
            PersistentVolumeClaim applied = api.apply(desired);
            caches.remember(PersistentVolumeClaim.class, applied, Optional.of(before));
            // An apply removes only the operator's own fields. Those of a restored claim belong to the backup tool.
            Map<String, String> left = new HashMap<>();
            KubernetesAction.UpdateClaim.ANNOTATIONS.stream()
                    .filter(key -> Labels.annotation(applied, key).isPresent()
                            && Labels.annotation(desired, key).isEmpty())
                    .forEach(key -> left.put(key, null));
            return left.isEmpty() ? List.of() : patch(applied, Map.of(), left);
        } catch (KubernetesClientException e) {
            ApplyFailure failure = ApiErrors.failure(Names.withKind(before), e);
            boolean resizes = !VolumeClaims.requested(desired).equals(VolumeClaims.requested(before));
            String capacity = VolumeClaims.capacity(before).orElse("its earlier value");
            String advice = ". "
                    + cluster.getSpec()
                            .pool(Labels.pool(before))
                            .flatMap(pool -> SizeAdvice.toTakeBack(pool, capacity))
                            .orElse("To take the change back, set storage.size to " + capacity);
            return List.of(
                    resizes && failure.kind() == ApplyFailure.Kind.Rejected
                            ? new ApplyFailure(failure.kind(), failure.object(), failure.message() + advice)
                            : failure);
        }
    }
}
