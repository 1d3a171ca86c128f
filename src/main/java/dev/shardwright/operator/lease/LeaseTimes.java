package dev.shardwright.operator.lease;

import java.time.Duration;

/**
 * The intervals of the leader election.
 *
 * @param valid how long after its last renewal other replicas leave the lease to its holder
 * @param renew the interval at which the holder renews the lease
 * @param retry the pause after a request that failed, and between the reads of a replica whose watch is silent
 */
public record LeaseTimes(Duration valid, Duration renew, Duration retry) {
    public static final LeaseTimes DEFAULT =
            new LeaseTimes(Duration.ofSeconds(15), Duration.ofSeconds(3), Duration.ofSeconds(1));

    /** The holder exits one interval before the lease expires, because its requests in progress need time to end. */
    Duration longestWithoutRenewal() {
        return valid.minus(renew);
    }

    /** A watch that works has an event within this time, as long as the holder is alive. */
    Duration longestSilence() {
        return renew.plus(retry);
    }
}
