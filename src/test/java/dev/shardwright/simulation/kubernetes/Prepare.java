package dev.shardwright.simulation.kubernetes;

import dev.shardwright.cluster.resources.ConfigMaps;
import dev.shardwright.simulation.elasticsearch.Volume;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Simulates how the prepare script handles the bootstrap ConfigMap (the offer to form a cluster).
 *
 * @param report         its termination message
 * @param initialMasters cluster.initial_master_nodes; empty when it is not set
 */
record Prepare(String report, List<String> initialMasters) {
    static final Duration WAITS_FOR_ZONE = Duration.ofSeconds(90);

    /** Runs the script on a volume. */
    static Prepare run(Volume volume, Optional<ConfigMap> offer) {
        String state = volume.nodeId().isPresent() ? "present" : "empty";
        if (offer.isEmpty()) {
            if (volume.nodeId().isEmpty()) {
                volume.mark("unoffered");
            }
            return new Prepare(report(state, "none"), List.of());
        }
        String id = offer.get().getData().get("id");
        boolean takes = volume.nodeId().isEmpty()
                || volume.marker().equals(id)
                || volume.marker().equals("unoffered");
        if (!takes) {
            return new Prepare(report(state, "ignored"), List.of());
        }
        volume.mark(id);
        return new Prepare(report(state, "taken"), ConfigMaps.initialMasterNodes(offer.get()));
    }

    private static String report(String data, String offer) {
        return "{\"data\":\"" + data + "\",\"offer\":\"" + offer + "\"}";
    }

    /**
     * The zone that the script finds for a host, and stores on the volume. Empty if it has none yet.
     *
     * @param waited the time since the script began. After a while, it uses the zone on the volume
     */
    static Optional<String> zone(String host, Optional<ConfigMap> zones, Volume volume, Duration waited) {
        Optional<String> listed = zones.map(ConfigMap::getData).map(data -> data.get(host));
        listed.ifPresent(volume::storeZone);
        return listed.isEmpty() && waited.compareTo(WAITS_FOR_ZONE) > 0 ? volume.zone() : listed;
    }
}
