package dev.shardwright.cluster.observation;

import java.time.Instant;

/** What is known about the Kubernetes node to which the volume of a claim is bound. */
public sealed interface VolumeHost {
    /** The Kubernetes node exists, ready or not. Or the volume is not bound to a single one. */
    record Present() implements VolumeHost {}

    /**
     * Its Node object does not exist.
     *
     * @param since the first of the successive readings that found this
     * @param at the last of them
     */
    record Gone(String host, Instant since, Instant at) implements VolumeHost {}

    /**
     * It was not read yet, or it could not be read.
     *
     * @param forbidden whether the operator lacks the permission
     */
    record Unknown(boolean forbidden) implements VolumeHost {}
}
