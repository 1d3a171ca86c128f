package dev.shardwright.simulation.elasticsearch;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The volumes of the volume claims. Deleting a claim also deletes its volume. */
public final class Volumes {
    private final Map<String, Volume> byClaim = new LinkedHashMap<>(); // by UID
    private final List<Volume> inBackup = new ArrayList<>();
    private int made;

    /** The volume of a claim, with the size that the claim has now. */
    public Volume of(PersistentVolumeClaim claim) {
        String node = claim.getMetadata().getName().substring("data-".length());
        long size = Quantity.getAmountInBytes(claim.getStatus().getCapacity().get("storage"))
                .longValue();
        Volume volume = byClaim.computeIfAbsent(claim.getMetadata().getUid(), uid -> new Volume(node, made++, size));
        volume.grow(size);
        return volume;
    }

    /** Applies the new size of a claim to its volume, if a process ever used the volume. */
    public void resized(PersistentVolumeClaim claim) {
        if (byClaim.containsKey(claim.getMetadata().getUid())) {
            of(claim);
        }
    }

    /** Deletes the volume of a claim permanently. */
    public void lose(PersistentVolumeClaim claim) {
        byClaim.remove(claim.getMetadata().getUid());
    }

    /** Takes the volume away from its claim without deleting it; empty if no process ever used it. */
    public Optional<Volume> backUp(PersistentVolumeClaim claim) {
        Optional<Volume> volume =
                Optional.ofNullable(byClaim.remove(claim.getMetadata().getUid()));
        volume.ifPresent(inBackup::add);
        return volume;
    }

    /** Binds a lost volume to a claim, in place of the claim's new volume. */
    public void bringBack(Volume volume, PersistentVolumeClaim claim) {
        inBackup.remove(volume);
        byClaim.put(claim.getMetadata().getUid(), volume);
    }

    /** The volume of a node, if a process ever used it. */
    public Optional<Volume> of(String node) {
        return byClaim.values().stream().filter(v -> v.node().equals(node)).findFirst();
    }

    Collection<Volume> all() {
        return Stream.concat(byClaim.values().stream(), inBackup.stream()).toList();
    }
}
