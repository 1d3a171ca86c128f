package dev.shardwright.simulation.kubernetes;

import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.VirtualClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;

/**
 * Deletes objects: pods after their processes have stopped, volume claims when no pod uses them, and StatefulSets with
 * or without their pods.
 */
public final class Deletions {
    private final VirtualClock clock;
    private final SeededRandom random;
    private final ObjectStore store;

    public Deletions(VirtualClock clock, SeededRandom random, ObjectStore store) {
        this.clock = clock;
        this.random = random;
        this.store = store;
        store.watch((kind, object, gone) -> {
            if (gone && kind == Pod.class) {
                releaseClaim(object.getMetadata().getName());
            }
        });
    }

    /** Deletes an object. With {@code leaveChildren}, the pods of a StatefulSet are orphaned. */
    public void delete(HasMetadata object, boolean leaveChildren) {
        switch (object) {
            case Pod pod -> terminate(pod);
            case PersistentVolumeClaim claim -> delete(claim);
            case StatefulSet set when leaveChildren -> orphan(set);
            case StatefulSet set -> collect(set);
            default -> store.remove(object);
        }
    }

    /** Deletes a pod with another grace period than its own. That of a pod which is being deleted only gets shorter. */
    public void deleteWithin(Pod pod, Duration gracePeriod) {
        Long earlier = pod.getMetadata().getDeletionGracePeriodSeconds();
        if (earlier == null || gracePeriod.toSeconds() < earlier) {
            mark(pod, gracePeriod.toSeconds());
        }
    }

    /** Sets the deletion timestamp. The kubelet then stops the pod. */
    private void terminate(Pod pod) {
        if (pod.getMetadata().getDeletionTimestamp() == null) {
            mark(pod);
        }
    }

    private void delete(PersistentVolumeClaim claim) {
        if (claim.getMetadata().getDeletionTimestamp() == null) {
            mark(claim);
            releaseClaim(claim.getMetadata().getName().substring("data-".length()));
        }
    }

    /** Only a pod that is scheduled protects its claim. */
    private void releaseClaim(String pod) {
        if (store.get(Pod.class, pod)
                .filter(p -> p.getSpec().getNodeName() != null)
                .isEmpty()) {
            store.get(PersistentVolumeClaim.class, "data-" + pod)
                    .filter(c -> c.getMetadata().getDeletionTimestamp() != null)
                    .ifPresent(store::remove);
        }
    }

    private void collect(StatefulSet set) {
        store.remove(set);
        clock.after(random.between(10, 2_000), () -> pods(set)
                .forEach(p -> store.current(p).ifPresent(this::terminate)));
    }

    private void orphan(StatefulSet set) {
        mark(set);
        clock.after(random.between(10, 2_000), () -> {
            pods(set)
                    .forEach(pod -> store.update(pod, p -> p.getMetadata()
                            .setOwnerReferences(p.getMetadata().getOwnerReferences().stream()
                                    .filter(o ->
                                            !o.getUid().equals(set.getMetadata().getUid()))
                                    .toList())));
            store.remove(set);
        });
    }

    private List<Pod> pods(StatefulSet set) {
        return store.list(Pod.class).stream()
                .filter(p -> p.getMetadata().getOwnerReferences().stream()
                        .anyMatch(o -> o.getUid().equals(set.getMetadata().getUid())))
                .toList();
    }

    private void mark(HasMetadata object) {
        // The timestamp of a pod is the end of its grace period.
        long grace = object instanceof Pod pod && pod.getSpec().getNodeName() != null
                ? pod.getSpec().getTerminationGracePeriodSeconds()
                : 0;
        mark(object, grace);
    }

    private void mark(HasMetadata object, long grace) {
        store.update(object, o -> {
            o.getMetadata()
                    .setDeletionTimestamp(clock.instant().plusSeconds(grace).toString());
            o.getMetadata().setDeletionGracePeriodSeconds(grace);
        });
    }
}
