package dev.shardwright.simulation;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/** What others than the operator break, and mend. For a while after it nobody can be expected to know. */
final class FaultInjector {
    private static final long HOST_UNKNOWN = 60_000;
    private static final long POD_UNKNOWN = 20_000;

    private final World world;

    FaultInjector(World world) {
        this.world = world;
    }

    void loseHost(String host) {
        world.disturb(HOST_UNKNOWN);
        world.trace().count(Fault.LOST_HOST);
        world.kubelets().lose(host);
    }

    void bringBack(String host) {
        world.disturb(POD_UNKNOWN);
        world.kubelets().bringBack(host);
    }

    /** As people do to change a volume claim template: {@code kubectl delete --cascade=orphan}. */
    void orphanPods(StatefulSet set) {
        world.disturb(POD_UNKNOWN);
        world.trace().count(Fault.ORPHANED_PODS);
        world.trace().say("somebody", "deletes StatefulSet ", set.getMetadata().getName(), " without its pods");
        world.deletions().delete(set, true);
    }

    void deletePod(Pod pod) {
        world.disturb(POD_UNKNOWN);
        world.trace().count(Fault.DELETED_POD);
        world.trace().say("somebody", "deletes pod ", pod.getMetadata().getName());
        world.deletions().delete(pod, false);
    }
}
