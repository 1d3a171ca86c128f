package dev.shardwright.base.kubernetes.apply;

import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.cache.ObjectCache;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes an object by a server-side apply of the operator's own fields, and only if the object is different. To find
 * this out, it compares the digest of the last apply, which is an annotation of the object, and the fields of the
 * cached object.
 */
public final class Applier {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    /** After this time the request is sent again, because a policy or a quota may have changed. */
    private static final long REFUSAL_HOLDS = Duration.ofSeconds(30).toNanos();

    private final KubernetesApi api;
    private final ObjectCache caches;
    private final Listener listener;
    private final UpToDateCache upToDate = new UpToDateCache();

    /** The objects that the API server refused in a dry run. The same object is not sent again at every reconcile. */
    private final Map<Named, Refusal> refusals = new ConcurrentHashMap<>();

    /** The objects whose creation was refused. They are read first, so that the refused write is not repeated. */
    private final Set<Named> mayExist = ConcurrentHashMap.newKeySet();

    private record Named(ResourceID owner, String object) {}

    private record Refusal(String digest, ApplyFailure failure, long at) {}

    /** Writes to the API, and compares with the caches. */
    public Applier(KubernetesApi api, ObjectCache caches, Listener listener) {
        this.api = api;
        this.caches = caches;
        this.listener = listener;
    }

    /** Gets each object that was created, written or compared. */
    public interface Listener {
        /** The two objects are the same if it is new, or if no write was needed. */
        void applied(HasMetadata owner, HasMetadata before, HasMetadata after);

        /** What is known about the objects of a resource is no longer valid. */
        default void forget(ResourceID owner) {}
    }

    /** Applies one object of a resource if necessary. Returns the error, if there is one. */
    public <T extends HasMetadata> Optional<ApplyFailure> apply(HasMetadata owner, DesiredObject<T> wanted) {
        return apply(owner, wanted, cached(wanted));
    }

