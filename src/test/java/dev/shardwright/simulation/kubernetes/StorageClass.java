package dev.shardwright.simulation.kubernetes;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpecBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** How the storage behaves, and where each volume is. At first, each volume works on every host and grows quickly. */
public final class StorageClass {
    /** The text of the storage driver in each of its errors. */
    public static final String DRIVER_ERROR = "simulated error of the driver";

    private static final long ROUNDS_TO = 4L << 30;

    private final Map<String, Topology> places = new HashMap<>(); // by UID of the claim
    private Reach reach = Reach.ANYWHERE;
    private Growth growth = Growth.ONLINE;
    private Optional<Failure> failure = Optional.empty();

    private record Topology(String host, String zone) {}

    /** The hosts that can use a volume, after a first pod has used it. */
    public enum Reach {
        ANYWHERE,
        ZONE,
        HOST
    }

    /** What happens when a claim requests more. */
    public enum Growth {
        ONLINE,
        /** It takes some minutes. */
        SLOW,
        /** The driver fails, and the resizer tries again. */
        FAILING,
        /** The driver refuses the size for good. */
        INFEASIBLE,
        /** The driver fails while a pod uses the volume. */
        OFFLINE,
        /** The API server refuses the request. */
        NOT_EXPANDABLE,
        /** Each volume has a multiple of 4Gi. */
        ROUNDING_UP
    }

    /** A step that fails for every volume that needs it. */
    public enum Failure {
        PROVISIONING("ProvisioningFailed"),
        ATTACH("FailedAttachVolume"),
        MOUNT("FailedMount");

        private final String reason;

        Failure(String reason) {
            this.reason = reason;
        }

        /** The reason of its events. */
        String reason() {
            return reason;
        }
    }

    /** From now on, a volume reaches no further than this. */
    public void narrow(Reach limit) {
        reach = limit.compareTo(reach) > 0 ? limit : reach;
    }

    public void setGrowth(Growth newGrowth) {
        growth = newGrowth;
    }

    public void setFailure(Optional<Failure> newFailure) {
        failure = newFailure;
    }

    Growth growth() {
        return growth;
    }

    boolean provisions() {
        return !failure.equals(Optional.of(Failure.PROVISIONING));
    }

    /** Why a pod on a host does not get its volume. */
    Optional<Failure> failureOnHost() {
        return failure.filter(f -> f != Failure.PROVISIONING);
    }

    /** The capacity of a volume for a request. */
    public Quantity capacityFor(Quantity request) {
        return growth == Growth.ROUNDING_UP
                ? new Quantity(((Math.ceilDiv(bytes(request), ROUNDS_TO) * ROUNDS_TO) >> 30) + "Gi")
                : request;
    }

    /** Gives a new claim its volume. */
    void bind(PersistentVolumeClaim claim) {
        claim.setSpec(new PersistentVolumeClaimSpecBuilder(claim.getSpec())
                .withVolumeName("volume-of-" + claim.getMetadata().getName())
                .build());
        claim.setStatus(new PersistentVolumeClaimStatusBuilder()
                .withPhase("Bound")
                .addToCapacity("storage", capacityFor(ServerSideApply.size(claim)))
                .build());
    }

    /** Whether a pod with this claim can run on a host. */
    boolean reaches(PersistentVolumeClaim claim, String host, Hosts hosts) {
        Topology place = places.get(claim.getMetadata().getUid());
        return place == null
                || switch (reach) {
                    case ANYWHERE -> true;
                    case ZONE -> place.zone.equals(hosts.zones().get(host));
                    case HOST -> place.host.equals(host);
                };
    }

    void usedOn(PersistentVolumeClaim claim, String host, Hosts hosts) {
        places.putIfAbsent(
                claim.getMetadata().getUid(), new Topology(host, hosts.zones().get(host)));
    }

    /** The only host that can use the volume of a claim. */
    public Optional<String> onlyHost(PersistentVolumeClaim claim) {
        if (reach != Reach.HOST) {
            return Optional.empty();
        }
        return Optional.ofNullable(places.get(claim.getMetadata().getUid())).map(Topology::host);
    }

    /** The capacity of a claim; empty while it has no volume. */
    public static Optional<Quantity> capacity(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .map(status -> status.getCapacity())
                .map(capacity -> capacity.get("storage"));
    }

    public static long bytes(Quantity size) {
        return Quantity.getAmountInBytes(size).longValue();
    }
}
