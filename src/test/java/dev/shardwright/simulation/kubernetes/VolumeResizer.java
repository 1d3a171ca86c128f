package dev.shardwright.simulation.kubernetes;

import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.VirtualClock;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

/** Expands a bound volume some time after its claim has requested more storage. */
public final class VolumeResizer {
    private final ObjectStore store;

    /** Starts to watch the store. */
    public VolumeResizer(VirtualClock clock, SeededRandom random, ObjectStore store) {
        this.store = store;
        store.watch((kind, object, gone) -> {
            if (!gone && object instanceof PersistentVolumeClaim claim && isSmall(claim)) {
                clock.after(random.between(500, 20_000), () -> store.current(claim)
                        .filter(VolumeResizer::isSmall)
                        .ifPresent(this::enlarge));
            }
        });
    }

    private static boolean isSmall(PersistentVolumeClaim claim) {
        return claim.getStatus() != null
                && bytes(ServerSideApply.size(claim))
                        > bytes(claim.getStatus().getCapacity().get("storage"));
    }

    private void enlarge(PersistentVolumeClaim claim) {
        store.update(
                claim,
                c -> c.setStatus(new PersistentVolumeClaimStatusBuilder(c.getStatus())
                        .addToCapacity("storage", ServerSideApply.size(c))
                        .build()));
    }

    private static long bytes(Quantity size) {
        return Quantity.getAmountInBytes(size).longValue();
    }
}