    /**
     * Applies an object whose content depends on the existing one, if necessary. Returns the error, if there is one.
     *
     * @param cached the existing object that the plan used. The cache may already have another version
     */
    public <T extends HasMetadata> Optional<ApplyFailure> apply(
            HasMetadata owner, DesiredObject<T> wanted, Optional<T> cached) {
        try {
            if (cached.isPresent() && upToDate.isUpToDate(wanted, cached.get())) {
                return Optional.empty();
            }
            T object = wanted.make().get();
            if (cached.isEmpty() && created(owner, wanted, object)) {
                return Optional.empty();
            }
            Optional<ApplyFailure> refusal = cached.or(() -> api.read(object))
                    .flatMap(found -> foreign(owner, found, wanted.title())
                            .or(() -> wasSeen(object, cached)
                                    ? Optional.empty()
                                    : Optional.of(unseen(object, found, wanted.title()))));
            if (refusal.isPresent()) {
                return refusal;
            }
            String digest = Digest.of(object);
            T after = cached.isPresent() && isUpToDate(wanted, object, digest, cached.get())
                    ? cached.get()
                    : write(wanted, object, digest, cached, () -> applied(object, cached));
            listener.applied(owner, cached.orElse(after), after);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isConflict(e) && !Rejection.is(e)) {
                listener.forget(ResourceID.fromResource(owner)); // the write may have taken place
            }
            return Optional.of(ApiErrors.failure(wanted.title(), e));
        }
    }

    /** Applies single fields to an object of a user. The caller has checked that this is allowed and needed. */
    public Optional<ApplyFailure> applyToForeign(HasMetadata fields) {
        try {
            api.apply(fields);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(ApiErrors.failure(named(fields).object(), e));
        }
    }

    /** Asks the API server in a dry run whether it accepts an object. */
    public <T extends HasMetadata> Optional<ApplyFailure> dryRun(DesiredObject<T> wanted) {
        Optional<T> cached = cached(wanted);
        if (cached.isPresent() && upToDate.isUpToDate(wanted, cached.get())) {
            return Optional.empty();
        }
        T object;
        try {
            // Making an object can need a request too.
            object = wanted.make().get();
        } catch (KubernetesClientException e) {
            return Optional.of(ApiErrors.failure(wanted.title(), e));
        }
        String digest = Digest.of(object);
        if (cached.isPresent() && isUpToDate(wanted, object, digest, cached.get())) {
            return Optional.empty();
        }
        Refusal known = refusals.get(named(object));
        if (known != null && known.digest().equals(digest) && System.nanoTime() - known.at() < REFUSAL_HOLDS) {
            return Optional.of(known.failure());
        }
        try {
            api.dryRun(object);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            ApplyFailure failure = ApiErrors.failure(wanted.title(), e);
            if (failure.kind() == ApplyFailure.Kind.Rejected) {
                refusals.put(named(object), new Refusal(digest, failure, System.nanoTime()));
            }
            return Optional.of(failure);
        }
    }

    private <T extends HasMetadata> Optional<T> cached(DesiredObject<T> wanted) {
        return caches.get(wanted.kind(), wanted.namespace(), wanted.name());
    }

    private <T extends HasMetadata> boolean isUpToDate(DesiredObject<T> wanted, T object, String digest, T cached) {
        Map<String, String> annotations = cached.getMetadata().getAnnotations();
        if (annotations == null || !signature(object, digest).equals(annotations.get(Labels.APPLIED_HASH))) {
            return false;
        }
        boolean same = upToDate.isUpToDate(wanted, digest, cached)
                || Drift.find(Json.tree(object), Json.tree(cached)).isEmpty();
        if (same) {
            upToDate.remember(wanted, digest, cached);
        }
        return same;
    }

    /** Creates an object without a read. The result is false if it exists, or if a read must show why it is refused. */
    private <T extends HasMetadata> boolean created(HasMetadata owner, DesiredObject<T> wanted, T object) {
        if (mayExist.contains(named(object))) {
            return false;
        }
        try {
            T written = write(wanted, object, Digest.of(object), Optional.empty(), () -> api.applyNew(object));
            listener.applied(owner, written, written);
            return true;
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isConflict(e) && !Rejection.is(e)) {
                throw e;
            }
            mayExist.add(named(object));
            return false;
        }
    }

    private <T extends HasMetadata> T write(
            DesiredObject<T> wanted, T object, String digest, Optional<T> cached, Supplier<T> request) {
        T written = signed(object, digest, request);
        mayExist.remove(named(object));
        LOG.debug("applied {}", wanted.title());
        warnOfDrift(wanted.title(), object, written);
        // Another apply would be an unnecessary write, whether the object is now as required or not.
        upToDate.remember(wanted, digest, written);
        caches.remember(wanted.kind(), written, cached);
        return written;
    }

    private static void warnOfDrift(String title, HasMetadata wanted, HasMetadata written) {
        // The comparison takes more time than the rest of a write.
        if (LOG.isWarnEnabled()) {
            Drift.find(Json.tree(wanted), Json.tree(written))
                    .ifPresent(path -> LOG.warn(
                            "{}: the API server has another value at {} than the operator applied", title, path));
        }
    }

    /** Adds the digest to the object for the apply. The digest is calculated without this annotation. */
    private static <T extends HasMetadata> T signed(T object, String digest, Supplier<T> apply) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        Map<String, String> signed = new HashMap<>(annotations == null ? Map.of() : annotations);
        signed.put(Labels.APPLIED_HASH, signature(object, digest));
        object.getMetadata().setAnnotations(signed);
        try {
            return apply.get();
        } finally {
            object.getMetadata().setAnnotations(annotations);
        }
    }

    /**
     * The value of the annotation. For a Secret, the digest does not include the values, because a user who can read
     * only the annotation could guess a weak password with it. The values are compared one by one instead.
     */
    private static String signature(HasMetadata object, String digest) {
        if (!(object instanceof Secret secret) || secret.getData() == null) {
            return digest;
        }
        Map<String, String> names = new HashMap<>(secret.getData());
        names.replaceAll((name, value) -> "");
        return Digest.of(new SecretBuilder(secret).withData(names).build());
    }

    /**
     * A StatefulSet is changed only if it is still the version that the plan used. If another client has just changed
     * the number of nodes, reducing it could lose data.
     */
    private <T extends HasMetadata> T applied(T wanted, Optional<T> cached) {
        if (!(wanted instanceof StatefulSet) || cached.isEmpty()) {
            return api.apply(wanted);
        }
        if (wanted instanceof StatefulSet after && cached.get() instanceof StatefulSet before) {
            logSize(before, after);
        }
        wanted.getMetadata().setResourceVersion(cached.get().getMetadata().getResourceVersion());
        try {
            return api.apply(wanted);
        } finally {
            wanted.getMetadata().setResourceVersion(null);
        }
    }

    private static void logSize(StatefulSet before, StatefulSet after) {
        if (!before.getSpec().getReplicas().equals(after.getSpec().getReplicas())) {
            LOG.info(
                    "scaling StatefulSet {} in {} from {} to {} nodes",
                    after.getMetadata().getName(),
                    after.getMetadata().getNamespace(),
                    before.getSpec().getReplicas(),
                    after.getSpec().getReplicas());
        }
    }

    /** Why the operator may not change an existing object; empty if it may. */
    private static Optional<ApplyFailure> foreign(HasMetadata owner, HasMetadata existing, String object) {
        if (existing.getMetadata().getDeletionTimestamp() != null) {
            return Optional.of(new ApplyFailure(
                    ApplyFailure.Kind.StillDeleting,
                    object,
                    object + " is being deleted; the operator creates it again afterwards"));
        }
        if (Ownership.isOurs(owner, existing)) {
            return Optional.empty();
        }
        return Optional.of(
                Ownership.byEarlier(owner, existing)
                        ? new ApplyFailure(
                                ApplyFailure.Kind.StillDeleting,
                                object,
                                object + " belongs to a deleted resource of this name; waiting until it is deleted")
                        : new ApplyFailure(ApplyFailure.Kind.NameTaken, object, Ownership.whyTaken(owner, existing)));
    }

    /** Whether the plan knew the existing object: it finds the objects of a cluster in the caches, by their label. */
    private static boolean wasSeen(HasMetadata wanted, Optional<? extends HasMetadata> cached) {
        Optional<String> cluster = Labels.label(wanted, Labels.CLUSTER);
        return cached.filter(found -> cluster.isEmpty() || cluster.equals(Labels.label(found, Labels.CLUSTER)))
                .isPresent();
    }

    /**
     * Restores the labels if a user has removed or changed them. The other fields are not written, because they were
     * planned without knowledge of the existing object.
     */
    private <T extends HasMetadata> ApplyFailure unseen(T wanted, T existing, String object) {
        api.restoreLabels(existing, wanted.getMetadata().getLabels());
        return new ApplyFailure(ApplyFailure.Kind.StaleCache, object, object + " is not in the operator's cache yet");
    }

    /** Removes the stored data about the objects of a resource. */
    public void forget(ResourceID owner) {
        upToDate.forget(owner);
        listener.forget(owner);
        mayExist.removeIf(named -> named.owner().equals(owner));
        refusals.keySet().removeIf(named -> named.owner().equals(owner));
    }

    private static Named named(HasMetadata object) {
        ObjectMeta metadata = object.getMetadata();
        return new Named(
                new ResourceID(Labels.owner(object).orElse(""), metadata.getNamespace()),
                object.getKind() + " " + metadata.getName());
    }
}
