package dev.shardwright.cluster.observation;

import java.time.Instant;

/** What is known about the Kubernetes node to which the volume of a claim is bound. */
public sealed interface VolumeHost {
    /** The Kubernetes node exists, ready or not, or the volume is not bound to a single one. */
    record Present() implements VolumeHost {}

    /**
     * The Node object of the host does not exist.
     *
     * @param since the first of the successive readings that found this
     * @param at the last of them
     */
    record Gone(String host, Instant since, Instant at) implements VolumeHost {}

    /**
     * The host was not read yet, or it could not be read.
     *
     * @param forbidden whether the operator lacks the permission
     */
    record Unknown(boolean forbidden) implements VolumeHost {}
}
